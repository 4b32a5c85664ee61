package io.gavel.gateway.history;

import io.gavel.candle.CandleInterval;
import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;
import io.gavel.gateway.book.CorporateActions;
import io.gavel.gateway.book.Sized;
import io.gavel.gateway.book.Succession;
import io.gavel.gateway.book.Trade;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Answers questions from the history, all of one question as of the same commit. For one thread. */
public final class HistoryReader
{
    /** The longest period of a {@link #summary}. */
    public static final long SUMMARY_SECONDS_MAX = TimeUnit.DAYS.toSeconds(2);

    /** Columns of a candle. */
    static final String CANDLE = "time, open, high, low, close, volume, notional_high, notional_low, trades, " +
        "volume_carry, notional_high_carry, " + DetailColumns.NAMES;

    /** Columns of a trade. */
    static final String TRADE = "match_id, time_ns, price_ticks, lots, aggressor, busted, corrected, lots_carry";

    // Of the minutes from a time on; behind all trades where there is none.
    private static final String FIRST_MATCH_ID = "COALESCE((SELECT first_match_id FROM candle WHERE " +
        "instrument_id = ? AND seconds = " + HistoryWriter.MINUTE + " AND time >= ? ORDER BY time, date LIMIT 1), " +
        Long.MAX_VALUE + ")";

    private final Connection connection;
    // For what a question about many symbols asks again and again.
    private final Sql sql;

    // Null where each instrument is read by itself.
    private final Succession succession;
    private final Splits splits;

    /**
     * Some of many, and where those before begin.
     *
     * @param rows         oldest first.
     * @param olderSeconds end of the page before, exclusive, epoch seconds; 0 where there is none. Of the oldest
     *                     candles: the start of the page after.
     */
    public record Page<T>(List<T> rows, long olderSeconds)
    {
    }

    /** A split of an instrument, in the minute that starts at a time in epoch seconds. */
    public record Split(int instrumentId, long minuteSeconds, int newShares, int oldShares)
    {
    }

    /** Whose rows are read, and how many of the answer's units are in a tick and in a lot of it. */
    private record Source(int instrumentId, long ticks, long lots)
    {
    }

    HistoryReader(final Connection connection)
    {
        this(Sql.caching(connection).failingWith("cannot read the history"), null, Splits.NONE);
    }

    private HistoryReader(final Sql sql, final Succession succession, final Splits splits)
    {
        this.sql = sql;
        connection = sql.connection();
        this.succession = succession;
        this.splits = splits;
    }

    /** A reader that answers for the newest of these instruments with the trades of all, counted in their units. */
    public HistoryReader of(final Succession instruments)
    {
        return new HistoryReader(sql, OutsideRows.numbered(connection, instruments), Splits.NONE);
    }

    /** A reader whose candles of an instrument count in the shares after all its splits. */
    public HistoryReader adjusted(final int instrumentId)
    {
        return new HistoryReader(
            sql, succession, Splits.read(sql, sources(instrumentId).stream().map(Source::instrumentId).toList()));
    }

    /** The splits by which {@link #adjusted(int)} converts. */
    public List<Split> splits(final int instrumentId)
    {
        return adjusted(instrumentId).splits();
    }

    /** The splits by which this reader converts. */
    public List<Split> splits()
    {
        return splits.list();
    }

    /** The newest splits and dividends that have ended, newest first. */
    public List<CorporateActions.Stored> corporateActions()
    {
        return corporateActions(null);
    }

    /** The actions of a range that have ended, oldest first. Without a range, as {@link #corporateActions()}. */
    public List<CorporateActions.Stored> corporateActions(final CorporateActions.Range range)
    {
        return Sql.call("cannot read the corporate actions", () -> ActionRows.readEnded(connection, range));
    }

    // Oldest first: none has traded after a later one was listed.
    private List<Source> sources(final int instrumentId)
    {
        return null == succession ? List.of(new Source(instrumentId, 1, 1)) : succession.listings().stream()
            .map(each -> new Source(each.instrumentId(), succession.ticksIn(each), succession.lotsIn(each))).toList();
    }

