package io.gavel.gateway.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import io.gavel.database.Migration;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Sql;
import org.agrona.CloseHelper;

/** A PostgreSQL database. Trades and candles of a minute are in partitions of a week, which are dropped as a whole. */
final class PostgresStore extends PostgresDatabase implements HistoryStore
{
    private static final int WEEK_DAYS = 7;
    private static final int TRADE_BYTES = 150;

    private final boolean isOutside;

    PostgresStore(final String url)
    {
        this(url, false);
    }

    PostgresStore(final String url, final boolean isOutside)
    {
        super(url);
        this.isOutside = isOutside;
    }

    @Override
    public boolean isOutside()
    {
        return isOutside;
    }

    /** The trades of other venues are in a schema beside the connection's own, with "_outside" behind its name. */
    @Override
    public Connection connect() throws SQLException
    {
        final Connection connection = super.connect();
        try
        {
            if (isOutside)
            {
                // CREATE SCHEMA IF NOT EXISTS needs the right to create also where it exists.
                execute(connection, """
                    DO $$ DECLARE outside text := quote_ident(current_schema() || '_outside'); BEGIN
                    IF to_regnamespace(outside) IS NULL THEN EXECUTE 'CREATE SCHEMA ' || outside; END IF;
                    PERFORM set_config('search_path', outside, false);
                    END $$""");
                connection.commit();
            }
            return connection;
        }
        catch (final SQLException e)
        {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    @Override
    public Migration firstTables()
    {
        return Migration.additive(
            TRADE + "(instrument_id, match_id, time_ns)) PARTITION BY RANGE (time_ns)",
            "CREATE INDEX IF NOT EXISTS trade_time ON trade USING brin (time_ns)",
            CANDLE + " PARTITION BY RANGE (seconds, time)",
            "CREATE TABLE IF NOT EXISTS candle_day PARTITION OF candle FOR VALUES FROM (" + HistoryWriter.DAY +
                ", MINVALUE) TO (" + HistoryWriter.DAY + ", MAXVALUE)",
            TRADING_DAY, REACHED.definition());
    }

    @Override
    public void beginDate(final Connection connection, final long date) throws SQLException
    {
        final long first = Math.floorDiv(date, WEEK_DAYS) * WEEK_DAYS;
        final long next = first + WEEK_DAYS;
        if (!partitions(connection, number(first), number(first)).isEmpty())
        {
            return;
        }
        // Attached, as to create it in place would keep readers waiting.
        execute(connection,
            "CREATE TABLE trade_" + number(first) + " (LIKE trade)",
            "ALTER TABLE trade ATTACH PARTITION trade_" + number(first) + " FOR VALUES FROM (" +
                TimeUnit.DAYS.toNanos(first) + ") TO (" + TimeUnit.DAYS.toNanos(next) + ")",
            "CREATE TABLE candle_" + number(first) + " (LIKE candle)",
            "ALTER TABLE candle ATTACH PARTITION candle_" + number(first) + " FOR VALUES FROM (" +
                HistoryWriter.MINUTE + ", " + TimeUnit.DAYS.toSeconds(first) + ") TO (" +
                HistoryWriter.MINUTE + ", " + TimeUnit.DAYS.toSeconds(next) + ")");
    }

    /** The first date of a partition, as in its name: 20200130. */
    private static long number(final long date)
    {
        return Long.parseLong(LocalDate.ofEpochDay(date).format(DateTimeFormatter.BASIC_ISO_DATE));
    }

    private static List<Long> partitions(final Connection connection, final long from, final long to)
        throws SQLException
    {
        return Sql.numbers(connection, "SELECT CAST(substr(relname, 7) AS bigint) FROM pg_inherits JOIN pg_class " +
            "ON oid = inhrelid WHERE inhparent = CAST('trade' AS regclass) AND " +
            "relname BETWEEN 'trade_" + from + "' AND 'trade_" + to + "'");
    }

    @Override
    public int tradeBytes()
    {
        return TRADE_BYTES;
    }

    @Override
    public long dropBefore(final Connection connection, final long oldestDate) throws SQLException
    {
        long endDate = 0;
        // A trading day may begin on the evening before its date.
        for (final long first : partitions(connection, 0, number(oldestDate - 1 - WEEK_DAYS)))
        {
            execute(connection, "DROP TABLE trade_" + first, "DROP TABLE candle_" + first);
            endDate = Math.max(endDate,
                LocalDate.parse(Long.toString(first), DateTimeFormatter.BASIC_ISO_DATE).toEpochDay() + WEEK_DAYS);
        }
        return endDate;
    }
}
