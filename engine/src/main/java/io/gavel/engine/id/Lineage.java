package io.gavel.engine.id;

import io.gavel.engine.book.OrderPool;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;
import java.util.List;
import java.util.function.LongSupplier;
import org.agrona.collections.IntArrayList;

/** The venue's id, and the restores that its state has come through. They decide the ids that it gives out. */
public final class Lineage
{
    /** The log has one byte for their count. A later restore begins no epoch. */
    public static final int RESTORES_MAX = 254;
    /** How many ids of instruments each step of the restore's number skips. */
    public static final int INSTRUMENT_IDS_PER_RESTORE = 256;
    /** Released SDKs and ITCH have 16 bits for an instrument. At most half of those ids are skipped. */
    public static final int SKIPPED_INSTRUMENT_IDS_MAX = Limits.INSTRUMENTS_MAX / 2;

    // The Binance dialect folds the order ids of these blocks below 2^53.
    private static final int SMALL_BLOCKS = 64;
    // Ids of actions stay below 10^12, above which the client gateway names their shard.
    private static final long ACTION_IDS_PER_SECOND = 100;
    // The epochs that begin in one period share a block. The clock passes half of its generations in that time.
    private static final int PERIOD_SECONDS = 1 << 15;
    private static final int GENERATIONS_PER_SECOND = 128;
    private static final long NS_PER_MS = 1_000_000;
    private static final long MS_PER_SECOND = 1_000;

    private final Behaviour behaviour;
    private final OrderPool pool;
    private final LongSupplier timeNs;
    // Invariant: both have the same epochs. One counts events, the other trades.
    private Epochs events = Epochs.NONE;
    private Epochs trades = Epochs.NONE;
    // The epochs of trades once a move has made their ids skip, by the age of shard 0. Null until then.
    private Epochs skippedTrades;
    private int epoch;
    // Of the generations in order ids: each restore's block, and the highest one of the first epoch.
    private final IntArrayList blocks = new IntArrayList();
    private int firstBlockMax;
    // Each restore's number; 0 for those from before behaviour 13.
    private final IntArrayList numbers = new IntArrayList();

