package io.gavel.sandbox;

import io.gavel.engine.Limits;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;

/**
 * A new order that the engine has not seen yet.
 *
 * @param limitTicks of a market order the end of the range.
 */
record ArrivingOrder(
    int participantId, Instrument instrument, Side side, OrdType type, TimeInForce timeInForce, long limitTicks,
    long lots)
{
    static ArrivingOrder of(final NewOrderSingleDecoder order, final int participantId, final Instrument instrument)
    {
        final long limitTicks = order.ordType() != OrdType.MARKET ? order.priceTicks() :
            order.side() == Side.BUY ? Limits.PRICE_TICKS_MAX : 1;
        return new ArrivingOrder(participantId, instrument, order.side(), order.ordType(), order.timeInForce(),
            limitTicks, order.quantityLots());
    }

    /** Whether it goes to the book, and may trade any part of its quantity there now. */
    boolean isTradable()
    {
        return instrument.trading().isContinuous() && (type == OrdType.LIMIT || type == OrdType.MARKET) &&
            timeInForce != TimeInForce.FOK && timeInForce != TimeInForce.AT_THE_OPEN &&
            timeInForce != TimeInForce.AT_THE_CLOSE;
    }

    boolean mayRest()
    {
        return type == OrdType.LIMIT && timeInForce != TimeInForce.IOC;
    }

    /** Rounded down, and at least one. */
    long lotsOf(final BigDecimal share)
    {
        return Math.max(1, share.multiply(BigDecimal.valueOf(lots)).longValue());
    }
}
