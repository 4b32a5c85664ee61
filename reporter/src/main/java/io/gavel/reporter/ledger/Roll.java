package io.gavel.reporter.ledger;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;

/** The local time at which one date ends and the next begins. */
record Roll(ZoneId zone, LocalTime time)
{
    static final Roll MIDNIGHT_UTC = new Roll(ZoneOffset.UTC, LocalTime.MIDNIGHT);

    /** As the venue tells it: a second below 0 means that days don't roll. */
    static Roll of(final String zone, final int secondOfDay)
    {
        return secondOfDay < 0 ? MIDNIGHT_UTC : new Roll(ZoneId.of(zone), LocalTime.ofSecondOfDay(secondOfDay));
    }

    /** A day has the date that most of it lies in. */
    LocalDate date(final long timeNs)
    {
        final LocalDate end = end(timeNs).toLocalDate();
        return time.isBefore(LocalTime.NOON) ? end.minusDays(1) : end;
    }

    long endNs(final long timeNs)
    {
        return ChronoUnit.NANOS.between(Instant.EPOCH, end(timeNs));
    }

    private ZonedDateTime end(final long timeNs)
    {
        final ZonedDateTime now = Instant.EPOCH.plusNanos(timeNs).atZone(zone);
        final ZonedDateTime today = ZonedDateTime.of(now.toLocalDate(), time, zone);
        return today.isAfter(now) ? today : ZonedDateTime.of(now.toLocalDate().plusDays(1), time, zone);
    }
}
