package io.gavel.engine.order;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.auction.AuctionPrice;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.Indicatives;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.*;
import java.util.Arrays;

/**
 * What trades: the commands on orders, the orders that are open, and the auctions, in which those that were collected
 * trade at one price.
 */
public final class Trading
{
    public final OrderEntry orderEntry;
    public final Cancels cancels;
    public final Replaces replaces;
    public final BracketExits exits;
    public final Refusals refusals;
    public final OpenOrders openOrders;
    private final Venue venue;
    private final EventEncoder events;
    private final MassCancels massCancels;
    private final Matcher matcher;
    private final Trades trades;
    private final Order buy;
    private final Order sell;
    private final AuctionLimits buyLimits;
    private final AuctionLimits sellLimits;
    private final StaticBand band;
    private final AuctionPrice price = new AuctionPrice();
    // The bids of the crossed part, best first.
    private long[] bidTicks = new long[64];
    private long[] bidLots = new long[64];

    /** Takes instruments whose trading has to pause. On a restored shard the pause is a halt. */
    public interface Pauses
    {
        void onPauseDue(Instrument instrument);
    }

    /** Trading over a venue; the indicatives learn which auctions' prices may have changed. */
    public Trading(
        final Venue venue, final EngineOutput output, final EventEncoder events, final ReportEncoder reports,
        final Indicatives indicatives)
    {
        this.venue = venue;
        this.events = events;
        openOrders = new OpenOrders(venue, output, events, reports, indicatives);
        massCancels = new MassCancels(venue, output, openOrders);
        trades = new Trades(venue, events, reports, openOrders);
        final FillCheck fillCheck = new FillCheck(venue, openOrders, massCancels);
        matcher = new Matcher(venue, openOrders, trades, fillCheck, massCancels);
        orderEntry = new OrderEntry(venue, reports, openOrders, matcher, fillCheck);
        cancels = new Cancels(venue, reports, openOrders, massCancels);
        replaces = new Replaces(venue, reports, openOrders, matcher, fillCheck);
        exits = new BracketExits(venue, reports, openOrders, matcher, fillCheck);
        refusals = new Refusals(venue, events, reports);
        band = new StaticBand(venue);
        buy = new Order(venue);
        sell = new Order(venue);
        buyLimits = new AuctionLimits(venue, buy);
        sellLimits = new AuctionLimits(venue, sell);
    }

    /** Says who pauses instruments. */
    public void pauses(final Pauses listener)
    {
        matcher.pauses = listener;
    }

    public MassCancels massCancels()
    {
        return massCancels;
    }

    /** Continuous trading begins: stop orders whose price was reached meanwhile are triggered. */
    public void resumeStops(final Instrument instrument)
    {
        matcher.resumeStops(instrument);
    }

    /**
     * Finds the price at which an auction of what is in the book would trade: valid until the next call. A buy above
     * the static band, or a sell below it, counts at the band's edge.
     */
    public AuctionPrice auctionPrice(final Instrument instrument)
    {
        price.begin();
        if (isCrossedInBand(instrument))
        {
            addLevels(instrument, bestTicks(instrument, Side.SELL), bestTicks(instrument, Side.BUY));
        }
        price.solve(instrument.trading().referenceTicks());
        return price;
    }

    private boolean isCrossedInBand(final Instrument instrument)
    {
        return instrument.book().isCrossed() && bestTicks(instrument, Side.BUY) >= bestTicks(instrument, Side.SELL);
    }

    private long bestTicks(final Instrument instrument, final Side side)
    {
        return band.limitTicks(instrument, side, instrument.book().bestPriceTicks(side));
    }

    private long askTicks(final Instrument instrument, final int ask)
    {
        return Orders.NIL == ask ? Long.MAX_VALUE :
            band.limitTicks(instrument, Side.SELL, venue.pool().priceTicks(ask));
    }

