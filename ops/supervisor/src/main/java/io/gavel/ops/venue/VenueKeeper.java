package io.gavel.ops.venue;

import io.gavel.ops.cli.Errors;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Starts the processes of a venue again that died, and keeps their logs short. One that keeps failing is tried less and
 * less often, and at last once a minute. A node whose settings or members are wrong stays down until they are mended.
 * An operator keeps a process down by a file {@code NAME.down}, and has it restarted by {@code NAME.restart}.
 */
public final class VenueKeeper implements AutoCloseable
{
    private static final long POLL_MS = 200;
    // A Ctrl-C ends every process of the terminal: by then this one is ending too, and nothing should be restarted.
    private static final long MOMENT_MS = 1_000;
    private static final long DELAY_MAX_MS = 60_000;
    private static final long LOG_BYTES_MAX = 32L << 20;

    private final VenueChildren children;
    private final Consumer<String> progress;
    private final Map<ChildProcess, Watch> watches = new HashMap<>();
    private final AtomicInteger restarts = new AtomicInteger();
    private final Thread thread = new Thread(VitalThreads.loop(this::run), "venue-keeper");
    private volatile boolean isRunning = true;
    private volatile boolean keepsNodes = true;
    // Where an operator puts those files; null where there is no such place.
    private volatile Path requests;
    private volatile Chore chore = () ->
    {
    };

    /** Keeps a folder's files and its processes in step. */
    interface Chore
    {
        void run() throws IOException, InterruptedException;
    }

    /** When a process was last seen alive or tried, and how long after that it is started. */
    private static final class Watch
    {
        private long seenMs = nowMs();
        private long startedMs = seenMs;
        private long delayMs = MOMENT_MS;
        // Why it was last left down; null once it is started.
        private String refusal;
        private boolean wasKeptDown;
    }

    VenueKeeper(final VenueChildren children, final Consumer<String> progress)
    {
        this(children, progress, true);
    }

    /** One that is off starts a process only when it is told to. */
    VenueKeeper(final VenueChildren children, final Consumer<String> progress, final boolean isOn)
    {
        this.children = children;
        this.progress = progress;
        thread.setDaemon(true);
        if (isOn)
        {
            thread.start();
        }
    }

    /** From now on only gateways are started again. */
    public void leaveDeadNodes()
    {
        keepsNodes = false;
    }

    void takeRequestsIn(final Path directory)
    {
        requests = directory;
    }

    /** Has this done before each look at the processes. */
    void alsoTend(final Chore task)
    {
        chore = task;
    }

    boolean isKeptDown(final ChildProcess child)
    {
        return requests != null && Files.exists(downFile(child));
    }

    /** Why a process does not run, for a person. */
    String absence(final ChildProcess child)
    {
        return isKeptDown(child) ? child.name() + " stays down until you remove " + downFile(child) : child.obituary();
    }

    private Path downFile(final ChildProcess child)
    {
        return requests.resolve(child.name() + ".down");
    }

    /** Starts a process, unless it runs or is kept down. */
    void start(final ChildProcess child) throws IOException
    {
        synchronized (children)
        {
            if (!child.isAlive() && !isKeptDown(child))
            {
                children.launch(child);
            }
        }
    }

    /** How often something was started again. */
    public int restarts()
    {
        return restarts.get();
    }

    private void run()
    {
        Threads.await(() ->
        {
            while (isRunning)
            {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
                doChore();
                for (final ChildProcess child : children.all())
                {
                    tend(child, watches.computeIfAbsent(child, first -> new Watch()));
                }
            }
        });
    }

    private void doChore() throws InterruptedException
    {
        try
        {
            chore.run();
        }
        catch (final IOException | RuntimeException e)
        {
            progress.accept("cannot write the new members into this folder: " + Errors.describe(e));
        }
    }

    private void tend(final ChildProcess child, final Watch watch) throws InterruptedException
    {
        try
        {
            if (requests != null && followRequests(child, watch))
            {
                return;
            }
            if (child.isAlive() || child.pid() < 0 || child.isNode() && !keepsNodes)
            {
                watch.seenMs = nowMs();
                watch.delayMs = watch.seenMs - watch.startedMs > DELAY_MAX_MS ? MOMENT_MS : watch.delayMs;
                child.cutLog(LOG_BYTES_MAX);
            }
            else if (nowMs() - watch.seenMs >= watch.delayMs && !staysDown(child, watch))
            {
                watch.seenMs = nowMs();
                watch.startedMs = watch.seenMs;
                watch.delayMs = child.wasKilled() ? MOMENT_MS : Math.min(DELAY_MAX_MS, watch.delayMs * 2);
                restart(child);
            }
        }
        catch (final IOException | IllegalStateException e)
        {
            if (isRunning)
            {
                progress.accept("cannot look after " + child.name() + ": " + Errors.describe(e));
            }
        }
    }

    /** True while the process is kept down. */
    private boolean followRequests(final ChildProcess child, final Watch watch) throws IOException, InterruptedException
    {
        final boolean isKeptDown = isKeptDown(child);
        // A request that is left over from an earlier run must not start a process before its turn.
        final boolean isRestarted =
            Files.deleteIfExists(requests.resolve(child.name() + ".restart")) && child.pid() >= 0;
        if (isRestarted || isKeptDown)
        {
            child.terminate();
            child.awaitEnd();
            watch.delayMs = MOMENT_MS;
        }
        if (isKeptDown != watch.wasKeptDown || isRestarted)
        {
            watch.wasKeptDown = isKeptDown;
            watch.seenMs = nowMs();
            progress.accept(isKeptDown ? absence(child) :
                "starting " + child.name() + (isRestarted ? " again, as was asked" : ""));
            start(child);
        }
        return isKeptDown;
    }

    private boolean staysDown(final ChildProcess child, final Watch watch)
    {
        final String refusal = child.lastingRefusal().orElse(null);
        if (refusal != null)
        {
            watch.seenMs = nowMs();
            watch.delayMs = MOMENT_MS;
            if (!refusal.equals(watch.refusal))
            {
                progress.accept(child.name() + " refuses to start, and stays down until that is mended: " + refusal);
            }
        }
        watch.refusal = refusal;
        return refusal != null;
    }

    private void restart(final ChildProcess child) throws IOException
    {
        // The console starts nodes too.
        synchronized (children)
        {
            if (isRunning && !child.isAlive())
            {
                progress.accept(child.obituary() + "; starting it again");
                restarts.incrementAndGet();
                children.launch(child);
            }
        }
    }

    private static long nowMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void close()
    {
        isRunning = false;
        thread.interrupt();
    }
}
