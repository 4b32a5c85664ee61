package io.gavel.trading.records;

import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayQueue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The open orders that are too young for the table of open orders. Most orders end within seconds, and a row of the
 * database would cost more than all the rest of recording them. The writer keeps them here until they come of age.
 * A reader finds them again in the newest {@link Blocks}. For one thread.
 */
final class YoungOrders
{
    // Both bound what a reader has to go through.
    private static final long AGE_NS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long AGE_EVENTS_MAX = 250_000;

    private final Long2ObjectHashMap<OpenOrder> orders = new Long2ObjectHashMap<>(8, 0.55f, false);
    // Oldest first. It still has the ids of orders that have ended.
    private final LongArrayQueue orderIds = new LongArrayQueue();

    /** The row that lists an order, and the one that says where it stands. */
    record OpenOrder(Row first, Row newest)
    {
    }

    /** Takes the next row. Gives false where it belongs to an older order, whose row in the table has to change. */
    boolean add(final Row row)
    {
        if (row.orderId() <= 0)
        {
            return true;
        }
        if (row.isFirst())
        {
            if (row.leavesOpen())
            {
                orders.put(row.orderId(), new OpenOrder(row, row));
                orderIds.addLong(row.orderId());
            }
            return true;
        }
        if (!row.leavesOpen())
        {
            return null != orders.remove(row.orderId());
        }
        final OpenOrder before = orders.get(row.orderId());
        if (null != before)
        {
            orders.put(row.orderId(), new OpenOrder(before.first, row));
        }
        return null != before;
    }

    /** The same for a scan, which always goes on. */
    boolean visit(final Row row)
    {
        add(row);
        return true;
    }

    /** An order's newest row; null where it is not here. */
    Row newest(final long orderId)
    {
        final OpenOrder order = orders.get(orderId);
        return null == order ? null : order.newest;
    }

    /** Takes out those that are of age at an event and its log time, oldest first. */
    List<OpenOrder> takeAged(final long eventSeq, final long timeNs)
    {
        final List<OpenOrder> aged = new ArrayList<>();
        for (OpenOrder order = oldest(); null != order && (eventSeq - order.first.eventSeq() > AGE_EVENTS_MAX ||
            timeNs - order.first.timeNs() > AGE_NS_MAX); order = oldest())
        {
            aged.add(orders.remove(orderIds.pollLong()));
        }
        return aged;
    }

    /** Oldest first. */
    List<OpenOrder> takeAll()
    {
        return takeAged(Long.MAX_VALUE, 0);
    }

    /** The id of the oldest one's first row; 0 where there is none. */
    long firstId()
    {
        final OpenOrder order = oldest();
        return null == order ? 0 : order.first.id();
    }

    private OpenOrder oldest()
    {
        while (!orderIds.isEmpty() && !orders.containsKey(orderIds.peekLong()))
        {
            orderIds.pollLong();
        }
        return orderIds.isEmpty() ? null : orders.get(orderIds.peekLong());
    }
}
