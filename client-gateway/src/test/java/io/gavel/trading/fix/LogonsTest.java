package io.gavel.trading.fix;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class LogonsTest
{
    private final SessionDefinition session = new SessionDefinition().password("right");
    private Instant now = Instant.parse("2030-01-01T18:00:00Z");
    private final InstantSource clock = () -> now;
    private final Logons logons = new Logons(keyId -> null, clock.withZone(ZoneOffset.UTC));

    @Test
    void shouldAllowOneTryASecondAfterFiveWrongOnes()
    {
        useUpTheGuesses();

        now = now.plusSeconds(1);

        assertEquals("wrong password, or unknown API key", refusal("wrong"));
        assertEquals("too many wrong credentials", refusal("right"));
    }

    @Test
    void shouldLetABrokerInAfterTheClockWasSetBackAndStillLimitGuesses()
    {
        useUpTheGuesses();

        now = now.minus(Duration.ofHours(8));

        assertEquals(new Logons.Proof(null, 0), logOn("right"));
        useUpTheGuesses();
    }

    private void useUpTheGuesses()
    {
        for (int i = 0; i < 5; i++)
        {
            assertEquals("wrong password, or unknown API key", refusal("wrong"));
        }
        assertEquals("too many wrong credentials", refusal("right"));
    }

    private String refusal(final String password)
    {
        return assertThrows(IllegalArgumentException.class, () -> logOn(password)).getMessage();
    }

    private Logons.Proof logOn(final String password)
    {
        return logons.check(session, InetAddress.getLoopbackAddress(), Broker.message("35=A|554=" + password));
    }
}
