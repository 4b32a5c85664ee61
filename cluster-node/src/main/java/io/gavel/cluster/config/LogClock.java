package io.gavel.cluster.config;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time that this node stamps on log entries when it leads. That is its own clock's, unless the log has a later time
 * already. The engine's time never goes back, and would then stand still. So this clock goes on from the log's time,
 * and runs a twentieth slow until the node's clock has caught up. Any thread may read it.
 */
public final class LogClock
{
    private static final long SLOW_PARTS = 20;

    private final LongSupplier ownNs;
    // Invariant: originNs + slowed(own time) is at least each time that the log has shown.
    private volatile long originNs;

    /** The node's own clock gives nanoseconds since 1970, and never jumps. */
    public LogClock(final LongSupplier ownNs)
    {
        this.ownNs = ownNs;
    }

    /** The log has reached this time. For one thread at a time. */
    public void onLogTime(final long timeNs)
    {
        originNs = Math.max(originNs, timeNs - slowed(ownNs.getAsLong()));
    }

    /** Nanoseconds since 1970. */
    public long timeNs()
    {
        return at(ownNs.getAsLong());
    }

    public long timeMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(timeNs());
    }

    /** How far it is ahead of the node's own clock. */
    public long leadNs()
    {
        final long nowNs = ownNs.getAsLong();
        return at(nowNs) - nowNs;
    }

    /** How far it is ahead of the machine's clock, which somebody may have set; negative if it is behind. */
    public long aheadMs()
    {
        return timeMs() - System.currentTimeMillis();
    }

    /** What it would show at another time of the node's own clock. */
    public long at(final long ownTimeNs)
    {
        return Math.max(ownTimeNs, originNs + slowed(ownTimeNs));
    }

    private static long slowed(final long timeNs)
    {
        return timeNs - timeNs / SLOW_PARTS;
    }
}
