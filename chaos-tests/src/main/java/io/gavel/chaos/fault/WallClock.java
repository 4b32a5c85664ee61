package io.gavel.chaos.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The wall clock of one node, which can be set while the node runs, for that process alone: a small library between the
 * process and the system's clock. The clock that only runs on (CLOCK_MONOTONIC) stays as it is, as where an operator or
 * a time service sets the time of a machine. A new one shows the true time.
 */
public final class WallClock implements AutoCloseable
{
    private static final String SOURCE = "wall-clock.c";

    final PreloadedLibrary library = new PreloadedLibrary(SOURCE, "GAVEL_CLOCK_FILE");

    /** Why no clock can be set on this machine: a sentence, or nothing. */
    public static Optional<String> unavailable()
    {
        return PreloadedLibrary.unavailable(SOURCE, "a clock that jumps");
    }

    /** What gives a process this clock. */
    Map<String, String> environment()
    {
        return PreloadedLibrary.environment(List.of(library));
    }

    /**
     * Sets the clock.
     *
     * @param shift from the true time; less than zero for the past.
     */
    public void shift(final Duration shift)
    {
        library.set(shift.toNanos());
    }

    /** Removes the clock's file. */
    @Override
    public void close()
    {
        library.close();
    }
}
