package io.gavel.trading.fix;

import io.gavel.threads.VitalThreads;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides when a link's next cycle begins: after each wake-up, and five times a second. A cycle lasts until
 * {@link #rest()}. Wake-ups in the meantime lead to one more cycle. For any thread.
 */
final class Cycles
{
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Executor loop;
    private final ScheduledExecutorService timer;
    private final Runnable cycle;
    // 0 at rest, 1 in a cycle, and more where another cycle has to follow.
    private final AtomicLong wakeUps = new AtomicLong();
    private final AtomicBoolean isTickDue = new AtomicBoolean();
    private volatile Future<?> ticks;

    Cycles(final Executor loop, final ScheduledExecutorService timer, final Runnable cycle)
    {
        this.loop = loop;
        this.timer = timer;
        this.cycle = cycle;
    }

    void startTicks()
    {
        // A tick is always a new step, so the loop notices a step that holds it up.
        ticks = VitalThreads.repeat(timer, () -> loop.execute(this::onTick), TICK_NS, TICK_NS, TimeUnit.NANOSECONDS);
    }

    void stopTicks()
    {
        ticks.cancel(false);
    }

    private void onTick()
    {
        isTickDue.set(true);
        wake();
    }

    /** Whether there was a tick since the last call. */
    boolean takeTick()
    {
        return isTickDue.getAndSet(false);
    }

    void wake()
    {
        if (wakeUps.getAndIncrement() == 0)
        {
            loop.execute(this::begin);
        }
    }

    void wakeAfter(final long delayNs)
    {
        timer.schedule(this::wake, delayNs, TimeUnit.NANOSECONDS);
    }

    private void begin()
    {
        wakeUps.set(1);
        cycle.run();
    }

    /** Ends a cycle. The next one may begin at once, on another thread. */
    void rest()
    {
        if (!wakeUps.compareAndSet(1, 0))
        {
            loop.execute(this::begin);
        }
    }
}