    /** The second from which no trade is missing, since 1970; 0 where none ever was. */
    public long completeSeconds()
    {
        return Sql.call("cannot read how much is kept", () ->
            Math.floorDiv(Sql.numbers(connection, "SELECT complete_ns FROM trade_kept").get(0) - 1,
                TimeUnit.SECONDS.toNanos(1)) + 1);
    }

    /** Reads a candle from the columns of {@link #CANDLE}. */
    static Candle candle(final ResultSet row, final int column) throws SQLException
    {
        final Candle candle = new Candle(row.getLong(column), row.getLong(column + 1), row.getLong(column + 2),
            row.getLong(column + 3), row.getLong(column + 4), row.getLong(column + 5), row.getLong(column + 6),
            row.getLong(column + 7), row.getLong(column + 8), null, null,
            DetailColumns.read(row, column + 11, row.getLong(column + 8)));
        return 0 == row.getLong(column + 9) && 0 == row.getLong(column + 10) ? candle : candle.withSums(
            Carries.read(row, column + 5, column + 9),
            Candle.notional(Carries.read(row, column + 6, column + 10), candle.notionalLow()));
    }

    /**
     * The newest candles of a time.
     *
     * @param fromSeconds start of the oldest at the earliest, epoch seconds.
     * @param toSeconds   end of that time, exclusive: a candle that starts before it is whole.
     * @param limit       at most so many.
     */
    public Page<Candle> candles(final int instrumentId, final CandleInterval interval, final long fromSeconds,
        final long toSeconds, final int limit)
    {
        final long first = Math.max(interval.startOf(toSeconds - 1 - (limit - 1L) * interval.seconds()),
            ceiling(interval, fromSeconds));
        return Sql.call("cannot read candles", () ->
        {
            final Candle before = newest(instrumentId, interval, first);
            final List<Candle> found =
                read(instrumentId, interval, first, interval.next(interval.startOf(toSeconds - 1)));
            return new Page<>(filled(interval, found, before, first, toSeconds),
                null != before && first > fromSeconds ? first : 0);
        });
    }

    /** As {@link #candles}, but the oldest of that time. */
    public Page<Candle> oldestCandles(final int instrumentId, final CandleInterval interval, final long fromSeconds,
        final long toSeconds, final int limit)
    {
        return Sql.call("cannot read candles", () ->
        {
            final long from = ceiling(interval, fromSeconds);
            final Candle before = newest(instrumentId, interval, from);
            final long first = null != before ? from : firstTraded(instrumentId, interval, from, toSeconds);
            // Days are few, and a closed one has no candle.
            final long end = interval.isOfDays() ? toSeconds :
                Math.min(toSeconds, first + (long)limit * interval.seconds());
            final List<Candle> rows = first >= end ? List.of() : filled(interval,
                read(instrumentId, interval, first, interval.next(interval.startOf(end - 1))), before, first, end);
            return rows.size() > limit ? new Page<>(rows.subList(0, limit), rows.get(limit).timeSeconds()) :
                new Page<>(rows, end < toSeconds ? end : 0);
        });
    }

    /**
     * The last minute with a trade before a period, if there is one. Then all trades of the period as one candle, or as
     * one of each instrument that has had the symbol. Such a candle has the time of its first minute with a trade.
     */
    public List<Candle> summary(final int instrumentId, final long fromSeconds, final long toSeconds)
    {
        final boolean isSplit = splits().stream().anyMatch(split -> split.minuteSeconds >= fromSeconds);

        return Sql.call("cannot read candles", () ->
        {
            final List<Candle> candles = new ArrayList<>();
            Optional.ofNullable(newest(instrumentId, CandleInterval.MINUTE, fromSeconds)).ifPresent(candles::add);
            for (final Source source : sources(instrumentId))
            {
                final Optional<Candle> sum =
                    isSplit ? Optional.empty() : MinuteSums.of(sql, source.instrumentId, fromSeconds, toSeconds);
                candles.add(sum.isPresent() ?
                    sum.get().times(source.ticks, source.lots) : sumOfEach(source, fromSeconds, toSeconds));
            }
            candles.removeIf(candle -> 0 == candle.trades());
            return candles;
        });
    }

