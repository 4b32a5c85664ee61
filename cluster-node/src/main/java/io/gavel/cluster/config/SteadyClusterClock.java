package io.gavel.cluster.config;

import io.aeron.cluster.service.ClusterClock;
import io.gavel.venue.SteadyClock;
import java.util.concurrent.TimeUnit;

/**
 * The consensus module's two times. It stamps entries and fires timers by {@link #time()}, which is the log's. It times
 * elections and sessions by the other methods, whose clock never jumps.
 */
final class SteadyClusterClock implements ClusterClock
{
    private final SteadyClock clock;
    private final LogClock log;
    // At the last call of time(), on the thread of the consensus module, which converts that time right afterwards.
    private long leadNs;

    SteadyClusterClock(final SteadyClock clock, final LogClock log)
    {
        this.clock = clock;
        this.log = log;
    }

    @Override
    public TimeUnit timeUnit()
    {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public long time()
    {
        final long nowNs = clock.timeNs();
        leadNs = log.at(nowNs) - nowNs;
        return nowNs + leadNs;
    }

    @Override
    public long timeMillis()
    {
        return TimeUnit.NANOSECONDS.toMillis(timeNanos());
    }

    @Override
    public long timeMicros()
    {
        return TimeUnit.NANOSECONDS.toMicros(timeNanos());
    }

    @Override
    public long timeNanos()
    {
        return clock.timeNs();
    }

    @Override
    public long convertToNanos(final long time)
    {
        return time - leadNs;
    }
}
