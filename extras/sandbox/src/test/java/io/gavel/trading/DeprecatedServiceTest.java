package io.gavel.trading;

import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A program that was written against the trading service before it had parts. */
@Tag("slow")
@SuppressWarnings("deprecation")
class DeprecatedServiceTest extends TwoTradersOnASandbox
{
    @Test
    void shouldPlaceChangeAndCancelAnOrder()
    {
        final TradingService service = venue.gateway().service();
        final int participantId = trader.participantId();
        final OrderRequest request = new OrderRequest().following(Convention.FUNDS_REQUIRED);
        request.clOrdId = "old";
        request.symbol = "AAPL";
        request.side = Side.BUY;
        request.ordType = OrdType.LIMIT;
        request.orderQty = BigDecimal.TEN;
        request.price = BigDecimal.ONE;

        final long orderId = service.place(participantId, request).join().orderId();
        final Placed again = service.placed(participantId, request).join();
        assertTrue(again.isRepeat());
        assertEquals(orderId, again.acceptance().orderId());

        service.change(participantId, OrderId.of(orderId), new OrderChange(null, null, null, null, null, "new")).join();
        service.cancel(participantId, OrderId.ofClient("new")).join();
        assertFalse(service.order(participantId, OrderId.of(orderId)).join().isOpen());
    }
}
