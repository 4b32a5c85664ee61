package io.gavel.engine;

import java.util.Arrays;
import org.agrona.collections.IntArrayList;

/**
 * Rows of figures, each found by two ids: whose it is, and of what. They are numbered from 0 as they are made. Where
 * there is no row, all figures are 0.
 */
public abstract class RowTable
{
    /** No row. */
    public static final int NIL = -1;

    /** Rows that there may be, until the bound is raised. */
    public static final int ROWS_MAX = Limits.BALANCES_MAX;

    private static final int ROWS_INITIAL = 64;
    // A larger table takes four steps to double, so that at most a fifth of it is spare.
    private static final int ROWS_DOUBLED_MAX = 1 << 16;
    // Each row that a search passes over is a place in memory to wait for, after a wrong guess of the processor.
    private static final int BUCKETS_PER_ROW = 2;
    // Odd, so that no two keys become one. The venue gives out the ids: nobody chooses keys that meet.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    // A row is together, so that it is one place in memory that an order waits for. Its first cell is its key.
    private long[] cells;
    // The first row of each bucket, and of each row the next one: few bytes, which the caches keep.
    private int[] buckets = new int[BUCKETS_PER_ROW * ROWS_INITIAL];
    private int[] nextInBucket = new int[ROWS_INITIAL];
    private final int rowShift;
    // Their cells are 0, and they are in no bucket. The table grows only when there are none.
    private final IntArrayList freeRows = new IntArrayList();
    private int rowsMax;
    private int rowCount;
    private int keptFree;

    /** A table of at most so many rows, which have two to the power of rowShift cells. */
    protected RowTable(final int rowShift, final int rowsMax)
    {
        this.rowShift = rowShift;
        this.rowsMax = rowsMax;
        cells = new long[ROWS_INITIAL << rowShift];
        Arrays.fill(buckets, NIL);
    }

    /** Copies the rows, for a snapshot to read by their numbers. */
    protected final void copyRowsTo(final RowTable copy, final ArrayCopier copier)
    {
        copy.cells = copier.copy(cells, rowCount << rowShift, copy.cells);
        copy.rowCount = rowCount;
    }

    /** One key of two ids: the owner in the upper half. */
    public static long key(final int owner, final int item)
    {
        return (long)owner << Integer.SIZE | item & 0xFFFF_FFFFL;
    }

    public final int find(final int owner, final int item)
    {
        final long key = key(owner, item);
        int row = buckets[bucket(key)];
        while (NIL != row && key != cells[row << rowShift])
        {
            row = nextInBucket[row];
        }
        return row;
    }

    /** The row that {@link #find} looks at first, which is mostly the right one; 0 where it looks at none. */
    public int likelyRow(final int owner, final int item)
    {
        final int row = buckets[bucket(key(owner, item))];
        return row & ~(row >> 31);
    }

    /** Reads both ends of a row, which may lie in two lines of the cache. */
    public final long readAhead(final int row)
    {
        return cells[row << rowShift] ^ cells[(row + 1 << rowShift) - 1];
    }

    private int bucket(final long key)
    {
        return (int)(key * SPREAD >>> Integer.SIZE) & buckets.length - 1;
    }

    private void link(final int row)
    {
        final int bucket = bucket(cells[row << rowShift]);
        nextInBucket[row] = buckets[bucket];
        buckets[bucket] = row;
    }

    /** The next size of a flat table that is full with so many rows. */
    public static int grown(final int rows)
    {
        return rows + (rows < ROWS_DOUBLED_MAX ? rows : Integer.highestOneBit(rows) / 4);
    }

    private void grow()
    {
        final int rows = grown(rowCount);
        cells = Arrays.copyOf(cells, rows << rowShift);
        nextInBucket = Arrays.copyOf(nextInBucket, rows);
        if (buckets.length >= BUCKETS_PER_ROW * rows)
        {
            return;
        }
        buckets = new int[buckets.length * 2];
        Arrays.fill(buckets, NIL);
        for (int row = 0; row < rowCount; row++)
        {
            link(row);
        }
    }

    // Gives up a row for another owner.
    private int reuse()
    {
        final int row = idleRow();
        if (NIL == row)
        {
            throw new InvariantViolation("expected fewer than " + rowsMax + " rows, actual " + rowCount);
        }
        clear(row);
        return row;
    }

    /** Takes a row out. The next one that is made gets its number. */
    protected final void remove(final int row)
    {
        clear(row);
        freeRows.addInt(row);
    }

    private void clear(final int row)
    {
        final int bucket = bucket(cells[row << rowShift]);
        int before = buckets[bucket];
        while (row != before && row != nextInBucket[before])
        {
            before = nextInBucket[before];
        }
        if (row == before)
        {
            buckets[bucket] = nextInBucket[row];
        }
        nextInBucket[before] = nextInBucket[row];
        Arrays.fill(cells, row << rowShift, row + 1 << rowShift, 0);
    }

    /** Whether so many rows more would fit. */
    public final boolean roomFor(final int rows)
    {
        return rows <= rowsMax - keptFree - usedRows();
    }

    /** Has so many rows count as taken, until it is called again. */
    public final void keepFree(final int rows)
    {
        keptFree = rows;
    }

    /** The row of an owner, made with zeros where there is none; whether there is room must have been asked. */
    public final int obtain(final int owner, final int item)
    {
        final int found = find(owner, item);
        if (NIL != found)
        {
            return found;
        }
        final int row = freeRows.isEmpty() ? addOrReuse() : freeRows.popInt();
        cells[row << rowShift] = key(owner, item);
        link(row);
        onRow(row);
        return row;
    }

    private int addOrReuse()
    {
        final boolean isNew = roomFor(1) && (rowCount < nextInBucket.length || !hasManyIdleRows());
        if (isNew && rowCount == nextInBucket.length)
        {
            grow();
        }
        return isNew ? rowCount++ : reuse();
    }

    /** A row that says nothing, and may be used for another owner where there is no room; {@link #NIL} without one. */
    protected int idleRow()
    {
        return NIL;
    }

    /** Whether rows are better used again than the table doubled. */
    protected boolean hasManyIdleRows()
    {
        return false;
    }

    /** A row was made. */
    protected void onRow(final int row)
    {
    }

    public final int rowsMax()
    {
        return rowsMax;
    }

    final void rowsMax(final int rows)
    {
        rowsMax = rows;
    }

    public final int usedRows()
    {
        return rowCount - freeRows.size();
    }

    /** All rows have numbers below this. It counts the removed ones, which differ from node to node. */
    public final int rowCount()
    {
        return rowCount;
    }

    public final int owner(final int row)
    {
        return (int)(get(row, 0) >>> Integer.SIZE);
    }

    public final int item(final int row)
    {
        return (int)get(row, 0);
    }

    /** All rows, one behind the other. It is replaced when a row is made. */
    protected final long[] cells()
    {
        return cells;
    }

    protected final long get(final int row, final int cell)
    {
        return NIL == row ? 0 : cells[(row << rowShift) + cell];
    }

    protected final void set(final int row, final int cell, final long value)
    {
        cells[(row << rowShift) + cell] = value;
    }
}
