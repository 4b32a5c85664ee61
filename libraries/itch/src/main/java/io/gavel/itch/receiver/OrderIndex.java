package io.gavel.itch.receiver;

import io.gavel.itch.receiver.BookSide.Order;

import java.util.Arrays;

/**
 * Finds orders by reference, and keeps those that are gone for use again. The orders themselves are the chains of its
 * buckets, so a look-up waits for no memory but the order's. References rise, so new orders have neighbouring buckets.
 */
final class OrderIndex
{
    private static final int BUCKETS_INITIAL = 1 << 10;
    private static final int NEIGHBOUR_BITS = 8;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    // Invariant: there are at least twice as many as orders.
    private Order[] buckets = new Order[BUCKETS_INITIAL];
    private Order unused;
    private int size;
    private long highestReference;

    int size()
    {
        return size;
    }

    /** Whether an order has it. For a new reference that takes no look-up. */
    boolean has(final long reference)
    {
        return reference <= highestReference && null != find(reference);
    }

    /** Null if no order has it. */
    Order find(final long reference)
    {
        Order order = buckets[bucket(reference)];
        while (null != order && order.reference != reference)
        {
            order = order.nextInBucket;
        }
        return order;
    }

    /** Gives a reference, which no order may have, an order that is in no queue yet. */
    Order add(final long reference, final long shares)
    {
        if (2 * ++size > buckets.length)
        {
            grow();
        }
        final Order order = null == unused ? new Order() : unused;
        unused = order.nextInBucket;
        order.reference = reference;
        order.shares = shares;
        highestReference = Math.max(highestReference, reference);
        link(order);
        return order;
    }

    void remove(final Order order)
    {
        final int bucket = bucket(order.reference);
        if (buckets[bucket] == order)
        {
            buckets[bucket] = order.nextInBucket;
        }
        else
        {
            Order before = buckets[bucket];
            while (before.nextInBucket != order)
            {
                before = before.nextInBucket;
            }
            before.nextInBucket = order.nextInBucket;
        }
        order.nextInBucket = unused;
        unused = order;
        size--;
    }

    void clear()
    {
        Arrays.fill(buckets, null);
        unused = null;
        size = 0;
        highestReference = 0;
    }

    private void link(final Order order)
    {
        final int bucket = bucket(order.reference);
        order.nextInBucket = buckets[bucket];
        buckets[bucket] = order;
    }

    private void grow()
    {
        final Order[] before = buckets;
        buckets = new Order[2 * before.length];
        for (final Order first : before)
        {
            for (Order order = first; null != order; )
            {
                final Order next = order.nextInBucket;
                link(order);
                order = next;
            }
        }
    }

    // Runs of references begin anywhere, so that those of a large stride don't share their buckets.
    private int bucket(final long reference)
    {
        return (int)(reference + ((reference >>> NEIGHBOUR_BITS) * GOLDEN_RATIO >>> Integer.SIZE)) & buckets.length - 1;
    }
}
