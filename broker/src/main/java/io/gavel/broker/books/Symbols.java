package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.Notice;
import io.gavel.broker.Notification;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;
import io.gavel.client.Account;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Follows a venue's changes of symbol. The ledger knows an asset by its symbol, and the venue by an id that stays. A
 * change belongs to no event, so it counts as older than every transfer that is booked after it.
 */
public final class Symbols
{
    private static final Table<Named> ASSETS =
        new Table<>("assets", Named.class, "venue, asset_id", row -> List.of(row.venue, row.assetId));

    private final Books books;
    private final String venue;

    private record Named(String venue, int assetId, String symbol, String former)
    {
    }

    public Symbols(final Books books, final String venue)
    {
        this.books = books;
        this.venue = venue;
    }

    /** Renames the balances whose asset the account shows under a new symbol. Earlier trades must have been booked. */
    public void follow(final Account account)
    {
        final Rows<Named> rows = books.sql.rows(ASSETS);
        for (final Account.Balance balance : account.balances())
        {
            final String symbol = balance.asset().symbol();
            final String known = rows.find(venue, balance.asset().assetId()).map(Named::symbol).orElse("");
            if (!known.equals(symbol))
            {
                rows.put(new Named(venue, balance.asset().assetId(), symbol, known));
                if (!known.isEmpty())
                {
                    rename(known, symbol);
                }
            }
        }
    }

    /** What an asset is called now. */
    String current(final String symbol)
    {
        return books.sql.first(String.class,
            "SELECT symbol FROM assets WHERE venue = ? AND ? IN (symbol, former) ORDER BY symbol = ? DESC LIMIT 1",
            venue, symbol, symbol).orElse(symbol);
    }

    /** A transfer with the symbols of now. */
    Custody.Transfer current(final Custody.Transfer transfer)
    {
        final Map<String, BigDecimal> amounts = new TreeMap<>();
        transfer.amounts().forEach((asset, amount) -> amounts.merge(current(asset), amount, BigDecimal::add));
        final Notice was = transfer.notice();
        return new Custody.Transfer(transfer.execId(), transfer.kind(), amounts, was == null ? null :
            new Notice(current(was.asset()), was.newShares(), was.oldShares(), was.cash(), was.cashAsset()));
    }

    private void rename(final String old, final String symbol)
    {
        final long omnibus = books.sql.rows(Books.VENUES).get(venue).account();
        move(Balance.HOUSE, omnibus, books.ledger.balance(omnibus, old).balance(), old, symbol);

        // Customers trade the home's symbols. A home where the firm never had the asset tells of no change.
        if (venue.equals(books.home()) || books.sql.first(String.class,
            "SELECT symbol FROM instruments WHERE venue = ? AND base = ? AND is_listed = 1", books.home(), old)
            .isEmpty())
        {
            books.orders.cancelAllIn(old);
            books.ledger.forEachHolder(old, customerId ->
            {
                final BigDecimal held = books.ledger.balance(customerId, old).balance();
                if (held.signum() > 0)
                {
                    move(customerId, Balance.HOUSE, held, old, symbol);
                    books.notify(customerId, Notification.Kind.RENAME, 0,
                        "Your " + Books.text(held) + " " + old + " are now called " + symbol);
                }
            });
        }
    }

    private void move(final long account, final long contra, final BigDecimal amount, final String old, final String to)
    {
        final Ledger.Cause cause = new Ledger.Cause(Entry.Kind.RENAME, contra, 0, 0);
        books.ledger.post(cause, account, old, amount.negate());
        books.ledger.post(cause, account, to, amount);
    }
}
