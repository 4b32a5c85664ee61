package io.gavel.cluster;

import java.util.Optional;

/**
 * The venue's log lacks something that this node has executed, and no epoch accounts for it. Starting the node again
 * does not help, and its files may be the only record of what clients were told.
 */
final class LostHistoryException extends NodeException
{
    private static final long serialVersionUID = 1L;

    private final String finding;

    LostHistoryException(final String finding)
    {
        super(finding + ". Published trades may be missing from the venue: keep this node's data directory, and " +
            "follow the runbook \"Executed entries were cut off\"");
        this.finding = finding;
    }

    /** Whether one is among the causes of a failure, which may be null. */
    static boolean isCauseOf(final Throwable failure)
    {
        return findingOf(failure).isPresent();
    }

    /** What the node has found, if one is among the causes. */
    static Optional<String> findingOf(final Throwable failure)
    {
        if (failure instanceof LostHistoryException lost)
        {
            return Optional.of(lost.finding);
        }
        return null == failure ? Optional.empty() : findingOf(failure.getCause());
    }
}
