package io.gavel.trading.groups;

/** This gateway does not record a participant, so it knows nothing of his orders. */
public final class NotServedException extends RuntimeException
{
    /** By which clients are told. */
    public static final String CODE = "NOT_SERVED";

    private static final long serialVersionUID = 1L;

    public NotServedException(final int participantId)
    {
        super("participant " + participantId + " is not served by this gateway: ask the venue's operator where to " +
            "connect", null, false, false);
    }
}
