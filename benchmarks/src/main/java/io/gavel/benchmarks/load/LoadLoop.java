package io.gavel.benchmarks.load;

import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.cli.CommandFailure;
import org.HdrHistogram.Histogram;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Drives a load for one step: as an open loop by a schedule that no answer can hold up, or as a closed loop with a
 * window. A step ends when all is answered that it sent, so a stall at its end counts. It allocates nothing meanwhile.
 */
public final class LoadLoop
{
    /** Messages sent before answers are looked at again. */
    private static final int BURST = 128;
    private static final int DIGITS = 3;

    private final Load load;
    private final ReadingProgress progress;
    private final String step;
    private final Histogram latencyNs = new Histogram(Load.LATENCY_NS_MAX, DIGITS);
    private long answers;
    private long lost;
    private long lastAnswerNs;

    public LoadLoop(final Load load, final String step, final ReadingProgress progress)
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
    public StepStats open(final int rate, final int seconds)
    {
        final long lengthNs = TimeUnit.SECONDS.toNanos(seconds);
        load.begin(latencyNs, 0);
        final Schedule schedule = new Schedule((long)rate * seconds, rate);
        final long startNs = schedule.startNs();
        lastAnswerNs = startNs;
        long sent = 0;
        for (long nowNs = startNs; sent < schedule.messages() && nowNs - startNs < 2 * lengthNs;
            nowNs = System.nanoTime())
        {
            final long due = Math.min(schedule.dueBy(nowNs), sent + BURST);
            final long before = sent;
            while (sent < due && load.send(schedule.dueNs(sent)))
            {
                sent++;
            }
            poll();
            progress.onProgress(step, Math.min(nowNs - startNs, lengthNs), lengthNs);
            // At a high rate something is always due: a client that never paused would take a core from the nodes.
            if (sent - before < BURST)
            {
                idle();
            }
        }
        drain();
        return new StepStats(rate, answers, lost, Math.max(lastAnswerNs - startNs, lengthNs), latencyNs);
    }

    /** Keeps so many messages under way for a time. It sends once even if the time is zero. */
    public StepStats closed(final int window, final Duration time)
    {
        final long lengthNs = time.toNanos();
        load.begin(latencyNs, lengthNs);
        final long startNs = System.nanoTime();
        lastAnswerNs = startNs;
        long elapsedNs = 0;
        do
        {
            if (0 == fill(window, BURST) + poll())
            {
                progress.onProgress(step, elapsedNs, lengthNs);
                idle();
            }
            elapsedNs = System.nanoTime() - startNs;
        }
        while (elapsedNs < lengthNs && load.hasMore());
        drain();
        return new StepStats(0, answers, lost, lastAnswerNs - startNs, latencyNs);
    }

    /** Sends so many messages with a window, and takes all answers. */
    public void count(final int window, final long messages)
    {
        load.begin(latencyNs, 0);
        lastAnswerNs = System.nanoTime();
        long left = messages;
        while (left > 0)
        {
            final int sent = fill(window, Math.min(BURST, left));
            left -= sent;
            if (0 == sent + poll())
            {
                progress.onProgress(step, messages - left, messages);
                idle();
            }
        }
        drain();
    }

    private int fill(final int window, final long messagesMax)
    {
        final long nowNs = System.nanoTime();
        int sent = 0;
        while (sent < messagesMax && load.unanswered() < window && load.send(nowNs))
        {
            sent++;
        }
        return sent;
    }

    private int poll()
    {
        final int count = load.poll();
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
            if (0 == poll())
            {
                idle();
            }
        }
        // Another thread may have taken the last answer since the last poll.
        poll();
    }

    private void idle()
    {
        if (Thread.currentThread().isInterrupted())
        {
            throw new CommandFailure(step + " was interrupted");
        }
        if (load.unanswered() > 0 && System.nanoTime() - lastAnswerNs > load.patienceNs())
        {
            lost += load.giveUp();
        }
        load.idle();
    }
}
