package io.gavel.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.candle.CandleInterval;
import io.gavel.candle.DayEnd;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.book.CorporateActions.Range;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the history keeps of the events, and what it answers. */
class HistoryTest
{
    private static final int AAPL = 7;
    private static final int MSFT = 8;
    private static final long FIRST = EventEncoder.FIRST_TIME_NS;
    private static final long START = TimeUnit.NANOSECONDS.toSeconds(FIRST);
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long MIDNIGHT = LocalDate.of(2020, 1, 30).toEpochDay() * 86_400;

    @TempDir
    private Path directory;

    private final EventEncoder events = new EventEncoder();
    private HistoryStore store;
    private HistoryWriter writer;
    private Retention retention = Retention.DEFAULT;

    /** An empty one. */
    HistoryStore newStore() throws SQLException
    {
        return new SqliteStore(directory.resolve(History.FILE_NAME));
    }

    @BeforeEach
    void begin() throws SQLException
    {
        store = newStore();
        open();
    }

    private void open() throws SQLException
    {
        final Connection connection = store.connect();
        assertTrue(store.claim(connection));
        writer = new HistoryWriter(store, connection, retention);
    }

    @AfterEach
    void close() throws SQLException
    {
        writer.close();
    }

    /** Writes the events that were encoded, and commits them. */
    private void write()
    {
        deliver(events.batch(), new TradeReader(writer));
        writer.commit(new Checkpoint(events.eventSeq(), 64 * events.eventSeq()));
    }

