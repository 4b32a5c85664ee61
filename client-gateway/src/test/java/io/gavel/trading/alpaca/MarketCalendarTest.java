package io.gavel.trading.alpaca;

import io.gavel.candle.DayEnd;
import io.gavel.client.TradingHours;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MarketCalendarTest
{
    private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

    private final MarketCalendar calendar = new MarketCalendar(false,
        TradingHours.standard(NEW_YORK)
        .except(Set.of(LocalDate.of(2026, 12, 25)), Map.of(LocalDate.of(2026, 12, 24), LocalTime.of(13, 0))),
        new DayEnd(NEW_YORK, LocalTime.MIDNIGHT));

    @Test
    void shouldLeaveOutHolidaysAndWeekendsAndCloseHalfDaysEarly()
    {
        final Parameters week =
            Parameters.ofJson("{\"start\":\"2026-12-24\",\"end\":\"2026-12-28\"}".getBytes(StandardCharsets.UTF_8));

        assertEquals(List.of("2026-12-24 09:30 13:00 1305", "2026-12-28 09:30 16:00 1605"),
            calendar.days(week, Instant.EPOCH).stream()
            .map(day -> fields(day, "date", "open", "close", "session_close")).toList());
    }

    @Test
    void shouldTellTheNextOpenAndCloseInTheMarketsZone()
    {
        assertEquals("2026-12-28T09:30:00-05:00 2026-12-24T13:00:00-05:00",
            fields(calendar.clock(Instant.parse("2026-12-24T14:30:00Z")), "next_open", "next_close"));
        assertEquals("2026-03-06T16:00:00-05:00 2026-03-09T16:00:00-04:00",
            fields(calendar.clock(Instant.parse("2026-03-06T21:00:00Z")), "timestamp", "next_close"));
    }

    @Test
    void shouldCloseAndOpenAtTheRollWithoutACalendar()
    {
        final Instant saturday = Instant.parse("2026-03-07T23:00:00Z");

        assertEquals("2026-03-08T16:59:00-04:00 2026-03-08T17:00:00-04:00", fields(
            new MarketCalendar(true, null, new DayEnd(NEW_YORK, LocalTime.of(17, 0))).clock(saturday),
            "next_close", "next_open"));
        assertEquals("2026-03-07T23:59:00Z 2026-03-08T00:00:00Z",
            fields(new MarketCalendar(true, null, DayEnd.MIDNIGHT_UTC).clock(saturday), "next_close", "next_open"));
    }

    @Test
    void shouldTakeTheDateOfATimeAsItIsWritten()
    {
        final Parameters day = Parameters.ofJson(("{\"start\":\"2026-12-22T00:00:00+09:00\"," +
            "\"end\":\"2026-12-22T22:00:00-05:00\"}").getBytes(StandardCharsets.UTF_8));

        assertEquals(List.of("2026-12-22"),
            calendar.days(day, Instant.EPOCH).stream().map(each -> fields(each, "date")).toList());
    }

    private static String fields(final JsonNode json, final String... names)
    {
        return Stream.of(names).map(name -> json.get(name).asString()).collect(Collectors.joining(" "));
    }
}
