package io.gavel.ops.venue;

import io.gavel.threads.Daemons;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * How {@code down} ends an {@code up} or a demo. Each of those holds the lock of a file for as long as it runs, and
 * ends once something is written into that file. No process id is kept and no signal is sent, so no other process can
 * be hit.
 */
public final class StopRequest
{
    static final String DEMO_LOCK = "demo.lock";

    private static final long POLL_MS = 200;
    // As after SIGTERM. Status 0 would say that a run with --for has passed its checks.
    private static final int TERMINATED = 143;

    /** What came of a request. */
    enum Outcome
    {
        NOTHING_RAN, STOPPED, STILL_RUNS
    }

    private StopRequest()
    {
    }

    /** Lets {@code down} end the demo in this folder, until the channel is closed. */
    public static FileChannel watchDemo(final Path directory) throws IOException
    {
        final FileChannel lock =
            FileChannel.open(directory.resolve(DEMO_LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        watch(lock);
        return lock;
    }

    /** Ends this process, by way of its shutdown hooks, at a request that comes before the locked channel is closed. */
    static void watch(final FileChannel lock) throws IOException
    {
        // The request that ended the run before is not meant for this one.
        lock.truncate(0);
        Daemons.named("stop-request").newThread(() ->
        {
            if (awaitRequest(lock))
            {
                System.exit(TERMINATED);
            }
        }).start();
    }

    private static boolean awaitRequest(final FileChannel lock)
    {
        try
        {
            while (lock.size() == 0)
            {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
            }
            return true;
        }
        catch (final ClosedChannelException runIsOver)
        {
            return false;
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("./gavel down can no longer end this process", e);
        }
    }

    /** Asks the holder of a lock file to end, and waits until it has. */
    static Outcome send(final Path lockFile, final Duration timeout) throws IOException, InterruptedException
    {
        // The channel stays open, as a demo deletes its folder before it ends.
        try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.WRITE))
        {
            if (isFree(channel))
            {
                return Outcome.NOTHING_RAN;
            }
            final long startNs = System.nanoTime();
            while (Duration.ofNanos(System.nanoTime() - startNs).compareTo(timeout) < 0)
            {
                // Written each time, as a process that is just starting empties the file.
                channel.write(ByteBuffer.wrap("stop\n".getBytes(StandardCharsets.US_ASCII)), 0);
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
                if (isFree(channel))
                {
                    return Outcome.STOPPED;
                }
            }
            return Outcome.STILL_RUNS;
        }
    }

    private static boolean isFree(final FileChannel channel) throws IOException
    {
        try (FileLock lock = channel.tryLock())
        {
            return lock != null;
        }
    }
}
