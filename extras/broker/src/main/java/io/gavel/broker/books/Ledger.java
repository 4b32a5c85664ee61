package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.Notification;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;
import io.gavel.broker.store.Tables;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import static java.math.BigDecimal.ZERO;

/**
 * Balances, and the entries that move them. The omnibus accounts are what the firm has, and the others what it owes.
 * Invariant: in each asset, customers, house and suspense account add up to the omnibus accounts.
 * No customer is below zero: what one lacks is a debt. Who has a debt in an asset has no balance in it.
 */
public final class Ledger
{
    private static final Table<Holding> BALANCES = new Table<>(
        "balances", Holding.class, "account, asset_id", row -> List.of(row.balance.account(), row.assetId));
    private static final int PAGE = 5000;

    private final Books books;

    /** Why something moves, and against which account. */
    record Cause(Entry.Kind kind, long contra, long orderId, long execId)
    {
    }

    /** A balance, whose symbol follows the asset's. The debt is what the house has advanced to a customer. */
    record Holding(Balance balance, long assetId, BigDecimal debt)
    {
    }

    /** An entry, whose symbol stays that of its time. */
    record Line(Entry entry, long assetId)
    {
    }

    Ledger(final Books books)
    {
        this.books = books;
    }

    Balance balance(final long account, final long assetId)
    {
        return holding(account, assetId).balance;
    }

    BigDecimal debt(final long account, final long assetId)
    {
        return holding(account, assetId).debt;
    }

    /** The balance less the debt. */
    BigDecimal position(final long account, final long assetId)
    {
        return balance(account, assetId).balance().subtract(debt(account, assetId));
    }

    /** What a customer owes, by symbol. */
    public static Map<String, BigDecimal> debts(final Tables tables, final long customerId)
    {
        final Map<String, BigDecimal> debts = new TreeMap<>();
        tables.list(Holding.class, "SELECT * FROM balances WHERE account = ? AND debt <> '0'", customerId)
            .forEach(each -> debts.merge(each.balance.asset(), each.debt, BigDecimal::add));

        return debts;
    }

    void requireNoDebt(final long customerId)
    {
        final List<String> debts = debts(books.tables, customerId).entrySet().stream()
            .map(each -> Books.text(each.getValue()) + " " + each.getKey()).toList();
        if (!debts.isEmpty())
        {
            throw new RefusedException(RefusedException.Code.INSUFFICIENT_FUNDS,
                "nothing can be withdrawn while the customer owes " + String.join(" and ", debts));
        }
    }

    /** Visits the customers who have ever had an asset. */
    void forEachHolder(final long assetId, final Consumer<Long> visitor)
    {
        List<Long> page = holders(assetId, 0, PAGE);
        for (; !page.isEmpty(); page = holders(assetId, page.get(page.size() - 1), PAGE))
        {
            page.forEach(visitor);
        }
    }

    boolean hasHolders(final long assetId)
    {
        return !holders(assetId, 0, 1).isEmpty();
    }

    /** Refuses unless a customer has so much that is not held. */
    void requireAvailable(final long customerId, final long assetId, final BigDecimal amount)
    {
        final BigDecimal available = balance(customerId, assetId).available();
        if (available.compareTo(amount) < 0)
        {
            requireCustomer(customerId);
            throw new RefusedException(RefusedException.Code.INSUFFICIENT_FUNDS, "this needs " + Books.text(amount) +
                " " + books.assets.get(assetId).symbol() + ", and " + Books.text(available.max(ZERO)) +
                " are available");
        }
    }

    void requireCustomer(final long customerId)
    {
        if (books.tables.rows(Books.CUSTOMERS).find(customerId).isEmpty())
        {
            throw new RefusedException(RefusedException.Code.NOT_FOUND, "there is no customer " + customerId);
        }
    }

    /** Holds more, or with an amount below zero less. */
    void hold(final long account, final long assetId, final BigDecimal amount)
    {
        if (amount.signum() != 0)
        {
            change(account, books.assets.get(assetId), ZERO, amount);
        }
    }

