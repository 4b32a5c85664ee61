package io.gavel.chaos.alerts;

import io.gavel.gateway.alerts.Condition.Kind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NaiveAlertTest
{
    // One trade each 20 s, whose id is its index.
    private static final List<NaiveAlert.Trade> TRADES = trades(100, 102, 100, 98, 101, 104, 104, 104);

    @Test
    void shouldEndAtTheFirstTradeThatItSees()
    {
        assertEquals(List.of(1L), met(new NaiveAlert(Kind.AT_OR_ABOVE, 102, 0, 0, 0), 0));
        assertEquals(List.of(5L), met(new NaiveAlert(Kind.AT_OR_ABOVE, 102, 0, 0, 0), 2));
    }

    @Test
    void shouldRepeatAfterItsPauseUntilItExpires()
    {
        assertEquals(List.of(0L, 2L, 4L), met(new NaiveAlert(Kind.AT_OR_BELOW, 104, 0, 40, 120), 0));
    }

    @Test
    void shouldCrossOnlyFromTheOtherSide()
    {
        assertEquals(List.of(2L, 4L), met(new NaiveAlert(Kind.CROSSES, 100, 0, 1, 0), 0));
    }

    @Test
    void shouldLookOnlyAtTheTradesOfItsWindow()
    {
        assertEquals(List.of(3L, 4L, 5L), met(new NaiveAlert(Kind.MOVES, 300, 1, 1, 0), 0));
        assertEquals(List.of(1L, 5L), met(new NaiveAlert(Kind.AVERAGE_CROSSES, 101, 1, 1, 0), 0));
    }

    private static List<NaiveAlert.Trade> trades(final long... cents)
    {
        return IntStream.range(0, cents.length)
            .mapToObj(i -> new NaiveAlert.Trade(i, TimeUnit.SECONDS.toNanos(20L * i), cents[i], 1)).toList();
    }

    private static List<Long> met(final NaiveAlert alert, final int first)
    {
        return alert.triggers(TRADES, first).stream().map(NaiveAlert.Trade::matchId).toList();
    }
}
