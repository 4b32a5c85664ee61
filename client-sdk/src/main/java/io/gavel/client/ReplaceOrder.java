package io.gavel.client;

import io.gavel.client.transport.Message;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.time.Instant;

import static io.gavel.client.transport.Message.message;

/**
 * New terms for an open order. The venue needs the total quantity, and the price of an order that has a limit. Other
 * terms stay unless they are set, so a quantity alone lowers a trailing stop without moving it. The order keeps its
 * place in the queue only where the price stays, the open quantity falls and nothing else changes.
 */
public final class ReplaceOrder
{
    private final long orderId;
    private final String origClOrdId;
    private String symbol;
    private BigDecimal price;
    private BigDecimal quantity = BigDecimal.ZERO;
    private String clOrdId = "";
    private BigDecimal stopPrice;
    private BigDecimal displayQuantity = BigDecimal.ZERO;
    private Instant expireTime;
    // As on the wire, where 0 keeps what the order has.
    private short postOnly;
    private short selfTradePrevention;
    private short selfTradeScope;
    private boolean endsIfFilled;
    private boolean mustStopWait;
    private OrderParties parties = OrderParties.NONE;

    private ReplaceOrder(final long orderId, final String origClOrdId)
    {
        this.orderId = orderId;
        this.origClOrdId = origClOrdId;
    }

    /**
     * Replaces the order with this id.
     *
     * @return the request; price and quantity are still to be set.
     * @throws InvalidOrderException where it can be no order's id.
     */
    public static ReplaceOrder of(final long orderId)
    {
        return new ReplaceOrder(OrderChecks.orderId(orderId), "");
    }

    /** As {@link #of(long)}, by the client's id. */
    public static ReplaceOrder ofClOrdId(final String origClOrdId)
    {
        return new ReplaceOrder(0, OrderChecks.clOrdId(origClOrdId));
    }

    /** The new price for one of the base asset, a whole number of ticks. */
    public ReplaceOrder price(final BigDecimal price)
    {
        this.price = price;
        return this;
    }

    /** As {@link #price(BigDecimal)}, a text such as "320.14". */
    public ReplaceOrder price(final String price)
    {
        this.price = OrderChecks.decimal(price);
        return this;
    }

    /** The new total quantity, filled part included, as in FIX; a whole number of lots. */
    public ReplaceOrder quantity(final BigDecimal total)
    {
        this.quantity = total;
        return this;
    }

    /** As {@link #quantity(BigDecimal)}, a whole number, as of shares. */
    public ReplaceOrder quantity(final long total)
    {
        return quantity(BigDecimal.valueOf(total));
    }

    /**
     * The order's symbol. It is needed only where this client has not seen the order: to turn prices into ticks, the
     * client must know what the order trades, and it remembers that of the orders it got reports of or asked for.
     * Another symbol than the order's is rejected with {@code INSTRUMENT_CHANGED}.
     */
    public ReplaceOrder symbol(final String symbol)
    {
        this.symbol = symbol;
        return this;
    }

    /**
     * A new client's id for the order, as {@link NewOrder#clOrdId(String)}; where it is not set the order keeps its id.
     */
    public ReplaceOrder clOrdId(final String clOrdId)
    {
        this.clOrdId = OrderChecks.clOrdId(clOrdId);
        return this;
    }

    /**
     * The new stop price of a stop order that waits.
     *
     * @param stopPrice for one of the base asset, a whole number of ticks; null, the default, keeps it.
     */
    public ReplaceOrder stopPrice(final BigDecimal stopPrice)
    {
        this.stopPrice = stopPrice;
        return this;
    }

    /** As {@link #stopPrice(BigDecimal)}, a text such as "320.14". */
    public ReplaceOrder stopPrice(final String stopPrice)
    {
        this.stopPrice = OrderChecks.decimal(stopPrice);
        return this;
    }

    /** What the book shows of an iceberg at a time, a whole number of lots; 0, the default, keeps it. */
    public ReplaceOrder displayQuantity(final BigDecimal shown)
    {
        this.displayQuantity = shown;
        return this;
    }

    /** As {@link #displayQuantity(BigDecimal)}, a whole number, as of shares. */
    public ReplaceOrder displayQuantity(final long shown)
    {
        return displayQuantity(BigDecimal.valueOf(shown));
    }

