package io.gavel.trading.records;

import io.gavel.schema.Side;

/** Which orders, trades or movements to list. Newest first, and 100 at most, unless told otherwise. */
public final class RecordsQuery
{
    /** The most rows of a page. */
    public static final int LIMIT_MAX = 1_000;

    final int participantId;
    final long accountId;
    int[] instrumentIds = {};
    long orderId;
    long fromMatchId;
    Side side;
    Boolean isOpen;
    boolean isOldestFirst;
    Cursor after;
    int limit = 100;
    private long fromNs;
    private long toNs = Long.MAX_VALUE;

    /**
     * The row that a page ends with.
     *
     * @param timeNs of the order's acceptance, or of the execution.
     * @param id     of the row.
     */
    public record Cursor(long timeNs, long id)
    {
        /** Where a list that is oldest first goes on behind an event, which happened at a log time. */
        public static Cursor behind(final long timeNs, final long eventSeq)
        {
            return new Cursor(timeNs, Tables.lastId(eventSeq));
        }

        /** What {@link #toString()} gave; an IllegalArgumentException says where it is something else. */
        public static Cursor of(final String text)
        {
            final int at = text.indexOf('_');
            try
            {
                return new Cursor(Long.parseLong(text.substring(0, Math.max(0, at))),
                    Long.parseLong(text.substring(at + 1)));
            }
            catch (final NumberFormatException e)
            {
                throw new IllegalArgumentException(
                    "cursor '" + text + "': expected the one of the page before, as in 1580371200000000000_17", e);
            }
        }

        @Override
        public String toString()
        {
            return timeNs + "_" + id;
        }
    }

    /** Everything of a participant's account, or of all his accounts where it is 0. */
    public RecordsQuery(final int participantId, final long accountId)
    {
        this.participantId = participantId;
        this.accountId = accountId;
    }

    public int participantId()
    {
        return participantId;
    }

    /** Of one instrument only. */
    public RecordsQuery instrument(final int id)
    {
        return 0 == id ? instruments() : instruments(id);
    }

    /** Of these instruments only; of all where none is given. */
    public RecordsQuery instruments(final int... ids)
    {
        instrumentIds = ids.clone();
        return this;
    }

    /** Trades of one order only. */
    public RecordsQuery order(final long id)
    {
        orderId = id;
        return this;
    }

    /** Of one side only; null for both. */
    public RecordsQuery side(final Side wanted)
    {
        side = wanted;
        return this;
    }

    /** Only trades from this one on. */
    public RecordsQuery fromMatchId(final long id)
    {
        fromMatchId = id;
        return this;
    }

    /** Only what was placed or traded in a time: log time, nanoseconds since 1970, the end is exclusive. */
    public RecordsQuery between(final long beginNs, final long endNs)
    {
        fromNs = beginNs;
        toNs = endNs;
        return this;
    }

    /** Only orders that are open, or only those that are not. */
    public RecordsQuery open(final boolean isWanted)
    {
        isOpen = isWanted;
        return this;
    }

    /** From the oldest on. */
    public RecordsQuery oldestFirst()
    {
        isOldestFirst = true;
        return this;
    }

    /** Goes on behind a page; null for the first one. */
    public RecordsQuery after(final Cursor end)
    {
        after = end;
        return this;
    }

    /** Begins with the rows of an event, which it includes. Call it once the direction is set. */
    public RecordsQuery from(final long timeNs, final long eventSeq)
    {
        return after(new Cursor(timeNs, isOldestFirst ? Tables.lastId(eventSeq - 1) : Tables.id(eventSeq + 1)));
    }

    /** Whether its list ends where the records do: it names no start, and wants more than open orders. */
    public boolean mayBeCutOff()
    {
        return 0 == fromNs && !Boolean.TRUE.equals(isOpen);
    }

    /** The earliest time that it names, if it asks for what may be deleted. An order goes as a whole. */
    long closedFromNs()
    {
        return Boolean.TRUE.equals(isOpen) || 0 != orderId ? 0 : 0 != fromNs ? fromNs : toNs - 1;
    }

    /** The first time that rows can have: behind a page that of its last row, less the {@link Lateness}. */
    long beginNs(final long lateNs)
    {
        return null == after || !isOldestFirst ? fromNs : Math.max(fromNs, Math.max(0, after.timeNs()) - lateNs);
    }

    /** The end of the time that rows can have, exclusive. */
    long endNs(final long lateNs)
    {
        return null == after || isOldestFirst ? toNs : Math.min(toNs, after.timeNs() + 1 + lateNs);
    }

    /** Rows of a page, 1 to {@link #LIMIT_MAX}. */
    public RecordsQuery limit(final int rows)
    {
        if (rows < 1 || rows > LIMIT_MAX)
        {
            throw new IllegalArgumentException("limit " + rows + ": expected 1 to " + LIMIT_MAX);
        }
        limit = rows;
        return this;
    }
}
