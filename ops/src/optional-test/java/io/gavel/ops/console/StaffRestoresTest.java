package io.gavel.ops.console;

import io.gavel.cluster.TestCluster;
import io.gavel.factor.FactorSettings;
import io.gavel.format.Directories;
import io.gavel.gateway.page.Oathtool;
import io.gavel.ops.backup.RestoredVenue;
import io.gavel.ops.remote.VenueFile;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static io.gavel.ops.backup.RestoredVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What comes back when the venue, or the database of second factors, is restored from an older copy. */
@Tag("slow")
class StaffRestoresTest
{
    private final Map<String, String> apps = new HashMap<>();
    private final Map<String, JsonNode> codes = new HashMap<>();

    @TempDir
    private Path dir;
    private RestoredVenue venue;
    private Console console;
    private volatile Instant now = Instant.now().plus(Duration.ofHours(1));

    @BeforeEach
    void start() throws Exception
    {
        venue = new RestoredVenue(1, dir);
        final String password = " --new-password-file " + dir.resolve("password");
        venue.ok("participant add console --role MARKET_DATA_READER" + password);
        for (final String name : List.of("sealed", "ann", "ben", "cleo", "dora"))
        {
            venue.ok("participant add " + name + " --role OPERATOR" + password);
        }
        List.of("console CONSOLE", "sealed EMERGENCY", "operator SERVICE")
            .forEach(kind -> venue.ok("staff logon " + kind + " --why test"));
        startConsole();
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(console, venue);
    }

    @Test
    void shouldReviveNobodyUnnoticedWhenTheVenueIsRestored() throws IOException
    {
        List.of("ann", "cleo", "dora").forEach(this::enrol);
        console.close();
        final Path backup = venue.copy("backup");
        startConsole();

        // Ann's phone and password are stolen, ben enrols, cleo leaves, and the venue demands a factor.
        final Path another = Files.writeString(dir.resolve("another"), "another");
        venue.ok("participant password ann --why stolen --new-password-file " + another);
        venue.ok("staff reset-factor ann --why stolen");
        enrol("ben");
        venue.ok("participant disable cleo --why left");
        venue.ok("staff demand on --why policy");
        final Visitor dora = waiting("dora");
        final Visitor reader = inside(dora, prove(dora, codes.get("dora").get(0).asString()));
        await().atMost(Duration.ofMinutes(1)).until(() -> !reader.audited("policy").isEmpty());
        console.close();
        venue.restore(backup, "");
        startConsole();

        assertCode("FACTORS_ELSEWHERE", prove(waiting("ann"), appCode("ann")));
        assertCode("WRONG_FACTOR", prove(waiting("dora"), codes.get("dora").get(0).asString()));
        final Visitor ben = waiting("ben");
        final Visitor inside = inside(ben, prove(ben, appCode("ben")));
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() ->
            assertTrue(inside.get("/api/views/overview").body().contains("disabled logons no longer hold")));

