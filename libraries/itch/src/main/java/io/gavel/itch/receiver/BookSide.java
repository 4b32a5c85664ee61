package io.gavel.itch.receiver;

import io.gavel.schema.Side;

import java.util.Arrays;

/** The price levels of one side of a book, each with its queue of orders. */
final class BookSide
{
    private static final int LEVELS_INITIAL = 4;

    final ItchBook book;
    final Side side;
    // Invariant: the first size levels have orders, and the best is the last of them, where changes move least.
    // Behind them are empty levels to use again, and then nulls.
    private Level[] levels = new Level[LEVELS_INITIAL];
    // Invariant: the first size keys are those of the levels' prices, and rise.
    private long[] keys = new long[LEVELS_INITIAL];
    private int size;

    static final class Order
    {
        long reference;
        long shares;
        Level level;
        Order previous;
        Order next;
        Order nextInBucket;
    }

    static final class Level
    {
        final BookSide owner;
        long price;
        // Invariant: the sum of its orders' shares.
        long shares;
        int orders;
        Order head;
        Order tail;

        Level(final BookSide owner)
        {
            this.owner = owner;
        }
    }

    BookSide(final ItchBook book, final Side side)
    {
        this.book = book;
        this.side = side;
    }

    int size()
    {
        return size;
    }

    /** From 0, the best. */
    Level level(final int rank)
    {
        return levels[size - 1 - rank];
    }

    /** Puts an order at the end of its price's queue. */
    void append(final Order order, final long price)
    {
        final int index = indexOf(price);
        final Level level = index < size && keys[index] == key(price) ? levels[index] : insert(index, price);
        order.level = level;
        order.previous = level.tail;
        order.next = null;
        if (null == level.tail)
        {
            level.head = order;
        }
        else
        {
            level.tail.next = order;
        }
        level.tail = order;
        level.shares += order.shares;
        level.orders++;
    }

    /** Takes shares from an order, which leaves its queue with the last of them. */
    void reduce(final Order order, final long shares)
    {
        order.shares -= shares;
        order.level.shares -= shares;
        if (0 == order.shares)
        {
            unlink(order, order.level);
        }
    }

    private void unlink(final Order order, final Level level)
    {
        if (null == order.previous)
        {
            level.head = order.next;
        }
        else
        {
            order.previous.next = order.next;
        }
        if (null == order.next)
        {
            level.tail = order.previous;
        }
        else
        {
            order.next.previous = order.previous;
        }
        if (0 == --level.orders)
        {
            final int index = indexOf(level.price);
            System.arraycopy(levels, index + 1, levels, index, --size - index);
            System.arraycopy(keys, index + 1, keys, index, size - index);
            levels[size] = level;
        }
    }

    private Level insert(final int index, final long price)
    {
        if (size == levels.length)
        {
            levels = Arrays.copyOf(levels, 2 * size);
            keys = Arrays.copyOf(keys, 2 * size);
        }
        final Level level = null == levels[size] ? new Level(this) : levels[size];
        System.arraycopy(keys, index, keys, index + 1, size - index);
        System.arraycopy(levels, index, levels, index + 1, size++ - index);
        keys[index] = key(price);
        levels[index] = level;
        level.price = price;
        return level;
    }

    /** Of the first level whose price is at least as good. The loop has no branch that depends on the prices. */
    private int indexOf(final long price)
    {
        final long key = key(price);
        int low = 0;
        for (int count = size; count > 0; count >>>= 1)
        {
            final int isWorse = (int)(keys[low + (count >>> 1)] - key >> Long.SIZE - 1);
            low += isWorse & (count + 1) >>> 1;
        }
        return low;
    }

    private long key(final long price)
    {
        return Side.BUY == side ? price : -price;
    }
}
