package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.fee.FeeSchedule;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Exposures;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/** Trades as events tell them, and what they add up to today. */
final class TradeTally
{
    private final Venue venue;
    private final List<Trade> trades = new ArrayList<>();
    private final Long2ObjectHashMap<Trade> byMatchId = new Long2ObjectHashMap<>();
    // By instrument: the trades up to this number are of an earlier day for its limits.
    private final Int2IntHashMap uncounted = new Int2IntHashMap(0);
    private int told;
    private int today = 1;
    private long[] accountLots = new long[512];
    private long[] accountMinor = new long[512];
    private long[] participantLots = new long[512];
    private long[] participantMinor = new long[512];
    long busted;
    long corrected;

    /** One trade. */
    private static final class Trade
    {
        private final int number;
        private final int instrumentId;
        private long priceTicks;
        private long lots;
        private int reports;
        private int day;
        private int buyAccount;
        private int sellAccount;
        private boolean isBusted;

        private Trade(final int number, final int instrumentId, final long priceTicks, final long lots)
        {
            this.number = number;
            this.instrumentId = instrumentId;
            this.priceTicks = priceTicks;
            this.lots = lots;
        }
    }

    TradeTally(final Venue venue)
    {
        this.venue = venue;
    }

    long count()
    {
        return trades.size();
    }

    void onTrade(final long matchId, final int instrumentId, final long priceTicks, final long lots)
    {
        final Trade trade = new Trade(trades.size() + 1, instrumentId, priceTicks, lots);
        trades.add(trade);
        assertTrue(null == byMatchId.put(matchId, trade), "a match id is used once");
        assertEquals(venue.lineage().trades().id(trade.number), matchId, "trades are numbered without holes");
    }

    /** An execution, after the public event of its trade. */
    void onExecution(final ExecutionReportDecoder report)
    {
        final Trade trade = trades.get(trades.size() - 1);
        assertTrue(trade == byMatchId.get(report.matchId()), "the newest trade is told to its two sides");
        assertEquals(trade.lots, report.lastQtyLots(), "both sides trade the same quantity");
        assertEquals(trade.priceTicks, report.lastPxTicks(), "at the same price");
        assertEquals(trade.instrumentId, report.instrumentId());
        final boolean isBuy = Side.BUY == report.side();
        assertEquals(0, isBuy ? trade.buyAccount : trade.sellAccount, "one buy and one sell a trade");
        if (isBuy)
        {
            trade.buyAccount = (int)report.accountId();
        }
        else
        {
            trade.sellAccount = (int)report.accountId();
        }
        if (2 == ++trade.reports)
        {
            complete(trade);
        }
        final var kept = venue.trades().peek(trade.number);
        assertEquals(kept.feeMinor(report.side()), report.feeMinor());
        // FeeModel has the exact amount of a rebate.
        final long byRateMinor = FeeSchedule.feeMinor(minor(trade), kept.rate(report.side()));
        assertTrue(report.feeMinor() >= byRateMinor && report.feeMinor() <= Math.max(0, byRateMinor), "the fee");
        assertTrue(kept.feeMinor(Side.BUY) + kept.feeMinor(Side.SELL) >= 0, "no trade costs the venue money");
        assertEquals(kept.orderId(report.side()), report.orderId());
    }

    private void complete(final Trade trade)
    {
        followDays();
        told++;
        final var kept = venue.trades().peek(trades.size());
        trade.day = kept.day();
        assertEquals(trade.buyAccount, kept.accountId(Side.BUY));
        assertEquals(trade.sellAccount, kept.accountId(Side.SELL));
        if (isOfToday(trade))
        {
            count(trade, trade.lots, minor(trade));
        }
    }

    private long minor(final Trade trade)
    {
        return trade.priceTicks * instrument(trade).tickLotMinor() * trade.lots;
    }

    private Instrument instrument(final Trade trade)
    {
        return venue.instruments().get(trade.instrumentId);
    }

