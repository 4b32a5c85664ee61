package io.gavel.trading.service;

import io.gavel.client.InstrumentGroup;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.records.DayStarts;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DayBeginTest
{
    private final DayBegin begin = new DayBegin();

    @Test
    void shouldTakeTheLaterOfCloseAndRollWithoutCalendars()
    {
        begin.onGroups(List.of(new InstrumentGroup(0, TradingPhase.CONTINUOUS, TradingPhase.NULL_VAL, 0, null, "")));
        assertEquals(0, begin.ns(new DayStarts(0, 0)));
        assertEquals(ns("2026-03-02T23:59:59Z"),
            begin.ns(new DayStarts(ns("2026-03-02T17:00:00Z"), ns("2026-03-03T00:00:00Z"))));
    }

    @Test
    void shouldTakeTheEarliestDayThatIsStillUnderWay()
    {
        begin.onGroups(List.of(group(TradingPhase.CONTINUOUS, "2026-03-03", "Asia/Tokyo"),
            group(TradingPhase.CONTINUOUS, "2026-03-02", "America/New_York")));

        assertEquals(ns("2026-03-02T04:59:59Z"), begin.ns(new DayStarts(0, ns("2026-03-03T00:00:00Z"))));
        assertEquals(ns("2026-03-01T23:59:59Z"), begin.ns(new DayStarts(0, ns("2026-03-02T00:00:00Z"))));
        assertEquals(ns("2026-03-02T04:59:59Z"), begin.ns(new DayStarts(0, ns("2026-01-01T00:00:00Z"))));
    }

    private static InstrumentGroup group(final TradingPhase phase, final String date, final String zone)
    {
        return new InstrumentGroup(0, phase, TradingPhase.PRE_OPEN, 1, LocalDate.parse(date), zone);
    }

    private static long ns(final String time)
    {
        return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
    }
}