    /**
     * Books what a venue has done, which can't be refused. The house advances what a customer lacks, and orders that
     * have lost their cover are cancelled.
     */
    void settle(final Cause cause, final long account, final long assetId, final BigDecimal amount)
    {
        if (amount.signum() == 0)
        {
            return;
        }
        final LedgerAsset asset = books.assets.get(assetId);
        if (account > 0 && amount.signum() < 0)
        {
            final Balance before = balance(account, assetId);
            final BigDecimal lacking = amount.negate().subtract(before.balance());
            if (lacking.signum() > 0)
            {
                advance(cause, account, asset, lacking);
            }
            if (before.held().signum() > 0 && before.available().add(amount).signum() < 0)
            {
                books.orders.cancelUncovered(account, assetId);
            }
        }
        post(cause, account, asset, amount);
    }

    private void advance(final Cause cause, final long account, final LedgerAsset asset, final BigDecimal lacking)
    {
        final String debt = Books.text(addDebt(cause, account, asset, lacking)) + " " + asset.symbol() + " after a " +
            cause.kind.name().toLowerCase(Locale.ROOT);
        books.notify(account, Notification.Kind.SHORTFALL, cause.orderId, "You owe us " + debt);
        books.incident("customer " + account + " owes " + debt + ", which the house has advanced. The name is " +
            books.tables.rows(Books.CUSTOMERS).get(account).name());
    }

    /** Books an amount. What a customer gets pays a debt in that asset first, by a second entry. */
    Entry post(final Cause cause, final long account, final LedgerAsset asset, final BigDecimal amount)
    {
        final Entry entry = append(cause, account, asset, amount);
        final BigDecimal repaid = amount.min(debt(account, asset.assetId()));
        if (repaid.signum() > 0)
        {
            final BigDecimal left = addDebt(cause, account, asset, repaid.negate());
            books.notify(account, Notification.Kind.SHORTFALL, cause.orderId,
                "Your debt fell by " + Books.text(repaid) + " to " + Books.text(left) + " " + asset.symbol());
        }

        return entry;
    }

    /** The house advances an amount, or gets one below zero back. Returns the debt afterwards. */
    private BigDecimal addDebt(final Cause cause, final long account, final LedgerAsset asset, final BigDecimal amount)
    {
        append(new Cause(Entry.Kind.SHORTFALL, Balance.HOUSE, cause.orderId, 0), account, asset, amount);
        final Rows<Holding> rows = books.tables.rows(BALANCES);
        final Holding old = rows.get(account, asset.assetId());

        // Queries compare the text with '0'.
        return rows.put(new Holding(old.balance, old.assetId, old.debt.add(amount).stripTrailingZeros())).debt;
    }

    private Entry append(final Cause cause, final long account, final LedgerAsset asset, final BigDecimal amount)
    {
        change(cause.contra, asset, cause.contra == Balance.HOUSE ? amount.negate() : amount, ZERO);
        final BigDecimal balance = change(account, asset, amount, ZERO).balance();
        final Rows<Line> entries = books.tables.rows(Books.ENTRIES);
        return entries.append(new Line(new Entry(entries.nextId(), books.now, cause.kind, account, cause.contra,
            asset.symbol(), amount, balance, cause.orderId, cause.execId), asset.assetId())).entry;
    }

    /** Gives an account's balance the asset's symbol of now. */
    void relabel(final long account, final LedgerAsset asset)
    {
        if (books.tables.rows(BALANCES).find(account, asset.assetId()).isPresent())
        {
            change(account, asset, ZERO, ZERO);
        }
    }

    private Holding holding(final long account, final long assetId)
    {
        return books.tables.rows(BALANCES).find(account, assetId).orElseGet(
            () -> new Holding(new Balance(account, books.assets.get(assetId).symbol(), ZERO, ZERO), assetId, ZERO));
    }

    private List<Long> holders(final long assetId, final long afterId, final int limit)
    {
        return books.tables.list(Long.class,
            "SELECT account FROM balances WHERE account > ? AND asset_id = ? ORDER BY account LIMIT ?", afterId,
            assetId, limit);
    }

    private Balance change(final long account, final LedgerAsset asset, final BigDecimal amount, final BigDecimal held)
    {
        final Holding old = holding(account, asset.assetId());
        final Balance before = old.balance;
        final Balance after =
            new Balance(account, asset.symbol(), before.balance().add(amount), before.held().add(held));
        if (after.held().signum() < 0 || account > 0 && after.balance().signum() < 0)
        {
            throw new IllegalStateException("a balance would fall below zero: " + after);
        }
        return books.tables.rows(BALANCES).put(new Holding(after, asset.assetId(), old.debt)).balance;
    }
}
