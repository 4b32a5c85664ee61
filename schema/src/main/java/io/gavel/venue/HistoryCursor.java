package io.gavel.venue;

/** The cursor of a trader's payments. From behaviour 18 on it names a payment's id, which a ledger knows too. */
public final class HistoryCursor
{
    // Above all rows, which the earlier cursors count.
    private static final long OFFSET = 1L << 31;

    private HistoryCursor()
    {
    }

    /** Asks for the payments with lower ids than this. */
    public static long below(final long paymentId)
    {
        return paymentId + OFFSET;
    }

    /** Whether its list was begun under an earlier behaviour. */
    public static boolean isOfRow(final long cursor)
    {
        return cursor > 0 && cursor <= OFFSET;
    }

    /** The id below which the list goes on. */
    public static long paymentId(final long cursor)
    {
        return cursor <= 0 ? Long.MAX_VALUE : cursor - OFFSET;
    }
}
