package io.gavel.gateway.history;

import io.gavel.candle.CandleInterval;
import io.gavel.candle.DayEnd;
import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Writes trades, and candles of a minute and of a day made of them, in one transaction with the place in the event
 * stream that they reach. Longer candles are made of these when they are read. For one thread.
 */
final class HistoryWriter implements ProjectionWriter, TradeReader.Listener, AutoCloseable
{
    static final int MINUTE = CandleInterval.MINUTE.seconds();
    static final int DAY = CandleInterval.DAY.seconds();

    /** As {@link #day(ResultSet)} reads them. */
    static final String DAY_COLUMNS = "instrument_id, date, told, over, first_match_id";

    private static final String INSERT_CANDLE = "INSERT INTO candle (instrument_id, seconds, time, date, " +
        "first_match_id, open, high, low, close, volume, notional_high, notional_low, trades, volume_carry, " +
        "notional_high_carry, " + DetailColumns.NAMES + ") ";
    private static final String EMPTY_CANDLES = "UPDATE candle SET open = 0, high = 0, low = 0, close = 0, " +
        "volume = 0, notional_high = 0, notional_low = 0, trades = 0, volume_carry = 0, notional_high_carry = 0, " +
        DetailColumns.EMPTY + " ";
    private static final int FORGOTTEN_MIN = 1_000;

    private final Connection connection;
    private final PreparedStatement insertTrade;
    private final PreparedStatement addCandle;
    private final PreparedStatement insertEmptyDay;
    private final HistoryStore store;
    private final TradeReader trades = new TradeReader(this);
    private final Map<Integer, TradingDay> days = new HashMap<>();
    private final Map<Integer, TradingDay> changedDays = new HashMap<>();
    private final Map<Span, Part> parts = new LinkedHashMap<>();
    private final HistoryTrimmer trimmer;
    private final HistoryMarks marks;
    private DayRolls rolls;
    private long eventSeq;
    private long committedSeq;
    private long lastMatchId;
    private long newestNs;
    private long newestDate;
    private long begunDate = -1;
    private long tradesInTransaction;

    /** What a row of candles is about. */
    private record Span(int instrumentId, int seconds, long time, long date)
    {
    }

    /** What comes to a row of candles. */
    private record Part(long firstMatchId, Candle candle)
    {
        Part followedBy(final Part later)
        {
            return new Part(firstMatchId, candle.followedBy(later.candle));
        }
    }

    /**
     * Goes on with what is there.
     *
     * @param connection that has the right to write; owned by this from here on.
     * @param retention  of trades and candles of a minute. Candles of a day are always kept.
     */
    HistoryWriter(final HistoryStore store, final Connection connection, final Retention retention) throws SQLException
    {
        this.store = store;
        this.connection = connection;
        committedSeq = HistoryStore.REACHED.read(connection).eventSeq();
        eventSeq = committedSeq;
        trimmer = new HistoryTrimmer(store, connection, retention);
        marks = new HistoryMarks(connection, committedSeq);
        // An earlier release writes a history anew, and leaves these.
        Splits.deleteBehind(connection, committedSeq);
        ActionRows.deleteBehind(connection, committedSeq);
        DayRolls.deleteBehind(connection, committedSeq);
        rolls = DayRolls.read(connection);
        lastMatchId = number("SELECT MAX((SELECT MAX(match_id) FROM trade " +
            "WHERE trade.instrument_id = trading_day.instrument_id)) FROM trading_day");
        insertTrade = connection.prepareStatement("INSERT INTO trade (instrument_id, match_id, time_ns, " +
            "price_ticks, lots, aggressor, busted, corrected, date, lots_carry) VALUES (?, ?, ?, ?, ?, ?, 0, 0, ?, ?)");
        addCandle = connection.prepareStatement(INSERT_CANDLE +
            "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?" + ", ?".repeat(DetailColumns.COUNT) + ") " +
            "ON CONFLICT (instrument_id, seconds, time, date) DO UPDATE SET " +
            "open = CASE WHEN candle.trades = 0 THEN excluded.open ELSE candle.open END, " +
            "high = CASE WHEN candle.trades = 0 OR excluded.high > candle.high THEN excluded.high " +
            "ELSE candle.high END, " +
            "low = CASE WHEN candle.trades = 0 OR excluded.low < candle.low THEN excluded.low ELSE candle.low END, " +
            "close = excluded.close, " + Carries.sum("volume") + ", " + Carries.sum("notional_high") + ", " +
            "notional_low = candle.notional_low + excluded.notional_low, trades = candle.trades + excluded.trades, " +
            DetailColumns.ADD);
        insertEmptyDay = connection.prepareStatement(INSERT_CANDLE +
            "VALUES (?, ?, ?, ?, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0" + ", 0".repeat(DetailColumns.COUNT) + ") " +
            "ON CONFLICT DO NOTHING");
        readDays();
    }

