package io.gavel.engine.participant;

import io.gavel.engine.row.PagedInts;
import io.gavel.engine.row.PagedLongs;
import io.gavel.engine.rule.InvariantViolation;

/**
 * The first few client order ids of each participant's day, in 12 bytes each. Most customers use no more, and so need
 * no {@link UsedIds}. An id is kept as its {@link IdSet#cell}, and participants go by their indexes.
 *
 * @param newest   by participant: the row of its newest id, or 0.
 * @param previous by row: that of the same participant's id before, or 0.
 */
public record FirstIds(PagedInts newest, PagedInts previous, PagedLongs cells)
{
    /** Of one participant. So few never split a bucket of an {@link IdTable}. */
    public static final int IDS_MAX = 16;

    FirstIds()
    {
        this(new PagedInts(), new PagedInts(), new PagedLongs());
    }

    FirstIds freeze()
    {
        return new FirstIds(newest.freeze(), previous.freeze(), cells.freeze());
    }

    int count(final int index)
    {
        int count = 0;
        for (int row = newest.get(index); 0 != row; row = previous.get(row))
        {
            count++;
        }
        return count;
    }

    boolean contains(final int index, final long cell)
    {
        return hasLike(newest.get(index), cell, 0);
    }

    private boolean hasLike(final int fromRow, final long cell, final int ignoredBits)
    {
        int row = fromRow;
        while (0 != row && 0 != (cells.get(row) ^ cell) >>> ignoredBits)
        {
            row = previous.get(row);
        }
        return 0 != row;
    }

    void add(final int index, final long cell)
    {
        if (count(index) >= IDS_MAX)
        {
            throw new InvariantViolation("client order ids: expected at most " + IDS_MAX + " first ones, actual more");
        }
        final int row = Math.max(1, cells.size());
        cells.set(row, cell);
        previous.set(row, newest.get(index));
        newest.set(index, row);
    }

    /** What an {@link IdSet} of them counts: one bucket, and another if two of them share a bitmap. */
    long bytes(final int index)
    {
        for (int row = newest.get(index); 0 != row; row = previous.get(row))
        {
            if (hasLike(previous.get(row), cells.get(row), IdTable.LOW_BITS))
            {
                return 2 * IdTable.BUCKET_BYTES;
            }
        }
        return 0 == newest.get(index) ? 0 : IdTable.BUCKET_BYTES;
    }

    /** Replaces the ids of a set without an older generation by a participant's, and gives that set. */
    UsedIds fill(final int index, final UsedIds ids)
    {
        ids.generation(0).clear();
        addOldestFirst(newest.get(index), ids.generation(0));
        return ids;
    }

    private void addOldestFirst(final int row, final IdSet set)
    {
        if (0 != row)
        {
            addOldestFirst(previous.get(row), set);
            set.addCell(cells.get(row));
        }
    }
}
