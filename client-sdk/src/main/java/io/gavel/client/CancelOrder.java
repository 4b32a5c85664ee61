package io.gavel.client;

import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.util.function.Function;

import static io.gavel.client.transport.Message.message;

/** A cancel that describes its order. The venue rejects it unless all that is set fits. Read during the call. */
public final class CancelOrder
{
    private final long orderId;
    private String clOrdId = "";
    private long accountId;
    private String symbol;
    private Side side;

    private CancelOrder(final long orderId)
    {
        this.orderId = orderId;
    }

    /** Cancels the order with this id of the venue. */
    public static CancelOrder of(final long orderId)
    {
        return new CancelOrder(OrderChecks.orderId(orderId));
    }

    /** Cancels the order that has this id of the client's now. */
    public static CancelOrder ofClOrdId(final String clOrdId)
    {
        return new CancelOrder(0).clOrdId(clOrdId);
    }

    /** The client's id that the order must have now. */
    public CancelOrder clOrdId(final String clOrdId)
    {
        this.clOrdId = OrderChecks.clOrdId(clOrdId);
        return this;
    }

    /** The order's account; 0, the default, for any. */
    public CancelOrder account(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** The order's instrument; null, the default, for any. */
    public CancelOrder symbol(final String symbol)
    {
        this.symbol = symbol;
        return this;
    }

    /** The order's side; null, the default, for either. */
    public CancelOrder side(final Side side)
    {
        this.side = side;
        return this;
    }

    OrderCancelRequestEncoder encode(final Function<String, Listing> instruments)
    {
        return message(new OrderCancelRequestEncoder()).orderId(orderId).accountId(accountId)
            .instrumentId(symbol == null ? 0 : instruments.apply(symbol).instrumentId())
            .side(side == null ? 0 : side.value()).origClOrdId(clOrdId);
    }
}