    private void readDays() throws SQLException
    {
        Sql.list(connection, row -> Map.entry(row.getInt(1), day(row)), "SELECT " + DAY_COLUMNS + " FROM trading_day")
            .forEach(row -> days.put(row.getKey(), row.getValue()));
        days.values().forEach(day -> newestDate = Math.max(newestDate, day.date));
        connection.commit();
    }

    /** The day of a row, whose first column is the instrument. */
    static TradingDay day(final ResultSet row) throws SQLException
    {
        return new TradingDay(row.getLong(2), 0 != row.getInt(3), 0 != row.getInt(4), row.getLong(5));
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        // Every event begins with its eventSeq.
        final long seq = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        if (seq > eventSeq + 1)
        {
            onGap(EventSearch.timeNs(buffer, offset));
        }
        eventSeq = seq;
        trades.onEvent(templateId, buffer, offset);
    }

    @Override
    public void onAdjusted(final InstrumentAdjustedDecoder event)
    {
        Sql.run("cannot write the split of instrument " + event.instrumentId(), () ->
        {
            if (event.newShares() != event.oldShares())
            {
                writeParts();
                Splits.insert(connection, event, lastMatchId);
            }
        });
    }

    @Override
    public void onActionBegan(final CorporateActionBeganDecoder event)
    {
        Sql.run("cannot write corporate action " + event.actionId(), () -> ActionRows.begin(connection, event));
    }

    @Override
    public void onActionEnded(final CorporateActionEndedDecoder event)
    {
        Sql.run("cannot end corporate action " + event.actionId(), () -> ActionRows.end(connection, event));
    }

    @Override
    public void onRollSet(final long seq, final DayEnd dayEnd)
    {
        follow(seq, new DayRolls(dayEnd));
    }

    @Override
    public void onRolled(final long seq, final long nextRollNs)
    {
        follow(seq, rolls.next(nextRollNs));
    }

    private void follow(final long seq, final DayRolls next)
    {
        Sql.run("cannot write the roll of days", () ->
        {
            if (next != rolls)
            {
                next.insert(connection, seq);
                rolls = next;
            }
        });
    }

    void onGap(final long endNs)
    {
        Sql.run("cannot note that events are missing", () -> trimmer.onGap(endNs));
    }

    /** The start of a time's minute, epoch seconds. */
    static long minuteOf(final long timeNs)
    {
        return CandleInterval.MINUTE.startOf(TimeUnit.NANOSECONDS.toSeconds(timeNs));
    }

    private TradingDay day(final int instrumentId)
    {
        final TradingDay day = days.computeIfAbsent(instrumentId, id -> new TradingDay());
        changedDays.put(instrumentId, day);
        return day;
    }

    @Override
    public void onTrade(final int instrumentId, final Trade trade)
    {
        final long date = day(instrumentId).dateOf(trade.matchId(), rolls.dateOf(trade.timeNs()));
        final long utcDate = TimeUnit.NANOSECONDS.toDays(trade.timeNs());
        try
        {
            if (utcDate != begunDate)
            {
                begunDate = utcDate;
                newestDate = Math.max(newestDate, utcDate);
                store.beginDate(connection, utcDate);
            }
            Sql.bind(insertTrade, instrumentId, trade.matchId(), trade.timeNs(), trade.priceTicks(),
                Carries.rest(trade.lots(), trade.largeLots()),
                null == trade.aggressorSide() ? -1 : trade.aggressorSide().value(), date,
                Carries.carry(trade.lots(), trade.largeLots())).addBatch();
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot write trade " + trade.matchId(), e);
        }
        tradesInTransaction++;
        lastMatchId = trade.matchId();
        newestNs = Math.max(newestNs, trade.timeNs());
        add(instrumentId, MINUTE, date, trade);
        add(instrumentId, DAY, date, trade);
    }

