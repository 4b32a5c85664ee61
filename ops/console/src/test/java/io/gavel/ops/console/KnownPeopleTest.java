package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class KnownPeopleTest
{
    private Instant now = Instant.EPOCH;

    @Test
    void shouldKnowOnlyTheOperatorOfTheVenuesFileAfterAMonth(@TempDir final Path dir) throws IOException
    {
        final KnownPeople known = new KnownPeople(dir.resolve("people.json"),
            new VenueFile("a:9000", null, null, Map.of(VenueFile.OPERATOR, "his"), null), () -> now);
        known.remember(new Person("rita", Role.RISK_OFFICER, new GavelClient.Context()), "hers", "127.0.0.1");
        assertEquals(Role.RISK_OFFICER, known.roleOf("rita", "hers"));

        now = now.plus(Duration.ofDays(31));

        assertNull(known.roleOf("rita", "hers"));
        assertNull(known.roleOf(VenueFile.OPERATOR, "hers"));
        assertEquals(Role.OPERATOR, known.roleOf(VenueFile.OPERATOR, "his"));
    }

    @Test
    void shouldForgetAChangedPasswordThatItLearnedWhileItsClockWasAhead(@TempDir final Path dir) throws IOException
    {
        final KnownPeople known = new KnownPeople(
            dir.resolve("people.json"), new VenueFile("a:9000", null, null, Map.of(), null), () -> now);
        now = now.plus(Duration.ofHours(8));
        known.remember(new Person("rita", Role.RISK_OFFICER, new GavelClient.Context()), "hers", "127.0.0.1");
        known.forgetBefore("rita", now.toEpochMilli() - 1);
        assertEquals(Role.RISK_OFFICER, known.roleOf("rita", "hers"));

        now = now.minus(Duration.ofHours(7));
        known.forgetBefore("rita", now.toEpochMilli());

        assertNull(known.roleOf("rita", "hers"));
    }
}