    private Candle sumOfEach(final Source source, final long fromSeconds, final long toSeconds) throws SQLException
    {
        return Sql.list(connection, row -> stored(source, HistoryWriter.MINUTE, row), "SELECT " + CANDLE +
            " FROM candle WHERE instrument_id = ? AND seconds = ? AND time >= ? AND time < ? AND trades > 0 " +
            "ORDER BY time, date", source.instrumentId, HistoryWriter.MINUTE, fromSeconds, toSeconds)
            .stream().reduce(Candle::followedBy).orElse(Candle.empty(fromSeconds, 0));
    }

    /** The start of the first candle of a time that has a trade; the end of the time where there is none. */
    private long firstTraded(final int instrumentId, final CandleInterval interval, final long fromSeconds,
        final long toSeconds) throws SQLException
    {
        if (CandleInterval.SECOND == interval)
        {
            return listTrades(instrumentId, fromSeconds, toSeconds, " AND busted = 0", false, 1)
                .stream().map(trade -> TimeUnit.NANOSECONDS.toSeconds(trade.timeNs())).findFirst().orElse(toSeconds);
        }
        return tradedTimes(instrumentId, interval, "time >= ? ORDER BY time", fromSeconds).stream()
            .min(Long::compare).map(interval::startOf).orElse(toSeconds);
    }

    /** Of each source, the time of the first stored candle with a trade that fits a condition with an order. */
    private List<Long> tradedTimes(final int instrumentId, final CandleInterval interval, final String condition,
        final long seconds)
    {
        final List<Long> times = new ArrayList<>();
        for (final Source source : sources(instrumentId))
        {
            times.addAll(sql.list(row -> row.getLong(1), "SELECT time FROM candle WHERE instrument_id = ? AND " +
                "seconds = ? AND trades > 0 AND " + condition + " LIMIT 1", source.instrumentId, partSeconds(interval),
                seconds));
        }
        return times;
    }

    private static long ceiling(final CandleInterval interval, final long seconds)
    {
        final long start = interval.startOf(seconds);
        return start == seconds ? start : interval.next(start);
    }

    /** Puts a candle where nothing was traded: by the clock up to an hour, from a day on where the venue had a day. */
    private static List<Candle> filled(final CandleInterval interval, final List<Candle> found, final Candle before,
        final long fromSeconds, final long toSeconds)
    {
        final List<Candle> result = new ArrayList<>();
        Candle last = before;
        if (interval.isOfDays())
        {
            for (final Candle candle : found)
            {
                last = candle.trades() > 0 || null == last ? candle :
                    Candle.empty(candle.timeSeconds(), last.closeTicks());
                if (0 != last.closeTicks())
                {
                    result.add(last);
                }
            }
            return result;
        }
        int next = 0;
        for (long time = fromSeconds; time < toSeconds; time += interval.seconds())
        {
            if (next < found.size() && found.get(next).timeSeconds() == time)
            {
                last = found.get(next++);
                result.add(last);
            }
            else if (null != last)
            {
                result.add(Candle.empty(time, last.closeTicks()));
            }
            else if (next == found.size())
            {
                return result;
            }
            else
            {
                time = found.get(next).timeSeconds() - interval.seconds();
            }
        }
        return result;
    }

