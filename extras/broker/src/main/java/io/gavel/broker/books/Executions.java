package io.gavel.broker.books;

import io.gavel.broker.Child;
import io.gavel.broker.Entry;
import io.gavel.broker.Notification;
import io.gavel.broker.Order;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;
import io.gavel.broker.store.Tables;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import static java.math.BigDecimal.ZERO;

/** Books a venue's reports. A report may come again: money moves only for one beyond the stored position. */
public final class Executions
{
    private static final Table<Fill> FILLS = new Table<>(
        "fills", Fill.class, "omnibus, match_id, side", row -> List.of(row.omnibus, row.matchId, row.side));
    private static final Table<FormerFill> FORMER_FILLS = new Table<>("former_fills", FormerFill.class,
        "omnibus, exec_id, side", row -> List.of(row.fill.omnibus, row.execId, row.fill.side));

    private final Books books;
    private final String venue;

    /** A trade as it now stands, which a bust or a correction starts from. */
    private record Fill(
        long omnibus, long matchId, Side side, long orderId, BigDecimal quantity, BigDecimal price, BigDecimal fee)
    {
        BigDecimal shares()
        {
            return side == Side.BUY ? quantity : quantity.negate();
        }

        BigDecimal cash()
        {
            return shares().multiply(price).negate();
        }

        String text(final Assets assets, final Listings.Pair pair)
        {
            return Books.text(quantity) + " " + assets.get(pair.baseId()).symbol() + " at " + Books.text(price) + " " +
                assets.get(pair.quoteId()).symbol() +
                (fee.signum() == 0 ? "" : (fee.signum() > 0 ? ", fee " : ", rebate ") + Books.text(fee.abs()));
        }
    }

    /** A trade as it stood before the bust or the correction with this id. */
    private record FormerFill(long execId, Fill fill)
    {
    }

    /**
     * A child with what it takes to send it.
     *
     * @param listing what the venue lists for the parent's assets; null where it no longer does.
     */
    public record Outgoing(Child child, Order parent, Listings.Described listing)
    {
    }

    public Executions(final Books books, final String venue)
    {
        this.books = books;
        this.venue = venue;
    }

    /** Books reports, those of each shard in their order, and stores the positions with them. */
    public void book(final List<Execution> reports)
    {
        for (final Execution report : reports)
        {
            final Omnibus place = books.placeOf(venue, report.execId());
            final boolean isNew = report.execId() > place.execId();
            book(place, report, isNew);
            if (isNew)
            {
                books.store(place.at(report.execId(), place.transferId()));
            }
        }
    }

    /** Whether the books have a trade, or have it as a bust or a correction has left it. */
    public static boolean isBooked(final Tables tables, final Omnibus omnibus, final Execution report)
    {
        return tables.first(Fill.class, """
            SELECT fills.* FROM fills JOIN children USING (order_id)
            WHERE omnibus = ? AND match_id = ? AND child_id =
            ?""", omnibus.account(), report.matchId(), report.childId())
            .filter(fill -> report.type() == ExecType.TRADE ||
            (report.type() == ExecType.TRADE_CANCEL ? fill.quantity.signum() == 0 :
            fill.quantity.compareTo(report.quantity()) == 0 && fill.price.compareTo(report.price()) == 0)).isPresent();
    }

    /** The children that the venue has, or may have, beyond an id. */
    public List<Child> working(final long afterChildId, final int limit)
    {
        return books.tables.list(Child.class, """
            SELECT * FROM children WHERE venue = ? AND child_id > ? AND state IN ('UNKNOWN', 'OPEN')
            ORDER BY child_id LIMIT ?""", venue, afterChildId, limit);
    }

    /** The ids of the children that the venue must cancel: those that it has accepted, or was sent up to an id. */
    public List<Long> canceling(final long sentChildId)
    {
        return books.tables.list(Long.class, """
            SELECT child_id FROM orders CROSS JOIN children WHERE status = 'CANCELING'
            AND children.order_id = orders.order_id AND venue || '' = ?
            AND (state = 'OPEN' OR state = 'UNKNOWN' AND child_id + 0 <= ?)""", venue, sentChildId);
    }

    public Outgoing outgoing(final Child child)
    {
        final Orders.Stored parent = books.orders.stored(child.orderId());
        return new Outgoing(child, parent.order(),
            books.listings.at(venue, parent.order().terms().symbol(), parent.pair())
            .map(each -> new Listings.Described(each.instrument(), each.venueBaseId(), each.venueQuoteId()))
            .orElse(null));
    }

    /**
     * Ends the children whose last reports are lost. Their trades must have been booked.
     *
     * @param open the ids of the children that the venue had open before those trades were read.
     */
    public void endAllBut(final Set<Long> open)
    {
        for (final Child child : working(0, Integer.MAX_VALUE))
        {
            final boolean wasCanceled = books.orders.get(child.orderId()).status() == Order.Status.CANCELING;
            final Child.State ended = wasCanceled ? Child.State.CANCELED : Child.State.EXPIRED;
            final boolean isOpen = open.contains(child.childId());
            books.orders.setState(child.childId(), isOpen ? Child.State.OPEN : ended, isOpen ? "" : "NOT_AT_VENUE");
        }
    }

