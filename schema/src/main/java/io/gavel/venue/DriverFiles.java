package io.gavel.venue;

import io.aeron.CncFileDescriptor;
import io.gavel.threads.Daemons;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a running media driver usable when its directory is deleted, as by systemd's RemoveIPC or a cleaner of
 * temporary files. What is mapped outlives its file, so the driver only needs the folders for new streams back. But no
 * further client can join it: a process that needs that asks {@link #areWhole}, and starts anew.
 */
public final class DriverFiles implements AutoCloseable
{
    private static final long INTERVAL_MS = 500;
    private static final List<String> FOLDERS = List.of("publications", "images");
    private static final Set<DriverFiles> KEPT = ConcurrentHashMap.newKeySet();
    private static final ScheduledExecutorService THREAD =
        Executors.newScheduledThreadPool(1, Daemons.named("driver-files"));

    private final DriverDirectory directory;
    private final Future<?> checks;
    private boolean hasFailed;

    /** Begins after the driver's launch. Close it before the driver. */
    public DriverFiles(final DriverDirectory directory)
    {
        this.directory = directory;
        directory.closeToOthers();
        checks = VitalThreads.repeat(THREAD, this::mend, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        KEPT.add(this);
    }

    /** Whether the driver that was launched there can still take new clients and open new streams. */
    public static boolean areWhole(final DriverDirectory directory)
    {
        return hasFolders(directory) && Files.exists(Path.of(directory.path(), CncFileDescriptor.CNC_FILE));
    }

    /** Mends at once what this process keeps; false if one of those drivers still can't open a stream. */
    public static boolean mendAll()
    {
        return KEPT.stream().allMatch(DriverFiles::mend);
    }

    private static boolean hasFolders(final DriverDirectory directory)
    {
        return FOLDERS.stream().allMatch((folder) -> Files.isDirectory(Path.of(directory.path(), folder)));
    }

    private synchronized boolean mend()
    {
        if (!KEPT.contains(this) || !hasFailed && hasFolders(directory))
        {
            return true;
        }
        try
        {
            directory.restore();
            for (final String folder : FOLDERS)
            {
                Files.createDirectories(Path.of(directory.path(), folder));
            }
            directory.closeToOthers();
            log(Level.WARNING, "has been made again");
            hasFailed = false;
        }
        catch (final IOException | UncheckedIOException e)
        {
            if (!hasFailed)
            {
                log(Level.ERROR, "can't be made again, so no new connection to a node opens: " + e);
            }
            hasFailed = true;
        }
        return !hasFailed;
    }

    private void log(final Level level, final String outcome)
    {
        System.getLogger(DriverFiles.class.getName())
            .log(level, "the shared memory in " + directory.path() + " was deleted, and " + outcome);
    }

    @Override
    public synchronized void close()
    {
        KEPT.remove(this);
        checks.cancel(false);
    }
}
