package io.gavel.process;

/**
 * What a process does before SIGTERM, Ctrl-C or {@link System#exit} ends it. The hook leaves the exit status alone.
 * Closing it withdraws it.
 */
public final class ShutdownHook implements AutoCloseable
{
    private final Thread thread;

    private ShutdownHook(final Thread thread)
    {
        this.thread = thread;
    }

    /** Has the JVM run an action, and wait for it, before it ends. The name is for the action's thread. */
    public static ShutdownHook add(final String name, final Runnable action)
    {
        final Thread thread = new Thread(action, name + "-shutdown");
        Runtime.getRuntime().addShutdownHook(thread);
        return new ShutdownHook(thread);
    }

    /** Returns false where it is too late: the JVM is ending, and runs the action. */
    public boolean withdraw()
    {
        try
        {
            Runtime.getRuntime().removeShutdownHook(thread);
            return true;
        }
        catch (final IllegalStateException isEnding)
        {
            return false;
        }
    }

    @Override
    public void close()
    {
        withdraw();
    }
}
