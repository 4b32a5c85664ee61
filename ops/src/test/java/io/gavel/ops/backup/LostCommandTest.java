package io.gavel.ops.backup;

import io.gavel.ops.Run;
import io.gavel.ops.released.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class LostCommandTest
{
    private static final String WARNING = "A restore may have given back access";

    @TempDir
    private Path dir;

    @Test
    void shouldRepeatWhatWasLostAndNotWhatWasKeptOrEnded() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            assertTrue(venue.run("lost").err().contains("never been restored"));
            final String key = addKey(venue);
            venue.ok("kill account 2 --why kept");
            final Path backup = venue.copy("backup");
            final Path password = Files.writeString(dir.resolve("new"), "another");
            for (final String line : List.of("halt --market", "resume --market", "halt MSFT", "kill account 1",
                "release account 1", "kill participant bob", "key revoke --for alice " + key,
                "participant password alice --new-password-file " + password, "participant disable bob"))
            {
                venue.ok(line.startsWith("key") ? line : line + " --why lost");
            }
            venue.restore(backup, "--open");
            venue.awaitStatus(WARNING);
            final String lost = "lost --from " + dir.resolve("lost0");

            assertEquals(List.of("halt MSFT", "kill participant bob", "revoke the key " + key,
                "end the old password of alice, who then needs a new one", "disable bob"),
                column(venue, lost, "action"));
            assertTrue(venue.ok("key list --for alice").contains(key));
            assertEquals(2, venue.run(lost + " --repeat").status());
            assertEquals(2, venue.run(lost + " --repeat --except 6 --why wrong").status());
            assertEquals(2, venue.run("lost --from " + dir).status());
            assertTrue(venue.ok("lost").contains("NOTHING WAS READ"));
            assertTrue(venue.run("lost --repeat --why blind").err().contains("nothing was read"));
            venue.awaitStatus(WARNING);

            assertEquals(List.of("repeated", "left out", "repeated", "repeated", "repeated"),
                column(venue, lost + " --repeat --except 2 --why restore", "result"));
            assertFalse(venue.ok("key list --for alice").contains(key));
            assertTrue(venue.run("halt MSFT --why again").err().contains("ALREADY_SO"));
            assertEquals(1, venue.run("account show" + venue.as("alice")).status());
            assertEquals(1, venue.run("account show" + venue.as("bob")).status());
            venue.awaitStatus("The venue is healthy.");

            // A source that has the repetitions too leaves only the one that was left out.
            assertEquals(List.of("kill participant bob"),
                column(venue, lost + "," + venue.nodes.cluster().dataDir(0), "action"));
        }
    }

    @Test
    @Tag("released")
    void shouldKeepEveryReleasedField() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            final Path backup = venue.copy("backup");
            venue.ok("halt MSFT --why lost");
            venue.restore(backup, "");

            Calls.assertReleasedAnswers("closed-venue", Map.of("oldNode", dir.resolve("lost0").toString(),
                "operator", "--venue \"" + venue.nodes.venueFile() + "\""));
        }
    }

    @Test
    void shouldRepeatTheMarketsHaltButNotForSomebodyWhosePasswordHasChanged() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            venue.ok("participant add olga --role OPERATOR --new-password-file " + dir.resolve("password"));
            final Path backup = venue.copy("backup");
            venue.ok("halt --market --why lost");
            venue.ok("participant password olga --why lost --new-password-file " + dir.resolve("password"));
            venue.ok("participant add carol --new-password-file " + dir.resolve("password"));
            venue.ok("participant disable carol --why lost");
            venue.restore(backup, "");

            final String repeat = "lost --repeat --why restore --from " + dir.resolve("lost0");
            assertTrue(venue.run(repeat + venue.as("olga")).err().contains("another operator has to run"));
            assertEquals(1, venue.run("open --why restore" + venue.as("olga")).status());
            final List<String> results = column(venue, repeat, "result");
            venue.ok("open --why restore");

            assertEquals(List.of("repeated", "repeated", "not needed"), results);
            assertTrue(venue.run("order new AAPL buy 1 320.00" + venue.as("alice")).toString()
                .contains("INSTRUMENT_HALTED"));
            venue.ok("resume --market --why over");
            venue.ok("order new AAPL buy 1 320.00" + venue.as("alice"));
        }
    }

    @Test
    void shouldRepeatSuspensionsAndRemovalsAndProposeTwoPersonControl() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            for (final String who : List.of("olga --role OPERATOR", "otto --role OPERATOR", "bank --role CUSTODIAN"))
            {
                venue.ok("participant add " + who + " --new-password-file " + dir.resolve("password"));
            }
            venue.ok("funding set USD --custodian bank --approval-above none --custodian-day-limit none " +
                "--one-person --why kept");
            addKey(venue);
            venue.ok("funding destination add USD thief" + venue.as("alice"));
            venue.ok("funding destination add USD exchange --tag 7" + venue.as("alice"));
            final Path backup = venue.copy("backup");
            venue.ok("funding destination remove USD thief" + venue.as("alice"));
            venue.ok("funding destination remove USD exchange --tag 7" + venue.as("alice"));
            for (final String status : List.of("1 SUSPENDED", "1 VERIFIED", "2 SUSPENDED"))
            {
                venue.ok("account status " + status + " --why lost");
            }
            assertEquals(1, venue.run("staff two-person on --why lost" + venue.as("olga")).status());
            venue.ok("staff two-person on --why lost" + venue.as("otto"));
            venue.restore(backup, "");
            final String lost = "lost --from " + dir.resolve("lost0");

            assertEquals(List.of("remove the USD destination thief of alice",
                "remove the USD destination exchange 7 of alice", "suspend account 2", "turn two-person control on"),
                column(venue, lost, "action"));
            final Run first = venue.run(lost + " --repeat --why restore" + venue.as("olga"));
            assertTrue(first.status() == 1 && first.out().contains("./gavel proposal confirm"), first::toString);
            assertEquals(List.of("not needed", "not needed", "not needed", "repeated"),
                column(venue, lost + " --repeat --why restore" + venue.as("otto"), "result"));

            assertFalse(venue.ok("funding destination list" + venue.as("alice")).matches("(?s).*(thief|exchange).*"));
            assertTrue(venue.ok("account show 2").contains("SUSPENDED"));
            assertTrue(venue.run("open --why alone" + venue.as("olga")).err().contains("second person"));
        }
    }

    private String addKey(final RestoredVenue venue) throws Exception
    {
        final byte[] encoded = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
        final Path pem = Files.writeString(dir.resolve("key.pem"), "-----BEGIN PUBLIC KEY-----\n" +
            Base64.getEncoder().encodeToString(encoded) + "\n-----END PUBLIC KEY-----\n");

        return venue.run("key new --for alice --withdraw --json --ed25519 " + pem).json().path("apiKey").asString();
    }

    private static List<String> column(final RestoredVenue venue, final String line, final String field)
        throws IOException
    {
        final Run run = venue.run(line + " --json");
        assertEquals(0, run.status(), run::toString);
        return run.json().path("restrictions").findValuesAsString(field);
    }
}
