package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Child;
import io.gavel.broker.Entry;
import io.gavel.broker.Notice;
import io.gavel.broker.Notification;
import io.gavel.broker.store.Rows;
import io.gavel.client.Account;
import io.gavel.venue.Epochs;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps an omnibus account of the ledger equal to the venue's, in all that is no trade. The house takes each move. */
public final class Custody
{
    private final Books books;
    private final String venue;

    /**
     * What one event moved in the omnibus account.
     *
     * @param kind   SPLIT or DIVIDEND; DEPOSIT for all else, whichever way it went.
     * @param notice the terms of a split or a dividend; null where they are not known.
     */
    public record Transfer(long execId, Entry.Kind kind, Map<String, BigDecimal> amounts, Notice notice)
    {
    }

    private record Move(long account, String asset, BigDecimal amount, long execId)
    {
    }

    public Custody(final Books books, final String venue)
    {
        this.books = books;
        this.venue = venue;
    }

    /** The venue's books. At the first call they open with what the account has, which goes to the house. */
    public Omnibus open(final Epochs epochs, final long eventSeq, final Account account)
    {
        final Rows<Omnibus> rows = books.sql.rows(Books.VENUES);
        if (rows.find(venue).isEmpty())
        {
            final long id = epochs.id(eventSeq);
            final long number = books.sql.list(Long.class, "SELECT MIN(omnibus) FROM venues").get(0) - 1;
            rows.put(new Omnibus(
                venue, number, account.accountId(), epochs.venueId(), epochs.current(), epochs.afterSeq(), id, id));
            toHouse(new Transfer(id, Entry.Kind.DEPOSIT, difference(account), null));
        }
        return omnibus();
    }

    /** Goes on in the venue's epoch. Where that is a new one, it takes back what the restore has lost. */
    public void resume(final Omnibus resumed)
    {
        if (omnibus().epoch() != resumed.epoch())
        {
            takeBack(resumed, resumed.bookedId());
            books.sql.rows(Books.VENUES).put(resumed);
        }
    }

    public Omnibus omnibus()
    {
        return books.sql.rows(Books.VENUES).get(venue);
    }

    /** What the venue shows beyond the ledger, in the assets where they differ. */
    public Map<String, BigDecimal> difference(final Account account)
    {
        final Map<String, BigDecimal> difference = new TreeMap<>();
        account.balances().forEach(balance -> difference.put(balance.asset().symbol(), balance.balance()));
        books.sql.list(Balance.class, "SELECT * FROM balances WHERE account = ?", omnibus().account())
            .forEach(booked -> difference.merge(booked.asset(), booked.balance().negate(), BigDecimal::add));
        difference.values().removeIf(amount -> amount.signum() == 0);
        return difference;
    }

    /** Books the transfers beyond the stored position. The trades before them must have been booked. */
    public void book(final List<Transfer> transfers)
    {
        for (final Transfer told : transfers)
        {
            if (told.execId > omnibus().transferId())
            {
                final Transfer transfer = new Symbols(books, venue).current(told);
                toHouse(transfer);
                if (transfer.kind != Entry.Kind.DEPOSIT)
                {
                    new CorporateActions(books).onPaid(venue, transfer);
                }
            }
        }
    }

    /** Books a difference that nothing explains, and tells the staff. */
    public void adopt(final Map<String, BigDecimal> difference, final long execId)
    {
        if (execId > omnibus().transferId())
        {
            toHouse(new Transfer(execId, Entry.Kind.DEPOSIT, difference, null));
            books.incident("the account at " + venue + " differed from the ledger by " + difference + " at event " +
                execId + ". The house has taken the difference. If it is a split or a dividend, book its notice");
        }
    }

    private void toHouse(final Transfer transfer)
    {
        final Omnibus omnibus = omnibus();
        transfer.amounts.forEach((asset, amount) ->
        {
            final boolean isOut = transfer.kind == Entry.Kind.DEPOSIT && amount.signum() < 0;
            books.ledger.settle(new Ledger.Cause(isOut ? Entry.Kind.WITHDRAWAL : transfer.kind, omnibus.account(), 0,
                transfer.execId), Balance.HOUSE, asset, amount);
        });
        books.sql.rows(Books.VENUES).put(omnibus.at(omnibus.execId(), transfer.execId));
    }

    // A reversal has the id of a lost event too, so a second restore finds that they add up to nothing.
    private void takeBack(final Omnibus omnibus, final long keptId)
    {
        // The venue has more open of these children than the books allow.
        books.sql.list(Long.class, """
            SELECT child_id FROM children WHERE venue = ? AND state IN ('UNKNOWN', 'OPEN') AND order_id IN
            (SELECT order_id FROM entries WHERE contra = ? AND exec_id > ?)""", venue, omnibus.account(), keptId)
            .forEach(childId -> books.orders.setState(childId, Child.State.EXPIRED, "VENUE_RESTORED"));

        final Map<List<?>, Move> lost = new LinkedHashMap<>();
        for (final Move move : books.sql.list(Move.class, """
            SELECT account, asset, amount, exec_id FROM entries WHERE contra = ? AND exec_id > ?
            ORDER BY exec_id""", omnibus.account(), keptId))
        {
            lost.merge(List.of(move.account, move.asset), move,
                (sum, next) -> new Move(sum.account, sum.asset, sum.amount.add(next.amount), next.execId));
        }
        lost.values().removeIf(move -> move.amount.signum() == 0);
        for (final Move move : lost.values())
        {
            if (move.account != Balance.HOUSE)
            {
                books.notify(move.account, Notification.Kind.BUST, 0, "The venue has lost its last events, which " +
                    "changes your balance by " + Books.text(move.amount.negate()) + " " + move.asset);
            }
            books.ledger.settle(new Ledger.Cause(Entry.Kind.BUST, omnibus.account(), 0, move.execId), move.account,
                move.asset, move.amount.negate());
        }
        books.incident(venue + " was restored from a backup, and has lost what came after event " + keptId + ". " +
            lost.size() + " balances were set back");
    }
}