    /** The candles of a time that are there, oldest first: those with a trade, and days. */
    private List<Candle> read(final int instrumentId, final CandleInterval interval, final long fromSeconds,
        final long toSeconds) throws SQLException
    {
        if (CandleInterval.SECOND == interval)
        {
            final List<Candle> seconds = new ArrayList<>();
            readSeconds(instrumentId, fromSeconds, toSeconds, seconds::add);
            return seconds;
        }
        final Map<Long, Candle> byStart = new TreeMap<>();
        for (final Source source : sources(instrumentId))
        {
            try (PreparedStatement query = Sql.bind(connection.prepareStatement("SELECT " + CANDLE +
                " FROM candle WHERE instrument_id = ? AND seconds = ? AND time >= ? AND time < ?" +
                (interval.isOfDays() ? "" : " AND trades > 0") + " ORDER BY time, date"),
                source.instrumentId, partSeconds(interval), fromSeconds, toSeconds);
                ResultSet rows = query.executeQuery())
            {
                while (rows.next())
                {
                    final Candle part = stored(source, partSeconds(interval), rows);
                    final long start = interval.startOf(part.timeSeconds());
                    byStart.merge(start, part.at(start), Candle::followedBy);
                }
            }
        }
        return new ArrayList<>(byStart.values());
    }

    /** A row's candle in the answer's units. One that a split cuts is made of its parts, while those are kept. */
    private Candle stored(final Source source, final int seconds, final ResultSet row) throws SQLException
    {
        final Candle candle = candle(row, 1).times(source.ticks, source.lots);
        final long time = candle.timeSeconds();
        if (candle.trades() > 0 && splits.cut(source.instrumentId, seconds, candle))
        {
            final Candle joined = HistoryWriter.DAY == seconds ? dayOfMinutes(source, time) :
                minuteOfTrades(source, time);
            if (joined.trades() == candle.trades())
            {
                return joined;
            }
        }
        return 0 == candle.trades() ? candle : splits.ofStored(source.instrumentId, seconds, candle);
    }

    private Candle dayOfMinutes(final Source source, final long time) throws SQLException
    {
        final long day = HistoryWriter.DAY;
        return Sql.list(connection, row -> stored(source, HistoryWriter.MINUTE, row), "SELECT " + CANDLE +
            " FROM candle WHERE instrument_id = ? AND seconds = ? AND time >= ? AND time < ? AND date = ? " +
            "ORDER BY time", source.instrumentId, HistoryWriter.MINUTE, time - day, time + 2 * day, time / day)
            .stream().reduce(Candle.empty(time, 0), Candle::followedBy);
    }

    private Candle minuteOfTrades(final Source source, final long time) throws SQLException
    {
        Candle joined = Candle.empty(time, 0);
        try (PreparedStatement query =
            trades(source.instrumentId, time, time + HistoryWriter.MINUTE, " AND busted = 0 ORDER BY match_id");
            ResultSet rows = query.executeQuery())
        {
            while (rows.next())
            {
                joined = joined.followedBy(candleOf(trade(rows, source)));
            }
        }
        return joined;
    }

    private Candle candleOf(final Trade trade)
    {
        return splits.ofTrade(trade.matchId(),
            Candle.of(TimeUnit.NANOSECONDS.toSeconds(trade.timeNs()), trade));
    }

    private static int partSeconds(final CandleInterval interval)
    {
        return interval.isOfDays() ? HistoryWriter.DAY : HistoryWriter.MINUTE;
    }

    private void readSeconds(
        final int instrumentId, final long fromSeconds, final long toSeconds, final Consumer<Candle> consumer)
        throws SQLException
    {
        Candle second = null;
        for (final Source source : sources(instrumentId))
        {
            try (PreparedStatement query =
                trades(source.instrumentId, fromSeconds, toSeconds, " AND busted = 0 ORDER BY match_id");
                ResultSet rows = query.executeQuery())
            {
                while (rows.next())
                {
                    final Candle next = candleOf(trade(rows, source));
                    if (null != second && second.timeSeconds() != next.timeSeconds())
                    {
                        consumer.accept(second);
                        second = null;
                    }
                    second = null == second ? next : second.followedBy(next);
                }
            }
        }
        if (null != second)
        {
            consumer.accept(second);
        }
    }

