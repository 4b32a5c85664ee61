package io.gavel.trading.fix;

import io.gavel.process.Threads;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the steps of all FIX connections on one thread, in the order in which they come.
 *
 * <p>No session waits for another. A step that is about to wait calls {@link #leave()}, and another thread goes on with
 * the other steps. The same happens to a step that has taken a few milliseconds when a new one comes. For any thread.
 */
final class LinkLoop implements Executor
{
    static final long STEP_NS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long THREAD_START_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final int WAIT_SECONDS = 30;
    private static final int IDLE_THREAD_SECONDS = 10;
    private static final ThreadLocal<Runner> OF_THREAD = new ThreadLocal<>();

    // They end when they are idle. Besides the loop, each connection takes at most one.
    private final Executor threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_THREAD_SECONDS,
        TimeUnit.SECONDS, new SynchronousQueue<>(), Threads.daemons("fix"));
    private final NanoClock clock;
    // The fields below are guarded by this. The runner is null while there is nothing to do.
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private Runner runner;
    private long overdueNs;

    LinkLoop(final NanoClock clock)
    {
        this.clock = clock;
    }

    /** Lets the caller wait without holding up other sessions. It does nothing outside of a step. */
    static void leave()
    {
        final Runner own = OF_THREAD.get();
        if (own != null)
        {
            own.handOver();
        }
    }

    /** Waits for an answer of the venue or the records, without holding up other sessions. */
    static <T> T await(final CompletableFuture<T> answer)
    {
        if (answer.isDone())
        {
            return answer.join();
        }
        leave();
        return answer.copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void execute(final Runnable step)
    {
        start(add(step));
    }

    /** Gives the runner that has to be started for the step, or null. */
    private synchronized Runner add(final Runnable step)
    {
        steps.add(step);
        final boolean isHeldUp = runner != OF_THREAD.get() && clock.nanoTime() - overdueNs > 0;
        return runner == null || isHeldUp ? replace(runner) : null;
    }

    /** Gives the runner that has to be started in the place of another, or null. */
    private synchronized Runner replace(final Runner leaving)
    {
        if (runner != leaving)
        {
            return null;
        }
        runner = steps.isEmpty() ? null : new Runner();
        overdueNs = clock.nanoTime() + THREAD_START_NS_MAX;
        return runner;
    }

    private void start(final Runner next)
    {
        if (next != null)
        {
            threads.execute(next);
        }
    }

    /** Null where there is no step, or another runner has taken over. */
    private synchronized Runnable nextStep(final Runner asking)
    {
        if (runner != asking)
        {
            return null;
        }
        overdueNs = clock.nanoTime() + STEP_NS_MAX;
        return steps.poll();
    }

    private final class Runner implements Runnable
    {
        @Override
        public void run()
        {
            OF_THREAD.set(this);
            try
            {
                for (Runnable step = nextStep(this); step != null; step = nextStep(this))
                {
                    step.run();
                }
            }
            finally
            {
                handOver();
            }
        }

        private void handOver()
        {
            start(replace(this));
        }
    }
}
