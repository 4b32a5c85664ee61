package io.gavel.engine.row;

import java.util.Arrays;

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

    /** Adds another column's rows to these, each sum up to a bound. The other one must never change again. */
    public void addAll(final PagedLongs more, final long sumMax)
    {
        for (int first = 0; first < more.size(); first += PAGE_ROWS)
        {
            final int last = Math.min(first + PAGE_ROWS, more.size()) - 1;
            final long[] added = more.pageOf(last);
            if (null == pageOf(last))
            {
                sharePageOf(last, added);
            }
            else if (null != added)
            {
                final long[] sums = writablePageOf(last);
                Arrays.setAll(sums, (i) -> Math.min(sumMax, sums[i] + added[i]));
            }
        }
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
