package io.gavel.broker.route;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

import static java.math.BigDecimal.valueOf;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ScheduleTest
{
    private static final Instant START = Instant.parse("2026-01-05T23:59:58Z");

    @Test
    void shouldJoinSlicesBelowALotAndLeaveNothingOver()
    {
        assertEquals(List.of(0L, 100L, 100L, 200L, 200L, 300L, 300L), targets(VolumeCurve.FLAT, 6_000, 300, 100));
    }

    @Test
    void shouldSendAllAtOnceInLessThanASecond()
    {
        assertEquals(List.of(7L), targets(VolumeCurve.FLAT, 1, 7, 1));
    }

    @Test
    void shouldWorkEvenlyWhereEarlierDaysHadNoVolume()
    {
        final VolumeCurve empty = VolumeCurve.of(JsonNodeFactory.instance.arrayNode());

        assertEquals(List.of(1L, 2L, 3L, 3L), targets(empty, 3_000, 3, 1));
    }

    /** At each second from the start to the end. */
    private static List<Long> targets(final VolumeCurve curve, final long millis, final long quantity, final long lot)
    {
        final Schedule schedule = new Schedule(START, START.plusMillis(millis), curve);
        return LongStream.rangeClosed(0, millis / 1_000)
            .mapToObj(second -> schedule.target(valueOf(quantity), valueOf(lot), START.plusSeconds(second)).longValue())
            .toList();
    }
}
