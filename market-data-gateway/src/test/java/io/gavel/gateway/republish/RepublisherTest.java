package io.gavel.gateway.republish;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.history.LiveCandles;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

class RepublisherTest
{
    @Test
    void shouldCountTheBooksThatContradictTheirEvents()
    {
        final Republisher republisher = new Republisher();
        final EventEncoder events = new EventEncoder();
        deliver(republisher, events.instrument(7, "AAPL", 1).instrument(8, "MSFT", 1)
            .added(7, 1, Side.BUY, 32_014, 25).added(8, 2, Side.BUY, 17_000, 10));
        republisher.onStateChange(FeedState.LIVE, 0);
        assertEquals(0, republisher.status().staleBooks());

        // There is no order 3.
        deliver(republisher, events.deleted(7, 3, 25).deleted(7, 3, 25));

        assertEquals(1, republisher.status().staleBooks());
        assertTrue(republisher.isStale(republisher.market("AAPL")));
        assertFalse(republisher.isStale(republisher.market("MSFT")));
    }

    @Test
    void shouldLetCandlesFollowTheClockOnlyWhileItIsLevelWithTheVenue()
    {
        final Republisher republisher = new Republisher();
        final Instant later = Instant.ofEpochSecond(0, EventEncoder.FIRST_TIME_NS).plus(Duration.ofMinutes(20));
        republisher.followClock(Clock.fixed(later, ZoneOffset.UTC));
        deliver(republisher, new EventEncoder().instrument(7, "AAPL", 1));
        final LiveCandles candles = republisher.candles(republisher.market("AAPL"));
        final long eventSeconds = candles.timeSeconds();
        final long firstNs = System.nanoTime();
        final IntConsumer passSecond = second -> republisher.doWork(firstNs + TimeUnit.SECONDS.toNanos(second));

        IntStream.of(1, 2, 3).forEach(passSecond);
        republisher.onStateChange(FeedState.LIVE, 0);
        passSecond.accept(4);
        assertEquals(eventSeconds, candles.timeSeconds());

        passSecond.accept(5);
        assertEquals(later.getEpochSecond(), candles.timeSeconds());

        final Instant corrected = later.minus(Duration.ofMinutes(10));
        republisher.followClock(Clock.fixed(corrected, ZoneOffset.UTC));
        IntStream.of(6, 7).forEach(passSecond);
        assertEquals(corrected.getEpochSecond(), candles.timeSeconds());
    }

    private static void deliver(final Republisher republisher, final EventEncoder events)
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(
            new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, republisher::onEvent);
    }
}
