package io.gavel.cluster.duty;

import io.aeron.Counter;
import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Lets other threads use the counters of a consensus module or a backup. Such an agent unmaps its counters when it
 * fails, and a thread that reads one of them afterwards crashes the JVM. The driver maps the same memory for longer.
 */
public final class DriverCounters
{
    private DriverCounters()
    {
    }

    /** The same counter in the driver's memory. It can be used until the driver is closed. */
    public static AtomicCounter of(final MediaDriver.Context driver, final AtomicCounter ofAgent)
    {
        return new AtomicCounter(driver.countersValuesBuffer(), ofAgent.id());
    }

    /**
     * For an archive that was just launched. If its client times out, it unmaps its counters, and then counts down the
     * replays that it closes. This has it count them in the driver's memory.
     */
    public static void keepMapped(final MediaDriver.Context driver, final Archive.Context archive)
    {
        archive.replaySessionCounter(new Counter(driver.countersManager(), archive.replaySessionCounter().id()));
    }
}
