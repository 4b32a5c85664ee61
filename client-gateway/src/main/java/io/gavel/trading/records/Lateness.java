package io.gavel.trading.records;

import io.gavel.database.Sql;

import java.util.List;

/**
 * By how much a row's time may lie before that of an earlier row. It is 0 without shards. With shards each has its own
 * clock, and its events take their places a little after they happened.
 */
final class Lateness
{
    static final String TABLE = "record_lateness";
    static final String DEFINITION =
        "CREATE TABLE IF NOT EXISTS " + TABLE + " (newest_ns BIGINT NOT NULL, late_ns BIGINT NOT NULL)";

    private Lateness()
    {
    }

    static long ns(final Sql sql)
    {
        return sql.number("SELECT MAX(late_ns) FROM " + TABLE);
    }

    /** Takes note of rows that are about to be appended. */
    static void note(final Sql sql, final List<Row> rows)
    {
        long newestNs = Math.max(sql.number("SELECT MAX(newest_ns) FROM " + TABLE),
            sql.number("SELECT MAX(last_ns) FROM record_batches"));
        long lateNs = ns(sql);
        for (final Row row : rows)
        {
            newestNs = Math.max(newestNs, row.timeNs());
            lateNs = Math.max(lateNs, newestNs - row.timeNs());
        }
        sql.update("DELETE FROM " + TABLE);
        sql.update("INSERT INTO " + TABLE + " (newest_ns, late_ns) VALUES (?, ?)", newestNs, lateNs);
    }
}
