package io.gavel.cluster;

/**
 * The venue's log lacks something that this node has executed, and no epoch accounts for it. Starting the node again
 * does not help, and its files may be the only record of what clients were told.
 */
final class LostHistoryException extends NodeException
{
    private static final long serialVersionUID = 1L;

    LostHistoryException(final String finding)
    {
        super(finding + ". Published trades may be missing from the venue: keep this node's data directory, and " +
            "follow the runbook \"Executed entries were cut off\"");
    }

    /** Whether one is among the causes of a failure, which may be null. */
    static boolean isCauseOf(final Throwable failure)
    {
        return null != failure && (failure instanceof LostHistoryException || isCauseOf(failure.getCause()));
    }
}
