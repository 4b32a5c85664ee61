package io.gavel.trading.link;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class VenueClockTest
{
    private final VenueClock clock = new VenueClock(Clock.systemUTC(), true);

    @ParameterizedTest
    @ValueSource(ints = {-60, 0, 60})
    void shouldFollowALogWhoseClockDiffersAndNotASlowAnswer(final int aheadMinutes)
    {
        final Instant now = Instant.now();
        final long nowNs = System.nanoTime();
        final long logNs = ChronoUnit.NANOS.between(Instant.EPOCH, now.plus(Duration.ofMinutes(aheadMinutes)));

        clock.onAnswer(logNs, nowNs - 1_000, nowNs + 1_000);
        clock.onAnswer(logNs, nowNs - Duration.ofMinutes(30).toNanos(), nowNs + Duration.ofMinutes(10).toNanos());

        assertEquals(aheadMinutes, Duration.between(now, clock.toLogTime(now)).toSeconds() / 60.0, 1);
    }

    @ParameterizedTest
    @CsvSource({"-60, false", "0, false", "60, true"})
    void shouldNeedFreshAnswersOnlyOfALogThatIsAhead(final int aheadMinutes, final boolean mayDrift)
    {
        final Instant logTime = Instant.now().plus(Duration.ofMinutes(aheadMinutes));
        final long nowNs = System.nanoTime();

        clock.onAnswer(ChronoUnit.NANOS.between(Instant.EPOCH, logTime), nowNs, nowNs);

        assertEquals(mayDrift, clock.mayDrift());
    }
}
