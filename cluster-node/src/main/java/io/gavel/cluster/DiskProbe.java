package io.gavel.cluster;

import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Times a sync of a few bytes on the node's disk, once a second. The log's own writes would not show a slow disk on a
 * node that is idle, or that does not sync them. The file is deleted as soon as it is open.
 */
final class DiskProbe implements AutoCloseable
{
    private static final String FILE_NAME = "sync.probe";
    private static final long INTERVAL_SECONDS = 1;

    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Threads.daemons("disk-probe"));
    private final SyncTimes times = new SyncTimes();
    private final ByteBuffer content = ByteBuffer.allocate(Long.BYTES);
    private final NodeErrors errors;
    private final FileChannel file;

    DiskProbe(final Path dataDir, final NodeErrors errors)
    {
        this.errors = errors;
        try
        {
            file = FileChannel.open(dataDir.resolve(FILE_NAME),
                StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        }
        catch (final IOException e)
        {
            throw new NodeException("its directory " + dataDir + " cannot be written: " + e.getMessage(), e);
        }
        VitalThreads.repeat(thread, this::probe, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    /** How long a sync takes at present; -1 before the first. For any thread. */
    long syncMs()
    {
        return times.syncMs(System.nanoTime());
    }

    private void probe()
    {
        times.onBegin(System.nanoTime());
        try
        {
            file.write(content.clear(), 0);
            file.force(false);
        }
        catch (final IOException e)
        {
            if (!thread.isShutdown())
            {
                errors.onError(new NodeException("its disk has failed to sync: " + e.getMessage(), e));
            }
        }
        times.onEnd(System.nanoTime());
    }

    @Override
    public void close() throws IOException
    {
        thread.shutdown();
        file.close();
    }
}
