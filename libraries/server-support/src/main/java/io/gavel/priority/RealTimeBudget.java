package io.gavel.priority;

import java.util.concurrent.TimeUnit;

/**
 * Keeps a process's real-time threads from starving the machine. Together they may take a quarter of its cores, so
 * three nodes on one machine leave a quarter to all others. Beyond that they lose their priority, until they take less.
 */
final class RealTimeBudget
{
    private static final int SHARES = 4;
    /** What a short burst may take beyond the share. */
    private static final long EXCESS_NS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private final int cores;
    private long excessNs;
    private boolean isExceeded;

    RealTimeBudget(final int cores)
    {
        this.cores = cores;
    }

    /** Counts the time for which the threads have run within a period, with their priority or without it. */
    void onPeriod(final long periodNs, final long runNs)
    {
        excessNs = Math.max(0, excessNs + runNs - periodNs * cores / SHARES);
        if (excessNs >= EXCESS_NS_MAX)
        {
            excessNs = EXCESS_NS_MAX;
            isExceeded = true;
        }
        else if (0 == excessNs)
        {
            isExceeded = false;
        }
    }

    boolean isExceeded()
    {
        return isExceeded;
    }
}
