package io.gavel.ops.venue;

import io.gavel.format.Resources;
import io.gavel.priority.ThreadPriorities;
import io.gavel.priority.ThreadTable;

/** The classes of each server's threads, from the table beside that of the JVM flags. */
public final class ThreadClasses
{
    private static final String TABLE = "thread-classes.txt";

    private ThreadClasses()
    {
    }

    /**
     * Gives this process's threads their priorities from now on, if the command is a server.
     *
     * @param command the first argument of {@code ./gavel}.
     */
    public static void apply(final String command)
    {
        ThreadPriorities.start(new ThreadTable(Resources.text(ThreadClasses.class, TABLE), command));
    }
}
