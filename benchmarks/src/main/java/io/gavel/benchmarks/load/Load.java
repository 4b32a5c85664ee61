package io.gavel.benchmarks.load;

import io.gavel.ops.cli.CommandFailure;
import org.HdrHistogram.Histogram;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** One side's client: sends a message at a time, takes the answers, and checks them. Called by the loop's thread. */
public interface Load
{
    /** Longest latency that is told from longer ones, nanoseconds. */
    long LATENCY_NS_MAX = 120_000_000_000L;

    /**
     * A step begins.
     *
     * @param latencyNs takes the time until each message's answer.
     * @param chainedNs for how long the load may follow an answer with the next message by itself; 0 in an open loop.
     */
    void begin(Histogram latencyNs, long chainedNs);

    /**
     * Sends the next message.
     *
     * @param dueNs when it should have been sent, by {@link System#nanoTime()}.
     * @return false where there is no room for it now.
     */
    boolean send(long dueNs);

    /**
     * Takes the answers that are there, and says how many.
     *
     * @throws CommandFailure where one is wrong.
     */
    int poll();

    /** Messages that have no answer yet: from 0. */
    long unanswered();

    /** False ends a closed loop before its time. */
    default boolean hasMore()
    {
        return true;
    }

    /** Waits a moment for answers. */
    default void idle()
    {
        LockSupport.parkNanos(50_000);
    }

    /** For how long no answer may come until {@link #giveUp()} is called. */
    default long patienceNs()
    {
        return TimeUnit.SECONDS.toNanos(15);
    }

    /** The answers that have not come will not come. Says how many, or fails where the server may lose none. */
    default long giveUp()
    {
        throw new CommandFailure(unanswered() + " messages have had no answer for " +
            TimeUnit.NANOSECONDS.toSeconds(patienceNs()) + " s");
    }
}
