package io.gavel.ops.cli;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
}
