package io.gavel.benchmarks.cluster;

import io.gavel.ops.cli.Progress;
import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Drives a load: open loop by a schedule that no answer can hold up, or closed loop with a window. Both sides are
 * driven by the same loop.
 */
final class LoadLoop
{
    /** Messages sent before answers are looked at again. */
    private static final int BURST = 128;

    private static final long PAUSE_NS = 50_000;
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(15);
    private static final int DIGITS = 3;

    private final Load load;
    private final Progress progress;
    private final String step;
    private final Histogram latencyNs = new Histogram(Load.LATENCY_NS_MAX, DIGITS);
    private long answers;
    private long lost;
    private long lastAnswerNs;

    LoadLoop(final Load load, final String step, final Progress progress)
    {
        this.load = load;
        this.step = step;
        this.progress = progress;
    }

    /**
     * Sends at a rate for a time, whatever comes back; a load that falls behind gets as much time again to send what
     * was due, and what it could not send by then is left out: the rate is not held.
     *
     * @param rate messages a second, &gt; 0.
     */
    StepStats open(final int rate, final int seconds)
    {
        final double intervalNs = 1e9 / rate;
        final long lengthNs = TimeUnit.SECONDS.toNanos(seconds);
        final long total = (long)rate * seconds;
        final long startNs = System.nanoTime();
        lastAnswerNs = startNs;
        long sent = 0;
        long nowNs = startNs;
        while (sent < total && nowNs - startNs < 2 * lengthNs)
        {
            int burst = 0;
            while (sent < total && burst < BURST)
            {
                final long dueNs = startNs + (long)(sent * intervalNs);
                if (dueNs - nowNs > 0 || !load.send(dueNs))
                {
                    break;
                }
                sent++;
                burst++;
            }
            poll();
            nowNs = System.nanoTime();
            // At a high rate something is always due: a client that never paused would take a core from the nodes.
            if (burst < BURST)
            {
                LockSupport.parkNanos(PAUSE_NS);
                nowNs = System.nanoTime();
                progress.onProgress(step, Math.min(nowNs - startNs, lengthNs), lengthNs);
                checkStall(nowNs);
            }
        }
        drain();
        return new StepStats(rate, answers, lost, Math.max(lastAnswerNs - startNs, lengthNs), latencyNs);
    }

    /**
     * Keeps so many messages under way for a time.
     *
     * @param window  of messages, &gt; 0.
     * @param seconds in which messages are sent, &gt; 0.
     */
    StepStats closed(final int window, final int seconds)
    {
        final long lengthNs = TimeUnit.SECONDS.toNanos(seconds);
        final long startNs = System.nanoTime();
        lastAnswerNs = startNs;
        long nowNs = startNs;
        while (nowNs - startNs < lengthNs)
        {
            int burst = 0;
            while (burst < BURST && load.unanswered() < window && load.send(nowNs))
            {
                burst++;
            }
            final int work = burst + poll();
            nowNs = System.nanoTime();
            if (work == 0)
            {
                LockSupport.parkNanos(PAUSE_NS);
                nowNs = System.nanoTime();
                progress.onProgress(step, Math.min(nowNs - startNs, lengthNs), lengthNs);
                checkStall(nowNs);
            }
        }
        drain();
        return new StepStats(0, answers, lost, lastAnswerNs - startNs, latencyNs);
    }

    /** Sends so many messages with a window, and takes all answers. */
    void count(final int window, final long messages)
    {
        lastAnswerNs = System.nanoTime();
        long left = messages;
        while (left > 0)
        {
            final long nowNs = System.nanoTime();
            int burst = 0;
            while (burst < Math.min(BURST, left) && load.unanswered() < window && load.send(nowNs))
            {
                burst++;
            }
            left -= burst;
            if (0 == burst + poll())
            {
                LockSupport.parkNanos(PAUSE_NS);
                checkStall(System.nanoTime());
            }
        }
        drain();
    }

    private int poll()
    {
        final int count = load.poll(latencyNs);
        if (count > 0)
        {
            answers += count;
            lastAnswerNs = System.nanoTime();
        }
        return count;
    }

    private void drain()
    {
        while (load.unanswered() > 0)
        {
            if (poll() == 0)
            {
                LockSupport.parkNanos(PAUSE_NS);
                checkStall(System.nanoTime());
            }
        }
    }

    private void checkStall(final long nowNs)
    {
        if (load.unanswered() > 0 && nowNs - lastAnswerNs > STALL_NS)
        {
            lost += load.giveUp();
        }
    }
}