    private void addLevels(final Instrument instrument, final long lowest, final long highest)
    {
        final OrderBook book = instrument.book();
        int bids = 0;
        int bid = book.first(Side.BUY);
        while (Orders.NIL != bid && venue.pool().priceTicks(bid) >= lowest)
        {
            final long ticks = Math.min(highest, venue.pool().priceTicks(bid));
            if (0 == bids || ticks != bidTicks[bids - 1])
            {
                if (bids == bidTicks.length)
                {
                    bidTicks = Arrays.copyOf(bidTicks, bids * 2);
                    bidLots = Arrays.copyOf(bidLots, bids * 2);
                }
                bidTicks[bids] = ticks;
                bidLots[bids++] = 0;
            }
            bidLots[bids - 1] += venue.orders().leavesQty(bid);
            bid = book.next(bid);
        }
        int ask = book.first(Side.SELL);
        while (bids > 0 || askTicks(instrument, ask) <= highest)
        {
            final long askTicks = askTicks(instrument, ask);
            final long ticks = bids > 0 ? Math.min(askTicks, bidTicks[bids - 1]) : askTicks;
            long sellLots = 0;
            while (askTicks(instrument, ask) == ticks)
            {
                sellLots += venue.orders().leavesQty(ask);
                ask = book.next(ask);
            }
            final boolean isBid = bids > 0 && bidTicks[bids - 1] == ticks;
            price.add(ticks, isBid ? bidLots[--bids] : 0, sellLots);
        }
    }

    /**
     * Trades what was collected. Emits AuctionExecuted and both reports for each trade, and AuctionUncrossed. Where
     * orders at their day's limit made way, others may cross that the price had left out: they trade in another round.
     */
    public void uncross(final Instrument instrument, final TradingPhase phase)
    {
        // Before the price is found, so that they don't move it.
        for (final Side side : Orders.SIDES)
        {
            int slot = massCancels.mayBar() ? instrument.book().first(side) : Orders.NIL;
            while (Orders.NIL != slot && instrument.book().wouldMatch(side, venue.pool().priceTicks(slot)))
            {
                final int next = instrument.book().next(slot);
                massCancels.cancelIfBarred(slot);
                slot = next;
            }
        }
        do
        {
            // Each round of a crossed book trades, or takes an order out.
            final AuctionPrice solved = auctionPrice(instrument);
            final long priceTicks = solved.priceTicks();
            final long volumeLots = 0 == priceTicks ? 0 : trade(instrument, priceTicks, solved.volumeLots());
            if (0 != volumeLots)
            {
                // Trailing stops follow the price. Those that it reaches wait for continuous trading.
                instrument.trading().watched().follow(priceTicks);
            }
            cancelCrossingOutsideBand(instrument);
            if (0 != priceTicks)
            {
                instrument.trading().referenceTicks(priceTicks);
            }
            events.begin(new AuctionUncrossedEncoder()).priceTicks(priceTicks).volumeLots(volumeLots)
                .surplusLots(0 == priceTicks ? 0 : solved.surplusLots()).instrumentId(instrument.instrumentId())
                .surplusSide(0 == priceTicks ? Side.NULL_VAL : solved.surplusSide()).phase(phase);
        }
        while (instrument.book().isCrossed());
    }

    // What could only trade outside the static band must not leave the book crossed.
    private void cancelCrossingOutsideBand(final Instrument instrument)
    {
        while (instrument.book().isCrossed() && !isCrossedInBand(instrument))
        {
            final Side side = band.isBestInTheWay(instrument, Side.BUY) ? Side.BUY : Side.SELL;
            openOrders.end(instrument.book().first(side), ExecType.CANCELED, CancelReason.VOLATILITY_PAUSE);
        }
    }

