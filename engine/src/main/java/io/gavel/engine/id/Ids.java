package io.gavel.engine.id;

import org.agrona.collections.IntArrayList;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The ids of one table, such as that of the accounts. They count up, and skip after a restore. Each id also has an
 * index, which counts without holes and is its place in arrays. Until the first skip, the two are equal.
 */
public final class Ids
{
    /** The index of an id that was skipped. */
    public static final int SKIPPED = -1;
    /** Two skips lead at least this far apart. A table of over half as many rows skips further. */
    public static final int BLOCK = 1 << 22;

    private static final int SKIP_ID_MAX = Integer.MAX_VALUE - BLOCK;
    // No table has more rows than so many blocks.
    private static final int BLOCKS_PER_LARGE_SKIP = 8;

    private final int firstIndex;
    private final int runDistanceMin;
    private final int skipIdMax;
    private int nextIndex;
    // Where each run of consecutive ids begins. Invariant: both ascend. They are replaced, and never changed.
    private int[] runIndexes = { 0 };
    private int[] runIds = { 0 };
    private int firstRunEnd = Integer.MAX_VALUE;

    /** Ids that skip by a {@link #BLOCK} or more. */
    public Ids(final int firstId)
    {
        this(firstId, BLOCK, SKIP_ID_MAX);
    }

    /** Ids from 1 that may skip to any id up to a bound. */
    public static Ids upTo(final int idMax)
    {
        return new Ids(1, 0, idMax);
    }

    private Ids(final int firstId, final int runDistanceMin, final int skipIdMax)
    {
        this.runDistanceMin = runDistanceMin;
        this.skipIdMax = skipIdMax;
        firstIndex = firstId;
        nextIndex = firstId;
    }

    /** Gives out the next id. */
    public int add()
    {
        return id(nextIndex++);
    }

    /** The id that {@link #add()} would give. */
    public int next()
    {
        return id(nextIndex);
    }

    /** Whether any value of a command is an id that was given out. */
    public boolean has(final long id)
    {
        final int index = index((int)id);
        return id == (int)id && index >= firstIndex && index < nextIndex;
    }

    /** {@link #SKIPPED} for an id between two runs. A number below 0 stays as it is. */
    public int index(final int id)
    {
        return id < firstRunEnd ? id : laterIndex(id);
    }

    private int laterIndex(final int id)
    {
        final int run = runOf(runIds, id);
        final int index = id - runIds[run] + runIndexes[run];
        return index < endOf(run) ? index : SKIPPED;
    }

    /** A number below 0 stays as it is. */
    public int id(final int index)
    {
        if (index < firstRunEnd)
        {
            return index;
        }
        final int run = runOf(runIndexes, index);
        return index - runIndexes[run] + runIds[run];
    }

    /** How many of the ids are not above a number, such as the cursor of a page. */
    public int countUpTo(final long last)
    {
        if (last < firstIndex)
        {
            return 0;
        }
        final int id = (int)Math.min(last, next() - 1);
        final int run = runOf(runIds, id);
        return Math.min(id - runIds[run] + runIndexes[run] + 1, endOf(run)) - firstIndex;
    }

    /** The first wanted ids above a number, ascending. It allocates, as does {@link #all()}. */
    public int[] after(final long last, final int countMax, final IntPredicate isWanted)
    {
        final IntArrayList found = new IntArrayList();
        for (int index = firstIndex + countUpTo(last); index < nextIndex && found.size() < countMax; index++)
        {
            if (isWanted.test(id(index)))
            {
                found.addInt(id(index));
            }
        }
        return found.toIntArray();
    }

    public int[] all(final IntPredicate isWanted)
    {
        return after(-1, Integer.MAX_VALUE, isWanted);
    }

    public int[] all()
    {
        return all((id) -> true);
    }

    /**
     * The next id in an epoch: {@link #next()}, unless the ids have yet to skip to the epoch's own.
     *
     * @param epochFirstId where the epoch's ids begin; 0 where they just count on.
     */
    public int nextIn(final long epochFirstId)
    {
        return nextIn(epochFirstId, false);
    }

    /** The same where a table may outgrow a block, so that the lost ids may lie in the epoch's own. */
    public int nextIn(final long epochFirstId, final boolean mayBeLarge)
    {
        final int runId = runIds[skipCount()];
        if (0 == epochFirstId || runId >= epochFirstId && 0 == (runId - epochFirstId) % BLOCK)
        {
            return next();
        }
        final boolean isLarge = mayBeLarge && nextIndex > BLOCK / 2;
        final long farId = epochFirstId + epochFirstId / BLOCK * BLOCK * (BLOCKS_PER_LARGE_SKIP - 1);
        final int idMax = isLarge ? Integer.MAX_VALUE - BLOCKS_PER_LARGE_SKIP * BLOCK : SKIP_ID_MAX;

        // Another shard may have brought back the beginning of a lost epoch's run. Its whole block is left out.
        long id = isLarge && farId <= idMax ? farId : epochFirstId;
        while (id < (long)(isLarge ? next() : runId) + BLOCK)
        {
            id += BLOCK;
        }

        return id <= idMax ? (int)id : next();
    }

    public boolean canSkipTo(final int id)
    {
        return id == next() || id > next() && id >= runIds[skipCount()] + runDistanceMin && id <= skipIdMax;
    }

    /** Makes an id the next one. Nothing changes if it is that already. */
    public void skipTo(final int id)
    {
        if (!canSkipTo(id))
        {
            throw new IllegalArgumentException("ids can't skip from " + next() + " to " + id);
        }
        if (id != next())
        {
            // A run that has no id yet is replaced.
            final int run = isFirstOfRun(nextIndex) ? skipCount() : skipCount() + 1;
            runIndexes = Arrays.copyOf(runIndexes, run + 1);
            runIds = Arrays.copyOf(runIds, run + 1);
            runIndexes[run] = nextIndex;
            runIds[run] = id;
            firstRunEnd = runIndexes[1];
        }
    }

    /** The id of an index if a skip has led to it; else 0. */
    public int skipAt(final int index)
    {
        return isFirstOfRun(index) ? id(index) : 0;
    }

    /** The next id if a skip has led to it; else 0. */
    public int unusedSkip()
    {
        return skipAt(nextIndex);
    }

    /** Copies them, for a snapshot to read. */
    public void copyTo(final Ids copy)
    {
        copy.nextIndex = nextIndex;
        copy.runIndexes = runIndexes;
        copy.runIds = runIds;
        copy.firstRunEnd = firstRunEnd;
    }

    private boolean isFirstOfRun(final int index)
    {
        return Arrays.binarySearch(runIndexes, index) > 0;
    }

    private int skipCount()
    {
        return runIds.length - 1;
    }

    private int endOf(final int run)
    {
        return run < skipCount() ? runIndexes[run + 1] : Integer.MAX_VALUE;
    }

    private static int runOf(final int[] beginnings, final int value)
    {
        final int found = Arrays.binarySearch(beginnings, value);
        return found >= 0 ? found : -found - 2;
    }
}
