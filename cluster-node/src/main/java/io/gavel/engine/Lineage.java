package io.gavel.engine;

import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.Ids;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;
import java.util.List;
import org.agrona.collections.IntArrayList;

/** The venue's id, and the restores that its state has come through. They decide the ids that it gives out. */
public final class Lineage
{
    /** The log has one byte for their count. A later restore begins no epoch. */
    public static final int RESTORES_MAX = 254;

    // The Binance dialect folds the order ids of these blocks below 2^53.
    private static final int SMALL_BLOCKS = 64;
    // Ids of actions stay below 10^12, above which the client gateway names their shard.
    private static final long ACTION_IDS_PER_SECOND = 100;
    private static final long NS_PER_MS = 1_000_000;
    private static final long MS_PER_SECOND = 1_000;

    private final Behaviour behaviour;
    private final OrderPool pool;
    // Invariant: both have the same epochs. One counts events, the other trades.
    private Epochs events = Epochs.NONE;
    private Epochs trades = Epochs.NONE;
    private int epoch;
    // Of the generations in order ids: each restore's block, and the highest one of the first epoch.
    private final IntArrayList blocks = new IntArrayList();
    private int firstBlockMax;

    Lineage(final Behaviour behaviour, final OrderPool pool)
    {
        this.behaviour = behaviour;
        this.pool = pool;
    }

    /** Gives the venue its id where the rules in force have one: the log time in milliseconds. */
    public void name(final long nowNs)
    {
        if (0 == venueId() && behaviour.schema().number() >= SchemaVersion.EPOCHS)
        {
            restoreId(Math.max(1, nowNs / NS_PER_MS));
        }
    }

    /** Puts the id back as a snapshot has it. */
    public void restoreId(final long venueId)
    {
        events = new Epochs(venueId, List.of());
        if (0 != venueId)
        {
            pool.useBlock(0);
        }
    }

    /** Begins an epoch at a log time, behind an event and a count of trades. */
    void begin(final long nowNs, final long afterSeq, final long tradesBefore)
    {
        final int next = Math.max(epoch, Math.toIntExact((nowNs / NS_PER_MS - venueId()) / MS_PER_SECOND)) + 1;
        final int highest = blocks.isEmpty() ? pool.highestBlock() : firstBlockMax;
        // The time picks the block, so that two restores of one backup most likely differ too.
        final int byTime = unusedBlock(Math.max(highest + 1, next % SMALL_BLOCKS));
        final int block = byTime < SMALL_BLOCKS ? byTime : Math.min(unusedBlock(highest + 1), OrderPool.BLOCKS - 1);
        add(next, afterSeq, tradesBefore, block, highest);
    }

    private int unusedBlock(final int from)
    {
        return blocks.containsInt(from) ? unusedBlock(from + 1) : from;
    }

    /** Adds an epoch, also as a snapshot has it. */
    public void add(final int next, final long afterSeq, final long tradesBefore, final int block, final int firstMax)
    {
        events = events.then(next, afterSeq);
        trades = trades.then(next, tradesBefore);
        epoch = next;
        blocks.addInt(block);
        firstBlockMax = firstMax;
        pool.useBlock(block);
    }

    /**
     * Where this epoch's ids of assets, participants and accounts begin; 0 where they just count on. The block keeps
     * them above all that the epoch before could give out. The time keeps two restores of one backup apart.
     */
    public long firstId()
    {
        return behaviour.has(Feature.SKIPPED_IDS) ? (long)blocks.size() * Ids.BLOCK + epoch : 0;
    }

    /** The id of the corporate action that follows one. The first of an epoch skips, as other ids do. */
    public long actionIdAfter(final long actionId)
    {
        return Math.max(actionId, firstId() * ACTION_IDS_PER_SECOND) + 1;
    }

    /** The block of generations that a restore, counted from 0, gave to the ids of orders. */
    public int block(final int restore)
    {
        return blocks.getInt(restore);
    }

    /** The highest block that was in use before the first restore. */
    public int firstBlockMax()
    {
        return firstBlockMax;
    }

    /** 0 before behaviour 4. */
    public long venueId()
    {
        return events.venueId();
    }

    public int epoch()
    {
        return epoch;
    }

    public Epochs events()
    {
        return events;
    }

    /** Turns the number of a trade, which counts without holes, into its match id, and back. */
    public Epochs trades()
    {
        return trades;
    }
}
