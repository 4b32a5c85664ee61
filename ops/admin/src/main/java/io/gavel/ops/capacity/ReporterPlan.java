package io.gavel.ops.capacity;

/** The disk that a reporter needs for a demand. {@code ./gavel bench reports} measures these costs. */
public record ReporterPlan(Demand demand)
{
    private static final int EVENT_BYTES_PER_ORDER = 35;
    private static final int LEDGER_BYTES_PER_TRADE = 240;
    private static final int FILE_BYTES_PER_ORDER = 50;

    /**
     * For {@code --space-min} beside a node. That refuses orders below twice its own minimum and the size of its
     * state, which its heap bounds. The third minimum is for what the reporter writes between two looks.
     */
    public static long spaceMinBytes(final long nodeSpaceMinBytes, final long nodeHeapBytes)
    {
        return 3 * nodeSpaceMinBytes + nodeHeapBytes;
    }

    /** The events behind the reports of orders, for as long as they are kept. Today's stay in any case. */
    public long eventBytes()
    {
        return (long)(demand.ordersPerDay() * EVENT_BYTES_PER_ORDER * Math.max(1, demand.keepDays()));
    }

    /** What each day adds for good: the ledger's entries, and the day's files. */
    public long dailyBytes()
    {
        return (long)(demand.tradesPerDay() * LEDGER_BYTES_PER_TRADE) + demand.ordersPerDay() * FILE_BYTES_PER_ORDER;
    }

    /** All of it, once the venue has run for as long as it keeps events. */
    public long diskBytes()
    {
        return eventBytes() + (long)(dailyBytes() * Math.max(1, demand.keepDays()));
    }
}
