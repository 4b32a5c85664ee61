package io.gavel.chaos.fault;

import java.io.IOException;

/** A fault could not be made or ended. The message is one sentence for a person. */
public final class FaultException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** Names what failed. */
    public FaultException(final String message)
    {
        super(message);
    }

    /** Names what failed, and by what. */
    public FaultException(final String message, final Throwable cause)
    {
        super(message, cause);
    }

    /** Work on the machine's files. */
    interface FileWork<T>
    {
        T run() throws IOException;
    }

    /** Does the work. Where it fails, the exception says {@code failure} and the system's reason. */
    static <T> T attempt(final String failure, final FileWork<T> work)
    {
        try
        {
            return work.run();
        }
        catch (final IOException e)
        {
            throw new FaultException(failure + ": " + e.getMessage(), e);
        }
    }
}
