package io.gavel.engine.row;

import org.agrona.collections.IntArrayList;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Keeps the row numbers of a table in the order of their keys, in 8 bytes a row at most, or 16 after removals. The
 * table has the keys, so a place is given as a predicate, {@code isBefore}, which says whether a row's key is lower
 * than the one that is meant. It allocates, so it is not for the path of orders.
 */
public final class SortedRows
{
    /** No row. */
    public static final int NIL = -1;

    private static final int LEAF_ROWS = 1_024;

    // Invariant: there is a leaf, and only a sole leaf may be empty.
    private final List<IntArrayList> leaves = new ArrayList<>(List.of(newLeaf()));

    /** The first row that is not before a key, or {@link #NIL}. */
    public int ceiling(final IntPredicate isBefore)
    {
        final IntArrayList leaf = leaves.get(leafOf(isBefore));
        final int at = placeIn(leaf, isBefore);
        return at < leaf.size() ? leaf.getInt(at) : NIL;
    }

    /** Visits the rows in their order, from the {@link #ceiling} on, for as long as the visitor answers true. */
    public void walk(final IntPredicate isBefore, final IntPredicate visitor)
    {
        final int first = leafOf(isBefore);
        for (int number = first; number < leaves.size(); number++)
        {
            final IntArrayList leaf = leaves.get(number);
            for (int at = number == first ? placeIn(leaf, isBefore) : 0; at < leaf.size(); at++)
            {
                if (!visitor.test(leaf.getInt(at)))
                {
                    return;
                }
            }
        }
    }

    /** Adds a row, whose key no other row has. */
    public void add(final int row, final IntPredicate isBefore)
    {
        final int number = leafOf(isBefore);
        final IntArrayList leaf = leaves.get(number);
        leaf.addInt(placeIn(leaf, isBefore), row);
        if (LEAF_ROWS == leaf.size())
        {
            final IntArrayList upper = newLeaf();
            while (leaf.size() > LEAF_ROWS / 2)
            {
                upper.addInt(0, leaf.popInt());
            }
            leaves.add(number + 1, upper);
        }
    }

    /** Removes the row with a key, which must be there. */
    public void remove(final IntPredicate isBefore)
    {
        final int number = leafOf(isBefore);
        final IntArrayList leaf = leaves.get(number);
        leaf.removeAt(placeIn(leaf, isBefore));
        if (leaf.isEmpty() && leaves.size() > 1)
        {
            leaves.remove(number);
        }
        joinIfSparse(number);
        joinIfSparse(number - 1);
    }

    // Else each row that outlives its neighbours would keep a whole leaf.
    private void joinIfSparse(final int number)
    {
        if (number >= 0 && number + 1 < leaves.size() &&
            leaves.get(number).size() + leaves.get(number + 1).size() <= LEAF_ROWS / 2)
        {
            leaves.remove(number + 1).forEachInt(leaves.get(number)::addInt);
        }
    }

    // The first leaf whose last row is not before the key, or else the last leaf.
    private int leafOf(final IntPredicate isBefore)
    {
        return countBefore(leaves.size() - 1, (i) -> isBefore.test(leaves.get(i).getInt(leaves.get(i).size() - 1)));
    }

    private static int placeIn(final IntArrayList leaf, final IntPredicate isBefore)
    {
        return countBefore(leaf.size(), (i) -> isBefore.test(leaf.getInt(i)));
    }

    // Many tables are queues, which change only at their ends.
    private static int countBefore(final int count, final IntPredicate isBefore)
    {
        return 0 == count || !isBefore.test(0) ? 0 :
            isBefore.test(count - 1) ? count : BinarySearch.countUpTo(count, (i) -> isBefore.test(i) ? 0 : 1, 0);
    }

    private static IntArrayList newLeaf()
    {
        return new IntArrayList(LEAF_ROWS, NIL);
    }
}
