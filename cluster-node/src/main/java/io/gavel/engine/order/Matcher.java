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
    private final ReadAhead ahead;
    // Set once, by who takes instruments from phase to phase.
    Trading.Pauses pauses;
    // The order that trades.
    private Instrument instrument;
    private int aggressor;
    private SelfTradePrevention prevention;
    private boolean isDecrement;
    // Stop orders whose price was reached, in the order of the trades and, for one trade, in that of their entry.
    private int[] queue = new int[64];
    private int head;
    private int tail;
    // Why it trades no further, or not at all, though the book has more; NONE where nothing stopped it.
    private CancelReason stop = CancelReason.NONE;

    Matcher(final Venue venue, final OpenOrders openOrders, final Trades trades, final FillCheck fillCheck)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.trades = trades;
        this.fillCheck = fillCheck;
        allowance = new DayAllowance(venue);
        ahead = new ReadAhead(venue);
    }

    /** Puts an order, committed and in no book, where it belongs in its instrument's phase. Emits what comes of it. */
    void enter(final int slot, final Instrument entered)
    {
        final Orders orders = venue.orders();
        final TradingState trading = entered.trading();
        final boolean isUntriggered = orders.isStop(slot) && !orders.isTriggered(slot);
        final boolean isReached = isUntriggered && trading.isContinuous() &&
            OpenOrders.isReached(orders.awaitsRise(slot), orders.stopTicks(slot), entered);
        instrument = entered;
        if (TimeInForce.AT_THE_CLOSE == orders.timeInForce(slot) && TradingPhase.CLOSING_AUCTION != trading.phase())
        {
            openOrders.put(slot, entered, Orders.PLACE_AT_CLOSE, orders.leavesQty(slot));
        }
        else if (isUntriggered && !isReached && !orders.isOneCancelsOther(slot))
        {
            openOrders.put(slot, entered, Orders.PLACE_STOPS, orders.leavesQty(slot));
        }
        else if (!trading.isContinuous())
        {
            openOrders.rest(slot, entered);
        }
        else
        {
            if (isReached)
            {
                openOrders.trigger(slot, entered);
            }
            trade(slot);
            runTriggered();
        }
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
            openOrders.trigger(slot, instrument);
            trade(slot);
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
            openOrders.watch(slot, instrument);
        }
        else if (orders.isWatched(slot) ||
            OpenOrders.canAwaitStop(orders.awaitsRise(slot), orders.stopTicks(slot), instrument))
        {
            openOrders.put(slot, instrument, Orders.PLACE_STOPS, orders.leavesQty(slot));
        }
        else
        {
            openOrders.end(slot, ExecType.CANCELED, CancelReason.NO_ROOM);
        }
    }

    private void trade(final int slot)
    {
        aggressor = slot;
        prevention = venue.orders().prevention(slot);
        stop = unfillable();
        if (CancelReason.NONE == stop)
        {
            match();
        }
        final boolean isFilled = 0 == venue.orders().leavesQty(slot);
        final CancelReason reason = isFilled ? CancelReason.NONE : reasonToCancelRest();
        if (isFilled)
        {
            openOrders.free(slot, instrument);
        }
        else if (CancelReason.NONE == reason)
        {
            openOrders.rest(slot, instrument);
        }
        else
        {
            openOrders.end(slot, ExecType.CANCELED, reason);
        }
    }

    private CancelReason unfillable()
    {
        final Orders orders = venue.orders();
        final boolean isFillOrKill = TimeInForce.FOK == orders.timeInForce(aggressor);
        // Of an order that has traded the condition is fulfilled.
        final int minQty = isFillOrKill ? orders.leavesQty(aggressor) :
            0 == orders.cumQty(aggressor) ? orders.minQty(aggressor) : 0;
        return 0 == minQty || fillCheck.wouldTrade(aggressor, instrument, minQty) ? CancelReason.NONE :
            isFillOrKill ? CancelReason.FOK_UNFILLABLE : CancelReason.MIN_QTY_UNFILLABLE;
    }

    private void match()
    {
        final Orders orders = venue.orders();
        openOrders.begin(allowance, aggressor, instrument);
        final int left = instrument.book().match(
            orders.side(aggressor), openOrders.limitTicks(aggressor), orders.leavesQty(aggressor), this);
        if (left != orders.leavesQty(aggressor))
        {
            throw new InvariantViolation("order " + venue.pool().orderId(aggressor) + ": the match left " + left +
                " lots, the order has " + orders.leavesQty(aggressor));
        }
        // What rests could trade at its limit: it must fit beside what has traded.
        if (CancelReason.NONE == stop && !allowance.hasRoomFor(openOrders.openMinor(aggressor, instrument)))
        {
            stop = CancelReason.DAY_LIMIT;
        }
    }

    private CancelReason reasonToCancelRest()
    {
        final Orders orders = venue.orders();
        final boolean mayRest = orders.mayRest(aggressor);
        if (CancelReason.NONE != stop && !(mayRest && CancelReason.VOLATILITY_PAUSE == stop))
        {
            return stop;
        }
        return !mayRest ?
            orders.isMarket(aggressor) ? CancelReason.MARKET_REMAINDER : CancelReason.IOC_REMAINDER :
            instrument.book().canRest(orders.side(aggressor), orders.priceTicks(aggressor)) ?
            CancelReason.NONE : CancelReason.NO_ROOM;
    }

    @Override
    public int decide(final int restingOrder, final long priceTicks, final int lots)
    {
        ahead.tradedOrder(restingOrder);
        isDecrement = false;
        if (CancelReason.SELF_TRADE == stop)
        {
            return 0;
        }
        if (instrument.trading().collar.isBeyondDynamicBand(priceTicks, instrument.trading().lastTicks))
        {
            stop = CancelReason.VOLATILITY_PAUSE;
            return 0;
        }
        return SelfTradePrevention.NONE != prevention && venue.orders().isOwn(aggressor, restingOrder) ?
            preventSelfTrade(restingOrder, lots) : affordableLots(priceTicks, lots);
    }

    private int preventSelfTrade(final int restingOrder, final int lots)
    {
        isDecrement = SelfTradePrevention.DECREMENT_AND_CANCEL == prevention;
        stop = isDecrement || SelfTradePrevention.CANCEL_RESTING == prevention ? stop : CancelReason.SELF_TRADE;
        if (isDecrement || SelfTradePrevention.CANCEL_AGGRESSOR == prevention)
        {
            return isDecrement ? lots : 0;
        }
        openOrders.end(restingOrder, ExecType.CANCELED, CancelReason.SELF_TRADE);
        return MatchListener.TAKEN_OUT;
    }

    private int affordableLots(final long priceTicks, final int lots)
    {
        final Orders orders = venue.orders();
        int affordable = lots;
        if (0 == orders.priceTicks(aggressor) && Side.BUY == orders.side(aggressor))
        {
            affordable = (int)Math.min(lots, venue.accounts().balances().available(orders.quoteRow(aggressor)) /
                openOrders.lotCostMinor(aggressor, instrument, priceTicks));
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
            openOrders.decrement(restingOrder, instrument, lots);
            openOrders.decrement(aggressor, instrument, lots);
        }
        else
        {
            allowance.spend(priceTicks * instrument.tickLotMinor() * lots);
            trades.onContinuous(aggressor, restingOrder, instrument, priceTicks, lots);
        }
        if (0 == venue.orders().leavesQty(restingOrder))
        {
            openOrders.delist(restingOrder, instrument, CancelReason.NONE);
        }
        if (!isDecrement)
        {
            onTrade(priceTicks);
        }
        if (0 == venue.pool().leavesLots(restingOrder) && venue.orders().leavesQty(restingOrder) > 0)
        {
            // The next peak of an iceberg.
            openOrders.rest(restingOrder, instrument);
        }
    }

    // Stop prices that trail follow, and what waited for the price goes to the end of the queue.
    private void onTrade(final long priceTicks)
    {
        final int from = tail;
        enqueueReached(priceTicks);
        if (instrument.trading().watched().isNews(priceTicks))
        {
            follow(instrument.trading().watched(), priceTicks);
            enqueueWatched(priceTicks);
        }
        sort(from);
    }

    /** An auction traded: stop prices that trail follow, and what is reached waits for continuous trading. */
    void onAuction(final Instrument traded, final long priceTicks)
    {
        follow(traded.trading().watched(), priceTicks);
        traded.trading().watched().forgetPrice();
    }

    private void follow(final WatchedOrders watched, final long priceTicks)
    {
        for (int i = 0; i < watched.count(); i++)
        {
            final long stopTicks = watched.follow(i, priceTicks);
            if (0 != stopTicks)
            {
                venue.orders().stopTicks(watched.slot(i), stopTicks);
            }
        }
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
        for (int i = watched.count() - 1; i >= 0; i--)
        {
            if (watched.isReached(i, priceTicks))
            {
                final int slot = watched.slot(i);
                watched.removeAt(i);
                if (Orders.PLACE_STOPS == venue.orders().place(slot))
                {
                    venue.orders().place(slot, Orders.PLACE_NONE);
                }
                enqueue(slot);
            }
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

    // The next triggered order that is still open; NIL where there is none.
    private int poll()
    {
        while (head < tail)
        {
            final int slot = queue[head++];
            // One that rested may have filled meanwhile. No slot is given out again before the queue is empty.
            if (venue.orders().isListed(slot))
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
