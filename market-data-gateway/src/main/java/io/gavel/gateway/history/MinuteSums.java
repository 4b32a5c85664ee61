package io.gavel.gateway.history;

import io.gavel.database.Sql;

import java.util.Optional;

/** Has the database add up an instrument's candles of minutes, which is many times faster than reading each. */
final class MinuteSums
{
    // The minutes of two days, each with less than this, add up without an overflow.
    private static final long SMALL = 1L << 50;
    private static final String MINUTES = " FROM candle WHERE instrument_id = ? AND seconds = " + HistoryWriter.MINUTE +
        " AND time >= ? AND time < ? AND trades > 0";
    // Whether all are small, and then the columns of a candle.
    private static final String SUM = "SELECT MAX((volume | notional_high | notional_low | taker_volume | " +
        "taker_notional) / " + SMALL + " + (volume_carry | notional_high_carry | taker_volume_carry | " +
        "taker_notional_carry)), MIN(time), (SELECT open" + MINUTES + " ORDER BY time, date LIMIT 1), MAX(high), " +
        "MIN(low), (SELECT close" + MINUTES + " ORDER BY time DESC, date DESC LIMIT 1), " + sum("volume") + ", " +
        sum("notional_high") + ", " + sum("notional_low") + ", SUM(trades), 0, 0, " +
        "SUM(CASE WHEN detailed_trades = trades THEN trades ELSE 0 END), MIN(open_match_id), MAX(close_match_id), " +
        sum("taker_volume") + ", 0, " + sum("taker_notional") + ", 0" + MINUTES;

    private MinuteSums()
    {
    }

    private static String sum(final String column)
    {
        return "SUM(" + column + " % " + SMALL + ")";
    }

    /** Of at most two days, at the time of the first minute with a trade. Nothing if a number is too large for SQL. */
    static Optional<Candle> of(final Sql sql, final int id, final long fromSeconds, final long toSeconds)
    {
        return sql.list(
            row -> 0 == row.getLong(1) ? Optional.of(HistoryReader.candle(row, 2)) : Optional.<Candle>empty(), SUM,
            id, fromSeconds, toSeconds, id, fromSeconds, toSeconds, id, fromSeconds, toSeconds).getFirst();
    }
}
