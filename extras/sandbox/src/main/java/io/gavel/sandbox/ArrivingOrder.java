package io.gavel.sandbox;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.order.OpenOrders;
import io.gavel.engine.rule.Limits;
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
    int participantId, long accountId, Instrument instrument, Side side, OrdType type, TimeInForce timeInForce,
    long limitTicks, long lots)
{
    static ArrivingOrder of(final NewOrderSingleDecoder order, final int participantId, final Instrument instrument)
    {
        final long limitTicks = order.ordType() != OrdType.MARKET ? order.priceTicks() :
            order.side() == Side.BUY ? Limits.PRICE_TICKS_MAX : 1;
        return new ArrivingOrder(participantId, order.accountId(), instrument, order.side(), order.ordType(),
            order.timeInForce(), limitTicks, order.quantityLots());
    }

    /** Whether it goes to the book, and may trade any part of its quantity there now. */
    boolean isTradable()
    {
        return instrument.trading().isContinuous() && (type == OrdType.LIMIT || type == OrdType.MARKET) &&
            timeInForce != TimeInForce.FOK && timeInForce != TimeInForce.AT_THE_OPEN &&
            timeInForce != TimeInForce.AT_THE_CLOSE;
    }

    /** Whether its account can pay for it. A market buy needs only something to spend: it takes what that buys. */
    boolean isFunded(final Venue venue)
    {
        if (!venue.accounts().exists(accountId) || venue.accounts().participantId((int)accountId) != participantId ||
            lots < 1 || lots > Limits.ORDER_LOTS_MAX)
        {
            return false;
        }
        final Ledger ledger = venue.accounts().balances();
        final long availableMinor = ledger.available(
            ledger.find((int)accountId, side == Side.BUY ? instrument.quoteAssetId() : instrument.baseAssetId()));
        if (side != Side.BUY)
        {
            return lots <= availableMinor / instrument.lotSize();
        }
        final int feeRate = venue.fees().highestRate(participantId, instrument.trading().feeClass);
        return type == OrdType.MARKET ? availableMinor > 0 :
            limitTicks <= availableMinor / instrument.tickLotMinor() / lots &&
            OpenOrders.neededMinor(instrument, limitTicks, (int)lots, feeRate) <= availableMinor;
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
