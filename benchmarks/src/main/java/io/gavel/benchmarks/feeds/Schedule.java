package io.gavel.benchmarks.feeds;

/**
 * When the updates of some rounds are due: evenly, and symbol by symbol.
 *
 * @param startNs of {@link System#nanoTime()}.
 */
record Schedule(int symbols, int firstRound, int rounds, int updatesPerSecond, long startNs)
{
    long updates()
    {
        return (long)symbols * rounds;
    }

    int lastRound()
    {
        return firstRound + rounds - 1;
    }

    /** How many updates are due by a time. */
    long dueBy(final long nowNs)
    {
        return Math.min(updates(), (long)((nowNs - startNs) / 1e9 * updatesPerSecond));
    }

    /** Of an update, counted from 0. */
    long dueNs(final long update)
    {
        return startNs + (long)(update * 1e9 / updatesPerSecond);
    }

    long dueNs(final int index, final int round)
    {
        return dueNs((long)(round - firstRound) * symbols + index);
    }
}
