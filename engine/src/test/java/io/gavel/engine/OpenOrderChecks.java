package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.book.OrderBook;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.engine.order.OpenOrders;
import io.gavel.engine.order.Orders;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Goes through every open order, where it is, and adds up what it binds. */
final class OpenOrderChecks
{
    private static final int ROWS = 512;

    private final Venue venue;
    private final OrderTally tally;
    private final PublicMarket market;
    private final Sums accounts = new Sums();
    private final Sums participants = new Sums();
    private final int[] ofAccounts = new int[ROWS];
    private final int[] ofParticipants = new int[ROWS];
    final List<WorthModel.Item> items = new ArrayList<>();
    final long[] held = new long[ROWS];
    private final ClOrdId clOrdId = new ClOrdId();
    private final UnsafeBuffer idBuffer = new UnsafeBuffer(new byte[ClOrdId.WORDS_MAX * Long.BYTES]);
    private int open;
    // Watched orders of the book less those that are to be watched.
    private int rested;
    private int ofDay;
    private long firstExpireNs;

    /** What is open, by row. */
    private static final class Sums
    {
        private final long[] buyLots = new long[ROWS];
        private final long[] sellLots = new long[ROWS];
        private final long[] minor = new long[ROWS];
        private final int[] carries = new int[ROWS];

        private void clear(final int rows)
        {
            Arrays.fill(buyLots, 0, rows, 0);
            Arrays.fill(sellLots, 0, rows, 0);
            Arrays.fill(minor, 0, rows, 0);
            Arrays.fill(carries, 0, rows, 0);
        }

        private void add(final int row, final Side side, final long lots, final long notional)
        {
            (Side.BUY == side ? buyLots : sellLots)[row] += lots;
            minor[row] += notional;
            if (minor[row] < 0)
            {
                minor[row] &= Long.MAX_VALUE;
                carries[row]++;
            }
        }

        private void check(final Exposures exposures, final int row)
        {
            final long notional = carries[row] > 0 ? Long.MAX_VALUE : minor[row];
            if (buyLots[row] != exposures.openBuyLots(row) || sellLots[row] != exposures.openSellLots(row) ||
                notional != exposures.openNotionalMinor(row))
            {
                assertEquals(buyLots[row], exposures.openBuyLots(row), "open buys, row " + row);
                assertEquals(sellLots[row], exposures.openSellLots(row), "open sells, row " + row);
                assertEquals(notional, exposures.openNotionalMinor(row), "open notional, row " + row);
            }
        }
    }

    OpenOrderChecks(final Venue venue, final OrderTally tally, final PublicMarket market)
    {
        this.venue = venue;
        this.tally = tally;
        this.market = market;
    }

    void check()
    {
        final int accountRows = venue.accountExposures().rowCount();
        final int participantRows = venue.participantExposures().rowCount();
        Arrays.fill(held, 0, venue.accounts().balances().rowCount(), 0);
        Arrays.fill(ofAccounts, 0, venue.accounts().count() + 1, 0);
        Arrays.fill(ofParticipants, 0, venue.participants().count(), 0);
        accounts.clear(accountRows);
        participants.clear(participantRows);
        open = 0;
        items.clear();
        rested = 0;
        ofDay = 0;
        firstExpireNs = Long.MAX_VALUE;
        assertEquals(venue.instruments().count(), market.count());
        for (final int id : venue.instruments().ids().all())
        {
            final Instrument instrument = venue.instruments().get(id);
            check(instrument, Side.BUY);
            check(instrument, Side.SELL);
            checkPrices(instrument);
        }
        checkCounts();
        for (int row = 0; row < accountRows; row++)
        {
            accounts.check(venue.accountExposures(), row);
        }
        for (int row = 0; row < participantRows; row++)
        {
            participants.check(venue.participantExposures(), row);
        }
    }

