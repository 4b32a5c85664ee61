package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;
import io.gavel.venue.Feature;

import static io.gavel.engine.order.OrderAdapter.orZero;
import static io.gavel.schema.RejectReason.NONE;

/**
 * Checks that an order's terms make sense by themselves, whatever the market and the account are. A plain order skips
 * these checks, as {@link OrderAdapter} takes an order for plain only if its price and quantity are valid.
 */
final class FormChecks
{
    private final Venue venue;
    private final OrderCancelReplaceRequestDecoder replace = new OrderCancelReplaceRequestDecoder();
    private final Parties restated = new Parties();

    FormChecks(final Venue venue)
    {
        this.venue = venue;
    }

    RejectReason checkNewOrder(final Candidate order)
    {
        RejectReason reason = checkKind(order);
        if (NONE != reason)
        {
            return reason;
        }
        reason = checkPricesAndQuantities(order);
        if (NONE != reason)
        {
            return reason;
        }
        reason = checkInstructions(order);
        if (NONE != reason)
        {
            return reason;
        }
        reason = order.isOfBracket() ? checkBracket(order) : NONE;
        return NONE != reason ? reason : checkParties(order.parties, order.side);
    }

    private RejectReason checkKind(final Candidate order)
    {
        if (Side.NULL_VAL == order.side)
        {
            return RejectReason.INVALID_SIDE;
        }
        if (OrdType.NULL_VAL == order.ordType)
        {
            return RejectReason.INVALID_ORD_TYPE;
        }
        if (order.areFundsRequired && becomesMarketBuy(order) && venue.behaviour().has(Feature.STRICT_ORDER_TERMS))
        {
            return RejectReason.INVALID_ORD_TYPE;
        }
        return hasValidTimeInForce(order) ? NONE : RejectReason.INVALID_TIME_IN_FORCE;
    }

    // Nobody knows on entry what such an order will cost.
    private static boolean becomesMarketBuy(final Candidate order)
    {
        return Side.BUY == order.side &&
            (OrdType.STOP == order.ordType || order.isOneCancelsOther() && 0 == order.stopLimitTicks);
    }

    private static boolean hasValidTimeInForce(final Candidate order)
    {
        if (TimeInForce.NULL_VAL == order.timeInForce || order.isStop() && order.isForAuction())
        {
            return false;
        }
        return !order.isOneCancelsOther() || order.mayRest();
    }

    private static RejectReason checkPricesAndQuantities(final Candidate order)
    {
        if (order.isMarket() ? 0 != order.priceTicks : !isPrice(order.priceTicks))
        {
            return RejectReason.INVALID_PRICE;
        }
        if (0 != order.stopLimitTicks && !(order.isOneCancelsOther() && isPrice(order.stopLimitTicks)))
        {
            return RejectReason.INVALID_PRICE;
        }
        if (0 == order.amountMinor ? !isQuantity(order.lots) : 0 != order.lots)
        {
            return RejectReason.INVALID_QUANTITY;
        }
        if (0 != order.amountMinor && !hasValidAmount(order))
        {
            return RejectReason.INVALID_AMOUNT;
        }
        if (!hasValidStopPrice(order))
        {
            return RejectReason.INVALID_STOP_PRICE;
        }
        if (0 != order.displayLots && !hasValidDisplayQuantity(order))
        {
            return RejectReason.INVALID_DISPLAY_QTY;
        }
        return 0 == order.minLots || hasValidMinimumQuantity(order) ? NONE : RejectReason.INVALID_MIN_QTY;
    }

    private static boolean hasValidAmount(final Candidate order)
    {
        return OrdType.MARKET == order.ordType && order.amountMinor > 0 && order.amountMinor <= Ledger.TOTAL_MAX;
    }

    // A trailing stop may leave its first stop price to the market.
    private static boolean hasValidStopPrice(final Candidate order)
    {
        if (0 != order.trailTicks || 0 != order.trailBps)
        {
            return order.isStop() && !order.isIfTouched && isPriceOrNone(order.stopTicks) && hasValidTrail(order);
        }
        if (order.isOneCancelsOther())
        {
            return isBeyond(order.side, order.stopTicks, order.priceTicks);
        }
        return order.isStop() ? isPrice(order.stopTicks) : 0 == order.stopTicks;
    }

