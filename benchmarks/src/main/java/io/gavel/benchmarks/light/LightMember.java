package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.Load;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.ops.cli.CommandFailure;
import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends orders on a schedule, and times each from when it was due until its answer. Each order is an IOC for one share
 * that nobody sells, so none stays open. One thread sends, and any thread may bring the answers. All waiting is
 * sleeping, because a thread with real-time priority that spins would take a core from the venue.
 */
abstract class LightMember implements AutoCloseable
{
    /** A further order waits for an answer, and that wait is part of its time. */
    static final int UNDER_WAY_MAX = 128;
    static final BigDecimal PRICE = new BigDecimal("10.00");

    private static final int DIGITS = 3;

    // When each unanswered order was due, by its client order id.
    private final Map<String, Long> unanswered = new HashMap<>();
    private final Histogram latencyNs = new Histogram(Load.LATENCY_NS_MAX, DIGITS);
    private long orders;
    private long expired;
    private long lastAnswerNs;
    private Throwable failure;

    /** Sends an order without waiting for it. It must lead to {@link #onAccepted}, {@link #onExpired} or a failure. */
    abstract void send(String clOrdId);

    /** Returns when every order of the schedule has its answer. A wrong answer is a {@link CommandFailure}. */
    StepStats run(final Schedule schedule) throws InterruptedException
    {
        for (long order = 0; order < schedule.messages(); order++)
        {
            sleepUntil(schedule.dueNs(order));
            send(nextOrder(schedule.dueNs(order)));
        }
        return finish(schedule);
    }

    private static void sleepUntil(final long dueNs) throws InterruptedException
    {
        for (long leftNs = dueNs - System.nanoTime(); leftNs > 0; leftNs = dueNs - System.nanoTime())
        {
            LockSupport.parkNanos(leftNs);
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
        }
    }

    private synchronized String nextOrder(final long dueNs) throws InterruptedException
    {
        awaitUnansweredAtMost(UNDER_WAY_MAX - 1);
        final String clOrdId = "light-" + ++orders;
        unanswered.put(clOrdId, dueNs);
        return clOrdId;
    }

    private synchronized StepStats finish(final Schedule schedule) throws InterruptedException
    {
        awaitUnansweredAtMost(0);
        final long elapsedNs = Math.max(lastAnswerNs - schedule.startNs(),
            schedule.dueNs(schedule.messages()) - schedule.startNs());
        final StepStats stats = new StepStats((int)Math.round(1e9 / schedule.intervalNs()),
            schedule.messages() - expired, expired, elapsedNs, latencyNs.copy());
        latencyNs.reset();
        expired = 0;
        return stats;
    }

    private void awaitUnansweredAtMost(final int count) throws InterruptedException
    {
        final long endNs = System.nanoTime() + Wires.PATIENCE.toNanos();
        while (null == failure && unanswered.size() > count)
        {
            final long leftNs = endNs - System.nanoTime();
            if (leftNs <= 0)
            {
                throw new CommandFailure(
                    unanswered.size() + " orders have had no answer for " + Wires.PATIENCE.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        }
        if (null != failure)
        {
            throw new CommandFailure(failure.getMessage(), failure);
        }
    }

    final synchronized void onAccepted(final String clOrdId)
    {
        final Long dueNs = unanswered.remove(clOrdId);
        if (null == dueNs)
        {
            onFailure(new CommandFailure("expected the answer to an unanswered order, actual one to " + clOrdId));
            return;
        }
        lastAnswerNs = System.nanoTime();
        latencyNs.recordValue(Math.min(lastAnswerNs - dueNs, Load.LATENCY_NS_MAX));
        notifyAll();
    }

    /** An overloaded venue has refused an order as too old. The order is timed too, and counts as lost. */
    final synchronized void onExpired(final String clOrdId)
    {
        expired++;
        onAccepted(clOrdId);
    }

    /** Has {@link #run} fail. The first cause counts. */
    final synchronized void onFailure(final Throwable cause)
    {
        if (null == failure)
        {
            failure = cause;
        }
        notifyAll();
    }

    @Override
    public abstract void close();
}
