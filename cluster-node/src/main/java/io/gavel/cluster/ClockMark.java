package io.gavel.cluster;

import io.gavel.cluster.config.LogClock;
import io.gavel.format.SyncedFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * A file with a time that the log has not reached yet. Nodes and event readers know lost events by their being older
 * than the next epoch. The wall clock sees to that, except while the log is ahead of it. Then the node keeps this
 * file, and goes on from its time after a power cut.
 */
final class ClockMark
{
    // No machine boots in less, so a smaller lead is over by the next start.
    private static final long LEAD_MIN_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(10);

    private final Path file;
    private final LogClock clock;
    private long markNs;

    ClockMark(final Path dataDir, final LogClock clock)
    {
        file = dataDir.resolve("clock");
        this.clock = clock;
    }

    /** Moves the clock past all entries that the log may have lost. */
    void passLostEntries()
    {
        try
        {
            if (Files.exists(file))
            {
                clock.onLogTime(Long.parseLong(Files.readString(file).strip()));
            }
        }
        catch (final IOException | NumberFormatException e)
        {
            throw new NodeException(file + " can't be read (" + e + "): copy it from another node, or delete it", e);
        }
    }

    /** Call it at least once a second, from one thread. */
    void renew() throws IOException
    {
        final long nowNs = clock.timeNs();
        if (clock.leadNs() > LEAD_MIN_NS && markNs - nowNs < MARGIN_NS / 2)
        {
            SyncedFiles.replace(file, (nowNs + MARGIN_NS + "\n").getBytes(StandardCharsets.US_ASCII));
            markNs = nowNs + MARGIN_NS;
        }
    }
}
