package io.gavel.gateway.alerts;

import io.gavel.format.Boot;
import io.gavel.format.SyncedFiles;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Bounds what a power cut takes from the alerts. Their files are synced each second, on a thread of its own.
 *
 * <p>While they are open, the file {@code alerts.boot} names the machine's boot, and ids that no alert and no trigger
 * has reached. Ids go on from those after a power cut, as clients may know the lost ones.
 */
final class AlertSync
{
    private static final Logger LOGGER = System.getLogger(AlertSync.class.getName());
    private static final Pattern CONTENT = Pattern.compile("boot=(\\S+)\nalertId=(\\d{1,18})\ntriggerId=(\\d{1,18})\n");
    // The alerts' thread waits for the disk once in so many ids.
    private static final int IDS_AHEAD = 1 << 14;

    private final Path mark;
    private final List<Path> files;
    private boolean isAfterPowerCut;
    private long freeAlertId;
    private long freeTriggerId;
    private ScheduledExecutorService thread;

    /** Reads the mark. The files need not exist. */
    AlertSync(final Path directory, final List<String> names) throws IOException
    {
        mark = directory.resolve("alerts.boot");
        files = names.stream().map(directory::resolve).toList();
        if (Files.exists(mark))
        {
            final Matcher content = CONTENT.matcher(Files.readString(mark, StandardCharsets.ISO_8859_1));
            if (!content.matches())
            {
                throw new IOException(mark + " is damaged: put back a copy of the data directory, or delete the file");
            }
            isAfterPowerCut = !Boot.ID.equals(content.group(1));
            freeAlertId = Long.parseLong(content.group(2));
            freeTriggerId = Long.parseLong(content.group(3));
        }
    }

    /** Whether the machine has booted since a gateway had the files open, so that writes may be missing. */
    boolean isAfterPowerCut()
    {
        return isAfterPowerCut;
    }

    /** No alert has had this id, or a higher one. */
    long freeAlertId()
    {
        return freeAlertId;
    }

    /** No trigger has had this id, or a higher one. */
    long freeTriggerId()
    {
        return freeTriggerId;
    }

    /** The files are sound, and these are the next ids. */
    void begin(final long alertId, final long triggerId) throws IOException
    {
        syncFiles();
        writeMark(alertId + IDS_AHEAD, triggerId + IDS_AHEAD);
        thread = Executors.newSingleThreadScheduledExecutor(Threads.daemons("alerts-sync"));
        VitalThreads.repeat(thread, this::trySync, 1, 1, TimeUnit.SECONDS);
    }

    /** Before ids are given out. 0 stands for none. */
    void reserve(final long alertId, final long triggerId)
    {
        if (null != thread && (alertId >= freeAlertId || triggerId >= freeTriggerId))
        {
            try
            {
                writeMark(Math.max(freeAlertId, alertId + IDS_AHEAD), Math.max(freeTriggerId, triggerId + IDS_AHEAD));
            }
            catch (final IOException e)
            {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void writeMark(final long alertId, final long triggerId) throws IOException
    {
        SyncedFiles.replace(mark, ("boot=" + Boot.ID + "\nalertId=" + alertId + "\ntriggerId=" + triggerId + "\n")
            .getBytes(StandardCharsets.ISO_8859_1));
        freeAlertId = alertId;
        freeTriggerId = triggerId;
    }

    private void syncFiles() throws IOException
    {
        for (final Path file : files)
        {
            if (Files.exists(file))
            {
                SyncedFiles.sync(file);
            }
        }
    }

    private void trySync()
    {
        try
        {
            syncFiles();
        }
        catch (final IOException e)
        {
            LOGGER.log(Level.ERROR, "alerts can't be synced to the disk: " + e);
        }
    }

    /** After the last write. */
    void end() throws IOException
    {
        if (null != thread)
        {
            thread.shutdown();
            thread = null;
            syncFiles();
            Files.delete(mark);
        }
    }
}
