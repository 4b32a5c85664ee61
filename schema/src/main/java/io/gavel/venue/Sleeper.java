package io.gavel.venue;

import org.agrona.collections.ArrayUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/**
 * Lets a polling thread sleep until another one has something for it. A thread that has worked wakes those that read
 * what it writes. It does so when it runs out of work, so that they find a batch.
 *
 * <p>Nobody wakes a thread for a deadline of its own. So it sleeps for a sixteenth of the time since it was last
 * alerted: by default for 1 ms at least, and for 100 ms at most. A wake-up that nobody has thought of is late by that
 * much, and never lost. One thread idles by a sleeper; any thread may wake or alert it.
 */
public final class Sleeper implements IdleStrategy
{
    public static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long SLEEP_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long NAP_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final int CALM_PER_SLEEP = 16;
    private static final int CYCLES_PER_WAKE_MAX = 16;
    // For so long after an alert, a thread that watches sockets polls them.
    private static final long NAPPING_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final int AWAKE = 0;
    private static final int WOKEN = 1;
    private static final int ASLEEP = 2;

    private final AtomicInteger state = new AtomicInteger();
    private final IdleStrategy pause = new BackoffIdleStrategy(1, 1, NAP_NS, 10 * NAP_NS);
    private volatile Runnable[] readers = {};
    private final NanoClock clock;
    private volatile long alertedNs;
    private volatile Thread thread;
    private volatile Selector selector;
    private Supplier<Selector> sockets = () -> null;
    private volatile long sleepMinNs = SLEEP_MIN_NS;
    private long sleepMaxNs = SLEEP_MAX_NS;
    private long cycles;
    private long toldCycles;
    private LongSupplier activity = () -> cycles;
    private long seenActivity;
    private LongSupplier stir = () -> 0;
    private long seenStir;
    private long stirredNs;
    private long stirredSleepMinNs;
    private LongUnaryOperator timeLeftNs = (nowNs) -> Long.MAX_VALUE;

    public Sleeper()
    {
        this(SystemNanoClock.INSTANCE);
    }

    Sleeper(final NanoClock clock)
    {
        this.clock = clock;
        alertedNs = clock.nanoTime();
        stirredNs = alertedNs;
    }

    /** Before its thread begins: is alerted when this number changes, rather than by its own work. */
    public Sleeper alertedBy(final LongSupplier number)
    {
        activity = number;
        return this;
    }

    /** Before its thread begins: its sleeps are also short after this number has changed, but stay on its sockets. */
    public Sleeper stirredBy(final LongSupplier number)
    {
        stir = number;
        return this;
    }

    /** Before its thread begins: a stir alone makes no sleep shorter than this. */
    public Sleeper stirredSleepMinMs(final int durationMs)
    {
        stirredSleepMinNs = TimeUnit.MILLISECONDS.toNanos(durationMs);
        return this;
    }

    /** Before its thread begins: no sleep outlasts a deadline. The function gets the time, and says how far that is. */
    public Sleeper dueIn(final LongUnaryOperator nanoseconds)
    {
        timeLeftNs = nanoseconds;
        return this;
    }

    /** For a thread that may miss its deadlines by so much, and thus wakes less often. */
    public Sleeper sleepMinMs(final int durationMs)
    {
        sleepMinNs = TimeUnit.MILLISECONDS.toNanos(durationMs);
        return this;
    }

    /** On its thread, or before that begins. */
    public Sleeper sleepMaxNs(final long durationNs)
    {
        sleepMaxNs = durationNs;
        return this;
    }

    /** Before its thread begins: also wakes when a socket is ready. The selector is null while there are none. */
    public Sleeper watching(final Supplier<Selector> ofSockets)
    {
        sockets = ofSockets;
        return this;
    }

    /** Wakes another thread after work. */
    public Sleeper wakes(final Sleeper reader)
    {
        return afterWork(reader::wake);
    }

    /** Wakes another thread after work that has changed a number. */
    public Sleeper wakes(final Sleeper reader, final LongSupplier news)
    {
        final MutableLong told = new MutableLong();
        return afterWork(() ->
        {
            final long now = news.getAsLong();
            if (now != told.get())
            {
                told.set(now);
                reader.wake();
            }
        });
    }

    private synchronized Sleeper afterWork(final Runnable wake)
    {
        readers = ArrayUtil.add(readers, wake);
        return this;
    }

    /** Has the thread poll once more, and see all that the caller has written. */
    public void wake()
    {
        if (ASLEEP == state.getAndSet(WOKEN))
        {
            final Selector selecting = selector;
            if (null == selecting)
            {
                LockSupport.unpark(thread);
            }
            else
            {
                selecting.wakeup();
            }
        }
    }

    /** Wakes the thread, and keeps its next sleeps short. */
    public void alert()
    {
        alertedNs = clock.nanoTime();
        wake();
    }

    @Override
    public void idle(final int workCount)
    {
        if (workCount > 0)
        {
            pause.reset();
            if (++cycles - toldCycles >= CYCLES_PER_WAKE_MAX)
            {
                wakeReaders();
                // Some news shows only after the next cycle, so they are told again before the sleep.
                toldCycles--;
            }
            return;
        }
        if (cycles != toldCycles)
        {
            wakeReaders();
        }
        thread = Thread.currentThread();
        final long nowNs = clock.nanoTime();
        noteActivity(nowNs);
        final Selector watched = sockets.get();
        // A sender may wait for room, and the news of it comes to a socket that is not watched.
        final boolean isNap = null != watched && nowNs - alertedNs < NAPPING_NS;
        selector = isNap ? null : watched;
        if (state.compareAndSet(AWAKE, ASLEEP))
        {
            sleep(isNap ? NAP_NS : sleepNs(nowNs));
        }
        state.getAndSet(AWAKE);
    }

    long sleepNs(final long nowNs)
    {
        final long afterAlertNs = (nowNs - alertedNs) / CALM_PER_SLEEP;
        final long afterStirNs = Math.max(stirredSleepMinNs, (nowNs - stirredNs) / CALM_PER_SLEEP);
        final long limitNs = Math.min(sleepMaxNs, timeLeftNs.applyAsLong(nowNs));
        return Math.max(sleepMinNs, Math.min(limitNs, Math.min(afterAlertNs, afterStirNs)));
    }

    /** The thread waits for its readers to make room: it wakes them, and pauses for half a millisecond at most. */
    @Override
    public void idle()
    {
        wakeReaders();
        pause.idle();
    }

    @Override
    public void reset()
    {
        pause.reset();
    }

    private void wakeReaders()
    {
        toldCycles = cycles;
        for (final Runnable reader : readers)
        {
            reader.run();
        }
    }

    private void noteActivity(final long nowNs)
    {
        final long now = activity.getAsLong();
        if (now != seenActivity)
        {
            seenActivity = now;
            alertedNs = nowNs;
        }
        final long stirNow = stir.getAsLong();
        if (stirNow != seenStir)
        {
            seenStir = stirNow;
            stirredNs = nowNs;
        }
    }

    private void sleep(final long durationNs)
    {
        if (null == selector)
        {
            LockSupport.parkNanos(durationNs);
            return;
        }
        try
        {
            // It is rounded up, or a second sleep would follow before a deadline. What is ready stays so for the owner.
            selector.select(SelectionKey::isValid, TimeUnit.NANOSECONDS.toMillis(durationNs - 1) + 1);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