    private void checkCounts()
    {
        assertEquals(0, rested, "orders of the book that may become stops are watched");
        assertEquals(open, venue.orders().openCount(), "open orders");
        assertEquals(open, venue.pool().allocatedCount(), "slots in use");
        assertEquals(open, tally.open(), "open orders as reports have it");
        assertEquals(ofDay, venue.orders().openDayCount(), "orders of the day");
        for (final int account : venue.accounts().ids().all())
        {
            final int counted = ofAccounts[venue.accounts().ids().index(account)];
            if (counted != venue.accounts().openOrders(account))
            {
                assertEquals(counted, venue.accounts().openOrders(account), "of account " + account);
            }
        }
        for (final int participant : venue.participants().ids().all())
        {
            assertEquals(ofParticipants[venue.participants().ids().index(participant)],
                venue.participants().get(participant).openOrders());
        }
        if (Long.MAX_VALUE != firstExpireNs)
        {
            final long deadlineNs = venue.timers().deadlineNs(Timers.EXPIRY);
            assertTrue(0 != deadlineNs &&
                deadlineNs <= Math.max(firstExpireNs, venue.timeNs() + Timers.SLICE_PAUSE_NS),
                "a timer comes before an order's time does");
        }
    }

    private void checkPrices(final Instrument instrument)
    {
        final TradingState trading = instrument.trading();
        assertEquals(market.book(instrument.instrumentId()).phase, trading.phase(), "the phase is public");
        final TradingPhase group = venue.markets().group(trading.groupId).phase();
        assertEquals(trading.isDelisted || TradingPhase.POST_CLOSE == group || TradingPhase.CLOSED == group,
            trading.isDayOver, "the day of an instrument is over where it is delisted, or its group has closed");
        assertTrue(!trading.isDelisted || TradingPhase.CLOSED == trading.phase(), "what is delisted stays closed");
        if (TradingPhase.CONTINUOUS == trading.phase())
        {
            assertTrue(!instrument.book().isCrossed(), "a book is not crossed in continuous trading");
            final long buyStop = trading.stops().bestPriceTicks(Side.SELL);
            final long sellStop = trading.stops().bestPriceTicks(Side.BUY);
            final long last = trading.lastTicks;
            assertTrue(0 == last || (0 == buyStop || buyStop > last) && (0 == sellStop || sellStop < last),
                "no stop waits whose price is reached");
        }
        if (0 != trading.phaseUntilNs())
        {
            final long deadlineNs = venue.timers().deadlineNs(Timers.PHASES);
            assertTrue(0 != deadlineNs &&
                deadlineNs <= Math.max(trading.phaseUntilNs(), venue.timeNs() + Timers.SLICE_PAUSE_NS),
                "a timer ends the phase");
        }
    }

    private void check(final Instrument instrument, final Side side)
    {
        final PublicBook.Line line = market.book(instrument.instrumentId()).line(side);
        final OrderBook book = instrument.book();
        int at = 0;
        for (int slot = book.first(side); Orders.NIL != slot; slot = book.next(slot))
        {
            check(slot, instrument, Orders.PLACE_BOOK);
            if (at >= line.count() || line.id(at) != venue.pool().orderId(slot) ||
                line.priceTicks(at) != venue.pool().priceTicks(slot) || line.lots(at) != venue.pool().leavesLots(slot))
            {
                throw new AssertionError("instrument " + instrument.instrumentId() + ", " + side + " " + at +
                    ": expected order " + venue.pool().orderId(slot) + ", public is " +
                    (at >= line.count() ? "none" : line.id(at) + ", " + line.lots(at) + "@" + line.priceTicks(at)));
            }
            assertTrue(side == venue.orders().side(slot) &&
                venue.orders().priceTicks(slot) == venue.pool().priceTicks(slot));
            at++;
        }
        assertEquals(line.count(), at, "the public book has what the book has");
        for (int slot = instrument.trading().stops().first(side); Orders.NIL != slot;
            slot = instrument.trading().stops().next(slot))
        {
            check(slot, instrument, Orders.PLACE_STOPS);
            final boolean isIfTouched = venue.orders().ordType(slot).name().endsWith("IF_TOUCHED");
            assertTrue(side != venue.orders().side(slot) ^ isIfTouched && !venue.orders().isTriggered(slot) &&
                venue.orders().stopTicks(slot) == venue.pool().priceTicks(slot));
        }
        checkWatched(instrument, side);
        for (int slot = instrument.trading().atClose().first(side); Orders.NIL != slot;
            slot = instrument.trading().atClose().next(slot))
        {
            check(slot, instrument, Orders.PLACE_AT_CLOSE);
            assertTrue(TimeInForce.AT_THE_CLOSE == venue.orders().timeInForce(slot) &&
                TradingPhase.CLOSING_AUCTION != instrument.trading().phase());
        }
    }

