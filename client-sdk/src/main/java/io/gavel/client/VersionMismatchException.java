package io.gavel.client;

/**
 * A call needs rules that the venue has not activated, or the venue is of another generation. Nothing was sent. In the
 * first case only that call fails, and the client goes on.
 */
public final class VersionMismatchException extends GavelException
{
    private static final long serialVersionUID = 1L;

    public VersionMismatchException(final String message, final Throwable cause)
    {
        super(message, cause);
    }
}
