package io.gavel.gateway.history;

import io.gavel.database.Migration;

import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The columns of a stored candle's {@link CandleDetails}. Earlier releases write candles without them. So a row counts
 * the trades that its details cover, and has none unless those are all of its trades.
 */
final class DetailColumns
{
    static final Migration STEP = Migration.additive(
        "ALTER TABLE candle ADD COLUMN detailed_trades BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN open_match_id BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN close_match_id BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN taker_volume BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN taker_volume_carry BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN taker_notional BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE candle ADD COLUMN taker_notional_carry BIGINT NOT NULL DEFAULT 0");

    static final String NAMES = "detailed_trades, open_match_id, close_match_id, taker_volume, taker_volume_carry, " +
        "taker_notional, taker_notional_carry";
    static final int COUNT = 7;

    /** The assignments that empty them. */
    static final String EMPTY = NAMES.replace(",", " = 0,") + " = 0";

    /** The assignments of an upsert that add later trades. */
    static final String ADD = "detailed_trades = candle.detailed_trades + excluded.detailed_trades, " +
        "open_match_id = CASE WHEN candle.trades = 0 THEN excluded.open_match_id ELSE candle.open_match_id END, " +
        "close_match_id = excluded.close_match_id, " + Carries.sum("taker_volume") + ", " +
        Carries.sum("taker_notional");

    private DetailColumns()
    {
    }

    /** In the order of {@link #NAMES}. */
    static long[] values(final Candle candle)
    {
        final CandleDetails details = candle.details();
        if (null == details)
        {
            return new long[COUNT];
        }
        final BigInteger lots = details.takerBuyLots();
        final BigInteger notional = details.takerBuyNotional();

        return new long[]{candle.trades(), details.firstMatchId(), details.lastMatchId(), Carries.rest(0, lots),
            Carries.carry(0, lots), Carries.rest(0, notional), Carries.carry(0, notional)};
    }

    /** Reads them from a column on, for a candle of so many trades. Null if it has none. */
    static CandleDetails read(final ResultSet row, final int column, final long trades) throws SQLException
    {
        if (0 == trades || trades != row.getLong(column))
        {
            return null;
        }

        return new CandleDetails(row.getLong(column + 1), row.getLong(column + 2),
            Carries.read(row, column + 3, column + 4), Carries.read(row, column + 5, column + 6));
    }
}
