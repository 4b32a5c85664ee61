package io.gavel.trading.records;

import io.gavel.database.Sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.concurrent.TimeUnit;

/**
 * When the venue last closed and rolled its day, by log time.
 *
 * @param closedNs   0 where the records don't know.
 * @param rolledNs   likewise.
 * @param nextRollNs when it will roll next; likewise.
 */
public record DayStarts(long closedNs, long rolledNs, long nextRollNs)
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
        return sql.first(row -> new DayStarts(row.getLong(1), row.getLong(2), row.getLong(3)),
            "SELECT closed_ns, rolled_ns, next_roll_ns FROM record_day").orElseThrow();
    }

    static void onClosed(final Sql sql, final long timeNs)
    {
        sql.update("UPDATE record_day SET closed_ns = ?", timeNs);
    }

    /**
     * The time of the roll was set: a second of the local day, or -1 for never. In a zone that this JDK does not know,
     * only the first roll tells of the next.
     */
    static void onRollSet(final Sql sql, final long timeNs, final int secondOfDay, final String zone)
    {
        long nextRollNs = 0;
        final boolean isZoneKnown = !zone.contains("/") || ZoneId.getAvailableZoneIds().contains(zone);
        if (secondOfDay >= 0 && isZoneKnown)
        {
            final ZonedDateTime now = Instant.EPOCH.plusNanos(timeNs).atZone(ZoneId.of(zone));
            final ZonedDateTime today = now.with(LocalTime.ofSecondOfDay(secondOfDay));
            nextRollNs = TimeUnit.SECONDS.toNanos((today.isAfter(now) ? today : today.plusDays(1)).toEpochSecond());
        }
        sql.update("UPDATE record_day SET next_roll_ns = ?", nextRollNs);
    }

    /** Each shard tells of the same roll. The earliest of them counts. */
    static void onRolled(final Sql sql, final long timeNs, final long nextRollNs)
    {
        sql.update("UPDATE record_day SET rolled_ns = ?, next_roll_ns = ? WHERE next_roll_ns <> ? OR rolled_ns > ?",
            timeNs, nextRollNs, nextRollNs, timeNs);
    }
}
