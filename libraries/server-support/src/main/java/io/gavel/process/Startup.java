package io.gavel.process;

import org.agrona.CloseHelper;

/** Keeps a failed start from leaving threads, files or ports open. */
public final class Startup
{
    /** What makes a new resource ready for use. */
    public interface Steps<T, E extends Exception>
    {
        void run(T resource) throws E;
    }

    private Startup()
    {
    }

    /** Returns the resource once the steps have run. If they fail, it closes the resource and throws their failure. */
    public static <T extends AutoCloseable, E extends Exception> T orClose(final T resource, final Steps<T, E> steps)
        throws E
    {
        try
        {
            steps.run(resource);
            return resource;
        }
        catch (final Exception | Error e)
        {
            CloseHelper.close(resource);
            throw e;
        }
    }
}
