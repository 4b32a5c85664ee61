package io.gavel.engine.order;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.Indicatives;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.*;

import static io.gavel.engine.order.OrderFlags.ICEBERG;
import static io.gavel.engine.order.OrderFlags.IS_SELL;
import static io.gavel.engine.order.OrderFlags.LISTED;
import static io.gavel.engine.order.OrderFlags.OF_BRACKET;
import static io.gavel.engine.order.OrderFlags.PEAK_GONE;
import static io.gavel.engine.order.OrderFlags.WATCHED;

/**
 * Rests orders in a book, parks them outside it, and ends them. It also keeps what an open order <i>binds</i>: a held
 * part of a balance, and a part of the exposures that limits count. A limit buy holds its worth and its highest fee, in
 * the quote asset. A buy without a limit holds nothing. A sell holds its quantity, in the base asset.
 */
public final class OpenOrders
{
    private static final int EXPIRIES_PER_SLICE = 1_000;
    // Any fee fits beside a notional of so many bits.
    private static final int SAFE_BITS = 62;

    final DueExits dueExits;
    private final Venue venue;
    private final EngineOutput output;
    private final EventEncoder events;
    private final ReportEncoder reports;
    private final Indicatives indicatives;
    private final ExpiryQueue expiry;
    private final ExitReserve exitReserve;
    private final Orders orders;
    private final OrderPool pool;
    private final Ledger ledger;
    private final Exposures accountExposures;
    private final Exposures participantExposures;
    // For callers that have only a slot.
    private final Order taken;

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
        orders = venue.orders();
        pool = venue.pool();
        ledger = venue.accounts().balances();
        accountExposures = venue.accountExposures();
        participantExposures = venue.participantExposures();
        expiry = new ExpiryQueue(orders);
        exitReserve = new ExitReserve(venue);
        taken = new Order(venue);
    }

    /** The lots that the book shows of an order: 0 if the order waits outside the book. */
    int shownLots(final Order order)
    {
        return Orders.PLACE_BOOK == order.place() && !order.is(PEAK_GONE) ? pool.leavesLots(order.slot) : 0;
    }

    /** Rests an order's open lots at the tail of its price level. An iceberg shows its peak. Emits OrderAdded. */
    void rest(final Order order)
    {
        final int shown =
            order.is(ICEBERG) ? Math.min(order.leavesQty(), orders.displayQty(order.slot)) : order.leavesQty();
        put(order, Orders.PLACE_BOOK, shown);
        events.orderAdded(order.orderId, order.priceTicks, shown, order.instrumentId(), order.side());
        indicatives.touch(order.instrument);
    }

    /** Puts an order into the book, the stop orders or the orders for the close, and lists it. Emits nothing. */
    void put(final Order order, final int place, final int lots)
    {
        final Instrument instrument = order.instrument;
        final int slot = order.slot;
        if (Orders.PLACE_BOOK == place)
        {
            instrument.book().rest(slot, order.side(), order.priceTicks, lots);
        }
        else if (Orders.PLACE_AT_CLOSE == place)
        {
            instrument.trading().atClose().rest(slot, order.side(), 1, lots);
        }
        else if (!order.is(WATCHED))
        {
            instrument.trading().stops().rest(slot, stopSide(orders.awaitsRise(slot)), orders.stopTicks(slot), lots);
        }
        if (order.is(WATCHED))
        {
            instrument.trading().watched().add(slot);
        }
        if (order.is(LISTED))
        {
            order.place(place);
            return;
        }
        order.list(place);
        if (expires(order))
        {
            expiry.add(slot);
            venue.timers().want(Timers.EXPIRY, expiry.firstExpireTimeNs(), output);
        }
    }

    private boolean expires(final Order order)
    {
        return !order.isPlain && TimeInForce.GTD == orders.timeInForce(order.slot);
    }

    /** Whether there is a level for a stop order that would wait. */
    static boolean canAwaitStop(final boolean awaitsRise, final long stopTicks, final Instrument instrument)
    {
        return instrument.trading().stops().canRest(stopSide(awaitsRise), stopTicks);
    }

    // A stop order that waits for a higher price is kept on the sell side, so the best one is reached first.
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

    /** The last step in loading an order from a snapshot. The ledger has the order's hold already. */
    public void restore(final int slot, final int hiddenLots)
    {
        final Order order = taken.take(slot);
        // The order's hold stays as it is, so only the exposures change.
        order.boundLots = 0;
        order.boundMinor = 0;
        hold(order);
        put(order, order.place(), order.leavesQty() - hiddenLots);
    }

    /**
     * Has the stops that were accepted under older rules count against limits too, so that their worth is guaranteed. A
     * stop whose worth would overflow the sum is left out.
     */
    public void countWaitingStops()
    {
        final OrderRows rows = new OrderRows(venue);
        for (int slot = 0; slot < pool.slotCount(); slot++)
        {
            final boolean isListed = venue.isOpen(slot) && orders.isListed(slot);
            if (isListed && orders.isStop(slot) && !orders.isTriggered(slot) && !orders.countsStop(slot))
            {
                final Order stop = taken.take(slot);
                final long worthMinor = notionalMinor(stop.instrument, orders.stopTicks(slot), stop.orderQty);
                stop.rows(rows);
                if (worthMinor >= 0 && rows.canSum(worthMinor))
                {
                    orders.countedStopTicks(slot, orders.stopTicks(slot));
                    orders.flags(slot, orders.allFlags(slot) | OrderFlags.COUNTS_STOP);
                    stop.readAgain();
                    hold(stop);
                }
            }
        }
    }

    /** Takes an order out of its book. The order stays open, and keeps its hold and its exposures. */
    void unlink(final Order order)
    {
        if (Orders.PLACE_NONE == order.place())
        {
            return;
        }
        if (pool.isInBook(order.slot))
        {
            book(order).unlink(order.slot);
        }
        if (order.is(WATCHED))
        {
            order.instrument.trading().watched().remove(order.slot);
        }
        order.place(Orders.PLACE_NONE);
        indicatives.touch(order.instrument);
    }

    private static OrderBook book(final Order order)
    {
        final Instrument instrument = order.instrument;
        return Orders.PLACE_BOOK == order.place() ? instrument.book() :
            Orders.PLACE_STOPS == order.place() ? instrument.trading().stops() : instrument.trading().atClose();
    }

    /** Lowers an order in its place. An iceberg loses its hidden lots first. Emits OrderReduced. */
    void reduce(final Order order)
    {
        // A watched stop waits in no book.
        final int less = pool.isInBook(order.slot) ? pool.leavesLots(order.slot) - order.leavesQty() : 0;
        if (less > 0)
        {
            book(order).reduce(order.slot, less);
            tellLess(order, Orders.PLACE_BOOK == order.place() ? less : 0, order.leavesQty());
        }
        indicatives.touch(order.instrument);
    }

    /** The book shows fewer lots of an order. Emits OrderReduced, or OrderDeleted if no lots are shown now. */
    void tellLess(final Order order, final int less, final int shown)
    {
        if (less > 0 && shown > 0)
        {
            events.orderReduced(order.orderId, less, shown, order.instrumentId());
        }
        else if (less > 0)
        {
            events.orderDeleted(order.orderId, less, order.instrumentId());
        }
    }

    /** Gives an order another end: log time, 0 for none. */
    void expireAt(final int slot, final long timeNs)
    {
        if (timeNs != orders.expireTimeNs(slot))
        {
            expiry.remove(slot);
            orders.expireTimeNs(slot, timeNs);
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
    void trigger(final Order order)
    {
        final int shown = shownLots(order);
        final long tradedMinor = order.tradedMinor();
        if (OrderFlags.isOneCancelsOther(order.flags))
        {
            unlink(order);
            orders.becomeStop(order.slot);
        }
        orders.trigger(order.slot);
        order.readAgain();
        order.noteTraded(tradedMinor);
        // What is held for it is enough: one that had two limits was held at the higher.
        hold(order);
        final Connection owner = owner(order);
        reports.order(owner, 0, order, ExecType.TRIGGERED, order.status(), order.leavesQty());
        reports.end(owner);
        tellLess(order, shown, 0);
    }

    /**
     * Ends an open order, and sends the report to the connection that is to be told. If another connection has entered
     * the order, that connection gets ORDER_STATUS. Emits OrderDeleted if the order was in the book.
     */
    void end(
        final Order order, final Connection told, final long clientSeq, final ExecType type, final CancelReason reason)
    {
        final OrdStatus status = ExecType.EXPIRED == type ? OrdStatus.EXPIRED : OrdStatus.CANCELED;
        reports.order(told, clientSeq, order, type, status, 0).lastQtyLots(order.leavesQty()).cancelReason(reason);
        reports.end(told);
        reports.statusToOwner(told, order, status, 0);
        final int shown = shownLots(order);
        unlink(order);
        tellLess(order, shown, 0);
        release(order);
        delist(order, reason);
        pool.free(order.slot);
    }

    /** Ends an open order without a command. Only the connection that entered the order is told. */
    void end(final Order order, final ExecType type, final CancelReason reason)
    {
        end(order, owner(order), 0, type, reason);
    }

    /** The same for a caller that has only the order's slot. */
    void end(final int slot, final ExecType type, final CancelReason reason)
    {
        end(taken.take(slot), type, reason);
    }

    /** Frees the slot of an order that is in no book, and holds nothing any more. */
    void free(final Order order)
    {
        delist(order, CancelReason.NONE);
        pool.free(order.slot);
    }

    /** Takes an ended order out of the open orders, if it was ever listed. Each order passes here once. */
    void delist(final Order order, final CancelReason reason)
    {
        if (order.is(OF_BRACKET))
        {
            releaseExit(order);
            dueExits.onEnded(order.slot, reason);
        }
        if (!order.is(LISTED))
        {
            return;
        }
        if (order.is(WATCHED))
        {
            order.instrument.trading().watched().remove(order.slot);
        }
        order.delist();
        if (expires(order))
        {
            expiry.remove(order.slot);
        }
        indicatives.touch(order.instrument);
    }

    Connection owner(final Order order)
    {
        return venue.participants().connection(order.connection);
    }

    /**
     * An order loses lots by self-trade prevention; the book, where it is there, has lowered them already. Emits
     * RESTATED, or CANCELED where nothing is left, and OrderReduced or OrderDeleted for one of the book.
     */
    void decrement(final Order order, final int lots)
    {
        final int leaves = order.leavesQty() - lots;
        final Connection owner = owner(order);
        // The report of one that ends has the quantity that it had.
        if (0 == leaves)
        {
            reports.order(owner, 0, order, ExecType.CANCELED, OrdStatus.CANCELED, 0);
        }
        changeTerms(order, order.priceTicks, order.orderQty - lots, order.feeRate);
        if (leaves > 0)
        {
            reports.order(owner, 0, order, ExecType.RESTATED, order.status(), leaves);
        }
        reports.lastQtyLots(lots).cancelReason(CancelReason.SELF_TRADE).end(owner);
        if (Orders.PLACE_BOOK == order.place())
        {
            tellLess(order, lots, pool.leavesLots(order.slot));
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
        if (Long.numberOfLeadingZeros(priceTicks) + Long.numberOfLeadingZeros(lots) +
            Long.numberOfLeadingZeros(instrument.tickLotMinor()) >= 3 * Long.SIZE - SAFE_BITS)
        {
            return priceTicks * instrument.tickLotMinor() * lots;
        }
        final long notionalMinor = instrument.notionalMinor(priceTicks, lots);
        return notionalMinor > Long.MAX_VALUE - FeeSchedule.feeMinor(Math.max(0, notionalMinor), FeeSchedule.RATE_MAX) ?
            -1 : notionalMinor;
    }

    /** Sets an order's hold and exposures to what its open lots need at its present terms. */
    void hold(final Order order)
    {
        final int lotsBefore = order.boundLots;
        final long minorBefore = order.boundMinor;
        final long heldBefore = order.heldMinor;
        order.noteBound(order.leavesQty());
        bind(order, order.boundLots - lotsBefore, order.boundMinor - minorBefore, order.heldMinor - heldBefore);
    }

    /** Gives an order another limit, quantity or highest fee, and adjusts its hold and exposures. */
    void changeTerms(final Order order, final long priceTicks, final int lots, final int feeRate)
    {
        releaseExit(order);
        order.terms(priceTicks, lots, feeRate);
        hold(order);
        reserveExit(order);
    }

    /** Has a bracket's entry bind its {@link ExitReserve}. That must be released before the entry changes. */
    void reserveExit(final Order order)
    {
        if (order.is(OrderFlags.RESERVES_EXIT))
        {
            exitReserve.of(order.slot).bind();
        }
    }

    private void releaseExit(final Order order)
    {
        if (order.is(OrderFlags.RESERVES_EXIT))
        {
            exitReserve.of(order.slot).release();
        }
    }

    private void release(final Order order)
    {
        bind(order, -order.boundLots, -order.boundMinor, -order.heldMinor);
        order.noteUnbound();
    }

    private void bind(final Order order, final int moreLots, final long moreMinor, final long moreHeldMinor)
    {
        final int isSell = order.flags & IS_SELL;
        ledger.hold(order.heldRow(), moreHeldMinor);
        accountExposures.changeOpen(order.accountExposure, isSell, moreLots, moreMinor);
        participantExposures.changeOpen(order.participantExposure, isSell, moreLots, moreMinor);
    }

    /** What an order binds: of the base asset for a sell, else of the quote asset, fees included. */
    public static long heldMinor(final Orders orders, final int slot, final Instrument instrument)
    {
        return heldMinor(Side.BUY == orders.side(slot), instrument, orders.heldTicks(slot), orders.leavesQty(slot),
            orders.feeRate(slot));
    }

    static long heldMinor(
        final boolean isBuy, final Instrument instrument, final long heldTicks, final int lots, final int feeRate)
    {
        return isBuy ? neededMinor(instrument, heldTicks, lots, feeRate) : lots * instrument.lotSize();
    }

    /**
     * Releases the hold for an order's traded lots, and counts those lots as traded today instead of open. The caller
     * calls {@link #reserveExit} once the order has its proceeds.
     */
    void onTrade(final Order order, final int lots, final long notionalMinor)
    {
        releaseExit(order);
        order.fill(lots);
        hold(order);
        accountExposures.onTrade(order.accountExposure, lots, notionalMinor);
        participantExposures.onTrade(order.participantExposure, lots, notionalMinor);
    }

    /** The cash that a lot needs of an order that {@link Order#paysAsItTrades}, with fees rounded up. It may be 0. */
    long lotCostMinor(final Order order, final long priceTicks)
    {
        return !order.isBuy() ? exitReserve.of(order.slot).shortfallMinor(priceTicks, order.feeRate) :
            lotCostMinor(priceTicks * order.instrument.tickLotMinor(), feeRate(order, FeeSchedule.TAKER));
    }

    static int lotsPaidFor(final long cashMinor, final long lotCostMinor, final int lots)
    {
        return 0 == lotCostMinor ? lots : (int)Math.min(lots, cashMinor / lotCostMinor);
    }

    static long lotCostMinor(final long lotMinor, final int rate)
    {
        return lotMinor + (0 == rate ? 0 : FeeSchedule.feeMinor(lotMinor, rate) + 1);
    }

    /** An order's fee rate in millionths. It never exceeds the highest rate at the time of the order's entry. */
    int feeRate(final Order order, final int kind)
    {
        return Math.min(
            order.feeRate, venue.fees().rate(order.participantId(), order.instrument.trading().feeClass, kind));
    }
}
