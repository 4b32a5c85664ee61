package io.gavel.engine.order;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Limits;
import io.gavel.engine.Timers;
import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Indicatives;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.risk.DayAllowance;
import io.gavel.schema.*;

/**
 * How orders come to rest in a book, or to wait outside of it, and leave it otherwise than by trading; and what they
 * bind: balances, and room within limits. A limit buy holds its price by its open quantity and the highest fee that it
 * may meet, in the quote asset; a buy without a limit holds nothing; a sell holds its quantity in the base asset.
 */
public final class OpenOrders
{
    private static final int EXPIRIES_PER_SLICE = 1_000;

    final DueExits dueExits;
    private final Venue venue;
    private final EngineOutput output;
    private final EventEncoder events;
    private final ReportEncoder reports;
    private final Indicatives indicatives;
    private final ExpiryQueue expiry;

    OpenOrders(
        final Venue venue, final EngineOutput output, final EventEncoder events, final ReportEncoder reports,
        final Indicatives indicatives)
    {
        this.venue = venue;
        this.output = output;
        this.events = events;
        this.reports = reports;
        this.indicatives = indicatives;
        dueExits = new DueExits(venue);
        expiry = new ExpiryQueue(venue.orders());
    }

    /** The slot of a participant's open order, by the venue's id, or the client's where that is 0; or NIL. */
    int find(final int participantId, final long orderId, final ClOrdId clOrdId)
    {
        final Orders orders = venue.orders();
        final int slot = 0 == orderId ? orders.find(participantId, clOrdId) : venue.pool().find(orderId);
        return Orders.NIL != slot && orders.participantId(slot) == participantId ? slot : Orders.NIL;
    }

    /** The worst price at which an order may trade. */
    long limitTicks(final int slot)
    {
        final long priceTicks = venue.orders().priceTicks(slot);
        return 0 != priceTicks ? priceTicks : Side.BUY == venue.orders().side(slot) ? Limits.PRICE_TICKS_MAX : 1;
    }

    /** What is open of an order, at the price at which it is held: minor units. */
    long openMinor(final int slot, final Instrument instrument)
    {
        return venue.orders().heldTicks(slot) * instrument.tickLotMinor() * venue.orders().leavesQty(slot);
    }

    /** Looks up what an order may still trade within the limits of the day. */
    void begin(final DayAllowance allowance, final int slot, final Instrument instrument)
    {
        allowance.begin(slot, venue.accountId(slot), instrument.instrumentId(), openMinor(slot, instrument));
    }

    /** What the book shows of an order: 0 where it waits outside of it. */
    int shownLots(final int slot)
    {
        return Orders.PLACE_BOOK == venue.orders().place(slot) && !venue.orders().isPeakGone(slot) ?
            venue.pool().leavesLots(slot) : 0;
    }

    /** Rests what is open of an order at the tail of its level, the peak of an iceberg shown. Emits OrderAdded. */
    void rest(final int slot, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        final int shown = orders.peakQty(slot);
        put(slot, instrument, Orders.PLACE_BOOK, shown);
        events.orderAdded(venue.pool().orderId(slot), orders.priceTicks(slot), shown, instrument.instrumentId(),
            orders.side(slot));
        indicatives.touch(instrument);
    }

    /** Puts an order that is nowhere into a place, and among the open ones where it is not yet. Tells nobody. */
    void put(final int slot, final Instrument instrument, final int place, final int lots)
    {
        final Orders orders = venue.orders();
        final Side side = orders.side(slot);
        if (Orders.PLACE_BOOK == place)
        {
            instrument.book().rest(slot, side, orders.priceTicks(slot), lots);
        }
        else if (Orders.PLACE_AT_CLOSE == place)
        {
            instrument.trading().atClose().rest(slot, side, 1, lots);
        }
        else if (!orders.isWatched(slot))
        {
            instrument.trading().stops().rest(slot, stopSide(orders.awaitsRise(slot)), orders.stopTicks(slot), lots);
        }
        if (orders.isWatched(slot))
        {
            watch(slot, instrument);
        }
        orders.place(slot, place);
        if (!orders.isListed(slot))
        {
            orders.open(slot);
            venue.participants().get(orders.participantId(slot)).addOpenOrders(1);
            venue.accounts().addOpenOrders(venue.accountId(slot), 1);
            if (TimeInForce.GTD == orders.timeInForce(slot))
            {
                expiry.add(slot);
                venue.timers().want(Timers.EXPIRY, expiry.firstExpireTimeNs(), output);
            }
        }
    }

