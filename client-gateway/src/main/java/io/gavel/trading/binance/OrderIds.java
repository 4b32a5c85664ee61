package io.gavel.trading.binance;

import io.gavel.client.CancelOrder;
import io.gavel.trading.records.OrderRecord;

/**
 * How a request names an order. Given both ids, the order must have both.
 *
 * @param orderId the venue's; 0 where it is not given.
 * @param clOrdId the client's; null where it is not given.
 */
record OrderIds(long orderId, String clOrdId)
{
    static OrderIds of(final Parameters request, final String venuesName, final String clientsName)
    {
        final String clOrdId = request.has(clientsName) ? request.clientId(clientsName) : null;
        return new OrderIds(null == clOrdId || request.has(venuesName) ? orderId(request, venuesName) : 0, clOrdId);
    }

    static long orderId(final Parameters request, final String name)
    {
        return Wire.foldOrderId(request.number(name, 1, Long.MAX_VALUE));
    }

    CancelOrder toCancel()
    {
        final CancelOrder cancel = 0 == orderId ? CancelOrder.ofClOrdId(clOrdId) : CancelOrder.of(orderId);
        return null == clOrdId ? cancel : cancel.clOrdId(clOrdId);
    }

    /** For a request with both ids. */
    OrderRecord check(final OrderRecord order, final LegIds legIds)
    {
        if (!clOrdId.equals(order.last().clOrdId()) && !legIds.has(clOrdId))
        {
            throw Refusal.error(-2039, "Client order ID is not correct for this order ID.");
        }
        return order;
    }
}
