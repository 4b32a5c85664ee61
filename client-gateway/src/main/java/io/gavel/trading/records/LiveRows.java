package io.gavel.trading.records;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The newest rows of the participants who are served here, so that an answer or a stream that is a little behind needs
 * no database. They lie in a ring of plain arrays, which costs the garbage collector nothing. Of everybody else it
 * notes only the newest event with a row. One thread adds to them, and any thread may read.
 */
final class LiveRows
{
    private static final int BYTES_PER_ROW = 256;
    private static final int ROWS_MIN = 64;
    private static final int HOLE = -1;

    private final ParticipantFilter served = new ParticipantFilter();
    private final int mask;
    private final long[] ids;
    private final long[] timesNs;
    private final long[] orderIds;
    private final int[] participantIds;
    private final int[] addressees;
    private final int[] lengths;
    // They count on, and the ring has each body in one piece.
    private final long[] offsets;
    private final byte[] bodies;
    private long oldest;
    private long end;
    private long endOffset;
    // Invariant: it has each of a participant's rows behind both of these events, at least as a hole.
    private long beginSeq = Long.MAX_VALUE;
    private LongTable missingSeqs = new LongTable();
    private LongTable lastSeqs = new LongTable();

    /**
     * Rows, oldest first.
     *
     * @param reachedSeq up to this event none is missing.
     */
    record Page(List<Row> rows, long reachedSeq)
    {
        /** Of rows that were read with a limit. It drops the last event of a full page, which may lack a row. */
        static Page of(final List<Row> rows, final int limit, final long reachedSeq)
        {
            return new Page(rows, reachedSeq).upTo(rows.size() < limit ? reachedSeq : rows.getLast().eventSeq() - 1);
        }

        Page upTo(final long eventSeq)
        {
            int count = rows.size();
            while (count > 0 && rows.get(count - 1).eventSeq() > eventSeq)
            {
                count--;
            }
            return new Page(rows.subList(0, count), Math.min(reachedSeq, eventSeq));
        }
    }

    /** Takes about so much memory. */
    LiveRows(final long bytes)
    {
        final int rows = (int)Long.highestOneBit(Math.max(ROWS_MIN, bytes / BYTES_PER_ROW));
        mask = rows - 1;
        ids = new long[rows];
        timesNs = new long[rows];
        orderIds = new long[rows];
        participantIds = new int[rows];
        addressees = new int[rows];
        lengths = new int[rows];
        offsets = new long[rows];
        bodies = new byte[rows * BYTES_PER_ROW];
    }

    /** Keeps a participant's rows from now on. */
    void serve(final int participantId)
    {
        served.add(participantId);
    }

    boolean serves(final int participantId)
    {
        return served.mayHave(participantId);
    }

    /** Forgets all rows. The next ones come behind an event. */
    synchronized void begin(final long afterSeq)
    {
        beginSeq = afterSeq;
        oldest = end;
        missingSeqs = new LongTable();
        lastSeqs = new LongTable();
    }

    /** An event has a row for a participant, which is not kept. */
    synchronized void skip(final int addressee, final long eventSeq)
    {
        missingSeqs.put(addressee, eventSeq);
    }

    synchronized void add(final int addressee, final Row row, final boolean isHole)
    {
        final int length = isHole ? 0 : row.body().length;
        final int room = bodies.length - place(endOffset);
        final long offset = length > room ? endOffset + room : endOffset;
        endOffset = offset + length;
        while (end - oldest > mask || oldest < end && endOffset - offsets[slot(oldest)] > bodies.length)
        {
            final int dropped = slot(oldest++);
            final long seq = Math.max(missingSeqs.get(addressees[dropped]), Tables.eventSeq(ids[dropped]));
            missingSeqs.put(addressees[dropped], seq);
        }
        final int slot = slot(end++);
        ids[slot] = row.id();
        timesNs[slot] = row.timeNs();
        orderIds[slot] = row.orderId();
        participantIds[slot] = row.participantId();
        addressees[slot] = addressee;
        lengths[slot] = isHole ? HOLE : length;
        offsets[slot] = offset;
        System.arraycopy(row.body(), 0, bodies, place(offset), length);
        lastSeqs.put(addressee, row.eventSeq());
    }

    synchronized boolean hasRowsBehind(final int participantId, final long afterSeq)
    {
        return afterSeq >= Math.max(beginSeq, missingSeqs.get(participantId));
    }

    /** An event behind which a participant has no row. */
    synchronized long lastSeqOf(final int participantId)
    {
        return Math.max(beginSeq, Math.max(lastSeqs.get(participantId), missingSeqs.get(participantId)));
    }

    /**
     * A participant's rows behind one event and up to another, with his payments. They end before a hole.
     *
     * @param orderId the only order that is wanted; 0 for all rows.
     * @return a page that reaches only afterSeq where the next rows are not here.
     */
    synchronized Page page(
        final int participantId, final long orderId, final long afterSeq, final long toSeq, final int limit)
    {
        final List<Row> found = new ArrayList<>();
        if (!hasRowsBehind(participantId, afterSeq))
        {
            return new Page(found, afterSeq);
        }
        final long lastId = Tables.lastId(Math.min(toSeq, lastSeqs.get(participantId)));
        for (long at = behind(afterSeq); at < end && ids[slot(at)] <= lastId && found.size() < limit; at++)
        {
            final int slot = slot(at);
            if (addressees[slot] == participantId && (0 == orderId || orderIds[slot] == orderId))
            {
                if (HOLE == lengths[slot])
                {
                    return new Page(found, toSeq).upTo(Tables.eventSeq(ids[slot]) - 1);
                }
                found.add(row(slot));
            }
        }
        return Page.of(found, limit, toSeq);
    }

    private Row row(final int slot)
    {
        final int from = place(offsets[slot]);
        return new Row(ids[slot], participantIds[slot], timesNs[slot], orderIds[slot],
            Arrays.copyOfRange(bodies, from, from + lengths[slot]));
    }

    /** Where the first row behind an event is. */
    private long behind(final long eventSeq)
    {
        long low = oldest;
        long high = end;
        while (low < high)
        {
            final long middle = low + high >>> 1;
            if (Tables.eventSeq(ids[slot(middle)]) <= eventSeq)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    private int slot(final long position)
    {
        return (int)position & mask;
    }

    private int place(final long offset)
    {
        return (int)offset & bodies.length - 1;
    }
}
