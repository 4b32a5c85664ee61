package io.gavel.threads;

import java.util.concurrent.ThreadFactory;

/** Makes background threads that don't keep the JVM alive. */
public final class Daemons
{
    private Daemons()
    {
    }

    public static ThreadFactory named(final String name)
    {
        return task ->
        {
            final Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
