package io.gavel.cluster.storage;

import io.aeron.cluster.RecordingLog;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.process.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Puts all that a node's archive and cluster have written on the disk, while they go on writing. For any thread. */
public final class DirectorySync
{
    // A file's time is coarse. A write can share it with the one before, but not with one of so long ago.
    private static final long SETTLED_MS = 2_000;

    private final NodeFiles files;
    private final Consumer<Throwable> errors;
    // An archive can have thousands of finished segments, and each sync costs a flush of the disk's cache.
    private volatile Map<Path, FileTime> settled = Map.of();

    /** A sync that tells the failures of {@link #inBackground()} to a handler. */
    public DirectorySync(final Path dataDir, final Consumer<Throwable> errors)
    {
        files = NodeFiles.ofLocked(dataDir);
        this.errors = errors;
    }

    /**
     * Returns when the disk has everything that was written before the call.
     *
     * @throws StorageException if the disk fails.
     */
    public synchronized void now()
    {
        settled = sync("");
    }

    /** Syncs the files whose names begin with a prefix, and gives those that need no further sync. */
    private Map<Path, FileTime> sync(final String prefix)
    {
        try
        {
            final Map<Path, FileTime> nowSettled = new HashMap<>();
            for (final Path folder : List.of(files.archive(), files.cluster()))
            {
                if (Files.isDirectory(folder))
                {
                    for (final Path file : Directories.entries(folder))
                    {
                        if (file.getFileName().toString().startsWith(prefix))
                        {
                            sync(file, nowSettled);
                        }
                    }
                    SyncedFiles.sync(folder);
                }
            }
            SyncedFiles.sync(files.dir());
            return nowSettled;
        }
        catch (final IOException e)
        {
            throw new StorageException(files.dir() + " cannot be synced to its disk: " + e.getMessage(), e);
        }
    }

    /** The same on a thread of its own. The result is false if it failed. */
    public CompletableFuture<Boolean> inBackground()
    {
        return inBackground(this::now);
    }

    /** The same for the files of one recording. It does not wait for a sync of the others that is under way. */
    public CompletableFuture<Boolean> recordingInBackground(final long recordingId)
    {
        return inBackground(() -> sync(recordingId + "-"));
    }

    /** The same for the list of terms and snapshots. */
    public CompletableFuture<Boolean> recordingLogInBackground()
    {
        return inBackground(() -> sync(RecordingLog.RECORDING_LOG_FILE_NAME));
    }

    private CompletableFuture<Boolean> inBackground(final Runnable sync)
    {
        final Executor ownThread = (task) -> Threads.daemons("directory-sync").newThread(task).start();
        return CompletableFuture.runAsync(sync, ownThread).handle((nothing, failure) ->
        {
            if (null != failure)
            {
                errors.accept(failure.getCause());
            }
            return null == failure;
        });
    }

    private void sync(final Path file, final Map<Path, FileTime> nowSettled) throws IOException
    {
        try
        {
            final FileTime modified = Files.getLastModifiedTime(file);
            if (file.toString().endsWith(".rec") && System.currentTimeMillis() - modified.toMillis() > SETTLED_MS)
            {
                nowSettled.put(file, modified);
            }
            if (!modified.equals(settled.get(file)))
            {
                SyncedFiles.sync(file);
            }
        }
        catch (final NoSuchFileException e)
        {
            // Retention has deleted it meanwhile.
            nowSettled.remove(file);
        }
    }
}
