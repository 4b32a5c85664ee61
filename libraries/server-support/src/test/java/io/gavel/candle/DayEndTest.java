package io.gavel.candle;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DayEndTest
{
    @ParameterizedTest
    @CsvSource({
        "UTC, 00:00, 2026-03-02, 2026-03-03T00:00:00Z",
        "America/New_York, 17:00, 2026-03-07, 2026-03-07T22:00:00Z",
        "America/New_York, 17:00, 2026-03-08, 2026-03-08T21:00:00Z",
        "America/New_York, 17:00, 2026-11-01, 2026-11-01T22:00:00Z",
        "America/New_York, 02:30, 2026-03-07, 2026-03-08T07:00:00Z",
        "America/New_York, 01:30, 2026-10-31, 2026-11-01T05:30:00Z",
        "America/Santiago, 00:00, 2025-09-06, 2025-09-07T04:00:00Z",
        "America/Santiago, 23:30, 2025-04-05, 2025-04-06T02:30:00Z",
        "Pacific/Auckland, 00:00, 2026-01-05, 2026-01-05T11:00:00Z",
        "Pacific/Auckland, 07:00, 2026-04-04, 2026-04-04T19:00:00Z",
        "Asia/Tokyo, 12:00, 2026-01-05, 2026-01-05T03:00:00Z" })
    void shouldEndEachDayOnce(final ZoneId zone, final LocalTime time, final LocalDate date, final Instant end)
    {
        final DayEnd days = new DayEnd(zone, time);

        assertEquals(end, days.end(date));
        assertEquals(date, days.date(end.minusNanos(1)));
        assertEquals(date.plusDays(1), days.date(end));
        assertEquals(date.plusDays(1), days.date(end.plusSeconds(2_400)));
    }
}
