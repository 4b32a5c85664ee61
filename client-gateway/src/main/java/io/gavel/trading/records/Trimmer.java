package io.gavel.trading.records;

import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.Retention;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Deletes what the records keep no longer, a little in each commit. For the thread that commits. */
final class Trimmer
{
    // Requests are sent again for minutes, and get their first answer from here. So these rows stay, whatever the size.
    private static final long KEPT_NS_MIN = TimeUnit.MINUTES.toNanos(5);
    // About what a row takes in PostgreSQL, with its indexes.
    private static final int ROW_BYTES = 600;
    private static final int MEASURED_ROWS = 250;
    private static final int FORGOTTEN_MIN = 1_000;

    private final Database database;
    private final Connection connection;
    private final Retention limits;
    // Rows up to this one were looked at, whether they are too old. The next one is of that time.
    private long lookedAtId;
    private long nextNs;
    private long unmeasuredRows = MEASURED_ROWS;
    private boolean isTooLarge;

    /** The days of the limits count from an order's end. */
    Trimmer(final Database database, final Connection connection, final Retention limits)
    {
        this.database = database;
        this.connection = connection;
        this.limits = limits;
    }

    /** Looks at all rows again. */
    void reset()
    {
        lookedAtId = 0;
        nextNs = 0;
    }

    /** Follows a transaction that has added so many rows, up to a log time. */
    void trim(final Statements sql, final int addedRows, final long newestNs) throws SQLException
    {
        unmeasuredRows += addedRows;
        if (0 != limits.bytes() && (isTooLarge || unmeasuredRows >= MEASURED_ROWS))
        {
            unmeasuredRows = 0;
            isTooLarge = database.usedBytes(connection, "updates", ROW_BYTES) > limits.bytes();
        }
        final long keptNs = isTooLarge ? KEPT_NS_MIN : TimeUnit.DAYS.toNanos(limits.days());
        if (0 != keptNs && newestNs - keptNs > nextNs)
        {
            // About twice as much as came, so that no commit takes long.
            forget(sql, newestNs - keptNs, FORGOTTEN_MIN + 2L * addedRows);
        }
    }

    /** Looks at the next rows of before a time. An order goes as a whole, with the last of its own. */
    private void forget(final Statements sql, final long oldestNs, final long count)
    {
        final long endId = sql.number("SELECT MAX(id) FROM (SELECT id, time_ns FROM updates " +
            "WHERE id > ? ORDER BY id LIMIT ?) AS next WHERE time_ns < ?", lookedAtId, count, oldestNs);
        if (0 != endId)
        {
            Tables.completeFrom(sql, sql.number("SELECT time_ns FROM updates WHERE id = ?", endId) + 1);
            final List<Long> ended = sql.list(row -> row.getLong(1), "SELECT order_id FROM updates AS seen " +
                "WHERE id > ? AND id <= ? AND order_id <> 0 AND " +
                "id = (SELECT MAX(id) FROM updates WHERE order_id = seen.order_id) AND " +
                "0 = (SELECT COALESCE(is_open, 0) FROM updates WHERE order_id = seen.order_id ORDER BY id LIMIT 1)",
                lookedAtId, endId);
            sql.updateEach("DELETE FROM updates WHERE order_id = ?", ended, orderId -> new Object[]{orderId});
            sql.update("DELETE FROM updates WHERE order_id = 0 AND id <= ?", endId);
            Tables.forgetUpTo(sql, Tables.eventSeq(endId));
            lookedAtId = endId;
        }
        nextNs = sql.number("SELECT time_ns FROM updates WHERE id > ? ORDER BY id LIMIT 1", lookedAtId);
    }
}
