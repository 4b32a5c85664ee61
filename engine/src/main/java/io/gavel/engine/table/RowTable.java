package io.gavel.engine.table;

import java.util.Arrays;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import org.agrona.collections.IntArrayList;

/**
 * Rows of figures, each found by two ids: whose it is, and of what. They are numbered from 0 as they are made. Where
 * there is no row, all figures are 0. A large table grows by one chunk of rows, or one segment of buckets, at a time.
 */
public abstract class RowTable
{
    /** No row. */
    public static final int NIL = -1;

    /** Rows that there may be, until the bound is raised. */
    public static final int ROWS_MAX = Limits.BALANCES_MAX;

    protected static final int CHUNK_SHIFT = 15;
    protected static final int CHUNK_ROWS = 1 << CHUNK_SHIFT;
    protected static final int CHUNK_MASK = CHUNK_ROWS - 1;

    private static final int SEGMENT_SHIFT = 16;
    private static final int ROWS_INITIAL = 64;
    // A larger array takes four steps to double, so that at most a fifth of it is spare.
    private static final int ROWS_DOUBLED_MAX = 1 << 16;
    // Each row that a search passes over is a place in memory to wait for, after a wrong guess of the processor.
    private static final int BUCKETS_PER_ROW = 3;
    // Odd, so that no two keys become one. The venue gives out the ids: nobody chooses keys that meet.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    // A row is together, so that it is one place in memory that an order waits for. Its first cell is its key.
    private long[][] chunks;
    // Null once there are several. It spares a small table the look into the chunks.
    private long[] soleChunk;
    // The first row of each bucket, and of each row the next one: few bytes, which the caches keep.
    // From segmentCount on, each segment is the same array as its counterpart in the lower half.
    private int[][] segments = {emptyBuckets(ROWS_INITIAL)};
    // Null once there are several. It spares a small table the look into the segments.
    private int[] soleSegment = segments[0];
    private int[][] nextInBucket = {new int[ROWS_INITIAL]};
    private int segmentCount = 1;
    private int roomRows = ROWS_INITIAL;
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
        soleChunk = new long[ROWS_INITIAL << rowShift];
        chunks = new long[][]{soleChunk};
    }

    /** Copies the rows, for a snapshot to read by their numbers. */
    protected final void copyRowsTo(final RowTable copy, final ArrayCopier copier)
    {
        copy.chunks = copier.copy(chunks, copy.chunks);
        copy.soleChunk = null;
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
        int row = firstInBucket(key);
        while (NIL != row && key != keyOf(row))
        {
            row = nextInBucket(row);
        }
        return row;
    }

    /** The row that {@link #find} looks at first, which is mostly the right one; 0 where it looks at none. */
    public int likelyRow(final int owner, final int item)
    {
        final int row = firstInBucket(key(owner, item));
        return row & ~(row >> 31);
    }

    /** Reads both ends of a row, which may lie in two lines of the cache. */
    public final long readAhead(final int row)
    {
        final long[] cells = cells(row);
        return cells[offset(row)] ^ cells[offset(row) + (1 << rowShift) - 1];
    }

    private int offset(final int row)
    {
        return (row & CHUNK_MASK) << rowShift;
    }

    private long keyOf(final int row)
    {
        return cells(row)[offset(row)];
    }

    private static int hash(final long key)
    {
        return (int)(key * SPREAD >>> Integer.SIZE);
    }

    private int[] segment(final long key)
    {
        return segments[hash(key) >>> SEGMENT_SHIFT & segments.length - 1];
    }

    private int firstInBucket(final long key)
    {
        final int[] buckets = null != soleSegment ? soleSegment : segment(key);
        return buckets[hash(key) & buckets.length - 1];
    }

    private void firstInBucket(final long key, final int row)
    {
        final int[] buckets = segment(key);
        buckets[hash(key) & buckets.length - 1] = row;
    }

    private int nextInBucket(final int row)
    {
        return nextInBucket[row >> CHUNK_SHIFT][row & CHUNK_MASK];
    }

    private void nextInBucket(final int row, final int next)
    {
        nextInBucket[row >> CHUNK_SHIFT][row & CHUNK_MASK] = next;
    }

    private void link(final int row)
    {
        nextInBucket(row, firstInBucket(keyOf(row)));
        firstInBucket(keyOf(row), row);
    }

    /** The next size of a flat table that is full with so many rows. */
    public static int grown(final int rows)
    {
        return rows + (rows < ROWS_DOUBLED_MAX ? rows : Integer.highestOneBit(rows) / 4);
    }

    private void grow()
    {
        if (roomRows < CHUNK_ROWS)
        {
            roomRows *= 2;
            soleChunk = Arrays.copyOf(soleChunk, roomRows << rowShift);
            chunks[0] = soleChunk;
            nextInBucket[0] = Arrays.copyOf(nextInBucket[0], roomRows);
            return;
        }
        roomRows += CHUNK_ROWS;
        soleChunk = null;
        chunks = Arrays.copyOf(chunks, chunks.length + 1);
        chunks[chunks.length - 1] = new long[CHUNK_ROWS << rowShift];
        nextInBucket = Arrays.copyOf(nextInBucket, chunks.length);
        nextInBucket[chunks.length - 1] = new int[CHUNK_ROWS];
    }

    // The first segment doubles until it has its full size. From then on, the segments are split in turn.
    private void addBuckets()
    {
        final boolean isSplit = 1 << SEGMENT_SHIFT == segments[0].length;
        if (isSplit && segmentCount == segments.length)
        {
            segments = Arrays.copyOf(segments, 2 * segmentCount);
            System.arraycopy(segments, 0, segments, segmentCount, segmentCount);
        }
        final int number = isSplit ? segmentCount++ : 0;
        final int[] old = segments[number];
        segments[number] = emptyBuckets(isSplit ? old.length : 2 * old.length);
        soleSegment = isSplit ? null : segments[0];
        for (int bucket = 0; bucket < old.length; bucket++)
        {
            int row = old[bucket];
            old[bucket] = NIL;
            while (NIL != row)
            {
                final int next = nextInBucket(row);
                link(row);
                row = next;
            }
        }
    }

    private static int[] emptyBuckets(final int count)
    {
        final int[] buckets = new int[count];
        Arrays.fill(buckets, NIL);
        return buckets;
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
        int before = firstInBucket(keyOf(row));
        while (row != before && row != nextInBucket(before))
        {
            before = nextInBucket(before);
        }
        if (row == before)
        {
            firstInBucket(keyOf(row), nextInBucket(row));
        }
        nextInBucket(before, nextInBucket(row));
        Arrays.fill(cells(row), offset(row), offset(row) + (1 << rowShift), 0);
    }

    /** Whether so many rows more would fit. */
    public final boolean hasRoomFor(final int rows)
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
        set(row, 0, key(owner, item));
        link(row);
        onRow(row);
        return row;
    }

    private int addOrReuse()
    {
        final boolean isNew = hasRoomFor(1) && (rowCount < roomRows || !hasManyIdleRows());
        if (isNew && rowCount == roomRows)
        {
            grow();
        }
        if (rowCount > segmentCount * segments[0].length / BUCKETS_PER_ROW)
        {
            addBuckets();
        }
        return isNew ? rowCount++ : reuse();
    }

    /** A row that says nothing, and may be used for another owner where there is no room; {@link #NIL} without one. */
    protected int idleRow()
    {
        return NIL;
    }

    /** Whether rows are better used again than the table grown. */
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

    public final void rowsMax(final int rows)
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

    /** The chunk that has a row, at its number within {@link #CHUNK_MASK}. It may be replaced when a row is made. */
    protected final long[] cells(final int row)
    {
        return null != soleChunk ? soleChunk : chunks[row >> CHUNK_SHIFT];
    }

    protected final long get(final int row, final int cell)
    {
        return NIL == row ? 0 : cells(row)[offset(row) + cell];
    }

    protected final void set(final int row, final int cell, final long value)
    {
        cells(row)[offset(row) + cell] = value;
    }
}
