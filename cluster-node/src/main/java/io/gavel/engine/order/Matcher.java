package io.gavel.engine.order;

import io.gavel.engine.InvariantViolation;
import io.gavel.engine.Venue;
import io.gavel.engine.book.MatchListener;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.risk.DayAllowance;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import java.util.Arrays;

/**
 * What becomes of an order once it is accepted, replaced or triggered: it waits, rests, or trades with the book, each
 * time at the resting order's price, and then rests or is cancelled; and the stop orders that its trades trigger do the
 * same, one after the other.
 */
final class Matcher implements MatchListener
{
    private final Venue venue;
    private final OpenOrders openOrders;
    private final Trades trades;
    private final FillCheck fillCheck;
    private final DayAllowance allowance;
    private final MassCancels massCancels;
    private final ReadAhead ahead;
    private final Order resting;
    private final Order triggered;
    // Set once, by who takes instruments from phase to phase.
    Trading.Pauses pauses;
    // The order that trades.
    private Order aggressor;
    private Instrument instrument;
    private boolean isDecrement;
    // Whether it may meet barred orders, or has met one of its own. A plain trade tests only this.
    private boolean isHindered;
    private int barred;
    // Stop orders whose price was reached, in the order of the trades and, for one trade, in that of their entry.
    private int[] queue = new int[64];
    private int head;
    private int tail;
    // Why it trades no further, or not at all, though the book has more; NONE where nothing stopped it.
    private CancelReason stop = CancelReason.NONE;

