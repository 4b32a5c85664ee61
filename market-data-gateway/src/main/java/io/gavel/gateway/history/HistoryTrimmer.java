package io.gavel.gateway.history;

import io.gavel.database.Sql;
import io.gavel.gateway.projection.Retention;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the oldest trades and their candles of a minute, and notes from when the history is complete. A round goes
 * over all instruments, a slice in each commit. For the writer's thread.
 */
final class HistoryTrimmer
{
    private static final Retention NEW_HISTORY = new Retention(30, 8L << 30);
    private static final int INSTRUMENTS_PER_SLICE = 512;
    // A round deletes this part of the size beyond the excess, so that rounds are rare.
    private static final int ROUNDS_PER_SIZE = 64;

    private final HistoryStore store;
    private final Connection connection;
    private final Retention limits;
    private final Queue<Long> round = new ArrayDeque<>();
    // The round deletes trades that are below both.
    private long belowMatchId;
    private long belowDate;
    // And candles of a minute below this date. Today's stay, as the day's candle is made anew of them.
    private long belowMinutesDate;
    private long agedDate;
    private long completeNs;
    private long cutDate;

    HistoryTrimmer(final HistoryStore store, final Connection connection, final Retention given) throws SQLException
    {
        this.store = store;
        this.connection = connection;
        // Every release has deleted by age.
        limits = new Retention(Retention.NOT_GIVEN == given.days() ? NEW_HISTORY.days() : given.days(),
            given.orElse(NEW_HISTORY, 1 == kept("is_new")).bytes());
        completeNs = kept("complete_ns");
        cutDate = kept("cut_date");
    }

    private long kept(final String column) throws SQLException
    {
        return Sql.numbers(connection, "SELECT " + column + " FROM trade_kept").get(0);
    }

    /** No trade from this time on is missing. */
    long completeNs()
    {
        return completeNs;
    }

    /** Whether a trading date still has all its candles of a minute. */
    boolean isWhole(final long date)
    {
        return date > cutDate;
    }

    /** Trades before a time were never written, as their events are purged. */
    void onGap(final long endNs) throws SQLException
    {
        cut(endNs, cutDate);
    }

    private void cut(final long endNs, final long date) throws SQLException
    {
        completeNs = Math.max(completeNs, endNs);
        cutDate = Math.max(cutDate, date);
        Sql.update(connection, "UPDATE trade_kept SET complete_ns = ?, cut_date = ?", completeNs, cutDate);
    }

    void clear() throws SQLException
    {
        round.clear();
        agedDate = 0;
        completeNs = 0;
        cutDate = 0;
        cut(0, 0);
    }

    /** Deletes so many trades at most. */
    void trim(final long newestDate, final long trades) throws SQLException
    {
        if (round.isEmpty())
        {
            beginRound(newestDate);
        }
        long left = trades;
        for (int i = 0; i < INSTRUMENTS_PER_SLICE && left > 0 && !round.isEmpty(); i++)
        {
            left -= deleteTrades(round.element(), left);
            if (left > 0)
            {
                left -= deleteMinutes(round.remove());
            }
        }
    }

    private void beginRound(final long newestDate) throws SQLException
    {
        final long oldestDate = 0 == limits.days() ? 0 : newestDate - limits.days();
        if (oldestDate > agedDate)
        {
            agedDate = oldestDate;
            if (store.isShared())
            {
                final long droppedDate = store.dropBefore(connection, oldestDate);
                cut(TimeUnit.DAYS.toNanos(droppedDate), droppedDate);
            }
            else
            {
                beginRound(Long.MAX_VALUE, oldestDate, oldestDate);
            }
            return;
        }
        final long excess =
            0 == limits.bytes() ? 0 : store.usedBytes(connection, "trade", store.tradeBytes()) - limits.bytes();
        if (excess > 0)
        {
            // All instruments take their match ids from one counter, so this many ids are this many trades at most.
            final long oldestId = Sql.numbers(connection, "SELECT MIN((SELECT MIN(match_id) FROM trade " +
                "WHERE trade.instrument_id = trading_day.instrument_id)) FROM trading_day").get(0);
            final long trades = (excess + limits.bytes() / ROUNDS_PER_SIZE) / store.tradeBytes();
            beginRound(oldestId + (store.isOutside() ? idsOf(trades, oldestId, excess) : trades), Long.MAX_VALUE,
                newestDate - 1);
        }
    }

    /** Where ids are times: how many ids so many trades take, on average. */
    private long idsOf(final long trades, final long oldestId, final long excessBytes) throws SQLException
    {
        final long newestId = Sql.numbers(connection, "SELECT MAX((SELECT MAX(match_id) FROM trade " +
            "WHERE trade.instrument_id = trading_day.instrument_id)) FROM trading_day").get(0);
        final double part = (double)trades * store.tradeBytes() / (limits.bytes() + excessBytes);
        return 1 + (long)(part * (newestId - oldestId));
    }

    private void beginRound(final long matchId, final long date, final long minutesDate) throws SQLException
    {
        belowMinutesDate = minutesDate;
        belowMatchId = matchId;
        belowDate = date;
        round.addAll(Sql.numbers(connection, "SELECT instrument_id FROM trading_day"));
    }

    private int deleteTrades(final long instrumentId, final long trades) throws SQLException
    {
        final long lastMatchId;
        try (PreparedStatement query = Sql.bind(connection.prepareStatement("SELECT COUNT(*), MAX(match_id), " +
            "MAX(time_ns) FROM (SELECT match_id, time_ns, date FROM trade WHERE instrument_id = ? AND " +
            "match_id < ? ORDER BY match_id LIMIT ?) AS oldest WHERE date < ?"),
            instrumentId, belowMatchId, trades, belowDate); ResultSet found = query.executeQuery())
        {
            if (!found.next() || 0 == found.getLong(1))
            {
                return 0;
            }
            lastMatchId = found.getLong(2);
            cut(found.getLong(3) + 1, cutDate);
        }
        return Sql.update(connection,
            "DELETE FROM trade WHERE instrument_id = ? AND match_id <= ?", instrumentId, lastMatchId);
    }

    private int deleteMinutes(final long instrumentId) throws SQLException
    {
        // A minute stays as long as one of its trades does, as it knows where they begin.
        final long firstMinute = Sql.numbers(connection,
            "SELECT time_ns FROM trade WHERE instrument_id = ? ORDER BY match_id LIMIT 1", instrumentId).stream()
            .map(HistoryWriter::minuteOf).findFirst().orElse(Long.MAX_VALUE);
        final long endSeconds = Math.min(firstMinute, TimeUnit.DAYS.toSeconds(belowMinutesDate + 1));
        final int deleted = Sql.update(connection,
            "DELETE FROM candle WHERE instrument_id = ? AND seconds = ? AND time < ? AND date < ?",
            instrumentId, HistoryWriter.MINUTE, endSeconds, belowMinutesDate);
        if (deleted > 0)
        {
            cut(completeNs, belowMinutesDate - 1);
        }
        return deleted;
    }
}
