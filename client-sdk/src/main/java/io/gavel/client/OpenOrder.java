package io.gavel.client;

import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * An open order as it stood when the venue answered.
 *
 * @param orderId        the venue's.
 * @param clOrdId        the client's.
 * @param accountId      for which it trades.
 * @param priceTicks     limit; 0 for a stop order without one.
 * @param orderQtyLots   whole quantity.
 * @param cumQtyLots     traded so far.
 * @param leavesQtyLots  still open.
 * @param entryTimeNs    log time, nanoseconds since 1970.
 * @param side           buy or sell.
 * @param timeInForce    how long it stays.
 * @param stopPriceTicks of a stop order; else 0.
 * @param displayQtyLots what an iceberg shows at a time; 0 shows all.
 * @param expireTimeNs   when a GTD order ends, log time; else 0.
 * @param ordType        of the order.
 * @param isWaiting      whether it is in no book: a stop order that was not triggered, or one for the close.
 * @param heldMinor      what it binds of {@link #heldAsset()}, fees included.
 * @param instrument     what it trades.
 * @param exitHeldMinor  what a bracket's entry also binds for its exit, of {@link #exitHeldAsset()}.
 */
public record OpenOrder(
    long orderId,
    String clOrdId,
    long accountId,
    long priceTicks,
    long orderQtyLots,
    long cumQtyLots,
    long leavesQtyLots,
    long entryTimeNs,
    Side side,
    TimeInForce timeInForce,
    long stopPriceTicks,
    long displayQtyLots,
    long expireTimeNs,
    OrdType ordType,
    boolean isWaiting,
    long heldMinor,
    Listing instrument,
    long exitHeldMinor)
{
    /** An order that binds nothing for an exit. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public OpenOrder(final long orderId, final String clOrdId, final long accountId, final long priceTicks,
        final long orderQtyLots, final long cumQtyLots, final long leavesQtyLots, final long entryTimeNs,
        final Side side, final TimeInForce timeInForce, final long stopPriceTicks, final long displayQtyLots,
        final long expireTimeNs, final OrdType ordType, final boolean isWaiting, final long heldMinor,
        final Listing instrument)
    {
        this(orderId, clOrdId, accountId, priceTicks, orderQtyLots, cumQtyLots, leavesQtyLots, entryTimeNs, side,
            timeInForce, stopPriceTicks, displayQtyLots, expireTimeNs, ordType, isWaiting, heldMinor, instrument, 0);
    }

    /** The quote asset for a sell, the base asset for a buy. */
    public Asset exitHeldAsset()
    {
        return side == Side.SELL ? instrument.quote() : instrument.base();
    }

    /** The base asset for a sell, the quote asset for a buy. */
    public Asset heldAsset()
    {
        return side == Side.SELL ? instrument.base() : instrument.quote();
    }

    /** What it binds of {@link #heldAsset()}, fees included. */
    public BigDecimal held()
    {
        return heldAsset().toDecimal(heldMinor);
    }

    /** Symbol of the instrument. */
    public String symbol()
    {
        return instrument.symbol();
    }

    /** Limit price for one of the base asset; 0 for a stop order without one. */
    public BigDecimal price()
    {
        return instrument.price(priceTicks);
    }

    /** Price at which a stop order comes alive; 0 where it is no stop order. */
    public BigDecimal stopPrice()
    {
        return instrument.price(stopPriceTicks);
    }

    /** What an iceberg shows at a time; 0 where it shows all. */
    public BigDecimal displayQty()
    {
        return instrument.quantity(displayQtyLots);
    }

    /** When a GTD order ends, by the venue's clock; null where it is no such order. */
    public Instant expireTime()
    {
        return expireTimeNs == 0 ? null : Instant.ofEpochSecond(0, expireTimeNs);
    }

    /** Whole quantity, of the base asset. */
    public BigDecimal orderQty()
    {
        return instrument.quantity(orderQtyLots);
    }

    /** What traded so far. */
    public BigDecimal cumQty()
    {
        return instrument.quantity(cumQtyLots);
    }

    /** What is still open. */
    public BigDecimal leavesQty()
    {
        return instrument.quantity(leavesQtyLots);
    }
}
