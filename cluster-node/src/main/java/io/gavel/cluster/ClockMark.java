package io.gavel.cluster;

import io.gavel.cluster.config.LogClock;
import io.gavel.format.SyncedFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A file with a time that the log has not reached yet, and the wall clock's time when it was written. Nodes and event
 * readers know lost events by their being older than the next epoch, whose ids come from its time too. The wall clock
 * sees to that, except while the log is ahead of it. Then nodes and backups keep this file, and the venue goes on from
 * it after a power cut or a restore.
 */
public final class ClockMark
{
    /** The key of the venue's time on a node's page of members, where a backup reads it. */
    public static final String PAGE_KEY = "venueTimeNs";

    private static final String FILE_NAME = "clock";
    // No machine boots in less, so a smaller lead is over by the next start.
    private static final long LEAD_MIN_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MARGIN_NS = TimeUnit.SECONDS.toNanos(10);

    private final Path file;
    private final LogClock clock;
    private long markNs;

    public ClockMark(final Path dataDir, final LogClock clock)
    {
        file = dataDir.resolve(FILE_NAME);
        this.clock = clock;
    }

    /**
     * Gives a restored directory the time that the venue would have by now, had it kept running since its copy ended.
     * So a later restore of the same copy begins after all that an earlier one has made.
     *
     * @param nowNs by the wall clock.
     */
    public static void carryOver(final Path copy, final Path restored, final long nowNs) throws IOException
    {
        final long[] timesNs = read(copy.resolve(FILE_NAME));
        if (timesNs.length > 1)
        {
            final LogClock then = new LogClock(() -> timesNs[1]);
            then.onLogTime(timesNs[0]);
            write(restored.resolve(FILE_NAME), then.at(nowNs), nowNs);
        }
    }

    /** Moves the clock past all entries that the log may have lost. */
    void passLostEntries()
    {
        final long[] timesNs = read(file);
        if (timesNs.length > 0)
        {
            clock.onLogTime(timesNs[0]);
        }
    }

    /** For one thread. A node must call it at least once a second. */
    public void renew() throws IOException
    {
        final long nowNs = clock.timeNs();
        if (clock.leadNs() > LEAD_MIN_NS && markNs - nowNs < MARGIN_NS / 2)
        {
            write(file, nowNs + MARGIN_NS, nowNs - clock.leadNs());
            markNs = nowNs + MARGIN_NS;
        }
    }

    private static void write(final Path file, final long markNs, final long wallNs) throws IOException
    {
        SyncedFiles.replace(file, (markNs + " " + wallNs + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Empty if there is no file. The file's first format has only the mark. */
    private static long[] read(final Path file)
    {
        try
        {
            return Files.exists(file) ?
                Stream.of(Files.readString(file).strip().split(" ")).mapToLong(Long::parseLong).toArray() : new long[0];
        }
        catch (final IOException | NumberFormatException e)
        {
            throw new NodeException(file + " can't be read (" + e + "): copy it from another node, or delete it", e);
        }
    }
}
