package io.gavel.gateway.feed;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FeedCountersTest
{
    @Test
    void shouldTellOfAFeedOnlyOnceItHasNotBeenLiveForAWhile()
    {
        final FeedCounters counters = new FeedCounters();
        final long startNs = System.nanoTime();
        final long laterNs = startNs + TimeUnit.MINUTES.toNanos(10);
        assertEquals(Optional.of("it is behind the venue"), counters.problem(laterNs));

        counters.onState(FeedState.LIVE);
        assertEquals(Optional.empty(), counters.problem(laterNs));

        counters.onState(FeedState.DISCONNECTED);
        assertEquals(Optional.empty(), counters.problem(startNs));
        assertEquals(Optional.of("no node gives it events"), counters.problem(laterNs));
    }
}
