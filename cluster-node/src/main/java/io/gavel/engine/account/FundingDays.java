package io.gavel.engine.account;

import io.gavel.engine.RowTable;

/**
 * What each trader and custodian has moved of each asset in the current day of UTC. Money moves on days without
 * trading too, so these limits follow no calendar.
 */
public final class FundingDays extends RowTable
{
    static final long DAY_NS = 86_400_000_000_000L;

    private static final int IN = 1;
    private static final int OUT = 2;
    // The date above the count of requests.
    private static final int DATE_AND_REQUESTS = 3;
    private static final int ROW_SHIFT = 2;
    private static final long SUM_MAX = Ledger.TOTAL_MAX - 1;

    /** The sums of a day. Those that would pass 2^62 stay just below it. */
    public record Day(long inMinor, long outMinor, int requests)
    {
    }

    FundingDays()
    {
        super(ROW_SHIFT, ROWS_MAX);
    }

    /** Half of the rows stay free for custodians, who may make one when they end a payment that is there already. */
    public boolean hasRoomForPayment()
    {
        return roomFor(ROWS_MAX / 2);
    }

    /** Days since 1970-01-01. */
    public static int dateOf(final long timeNs)
    {
        return (int)(timeNs / DAY_NS);
    }

    public Day today(final int participantId, final int assetId, final long nowNs)
    {
        final int row = find(participantId, assetId);

        return date(row) == dateOf(nowNs) ? day(row) : new Day(0, 0, 0);
    }

    /** Adds to today's sums, or takes from them. */
    public void add(final int participantId, final int assetId, final long nowNs, final Day more)
    {
        final Day today = today(participantId, assetId, nowNs);
        put(participantId, assetId, dateOf(nowNs), new Day(
            sum(today.inMinor, more.inMinor), sum(today.outMinor, more.outMinor), today.requests + more.requests));
    }

    private static long sum(final long minor, final long moreMinor)
    {
        return Math.max(0, Math.min(SUM_MAX, minor + moreMinor));
    }

    public void put(final int participantId, final int assetId, final int date, final Day day)
    {
        final int row = obtain(participantId, assetId);
        set(row, IN, day.inMinor);
        set(row, OUT, day.outMinor);
        set(row, DATE_AND_REQUESTS, key(date, day.requests));
    }

    public Day day(final int row)
    {
        return new Day(get(row, IN), get(row, OUT), (int)get(row, DATE_AND_REQUESTS));
    }

    public int date(final int row)
    {
        return (int)(get(row, DATE_AND_REQUESTS) >>> Integer.SIZE);
    }
}