    private void add(final int instrumentId, final int seconds, final long date, final Trade trade)
    {
        final long time = DAY == seconds ? TimeUnit.DAYS.toSeconds(date) : minuteOf(trade.timeNs());
        final Part part = new Part(trade.matchId(), Candle.of(time, trade));
        parts.merge(new Span(instrumentId, seconds, time, date), part, Part::followedBy);
    }

    @Override
    public void onTradeChange(final int instrumentId, final TradeChange change)
    {
        Sql.run("cannot change trade " + change.matchId(), () ->
        {
            writeParts();
            marks.beforeChange(committedSeq, instrumentId, change.matchId());
            newestNs = Math.max(newestNs, change.timeNs());
            update("UPDATE trade SET price_ticks = ?, lots = ?, lots_carry = ?, " +
                "busted = CASE WHEN ? = 1 THEN 1 ELSE busted END, " +
                "corrected = CASE WHEN ? = 1 THEN corrected ELSE 1 END WHERE instrument_id = ? AND match_id = ?",
                change.priceTicks(), Carries.rest(change.lots(), change.largeLots()),
                Carries.carry(change.lots(), change.largeLots()), change.isBust() ? 1 : 0, change.isBust() ? 1 : 0,
                instrumentId, change.matchId());
            for (final HistoryMarks.Undone trade : Sql.list(connection,
                row -> new HistoryMarks.Undone(instrumentId, row.getLong(1), row.getLong(2)),
                "SELECT time_ns, date FROM trade WHERE instrument_id = ? AND match_id = ?",
                instrumentId, change.matchId()))
            {
                rebuild(trade);
            }
        });
    }

    private void rebuild(final HistoryMarks.Undone trade) throws SQLException
    {
        rebuildMinutes(trade.instrumentId(), minuteOf(trade.timeNs()), minuteOf(trade.timeNs()) + MINUTE);
        rebuildDay(trade.instrumentId(), trade.date());
    }

    @Override
    public void onDay(final int instrumentId, final long date, final boolean isFinal)
    {
        final TradingDay day = day(instrumentId);
        final long dateBefore = day.date;
        Sql.run("cannot write the trading day of instrument " + instrumentId, () ->
        {
            if (day.tell(date, isFinal))
            {
                writeParts();
                update("UPDATE trade SET date = ? WHERE instrument_id = ? AND match_id >= ?",
                    date, instrumentId, day.firstMatchId);
                for (final long timeNs : firstTimeFrom(instrumentId, day.firstMatchId))
                {
                    rebuildMinutes(instrumentId, minuteOf(timeNs), Long.MAX_VALUE);
                }
                rebuildDay(instrumentId, dateBefore);
                rebuildDay(instrumentId, date);
                update("DELETE FROM candle WHERE instrument_id = ? AND seconds = ? AND time = ? AND trades = 0",
                    instrumentId, DAY, TimeUnit.DAYS.toSeconds(dateBefore));
            }
            if (0 != date)
            {
                // The day has a candle also where nothing is traded.
                Sql.bind(insertEmptyDay, instrumentId, DAY, TimeUnit.DAYS.toSeconds(date), date).addBatch();
            }
        });
    }

    /** The time of an instrument's first trade from an id on; empty where there is none. */
    private List<Long> firstTimeFrom(final int instrumentId, final long matchId) throws SQLException
    {
        return Sql.numbers(connection, "SELECT time_ns FROM trade WHERE instrument_id = ? AND match_id >= ? " +
            "ORDER BY match_id LIMIT 1", instrumentId, matchId);
    }