    /** Asks for the trades of a time. They are found by their numbers: a minute knows its first. */
    private PreparedStatement trades(final int instrumentId, final long fromSeconds, final long toSeconds,
        final String more, final long... values) throws SQLException
    {
        final long[] all = LongStream.concat(LongStream.of(
            instrumentId, TimeUnit.SECONDS.toNanos(fromSeconds), TimeUnit.SECONDS.toNanos(toSeconds),
            instrumentId, CandleInterval.MINUTE.startOf(fromSeconds), instrumentId, toSeconds),
            LongStream.of(values)).toArray();
        return Sql.bind(connection.prepareStatement("SELECT " + TRADE + " FROM trade WHERE instrument_id = ? AND " +
            "time_ns >= ? AND time_ns < ? AND match_id >= " + FIRST_MATCH_ID + " AND match_id < " + FIRST_MATCH_ID +
            more), all);
    }

    private static Trade trade(final ResultSet row, final Source source) throws SQLException
    {
        return trade(row).times(source.ticks, source.lots);
    }

    /** Reads a trade from the columns of {@link #TRADE}. */
    static Trade trade(final ResultSet row) throws SQLException
    {
        final int aggressor = row.getInt(5);
        final BigInteger lots = Carries.read(row, 4, 8);
        return new Trade(row.getLong(1), row.getLong(3), Sized.capped(lots),
            aggressor < 0 ? null : Side.get((short)aggressor), row.getLong(2), 0 != row.getInt(6), 0 != row.getInt(7),
            Sized.large(lots));
    }

    /** The newest candle with a trade that starts before a time, or null. */
    private Candle newest(final int instrumentId, final CandleInterval interval, final long beforeSeconds)
        throws SQLException
    {
        final List<Long> last = CandleInterval.SECOND == interval ?
            listTrades(instrumentId, 0, beforeSeconds, " AND busted = 0", true, 1).stream()
                .map(trade -> TimeUnit.NANOSECONDS.toSeconds(trade.timeNs())).toList() :
            tradedTimes(instrumentId, interval, "time < ? ORDER BY time DESC", beforeSeconds);
        return last.isEmpty() ? null : last(instrumentId, interval, Collections.max(last), beforeSeconds);
    }

    /** The candle of a time, as far as it is before another time. */
    private Candle last(
        final int instrumentId, final CandleInterval interval, final long seconds, final long beforeSeconds)
        throws SQLException
    {
        final long start = interval.startOf(seconds);
        return read(instrumentId, interval, start, Math.min(beforeSeconds, interval.next(start))).get(0);
    }

    /**
     * The newest averages of a time.
     *
     * @param fromSeconds earliest end of a window, epoch seconds.
     * @param toSeconds   exclusive.
     * @param stepSeconds from one to the next: they are at multiples of it.
     * @param limit       at most so many.
     */
    public Page<Average> averages(final int instrumentId, final AverageWindow window, final long fromSeconds,
        final long toSeconds, final int stepSeconds, final int limit)
    {
        final long last = toSeconds - 1 - Math.floorMod(toSeconds - 1, stepSeconds);
        final long first = Math.max(last - (limit - 1L) * stepSeconds, Math.floorDiv(
            fromSeconds + stepSeconds - 1, stepSeconds) * stepSeconds);
        final List<Average> result = new ArrayList<>();
        return Sql.call("cannot read averages", () ->
        {
            final RecentSeconds recent = new RecentSeconds();
            final Candle before = newest(instrumentId, CandleInterval.SECOND, first - window.seconds());
            if (null != before)
            {
                recent.add(before);
            }
            final long[] next = {first};
            readSeconds(instrumentId, first - window.seconds(), last, second ->
            {
                for (; next[0] <= second.timeSeconds(); next[0] += stepSeconds)
                {
                    add(result, recent.average(window, next[0]));
                }
                recent.add(second);
            });
            for (; next[0] <= last; next[0] += stepSeconds)
            {
                add(result, recent.average(window, next[0]));
            }
            return new Page<>(result, null != before && first > fromSeconds ? first : 0);
        });
    }

