package io.gavel.engine.row;

/** A column of ints, by row number from 0. */
public final class PagedInts extends Pages<int[]>
{
    /** 0 for any row that was not set. */
    public int get(final int row)
    {
        final int[] page = pageOf(row);
        return null == page ? 0 : page[row & ROW_MASK];
    }

    public void set(final int row, final int value)
    {
        writablePageOf(row)[row & ROW_MASK] = value;
    }

    /** The rows as they are now, which another thread may read while this column changes. */
    public PagedInts freeze()
    {
        return shareWith(new PagedInts());
    }

    @Override
    int[] newPage()
    {
        return new int[PAGE_ROWS];
    }
}