    /** Makes the candles of minutes anew, of the trades that hold. One whose first trades are deleted stays. */
    private void rebuildMinutes(final int instrumentId, final long firstMinute, final long toSeconds)
        throws SQLException
    {
        final boolean isCut = 0 != number("SELECT COUNT(*) FROM candle WHERE instrument_id = ? AND seconds = ? AND " +
            "time = ? AND first_match_id < (SELECT MIN(match_id) FROM trade WHERE instrument_id = ?)",
            instrumentId, MINUTE, firstMinute, instrumentId);
        final long fromSeconds = firstMinute + (isCut ? MINUTE : 0);
        final long firstMatchId = number("SELECT MIN(first_match_id) FROM candle WHERE instrument_id = ? AND " +
            "seconds = ? AND time >= ? AND time < ?", instrumentId, MINUTE, fromSeconds, toSeconds);
        if (0 == firstMatchId)
        {
            return;
        }
        // An empty candle stays where a minute has no trade left: it knows where the trades begin.
        update(EMPTY_CANDLES + "WHERE instrument_id = ? AND seconds = ? AND time >= ? AND time < ?",
            instrumentId, MINUTE, fromSeconds, toSeconds);
        try (PreparedStatement query = Sql.bind(connection.prepareStatement("SELECT " + HistoryReader.TRADE +
            ", date FROM trade WHERE instrument_id = ? AND match_id >= ? ORDER BY match_id"),
            instrumentId, firstMatchId); ResultSet trades = query.executeQuery())
        {
            while (trades.next() && TimeUnit.NANOSECONDS.toSeconds(trades.getLong(2)) < toSeconds)
            {
                final Trade trade = HistoryReader.trade(trades);
                if (!trade.isBusted())
                {
                    add(instrumentId, MINUTE, trades.getLong("date"), trade);
                }
            }
        }
        writeParts();
    }

    /** Makes the candle of a day anew, of its minutes. It stays as it is where some of those may be deleted. */
    private void rebuildDay(final int instrumentId, final long date) throws SQLException
    {
        writeParts();
        if (!trimmer.isWhole(date))
        {
            return;
        }
        final long time = TimeUnit.DAYS.toSeconds(date);
        final Part day = Sql.list(connection, row -> new Part(row.getLong(1), HistoryReader.candle(row, 2).at(time)),
            "SELECT first_match_id, " + HistoryReader.CANDLE + " FROM candle WHERE instrument_id = ? AND " +
            "seconds = ? AND time >= ? AND time < ? AND date = ? AND trades > 0 ORDER BY time",
            // A trading day may begin on the evening before, and end on the morning after.
            instrumentId, MINUTE, time - DAY, time + 2L * DAY, date).stream().reduce(Part::followedBy).orElse(null);
        update(EMPTY_CANDLES + "WHERE instrument_id = ? AND seconds = ? AND time = ?",
            instrumentId, DAY, time);
        if (null != day)
        {
            parts.put(new Span(instrumentId, DAY, time, date), day);
            writeParts();
        }
    }

    /** Writes what waits to be written together: a statement of its own for each would be slow over a network. */
    private void writeParts() throws SQLException
    {
        insertTrade.executeBatch();
        for (final Map.Entry<Span, Part> entry : parts.entrySet())
        {
            final Span span = entry.getKey();
            final Candle candle = entry.getValue().candle();
            final LongStream values = LongStream.of(span.instrumentId(), span.seconds(), span.time(), span.date(),
                entry.getValue().firstMatchId(), candle.openTicks(), candle.highTicks(), candle.lowTicks(),
                candle.closeTicks(), Carries.rest(candle.lots(), candle.largeLots()),
                Carries.rest(candle.notionalHigh(), candle.largeNotionalHigh()), candle.notionalLow(), candle.trades(),
                Carries.carry(candle.lots(), candle.largeLots()),
                Carries.carry(candle.notionalHigh(), candle.largeNotionalHigh()));
            Sql.bind(addCandle, LongStream.concat(values, LongStream.of(DetailColumns.values(candle))).toArray())
                .addBatch();
        }
        addCandle.executeBatch();
        parts.clear();
        insertEmptyDay.executeBatch();
    }

