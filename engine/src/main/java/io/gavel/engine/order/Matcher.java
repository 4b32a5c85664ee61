package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.MatchListener;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

/**
 * Matches an order that was accepted, replaced or triggered. This <i>aggressor</i> trades with the orders that rest in
 * the book, each time at the resting order's price. What is left of it then rests too, or is cancelled. The stop orders
 * that its trades trigger follow, one after the other.
 *
 * <p>{@link OrderBook#match} walks the resting orders by price and time. For each one it calls {@link #decide}, and
 * then {@link #onExecution} if lots are to trade.
 */
final class Matcher implements MatchListener
{
    private final Venue venue;
    private final OpenOrders openOrders;
    private final Trades trades;
    private final FillCheck fillCheck;
    private final Allowance allowance;
    private final StaticBand band;
    private final MassCancels massCancels;
    private final TriggeredStops triggeredStops;
    private final PausedStops pausedStops;
    private final ReadAhead ahead;
    private final Order resting;
    private final Order triggered;
    // Set once, after construction, as the phases and the matcher need each other.
    Trading.Pauses pauses;

    // The state of the match that is under way.
    private Order aggressor;
    private Instrument instrument;
    // The worth that no limit takes from the aggressor, and the worth of all its trades so far.
    private long roomMinor;
    private long tradedMinor;
    // Why the aggressor trades no further, although the book has more. NONE while nothing has stopped it.
    private CancelReason stopReason = CancelReason.NONE;
    // The price of the trade that would have left the dynamic band.
    private long pauseTicks;
    // Whether self-trade prevention lowers both orders in place of the next trade.
    private boolean isDecrement;
    // Whether a resting order may be barred from trading or beyond the static band, or the aggressor has met an order
    // of its own. All are rare, so a plain trade tests only this flag.
    private boolean isHindered;
    private int barredCount;

