package io.gavel.candle;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;

/** The local time at which one day ends and the next begins. A day has the date that most of it lies in. */
public record DayEnd(ZoneId zone, LocalTime time)
{
    public static final DayEnd MIDNIGHT_UTC = new DayEnd(ZoneOffset.UTC, LocalTime.MIDNIGHT);

    /**
     * When a local time comes, by the venue's rule: the first time where clocks show it twice, and when they are moved
     * where they skip it.
     */
    public static Instant reached(final LocalDateTime local, final ZoneId zone)
    {
        final ZoneOffsetTransition change = zone.getRules().getTransition(local);
        return null != change && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
    }

    /** The first instant of a day. */
    public Instant start(final LocalDate date)
    {
        return reached(date.minusDays(time.isBefore(LocalTime.NOON) ? 0 : 1).atTime(time), zone);
    }

    /** The first instant of the next day. */
    public Instant end(final LocalDate date)
    {
        return start(date.plusDays(1));
    }

    /** The day that an instant belongs to. */
    public LocalDate date(final Instant instant)
    {
        LocalDate date = LocalDate.ofInstant(instant, zone).minusDays(1);
        while (!instant.isBefore(end(date)))
        {
            date = date.plusDays(1);
        }
        return date;
    }
}