    /** What has traded today counts in the shares after a split, rounded up. */
    void onAdjusted(final InstrumentAdjustedDecoder event)
    {
        carryOver(event.instrumentId(), event.instrumentId(), event.newShares(), event.oldShares());
    }

    /** What has traded today counts in the lots of a successor too, rounded up. */
    void onDelisted(final InstrumentDelistedDecoder event)
    {
        if (0 != event.successorId())
        {
            final long oldLotSize = venue.instruments().get(event.instrumentId()).lotSize();
            carryOver(event.instrumentId(), event.successorId(), oldLotSize, event.lotSize());
        }
    }

    private void carryOver(final int fromId, final int toId, final long times, final long dividedBy)
    {
        followDays();
        final LongUnaryOperator convert = (lots) -> BigDecimal.valueOf(lots).multiply(BigDecimal.valueOf(times))
            .divide(BigDecimal.valueOf(dividedBy), 0, RoundingMode.UP).longValueExact();
        carryOver(venue.accountExposures(), accountLots, accountMinor, fromId, toId, convert);
        carryOver(venue.participantExposures(), participantLots, participantMinor, fromId, toId, convert);
    }

    private static void carryOver(final Exposures exposures, final long[] lots, final long[] minor, final int fromId,
        final int toId, final LongUnaryOperator convert)
    {
        for (int row = 0; row < exposures.rowCount(); row++)
        {
            if (exposures.item(row) == fromId && 0 != (lots[row] | minor[row]))
            {
                final int toRow = exposures.find(exposures.owner(row), toId);
                assertTrue(Exposures.NIL != toRow, "what has traded today still counts");
                lots[toRow] = convert.applyAsLong(lots[row]);
                minor[toRow] = minor[row];
                final int inherited = exposures.find(exposures.owner(row), toId | Exposures.INHERITED);
                if (fromId != toId && Exposures.NIL != inherited)
                {
                    minor[inherited] = minor[row];
                }
            }
        }
    }

    void onBusted(final long matchId)
    {
        followDays();
        final Trade trade = byMatchId.get(matchId);
        assertTrue(!trade.isBusted, "a trade is busted once");
        trade.isBusted = true;
        busted++;
        if (isOfToday(trade))
        {
            count(trade, -trade.lots, -minor(trade));
        }
    }

    void onCorrected(final long matchId, final long priceTicks, final long lots)
    {
        followDays();
        final Trade trade = byMatchId.get(matchId);
        assertTrue(!trade.isBusted && lots <= trade.lots, "a trade that stands is corrected");
        corrected++;
        final long lotsBefore = trade.lots;
        final long minorBefore = minor(trade);
        trade.priceTicks = priceTicks;
        trade.lots = lots;
        if (isOfToday(trade))
        {
            count(trade, lots - lotsBefore, minor(trade) - minorBefore);
        }
    }

    private void count(final Trade trade, final long lots, final long minor)
    {
        count(trade.buyAccount, trade.instrumentId, lots, minor);
        count(trade.sellAccount, trade.instrumentId, lots, minor);
    }

    private void count(final int account, final int instrumentId, final long lots, final long minor)
    {
        final int row = venue.accountExposures().find(account, instrumentId);
        final int position = venue.participantExposures().find(venue.accounts().participantId(account), instrumentId);
        count(venue.accountExposures(), row, accountLots, accountMinor, lots, minor);
        count(venue.participantExposures(), position, participantLots, participantMinor, lots, minor);
    }

