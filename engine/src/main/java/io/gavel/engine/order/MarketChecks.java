package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Checks an order against the present state of its market: the trading phase, the price collar, the best prices and the
 * last trade's price. Some orders leave a term to the market, such as the first stop price of a trailing stop. These
 * checks fill that term in.
 */
final class MarketChecks
{
    private final Venue venue;
    private final FillCheck fillCheck;

    MarketChecks(final Venue venue, final FillCheck fillCheck)
    {
        this.venue = venue;
        this.fillCheck = fillCheck;
    }

    RejectReason checkNewOrder(final Candidate candidate)
    {
        RejectReason reason = checkPhase(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        reason = checkPrices(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        reason = 0 != candidate.amountMinor ? findQuantityOfAmount(candidate) : findFirstStopPrice(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        countStop(candidate, candidate.awaitsRise());

        return checkStopWaits(candidate, candidate.awaitsRise());
    }

    RejectReason checkReplace(final Candidate candidate)
    {
        RejectReason reason = checkOpen(candidate.instrument);
        if (NONE != reason)
        {
            return reason;
        }
        reason = checkPriceOfReplace(candidate);
        if (NONE != reason)
        {
            return reason;
        }
        if (candidate.isPlain)
        {
            return NONE;
        }
        countStopAfterReplace(candidate);

        return checkStopWaits(candidate, OrderFlags.awaitsRise(candidate.replaced.flags));
    }

    // A stop whose price is reached already trades near the last price, so it counts at that if it is higher.
    private void countStop(final Candidate candidate, final boolean awaitsRise)
    {
        if (0 != candidate.stopTicks && venue.behaviour().has(Feature.GUARANTEED_STOPS))
        {
            candidate.countedStopTicks =
                Math.max(candidate.stopTicks, awaitsRise ? candidate.instrument.trading().lastTicks : 0);
        }
    }

    // A trailing stop that neither moves nor grows keeps the price at which it counts.
    private void countStopAfterReplace(final Candidate candidate)
    {
        final Order order = candidate.replaced;
        if (!OrderFlags.countsStop(order.flags))
        {
            return;
        }
        if (candidate.stopTicks == venue.orders().stopTicks(order.slot) && candidate.lots <= order.orderQty)
        {
            candidate.countedStopTicks = venue.orders().countedStopTicksIfSet(order.slot);
        }
        else
        {
            countStop(candidate, OrderFlags.awaitsRise(order.flags));
        }
    }

    /** Passes a price of 0, which stands for no price. */
    static RejectReason checkCollar(final Instrument instrument, final long priceTicks)
    {
        return isOutsideCollar(instrument, priceTicks) ? RejectReason.PRICE_OUTSIDE_COLLAR : NONE;
    }

    private static boolean isOutsideCollar(final Instrument instrument, final long priceTicks)
    {
        final Collar collar = instrument.trading().collar;
        return 0 != priceTicks && (priceTicks < collar.lowestTicks() || priceTicks > collar.highestTicks());
    }

    private static RejectReason checkPhase(final Candidate candidate)
    {
        final TradingPhase phase = candidate.instrument.trading().phase();
        if (waitsForAuction(candidate) && candidate.needsContinuousTrading())
        {
            return RejectReason.INVALID_FOR_PHASE;
        }
        final boolean isBeforeOpening = TradingPhase.PRE_OPEN == phase || TradingPhase.OPENING_AUCTION == phase;
        if (TimeInForce.AT_THE_OPEN == candidate.timeInForce && !isBeforeOpening)
        {
            return RejectReason.INVALID_FOR_PHASE;
        }
        return checkOpen(candidate.instrument);
    }

    private static boolean waitsForAuction(final Candidate candidate)
    {
        return candidate.instrument.trading().isCollecting() || TimeInForce.AT_THE_CLOSE == candidate.timeInForce;
    }

    private static RejectReason checkOpen(final Instrument instrument)
    {
        final TradingPhase phase = instrument.trading().phase();
        if (TradingPhase.HALTED == phase)
        {
            return RejectReason.INSTRUMENT_HALTED;
        }
        return TradingPhase.CLOSED == phase || TradingPhase.POST_CLOSE == phase ? RejectReason.MARKET_CLOSED : NONE;
    }

    private RejectReason checkPrices(final Candidate candidate)
    {
        final Instrument instrument = candidate.instrument;
        if (isOutsideCollar(instrument, candidate.takeProfitTicks) ||
            isOutsideCollar(instrument, candidate.stopLossLimitTicks))
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        if (OrdType.STOP == candidate.ordType)
        {
            return NONE;
        }
        if (OrdType.MARKET == candidate.ordType)
        {
            return waitsForAuction(candidate) ? priceAtEdgeOfCollar(candidate) : NONE;
        }
        if (isOutsideCollar(instrument, candidate.priceTicks) || isOutsideCollar(instrument, candidate.stopLimitTicks))
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        return checkPostOnly(candidate, candidate.side, candidate.stopLossTicks);
    }

    // An auction needs a limit of every order, so a market order gets the furthest one that the collar allows.
    private static RejectReason priceAtEdgeOfCollar(final Candidate candidate)
    {
        final Collar collar = candidate.instrument.trading().collar;
        candidate.priceTicks = Side.BUY == candidate.side ? collar.highestTicks() : collar.lowestTicks();
        return collar.hasStaticBand() ? NONE : RejectReason.NO_REFERENCE_PRICE;
    }

    private RejectReason checkPriceOfReplace(final Candidate candidate)
    {
        final Order order = candidate.replaced;
        if (OrderFlags.isMarket(order.flags))
        {
            return NONE;
        }
        // An order may keep a price that the collar has left behind.
        if (isOutsideCollar(candidate.instrument, candidate.priceTicks) && candidate.priceTicks != order.priceTicks)
        {
            return RejectReason.PRICE_OUTSIDE_COLLAR;
        }
        if (candidate.isPlain || candidate.isReduction)
        {
            return NONE;
        }
        return checkPostOnly(candidate, order.side(), venue.orders().stopLossTicks(order.slot));
    }

    // A post-only order that would trade is rejected. If it asks for that, it is instead moved to one tick before the
    // other side's best price.
    private RejectReason checkPostOnly(final Candidate candidate, final Side side, final long stopLossTicks)
    {
        final PostOnly postOnly = candidate.postOnly;
        final TradingState trading = candidate.instrument.trading();
        final long oppositeTicks = candidate.instrument.book().bestPriceTicks(OpenOrders.opposite(side));
        if (PostOnly.NONE == postOnly || !trading.isContinuous() || 0 == oppositeTicks)
        {
            return NONE;
        }
        final boolean isBuy = Side.BUY == side;
        final boolean wouldTrade =
            isBuy ? candidate.priceTicks >= oppositeTicks : candidate.priceTicks <= oppositeTicks;
        if (!wouldTrade)
        {
            return NONE;
        }
        final long movedTicks = isBuy ? oppositeTicks - 1 : oppositeTicks + 1;
        final boolean isValidPrice =
            FormChecks.isPrice(movedTicks) && !isOutsideCollar(candidate.instrument, movedTicks);
        final boolean reachesStopLoss =
            venue.behaviour().has(Feature.STRICT_ORDER_TERMS) && !FormChecks.isGain(side, stopLossTicks, movedTicks);
        if (PostOnly.REJECT == postOnly || !isValidPrice || reachesStopLoss)
        {
            return RejectReason.POST_ONLY_WOULD_TRADE;
        }
        candidate.priceTicks = movedTicks;
        return NONE;
    }

    // An order by amount gets as many lots as that amount trades in the book now.
    private RejectReason findQuantityOfAmount(final Candidate candidate)
    {
        final int feeClass = candidate.instrument.trading().feeClass;
        final int takerRate = venue.fees().rate(candidate.rows.participantId, feeClass, FeeSchedule.TAKER);
        candidate.lots = fillCheck.lotsFor(candidate, takerRate);
        if (0 == candidate.lots)
        {
            return RejectReason.AMOUNT_TOO_SMALL;
        }
        return candidate.lots > Limits.ORDER_LOTS_MAX ? RejectReason.INVALID_QUANTITY : NONE;
    }

    // A trailing stop without a stop price begins at its distance from the reference price.
    private static RejectReason findFirstStopPrice(final Candidate candidate)
    {
        if (0 == candidate.trail() || 0 != candidate.stopTicks)
        {
            return NONE;
        }
        final long referenceTicks = candidate.instrument.trading().referenceTicks();
        if (0 == referenceTicks)
        {
            return RejectReason.NO_REFERENCE_PRICE;
        }
        candidate.stopTicks = WatchedOrders.trailed(Side.BUY == candidate.side, referenceTicks, candidate.trail());
        return FormChecks.isPrice(candidate.stopTicks) ? NONE : RejectReason.INVALID_STOP_PRICE;
    }

    // A sender may ask for a rejection of a stop that would trigger at once.
    private static RejectReason checkStopWaits(final Candidate candidate, final boolean awaitsRise)
    {
        if (candidate.mustStopWait && 0 != candidate.stopTicks &&
            OpenOrders.isReached(awaitsRise, candidate.stopTicks, candidate.instrument))
        {
            return RejectReason.STOP_WOULD_TRIGGER;
        }
        return NONE;
    }
}