    /** Whether there is a level for a stop order that would wait. */
    static boolean canAwaitStop(final boolean awaitsRise, final long stopTicks, final Instrument instrument)
    {
        return instrument.trading().stops().canRest(stopSide(awaitsRise), stopTicks);
    }

    // What waits for a higher price lies among the sells: the best is the first to be reached then.
    private static Side stopSide(final boolean awaitsRise)
    {
        return awaitsRise ? Side.SELL : Side.BUY;
    }

    /** Whether the last trade was at a stop price or beyond. */
    static boolean isReached(final boolean awaitsRise, final long stopTicks, final Instrument instrument)
    {
        final long lastTicks = instrument.trading().lastTicks;
        return 0 != lastTicks && (awaitsRise ? lastTicks >= stopTicks : lastTicks <= stopTicks);
    }

    static Side opposite(final Side side)
    {
        return Side.BUY == side ? Side.SELL : Side.BUY;
    }

    /** Puts an order back as a snapshot has it, after everything else of it: what it holds is in the ledger already. */
    public void restore(final int slot, final Instrument instrument, final int hiddenLots)
    {
        final int lots = venue.orders().leavesQty(slot);
        open(slot, instrument);
        put(slot, instrument, venue.orders().place(slot), lots - hiddenLots);
    }

    /** Has the stop price of an order compared with each trade, wherever the order is. */
    void watch(final int slot, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        instrument.trading().watched().add(slot, orders.participantId(slot), orders.entrySeq(slot),
            Side.BUY == orders.side(slot), orders.stopTicks(slot), orders.trail(slot));
    }

    /** Takes an order out of where it is; it stays among the open ones, and what it binds stays bound. */
    void unlink(final int slot, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        final int place = orders.place(slot);
        if (Orders.PLACE_NONE == place)
        {
            return;
        }
        if (venue.pool().isInBook(slot))
        {
            book(place, instrument).unlink(slot);
        }
        if (orders.isWatched(slot))
        {
            instrument.trading().watched().remove(slot);
        }
        orders.place(slot, Orders.PLACE_NONE);
        indicatives.touch(instrument);
    }

    private static OrderBook book(final int place, final Instrument instrument)
    {
        return Orders.PLACE_BOOK == place ? instrument.book() :
            Orders.PLACE_STOPS == place ? instrument.trading().stops() : instrument.trading().atClose();
    }

    /** An order is open for fewer lots, and keeps its place: what it hides goes first. Emits OrderReduced. */
    void reduce(final int slot, final Instrument instrument)
    {
        final int place = venue.orders().place(slot);
        final int less = venue.pool().leavesLots(slot) - venue.orders().leavesQty(slot);
        if (less > 0)
        {
            book(place, instrument).reduce(slot, less);
            tellLess(slot, instrument, Orders.PLACE_BOOK == place ? less : 0, venue.pool().leavesLots(slot));
        }
        indicatives.touch(instrument);
    }

    /** The book shows fewer lots of an order. Emits OrderReduced, or OrderDeleted where it shows none any more. */
    void tellLess(final int slot, final Instrument instrument, final int less, final int shown)
    {
        final long orderId = venue.pool().orderId(slot);
        if (less > 0 && shown > 0)
        {
            events.orderReduced(orderId, less, shown, instrument.instrumentId());
        }
        else if (less > 0)
        {
            events.orderDeleted(orderId, less, instrument.instrumentId());
        }
    }

    /** Gives an order another end: log time, 0 for none. */
    void expireAt(final int slot, final long timeNs)
    {
        if (timeNs != venue.orders().expireTimeNs(slot))
        {
            expiry.remove(slot);
            venue.orders().expireTimeNs(slot, timeNs);
            expiry.add(slot);
            venue.timers().want(Timers.EXPIRY, expiry.firstExpireTimeNs(), output);
        }
    }

