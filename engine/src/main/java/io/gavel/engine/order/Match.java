package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.MatchListener;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.SelfTradePrevention;

/**
 * One aggressor's way through the other side of its book. {@link OrderBook#match} walks the resting orders by price
 * and time. For each one it calls {@link #decide}, and then {@link #onExecution} if lots are to trade. The fields are
 * what the match has to remember between those calls, and {@link #run} begins them anew.
 */
final class Match implements MatchListener
{
    /** What the aggressor's risk limits still allow it to trade. */
    final Allowance allowance;

    private final Venue venue;
    private final OpenOrders openOrders;
    private final Trades trades;
    private final MassCancels massCancels;
    private final TriggeredStops triggeredStops;
    private final StaticBand band;
    private final ReadAhead ahead;
    private final Order resting;

    private Order aggressor;
    private Instrument instrument;
    private long tradedMinor;
    // Why the aggressor trades no further, although the book has more. NONE while it may go on.
    private CancelReason endReason;
    private long pauseTicks;
    // Whether self-trade prevention lowers both orders in place of the next trade.
    private boolean isDecrement;
    // Whether a resting order may be barred from trading or beyond the static band, or the aggressor has met an order
    // of its own. All are rare, so a plain trade tests only this flag.
    private boolean isHindered;
    private int barredCount;

    Match(
        final Venue venue, final OpenOrders openOrders, final Trades trades, final MassCancels massCancels,
        final TriggeredStops triggeredStops)
    {
        this.venue = venue;
        this.openOrders = openOrders;
        this.trades = trades;
        this.massCancels = massCancels;
        this.triggeredStops = triggeredStops;
        allowance = new Allowance(venue);
        band = new StaticBand(venue);
        ahead = new ReadAhead(venue);
        resting = new Order(venue);
    }

    /**
     * Trades an order for as long as it may. Emits its trades, and queues the stop orders that those trigger.
     *
     * @param guaranteedMinor the worth that the order may trade whatever its limits are by now.
     * @return why the order's remainder may not go on, or NONE if only its price or the book has ended the match.
     */
    CancelReason run(final Order order, final long guaranteedMinor)
    {
        aggressor = order;
        instrument = order.instrument;
        tradedMinor = order.tradedMinor();
        endReason = CancelReason.NONE;
        order.lookUpAllowance(allowance, guaranteedMinor);
        isHindered = massCancels.mayBar() || band.isBestInTheWay(instrument, OpenOrders.opposite(order.side()));
        barredCount = 0;

        final long limitTicks = band.limitTicks(instrument, order.side(), order.worstTicks());
        final int leftLots = instrument.book().match(order.side(), limitTicks, order.leavesQty(), this);
        if (leftLots != order.leavesQty())
        {
            throw new InvariantViolation("order " + order.orderId + ": the match left " + leftLots +
                " lots, the order has " + order.leavesQty());
        }
        // The remainder could trade at its limit later, so it must fit the limits beside what has traded.
        if (CancelReason.NONE == endReason && !allowance.covers(order.boundMinor))
        {
            return CancelReason.DAY_LIMIT;
        }
        return endReason;
    }

    /** The worth of all the aggressor's trades, also those before this match. */
    long tradedMinor()
    {
        return tradedMinor;
    }

    /** After VOLATILITY_PAUSE: the price of the trade that would have left the dynamic band. */
    long pauseTicks()
    {
        return pauseTicks;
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
        if (isHindered && (CancelReason.SELF_TRADE == endReason || isBarred(restingOrder, priceTicks)))
        {
            return cancelBarredOrder(restingOrder);
        }
        if (instrument.trading().collar.isBeyondDynamicBand(priceTicks, instrument.trading().lastTicks))
        {
            endReason = CancelReason.VOLATILITY_PAUSE;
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

    // A kill switch cancels orders in slices. An order that the slices have not reached yet is cancelled here instead
    // of trading, and so is an order beyond the static band. A match does at most one slice of that work, and none
    // once it has a reason to end.
    private int cancelBarredOrder(final int restingOrder)
    {
        if (CancelReason.NONE != endReason)
        {
            return 0;
        }
        if (++barredCount > MassCancels.CANCELS_PER_SLICE)
        {
            endReason = CancelReason.NO_ROOM;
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
            endReason = CancelReason.SELF_TRADE;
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
                endReason = CancelReason.BALANCE_EXHAUSTED;
            }
        }
        if (allowance.isLimited())
        {
            final int allowedLots = allowance.lots(priceTicks * instrument.tickLotMinor(), lots);
            if (allowedLots < lots)
            {
                endReason = CancelReason.DAY_LIMIT;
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
}
