package io.gavel.trading.records;

import io.gavel.database.Sql;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CloseDayDecoder;
import io.gavel.schema.RejectReason;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * When the venue last closed and rolled its day, by log time.
 *
 * @param closedNs 0 where the records don't know.
 * @param rolledNs likewise.
 */
public record DayStarts(long closedNs, long rolledNs)
{
    /** For a restore, which may have lost the day's end. */
    static final String FORGET = "UPDATE record_day SET closed_ns = 0, rolled_ns = 0, next_roll_ns = 0";

    static void create(final Connection connection) throws SQLException
    {
        Sql.execute(connection, "CREATE TABLE IF NOT EXISTS record_day (closed_ns BIGINT NOT NULL, " +
            "rolled_ns BIGINT NOT NULL, next_roll_ns BIGINT NOT NULL)",
            "DELETE FROM record_day", "INSERT INTO record_day VALUES (0, 0, 0)");
    }

    static DayStarts read(final Sql sql)
    {
        return sql.first(row -> new DayStarts(row.getLong(1), row.getLong(2)),
            "SELECT closed_ns, rolled_ns FROM record_day").orElseThrow();
    }

    static boolean isClose(final AdminReportDecoder report)
    {
        return CloseDayDecoder.TEMPLATE_ID == report.commandTemplateId() &&
            RejectReason.NONE.value() == report.rejectReasonRaw();
    }

    static void onClosed(final Sql sql, final long timeNs)
    {
        sql.update("UPDATE record_day SET closed_ns = ?", timeNs);
    }

    /** Each shard tells of the same roll. The earliest of them counts. */
    static void onRolled(final Sql sql, final long timeNs, final long nextRollNs)
    {
        sql.update("UPDATE record_day SET rolled_ns = ?, next_roll_ns = ? WHERE next_roll_ns <> ? OR rolled_ns > ?",
            timeNs, nextRollNs, nextRollNs, timeNs);
    }
}