    /** When an order that is {@code GTD} ends, by the venue's clock; null, the default, keeps it. */
    public ReplaceOrder expireTime(final Instant expireTime)
    {
        this.expireTime = expireTime;
        return this;
    }

    /** Makes the order post-only, as {@link NewOrder#postOnly(PostOnly)}: REJECT or REPRICE. */
    public ReplaceOrder postOnly(final PostOnly mode)
    {
        if (mode != PostOnly.REJECT && mode != PostOnly.REPRICE)
        {
            throw new InvalidOrderException("postOnly " + mode + ": expected REJECT or REPRICE");
        }
        postOnly = mode.value();
        return this;
    }

    /** Gives the order another instruction, as {@link NewOrder#selfTradePrevention}. */
    public ReplaceOrder selfTradePrevention(final SelfTradePrevention mode, final SelfTradeScope scope)
    {
        if (mode == null || scope == null)
        {
            throw new InvalidOrderException("selfTradePrevention " + mode + " with scope " + scope + ": expected both");
        }
        selfTradePrevention = mode.value();
        selfTradeScope = scope.value();
        return this;
    }

    /**
     * Has a quantity that is not above the filled one end the order as filled, as FIX has it. Without this such a
     * replace is rejected, and the order stays open.
     */
    public ReplaceOrder endIfFilled()
    {
        endsIfFilled = true;
        return this;
    }

    /** Has the replace rejected where its new stop price is already reached. */
    public ReplaceOrder requireStopToWait()
    {
        mustStopWait = true;
        return this;
    }

    /** Restates the terms that this value has. The order keeps its other ones. */
    public ReplaceOrder parties(final OrderParties parties)
    {
        this.parties = OrderChecks.parties(parties, true);
        return this;
    }

    ReplaceOrder copy()
    {
        final ReplaceOrder copy = new ReplaceOrder(orderId, origClOrdId);
        copy.symbol = symbol;
        copy.price = price;
        copy.quantity = quantity;
        copy.clOrdId = clOrdId;
        copy.stopPrice = stopPrice;
        copy.displayQuantity = displayQuantity;
        copy.expireTime = expireTime;
        copy.postOnly = postOnly;
        copy.selfTradePrevention = selfTradePrevention;
        copy.selfTradeScope = selfTradeScope;
        copy.endsIfFilled = endsIfFilled;
        copy.mustStopWait = mustStopWait;
        copy.parties = parties;
        return copy;
    }

    long orderId()
    {
        return orderId;
    }

    String origClOrdId()
    {
        return origClOrdId;
    }

    String symbol()
    {
        return symbol;
    }

    /** Checks the request, and writes it. */
    OrderCancelReplaceRequestEncoder encode(final Listing instrument)
    {
        check();
        final long priceTicks = OrderChecks.ticksOrNone(price, instrument);
        final long orderQtyLots = OrderChecks.lots(quantity, instrument);
        OrderChecks.notional(priceTicks, orderQtyLots, instrument);
        final OrderCancelReplaceRequestEncoder replace = message(new OrderCancelReplaceRequestEncoder())
            .orderId(orderId).priceTicks(priceTicks)
            .orderQtyLots(orderQtyLots).stopPriceTicks(OrderChecks.ticksOrNone(stopPrice, instrument))
            .displayQtyLots(OrderChecks.lotsOrNone(displayQuantity, instrument))
            .expireTimeNs(OrderChecks.timeNs("expireTime", expireTime)).postOnly(postOnly)
            .selfTradePrevention(selfTradePrevention).selfTradeScope(selfTradeScope)
            .endsIfFilled(Message.flag(endsIfFilled)).stopMustWait(Message.flag(mustStopWait && stopPrice != null))
            .instrumentId(instrument.instrumentId());
        parties.write(replace.buffer(), replace.offset() + OrderCancelReplaceRequestEncoder.clientCodeEncodingOffset());
        return replace.origClOrdId(origClOrdId).clOrdId(clOrdId);
    }

    void check()
    {
        if (quantity == null || quantity.signum() <= 0)
        {
            throw new InvalidOrderException("quantity " + quantity +
                ": a replace needs the order's new total quantity, filled part included, above zero");
        }
        if (displayQuantity == null || displayQuantity.signum() < 0 || displayQuantity.compareTo(quantity) > 0)
        {
            throw new InvalidOrderException("displayQuantity " + displayQuantity +
                ": expected at most the order's " + quantity + ", or 0 to keep it");
        }
    }
}
