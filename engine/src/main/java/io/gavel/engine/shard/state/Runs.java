package io.gavel.engine.shard.state;

import org.agrona.collections.LongArrayList;

/**
 * Where one shard's events are in the one sequence of the venue. A run is a stretch of them that no other shard's
 * event interrupts. The newest runs are all kept, and fewer and fewer of the older ones.
 */
public final class Runs
{
    private static final int RUNS_MAX = 8_192;

    /** Runs are missing before this event. */
    public long exactFromSeq;

    private final LongArrayList firstSeqs = new LongArrayList();
    private final LongArrayList offsets = new LongArrayList();

    /** From this event on, the place of each is its number plus the offset. It replaces the runs that begin later. */
    public void add(final long firstSeq, final long offset)
    {
        keep(countUpTo(firstSeq - 1));
        if (RUNS_MAX == count())
        {
            thinOut();
        }
        firstSeqs.addLong(firstSeq);
        offsets.addLong(offset);
    }

    // Drops every second run of the older half.
    private void thinOut()
    {
        exactFromSeq = Math.max(exactFromSeq, firstSeq(RUNS_MAX / 2));
        int kept = 0;
        for (int i = 0; i < RUNS_MAX; i += i < RUNS_MAX / 2 ? 2 : 1)
        {
            firstSeqs.setLong(kept, firstSeq(i));
            offsets.setLong(kept++, offset(i));
        }
        keep(kept);
    }

    private void keep(final int runs)
    {
        while (count() > runs)
        {
            firstSeqs.removeAt(firstSeqs.size() - 1);
            offsets.removeAt(offsets.size() - 1);
        }
    }

    /** Events behind a place may have been lost, so the places of the runs that begin there mean nothing any more. */
    public void forgetBehind(final long place)
    {
        int runs = count();
        while (runs > 0 && firstSeq(runs - 1) + offset(runs - 1) > place)
        {
            runs--;
        }
        keep(runs);
    }

    /** A place that is before that of an event: the one right before it, unless its run is no longer kept. */
    public long placeBefore(final long seq)
    {
        final int run = countUpTo(seq) - 1;

        return run < 0 ? 0 : (seq >= exactFromSeq ? seq : firstSeq(run)) + offset(run) - 1;
    }

    /** How many runs begin at or before an event. */
    public int countUpTo(final long seq)
    {
        int from = 0;
        int to = count();
        while (from < to)
        {
            final int middle = from + to >>> 1;
            final boolean isLater = firstSeq(middle) > seq;
            from = isLater ? from : middle + 1;
            to = isLater ? middle : to;
        }

        return from;
    }

    public int count()
    {
        return firstSeqs.size();
    }

    public long firstSeq(final int run)
    {
        return firstSeqs.getLong(run);
    }

    public long offset(final int run)
    {
        return offsets.getLong(run);
    }
}
