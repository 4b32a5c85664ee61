package io.gavel.trading.records;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.trading.records.RecordsReader.Extent;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The newest rows of the records, in memory: all that are not committed, and some before them. They only ever continue
 * a commit. Whatever breaks the row of events, such as a restore, a gap or another writer, closes them until the next
 * commit. The records' writer adds to them, and any thread may read.
 */
final class LiveRows
{
    // Of committed rows, so that a reader that is a little behind needs no database.
    private static final int KEPT_ROWS = 4_096;
    private static final int UNREAD_ROWS_MAX = 256;

    // Invariant: while it is open, it has each row of the events behind beginSeq, up to endSeq, in order.
    private final List<Row> rows = new ArrayList<>();
    private boolean isOpen;
    private long rewrites;
    private int epoch;
    private long beginSeq;
    private long endSeq;

    /**
     * Rows, oldest first.
     *
     * @param reachedSeq the newest event of their source. A full page may end before it.
     */
    record Page(List<Row> rows, long reachedSeq)
    {
    }

    /** Begins behind a commit that is under way, of records that were rewritten so often. */
    synchronized void open(final long rewritten, final Checkpoint reached)
    {
        rows.clear();
        isOpen = true;
        rewrites = rewritten;
        epoch = reached.epoch();
        beginSeq = reached.eventSeq();
        endSeq = beginSeq;
    }

    synchronized void close()
    {
        rows.clear();
        isOpen = false;
    }

    synchronized boolean isOpen()
    {
        return isOpen;
    }

    /** Adds the rows of the next events, up to a place. False where it is closed, as it is by another epoch. */
    synchronized boolean add(final List<Row> next, final Checkpoint reached)
    {
        if (!isOpen || reached.epoch() != epoch)
        {
            close();
            return false;
        }
        rows.addAll(next);
        endSeq = reached.eventSeq();
        return true;
    }

    /** Lets go of older rows, which the database has by now. */
    synchronized void onCommitted(final long committedSeq)
    {
        final int dropped = Math.min(indexBehind(committedSeq), rows.size() - KEPT_ROWS);
        if (dropped > 0)
        {
            beginSeq = rows.get(dropped - 1).eventSeq();
            rows.subList(0, dropped).clear();
        }
    }

    /**
     * The wanted rows behind an event.
     *
     * @param known the last commit that the caller has looked at.
     * @return null where it lacks some, or does not continue that commit.
     */
    synchronized Page page(final Extent known, final long afterSeq, final Predicate<Row> isWanted, final int limit)
    {
        if (!isOpen || null == known || known.rewrites() != rewrites || known.epoch() != epoch || afterSeq < beginSeq)
        {
            return null;
        }
        final List<Row> found = new ArrayList<>();
        for (int i = indexBehind(afterSeq); i < rows.size() && found.size() < limit; i++)
        {
            if (isWanted.test(rows.get(i)))
            {
                found.add(rows.get(i));
            }
        }
        return new Page(found, endSeq);
    }

    /** Whether the rows behind an event are many, or one of them is urgent. */
    synchronized boolean isWorthReading(final long afterSeq, final Predicate<Row> isUrgent)
    {
        final List<Row> unread = rows.subList(indexBehind(afterSeq), rows.size());
        return unread.size() >= UNREAD_ROWS_MAX || unread.stream().anyMatch(isUrgent);
    }

    /** An order's rows from one event up to another; none where it lacks any of those events. */
    synchronized List<Row> ofOrder(final long orderId, final long fromSeq, final long toSeq)
    {
        if (!isOpen || fromSeq <= beginSeq || toSeq > endSeq || toSeq < fromSeq)
        {
            return List.of();
        }
        return rows.subList(indexBehind(fromSeq - 1), indexBehind(toSeq)).stream()
            .filter(row -> row.orderId() == orderId).toList();
    }

    private int indexBehind(final long eventSeq)
    {
        int low = 0;
        int high = rows.size();
        while (low < high)
        {
            final int middle = low + high >>> 1;
            if (rows.get(middle).eventSeq() <= eventSeq)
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
}
