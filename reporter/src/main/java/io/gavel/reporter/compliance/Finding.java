package io.gavel.reporter.compliance;

import org.agrona.collections.LongArrayList;

import java.util.stream.Collectors;

/** All cases of one kind of conduct by a participant in an instrument and day. The first case gives the sentence. */
final class Finding
{
    static final int ORDER_IDS_MAX = 20;

    final long timeNs;
    long cases;
    String why;
    private final LongArrayList orderIds = new LongArrayList();
    private boolean hasMore;

    /** In the order of the report. */
    enum Type
    {
        SELF_TRADE_ACCOUNT, SELF_TRADE_PARTICIPANT, LAYERING, MARKING_THE_CLOSE, ORDER_TO_TRADE
    }

    Finding(final long timeNs)
    {
        this.timeNs = timeNs;
    }

    /** Names an order that shows it. */
    void add(final long orderId)
    {
        if (!hasMore && !orderIds.containsLong(orderId))
        {
            hasMore = ORDER_IDS_MAX == orderIds.size();
            if (!hasMore)
            {
                orderIds.addLong(orderId);
            }
        }
    }

    /** Names the orders of another one too. */
    void addAll(final Finding other)
    {
        other.orderIds.forEachOrderedLong(this::add);
        hasMore |= other.hasMore;
    }

    String orderIds()
    {
        return orderIds.longStream().mapToObj(Long::toString).collect(Collectors.joining(" ")) +
            (hasMore ? " ..." : "");
    }
}
