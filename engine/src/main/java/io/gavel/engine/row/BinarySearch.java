package io.gavel.engine.row;

import java.util.function.IntToLongFunction;

/** Finds a place among rows whose keys ascend. */
public final class BinarySearch
{
    private BinarySearch()
    {
    }

    /** How many of the keys, which are read by their index from 0, are not above a number. */
    public static int countUpTo(final int count, final IntToLongFunction keys, final long last)
    {
        int from = 0;
        int to = count;
        while (from < to)
        {
            final int middle = from + to >>> 1;
            final boolean isAbove = keys.applyAsLong(middle) > last;
            from = isAbove ? from : middle + 1;
            to = isAbove ? middle : to;
        }
        return from;
    }
}
