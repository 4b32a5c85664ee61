package io.gavel.sandbox;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.order.Orders;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

/** Makes fills happen by real orders, which keep to price and time. The caller holds the engine's monitor. */
record Counterparty(Venue venue, HouseTrader trader)
{
    /** What an order could trade at once, with what icebergs hide. */
    long lotsFor(final Instrument instrument, final Side side, final long limitTicks)
    {
        final OrderBook book = instrument.book();
        long lots = 0;
        for (int slot = book.first(opposite(side)); isWithin(slot, side, limitTicks); slot = book.next(slot))
        {
            lots += venue.orders().leavesQty(slot);
        }
        return lots;
    }

    /** Is faster than an order that is about to come, and leaves it no more than these lots. */
    void leave(final Instrument instrument, final Side side, final long limitTicks, final long lots)
    {
        final OrderBook book = instrument.book();
        long worstTicks = 0;
        for (int slot = book.first(opposite(side)); isWithin(slot, side, limitTicks); slot = book.next(slot))
        {
            worstTicks = venue.pool().priceTicks(slot);
        }
        final long surplus = lotsFor(instrument, side, limitTicks) - lots;
        if (surplus > 0)
        {
            trader.place(instrument, side, worstTicks, surplus, TimeInForce.IOC);
        }
    }

    /** Offers lots to an order that can't wait for them, for as long as the entry takes. */
    void offer(
        final Instrument instrument, final Side side, final long limitTicks, final long lots, final Runnable entry)
    {
        final long crossedLots = lotsFor(instrument, opposite(side), limitTicks);
        trader.place(instrument, opposite(side), limitTicks, crossedLots + lots, TimeInForce.GTC);
        entry.run();
        trader.cancelAll(instrument);
    }

    /** Trades with a resting order, and first with all before it, until it has traded these lots or is gone. */
    void fill(final long orderId, final long cumLots)
    {
        final OrderPool pool = venue.pool();
        for (int slot = pool.find(orderId); isShort(slot, cumLots); slot = pool.find(orderId))
        {
            final Instrument instrument = venue.instruments().get(pool.instrumentId(slot));
            final OrderBook book = instrument.book();
            long lots = Math.min(pool.leavesLots(slot), cumLots - venue.orders().cumQty(slot));
            for (int before = book.first(pool.side(slot)); before != slot; before = book.next(before))
            {
                lots += pool.leavesLots(before);
            }
            final long matchId = venue.matchId();
            trader.place(instrument, opposite(pool.side(slot)), pool.priceTicks(slot),
                Math.min(lots, Limits.ORDER_LOTS_MAX), TimeInForce.IOC);
            if (venue.matchId() == matchId)
            {
                throw new InnerSession.Refusal("fill order " + orderId, "the collar lets nothing trade");
            }
        }
    }

    private boolean isShort(final int slot, final long cumLots)
    {
        return slot != OrderPool.NIL && venue.orders().place(slot) == Orders.PLACE_BOOK &&
            venue.orders().cumQty(slot) < cumLots;
    }

    private boolean isWithin(final int slot, final Side side, final long limitTicks)
    {
        return slot != OrderPool.NIL && (side == Side.BUY ?
            venue.pool().priceTicks(slot) <= limitTicks : venue.pool().priceTicks(slot) >= limitTicks);
    }

    private static Side opposite(final Side side)
    {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }
}
