package io.gavel.gateway.feed;

/**
 * A node cannot be followed from the wanted position at this time.
 */
final class SourceUnavailableException extends Exception
{
    static final long NOTHING = Long.MAX_VALUE;

    private static final long serialVersionUID = 1L;

    /** True where the node's recording contradicts what was followed before. */
    private final boolean mismatch;

    /** Where the node's events begin, if it lacks the wanted ones; {@link #NOTHING} if it has no later ones either. */
    private final long firstPosition;

    SourceUnavailableException(final String message, final boolean mismatch)
    {
        this(message, mismatch, -1);
    }

    /** Of a node that does not have the wanted events. */
    static SourceUnavailableException lacking(final String message, final long firstPosition)
    {
        return new SourceUnavailableException(message, false, firstPosition);
    }

    private SourceUnavailableException(final String message, final boolean mismatch, final long firstPosition)
    {
        super(message);
        this.mismatch = mismatch;
        this.firstPosition = firstPosition;
    }

    /** -1 where the node may have the events. */
    long firstPosition()
    {
        return firstPosition;
    }

    boolean isMismatch()
    {
        return mismatch;
    }
}
