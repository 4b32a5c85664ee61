package io.gavel.engine.account;

import io.gavel.engine.row.HashIndex;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.table.SaltedHash;

/**
 * What each trader and custodian has moved of each asset in the current day of UTC. Money moves on days without
 * trading too, so these limits follow no calendar.
 */
public final class FundingDays
{
    static final long DAY_NS = 86_400_000_000_000L;

    private static final int OLDER_ROWS_MAX = 1 << 23;
    private static final long SUM_MAX = Ledger.TOTAL_MAX - 1;

    private PagedRows<Row> rows = new PagedRows<>();
    private HashIndex index = new HashIndex();
    private int newestDate;

    /** The sums of a day. Those that would pass 2^62 stay just below it. */
    public record Day(long inMinor, long outMinor, int requests)
    {
    }

    /** The sums of the last day on which a participant has moved an asset. */
    public record Row(int participantId, int assetId, int date, long inMinor, long outMinor, int requests)
    {
    }

    public int rowCount()
    {
        return rows.size();
    }

    /** Before behaviour 18. */
    public boolean hasRoomForPayment()
    {
        return rowCount() <= OLDER_ROWS_MAX;
    }

    /** Drops all rows if none is of today. */
    public void dropPast(final long nowNs)
    {
        if (newestDate < dateOf(nowNs) && rowCount() > 0)
        {
            rows = new PagedRows<>();
            index = new HashIndex();
        }
    }

    /** Days since 1970-01-01. */
    public static int dateOf(final long timeNs)
    {
        return (int)(timeNs / DAY_NS);
    }

    public Day today(final int participantId, final int assetId, final long nowNs)
    {
        final Row row = rows.get(find(participantId, assetId));

        return null != row && row.date == dateOf(nowNs) ?
            new Day(row.inMinor, row.outMinor, row.requests) : new Day(0, 0, 0);
    }

    /** Adds to today's sums, or takes from them. */
    public void add(final int participantId, final int assetId, final long nowNs, final Day more)
    {
        final Day today = today(participantId, assetId, nowNs);
        put(new Row(participantId, assetId, dateOf(nowNs),
            sum(today.inMinor, more.inMinor), sum(today.outMinor, more.outMinor), today.requests + more.requests));
    }

    private static long sum(final long minor, final long moreMinor)
    {
        return Math.max(0, Math.min(SUM_MAX, minor + moreMinor));
    }

    public void put(final Row row)
    {
        final int known = find(row.participantId, row.assetId);
        if (HashIndex.NIL == known)
        {
            index.add(rows.add(row), (int)SaltedHash.mix(row.participantId, row.assetId));
        }
        else
        {
            rows.set(known, row);
        }
        newestDate = Math.max(newestDate, row.date);
    }

    private int find(final int participantId, final int assetId)
    {
        int at = index.first((int)SaltedHash.mix(participantId, assetId));
        while (HashIndex.NIL != at && (participantId != rows.get(at).participantId || assetId != rows.get(at).assetId))
        {
            at = index.next(at);
        }

        return at;
    }

    /** The rows as they are now, in the order in which they were made, for any thread. */
    public PagedRows<Row> freeze()
    {
        return rows.freeze();
    }
}
