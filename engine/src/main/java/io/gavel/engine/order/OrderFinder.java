package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.participant.Participant;

/** Finds the open order that a cancel or a replace names. */
final class OrderFinder
{
    /** The order that was found last. */
    final Order order;

    private final Orders orders;
    private final OrderPool pool;
    private final ReadAhead ahead;

    OrderFinder(final Venue venue)
    {
        order = new Order(venue);
        orders = venue.orders();
        pool = venue.pool();
        ahead = new ReadAhead(venue);
    }

    /**
     * Whether the owner has such an open order.
     *
     * @param orderId       the venue's id, or 0 to go by the client's.
     * @param newPriceTicks the price that a replace asks for, whose level is then read ahead; 0 for a cancel.
     */
    boolean find(final Participant owner, final long orderId, final ClOrdId clOrdId, final long newPriceTicks)
    {
        final int slot = 0 == orderId ? orders.find(owner.participantId(), clOrdId) : pool.find(orderId);
        if (Orders.NIL == slot)
        {
            return false;
        }
        order.takeRecord(slot);
        if (ahead.isWorthwhile())
        {
            ahead.openOrder(order, newPriceTicks);
        }
        return order.takeOtherFields().owner == owner;
    }
}