    @Override
    public void commit(final Checkpoint reached)
    {
        Sql.run("cannot commit", () ->
        {
            writeParts();
            writeDays();
            // About twice as much as came, so that no commit takes long.
            trimmer.trim(newestDate, FORGOTTEN_MIN + 2 * tradesInTransaction);
            marks.add(new HistoryMarks.Mark(reached, lastMatchId), Math.max(newestNs, reached.timeNs()),
                trimmer.completeNs());
            HistoryStore.REACHED.commit(connection, reached);
            committedSeq = reached.eventSeq();
            changedDays.clear();
            tradesInTransaction = 0;
        });
    }

    /** Goes back to the last mark that the venue has kept. The events from there on come again. */
    @Override
    public boolean goBack(final Checkpoint kept)
    {
        return Sql.call("cannot go back to event " + kept.eventSeq(), () ->
        {
            final HistoryMarks.Mark mark = marks.upTo(kept.eventSeq());
            if (null == mark)
            {
                return false;
            }
            for (final HistoryMarks.Undone trade : marks.undoChanges(mark))
            {
                rebuild(trade);
            }
            for (final int instrumentId : days.keySet())
            {
                deleteBehind(instrumentId, mark.matchId());
            }
            Splits.deleteBehind(connection, mark.place().eventSeq());
            ActionRows.deleteBehind(connection, mark.place().eventSeq());
            DayRolls.deleteBehind(connection, mark.place().eventSeq());
            rolls = DayRolls.read(connection);
            HistoryStore.REACHED.commit(connection, mark.place());
            return true;
        });
    }

    private void deleteBehind(final int instrumentId, final long matchId) throws SQLException
    {
        for (final long timeNs : firstTimeFrom(instrumentId, matchId + 1))
        {
            final String lost = " FROM trade WHERE instrument_id = ? AND match_id > ?";
            final List<Long> dates = Sql.numbers(connection, "SELECT DISTINCT date" + lost, instrumentId, matchId);
            update("DELETE" + lost, instrumentId, matchId);
            rebuildMinutes(instrumentId, minuteOf(timeNs), Long.MAX_VALUE);
            update("DELETE FROM candle WHERE instrument_id = ? AND seconds = ? AND time >= ? AND first_match_id > ?",
                instrumentId, MINUTE, minuteOf(timeNs), matchId);
            for (final long date : dates)
            {
                rebuildDay(instrumentId, date);
            }
        }
    }

    private void writeDays() throws SQLException
    {
        try (PreparedStatement insert = connection.prepareStatement(
            "INSERT INTO trading_day (" + DAY_COLUMNS + ") VALUES (?, ?, ?, ?, ?) " +
            "ON CONFLICT (instrument_id) DO UPDATE SET date = excluded.date, told = excluded.told, " +
            "over = excluded.over, first_match_id = excluded.first_match_id"))
        {
            for (final Map.Entry<Integer, TradingDay> entry : changedDays.entrySet())
            {
                final TradingDay day = entry.getValue();
                Sql.bind(insert, entry.getKey(), day.date, day.isTold ? 1 : 0, day.isOver ? 1 : 0, day.firstMatchId)
                    .addBatch();
            }
            insert.executeBatch();
        }
    }

    @Override
    public void clear()
    {
        Sql.run("cannot delete what the history had", () ->
        {
            insertTrade.clearBatch();
            insertEmptyDay.clearBatch();
            parts.clear();
            days.clear();
            changedDays.clear();
            newestDate = 0;
            begunDate = -1;
            tradesInTransaction = 0;
            eventSeq = 0;
            committedSeq = 0;
            lastMatchId = 0;
            newestNs = 0;
            rolls = new DayRolls(DayEnd.MIDNIGHT_UTC);
            connection.rollback();
            store.clear(connection, HistoryStore.REACHED.table(), "trade", "candle", "trading_day", "trade_mark",
                "trade_before", "trade_split", "day_roll", "corporate_action");
            trimmer.clear();
            connection.commit();
        });
    }

    private int update(final String sql, final long... values) throws SQLException
    {
        return Sql.update(connection, sql, values);
    }

    private long number(final String sql, final long... values) throws SQLException
    {
        return Sql.numbers(connection, sql, values).stream().findFirst().orElse(0L);
    }

    @Override
    public void close() throws SQLException
    {
        connection.rollback();
        connection.close();
    }
}
