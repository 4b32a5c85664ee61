package io.gavel.broker.web;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

import static org.junit.jupiter.api.Assertions.assertThrows;

class ThrottleTest
{
    @Test
    void shouldRefillAfterTheClockWasSetBack()
    {
        final ServerSettings settings = new ServerSettings();
        settings.clock = Clock.fixed(Instant.parse("2026-01-02T18:00:00Z"), ZoneOffset.UTC);
        final Throttle throttle = new Throttle("orders", 1, Duration.ofSeconds(1), settings);
        throttle.take("ann");

        settings.clock = Clock.offset(settings.clock, Duration.ofHours(-8));
        assertThrows(Problem.class, () -> throttle.take("ann"));
        settings.clock = Clock.offset(settings.clock, Duration.ofSeconds(1));
        throttle.take("ann");
    }
}
