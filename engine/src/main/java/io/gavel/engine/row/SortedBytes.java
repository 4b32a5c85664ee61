package io.gavel.engine.row;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A sorted set of immutable rows, in about 4 bytes a row. Unlike {@link SortedRows} it can be frozen, for a table that
 * a snapshot has in the order of its keys. A change replaces one small leaf, so a frozen set shares all leaves.
 */
public final class SortedBytes
{
    private static final int LEAF_ROWS_MAX = 256;

    private final Order order;
    // Invariant: there is a leaf, and only a sole leaf may be empty.
    private final List<byte[][]> leaves;
    private int count;
    // The leaf that at() read last, and the place of its first row.
    private int walkedLeaf;
    private int walkedPlace;

    /** Compares the keys of two rows. */
    public interface Order
    {
        int compare(byte[] one, byte[] other);
    }

    public SortedBytes(final Order order)
    {
        this(order, List.<byte[][]>of(new byte[0][]), 0);
    }

    private SortedBytes(final Order order, final List<byte[][]> leaves, final int count)
    {
        this.order = order;
        this.leaves = new ArrayList<>(leaves);
        this.count = count;
    }

    /** The rows as they are now, which another thread may read while this set changes. */
    public SortedBytes freeze()
    {
        return new SortedBytes(order, leaves, count);
    }

    public int count()
    {
        return count;
    }

    /** The row that has the same key as another, or null. */
    public byte[] get(final byte[] key)
    {
        final byte[][] leaf = leaves.get(leafOf(key));
        final int at = Arrays.binarySearch(leaf, key, order::compare);
        return at < 0 ? null : leaf[at];
    }

    /** A row by its place, from 0. It is quick near the place that was asked for last. */
    public byte[] at(final int place)
    {
        while (place < walkedPlace)
        {
            walkedPlace -= leaves.get(--walkedLeaf).length;
        }
        while (place >= walkedPlace + leaves.get(walkedLeaf).length)
        {
            walkedPlace += leaves.get(walkedLeaf++).length;
        }
        return leaves.get(walkedLeaf)[place - walkedPlace];
    }

    /** The first rows above a key. */
    public List<byte[]> after(final byte[] key, final int max)
    {
        final List<byte[]> rows = new ArrayList<>();
        for (int number = leafOf(key); number < leaves.size() && rows.size() < max; number++)
        {
            final byte[][] leaf = leaves.get(number);
            final int from = Math.abs(Arrays.binarySearch(leaf, key, order::compare) + 1);
            rows.addAll(Arrays.asList(leaf).subList(from, Math.min(leaf.length, from + max - rows.size())));
        }
        return rows;
    }

    /** Adds a row whose key no other has. */
    public void add(final byte[] row)
    {
        final int number = leafOf(row);
        replace(number, with(leaves.get(number), row, order));
    }

    /** Removes a row that is there. */
    public void remove(final byte[] row)
    {
        final int number = leafOf(row);
        replace(number, without(leaves.get(number), row, order));
    }

    /** A copy of sorted rows, with one more. */
    public static byte[][] with(final byte[][] rows, final byte[] row, final Order order)
    {
        final int at = -Arrays.binarySearch(rows, row, order::compare) - 1;
        final byte[][] more = Arrays.copyOf(rows, rows.length + 1);
        System.arraycopy(rows, at, more, at + 1, rows.length - at);
        more[at] = row;
        return more;
    }

    /** A copy of sorted rows, without one of them. */
    public static byte[][] without(final byte[][] rows, final byte[] row, final Order order)
    {
        final int at = Arrays.binarySearch(rows, row, order::compare);
        final byte[][] fewer = Arrays.copyOf(rows, rows.length - 1);
        System.arraycopy(rows, at + 1, fewer, at, fewer.length - at);
        return fewer;
    }

    private void replace(final int number, final byte[][] leaf)
    {
        count += leaf.length - leaves.set(number, leaf).length;
        walkedLeaf = 0;
        walkedPlace = 0;
        if (leaf.length > LEAF_ROWS_MAX)
        {
            leaves.set(number, Arrays.copyOf(leaf, leaf.length / 2));
            leaves.add(number + 1, Arrays.copyOfRange(leaf, leaf.length / 2, leaf.length));
        }
        else if (0 == leaf.length && leaves.size() > 1)
        {
            leaves.remove(number);
        }
    }

    // The last leaf whose first row is not above the key, or else the first leaf.
    private int leafOf(final byte[] key)
    {
        return BinarySearch.countUpTo(leaves.size() - 1, (i) -> order.compare(leaves.get(i + 1)[0], key), 0);
    }
}