    private void checkWatched(final Instrument instrument, final Side side)
    {
        final WatchedOrders watched = instrument.trading().watched();
        final Orders orders = venue.orders();
        final long last = instrument.trading().lastTicks;
        long entrySeq = 0;
        for (final int slot : watched.slotsByEntry())
        {
            watched.refresh(slot);
            final long stop = orders.stopTicks(slot);
            assertTrue(orders.isWatched(slot) && orders.entrySeq(slot) > entrySeq, "in the order of entry");
            entrySeq = orders.entrySeq(slot);
            assertTrue(!instrument.trading().isContinuous() || 0 == last ||
                (orders.awaitsRise(slot) ? last < stop : last > stop) && !watched.isAnyReached(last),
                "no order is watched whose stop price is reached");
            assertTrue(watched.isAnyReached(stop), "the stop price is the one that is told");
            if (side == orders.side(slot) && !orders.isOneCancelsOther(slot))
            {
                check(slot, instrument, Orders.PLACE_STOPS);
            }
            else
            {
                rested += Orders.PLACE_BOOK == orders.place(slot) && side == orders.side(slot) ? 1 : 0;
            }
        }
    }

    private void check(final int slot, final Instrument instrument, final int place)
    {
        final Orders orders = venue.orders();
        final Side side = orders.side(slot);
        final int leaves = orders.leavesQty(slot);
        final int participant = orders.participantId(slot);
        final int account = venue.accounts().balances().accountId(orders.baseRow(slot));
        final TimeInForce tif = orders.timeInForce(slot);
        final int hidden = Orders.PLACE_BOOK == place ? leaves - venue.pool().leavesLots(slot) : 0;
        if (place != orders.place(slot) || !orders.isListed(slot) || hidden < 0 || leaves <= 0 ||
            0 != hidden && !orders.isIceberg(slot) ||
            leaves != tally.leaves(venue.pool().orderId(slot)) ||
            instrument.instrumentId() != orders.instrumentId(slot) ||
            slot != orders.find(participant, clOrdId(slot, participant)) ||
            Orders.PLACE_BOOK == place && orders.isIceberg(slot) &&
                venue.pool().leavesLots(slot) > orders.displayQty(slot))
        {
            throw new AssertionError("order " + venue.pool().orderId(slot) + " in " + place + ": flags " +
                Integer.toHexString(orders.flags(slot)) + ", open " + leaves + ", hidden " + hidden + ", shown " +
                venue.pool().leavesLots(slot) + ", as reports have it " + tally.leaves(venue.pool().orderId(slot)));
        }
        checkMayBeOpen(slot, instrument, account, participant);
        final long countedStop = countedStopTicks(slot);
        final long notional = Math.max(orders.heldTicks(slot), countedStop) * instrument.tickLotMinor() * leaves;
        rested -= orders.isOneCancelsOther(slot) ? 1 : 0;
        open++;
        items.add(new WorthModel.Item(account, instrument.instrumentId(), notional));
        ofDay += TimeInForce.DAY == tif || TimeInForce.AT_THE_OPEN == tif || TimeInForce.AT_THE_CLOSE == tif ? 1 : 0;
        ofAccounts[venue.accounts().ids().index(account)]++;
        ofParticipants[venue.participants().ids().index(participant)]++;
        accounts.add(orders.accountExposure(slot), side, leaves, notional);
        participants.add(orders.participantExposure(slot), side, leaves, notional);
        if (Side.BUY == side)
        {
            held[orders.quoteRow(slot)] +=
                OpenOrders.neededMinor(instrument, orders.heldTicks(slot), leaves, orders.feeRate(slot));
        }
        else
        {
            held[orders.baseRow(slot)] += leaves * instrument.lotSize();
        }
        if (orders.reservesExit(slot))
        {
            addExit(slot, instrument);
        }
        if (TimeInForce.GTD == tif)
        {
            firstExpireNs = Math.min(firstExpireNs, orders.expireTimeNs(slot));
        }
    }

    // A stop that trails, or whose price was reached on entry, counts at another price than its present one.
    private long countedStopTicks(final int slot)
    {
        final Orders orders = venue.orders();
        if (!orders.countsStop(slot))
        {
            return 0;
        }
        final long fixedTicks = orders.countedStopTicksIfSet(slot);
        if (0 == fixedTicks || !orders.awaitsRise(slot) && 0 == orders.trail(slot))
        {
            return orders.stopTicks(slot);
        }
        assertTrue(!orders.awaitsRise(slot) || fixedTicks >= orders.stopTicks(slot), "at least at its stop price");

        return fixedTicks;
    }

