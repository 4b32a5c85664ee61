package io.gavel.engine.row;

/** A column of longs, by row number from 0. */
public final class PagedLongs extends Pages<long[]>
{
    /** 0 for any row that was not set. */
    public long get(final int row)
    {
        final long[] page = pageOf(row);
        return null == page ? 0 : page[row & ROW_MASK];
    }

    public void set(final int row, final long value)
    {
        writablePageOf(row)[row & ROW_MASK] = value;
    }

    /** The rows as they are now, which another thread may read while this column changes. */
    public PagedLongs freeze()
    {
        return shareWith(new PagedLongs());
    }

    @Override
    long[] newPage()
    {
        return new long[PAGE_ROWS];
    }
}
