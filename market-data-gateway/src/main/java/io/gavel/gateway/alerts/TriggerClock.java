package io.gavel.gateway.alerts;

import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.SystemEpochNanoClock;

/** The machine's time, by which the triggers of several shards are put in order. Each reading is above the last. */
public final class TriggerClock
{
    private static final AtomicLong LAST_NS = new AtomicLong();

    private TriggerClock()
    {
    }

    public static long nextNs()
    {
        return LAST_NS.updateAndGet(lastNs -> Math.max(lastNs + 1, SystemEpochNanoClock.INSTANCE.nanoTime()));
    }
}
