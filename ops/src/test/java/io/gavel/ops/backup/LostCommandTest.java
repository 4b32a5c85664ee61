package io.gavel.ops.backup;

import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.TradingState;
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
import java.util.Set;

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
    void shouldRemoveTheFixSessionsWhoseChangeWasLost() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            for (final String compId : List.of("KEPT", "STOLEN", "GONE"))
            {
                venue.ok("fix session add " + compId + " --for alice");
            }
            final Path backup = venue.copy("backup");
            venue.ok("fix session add STOLEN --for alice --replace");
            venue.ok("fix session remove GONE");
            venue.ok("fix session add NEW --for alice");
            venue.restore(backup, "");

            assertEquals(List.of("repeated", "repeated", "not needed"),
                column(venue, "lost --repeat --why restore --from " + dir.resolve("lost0"), "result"));
            assertEquals(List.of("KEPT"),
                venue.ok("fix session list").lines().skip(1).map(line -> line.split(" ")[0]).toList());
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

    @Test
    void shouldRepeatLimitsBandsAndTermsAsFarAsTheyAreStricter() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            venue.ok("participant add bank --role CUSTODIAN --new-password-file " + dir.resolve("password"));
            venue.ok("funding set USD --custodian bank --approval-above 500 --custodian-day-limit none " +
                "--one-person --why kept");
            venue.ok("limit set participant bob MAX_OPEN_ORDERS 5 --why kept");
            venue.ok("limit set participant bob MAX_ORDER_LOTS 100 --why kept");
            venue.ok("collar set MSFT --reference 300 --static 2000 --dynamic 500 --pause 1m --why kept");
            final Path backup = venue.copy("backup");
            for (final String line : List.of("limit set participant alice MAX_ORDER_LOTS 9 --symbol AAPL",
                "limit set participant alice MAX_ORDER_LOTS 2 --symbol AAPL",
                "limit set participant bob MAX_OPEN_ORDERS 50", "limit set account 2 MAX_DAY_WORTH 700 --asset USD",
                "limit set account 1 MAX_DAY_NOTIONAL 9000 --asset USD", "limit set account 1 MAX_DAY_LOTS 1",
                "limit clear account 1 MAX_DAY_LOTS", "collar set MSFT --static 1000 --dynamic 900",
                "funding set USD --approval-above 800 --custodian-day-limit 1000",
                "account add --for bob", "limit set account 3 MAX_DAY_LOTS 1",
                "limit set participant bob MAX_ORDER_LOTS 500 --symbol AAPL"))
            {
                venue.ok(line + " --why lost");
            }
            venue.restore(backup, "");
            final String lost = "lost --from " + dir.resolve("lost0");

            assertEquals(List.of("limit alice to MAX_ORDER_LOTS 2 in AAPL", "limit bob to MAX_OPEN_ORDERS 50",
                "limit account 2 to MAX_DAY_WORTH 700.0000 USD", "limit account 1 to MAX_DAY_NOTIONAL 9000.0000 USD",
                "narrow the price bands of MSFT to static 1000 bps, dynamic 900 bps",
                "tighten the funding terms of USD", "limit account 3 to MAX_DAY_LOTS 1",
                "limit bob to MAX_ORDER_LOTS 500 in AAPL"),
                column(venue, lost, "action"));
            assertEquals(List.of("repeated", "not needed", "repeated", "repeated", "repeated", "repeated",
                "not needed", "not needed"), column(venue, lost + " --repeat --why restore", "result"));
            assertEquals(Set.of("not needed"), Set.copyOf(column(venue, lost + " --repeat --why again", "result")));
            venue.ok("open --why restore");

            assertTrue(venue.run("order new AAPL buy 3 320.00" + venue.as("alice")).toString().contains("REJECTED"));
            assertTrue(venue.run("order new AAPL buy 3 320.00" + venue.as("bob")).toString().contains("REJECTED"));
            venue.ok("order new AAPL buy 2 320.00" + venue.as("alice"));
            try (GavelClient client = venue.nodes.connectOperator())
            {
                final TradingState msft = client.tradingStates().get().instruments().get(1);
                final FundingTerms terms = client.funding().assets().get().getFirst().terms();
                assertEquals(List.of(1000, 500), List.of(msft.staticBandBps(), msft.dynamicBandBps()));
                assertEquals(List.of(500, 1000),
                    List.of(terms.approvalAbove().intValue(), terms.custodianDayLimit().intValue()));
            }
        }
    }

    @Test
    void shouldStayClosedForWhatItCanNotRepeatAndOverASecondRestore() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            final Path backup = venue.copy("backup");
            for (final String line : List.of("halt --market", "halt AAPL", "resume --market", "instrument delist MSFT"))
            {
                venue.ok(line + " --why lost");
            }
            venue.restore(backup, "");
            venue.awaitStatus("closed after a restore");
            final Path first = Files.move(dir.resolve("lost0"), dir.resolve("first"));
            venue.restore(venue.copy("closed"), "");
            final String lost = "lost --from " + first;

            assertEquals(List.of("halt something that stood still anyway at the time", "halt MSFT"),
                column(venue, lost, "action"));
            assertEquals(1, venue.run(lost + " --repeat --why restore").status());
            assertEquals(1, venue.run("open --why restore").status());
            venue.ok(lost + " --repeat --except 1 --why restore");
            venue.ok("open --why restore");

            assertEquals(List.of(), column(venue, lost + "," + venue.nodes.cluster().dataDir(0), "action"));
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
