package io.gavel.process;

import io.gavel.threads.Daemons;

import java.util.concurrent.ThreadFactory;

/** Makes the background threads of a server, and waits for them. */
public final class Threads
{
    /** A call that blocks. */
    public interface Wait
    {
        void run() throws InterruptedException;
    }

    private Threads()
    {
    }

    /** Makes threads of one name that don't keep the JVM alive. */
    public static ThreadFactory daemons(final String name)
    {
        return Daemons.named(name);
    }

    /** An interrupt ends the wait, and stays set for the caller. */
    public static void await(final Wait wait)
    {
        try
        {
            wait.run();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
    }
}
