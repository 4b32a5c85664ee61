package io.gavel.gateway.history;

import io.gavel.candle.DayEnd;
import io.gavel.database.Sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Gives trades without a calendar their date, by the venue's roll. It keeps the day at hand. For one thread. */
final class DayRolls
{
    static final String TABLE =
        "CREATE TABLE day_roll (event_seq BIGINT PRIMARY KEY, second INTEGER NOT NULL, zone TEXT NOT NULL)";

    private final DayEnd dayEnd;
    private long startSecond;
    private long endSecond;
    private long date;

    DayRolls(final DayEnd dayEnd)
    {
        this.dayEnd = dayEnd;
    }

    /** The newest roll that is stored; midnight UTC without one. */
    static DayRolls read(final Connection connection) throws SQLException
    {
        return new DayRolls(Sql.first(connection,
            row -> new DayEnd(ZoneId.of(row.getString(2)), LocalTime.ofSecondOfDay(row.getInt(1))),
            "SELECT second, zone FROM day_roll ORDER BY event_seq DESC LIMIT 1").orElse(DayEnd.MIDNIGHT_UTC));
    }

    static void deleteBehind(final Connection connection, final long eventSeq) throws SQLException
    {
        Sql.update(connection, "DELETE FROM day_roll WHERE event_seq > ?", eventSeq);
    }

    void insert(final Connection connection, final long eventSeq) throws SQLException
    {
        Sql.update(connection, "INSERT INTO day_roll (event_seq, second, zone) VALUES (?, ?, ?)",
            List.of(eventSeq, dayEnd.time().toSecondOfDay(), dayEnd.zone().getId()));
    }

    /**
     * The venue has rolled, and tells when it will again. A history that began later has missed the roll's zone, and a
     * JDK may not know it. The time in UTC then stands in.
     *
     * @return this, if it has the same time.
     */
    DayRolls next(final long rollNs)
    {
        final Instant roll = Instant.EPOCH.plusNanos(rollNs);
        return dayEnd.start(dayEnd.date(roll)).equals(roll) ? this :
            new DayRolls(new DayEnd(ZoneOffset.UTC, LocalTime.ofInstant(roll, ZoneOffset.UTC)));
    }

    /** In days since 1970. */
    long dateOf(final long timeNs)
    {
        final long second = TimeUnit.NANOSECONDS.toSeconds(timeNs);
        if (second < startSecond || second >= endSecond)
        {
            final LocalDate day = dayEnd.date(Instant.ofEpochSecond(second));
            date = day.toEpochDay();
            startSecond = dayEnd.start(day).getEpochSecond();
            endSecond = dayEnd.end(day).getEpochSecond();
        }
        return date;
    }
}
