package io.gavel.gateway.history;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.gateway.projection.Progress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The database that a history is in: what one does otherwise than another. All else is the same SQL. */
interface HistoryStore extends Database
{
    /** Trades, up to their key. */
    String TRADE = "CREATE TABLE IF NOT EXISTS trade (instrument_id INTEGER NOT NULL, match_id BIGINT NOT NULL, " +
        "time_ns BIGINT NOT NULL, price_ticks BIGINT NOT NULL, lots BIGINT NOT NULL, aggressor INTEGER NOT NULL, " +
        "busted INTEGER NOT NULL, corrected INTEGER NOT NULL, date INTEGER NOT NULL, PRIMARY KEY ";

    /** Candles of a minute and of a day, up to what makes their table a special one. */
    String CANDLE = "CREATE TABLE IF NOT EXISTS candle (instrument_id INTEGER NOT NULL, seconds INTEGER NOT NULL, " +
        "time BIGINT NOT NULL, date INTEGER NOT NULL, first_match_id BIGINT NOT NULL, open BIGINT NOT NULL, " +
        "high BIGINT NOT NULL, low BIGINT NOT NULL, close BIGINT NOT NULL, volume BIGINT NOT NULL, " +
        "notional_high BIGINT NOT NULL, notional_low BIGINT NOT NULL, trades BIGINT NOT NULL, " +
        "PRIMARY KEY (instrument_id, seconds, time, date))";

    /** The day of each instrument. */
    String TRADING_DAY = "CREATE TABLE IF NOT EXISTS trading_day (instrument_id INTEGER PRIMARY KEY, " +
        "date INTEGER NOT NULL, told INTEGER NOT NULL, over INTEGER NOT NULL, first_match_id BIGINT NOT NULL)";

    /** The place in the event stream that all others reach. */
    Progress REACHED = new Progress("reached", true);

    /** The first step of the schema. */
    Migration firstTables();

    /** Whether it has the trades of other venues, whose ids are times. */
    boolean isOutside();

    private Migration firstStep()
    {
        return !isOutside() ? firstTables() : new Migration(false, connection ->
        {
            firstTables().change().apply(connection);
            Sql.execute(connection, OutsideRows.TABLE);
        });
    }

    /** The tables. A change to them is a new step at the end. */
    default Schema schema()
    {
        return new Schema(this, "history", "trade", REACHED.table(), List.of(firstStep(), REACHED.epochStep(),
            Migration.additive(
            // Whether the default size applies, from when no trade is missing, and the last date that lacks minutes.
            "CREATE TABLE trade_kept (is_new INTEGER NOT NULL, complete_ns BIGINT NOT NULL, cut_date BIGINT NOT NULL)",
            "INSERT INTO trade_kept SELECT CASE WHEN COUNT(*) = 0 THEN 1 ELSE 0 END, 0, 0 FROM " + REACHED.table(),
            "CREATE TABLE trade_mark (second " + keyType() + " PRIMARY KEY, event_seq BIGINT NOT NULL, " +
                "position BIGINT NOT NULL, time_ns BIGINT NOT NULL, venue_id BIGINT NOT NULL, " +
                "epoch INTEGER NOT NULL, match_id BIGINT NOT NULL)",
            "CREATE TABLE trade_before (after_seq BIGINT, instrument_id INTEGER, match_id BIGINT, " +
                "price_ticks BIGINT NOT NULL, lots BIGINT NOT NULL, busted INTEGER NOT NULL, " +
                "corrected INTEGER NOT NULL, PRIMARY KEY (after_seq, instrument_id, match_id))"),
            Migration.additive(Splits.TABLE), Migration.additive(ActionRows.TABLE), ActionRows.IDS_AND_RENAMES,
            Migration.additive(DayRolls.TABLE), Carries.STEP, DetailColumns.STEP));
    }

    /**
     * Migrates the tables, and takes the right to write, which ends with the connection.
     *
     * @return false where another process has it.
     */
    default boolean claim(final Connection connection) throws SQLException
    {
        return schema().claim(connection);
    }

    /** Makes room for the trades of a date in UTC, days since 1970. */
    void beginDate(Connection connection, long date) throws SQLException;

    /** About what a trade takes. */
    int tradeBytes();

    /**
     * Drops the partitions whose trading dates are all before a date. Only a shared database has partitions.
     *
     * @return the date in UTC behind the last one that it dropped; 0 for none.
     */
    default long dropBefore(final Connection connection, final long oldestDate) throws SQLException
    {
        return 0;
    }
}
