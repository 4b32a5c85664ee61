package io.gavel.chaos.fault;

import io.gavel.format.UncheckedIo;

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

    /** Does the work. Where it fails, the exception says {@code failure} and the system's reason. */
    static <T> T attempt(final String failure, final UncheckedIo.Call<T> work)
    {
        return UncheckedIo.call(work, e -> new FaultException(failure + ": " + e.getMessage(), e));
    }
}