    Matcher(final Venue venue, final OpenOrders openOrders, final Trades trades, final FillCheck fillCheck,
        final MassCancels massCancels)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.trades = trades;
        this.fillCheck = fillCheck;
        allowance = new DayAllowance(venue);
        this.massCancels = massCancels;
        ahead = new ReadAhead(venue);
        resting = new Order(venue);
        triggered = new Order(venue);
    }

    /**
     * Puts an order, committed and in no book, where it belongs in its instrument's phase. Emits what comes of it.
     *
     * @param isWithinDayLimits whether it is known to fit the day's notional limits if it rests without trading.
     */
    void enter(final Order order, final boolean isWithinDayLimits)
    {
        final boolean isUsual = order.isPlain && order.instrument.trading().isContinuous();
        final OrderBook book = order.instrument.book();
        if (isUsual && isWithinDayLimits && !book.wouldMatch(order.side(), order.priceTicks) &&
            OrderFlags.mayRest(order.flags) && book.canRest(order.side(), order.priceTicks))
        {
            // Nothing below would have anything to do.
            openOrders.rest(order);
            return;
        }
        instrument = order.instrument;
        if (isUsual || !putAside(order))
        {
            trade(order);
            runTriggered();
        }
    }

    /** The same for a reserved exit. Like an order that rests already, it stays if a limit was lowered meanwhile. */
    void enterExit(final Order exit)
    {
        instrument = exit.instrument;
        if ((venue.shards().isRestored() || venue.shards().isBehind()) && instrument.trading().isContinuous() &&
            venue.behaviour().has(Feature.CONTROLLED_MATCHING))
        {
            pauses.onPauseDue(instrument);
        }
        if (putAside(exit))
        {
            return;
        }
        if (exit.is(OrderFlags.TRIGGERED) || instrument.book().wouldMatch(exit.side(), exit.priceTicks))
        {
            trade(exit);
            runTriggered();
        }
        else
        {
            openOrders.rest(exit);
        }
    }

    // Has an order wait that may not trade now, and triggers a stop order that may. False where it trades.
    private boolean putAside(final Order order)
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
        }
        else if (isUntriggered && !isReached && !orders.isOneCancelsOther(slot))
        {
            openOrders.put(order, Orders.PLACE_STOPS, order.leavesQty());
        }
        else if (!trading.isContinuous())
        {
            openOrders.rest(order);
        }
        else
        {
            if (isReached)
            {
                openOrders.trigger(order);
            }
            return false;
        }
        return true;
    }

    /** Continuous trading begins: stop orders whose price was reached meanwhile are triggered. */
    void resumeStops(final Instrument resumed)
    {
        final long lastTicks = resumed.trading().lastTicks;
        instrument = resumed;
        stop = CancelReason.NONE;
        if (0 != lastTicks)
        {
            enqueueReached(lastTicks);
            enqueueWatched(lastTicks);
            sort(0);
        }
        runTriggered();
    }

    // Where the dynamic band stops the trading, what is in the queue waits again, and the instrument is paused.
    private void runTriggered()
    {
        int slot = Orders.NIL;
        while (CancelReason.VOLATILITY_PAUSE != stop && Orders.NIL != (slot = poll()))
        {
            openOrders.trigger(triggered.take(slot));
            trade(triggered);
        }
        if (CancelReason.VOLATILITY_PAUSE == stop)
        {
            while (Orders.NIL != (slot = poll()))
            {
                putBack(slot);
            }
            pauses.onPauseDue(instrument);
        }
    }

    private void putBack(final int slot)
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

    private void trade(final Order order)
    {
        aggressor = order;
        stop = unfillable(order);
        if (CancelReason.NONE == stop)
        {
            match(order);
        }
        if (0 == order.leavesQty())
        {
            openOrders.free(order);
            return;
        }
        final CancelReason reason = reasonToCancelRest(order);
        if (CancelReason.NONE == reason)
        {
            openOrders.rest(order);
        }
        else
        {
            openOrders.end(order, ExecType.CANCELED, reason);
        }
    }

    private CancelReason unfillable(final Order order)
    {
        final boolean isFillOrKill = OrderFlags.isFillOrKill(order.flags);
        // Of an order that has traded the condition is fulfilled.
        final int minQty = isFillOrKill ? order.leavesQty() :
            order.is(OrderFlags.HAS_RARE_TERMS) && 0 == order.cumQty ? venue.orders().minQty(order.slot) : 0;
        return 0 == minQty || fillCheck.wouldTrade(order, minQty) ? CancelReason.NONE :
            isFillOrKill ? CancelReason.FOK_UNFILLABLE : CancelReason.MIN_QTY_UNFILLABLE;
    }

    private void match(final Order order)
    {
        OpenOrders.begin(allowance, order);
        isHindered = massCancels.mayBar();
        barred = 0;
        final int left = order.instrument.book().match(order.side(), order.worstTicks(), order.leavesQty(), this);
        if (left != order.leavesQty())
        {
            throw new InvariantViolation("order " + order.orderId + ": the match left " + left +
                " lots, the order has " + order.leavesQty());
        }
        // What rests could trade at its limit: it must fit beside what has traded.
        if (CancelReason.NONE == stop && !allowance.hasRoomFor(order.boundMinor))
        {
            stop = CancelReason.DAY_LIMIT;
        }
    }

    private CancelReason reasonToCancelRest(final Order order)
    {
        final boolean mayRest = OrderFlags.mayRest(order.flags);
        if (CancelReason.NONE != stop && !(mayRest && CancelReason.VOLATILITY_PAUSE == stop))
        {
            return stop;
        }
        if (CancelReason.VOLATILITY_PAUSE == stop && !allowance.hasRoomFor(order.boundMinor) &&
            venue.behaviour().has(Feature.WORTH_LIMITS))
        {
            return CancelReason.DAY_LIMIT;
        }
        return !mayRest ?
            OrderFlags.isMarket(order.flags) ? CancelReason.MARKET_REMAINDER : CancelReason.IOC_REMAINDER :
            order.instrument.book().canRest(order.side(), order.priceTicks) ? CancelReason.NONE : CancelReason.NO_ROOM;
    }

    @Override
    public int decide(final int restingOrder, final long priceTicks, final int lots)
    {
        resting.takeRecord(restingOrder);
        if (ahead.isWorthwhile())
        {
            ahead.tradedOrder(resting);
        }
        resting.takeRest();
        isDecrement = false;
        if (isHindered && (CancelReason.SELF_TRADE == stop || massCancels.isBarred(restingOrder)))
        {
            stop = CancelReason.NONE == stop && ++barred > MassCancels.CANCELS_PER_SLICE ? CancelReason.NO_ROOM : stop;
            return CancelReason.NONE == stop && massCancels.cancelIfBarred(restingOrder) ? MatchListener.TAKEN_OUT : 0;
        }
        if (instrument.trading().collar.isBeyondDynamicBand(priceTicks, instrument.trading().lastTicks))
        {
            stop = CancelReason.VOLATILITY_PAUSE;
            return 0;
        }
        return OrderFlags.preventsSelfTrade(aggressor.flags) && venue.orders().isOwn(aggressor.slot, restingOrder) ?
            preventSelfTrade(lots) : affordableLots(priceTicks, lots);
    }

    private int preventSelfTrade(final int lots)
    {
        final SelfTradePrevention prevention = OrderFlags.prevention(aggressor.flags);
        isHindered = true;
        isDecrement = SelfTradePrevention.DECREMENT_AND_CANCEL == prevention;
        stop = isDecrement || SelfTradePrevention.CANCEL_RESTING == prevention ? stop : CancelReason.SELF_TRADE;
        if (isDecrement || SelfTradePrevention.CANCEL_AGGRESSOR == prevention)
        {
            return isDecrement ? lots : 0;
        }
        openOrders.end(resting, ExecType.CANCELED, CancelReason.SELF_TRADE);
        return MatchListener.TAKEN_OUT;
    }

    private int affordableLots(final long priceTicks, final int lots)
    {
        int affordable = lots;
        if (aggressor.paysAsItTrades())
        {
            affordable = OpenOrders.lotsPaidFor(venue.accounts().balances().available(aggressor.quoteRow),
                openOrders.lotCostMinor(aggressor, priceTicks), lots);
            stop = affordable < lots ? CancelReason.BALANCE_EXHAUSTED : stop;
        }
        if (allowance.isLimited())
        {
            final int allowed = allowance.lots(priceTicks * instrument.tickLotMinor(), affordable);
            stop = allowed < affordable ? CancelReason.DAY_LIMIT : stop;
            affordable = allowed;
        }
        return affordable;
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
            allowance.spend(priceTicks * instrument.tickLotMinor() * lots);
            trades.onContinuous(aggressor, resting, priceTicks, lots);
        }
        if (0 == resting.leavesQty())
        {
            openOrders.delist(resting, CancelReason.NONE);
        }
        if (!isDecrement)
        {
            onTrade(priceTicks);
        }
        if (resting.leavesQty() > 0 && 0 == venue.pool().leavesLots(restingOrder))
        {
            // The next peak of an iceberg.
            openOrders.rest(resting);
        }
    }

    // Stop prices that trail follow, and what waited for the price goes to the end of the queue.
    private void onTrade(final long priceTicks)
    {
        final int from = tail;
        if (!instrument.trading().stops().isEmpty())
        {
            enqueueReached(priceTicks);
        }
        if (instrument.trading().watched().count() > 0)
        {
            instrument.trading().watched().follow(priceTicks);
            enqueueWatched(priceTicks);
        }
        sort(from);
    }

    /** An auction traded: stop prices that trail follow, and what is reached waits for continuous trading. */
    void onAuction(final Instrument traded, final long priceTicks)
    {
        traded.trading().watched().follow(priceTicks);
    }

    private void enqueueReached(final long priceTicks)
    {
        final OrderBook stops = instrument.trading().stops();
        for (final Side treeSide : Orders.SIDES)
        {
            long best = stops.bestPriceTicks(treeSide);
            while (0 != best && (Side.SELL == treeSide ? best <= priceTicks : best >= priceTicks))
            {
                final int slot = stops.first(treeSide);
                stops.unlink(slot);
                venue.orders().place(slot, Orders.PLACE_NONE);
                enqueue(slot);
                best = stops.bestPriceTicks(treeSide);
            }
        }
    }

    // One of the book stays there until its turn comes: the match may be under way on its side.
    private void enqueueWatched(final long priceTicks)
    {
        final WatchedOrders watched = instrument.trading().watched();
        while (watched.isAnyReached(priceTicks))
        {
            final int slot = watched.pollReached(priceTicks);
            if (Orders.PLACE_STOPS == venue.orders().place(slot))
            {
                venue.orders().place(slot, Orders.PLACE_NONE);
            }
            enqueue(slot);
        }
    }

    private void enqueue(final int slot)
    {
        if (tail == queue.length)
        {
            queue = Arrays.copyOf(queue, tail * 2);
        }
        queue[tail++] = slot;
    }

    // The next triggered order that is still open and may trade; NIL where there is none.
    private int poll()
    {
        while (head < tail)
        {
            final int slot = queue[head++];
            // One that rested may have filled meanwhile. No slot is given out again before the queue is empty.
            if (venue.orders().isListed(slot) && !massCancels.cancelIfBarred(slot))
            {
                return slot;
            }
        }
        head = 0;
        tail = 0;
        return Orders.NIL;
    }

    // By entry, as a heap: bounded, in place, and no two orders have the same entry sequence.
    private void sort(final int from)
    {
        for (int start = (tail - from) / 2 - 1; start >= 0; start--)
        {
            sink(from, start, tail - from, queue[from + start]);
        }
        for (int end = tail - from - 1; end > 0; end--)
        {
            final int slot = queue[from + end];
            queue[from + end] = queue[from];
            sink(from, 0, end, slot);
        }
    }

    private void sink(final int from, final int start, final int count, final int slot)
    {
        int at = start;
        for (int child = 2 * at + 1; child < count; child = 2 * at + 1)
        {
            child += child + 1 < count && isBefore(queue[from + child], queue[from + child + 1]) ? 1 : 0;
            if (isBefore(queue[from + child], slot))
            {
                break;
            }
            queue[from + at] = queue[from + child];
            at = child;
        }
        queue[from + at] = slot;
    }

    private boolean isBefore(final int slot, final int other)
    {
        return venue.orders().entrySeq(slot) < venue.orders().entrySeq(other);
    }
}