    Matcher(
        final Venue venue, final OpenOrders openOrders, final Trades trades, final FillCheck fillCheck,
        final MassCancels massCancels)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.trades = trades;
        this.fillCheck = fillCheck;
        this.massCancels = massCancels;
        allowance = new Allowance(venue);
        band = new StaticBand(venue);
        triggeredStops = new TriggeredStops(venue, massCancels);
        pausedStops = new PausedStops(venue);
        ahead = new ReadAhead(venue);
        resting = new Order(venue);
        triggered = new Order(venue);
    }

    /**
     * Trades, rests or parks an order that is committed and in no book. Emits its trades and its place in the book.
     *
     * @param isWithinDayLimits whether it is known to fit the day's notional limits if it rests without trading.
     */
    void enter(final Order order, final boolean isWithinDayLimits)
    {
        final boolean needsNoParking = order.isPlain && order.instrument.trading().isContinuous();
        if (needsNoParking && isWithinDayLimits && restsWithoutTrading(order))
        {
            openOrders.rest(order);
            return;
        }
        instrument = order.instrument;
        roomMinor = isWithinDayLimits ? order.boundMinor : order.stopRoomMinor();
        if (needsNoParking || !parkOrTrigger(order))
        {
            trade(order);
            tradeTriggeredStops();
        }
    }

    private static boolean restsWithoutTrading(final Order order)
    {
        final OrderBook book = order.instrument.book();
        return !book.wouldMatch(order.side(), order.priceTicks) && OrderFlags.mayRest(order.flags) &&
            book.canRest(order.side(), order.priceTicks);
    }

    /** The same for a bracket's reserved exit. Like an order that rests already, it stays if a limit was lowered. */
    void enterExit(final Order exit)
    {
        instrument = exit.instrument;
        if (instrument.trading().isContinuous() && !venue.mayMatch())
        {
            pauses.onPauseDue(instrument);
        }
        roomMinor = exit.stopRoomMinor();
        if (parkOrTrigger(exit))
        {
            return;
        }
        if (exit.is(OrderFlags.TRIGGERED) || instrument.book().wouldMatch(exit.side(), exit.priceTicks))
        {
            trade(exit);
            tradeTriggeredStops();
        }
        else
        {
            openOrders.rest(exit);
        }
    }

    // Parks an order that has to wait for the close, its stop price or an auction, and then returns true. A stop order
    // whose price is reached already is triggered instead.
    private boolean parkOrTrigger(final Order order)
    {
        final Orders orders = venue.orders();
        final TradingState trading = instrument.trading();
        final int slot = order.slot;
        final boolean isUntriggered = orders.isStop(slot) && !orders.isTriggered(slot);
        final boolean isReached = isUntriggered && trading.isContinuous() &&
            OpenOrders.isReached(orders.awaitsRise(slot), orders.stopTicks(slot), instrument);
        if (TimeInForce.AT_THE_CLOSE == orders.timeInForce(slot) && TradingPhase.CLOSING_AUCTION != trading.phase())
        {
            openOrders.put(order, Orders.PLACE_AT_CLOSE, order.leavesQty());
            return true;
        }
        if (isUntriggered && !isReached && !orders.isOneCancelsOther(slot))
        {
            openOrders.put(order, Orders.PLACE_STOPS, order.leavesQty());
            return true;
        }
        if (!trading.isContinuous())
        {
            openOrders.rest(order);
            return true;
        }
        if (isReached)
        {
            openOrders.trigger(order);
        }
        return false;
    }

    private void trade(final Order order)
    {
        aggressor = order;
        tradedMinor = order.tradedMinor();
        stopReason = reasonNotToTrade(order);
        if (CancelReason.NONE == stopReason)
        {
            match(order);
        }
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
            return;
        }
        final CancelReason reason = reasonToCancelRemainder(order);
        if (CancelReason.NONE == reason || CancelReason.VOLATILITY_PAUSE == reason && limitForPause(order))
        {
            order.noteTraded(tradedMinor);
            openOrders.rest(order);
        }
        else
        {
            openOrders.end(order, ExecType.CANCELED, reason);
        }
    }

    // Gives a stop without a limit one for the pause's auction, if it can have one.
    private boolean limitForPause(final Order order)
    {
        final long limitTicks = pausedStops.limitTicks(order, pauseTicks, allowance);
        if (0 != limitTicks)
        {
            openOrders.changeTerms(order, limitTicks, order.orderQty, order.feeRate);
        }
        return 0 != limitTicks;
    }

    // Fill-or-kill and a minimum quantity ask for so many lots at once, or for no trade at all.
    private CancelReason reasonNotToTrade(final Order order)
    {
        if (OrderFlags.isFillOrKill(order.flags))
        {
            return wouldTrade(order, order.leavesQty()) ? CancelReason.NONE : CancelReason.FOK_UNFILLABLE;
        }
        // A minimum quantity binds only until the order's first trade.
        if (order.is(OrderFlags.HAS_RARE_TERMS) && 0 == order.cumQty)
        {
            final int minLots = venue.orders().minQty(order.slot);
            return wouldTrade(order, minLots) ? CancelReason.NONE : CancelReason.MIN_QTY_UNFILLABLE;
        }
        return CancelReason.NONE;
    }

    private boolean wouldTrade(final Order order, final int lots)
    {
        return 0 == lots || fillCheck.wouldTrade(order, lots, roomMinor);
    }

    private void match(final Order order)
    {
        order.lookUpAllowance(allowance, roomMinor);
        isHindered = massCancels.mayBar() || band.isBestInTheWay(instrument, OpenOrders.opposite(order.side()));
        barredCount = 0;
        final long limitTicks = band.limitTicks(instrument, order.side(), order.worstTicks());
        final int leftLots = order.instrument.book().match(order.side(), limitTicks, order.leavesQty(), this);
        if (leftLots != order.leavesQty())
        {
            throw new InvariantViolation("order " + order.orderId + ": the match left " + leftLots +
                " lots, the order has " + order.leavesQty());
        }
        // The remainder could trade at its limit later, so it must fit the limits beside what has traded.
        if (CancelReason.NONE == stopReason && !allowance.hasRoomFor(order.boundMinor))
        {
            stopReason = CancelReason.DAY_LIMIT;
        }
    }

    // NONE if it is to rest.
    private CancelReason reasonToCancelRemainder(final Order order)
    {
        final boolean mayRest = OrderFlags.mayRest(order.flags);
        // An order that has paused trading may rest, and takes part in the auction that follows.
        final boolean restsInPause = mayRest && CancelReason.VOLATILITY_PAUSE == stopReason;
        if (CancelReason.NONE != stopReason && !restsInPause)
        {
            return stopReason;
        }
        if (restsInPause && !allowance.hasRoomFor(order.boundMinor) && venue.behaviour().has(Feature.WORTH_LIMITS))
        {
            return CancelReason.DAY_LIMIT;
        }
        if (!mayRest)
        {
            return OrderFlags.isMarket(order.flags) ? CancelReason.MARKET_REMAINDER : CancelReason.IOC_REMAINDER;
        }
        // Only the static band has kept it from trading on, and it must not cross the book.
        if (!restsInPause && order.instrument.book().wouldMatch(order.side(), order.priceTicks))
        {
            return CancelReason.VOLATILITY_PAUSE;
        }
        return order.instrument.book().canRest(order.side(), order.priceTicks) ?
            CancelReason.NONE : CancelReason.NO_ROOM;
    }

    @Override
    public int decide(final int restingOrder, final long priceTicks, final int lots)
    {
        resting.takeRecord(restingOrder);
        if (ahead.isWorthwhile())
        {
            ahead.tradedOrder(resting);
        }
        resting.takeOtherFields();
        isDecrement = false;
        if (isHindered && (CancelReason.SELF_TRADE == stopReason || isBarred(restingOrder, priceTicks)))
        {
            return cancelBarredOrder(restingOrder);
        }
        if (instrument.trading().collar.isBeyondDynamicBand(priceTicks, instrument.trading().lastTicks))
        {
            stopReason = CancelReason.VOLATILITY_PAUSE;
            pauseTicks = priceTicks;
            return 0;
        }
        if (OrderFlags.preventsSelfTrade(aggressor.flags) && venue.orders().isOwn(aggressor.slot, restingOrder))
        {
            return preventSelfTrade(lots);
        }
        return affordableLots(priceTicks, lots);
    }

    private boolean isBarred(final int restingOrder, final long priceTicks)
    {
        return massCancels.isBarred(restingOrder) || band.isInTheWay(instrument, resting.side(), priceTicks);
    }

    // A kill switch cancels orders in slices. One that the slices have not reached yet is cancelled here instead of
    // trading, and so is one beyond the static band. An aggressor does at most one slice of that work, and none once
    // it is stopped.
    private int cancelBarredOrder(final int restingOrder)
    {
        if (CancelReason.NONE != stopReason)
        {
            return 0;
        }
        if (++barredCount > MassCancels.CANCELS_PER_SLICE)
        {
            stopReason = CancelReason.NO_ROOM;
            return 0;
        }
        if (massCancels.isBarred(restingOrder))
        {
            return massCancels.cancelIfBarred(restingOrder) ? MatchListener.TAKEN_OUT : 0;
        }
        openOrders.end(resting, ExecType.CANCELED, CancelReason.VOLATILITY_PAUSE);
        return MatchListener.TAKEN_OUT;
    }

    private int preventSelfTrade(final int lots)
    {
        final SelfTradePrevention prevention = OrderFlags.prevention(aggressor.flags);
        isHindered = true;
        if (SelfTradePrevention.DECREMENT_AND_CANCEL == prevention)
        {
            isDecrement = true;
            return lots;
        }
        if (SelfTradePrevention.CANCEL_RESTING != prevention)
        {
            stopReason = CancelReason.SELF_TRADE;
        }
        if (SelfTradePrevention.CANCEL_AGGRESSOR == prevention)
        {
            return 0;
        }
        openOrders.end(resting, ExecType.CANCELED, CancelReason.SELF_TRADE);
        return MatchListener.TAKEN_OUT;
    }

    // The lots that the aggressor's cash and its limits allow.
    private int affordableLots(final long priceTicks, final int wantedLots)
    {
        int lots = wantedLots;
        if (aggressor.paysAsItTrades())
        {
            final long cashMinor = venue.accounts().balances().available(aggressor.quoteRow);
            lots = OpenOrders.lotsPaidFor(cashMinor, openOrders.lotCostMinor(aggressor, priceTicks), lots);
            if (lots < wantedLots)
            {
                stopReason = CancelReason.BALANCE_EXHAUSTED;
            }
        }
        if (allowance.isLimited())
        {
            final int allowedLots = allowance.lots(priceTicks * instrument.tickLotMinor(), lots);
            if (allowedLots < lots)
            {
                stopReason = CancelReason.DAY_LIMIT;
            }
            lots = allowedLots;
        }
        return lots;
    }

    @Override
    public void onExecution(final int restingOrder, final long priceTicks, final int lots)
    {
        if (isDecrement)
        {
            openOrders.decrement(resting, lots);
            openOrders.decrement(aggressor, lots);
        }
        else
        {
            final long worthMinor = priceTicks * instrument.tickLotMinor() * lots;
            allowance.spend(worthMinor);
            tradedMinor = Exposures.sum(tradedMinor, worthMinor);
            trades.onContinuous(aggressor, resting, priceTicks, lots);
        }
        if (0 == resting.leavesQty())
        {
            openOrders.delist(resting, CancelReason.NONE);
        }
        if (!isDecrement)
        {
            triggeredStops.onTrade(instrument, priceTicks);
        }
        if (resting.leavesQty() > 0 && 0 == venue.pool().leavesLots(restingOrder))
        {
            // An iceberg has lost what it showed. Its next peak goes to the end of the queue.
            openOrders.rest(resting);
        }
    }

    /** Continuous trading begins. The stop orders trade whose price was reached meanwhile. */
    void resumeStops(final Instrument resumed)
    {
        instrument = resumed;
        stopReason = CancelReason.NONE;
        if (0 != resumed.trading().lastTicks)
        {
            triggeredStops.addReached(resumed, resumed.trading().lastTicks);
        }
        tradeTriggeredStops();
    }

    private void tradeTriggeredStops()
    {
        while (CancelReason.VOLATILITY_PAUSE != stopReason)
        {
            final int slot = triggeredStops.poll();
            if (Orders.NIL == slot)
            {
                return;
            }
            roomMinor = triggered.take(slot).stopRoomMinor();
            openOrders.trigger(triggered);
            trade(triggered);
        }
        pauseTrading();
    }

    // A trade would have left the dynamic price band. The stops that have not had their turn wait again.
    private void pauseTrading()
    {
        for (int slot = triggeredStops.poll(); Orders.NIL != slot; slot = triggeredStops.poll())
        {
            parkAgain(slot);
        }
        pauses.onPauseDue(instrument);
    }

    private void parkAgain(final int slot)
    {
        final Orders orders = venue.orders();
        if (Orders.PLACE_BOOK == orders.place(slot))
        {
            instrument.trading().watched().add(slot);
        }
        else if (orders.isWatched(slot) ||
            OpenOrders.canAwaitStop(orders.awaitsRise(slot), orders.stopTicks(slot), instrument))
        {
            openOrders.put(triggered.take(slot), Orders.PLACE_STOPS, orders.leavesQty(slot));
        }
        else
        {
            openOrders.end(slot, ExecType.CANCELED, CancelReason.NO_ROOM);
        }
    }
}
