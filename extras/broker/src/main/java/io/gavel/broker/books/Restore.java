package io.gavel.broker.books;

import io.gavel.broker.Child;
import io.gavel.broker.Entry;
import io.gavel.broker.Notification;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes back what a venue, or one of its shards, has lost by a restore from a backup. */
public final class Restore
{
    private final Books books;
    private final Omnibus resumed;
    private final String venue;
    private int balances;

    private record Move(long account, long assetId, BigDecimal amount, long execId)
    {
    }

    /** The omnibus account is as it goes on at the venue. */
    public Restore(final Books books, final Omnibus resumed)
    {
        this.books = books;
        this.resumed = resumed;
        venue = resumed.venue();
    }

    /** Goes on in the venue's epoch. Where that is a new one, all that came after an event is taken back. */
    public void resume(final long keptId)
    {
        if (books.place(venue, resumed.shardId()).filter(old -> old.epoch() != resumed.epoch()).isEmpty())
        {
            books.store(resumed);
            return;
        }
        // The venue has more open of these children than the books allow.
        books.tables.list(Long.class, """
            SELECT child_id FROM children WHERE venue = ? AND state IN ('UNKNOWN', 'OPEN') AND order_id IN
            (SELECT order_id FROM entries WHERE contra = ? AND exec_id > ? AND exec_id < ?)""", venue,
            resumed.account(), keptId, BookedIds.end(keptId))
            .forEach(childId -> books.orders.setState(childId, Child.State.EXPIRED, "VENUE_RESTORED"));
        for (final ActionStates.Step lost : books.actions.madeAfter(venue, keptId))
        {
            takeBack(lost.beginId());
            new CorporateActions(books).lose(lost);
        }
        takeBack(keptId);
        new Executions(books, venue).setBack(resumed.account(), keptId);
        books.suspense.dropAfter(venue, keptId);
        // The venue may give these ids to other assets.
        books.tables.list(AssetLink.class, "SELECT * FROM asset_links WHERE venue = ? AND seen_id > ?", venue, keptId)
            .forEach(link -> books.tables.rows(Assets.LINKS).put(link.to(0)));
        books.store(resumed);
        // The restored shard has an incident of its own. The gateway tells again of the transfers that were kept.
        final int shardId = resumed.shardId();
        if (shardId != BookedIds.MERGED)
        {
            books.incident((shardId == 0 ? "" : "shard " + shardId + " of ") + venue +
                " was restored from a backup, and has lost what came after event " + keptId + ". " + balances +
                " balances were set back");
        }
    }

    // A reversal has the id of a lost event too, so a second restore finds that they add up to nothing.
    private void takeBack(final long afterId)
    {
        final Map<List<?>, Move> lost = new LinkedHashMap<>();
        for (final Move move : books.tables.list(Move.class, """
            SELECT account, asset_id, amount, exec_id FROM entries WHERE contra = ? AND exec_id > ? AND exec_id < ?
            ORDER BY exec_id""", resumed.account(), afterId, BookedIds.end(afterId)))
        {
            lost.merge(List.of(move.account, move.assetId), move,
                (sum, next) -> new Move(sum.account, sum.assetId, sum.amount.add(next.amount), next.execId));
        }
        lost.values().removeIf(move -> move.amount.signum() == 0);
        for (final Move move : lost.values())
        {
            final Ledger.Cause cause = new Ledger.Cause(Entry.Kind.BUST, resumed.account(), 0, move.execId);
            final BigDecimal amount = move.amount.negate();
            if (move.account > 0)
            {
                books.notify(move.account, Notification.Kind.BUST, 0, "The venue has lost its last events, which " +
                    "changes your balance by " + Books.text(amount) + " " + books.assets.get(move.assetId).symbol());
                books.entitlements.settle(venue, cause, move.account, move.assetId, amount);
            }
            else
            {
                books.ledger.settle(cause, move.account, move.assetId, amount);
            }
        }
        balances += lost.size();
    }
}
