package io.gavel.trading;

import io.gavel.client.ReplaceOrder;

/** @deprecated use {@link io.gavel.trading.service.OrderId}. */
@Deprecated
public record OrderId(long orderId, String clOrdId)
{
    public static OrderId of(final long orderId)
    {
        return new OrderId(orderId, null);
    }

    public static OrderId ofClient(final String clOrdId)
    {
        return new OrderId(0, clOrdId);
    }

    public ReplaceOrder toReplace()
    {
        return current().toReplace();
    }

    @Override
    public String toString()
    {
        return current().toString();
    }

    io.gavel.trading.service.OrderId current()
    {
        return new io.gavel.trading.service.OrderId(orderId, clOrdId);
    }
}
