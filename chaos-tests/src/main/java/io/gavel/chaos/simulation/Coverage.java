package io.gavel.chaos.simulation;

import java.util.List;

/** Counts what happened. */
public final class Coverage
{
    private final long[] counts = new long[CoverageEvent.values().length];

    void count(final CoverageEvent coverageEvent)
    {
        counts[coverageEvent.ordinal()]++;
    }

    void count(final CoverageEvent coverageEvent, final long times)
    {
        counts[coverageEvent.ordinal()] += times;
    }

    /** How often something happened. */
    public long of(final CoverageEvent coverageEvent)
    {
        return counts[coverageEvent.ordinal()];
    }

    /** What can happen in the simulation that was counted: that of shards, or that of one cluster. */
    public List<CoverageEvent> events()
    {
        final List<CoverageEvent> all = List.of(CoverageEvent.values());
        final int split = CoverageEvent.SHARD_MESSAGE.ordinal();

        return counts[split] > 0 ? all.subList(split, all.size()) : all.subList(0, split);
    }

    /** Adds what happened elsewhere. */
    public void add(final Coverage other)
    {
        for (int i = 0; i < counts.length; i++)
        {
            counts[i] += other.counts[i];
        }
    }

    /** A table, one line each. */
    @Override
    public String toString()
    {
        final StringBuilder table = new StringBuilder();
        for (final CoverageEvent each : events())
        {
            table.append(String.format("%,14d  %s%n", of(each), each.text()));
        }
        return table.toString();
    }
}
