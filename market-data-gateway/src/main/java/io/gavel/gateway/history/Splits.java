package io.gavel.gateway.history;

import io.gavel.database.Sql;
import io.gavel.schema.InstrumentAdjustedDecoder;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The splits of a symbol's instruments, by which stored candles and trades are counted in today's shares. */
final class Splits
{
    static final Splits NONE = new Splits(List.of());

    /** A split is behind a trade, in a minute, and behind so many trades of a day: times are those of candles. */
    static final String TABLE = "CREATE TABLE trade_split (instrument_id INTEGER, event_seq BIGINT, " +
        "match_id BIGINT NOT NULL, minute_time BIGINT NOT NULL, day_time BIGINT NOT NULL, " +
        "day_trades BIGINT NOT NULL, new_shares INTEGER NOT NULL, old_shares INTEGER NOT NULL, " +
        "PRIMARY KEY (instrument_id, event_seq))";

    private final List<Split> all;

    private record Split(
        int instrumentId, long matchId, long minuteTime, long dayTime, long dayTrades, int newShares, int oldShares)
    {
        /** Below 0 where all trades of a stored candle are before the split, above 0 where none is, else 0. */
        int place(final int ofInstrumentId, final int seconds, final Candle candle)
        {
            if (ofInstrumentId != instrumentId)
            {
                return ofInstrumentId - instrumentId;
            }
            final boolean isDay = HistoryWriter.DAY == seconds;
            final int place = Long.compare(candle.timeSeconds(), isDay ? dayTime : minuteTime);
            return 0 == place && isDay && candle.trades() <= dayTrades ? -1 : place;
        }
    }

    private Splits(final List<Split> all)
    {
        this.all = all;
    }

    /** Notes a split. The candles must have all trades up to it. */
    static void insert(final Connection connection, final InstrumentAdjustedDecoder event, final long lastMatchId)
        throws SQLException
    {
        final int id = event.instrumentId();
        final String newestDay = " FROM candle WHERE instrument_id = ? AND seconds = " + HistoryWriter.DAY +
            " AND trades > 0 ORDER BY time DESC LIMIT 1), 0)";
        Sql.update(connection, "INSERT INTO trade_split (instrument_id, event_seq, match_id, minute_time, day_time, " +
            "day_trades, new_shares, old_shares) VALUES (?, ?, ?, ?, COALESCE((SELECT time" + newestDay +
            ", COALESCE((SELECT trades" + newestDay + ", ?, ?)", id, event.eventSeq(), lastMatchId,
            HistoryWriter.minuteOf(event.timeNs()), id, id, event.newShares(), event.oldShares());
    }

    static void deleteBehind(final Connection connection, final long eventSeq) throws SQLException
    {
        Sql.update(connection, "DELETE FROM trade_split WHERE event_seq > ?", eventSeq);
    }

    static Splits read(final Sql sql, final List<Integer> instrumentIds)
    {
        final List<Split> all = new ArrayList<>();
        for (final int id : instrumentIds)
        {
            all.addAll(sql.list(row -> new Split(
                id, row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5), row.getInt(6)),
                "SELECT match_id, minute_time, day_time, day_trades, new_shares, old_shares FROM trade_split " +
                "WHERE instrument_id = ?", id));
        }
        return new Splits(all);
    }

    List<HistoryReader.Split> list()
    {
        return all.stream()
            .map(each -> new HistoryReader.Split(each.instrumentId, each.minuteTime, each.newShares, each.oldShares))
            .toList();
    }

    /** Adjusts the candle of one trade. */
    Candle ofTrade(final long matchId, final Candle candle)
    {
        return all.isEmpty() ? candle : adjust(candle, split -> matchId <= split.matchId);
    }

    /** Whether a stored candle of a minute or a day may have trades on both sides of a split. */
    boolean cut(final int instrumentId, final int seconds, final Candle candle)
    {
        return !all.isEmpty() && all.stream().anyMatch(split -> 0 == split.place(instrumentId, seconds, candle));
    }

    /** Adjusts a stored candle. Of one that is cut, only the open and the close are known to be on their sides. */
    Candle ofStored(final int instrumentId, final int seconds, final Candle candle)
    {
        if (all.isEmpty())
        {
            return candle;
        }
        final Candle after = adjust(candle, split -> split.place(instrumentId, seconds, candle) < 0);
        if (!cut(instrumentId, seconds, candle))
        {
            return after;
        }
        final long open = adjust(candle, split -> split.place(instrumentId, seconds, candle) <= 0).openTicks();
        final long close = after.closeTicks();
        return Candle.of(candle.timeSeconds(), close, after).withPrices(open, close, candle.trades());
    }

    private Candle adjust(final Candle candle, final Predicate<Split> isLater)
    {
        BigInteger newShares = BigInteger.ONE;
        BigInteger oldShares = BigInteger.ONE;
        for (final Split split : all)
        {
            if (isLater.test(split))
            {
                newShares = newShares.multiply(BigInteger.valueOf(split.newShares));
                oldShares = oldShares.multiply(BigInteger.valueOf(split.oldShares));
            }
        }
        return candle.split(newShares, oldShares);
    }
}
