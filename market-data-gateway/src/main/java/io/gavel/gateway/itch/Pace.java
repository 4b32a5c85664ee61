package io.gavel.gateway.itch;

import java.util.concurrent.TimeUnit;

/** A limit on a rate, by the generic cell rate algorithm. It does not allocate. For one thread. */
final class Pace
{
    private final long intervalNs;
    private final long toleranceNs;
    private long dueNs;

    /**
     * Begins with a whole burst to spend.
     *
     * @param perSecond 0 for no limit.
     */
    Pace(final int perSecond, final int burst, final long nowNs)
    {
        intervalNs = 0 == perSecond ? 0 : TimeUnit.SECONDS.toNanos(1) / perSecond;
        toleranceNs = intervalNs * (burst - 1);
        dueNs = nowNs;
    }

    boolean tryAcquire(final long nowNs)
    {
        if (dueNs - nowNs > toleranceNs)
        {
            return false;
        }
        dueNs = nowNs + Math.max(0, dueNs - nowNs) + intervalNs;
        return true;
    }
}
