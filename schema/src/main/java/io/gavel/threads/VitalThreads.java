package io.gavel.threads;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a process from going on without a thread that it needs. The thread's end is handed to its handler of uncaught
 * exceptions as an {@link Error}. In Gavel's own processes, that handler ends the process.
 */
public final class VitalThreads
{
    private VitalThreads()
    {
    }

    /** Wraps the whole work of a thread, so that an exception which ends it is fatal. */
    public static Runnable loop(final Runnable work)
    {
        return () ->
        {
            try
            {
                work.run();
            }
            catch (final RuntimeException e)
            {
                fail(e);
            }
        };
    }

    /**
     * Runs a task with a fixed delay. An exception is logged and the task runs again, and an error is fatal. An
     * executor by itself would tell nobody of either, and never run the task again.
     */
    public static ScheduledFuture<?> repeat(final ScheduledExecutorService executor, final Runnable task,
        final long firstDelay, final long delay, final TimeUnit unit)
    {
        return executor.scheduleWithFixedDelay(() ->
        {
            try
            {
                task.run();
            }
            catch (final RuntimeException e)
            {
                System.getLogger(VitalThreads.class.getName()).log(
                    executor.isShutdown() ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                    "a task of the thread " + Thread.currentThread().getName() + " has failed, and is tried again", e);
            }
            catch (final Error e)
            {
                fail(e);
                throw e;
            }
        }, firstDelay, delay, unit);
    }

    /**
     * Says that the calling thread can't go on.
     *
     * @param cause null if it is not known.
     */
    public static void fail(final Throwable cause)
    {
        final Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(
            thread, cause instanceof Error ? cause : new Error("the thread has ended unplanned", cause));
    }
}
