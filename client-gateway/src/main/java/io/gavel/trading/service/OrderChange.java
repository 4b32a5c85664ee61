package io.gavel.trading.service;

import io.gavel.client.OpenOrder;
import io.gavel.client.ReplaceOrder;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * New terms of an open order; null is what stays.
 *
 * @param price      limit.
 * @param orderQty   whole quantity, filled part included.
 * @param stopPrice  of a stop order that waits.
 * @param displayQty what the book shows of an iceberg at a time.
 * @param expireTime of an order that is {@code GTD}.
 * @param clOrdId    a new id of the client's.
 */
public record OrderChange(BigDecimal price, BigDecimal orderQty, BigDecimal stopPrice, BigDecimal displayQty,
    Instant expireTime, String clOrdId)
{
    /** The venue finds the order by the id that the client gave. So of two changes that rename it, one succeeds. */
    ReplaceOrder of(final OrderId id, final OpenOrder order)
    {
        final boolean hasLimit = order.priceTicks() != 0;
        final ReplaceOrder replace = id.toReplace().symbol(order.symbol())
            .price(price != null || !hasLimit ? price : order.price())
            .quantity(orderQty == null ? order.orderQty() : orderQty)
            .stopPrice(stopPrice)
            .expireTime(expireTime);
        if (clOrdId != null)
        {
            replace.clOrdId(clOrdId);
        }
        return displayQty == null ? replace : replace.displayQuantity(displayQty);
    }
}