        assertEquals(List.of("PASSWORD", "FACTOR_RESET", "DISABLED", "STAFF_DEMAND"),
            venue.run("lost --repeat --json --why restore --from " + dir.resolve("console")).json()
            .findValuesAsString("kind"));
        assertCode("WRONG_LOGON", new Visitor(console).tryLogOn("ann", PASSWORD));
        assertCode("WRONG_LOGON", new Visitor(console).tryLogOn("cleo", PASSWORD));
        json(prove(waiting("dora"), appCode("dora")));
        venue.ok("open --why restore");
        // The repeated resets raise their alert. The restore's warnings end.
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() ->
        {
            final String status = venue.run("status").out();
            assertTrue(status.contains("has reset a colleague's password"), status);
            assertFalse(status.contains("no longer hold") || status.contains("until an operator opens it"), status);
        });
    }

    @Test
    void shouldCauseNoErrorOfANodeByReadingOnAfterARestore() throws IOException
    {
        final Path backup = venue.copy("backup");
        venue.ok("asset add LOST --why lost");
        final Visitor before = enrol("dora");
        await().atMost(Duration.ofMinutes(1)).until(() -> !before.audited("lost").isEmpty());
        console.close();
        venue.restore(backup, "");
        // The new events reach beyond the console's place, which then lies amid one of them.
        venue.ok("lost --repeat --no-source --why restore");
        venue.ok("open --why restore");
        IntStream.range(0, 12).forEach(i -> venue.ok("asset add NEW" + i + " --why since"));

        startConsole();

        final Visitor after = enrol("ben");
        await().atMost(Duration.ofMinutes(1)).until(() -> !after.audited("since").isEmpty());
        final JsonNode node = venue.run("status --json").json().at("/nodes/0");
        assertEquals("", node.get("lastError").asString());
    }

    @Test
    void shouldRefuseWhoHasUsedACodeOrRemovedAFactorWhenTheDatabaseIsPutBack() throws IOException
    {
        List.of("ann", "dora").forEach(this::enrol);
        json(add(enrol("ben"), "ben"));
        console.close();
        final Path database = dir.resolve("console/factors.db");
        final Path copy = Files.copy(database, dir.resolve("factors.db"));
        startConsole();

        json(prove(waiting("dora"), codes.get("dora").get(0).asString()));
        json(prove(waiting("dora"), codes.get("dora").get(1).asString()));
        final Visitor ben = waiting("ben");
        final Visitor remover = inside(ben, prove(ben, appCode("ben")));
        json(remover.post("/api/factors/remove",
            Map.of("id", json(remover.post("/api/factors/status", Map.of())).at("/factors/1/id"))));
        console.close();
        Directories.delete(Path.of(database + "-wal"));
        Files.copy(copy, database, StandardCopyOption.REPLACE_EXISTING);
        startConsole();

        assertCode("FACTORS_ELSEWHERE", prove(waiting("dora"), codes.get("dora").get(0).asString()));
        assertCode("FACTORS_ELSEWHERE", prove(waiting("ben"), appCode("ben")));
        json(prove(waiting("ann"), appCode("ann")));
        venue.ok("staff reset-factor dora --why restore");
        json(enrol("dora").get("/api/views/participants"));
    }

    @Test
    void shouldKeepAPersonsOtherSessionsAndPassesWhenHeUsesARecoveryCode() throws IOException
    {
        final Visitor first = enrol("dora");
        final Path pass =
            Files.writeString(dir.resolve("pass"), json(first.post("/api/pass", Map.of())).get("pass").asString());

        json(prove(waiting("dora"), codes.get("dora").get(0).asString()));

        venue.ok("staff list --participant dora --password-file " + pass);
        json(first.post("/api/pass", Map.of()));
        assertEquals(9, json(first.post("/api/factors/status", Map.of())).get("recoveryCodesLeft").asInt());
    }

    private void startConsole() throws IOException
    {
        final Console.Settings settings = new Console.Settings();
        settings.venue = new VenueFile(venue.nodes.cluster().membersText(), null, null, Map.of(), null);
        settings.directory = dir.resolve("console");
        settings.follower = TestCluster.FOLLOWER;
        settings.logonTimeout = Duration.ofSeconds(60);
        settings.requestsPerSecond = 0;
        settings.clock = () -> now;
        settings.ownPassword = PASSWORD.toCharArray();
        settings.factors = new FactorSettings("a-key-for-the-factors-of-32-or-more", null);
        console = new Console(settings);
    }

    private Visitor enrol(final String name)
    {
        final Visitor visitor = new Visitor(console).logOn(name, PASSWORD);
        final HttpResponse<String> added = add(visitor, name);
        codes.put(name, json(added).path("recoveryCodes"));
        return inside(visitor, added);
    }

    private HttpResponse<String> add(final Visitor visitor, final String name)
    {
        final JsonNode offer = json(visitor.post("/api/factors/offer", Map.of()));
        apps.put(name, offer.at("/app/secret").asString());
        return visitor.post("/api/factors/add",
            Map.of("label", "Phone", "challenge", offer.get("challenge"), "code", appCode(name)));
    }

    // Each code works once.
    private String appCode(final String name)
    {
        now = now.plusSeconds(30);
        return Oathtool.code(apps.get(name), now);
    }

    private Visitor waiting(final String name)
    {
        final JsonNode answer = json(new Visitor(console).tryLogOn(name, PASSWORD));
        assertTrue(answer.path("needsFactor").asBoolean(), name + " got in by a password alone");
        return new Visitor(console).with("X-CSRF-Token", answer.get("token").asString());
    }

    private static HttpResponse<String> prove(final Visitor visitor, final String code)
    {
        return visitor.post("/api/factors/prove", Map.of("code", code));
    }

    private static Visitor inside(final Visitor visitor, final HttpResponse<String> answer)
    {
        json(answer);
        final Visitor next = visitor.with("Cookie", answer.headers().allValues("Set-Cookie").get(0).split(";")[0]);
        return next.with("X-CSRF-Token", json(next.get("/api/session")).get("token").asString());
    }

    private static void assertCode(final String code, final HttpResponse<String> answer)
    {
        assertTrue(answer.body().contains('"' + code + '"'), answer.uri() + ": " + answer.body());
    }
}
