package io.gavel.ops.cli;

import io.gavel.monitoring.Monitored;
import io.gavel.process.ShutdownHook;
import org.agrona.CloseHelper;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/** A command that runs a server of a venue in the foreground, until its time is over or it is asked to end. */
public abstract class ServerCommand extends VenueCommand
{
    @Mixin
    protected MetricsOptions metrics;

    /** Null where it runs until it is asked to end. */
    @Option(names = "--for", paramLabel = "DURATION", converter = DurationConverter.class,
        description = "End after this time.")
    protected Duration duration;

    /** How long it runs, in milliseconds. */
    protected final long lifeMs()
    {
        return duration == null ? Long.MAX_VALUE : duration.toMillis();
    }

    /** Serves a server's metrics during some work. Closes the server afterwards, or when a signal ends the process. */
    protected final void serve(final String process, final Monitored server, final Closeable closing,
        final MetricsOptions.Work work) throws IOException, InterruptedException
    {
        final ShutdownHook hook = ShutdownHook.add(process, () -> CloseHelper.close(closing));
        try (hook; closing)
        {
            metrics.serveDuring(process, server, output, work);
        }
    }
}
