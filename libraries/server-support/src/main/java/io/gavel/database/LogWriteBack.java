package io.gavel.database;

import io.gavel.process.Linux;
import io.gavel.process.Threads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends what commits have added to an SQLite file's log to the disk, in small steps. SQLite syncs that log only when it
 * is long. If all of it were still in memory then, a node's sync of an order would wait behind it.
 */
final class LogWriteBack
{
    private static final System.Logger LOGGER = System.getLogger(LogWriteBack.class.getName());
    private static final Executor THREAD = Executors.newSingleThreadExecutor(Threads.daemons("write-back"));
    private static final int STEP_BYTES = 256 * 1024;
    /** A step that is quicker has found nothing to write. */
    private static final long WRITING_NS_MIN = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Executor thread;
    private final Path log;
    private final AtomicBoolean isDue = new AtomicBoolean();
    private boolean hasFailed;

    /** SQLite has its locks on the database and its index, and none on the log. So the log may be opened here. */
    LogWriteBack(final Path database)
    {
        this(database, THREAD);
    }

    LogWriteBack(final Path database, final Executor thread)
    {
        this.thread = thread;
        log = Path.of(database + "-wal");
    }

    /** Returns at once. */
    void onCommitted()
    {
        if (!isDue.getAndSet(true))
        {
            thread.execute(this::run);
        }
    }

    private void run()
    {
        if (!Linux.isThisSystem())
        {
            return;
        }

        isDue.set(false);
        try (Linux.OpenFile file = new Linux.OpenFile(log))
        {
            final long length = Files.size(log);
            for (long offset = 0; offset < length; offset += STEP_BYTES)
            {
                step(file, offset);
            }
            hasFailed = false;
        }
        catch (final IOException e)
        {
            // SQLite deletes the log when its last connection closes. Of a failed write it learns by its own sync.
            if (Files.exists(log) && !hasFailed)
            {
                hasFailed = true;
                LOGGER.log(System.Logger.Level.WARNING, e.getMessage());
            }
        }
    }

    private static void step(final Linux.OpenFile file, final long offset) throws IOException
    {
        final long begunNs = System.nanoTime();
        file.writeBack(offset, STEP_BYTES);
        if (System.nanoTime() - begunNs > WRITING_NS_MIN)
        {
            LockSupport.parkNanos(REST_NS);
        }
    }
}