    /** Orders end whose time has come, one slice of them. Emits EXPIRED and OrderDeleted for each. */
    public void onExpiryTimer()
    {
        for (int left = EXPIRIES_PER_SLICE; left > 0 && expiry.firstExpireTimeNs() <= venue.timeNs(); left--)
        {
            end(expiry.first(), ExecType.EXPIRED, CancelReason.GTD_ENDED);
        }
        if (expiry.size() > 0)
        {
            venue.timers().want(Timers.EXPIRY,
                Math.max(expiry.firstExpireTimeNs(), venue.timeNs() + Timers.SLICE_PAUSE_NS), output);
        }
    }

    /** The stop price of an order is reached. Emits TRIGGERED, and OrderDeleted where it has rested. */
    void trigger(final int slot, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        final int shown = shownLots(slot);
        if (orders.isOneCancelsOther(slot))
        {
            // What is held for it is enough: it was for the higher one of its limits.
            unlink(slot, instrument);
            release(slot, instrument);
            orders.becomeStop(slot);
            hold(slot, instrument);
        }
        orders.trigger(slot);
        final Connection owner = owner(slot);
        reports.order(owner, 0, slot, ExecType.TRIGGERED, orders.status(slot), orders.leavesQty(slot));
        reports.end(owner);
        tellLess(slot, instrument, shown, 0);
    }

    /**
     * Ends an order that is open, wherever it is. Emits the report, ORDER_STATUS for the connection that entered the
     * order where another one is told, and OrderDeleted where it was in the book.
     */
    void end(
        final int slot, final Connection told, final long clientSeq, final ExecType type, final CancelReason reason)
    {
        final Instrument instrument = venue.instruments().get(venue.orders().instrumentId(slot));
        reports.canceled(told, clientSeq, slot, type, reason);
        reports.statusToOwner(told, slot, ExecType.EXPIRED == type ? OrdStatus.EXPIRED : OrdStatus.CANCELED, 0);
        final int shown = shownLots(slot);
        unlink(slot, instrument);
        tellLess(slot, instrument, shown, 0);
        release(slot, instrument);
        delist(slot, instrument, reason);
        venue.pool().free(slot);
    }

    /** Ends an order that is open, of the venue's own accord: its owner alone is told. */
    void end(final int slot, final ExecType type, final CancelReason reason)
    {
        end(slot, owner(slot), 0, type, reason);
    }

    /** Frees the slot of an order that is in no book, and holds nothing any more. */
    void free(final int slot, final Instrument instrument)
    {
        delist(slot, instrument, CancelReason.NONE);
        venue.pool().free(slot);
    }

    /** Takes an order that is done out of the open ones, where it is among them. Each order ends here, once. */
    void delist(final int slot, final Instrument instrument, final CancelReason reason)
    {
        final Orders orders = venue.orders();
        if (orders.isOfBracket(slot))
        {
            dueExits.onEnded(slot, reason);
        }
        if (!orders.isListed(slot))
        {
            return;
        }
        if (orders.isWatched(slot))
        {
            instrument.trading().watched().remove(slot);
        }
        orders.close(slot);
        venue.participants().get(orders.participantId(slot)).addOpenOrders(-1);
        venue.accounts().addOpenOrders(venue.accountId(slot), -1);
        if (TimeInForce.GTD == orders.timeInForce(slot))
        {
            expiry.remove(slot);
        }
        indicatives.touch(instrument);
    }

    Connection owner(final int slot)
    {
        return venue.participants().connection(venue.orders().connection(slot));
    }

    /**
     * An order loses lots by self-trade prevention; the book, where it is there, has lowered them already. Emits
     * RESTATED, or CANCELED where nothing is left, and OrderReduced or OrderDeleted for one of the book.
     */
    void decrement(final int slot, final Instrument instrument, final int lots)
    {
        final Orders orders = venue.orders();
        final int leaves = orders.leavesQty(slot) - lots;
        final Connection owner = owner(slot);
        if (0 == leaves)
        {
            reports.canceled(owner, 0, slot, ExecType.CANCELED, CancelReason.SELF_TRADE);
        }
        release(slot, instrument);
        orders.terms(slot, orders.priceTicks(slot), orders.orderQty(slot) - lots);
        hold(slot, instrument);
        if (leaves > 0)
        {
            reports.order(owner, 0, slot, ExecType.RESTATED, orders.status(slot), leaves)
                .lastQtyLots(lots)
                .cancelReason(CancelReason.SELF_TRADE);
            reports.end(owner);
        }
        if (Orders.PLACE_BOOK == orders.place(slot))
        {
            tellLess(slot, instrument, lots, venue.pool().leavesLots(slot));
        }
    }