    private long trade(final Instrument instrument, final long priceTicks, final long volumeLots)
    {
        final Orders orders = venue.orders();
        final OrderBook book = instrument.book();
        long left = volumeLots;
        while (left > 0)
        {
            final int bid = book.first(Side.BUY);
            final int ask = book.first(Side.SELL);
            if (Orders.NIL == bid || Orders.NIL == ask || venue.pool().priceTicks(bid) < priceTicks ||
                venue.pool().priceTicks(ask) > priceTicks)
            {
                break;
            }
            final int wanted = (int)Math.min(left, Math.min(buy.take(bid).leavesQty(), sell.take(ask).leavesQty()));
            final int buyable = buyLimits.allowedLots(priceTicks, wanted);
            final int lots = sellLimits.allowedLots(priceTicks, buyable);
            if (lots > 0)
            {
                left -= lots;
                trades.onAuction(buy, sell, priceTicks, lots);
                final long worthMinor = priceTicks * instrument.tickLotMinor() * lots;
                endBeyondLimit(buy, buyLimits, worthMinor);
                endBeyondLimit(sell, sellLimits, worthMinor);
            }
            else
            {
                // What is at a limit makes way for the next.
                openOrders.end(0 == buyable ? buy : sell, ExecType.CANCELED, CancelReason.DAY_LIMIT);
            }
        }
        // At most one order a side is filled in part. An iceberg whose peak is gone rests with a new one at the tail.
        for (final Side side : Orders.SIDES)
        {
            final int slot = book.first(side);
            if (Orders.NIL != slot && orders.isPeakGone(slot))
            {
                book.unlink(slot);
                openOrders.rest(of(side).take(slot));
            }
        }
        return volumeLots - left;
    }

    private Order of(final Side side)
    {
        return Side.BUY == side ? buy : sell;
    }

    private void endBeyondLimit(final Order order, final AuctionLimits limits, final long tradeMinor)
    {
        if (order.leavesQty() > 0)
        {
            limits.onTrade(tradeMinor);
            if (!limits.coverRemainder())
            {
                openOrders.end(order, ExecType.CANCELED, CancelReason.DAY_LIMIT);
            }
        }
    }

    /**
     * Cancels what was good for an auction only that is over, and did not trade: buys, best price first, then sells.
     * Orders at the close that still wait for it stay. Gives whether an auction may have ended.
     */
    public boolean cancelLeftovers(final Instrument instrument, final TradingPhase nextPhase)
    {
        final TradingPhase before = instrument.trading().phase();
        // Books are long: one is gone through only where it may have such orders, and their auction may be over.
        final boolean mayHaveSome = instrument.trading().isCollecting() || TradingPhase.HALTED == before;
        final boolean isGoingOn = TradingPhase.HALTED == nextPhase || TradingPhase.VOLATILITY_AUCTION == nextPhase ||
            TradingPhase.PRE_OPEN == before && TradingPhase.OPENING_AUCTION == nextPhase;
        if (!mayHaveSome || isGoingOn)
        {
            return false;
        }
        for (final Side side : Orders.SIDES)
        {
            int next;
            for (int slot = instrument.book().first(side); Orders.NIL != slot; slot = next)
            {
                next = instrument.book().next(slot);
                if (isOver(slot, nextPhase))
                {
                    openOrders.end(slot, ExecType.CANCELED, venue.orders().isMarket(slot) ?
                        CancelReason.MARKET_REMAINDER : CancelReason.AUCTION_ENDED);
                }
            }
        }
        return true;
    }

    private boolean isOver(final int slot, final TradingPhase nextPhase)
    {
        return switch (nextPhase)
        {
            case PRE_OPEN, OPENING_AUCTION -> TimeInForce.AT_THE_CLOSE == venue.orders().timeInForce(slot);
            case CLOSING_AUCTION -> TimeInForce.AT_THE_OPEN == venue.orders().timeInForce(slot);
            default -> venue.orders().isForAuctionOnly(slot);
        };
    }

    /** The closing auction begins: what waits for it joins the book, in the order of its entry, buys first. */
    public void joinClose(final Instrument instrument)
    {
        final OrderBook waiting = instrument.trading().atClose();
        for (final Side side : Orders.SIDES)
        {
            for (int slot = waiting.first(side); Orders.NIL != slot; slot = waiting.first(side))
            {
                if (instrument.book().canRest(side, venue.orders().priceTicks(slot)))
                {
                    openOrders.unlink(of(side).take(slot));
                    openOrders.rest(of(side));
                }
                else
                {
                    openOrders.end(slot, ExecType.CANCELED, CancelReason.NO_ROOM);
                }
            }
        }
    }
}
