package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;

/**
 * Decides what becomes of an order that was accepted, replaced or triggered. In a {@link Match}, this <i>aggressor</i>
 * trades with the orders that rest in the book, each time at the resting order's price. Its remainder then rests too,
 * or is cancelled. The stop orders that its trades trigger follow, one after the other.
 */
final class Matcher
{
    private final Venue venue;
    private final OpenOrders openOrders;
    private final FillCheck fillCheck;
    private final Match match;
    private final TriggeredStops triggeredStops;
    private final PausedStops pausedStops;
    private final Order triggered;
    // Set once, after construction, as the phases and the matcher need each other.
    Trading.Pauses pauses;

    Matcher(
        final Venue venue, final OpenOrders openOrders, final Trades trades, final FillCheck fillCheck,
        final MassCancels massCancels)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.fillCheck = fillCheck;
        triggeredStops = new TriggeredStops(venue, massCancels);
        match = new Match(venue, openOrders, trades, massCancels, triggeredStops);
        pausedStops = new PausedStops(venue);
        triggered = new Order(venue);
    }

    /**
     * Trades, rests or parks an order that is committed and in no book. Emits its trades and its place in the book.
     *
     * @param isWithinDayLimits whether the order is known to fit the day's notional limits if it rests without trading.
     */
    void enter(final Order order, final boolean isWithinDayLimits)
    {
        final boolean needsNoParking = order.isPlain && order.instrument.trading().isContinuous();
        if (needsNoParking && isWithinDayLimits && restsWithoutTrading(order))
        {
            openOrders.rest(order);
            return;
        }
        // Read first, as a triggered stop binds another worth.
        final long guaranteedMinor = isWithinDayLimits ? order.boundMinor : order.guaranteedMinor();
        if (needsNoParking || !parkOrTrigger(order))
        {
            tradeWithTriggeredStops(order, guaranteedMinor);
        }
    }

    private static boolean restsWithoutTrading(final Order order)
    {
        final OrderBook book = order.instrument.book();
        return !book.wouldMatch(order.side(), order.priceTicks) && OrderFlags.mayRest(order.flags) &&
            book.canRest(order.side(), order.priceTicks);
    }

    /** Enters a bracket's reserved exit. Like an order that rests already, the exit stays if a limit was lowered. */
    void enterExit(final Order exit)
    {
        if (exit.instrument.trading().isContinuous() && !venue.mayMatch())
        {
            pauses.onPauseDue(exit.instrument);
        }
        final long guaranteedMinor = exit.guaranteedMinor();
        if (parkOrTrigger(exit))
        {
            return;
        }
        if (exit.is(OrderFlags.TRIGGERED) || exit.instrument.book().wouldMatch(exit.side(), exit.priceTicks))
        {
            tradeWithTriggeredStops(exit, guaranteedMinor);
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
        final Instrument instrument = order.instrument;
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

    private void tradeWithTriggeredStops(final Order order, final long guaranteedMinor)
    {
        if (CancelReason.VOLATILITY_PAUSE == trade(order, guaranteedMinor))
        {
            pauseTrading(order.instrument);
        }
        else
        {
            tradeTriggeredStops(order.instrument);
        }
    }

    // Gives the reason why the order has traded no further, as Match.run does.
    private CancelReason trade(final Order order, final long guaranteedMinor)
    {
        final CancelReason unfillable = reasonNotToTrade(order, guaranteedMinor);
        if (CancelReason.NONE != unfillable)
        {
            openOrders.end(order, ExecType.CANCELED, unfillable);
            return unfillable;
        }
        final CancelReason endReason = match.run(order, guaranteedMinor);
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
            return endReason;
        }
        final CancelReason reason = reasonToCancelRemainder(order, endReason);
        if (CancelReason.NONE == reason || CancelReason.VOLATILITY_PAUSE == reason && limitForPause(order))
        {
            order.noteTraded(match.tradedMinor());
            openOrders.rest(order);
        }
        else
        {
            openOrders.end(order, ExecType.CANCELED, reason);
        }
        return endReason;
    }

    // Fill-or-kill and a minimum quantity ask for so many lots at once, or for no trade at all.
    private CancelReason reasonNotToTrade(final Order order, final long guaranteedMinor)
    {
        if (OrderFlags.isFillOrKill(order.flags))
        {
            return wouldTrade(order, order.leavesQty(), guaranteedMinor) ?
                CancelReason.NONE : CancelReason.FOK_UNFILLABLE;
        }
        // A minimum quantity binds only until the order's first trade.
        if (order.is(OrderFlags.HAS_RARE_TERMS) && 0 == order.cumQty)
        {
            final int minLots = venue.orders().minQty(order.slot);
            return wouldTrade(order, minLots, guaranteedMinor) ? CancelReason.NONE : CancelReason.MIN_QTY_UNFILLABLE;
        }
        return CancelReason.NONE;
    }

    private boolean wouldTrade(final Order order, final int lots, final long guaranteedMinor)
    {
        return 0 == lots || fillCheck.wouldTrade(order, lots, guaranteedMinor);
    }

    // NONE if the remainder is to rest.
    private CancelReason reasonToCancelRemainder(final Order order, final CancelReason endReason)
    {
        final boolean mayRest = OrderFlags.mayRest(order.flags);
        // An order that has paused trading may rest, and takes part in the auction that follows.
        final boolean restsInPause = mayRest && CancelReason.VOLATILITY_PAUSE == endReason;
        if (CancelReason.NONE != endReason && !restsInPause)
        {
            return endReason;
        }
        if (restsInPause && !match.allowance.covers(order.boundMinor) &&
            venue.behaviour().has(Feature.WORTH_LIMITS))
        {
            return CancelReason.DAY_LIMIT;
        }
        if (!mayRest)
        {
            return OrderFlags.isMarket(order.flags) ? CancelReason.MARKET_REMAINDER : CancelReason.IOC_REMAINDER;
        }
        // Only the static band has kept the order from trading on, and it must not cross the book.
        if (!restsInPause && order.instrument.book().wouldMatch(order.side(), order.priceTicks))
        {
            return CancelReason.VOLATILITY_PAUSE;
        }
        return order.instrument.book().canRest(order.side(), order.priceTicks) ?
            CancelReason.NONE : CancelReason.NO_ROOM;
    }

    // A stop order without a limit needs a limit to join the pause's auction. Gives whether it has got one.
    private boolean limitForPause(final Order order)
    {
        final long limitTicks = pausedStops.limitTicks(order, match.pauseTicks(), match.allowance);
        if (0 != limitTicks)
        {
            openOrders.changeTerms(order, limitTicks, order.orderQty, order.feeRate);
        }
        return 0 != limitTicks;
    }

    /** Continuous trading begins. The stop orders trade whose price was reached meanwhile. */
    void resumeStops(final Instrument instrument)
    {
        if (0 != instrument.trading().lastTicks)
        {
            triggeredStops.addReached(instrument, instrument.trading().lastTicks);
        }
        tradeTriggeredStops(instrument);
    }

    private void tradeTriggeredStops(final Instrument instrument)
    {
        for (int slot = triggeredStops.poll(); Orders.NIL != slot; slot = triggeredStops.poll())
        {
            final long guaranteedMinor = triggered.take(slot).guaranteedMinor();
            openOrders.trigger(triggered);
            if (CancelReason.VOLATILITY_PAUSE == trade(triggered, guaranteedMinor))
            {
                pauseTrading(instrument);
                return;
            }
        }
    }

    // A trade would have left the dynamic price band. The stop orders that have not had their turn wait again.
    private void pauseTrading(final Instrument instrument)
    {
        for (int slot = triggeredStops.poll(); Orders.NIL != slot; slot = triggeredStops.poll())
        {
            parkAgain(instrument, slot);
        }
        pauses.onPauseDue(instrument);
    }

    private void parkAgain(final Instrument instrument, final int slot)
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
