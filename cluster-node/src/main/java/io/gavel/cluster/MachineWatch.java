package io.gavel.cluster;

import io.aeron.cluster.ClusteredMediaDriver;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.DriverFiles;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Ends a node whose shared memory was deleted or whose election stands still, so that it is started again. Also keeps
 * its {@link ClockMark} and its {@link DiskProbe}.
 */
final class MachineWatch implements AutoCloseable
{
    private static final long INTERVAL_MS = 250;
    private static final long CLOSE_SECONDS = 5;
    // A step of an election may wait for the service to execute what is left of one term buffer of the log.
    private static final int STILL_SECONDS_MAX = 40;

    private final ScheduledExecutorService thread =
        Executors.newScheduledThreadPool(1, Threads.daemons("machine-watch"));
    private final DriverDirectory buffers;
    private final ElectionWatch election;
    private final ClockMark clockMark;
    private final DiskProbe disk;
    private final NodeErrors errors;

    /** Begins after the driver's launch. */
    MachineWatch(final DriverDirectory buffers, final ClusteredMediaDriver driver, final ClockMark clockMark,
        final Path dataDir, final NodeErrors errors)
    {
        election = ElectionWatch.of(driver, (int)(TimeUnit.SECONDS.toMillis(STILL_SECONDS_MAX) / INTERVAL_MS));
        this.buffers = buffers;
        this.clockMark = clockMark;
        this.errors = errors;
        disk = new DiskProbe(dataDir, errors);
        VitalThreads.repeat(thread, this::look, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Looks now, on any thread. */
    boolean hasBuffers()
    {
        return DriverFiles.areWhole(buffers);
    }

    long diskSyncMs()
    {
        return disk.syncMs();
    }

    private void look()
    {
        if (!hasBuffers())
        {
            errors.fail(new NodeException("its shared memory in " + buffers.path() + " was deleted, which loses " +
                "nothing: start the node again, and keep cleaners such as systemd's RemoveIPC away from there"));
        }
        election.look().ifPresent((state) -> errors.fail(new NodeException("its election has stood still in " + state +
            " for " + STILL_SECONDS_MAX + " s, which loses nothing: start the node again")));
        try
        {
            clockMark.renew();
        }
        catch (final IOException e)
        {
            errors.onError(e);
        }
    }

    @Override
    public void close()
    {
        thread.shutdown();
        Threads.await(() -> thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS));
        CloseHelper.close(disk);
    }
}