    /** Those of a venue's open children that have ended here. A restore of the venue can bring them back. */
    public List<Long> endedAmong(final Set<Long> open)
    {
        final Set<Long> others = new HashSet<>(open);
        working(0, Integer.MAX_VALUE).forEach(child -> others.remove(child.childId()));
        return others.stream().map(this::child).map(Child::childId).toList();
    }

    /** Sets the trades back to what they were at an event, as its shard has lost the later busts and corrections. */
    void setBack(final long omnibus, final long keptId)
    {
        books.tables.list(FormerFill.class,
            "SELECT * FROM former_fills WHERE omnibus = ? AND exec_id > ? AND exec_id < ? ORDER BY exec_id DESC",
            omnibus, keptId, BookedIds.end(keptId)).forEach(former -> books.tables.rows(FILLS).put(former.fill));
    }

    private void book(final Omnibus omnibus, final Execution report, final boolean isNew)
    {
        final Child child = child(report.childId());
        switch (report.type())
        {
            case NEW -> books.orders.setState(child.childId(), Child.State.OPEN, "");
            case CANCELED -> books.orders.setState(child.childId(), Child.State.CANCELED, report.reason());
            case EXPIRED -> books.orders.setState(child.childId(), Child.State.EXPIRED, report.reason());
            case REJECTED ->
            {
                // Only a second try of a child can be rejected after the first was accepted.
                if (child.state() == Child.State.UNKNOWN)
                {
                    books.orders.setState(child.childId(), Child.State.REJECTED, report.reason());
                }
            }
            case TRADE, TRADE_CANCEL, TRADE_CORRECT ->
            {
                if (isNew)
                {
                    trade(omnibus.account(), child, report);
                }
            }
            default ->
            {
                if (isNew)
                {
                    books.incident(venue + " reports " + report.type() + " for order " + child.orderId());
                }
            }
        }
    }

    public Child child(final long childId)
    {
        return books.tables.rows(Books.CHILDREN).find(childId).filter(child -> child.slice().venue().equals(venue))
            .orElseThrow(() -> new IllegalStateException("the venue knows child order " + childId +
                ", and the database does not: the database may be an older copy"));
    }

    private void trade(final long omnibus, final Child child, final Execution report)
    {
        final Order order = books.orders.get(child.orderId());
        final Listings.Pair pair = books.orders.stored(child.orderId()).pair();
        final boolean isBust = report.type() == ExecType.TRADE_CANCEL;
        final Fill fill = new Fill(omnibus, report.matchId(), order.terms().side(), order.orderId(),
            isBust ? ZERO : report.quantity(), report.price(), isBust ? ZERO : report.fee());
        final Rows<Fill> fills = books.tables.rows(FILLS);
        final Fill before = report.type() == ExecType.TRADE ? null :
            fills.find(omnibus, fill.matchId, fill.side).filter(old -> old.orderId == fill.orderId).orElse(null);

        if (report.type() == ExecType.TRADE && fill.quantity.compareTo(child.working()) <= 0)
        {
            books.orders.fill(child, fill.quantity, fill.price, fill.fee);
            books.listings.noteTrade(venue, order.terms().symbol(), pair, fill.price);
            books.notify(order.customerId(), Notification.Kind.FILL, order.orderId(),
                (fill.side == Side.BUY ? "Bought " : "Sold ") + fill.text(books.assets, pair));
            settle(Entry.Kind.TRADE, order, report, pair, fill.shares(), fill.cash());
            settle(Entry.Kind.FEE, order, report, pair, ZERO, fill.fee.negate());
            fills.put(fill);
        }
        else if (before != null)
        {
            books.notify(order.customerId(), isBust ? Notification.Kind.BUST : Notification.Kind.CORRECTION,
                order.orderId(), "Your trade of " + before.text(books.assets, pair) +
                (isBust ? " is void" : " is corrected to " + fill.text(books.assets, pair)));
            settle(isBust ? Entry.Kind.BUST : Entry.Kind.CORRECTION, order, report, pair,
                fill.shares().subtract(before.shares()),
                fill.cash().subtract(fill.fee).subtract(before.cash()).add(before.fee));
            books.tables.rows(FORMER_FILLS).put(new FormerFill(report.execId(), before));
            fills.put(fill);
        }
        else
        {
            // The customer was told that the child has ended. The trade goes to the suspense account.
            books.incident(venue + " reports " + report.type() + " of match " + report.matchId() + " for order " +
                order.orderId() + ", which has no room for it: the customer is not charged");
        }
    }

    private void settle(
        final Entry.Kind kind, final Order order, final Execution report, final Listings.Pair pair,
        final BigDecimal shares, final BigDecimal cash)
    {
        final Ledger.Cause cause = new Ledger.Cause(
            kind, books.tables.rows(Books.VENUES).get(venue).account(), order.orderId(), report.execId());
        books.entitlements.settle(venue, cause, order.customerId(), pair.baseId(), shares);
        books.ledger.settle(cause, order.customerId(), pair.quoteId(), cash);
    }
}