    private static void deliver(final byte[] batch, final TradeReader reader)
    {
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length,
            (templateId, buffer, offset, length, seq) -> reader.onEvent(templateId, buffer, offset));
    }

    private <T> T read(final Function<HistoryReader, T> question) throws SQLException
    {
        try (Connection connection = store.connect())
        {
            return question.apply(new HistoryReader(connection));
        }
    }

    private List<Candle> candles(final CandleInterval interval, final long toSeconds) throws SQLException
    {
        return withoutDetails(detailedCandles(interval, toSeconds));
    }

    private List<Candle> detailedCandles(final CandleInterval interval, final long toSeconds) throws SQLException
    {
        return read(reader -> reader.candles(AAPL, interval, 0, toSeconds, 1_000)).rows();
    }

    private static List<Candle> withoutDetails(final List<Candle> candles)
    {
        return candles.stream().map(candle -> candle.withDetails(null)).toList();
    }

    private static Candle candle(
        final long time, final long open, final long high, final long low, final long close, final long lots,
        final long notional, final long trades)
    {
        return new Candle(time, open, high, low, close, lots, 0, notional, trades);
    }

    private EventEncoder trade(final long timeNs, final long priceTicks, final long lots)
    {
        return events.at(timeNs).executed(AAPL, 1, Side.BUY, priceTicks, lots, 1);
    }

    @Test
    void shouldCarryThePriceWhereNothingIsTraded() throws SQLException
    {
        trade(FIRST, 100, 1);
        trade(FIRST + SECOND_NS, 120, 2);
        trade(FIRST + 130 * SECOND_NS, 90, 4).executed(MSFT, 2, Side.BUY, 5, 5, 1);
        write();

        assertEquals(List.of(
            candle(START, 100, 120, 100, 120, 3, 340, 2),
            candle(START + 60, 120, 120, 120, 120, 0, 0, 0),
            candle(START + 120, 90, 90, 90, 90, 4, 360, 1),
            candle(START + 180, 90, 90, 90, 90, 0, 0, 0)), candles(CandleInterval.MINUTE, START + 240));
        assertEquals(1_133_333, candles(CandleInterval.MINUTE, START + 1).get(0).vwapTenThousandths());
        assertEquals(List.of(candle(START, 100, 120, 90, 90, 7, 700, 3)), candles(CandleInterval.HOUR, START + 1));
        assertEquals(List.of(
            candle(START, 100, 100, 100, 100, 1, 100, 1),
            candle(START + 1, 120, 120, 120, 120, 2, 240, 1),
            candle(START + 2, 120, 120, 120, 120, 0, 0, 0)), candles(CandleInterval.SECOND, START + 3));
    }

    @ParameterizedTest
    @EnumSource
    void shouldGiveEachCandleOnceInEitherDirection(final CandleInterval interval) throws SQLException
    {
        final SplittableRandom random = new SplittableRandom(interval.ordinal());
        long seconds = START;
        for (int i = 0; i < 20; i++)
        {
            seconds += random.nextLong(4L * interval.seconds());
            trade(seconds * SECOND_NS, 100 + i, 1);
        }
        write();
        final long end = seconds + 1;
        final List<Candle> all = detailedCandles(interval, end);

        assertEquals(all, read(reader -> Stream.iterate(reader.oldestCandles(AAPL, interval, 0, end, 1),
            Objects::nonNull, page -> 0 == page.olderSeconds() ? null :
                reader.oldestCandles(AAPL, interval, page.olderSeconds(), end, 1 + random.nextInt(5)))
            .flatMap(page -> page.rows().stream()).toList()));
        assertEquals(all, read(reader -> Stream.iterate(reader.candles(AAPL, interval, 0, end, 1),
            Objects::nonNull, page -> 0 == page.olderSeconds() ? null :
                reader.candles(AAPL, interval, 0, page.olderSeconds(), 1 + random.nextInt(5)))
            .flatMap(page -> page.rows().stream()).sorted(Comparator.comparingLong(Candle::timeSeconds)).toList()));
    }

    @Test
    void shouldPageBackToTheFirstTrade() throws SQLException
    {
        for (int i = 0; i < 7; i++)
        {
            trade(FIRST + i * 60 * SECOND_NS, 100 + i, 1);
        }
        write();
        final List<Long> opens = new ArrayList<>();
        long to = START + 7 * 60;
        while (0 != to)
        {
            final long end = to;
            final HistoryReader.Page<Candle> page =
                read(reader -> reader.candles(AAPL, CandleInterval.MINUTE, 0, end, 3));
            assertTrue(page.rows().size() <= 3);
            opens.addAll(0, page.rows().stream().map(Candle::openTicks).toList());
            to = page.olderSeconds();
        }
        assertEquals(List.of(100L, 101L, 102L, 103L, 104L, 105L, 106L), opens);
    }

    @Test
    void shouldEndADayAtTheRollOverAChangeOfClocksAndARestart() throws SQLException
    {
        writer.onRollSet(1, new DayEnd(ZoneId.of("America/New_York"), LocalTime.of(17, 0)));
        tradeAt("2020-03-07T21:59:00Z", "2020-03-07T22:00:00Z");
        writer.close();
        open();
        tradeAt("2020-03-08T20:59:00Z", "2020-03-08T21:00:00Z");
        writer.onRollSet(events.eventSeq(), DayEnd.MIDNIGHT_UTC);
        tradeAt("2020-03-08T22:00:00Z");

        assertEquals(List.of("2020-03-07 1", "2020-03-08 2", "2020-03-09 2"), days());
    }

    @Test
    void shouldLearnARollThatWasSetBeforeItsEventsBegan() throws SQLException
    {
        writer.onRolled(1, TimeUnit.SECONDS.toNanos(Instant.parse("2020-03-03T22:00:00Z").getEpochSecond()));
        tradeAt("2020-03-02T23:00:00Z", "2020-03-03T21:59:00Z", "2020-03-03T22:00:00Z");

        assertEquals(List.of("2020-03-03 2", "2020-03-04 1"), days());
    }

    @Test
    void shouldGoOnToTheNextDateWhereAnInstrumentHasLeftItsCalendar() throws SQLException
    {
        writer.onDay(AAPL, LocalDate.of(2020, 3, 2).toEpochDay(), false);
        tradeAt("2020-03-02T15:00:00Z");
        writer.onDay(AAPL, 0, true);
        tradeAt("2020-03-03T15:00:00Z");

        assertEquals(List.of("2020-03-02 1", "2020-03-03 1"), days());
    }

    private void tradeAt(final String... times)
    {
        for (final String time : times)
        {
            trade(TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond()), 100, 1);
        }
        write();
    }

    private List<String> days() throws SQLException
    {
        return candles(CandleInterval.DAY, MIDNIGHT + 100 * 86_400).stream()
            .map(day -> LocalDate.ofEpochDay(day.timeSeconds() / 86_400) + " " + day.trades()).toList();
    }

    @Test
    void shouldCountATradeToTheDateThatTheVenueTellsBehindIt() throws SQLException
    {
        final LocalDate friday = LocalDate.of(2020, 1, 31);
        final long[] prices = {100, 100, 100, 100};
        // The opening auction of Friday is on Thursday in UTC.
        events.at(FIRST).auctionExecuted(AAPL, 1, 2, 100, 5, 0, 0)
            .statistics(AAPL, prices, 5, 1_000_000, 1, friday, false).executed(AAPL, 3, Side.BUY, 110, 1, 1);
        write();
        assertEquals(List.of(candle(MIDNIGHT + 86_400, 100, 110, 100, 110, 6, 610, 2)),
            candles(CandleInterval.DAY, MIDNIGHT + 2 * 86_400));

        events.statistics(AAPL, prices, 6, 1_000_000, 2, friday, true)
            .at(FIRST + 4 * 86_400 * SECOND_NS).auctionExecuted(AAPL, 1, 2, 90, 1, 0, 0)
            .statistics(AAPL, prices, 1, 900_000, 1, friday.plusDays(3), false);
        write();
        final long end = MIDNIGHT + 6 * 86_400;
        assertEquals(List.of(candle(MIDNIGHT + 86_400, 100, 110, 100, 110, 6, 610, 2),
            candle(MIDNIGHT + 4 * 86_400, 90, 90, 90, 90, 1, 90, 1)), candles(CandleInterval.DAY, end));
        assertEquals(List.of(MIDNIGHT - 3 * 86_400, MIDNIGHT + 4 * 86_400),
            candles(CandleInterval.WEEK, end).stream().map(Candle::timeSeconds).toList());
        assertEquals(List.of(MIDNIGHT - 29 * 86_400, MIDNIGHT + 2 * 86_400),
            candles(CandleInterval.MONTH, end).stream().map(Candle::timeSeconds).toList());
    }

    @Test
    void shouldGoOnBehindTheLastCommit() throws SQLException
    {
        trade(FIRST, 100, 1);
        write();
        final long committedSeq = events.eventSeq();
        trade(FIRST + SECOND_NS, 101, 1);
        final byte[] lost = events.batch();
        deliver(lost, new TradeReader(writer));
        // The process ends here: nothing of the second trade was committed.
        writer.close();
        open();

        try (Connection connection = store.connect())
        {
            assertEquals(
                new Checkpoint(committedSeq, 64 * committedSeq), HistoryStore.REACHED.read(connection));
        }
        deliver(lost, new TradeReader(writer));
        writer.commit(new Checkpoint(events.eventSeq(), 1));
        assertEquals(List.of(candle(START, 100, 101, 100, 101, 2, 201, 2)), candles(CandleInterval.MINUTE, START + 1));
    }

    @Test
    void shouldForgetOldTradesAndKeepTheirDays() throws SQLException
    {
        trade(FIRST, 100, 1);
        write();
        trade(FIRST + 40 * 86_400 * SECOND_NS, 110, 1);
        write();
        assertEquals(List.of(110L), read(reader -> reader.trades(AAPL, 0, Long.MAX_VALUE, Long.MAX_VALUE, 10)).stream()
            .map(Trade::priceTicks).toList());
        assertEquals(2, candles(CandleInterval.DAY, MIDNIGHT + 41 * 86_400).size());
    }

    private List<Trade> allTrades(final int instrumentId) throws SQLException
    {
        return read(reader -> reader.trades(instrumentId, 0, Long.MAX_VALUE, Long.MAX_VALUE, 1_000_000));
    }

    @Test
    void shouldLevelOffAtItsSizeAndSayFromWhenItIsComplete() throws SQLException
    {
        retention = new Retention(0, 256 << 10);
        writer.close();
        open();
        assertEquals(0, read(HistoryReader::completeSeconds));
        trade(FIRST, 1, 1).executed(MSFT, 2, Side.BUY, 5, 5, 1);
        for (int second = 1; second <= 200; second++)
        {
            for (int i = 0; i < 100; i++)
            {
                trade(FIRST + second * SECOND_NS, 100, 1);
            }
            write();
        }

        final List<Trade> kept = allTrades(AAPL);
        final long bytes = (long)kept.size() * store.tradeBytes();
        assertTrue(bytes > retention.bytes() / 2 && bytes < retention.bytes() * 5 / 4, kept.size() + " trades");
        assertEquals(List.of(), allTrades(MSFT));
        final long complete = read(HistoryReader::completeSeconds);
        assertEquals(100 * (START + 201 - complete),
            kept.stream().filter(each -> each.timeNs() >= complete * SECOND_NS).count());
        // The oldest trade's minute is cut, and its candle stays.
        trade(FIRST + 300 * SECOND_NS, 100, 1).busted(AAPL, kept.get(0).matchId() + 1, 100, 1)
            .busted(AAPL, kept.get(kept.size() - 50).matchId(), 100, 1);
        write();
        assertEquals(20_001, candles(CandleInterval.DAY, MIDNIGHT + 86_400).get(0).trades());
    }

    @Test
    void shouldAdjustForEachLaterSplitUntilARestoreLosesIt() throws SQLException
    {
        final long day = 86_400;
        final long kept = trade(FIRST, 600, 10).at(FIRST + SECOND_NS).adjusted(AAPL, 300, 2, 1).eventSeq();
        write();
        trade(FIRST + day * SECOND_NS, 330, 4).adjusted(AAPL, 220, 3, 2).adjusted(AAPL, 210, 1, 1);
        trade(FIRST + (day + 120) * SECOND_NS, 230, 1);
        write();
        final Function<HistoryReader, List<Candle>> days = reader ->
            withoutDetails(reader.adjusted(AAPL).candles(AAPL, CandleInterval.DAY, 0, MIDNIGHT + 2 * day, 9).rows());

        assertEquals(List.of(candle(MIDNIGHT, 200, 200, 200, 200, 30, 6_000, 1),
            candle(MIDNIGHT + day, 220, 230, 220, 230, 7, 1_550, 2)), read(days));

        assertTrue(writer.goBack(new Checkpoint(kept, 64 * kept)));
        assertEquals(candle(MIDNIGHT, 300, 300, 300, 300, 20, 6_000, 1), read(days).get(0));
    }

    /** The largest size is beyond what the database adds up. The split is within some of the periods. */
    @ParameterizedTest
    @ValueSource(longs = {100, 1L << 58})
    void shouldSumUpAPeriodAsItsMinutesDo(final long lotsMax) throws SQLException
    {
        final SplittableRandom random = new SplittableRandom(Long.getLong("summary.seed", 1));
        long seconds = 0;
        for (int i = 0; i < 200; i++)
        {
            seconds += random.nextInt(100);
            events.at(FIRST + seconds * SECOND_NS).executed(AAPL, 1, random.nextBoolean() ? Side.BUY : Side.SELL,
                random.nextLong(90, 110), random.nextLong(1, lotsMax), 1).executed(MSFT, 2, Side.BUY, 5, 5, 1);
            if (50 == i)
            {
                events.adjusted(AAPL, 50, 2, 1);
            }
        }
        write();
        final List<Candle> minutes =
            read(reader -> reader.adjusted(AAPL).candles(AAPL, CandleInterval.MINUTE, 0, START + 30_000, 1_000)).rows()
            .stream().filter(minute -> minute.trades() > 0).toList();

        for (long start = START; start < START + seconds + 600; start += 300)
        {
            final long from = start;
            final long to = from + 60L * random.nextInt(100);
            final Stream<Candle> before =
                minutes.reversed().stream().filter(minute -> minute.timeSeconds() < from).limit(1);
            final Stream<Candle> within = minutes.stream()
                .filter(minute -> minute.timeSeconds() >= from && minute.timeSeconds() < to)
                .reduce(Candle::followedBy).stream();
            assertEquals(Stream.concat(before, within).toList(),
                read(reader -> reader.adjusted(AAPL).summary(AAPL, from, to)));
        }
    }

    @Test
    void shouldKeepTheEndedDividendsThatARestoreLeaves() throws SQLException
    {
        final long kept = trade(FIRST, 600, 10).dividendBegan(1, 25).actionEnded(1).dividendBegan(2, 50).eventSeq();
        write();
        trade(FIRST + 5 * SECOND_NS, 600, 1).actionEnded(2).dividendBegan(3, 75).actionEnded(3);
        write();
        assertEquals(List.of("0.75", "0.50", "0.25"), dividends());

        assertTrue(writer.goBack(new Checkpoint(kept, 64 * kept)));
        assertEquals(List.of("0.25"), dividends());
    }

    @Test
    void shouldKeepAllActionsAndTellTheNewestThousandDividends() throws SQLException
    {
        for (int id = 1; id <= 1_000; id++)
        {
            deliver(events.dividendBegan(id, id).actionEnded(id).batch(), new TradeReader(writer));
        }
        events.dividendBegan(1_001, 1_001).actionEnded(1_001).renameBegan(1_002, "NEW").actionEnded(1_002);
        write();

        assertEquals(1_000, dividends().size());
        assertEquals("0.02", dividends().get(999));
        assertEquals(List.of(1L, 2L), read(reader -> reader.corporateActions(new Range(0, 0, 2))).stream()
            .map(action -> action.actionId()).toList());
        assertEquals("NEW", read(reader -> reader.corporateActions(new Range(1_001, 1, 2))).get(0).newAsset());
    }

    private List<String> dividends() throws SQLException
    {
        return read(HistoryReader::corporateActions).stream().map(action -> action.cash().toPlainString()).toList();
    }

    @Test
    void shouldGoBackToWhatItHadBeforeLostEvents() throws SQLException
    {
        trade(FIRST, 100, 1);
        trade(FIRST + SECOND_NS, 105, 2);
        write();
        final Checkpoint kept = new Checkpoint(events.eventSeq(), 64 * events.eventSeq());
        final long end = MIDNIGHT + 86_400;
        final List<?> before = List.of(allTrades(AAPL), allTrades(MSFT), candles(CandleInterval.MINUTE, START + 600),
            candles(CandleInterval.DAY, end));

        trade(FIRST + 5 * SECOND_NS, 200, 3).corrected(AAPL, 1, 100, 1, 90, 4).executed(MSFT, 2, Side.BUY, 5, 5, 1);
        write();
        trade(FIRST + 130 * SECOND_NS, 50, 1).busted(AAPL, 1, 90, 4).busted(AAPL, 2, 105, 2).busted(AAPL, 3, 200, 3);
        write();

        assertFalse(writer.goBack(new Checkpoint(1, 64)), "no commit is that early");
        assertTrue(writer.goBack(new Checkpoint(kept.eventSeq() + 1, 0)));
        assertEquals(before, List.of(allTrades(AAPL), allTrades(MSFT), candles(CandleInterval.MINUTE, START + 600),
            candles(CandleInterval.DAY, end)));
        try (Connection connection = store.connect())
        {
            assertEquals(kept, HistoryStore.REACHED.read(connection));
        }
    }

    /** Trades, busts and corrections at random: candles and averages equal those that are made of what holds. */
    @ParameterizedTest
    @ValueSource(longs = 1)
    void shouldEqualARecomputationFromTheTrades(final long seed) throws SQLException
    {
        final Random random = new Random(seed);
        final TreeMap<Long, Trade> holding = new TreeMap<>();
        long timeNs = FIRST;
        long matchId = 0;
        for (int i = 0; i < 600; i++)
        {
            timeNs += random.nextInt(8) * SECOND_NS / 2 + (0 == random.nextInt(50) ? 200 * SECOND_NS : 0);
            final long ticks = 80 + random.nextInt(40);
            final long lots = 1 + random.nextInt(5);
            final int what = random.nextInt(6);
            if (what > 1 || holding.isEmpty())
            {
                trade(timeNs, ticks, lots);
                holding.put(++matchId, new Trade(matchId, ticks, lots, Side.BUY, timeNs));
            }
            else
            {
                final List<Trade> all = new ArrayList<>(holding.values());
                final Trade old = all.get(random.nextInt(all.size()));
                events.at(timeNs);
                if (0 == what)
                {
                    events.busted(AAPL, old.matchId(), old.priceTicks(), old.lots());
                    holding.remove(old.matchId());
                }
                else
                {
                    events.corrected(AAPL, old.matchId(), old.priceTicks(), old.lots(), ticks, lots);
                    holding.put(old.matchId(), new Trade(old.matchId(), ticks, lots, Side.BUY, old.timeNs()));
                }
            }
            if (0 == random.nextInt(40))
            {
                write();
            }
        }
        write();
        final long end = TimeUnit.NANOSECONDS.toSeconds(timeNs) + 100;
        final InstrumentCandles live = new InstrumentCandles();
        holding.values().forEach(trade -> live.add(trade, new DayRolls(DayEnd.MIDNIGHT_UTC)));
        final InstrumentCandles loaded = read(reader -> reader.newest(AAPL));
        for (final CandleInterval interval : CandleInterval.values())
        {
            final List<Candle> candles = detailedCandles(interval, end);
            candles.forEach(candle -> assertEquals(naive(holding, interval, candle.timeSeconds()),
                0 == candle.trades() ? null : candle, "seed " + seed + " " + interval));
            final List<Candle> newest = candles.subList(Math.max(0, candles.size() - 2), candles.size());
            assertEquals(newest, live.newest(interval, end - 1), "seed " + seed + " " + interval);
            assertEquals(newest, loaded.newest(interval, end - 1), "seed " + seed + " " + interval);
        }
        for (final AverageWindow window : AverageWindow.values())
        {
            final List<Average> averages =
                read(reader -> reader.averages(AAPL, window, 0, end + 1, 1, 60)).rows();
            assertEquals(60, averages.size());
            averages.forEach(average ->
                assertEquals(naive(holding, window, average.timeSeconds()), average, "seed " + seed + " " + window));
            assertEquals(averages.get(59), live.average(window, end), "seed " + seed);
            assertEquals(averages.get(59), loaded.average(window, end), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("long")
    void shouldEqualARecomputationWithOtherSeeds(final long seed) throws SQLException
    {
        shouldEqualARecomputationFromTheTrades(seed);
    }

    private static Candle naive(final TreeMap<Long, Trade> trades, final CandleInterval interval, final long time)
    {
        final List<Trade> in = trades.values().stream().filter(trade ->
            interval.startOf(TimeUnit.NANOSECONDS.toSeconds(trade.timeNs())) == time).toList();
        if (in.isEmpty())
        {
            return null;
        }
        final Candle candle = candle(time, in.get(0).priceTicks(),
            in.stream().mapToLong(Trade::priceTicks).max().getAsLong(),
            in.stream().mapToLong(Trade::priceTicks).min().getAsLong(), in.get(in.size() - 1).priceTicks(),
            in.stream().mapToLong(Trade::lots).sum(),
            in.stream().mapToLong(trade -> trade.priceTicks() * trade.lots()).sum(), in.size());
        // The aggressor of each trade has bought.
        return candle.withDetails(new CandleDetails(
            in.get(0).matchId(), in.get(in.size() - 1).matchId(), candle.exactLots(), candle.notional()));
    }

    private static Average naive(final TreeMap<Long, Trade> trades, final AverageWindow window, final long end)
    {
        BigInteger prices = BigInteger.ZERO;
        long seconds = 0;
        long lots = 0;
        long notional = 0;
        final TreeMap<Long, List<Trade>> bySecond = trades.values().stream().collect(Collectors.groupingBy(
            trade -> TimeUnit.NANOSECONDS.toSeconds(trade.timeNs()), TreeMap::new, Collectors.toList()));
        for (long second = end - window.seconds(); second < end; second++)
        {
            final List<Trade> latest = second < bySecond.firstKey() ? null : bySecond.floorEntry(second).getValue();
            final long last = null == latest ? 0 : latest.get(latest.size() - 1).priceTicks();
            for (final Trade trade : bySecond.getOrDefault(second, List.of()))
            {
                lots += trade.lots();
                notional += trade.priceTicks() * trade.lots();
            }
            prices = prices.add(BigInteger.valueOf(last));
            seconds += 0 == last ? 0 : 1;
        }
        return new Average(end, prices.multiply(BigInteger.valueOf(10_000)).divide(BigInteger.valueOf(seconds))
            .longValueExact(), 0 == lots ? 0 : notional * 10_000 / lots);
    }
}