    /** What a buy at a limit needs for lots, fee included: minor units. The product must have been checked to fit. */
    public static long neededMinor(
        final Instrument instrument, final long priceTicks, final int lots, final int feeRate)
    {
        final long notionalMinor = priceTicks * instrument.tickLotMinor() * lots;
        return notionalMinor + FeeSchedule.feeMinor(notionalMinor, feeRate);
    }

    /** What an order is worth without its fee: minor units, or -1 where it does not fit with the highest fee. */
    static long notionalMinor(final Instrument instrument, final long priceTicks, final long lots)
    {
        final long notionalMinor = instrument.notionalMinor(priceTicks, lots);
        return notionalMinor > Long.MAX_VALUE - FeeSchedule.feeMinor(Math.max(0, notionalMinor), FeeSchedule.RATE_MAX) ?
            -1 : notionalMinor;
    }

    /** Binds what an order needs. */
    void hold(final int slot, final Instrument instrument)
    {
        venue.accounts().balances().hold(venue.orders().heldRow(slot), heldMinor(venue.orders(), slot, instrument));
        open(slot, instrument);
    }

    /** Frees what an order still binds. */
    void release(final int slot, final Instrument instrument)
    {
        venue.accounts().balances().hold(venue.orders().heldRow(slot), -heldMinor(venue.orders(), slot, instrument));
        close(slot, instrument, venue.orders().leavesQty(slot));
    }

    /** What an order binds: of the base asset for a sell, else of the quote asset, fees included. */
    public static long heldMinor(final Orders orders, final int slot, final Instrument instrument)
    {
        return Side.SELL == orders.side(slot) ? orders.leavesQty(slot) * instrument.lotSize() :
            neededMinor(instrument, orders.heldTicks(slot), orders.leavesQty(slot), orders.feeRate(slot));
    }

    private void open(final int slot, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        final int lots = orders.leavesQty(slot);
        final long minor = openMinor(slot, instrument);
        venue.accountExposures().addOpen(orders.accountExposure(slot), orders.side(slot), lots, minor);
        venue.participantExposures().addOpen(orders.participantExposure(slot), orders.side(slot), lots, minor);
    }

    private void close(final int slot, final Instrument instrument, final int lots)
    {
        final Orders orders = venue.orders();
        final long minor = orders.heldTicks(slot) * instrument.tickLotMinor() * lots;
        venue.accountExposures().removeOpen(orders.accountExposure(slot), orders.side(slot), lots, minor);
        venue.participantExposures().removeOpen(orders.participantExposure(slot), orders.side(slot), lots, minor);
    }

    /** Moves room within the limits from what is open to what has traded today. */
    void onTrade(final int slot, final Instrument instrument, final int lots, final long notionalMinor)
    {
        close(slot, instrument, lots);
        venue.accountExposures().onTrade(venue.orders().accountExposure(slot), lots, notionalMinor);
        venue.participantExposures().onTrade(venue.orders().participantExposure(slot), lots, notionalMinor);
    }

    /** What a buy holds for lots that are about to trade. */
    long releasedMinor(final int slot, final Instrument instrument, final int lots)
    {
        final Orders orders = venue.orders();
        final long ticks = orders.heldTicks(slot);
        final int leaves = orders.leavesQty(slot);
        return neededMinor(instrument, ticks, leaves, orders.feeRate(slot)) -
            neededMinor(instrument, ticks, leaves - lots, orders.feeRate(slot));
    }

    /** What a lot costs an aggressor, its fee rounded up, so that what is paid for is never too much: minor units. */
    long lotCostMinor(final int slot, final Instrument instrument, final long priceTicks)
    {
        return lotCostMinor(priceTicks * instrument.tickLotMinor(), feeRate(slot, instrument, FeeSchedule.TAKER));
    }

    static long lotCostMinor(final long lotMinor, final int rate)
    {
        return lotMinor + (0 == rate ? 0 : FeeSchedule.feeMinor(lotMinor, rate) + 1);
    }

    /** What an order is charged: millionths, never above what was the highest rate when it was entered. */
    int feeRate(final int slot, final Instrument instrument, final int kind)
    {
        return Math.min(venue.orders().feeRate(slot), venue.fees().rate(
            venue.orders().participantId(slot), instrument.trading().feeClass, kind));
    }
}
