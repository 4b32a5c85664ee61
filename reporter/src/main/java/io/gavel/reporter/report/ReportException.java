package io.gavel.reporter.report;

import java.util.List;

/** Why a report can't be given, in one sentence for a person. */
public final class ReportException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final boolean isOfQuery;
    private final String symbol;
    private final String[] listed;

    private ReportException(final String message, final boolean isOfQuery)
    {
        this(message, isOfQuery, "", List.of());
    }

    private ReportException(
        final String message, final boolean isOfQuery, final String symbol, final List<String> listed)
    {
        super(message);
        this.isOfQuery = isOfQuery;
        this.symbol = symbol;
        this.listed = listed.toArray(new String[0]);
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

    /** The same refusal, of a symbol that is not among those listed. */
    ReportException ofSymbol(final String unknown, final List<String> known)
    {
        return new ReportException(getMessage(), isOfQuery, unknown, known);
    }

    /** The unknown symbol; empty for any other refusal. */
    public String symbol()
    {
        return symbol;
    }

    /** The symbols among which {@link #symbol} was looked for. */
    public List<String> listed()
    {
        return List.of(listed);
    }
}