    public Lineage(final Behaviour behaviour, final OrderPool pool, final LongSupplier timeNs)
    {
        this.behaviour = behaviour;
        this.pool = pool;
        this.timeNs = timeNs;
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

    /** Begins an epoch now, behind an event and a count of trades. */
    public void begin(final long afterSeq, final long tradesBefore)
    {
        if (null != skippedTrades)
        {
            skipTradeIds(skippedTrades.venueId(), tradesBefore, 0);
        }
        final int next = nextEpoch();
        final int highest = blocks.isEmpty() ? pool.highestBlock() : firstBlockMax;
        if (behaviour.has(Feature.DISTINCT_EPOCHS))
        {
            add(next, afterSeq, tradesBefore, blockOf(next / PERIOD_SECONDS, highest), highest, restoreNumber() + 1);
            pool.freeRetired();
            return;
        }
        // The time picks the block, so that two restores of one backup most likely differ too.
        final int byTime = unusedBlock(Math.max(highest + 1, next % SMALL_BLOCKS));
        final int block = byTime < SMALL_BLOCKS ? byTime : Math.min(unusedBlock(highest + 1), OrderPool.BLOCKS - 1);
        add(next, afterSeq, tradesBefore, block, highest, 0);
    }

    /** Puts the ids of the next trades above another shard's id. The clock keeps them above any that were lost. */
    public void skipTradeIds(final long firstVenueId, final long tradesBefore, final long aboveId)
    {
        final long age = (timeNs.getAsLong() / NS_PER_MS - firstVenueId) / MS_PER_SECOND;
        final long passed = Math.max(Math.max(trades().current(), age), aboveId / Epochs.IDS_PER_SECOND);
        skippedTrades = new Epochs(firstVenueId, trades().restores()).then((int)passed + 1, tradesBefore);
    }

    /** For a snapshot: the epochs of trades if a move has added one, else none. */
    public List<Epochs.Restore> skippedTrades()
    {
        return null == skippedTrades ? List.of() : skippedTrades.restores();
    }

    public void restoreSkippedTrades(final long firstVenueId, final int next, final long tradesBefore)
    {
        skippedTrades = new Epochs(firstVenueId, skippedTrades()).then(next, tradesBefore);
    }

    /** The count of trades before a restore, counted from 0. */
    public long tradesBefore(final int restore)
    {
        return trades.restores().get(restore).afterSeq();
    }

    /** The epoch that a restore would begin now. */
    private int nextEpoch()
    {
        return Math.max(epoch, Math.toIntExact((timeNs.getAsLong() / NS_PER_MS - venueId()) / MS_PER_SECOND)) + 1;
    }

    /** The periods take turns at the unused blocks. */
    private int blockOf(final int period, final int highest)
    {
        if (isNumbered() && period == epoch / PERIOD_SECONDS)
        {
            return blocks.getInt(blocks.size() - 1);
        }
        final int end = unusedBlock(highest + 1) < SMALL_BLOCKS ? SMALL_BLOCKS : OrderPool.BLOCKS;
        final IntArrayList unused = new IntArrayList();
        for (int block = unusedBlock(highest + 1); block < end; block = unusedBlock(block + 1))
        {
            unused.addInt(block);
        }
        return unused.isEmpty() ? OrderPool.BLOCKS - 1 : unused.getInt(period % unused.size());
    }

    /** Where in this epoch's block the generations of an epoch begin. */
    private long firstGeneration(final int ofEpoch)
    {
        return (long)(ofEpoch - epoch + epoch % PERIOD_SECONDS) * GENERATIONS_PER_SECOND;
    }

    private int unusedBlock(final int from)
    {
        return blocks.containsInt(from) ? unusedBlock(from + 1) : from;
    }

    /** Adds an epoch, also as a snapshot has it. */
    public void add(final int next, final long afterSeq, final long tradesBefore, final int block, final int firstMax,
        final int number)
    {
        events = events.then(next, afterSeq);
        trades = trades.then(next, tradesBefore);
        epoch = next;
        blocks.addInt(block);
        firstBlockMax = firstMax;
        numbers.addInt(number);
        pool.useBlock(block);
        if (isNumbered())
        {
            pool.pace((int)firstGeneration(next), () -> firstGeneration(nextEpoch()) - 1);
        }
    }

    private boolean isNumbered()
    {
        return !numbers.isEmpty() && 0 != numbers.getInt(numbers.size() - 1);
    }

    /** The count of restores so far, with those that are known to be lost. */
    public int restoreNumber()
    {
        return isNumbered() ? numbers.getInt(numbers.size() - 1) : numbers.size();
    }

    /** That of a restore, counted from 0, as a snapshot has it. */
    public int restoreNumber(final int restore)
    {
        return numbers.getInt(restore);
    }

    /** Whether the number in a node's files tells of restores that are not counted here. */
    public boolean isBehind(final int restoreNumber)
    {
        return isNumbered() && restoreNumber > restoreNumber() && restoreNumber <= RESTORES_MAX;
    }

    /** Takes the leader's number where that is higher. It begins no epoch, so nodes may have different ones. */
    public void onLeader(final int restoreNumber)
    {
        if (isBehind(restoreNumber))
        {
            numbers.setInt(numbers.size() - 1, restoreNumber);
        }
    }

    /** How many ids below a new instrument's have no instrument. */
    public int skippedInstrumentIds()
    {
        return isNumbered() ? Math.min(restoreNumber() * INSTRUMENT_IDS_PER_RESTORE, SKIPPED_INSTRUMENT_IDS_MAX) : 0;
    }

    /**
     * Where this epoch's ids of assets, participants and accounts begin; 0 where they just count on. The block keeps
     * them above all that the epoch before could give out. The time keeps apart two restores of one number.
     */
    public long firstId()
    {
        return behaviour.has(Feature.SKIPPED_IDS) ? (long)restoreNumber() * Ids.BLOCK + epoch : 0;
    }

    /** The id of the corporate action that follows one. The first of an epoch skips, as other ids do. */
    public long actionIdAfter(final long actionId)
    {
        // Another shard may bring back an id of a lost epoch. Only the clock is sure to be above those that followed.
        final long beginSeconds =
            0 != epoch && behaviour.has(Feature.TIMED_ACTION_IDS) ? venueId() / MS_PER_SECOND + epoch : 0;
        return Math.max(actionId, Math.max(firstId(), beginSeconds) * ACTION_IDS_PER_SECOND) + 1;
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
        return null == skippedTrades ? trades : skippedTrades;
    }
}
