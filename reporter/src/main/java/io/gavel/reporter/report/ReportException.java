package io.gavel.reporter.report;

/** Why a report can't be given, in one sentence for a person. */
public final class ReportException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final boolean isOfQuery;

    private ReportException(final String message, final boolean isOfQuery)
    {
        super(message);
        this.isOfQuery = isOfQuery;
    }

    /** What was asked is wrong, or too much. */
    public static ReportException wrong(final String message)
    {
        return new ReportException(message, true);
    }

    /** The ledger does not have what was asked. */
    public static ReportException missing(final String message)
    {
        return new ReportException(message, false);
    }

    /** Whether it was made by {@link #wrong}. */
    public boolean isOfQuery()
    {
        return isOfQuery;
    }
}