    private static void add(final List<Average> result, final Average average)
    {
        if (0 != average.twapTenThousandths())
        {
            result.add(average);
        }
    }

    /**
     * The newest trades of a time, those that are void among them.
     *
     * @param fromSeconds   epoch seconds.
     * @param toSeconds     exclusive.
     * @param beforeMatchId number of the trade that they were made before.
     * @return newest first.
     */
    public List<Trade> trades(final int instrumentId, final long fromSeconds, final long toSeconds,
        final long beforeMatchId, final int limit)
    {
        return listTrades(instrumentId, fromSeconds, toSeconds, " AND match_id < ?", true, limit, beforeMatchId);
    }

    /** As {@link #trades(int, long, long, long, int)}, but the oldest behind a trade, and oldest first. */
    public List<Trade> tradesAfter(final int instrumentId, final long fromSeconds, final long toSeconds,
        final long afterMatchId, final int limit)
    {
        return listTrades(instrumentId, fromSeconds, toSeconds, " AND match_id > ?", false, limit, afterMatchId);
    }

    private List<Trade> listTrades(final int instrumentId, final long fromSeconds, final long toSeconds,
        final String condition, final boolean isNewestFirst, final int limit, final long... values)
    {
        final List<Source> sources = sources(instrumentId);
        final List<Trade> result = new ArrayList<>();
        for (int i = 0; i < sources.size() && result.size() < limit; i++)
        {
            final Source source = sources.get(isNewestFirst ? sources.size() - 1 - i : i);
            try (PreparedStatement query = trades(source.instrumentId, fromSeconds, toSeconds, condition +
                " ORDER BY match_id" + (isNewestFirst ? " DESC" : "") + " LIMIT " + (limit - result.size()), values))
            {
                result.addAll(Sql.list(query, row -> trade(row, source)));
            }
            catch (final SQLException e)
            {
                throw new DatabaseException("cannot read trades", e);
            }
        }
        return result;
    }

    /** As {@link #newest(int)}, of an outside instrument. */
    InstrumentCandles newest(final Listing outside)
    {
        return newest(OutsideRows.find(connection, outside));
    }

    DayRolls rolls()
    {
        return Sql.call("cannot read the roll of days", () -> DayRolls.read(connection));
    }

    /** What the feed's thread keeps of an instrument, as the history has it. */
    InstrumentCandles newest(final int instrumentId)
    {
        return Sql.call("cannot read the newest candles", () ->
        {
            final TradingDay day = Sql.first(connection, HistoryWriter::day,
                "SELECT " + HistoryWriter.DAY_COLUMNS + " FROM trading_day WHERE instrument_id = ?", instrumentId)
                .orElseGet(TradingDay::new);
            final List<Trade> last = trades(instrumentId, 0, Long.MAX_VALUE, Long.MAX_VALUE, 1);
            final InstrumentCandles result = new InstrumentCandles(day, last.isEmpty() ? 0 : last.get(0).matchId());
            for (final CandleInterval interval : CandleInterval.values())
            {
                final Candle newest = newest(instrumentId, interval, Long.MAX_VALUE);
                result.restore(interval, newest,
                    null == newest ? null : newest(instrumentId, interval, newest.timeSeconds()));
            }
            final Candle second = newest(instrumentId, CandleInterval.SECOND, Long.MAX_VALUE);
            if (null != second)
            {
                final long from = second.timeSeconds() - AverageWindow.SECONDS_MAX;
                final Candle before = newest(instrumentId, CandleInterval.SECOND, from);
                if (null != before)
                {
                    result.restore(before);
                }
                readSeconds(instrumentId, from, Long.MAX_VALUE, result::restore);
            }
            return result;
        });
    }
}