    private void addExit(final int entry, final Instrument instrument)
    {
        final Orders orders = venue.orders();
        final long tickMinor = instrument.tickLotMinor();
        final long limitMinor = Math.max(orders.takeProfitTicks(entry), orders.stopLossLimitTicks(entry)) * tickMinor;
        final long countedMinor = Math.max(limitMinor, orders.stopLossTicks(entry) * tickMinor);
        final Side side = Side.BUY == orders.side(entry) ? Side.SELL : Side.BUY;
        final int traded = orders.cumQty(entry);
        final int leaves = orders.leavesQty(entry);
        items.add(
            new WorthModel.Item(venue.accountId(entry), instrument.instrumentId(), (traded + leaves) * countedMinor));
        accounts.add(orders.accountExposure(entry), side, traded, traded * countedMinor);
        accounts.add(orders.accountExposure(entry), Side.SELL, leaves, leaves * countedMinor);
        participants.add(orders.participantExposure(entry), side, traded, traded * countedMinor);
        participants.add(orders.participantExposure(entry), Side.SELL, leaves, leaves * countedMinor);
        if (Side.SELL == side)
        {
            held[orders.baseRow(entry)] += traded * instrument.lotSize();
        }
        else if (0 != limitMinor)
        {
            final long soldMinor = orders.priceTicks(entry) * tickMinor;
            final long cost = limitMinor + feeAbove(limitMinor, orders.feeRate(entry));
            final long proceeds = soldMinor - feeAbove(soldMinor, orders.feeRate(entry));
            held[orders.quoteRow(entry)] +=
                traded * cost + (0 == soldMinor ? 0 : leaves) * Math.max(0, cost - proceeds);
        }
    }

    private static long feeAbove(final long minor, final int rate)
    {
        return 0 == rate ? 0 : FeeSchedule.feeMinor(minor, rate) + 1;
    }

    // As a command names it.
    private ClOrdId clOrdId(final int slot, final int participant)
    {
        venue.orders().clOrdId(slot, clOrdId).write(idBuffer, 0);
        return clOrdId.read(idBuffer, 0, venue.participants().get(participant).hashSalt());
    }

    private void checkMayBeOpen(
        final int slot, final Instrument instrument, final int account, final int participant)
    {
        final Orders orders = venue.orders();
        // So few orders are cancelled within the command.
        if (!venue.accounts().isVerified(account) || venue.killSwitches().isKilled(Scope.MARKET, 0) ||
            venue.killSwitches().isKilled(Scope.ACCOUNT, account) ||
            venue.killSwitches().isKilled(Scope.PARTICIPANT, participant))
        {
            throw new AssertionError("order " + venue.pool().orderId(slot) + " of account " + account +
                " is open, which may not trade");
        }
        assertTrue(!instrument.trading().isDelisted, "what is delisted has no orders");
        final TimeInForce tif = orders.timeInForce(slot);
        assertTrue(TimeInForce.IOC != tif || Orders.PLACE_STOPS == orders.place(slot));
        assertTrue(TimeInForce.FOK != tif || Orders.PLACE_STOPS == orders.place(slot));
        assertTrue(!instrument.trading().isContinuous() || Orders.PLACE_BOOK != orders.place(slot) ||
            orders.mayRest(slot) || TimeInForce.AT_THE_CLOSE == tif,
            "what is good for an auction only does not outlive it");
        final TradingPhase phase = instrument.trading().phase();
        assertTrue(TradingPhase.CLOSING_AUCTION != phase || TimeInForce.AT_THE_OPEN != tif,
            "an order at the open is in no closing auction");
        assertTrue(TradingPhase.OPENING_AUCTION != phase || Orders.PLACE_BOOK != orders.place(slot) ||
            TimeInForce.AT_THE_CLOSE != tif, "an order at the close is in no opening auction");
        // So few instruments and orders end within the command.
        assertTrue(!orders.endsWithDay(slot) || venue.orders().entrySeq(slot) > instrument.trading().dayEndSeq,
            "an order for the day does not outlive its instrument's day");
    }
}
