package io.gavel.ops.remote;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * How long to ask again and again for what comes by itself, such as a leader: until it is there, or the time is over.
 * Used by one thread.
 */
public final class Patience
{
    private final long timeoutNs;
    private final long intervalMs;
    private long startNs = System.nanoTime();

    /**
     * The time begins now.
     *
     * @param intervalMs between two questions, milliseconds.
     */
    public Patience(final Duration timeout, final long intervalMs)
    {
        timeoutNs = timeout.toNanos();
        this.intervalMs = intervalMs;
    }

    /** What is waited for. */
    @FunctionalInterface
    public interface Condition
    {
        /** Whether it is there. */
        boolean isMet() throws InterruptedException;
    }

    /** Waits for a condition: false where the time is over first. */
    public boolean await(final Condition condition) throws InterruptedException
    {
        return poll(condition::isMet, isMet -> isMet);
    }

    /** Waits for a condition, and fails where the time is over first. */
    public void await(final Condition condition, final Supplier<? extends RuntimeException> failure)
        throws InterruptedException
    {
        if (!await(condition))
        {
            throw failure.get();
        }
    }

    /** What is asked again and again. */
    @FunctionalInterface
    public interface Question<T>
    {
        T ask() throws InterruptedException;
    }

    /** The first answer that is good, or the last one when the time is over. */
    public <T> T poll(final Question<T> question, final Predicate<T> isGood) throws InterruptedException
    {
        T answer = question.ask();
        while (!isGood.test(answer) && !isOver())
        {
            pause();
            answer = question.ask();
        }
        return answer;
    }

    /** Whether the time is over: false until then. */
    public boolean isOver()
    {
        return System.nanoTime() - startNs > timeoutNs;
    }

    /** There was progress: the time begins anew. */
    public void renew()
    {
        startNs = System.nanoTime();
    }

    /** Waits until the next question. */
    public void pause() throws InterruptedException
    {
        TimeUnit.MILLISECONDS.sleep(intervalMs);
    }
}
