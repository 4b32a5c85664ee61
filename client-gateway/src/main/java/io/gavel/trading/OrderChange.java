package io.gavel.trading;

import java.math.BigDecimal;
import java.time.Instant;

/** @deprecated use {@link io.gavel.trading.service.OrderChange}. */
@Deprecated
public record OrderChange(BigDecimal price, BigDecimal orderQty, BigDecimal stopPrice, BigDecimal displayQty,
    Instant expireTime, String clOrdId)
{
    io.gavel.trading.service.OrderChange current()
    {
        return new io.gavel.trading.service.OrderChange(price, orderQty, stopPrice, displayQty, expireTime, clOrdId);
    }
}
