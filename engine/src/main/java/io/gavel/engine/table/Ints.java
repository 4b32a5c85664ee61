package io.gavel.engine.table;

import io.gavel.engine.row.BinarySearch;
import org.agrona.collections.IntArrayList;

import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/** Picks ids or rows from a range. It allocates, so it is not for the path of orders. */
public final class Ints
{
    private Ints()
    {
    }

    /** How many of some ascending ids, which are read by their index from 0, are not above a number. */
    public static int countUpTo(final int count, final IntToLongFunction ids, final long last)
    {
        return BinarySearch.countUpTo(count, ids, last);
    }

    /** The first wanted numbers that are at least {@code from} and less than {@code end}. */
    public static int[] first(final int countMax, final int from, final int end, final IntPredicate isWanted)
    {
        final IntArrayList found = new IntArrayList();
        for (int each = from; each < end && found.size() < countMax; each++)
        {
            if (isWanted.test(each))
            {
                found.addInt(each);
            }
        }

        return found.toIntArray();
    }

    public static int[] all(final int from, final int end, final IntPredicate isWanted)
    {
        return first(Integer.MAX_VALUE, from, end, isWanted);
    }
}