    // A successor that has taken the day over counts all of it anew, in its own lots.
    private void count(
        final Exposures exposures, final int row, final long[] lots, final long[] minor, final long moreLots,
        final long moreMinor)
    {
        final long lotsBefore = lots[row];
        lots[row] += moreLots;
        minor[row] += moreMinor;

        final Instrument old = venue.instruments().get(exposures.item(row));
        final Instrument next = venue.instruments().get(old.trading().successorId);
        if (null == next || !venue.behaviour().has(Feature.INHERITED_CORRECTIONS))
        {
            return;
        }
        final int inherited = exposures.find(exposures.owner(row), next.instrumentId() | Exposures.INHERITED);
        if (Exposures.NIL != inherited && 0 != minor[inherited])
        {
            final LongUnaryOperator convert = (count) -> -Math.floorDiv(-count * old.lotSize(), next.lotSize());
            minor[inherited] += moreMinor;
            count(exposures, exposures.find(exposures.owner(row), next.instrumentId()), lots, minor,
                convert.applyAsLong(lots[row]) - convert.applyAsLong(lotsBefore), moreMinor);
        }
    }

    /** What was traded today is what the limits count, and each trade was told to two. */
    void check()
    {
        assertEquals(trades.size(), venue.matchId(), "each trade is public");
        assertEquals(trades.size(), told, "each trade has two executions");
        followDays();
        for (int row = 0; row < venue.accountExposures().rowCount(); row++)
        {
            if (accountLots[row] != venue.accountExposures().dayTradedLots(row) ||
                accountMinor[row] != venue.accountExposures().dayTradedNotionalMinor(row))
            {
                assertEquals(accountLots[row], venue.accountExposures().dayTradedLots(row), "account, lots today");
                assertEquals(accountMinor[row], venue.accountExposures().dayTradedNotionalMinor(row),
                    "account, notional today");
            }
        }
        for (int row = 0; row < venue.participantExposures().rowCount(); row++)
        {
            if (participantLots[row] != venue.participantExposures().dayTradedLots(row) ||
                participantMinor[row] != venue.participantExposures().dayTradedNotionalMinor(row))
            {
                assertEquals(participantLots[row], venue.participantExposures().dayTradedLots(row),
                    "participant, lots today");
                assertEquals(participantMinor[row], venue.participantExposures().dayTradedNotionalMinor(row),
                    "participant, notional today");
            }
        }
    }

    /** Both sides of each trade that stands, and counts today. */
    List<WorthModel.Item> ofToday()
    {
        final List<WorthModel.Item> items = new ArrayList<>();
        for (final Trade trade : trades)
        {
            if (isOfToday(trade) && !trade.isBusted)
            {
                items.add(new WorthModel.Item(trade.buyAccount, trade.instrumentId, minor(trade)));
                items.add(new WorthModel.Item(trade.sellAccount, trade.instrumentId, minor(trade)));
            }
        }
        return items;
    }

    private boolean isOfToday(final Trade trade)
    {
        return trade.day == today && trade.number > uncounted.get(trade.instrumentId);
    }

    // The state is ahead of the events, so a day begins here only when all trades before it have been told.
    private void followDays()
    {
        if (today != venue.day() && (told == venue.matchId() || venue.trades().peek(told + 1L).day() == venue.day()))
        {
            today = venue.day();
            forget((instrumentId) -> true);
        }
        for (final int id : venue.instruments().ids().all())
        {
            final int due = id;
            final int before = (int)venue.instruments().get(id).trading().uncountedTrades;
            if (before != uncounted.get(id) && before <= told)
            {
                uncounted.put(id, before);
                forget((instrumentId) -> instrumentId == due);
            }
        }
    }

    private void forget(final IntPredicate isDue)
    {
        forget(venue.accountExposures(), accountLots, accountMinor, isDue);
        forget(venue.participantExposures(), participantLots, participantMinor, isDue);
    }

    private static void forget(
        final Exposures exposures, final long[] lots, final long[] minor, final IntPredicate isDue)
    {
        for (int row = 0; row < exposures.rowCount(); row++)
        {
            if (isDue.test(exposures.item(row) & ~Exposures.INHERITED))
            {
                lots[row] = 0;
                minor[row] = 0;
            }
        }
    }
}
