package io.gavel.chaos.fault;

import java.time.Duration;
import java.util.Optional;

/**
 * Makes each sync of one process take a chosen time longer. {@link SlowDisk} can't do that: the kernel limits only how
 * many writes a second a disk takes.
 */
public final class SlowSyncs implements AutoCloseable
{
    private static final String SOURCE = "slow-syncs.c";

    final PreloadedLibrary library = new PreloadedLibrary(SOURCE, "GAVEL_SYNC_DELAY_FILE");

    /** Why no sync can be delayed on this machine: a sentence, or nothing. */
    public static Optional<String> unavailable()
    {
        return PreloadedLibrary.unavailable(SOURCE, "a disk that syncs slowly");
    }

    /** Delays each sync that begins from now on. Zero ends that. */
    public void delay(final Duration delay)
    {
        library.set(delay.toNanos());
    }

    /** Removes the file that holds the delay. */
    @Override
    public void close()
    {
        library.close();
    }
}