    // The distance is given in ticks or in basis points, but not in both.
    private static boolean hasValidTrail(final Candidate order)
    {
        return 0 == order.trailBps ? isPrice(order.trailTicks) :
            0 == order.trailTicks && order.trailBps > 0 && order.trailBps < 10_000;
    }

    private static boolean hasValidDisplayQuantity(final Candidate order)
    {
        final boolean mayBeIceberg = order.mayRest() && !order.isOneCancelsOther();
        return mayBeIceberg && order.displayLots > 0 && order.displayLots <= order.lots &&
            isPeaks(order.lots, order.displayLots);
    }

    private static boolean hasValidMinimumQuantity(final Candidate order)
    {
        final boolean mayHaveMinimum =
            TimeInForce.FOK != order.timeInForce && !order.isForAuction() && !order.isOneCancelsOther();
        return mayHaveMinimum && order.minLots > 0 && order.minLots <= order.lots;
    }

    private RejectReason checkInstructions(final Candidate order)
    {
        if (TimeInForce.GTD == order.timeInForce ? order.expireTimeNs <= venue.timeNs() : 0 != order.expireTimeNs)
        {
            return RejectReason.INVALID_EXPIRE_TIME;
        }
        if (!hasValidPrevention(order))
        {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        final boolean isValidPostOnly = mayPostOnly(order, order.ordType) && order.mayRest() && 0 == order.minLots;
        return PostOnly.NONE == order.postOnly || isValidPostOnly ? NONE : RejectReason.INVALID_POST_ONLY;
    }

    private static boolean hasValidPrevention(final Candidate order)
    {
        return SelfTradePrevention.NULL_VAL != order.prevention && SelfTradeScope.NULL_VAL != order.scope;
    }

    private static boolean mayPostOnly(final Candidate order, final OrdType type)
    {
        return OrdType.LIMIT == type ? PostOnly.NULL_VAL != order.postOnly :
            order.knowsConditions && OrdType.ONE_CANCELS_OTHER == type && PostOnly.REJECT == order.postOnly;
    }

    private static RejectReason checkBracket(final Candidate order)
    {
        final Side side = order.side;
        final long profitTicks = order.takeProfitTicks;
        final long lossTicks = order.stopLossTicks;
        if (order.isOneCancelsOther())
        {
            return RejectReason.INVALID_ORD_TYPE;
        }
        if (!isPriceOrNone(profitTicks) || !isGain(side, order.priceTicks, profitTicks) ||
            !isPriceOrNone(order.stopLossLimitTicks))
        {
            return RejectReason.INVALID_PRICE;
        }
        final boolean isValidStopLoss = 0 == lossTicks ? 0 == order.stopLossLimitTicks : isPrice(lossTicks);
        return isValidStopLoss && isGain(side, lossTicks, order.priceTicks) && isGain(side, lossTicks, profitTicks) ?
            NONE : RejectReason.INVALID_STOP_PRICE;
    }

    private RejectReason checkParties(final Parties parties, final Side side)
    {
        if (!parties.areValid(Side.SELL))
        {
            return venue.behaviour().has(Feature.TRUE_REASONS) ?
                RejectReason.INVALID_PARTIES : RejectReason.MALFORMED_COMMAND;
        }
        return parties.areValid(side) ? NONE : RejectReason.INVALID_SIDE;
    }

    /** Checks the terms that a replace gives. The candidate has those, and the ones that the order keeps. */
    RejectReason checkReplace(final InboundMessage message, final Candidate order)
    {
        final OrderCancelReplaceRequestDecoder command = message.decode(replace);
        if (OrderAdapter.endsAsFilled(command, order))
        {
            return NONE;
        }
        RejectReason reason = checkNewPriceAndQuantity(command, order);
        if (NONE != reason)
        {
            return reason;
        }
        reason = checkNewRareTerms(command, order);
        return NONE != reason || !order.knowsConditions ? reason : checkNewInstructions(command, order);
    }

    private RejectReason checkNewPriceAndQuantity(final OrderCancelReplaceRequestDecoder command, final Candidate order)
    {
        final Orders orders = venue.orders();
        final int slot = order.replaced.slot;
        final boolean isWithinBracket = isGain(orders.side(slot), orders.stopLossTicks(slot), order.priceTicks) &&
            isGain(orders.side(slot), order.priceTicks, orders.takeProfitTicks(slot));
        if (orders.isMarket(slot) ? 0 != command.priceTicks() : !isPrice(order.priceTicks) || !isWithinBracket)
        {
            return RejectReason.INVALID_PRICE;
        }
        if (!isQuantity(order.lots))
        {
            return RejectReason.INVALID_QUANTITY;
        }
        return order.lots > orders.cumQty(slot) ? NONE : RejectReason.QUANTITY_NOT_ABOVE_FILLED;
    }

    private RejectReason checkNewRareTerms(final OrderCancelReplaceRequestDecoder command, final Candidate order)
    {
        final Orders orders = venue.orders();
        final int slot = order.replaced.slot;
        final boolean isOneCancelsOther = orders.isOneCancelsOther(slot);
        final boolean isWaitingStop = Orders.PLACE_STOPS == orders.place(slot) || isOneCancelsOther;
        final boolean isLong = OrderAdapter.PLAIN_REPLACE_LENGTH != command.encodedLength();
        final boolean givesStop = isLong && 0 != orZero(command.stopPriceTicks());
        final boolean givesDisplay = isLong && 0 != orZero(command.displayQtyLots());
        final boolean givesExpiry = isLong && 0 != orZero(command.expireTimeNs());
        if (givesStop && !(isWaitingStop && isPrice(order.stopTicks)))
        {
            return RejectReason.INVALID_STOP_PRICE;
        }
        if (isOneCancelsOther && !isBeyond(orders.side(slot), order.stopTicks, order.priceTicks))
        {
            return RejectReason.INVALID_STOP_PRICE;
        }
        if (givesDisplay && !(orders.isIceberg(slot) && order.displayLots > 0 && order.displayLots <= order.lots))
        {
            return RejectReason.INVALID_DISPLAY_QTY;
        }
        if (isWaitingStop && orders.minQty(slot) > order.lots && !venue.behaviour().has(Feature.FREE_REDUCTIONS))
        {
            return RejectReason.INVALID_MIN_QTY;
        }
        if (givesExpiry && !(TimeInForce.GTD == orders.timeInForce(slot) && order.expireTimeNs > venue.timeNs()))
        {
            return RejectReason.INVALID_EXPIRE_TIME;
        }
        return isPeaks(order.lots - orders.cumQty(slot), order.displayLots) ? NONE : RejectReason.INVALID_DISPLAY_QTY;
    }

    private RejectReason checkNewInstructions(final OrderCancelReplaceRequestDecoder command, final Candidate order)
    {
        final Orders orders = venue.orders();
        final int slot = order.replaced.slot;
        if (!hasValidPrevention(order))
        {
            return RejectReason.INVALID_SELF_TRADE_PREVENTION;
        }
        if (0 != command.postOnly() &&
            !(mayPostOnly(order, orders.ordType(slot)) && orders.mayRest(slot) && 0 == orders.minQty(slot)))
        {
            return RejectReason.INVALID_POST_ONLY;
        }
        return OrderAdapter.readParties(command, restated) ? checkParties(restated, orders.side(slot)) : NONE;
    }

    /** Whether a move of the price favours a trader of this side. True if either price is not given. */
    static boolean isGain(final Side side, final long fromTicks, final long toTicks)
    {
        return 0 == fromTicks || 0 == toTicks || (Side.BUY == side ? toTicks > fromTicks : toTicks < fromTicks);
    }

    /** Whether a stop price lies on the other side of the market than the limit that rests there. */
    private static boolean isBeyond(final Side side, final long stopTicks, final long limitTicks)
    {
        return isPrice(stopTicks) && (Side.BUY == side ? stopTicks > limitTicks : stopTicks < limitTicks);
    }

    /** Whether lots come in few enough peaks; 0 shows all. */
    private static boolean isPeaks(final long lots, final long displayLots)
    {
        return displayLots <= 0 || (lots - 1) / displayLots < Limits.PEAKS_MAX;
    }

    static boolean isPrice(final long ticks)
    {
        return ticks > 0 && ticks <= Limits.PRICE_TICKS_MAX;
    }

    private static boolean isPriceOrNone(final long ticks)
    {
        return 0 == ticks || isPrice(ticks);
    }

    static boolean isQuantity(final long lots)
    {
        return lots > 0 && lots <= Limits.ORDER_LOTS_MAX;
    }
}
