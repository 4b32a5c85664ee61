package io.gavel.engine.table;

import java.util.Arrays;

/**
 * Copies a table's arrays into those of its last copy, and makes new ones only where the table has grown. Each method
 * gives the array that the copy has from then on. A chunk may be null.
 */
public final class ArrayCopier
{
    private boolean isCopying;
    private long bytesLeft;

    /** From now on it copies. */
    public void beginCopy()
    {
        isCopying = true;
        bytesLeft = Long.MAX_VALUE;
    }

    /** From now on it only makes the arrays that a copy would need, and none after so many bytes. */
    public void beginReserve(final long bytes)
    {
        isCopying = false;
        bytesLeft = bytes;
    }

    public boolean isCopying()
    {
        return isCopying;
    }

    /** Copies the first elements of an array. */
    public int[] copy(final int[] from, final int count, final int[] last)
    {
        final boolean isNew = (null == last || last.length != from.length) && spend((long)from.length * Integer.BYTES);
        final int[] copy = isNew ? new int[from.length] : last;
        if (isCopying)
        {
            System.arraycopy(from, 0, copy, 0, count);
        }
        return copy;
    }

    /** Copies the first elements of an array. */
    public long[] copy(final long[] from, final int count, final long[] last)
    {
        final boolean isNew = (null == last || last.length != from.length) && spend((long)from.length * Long.BYTES);
        final long[] copy = isNew ? new long[from.length] : last;
        if (isCopying)
        {
            System.arraycopy(from, 0, copy, 0, count);
        }
        return copy;
    }

    public int[] copy(final int[] from, final int[] last)
    {
        return null == from ? null : copy(from, from.length, last);
    }

    public long[] copy(final long[] from, final long[] last)
    {
        return null == from ? null : copy(from, from.length, last);
    }

    public int[][] copy(final int[][] from, final int[][] last)
    {
        final int[][] copy = last.length == from.length ? last : Arrays.copyOf(last, from.length);
        for (int i = 0; i < from.length; i++)
        {
            copy[i] = copy(from[i], copy[i]);
        }
        return copy;
    }

    public long[][] copy(final long[][] from, final long[][] last)
    {
        final long[][] copy = last.length == from.length ? last : Arrays.copyOf(last, from.length);
        for (int i = 0; i < from.length; i++)
        {
            copy[i] = copy(from[i], copy[i]);
        }
        return copy;
    }

    /** Whether so many bytes may be made, or copied ahead, now. */
    public boolean spend(final long bytes)
    {
        final boolean isLeft = bytesLeft > 0;
        bytesLeft -= bytes;
        return isLeft;
    }
}
