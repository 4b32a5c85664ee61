package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.factor.FactorStore;
import io.gavel.gateway.page.Oathtool;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The operator olga and her authenticator app, at the console's routes. */
@Tag("slow")
@Timeout(90)
class StaffFactorsTest
{
    private static final String VIEW = "/api/views/participants";

    private FactorVenue venue;
    private String password = PASSWORD;
    private String secret;

    @BeforeEach
    void start() throws IOException
    {
        venue = new FactorVenue(ConsoleVenue.onASandbox());
    }

    @AfterEach
    void stop()
    {
        venue.close();
    }

    @Test
    void shouldGiveAPasswordAloneNothingAndAskAgainForMoney() throws IOException
    {
        final Visitor earlier = new Visitor(venue.console).logOn("olga");
        final Visitor olga = enrol(new Visitor(venue.console).logOn("olga"));
        final Visitor waiting = waiting(venue.console);
        for (final Visitor each : List.of(earlier, waiting))
        {
            assertCode("NO_SESSION", each.get(VIEW));
            assertCode("NO_SESSION", each.post("/api/pass", Map.of()));
            assertCode("NO_SESSION", each.act("halt-market", Map.of(), "try", ""));
        }
        List.of("offer", "remove", "recovery-codes").forEach(name -> assertCode("PROVE_AGAIN", step(waiting, name)));
        assertCode("WRONG_LOGON", new Visitor(venue.console).tryLogOn("olga", "not hers"));
        assertCode("WRONG_LOGON", new Visitor(venue.rig.console).tryLogOn("olga", PASSWORD));
        try (Console blank = new Console(venue.settings(5)))
        {
            assertCode("FACTORS_ELSEWHERE", step(waiting(blank), "offer"));
        }
        assertThrows(LogonRefusedException.class, () -> venue.logOnBySdk("olga", PASSWORD));

        venue.now = venue.now.plusSeconds(660);
        await().untilAsserted(() -> assertCode("NO_SESSION", step(waiting, "status")));
        Action.MOVING_MONEY_OR_GIVING_ACCESS
            .forEach(name -> assertCode("PROVE_AGAIN", olga.act(name, Map.of(), "try", "")));
        assertCode("PROVE_AGAIN", olga.post("/api/pass", Map.of()));
        json(prove(olga));
        final String pass = json(olga.post("/api/pass", Map.of())).get("pass").asString();
        venue.logOnBySdk("olga", pass);
        assertCode("WRONG_LOGON", new Visitor(venue.console).tryLogOn("olga", pass));
        assertEquals(List.of("olga|Second factor|Done"), olga.audited("Showed"));

        json(removeFirst(olga));
        assertCode("NO_SESSION", olga.get(VIEW));
        venue.logOnBySdk("olga", PASSWORD);
    }

    @Test
    void shouldKnowAFactorAtEachConsoleAlsoWhenTheFirstIsDown(@TempDir final Path dir) throws IOException
    {
        final Path peers = Files.writeString(dir.resolve("consoles.txt"), "");
        venue.restart(settings -> settings.factorPeers = peers);
        final Console.Settings settings = venue.settings(5);
        settings.factorPeers = peers;
        try (Console second = new Console(settings))
        {
            Files.writeString(peers, venue.console.url() + "\n" + second.url());
            enrol(new Visitor(venue.console).logOn("olga"));
            assertCode("WRONG_FACTOR", prove(waiting(second)));
            assertCode("NOT_PERMITTED", new Visitor(second).post(FactorPeers.PATH, Map.of("name", "olga")));
            venue.console.close();

            venue.now = venue.now.plusSeconds(60);
            json(prove(waiting(second)));

            // One that has missed all this learns that the code is used.
            final Console.Settings blank = venue.settings(6);
            blank.factorPeers = peers;
            venue.console = new Console(blank);
            assertCode("WRONG_FACTOR", prove(waiting(venue.console)));
            venue.now = venue.now.plusSeconds(60);
            json(prove(waiting(venue.console)));
        }
    }

    @Test
    void shouldGiveAConsoleThatWasAwayAllFactorsAndLogOnBesideAWrongList(@TempDir final Path dir) throws IOException
    {
        final Path peers = Files.writeString(dir.resolve("consoles.txt"), "");
        venue.console.close();
        final Console.Settings first = venue.settings(6);
        first.factorPeers = peers;
        venue.console = new Console(first);
        final Visitor olga = enrol(new Visitor(venue.console).logOn("olga"));
        final long enrolled = new FactorTable(first).enrolmentInUse("olga");
        json(step(olga, "recovery-codes"));
        final FactorTable.Copy newest = new FactorTable(first).copy("olga");
        assertTrue(newest.row().enrolment() != enrolled, "an older row with more logons could win");

        final Console.Settings standby = venue.settings(5);
        try (Console second = new Console(standby))
        {
            Files.writeString(peers, second.url());
            venue.console.shareFactors();
            assertEquals(newest, new FactorTable(standby).copy("olga"));
        }

        Files.writeString(peers, "host2");
        venue.now = venue.now.plusSeconds(60);
        json(prove(waiting(venue.console)));
        venue.console.shareFactors();
        assertTrue(venue.console.warnings().toString().contains("and not host2"));
        assertEquals(List.of(), venue.console.problems());
    }

    @Test
    void shouldNotCountAsHealthyWhileTheVenueRefusesItsOwnLogon() throws IOException
    {
        final Console.Settings settings = venue.settings(5);
        settings.ownPassword = "wrong".toCharArray();
        try (Console second = new Console(settings))
        {
            await().atMost(Duration.ofSeconds(30))
                .until(() -> second.problems().toString().contains("refuses its own logon"));
        }
    }

    @Test
    void shouldKeepOnlyTheNewestCopyOfAPersonsFactors()
    {
        final Console.Settings settings = venue.settings(4);
        final FactorTable table = new FactorTable(settings);
        final FactorTable.Copy old = new FactorTable.Copy("olga", 10, new FactorStore.Row(50, 7, "stolen"));
        final FactorTable.Copy afterReset = new FactorTable.Copy("olga", 20, new FactorStore.Row(2, 8, "new"));

        List.of(old, afterReset, old, new FactorTable.Copy("olga", 20, new FactorStore.Row(1, 8, "older")))
            .forEach(table::merge);
        assertEquals(afterReset, table.copy("olga"));
        assertEquals(8, table.enrolmentInUse("olga"));

        List.of(new FactorTable.Copy("olga", 30, FactorStore.Row.NONE), afterReset).forEach(table::merge);
        assertEquals(0, table.enrolmentInUse("olga"));
    }

    @Test
    void shouldLetOnlyOneEnrolUnderTheDemandAndAgainAfterAReset()
    {
        TradedVenue.done(venue.staff.demand(true));
        final Visitor rival = waiting(venue.console);
        final Visitor olga = enrol(waiting(venue.console));
        assertCode("NOT_PERMITTED", step(rival, "offer"));
        assertCode("INVALID_PARAMETER", removeFirst(olga));

        final Visitor sealed = new Visitor(venue.console).logOn("sealed");
        assertCode("NOT_PERMITTED", step(sealed, "offer"));
        sealed.carryOut("reset-factor", Map.of("participant", "olga"), "mislaid");
        assertEquals(List.of("sealed|Reset the second factors|Done"), sealed.audited("mislaid"));
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertCode("NO_SESSION", olga.get(VIEW)));

        password = "another";
        sealed.carryOut(
            "password", Map.of("participant", "olga", "password", password, "password-again", password), "anew");
        assertCode("NOT_PERMITTED", step(rival, "offer"));
        json(enrol(waiting(venue.console)).get(VIEW));
    }

    @Test
    void shouldAskForTheFactorAlsoWhileTheVenueIsAway() throws IOException
    {
        TradedVenue.done(venue.staff.demand(true));
        enrol(waiting(venue.console));
        venue.restart(settings ->
        {
            // No node runs at the members of a sandbox.
            settings.logons = () -> new GavelClient.Context().members(settings.venue.members());
            settings.logonTimeout = Duration.ofMillis(200);
        });

        assertCode("VENUE_AWAY", new Visitor(venue.console).tryLogOn("olga", "not hers"));
        final Visitor waiting = waiting(venue.console);
        assertCode("WRONG_FACTOR", prove(waiting));
        venue.now = venue.now.plusSeconds(30);
        json(inside(waiting, prove(waiting)).get("/api/views/overview"));
    }

    @Test
    void shouldTakeACodeOnceOverTwoConsolesOnPostgres() throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final Console.Settings other = venue.settings(5);
            other.factorDatabase = postgres.newSchema();
            venue.restart(settings -> settings.factorDatabase = other.factorDatabase);
            try (Console second = new Console(other))
            {
                enrol(new Visitor(venue.console).logOn("olga"));
                venue.now = venue.now.plusSeconds(30);
                final List<Visitor> all =
                    Stream.of(venue.console, second, venue.console, second).map(this::waiting).toList();
                final List<Integer> statuses = all.stream().map(each -> CompletableFuture
                    .supplyAsync(() -> prove(each).statusCode(), task -> new Thread(task).start())).toList()
                    .stream().map(CompletableFuture::join).toList();

                assertEquals(1, Collections.frequency(statuses, 200), statuses::toString);
                assertTrue(List.of(200, 403, 409).containsAll(statuses), statuses::toString);
                venue.now = venue.now.plusSeconds(30);
                json(prove(waiting(second)));
            }
        }
    }

    @Test
    void shouldEndOtherSessionsAtAllConsolesAtARemoval() throws Exception
    {
        try (PostgresServer postgres = new PostgresServer())
        {
            final Console.Settings other = venue.settings(5);
            other.factorDatabase = postgres.newSchema();
            venue.restart(settings -> settings.factorDatabase = other.factorDatabase);
            try (Console second = new Console(other))
            {
                final Visitor olga = enrol(new Visitor(venue.console).logOn("olga"));
                final JsonNode recoveryCode = json(step(olga, "recovery-codes")).at("/recoveryCodes/0");
                venue.now = venue.now.plusSeconds(30);
                final Visitor waiting = waiting(second);
                final Visitor elsewhere = inside(waiting, prove(waiting));
                final String pass = json(elsewhere.post("/api/pass", Map.of())).get("pass").asString();
                json(add(olga));

                final Visitor remover = inside(olga, removeFirst(olga));

                await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(() -> assertCode("NO_SESSION", elsewhere.get(VIEW)));
                assertThrows(LogonRefusedException.class, () -> venue.logOnBySdk("olga", pass));
                json(remover.get(VIEW));
                json(waiting(second).post("/api/factors/prove", Map.of("code", recoveryCode)));
            }
        }
    }

    @Test
    void shouldTakeOnlyOptionsThatCanWork() throws IOException
    {
        final String key = "--factor-key-file=" +
            Files.writeString(venue.rig.venue.directory().resolve("key"), "\uFEFF" + "k".repeat(32) + " \r\n");
        final Consumer<List<String>> apply = options -> CommandLine
            .populateCommand(new FactorOptions(), options.toArray(String[]::new)).applyTo(venue.settings(5));

        apply.accept(List.of(key, "--factor-origin=https://console.example.com:8070/"));
        for (final List<String> wrong : List.of(List.of("--factor-origin=http://localhost"),
            List.of(key, "--factor-origin=console.example.com"), List.of(key, "--factor-database=factors.db")))
        {
            assertThrows(CommandFailure.class, () -> apply.accept(wrong), wrong::toString);
        }
    }

    private Visitor waiting(final Console console)
    {
        final JsonNode answer = json(new Visitor(console).tryLogOn("olga", password));
        assertTrue(answer.path("needsFactor").asBoolean());
        return new Visitor(console).with("X-CSRF-Token", answer.get("token").asString());
    }

    private Visitor enrol(final Visitor visitor)
    {
        return inside(visitor, add(visitor));
    }

    private HttpResponse<String> add(final Visitor visitor)
    {
        final JsonNode offer = json(step(visitor, "offer"));
        secret = offer.at("/app/secret").asString();
        return visitor.post("/api/factors/add",
            Map.of("label", "Phone", "challenge", offer.get("challenge"), "code", Oathtool.code(secret, venue.now)));
    }

    private static Visitor inside(final Visitor visitor, final HttpResponse<String> answer)
    {
        json(answer);
        final Visitor next = visitor.with("Cookie", answer.headers().allValues("Set-Cookie").get(0).split(";")[0]);
        return next.with("X-CSRF-Token", json(next.get("/api/session")).get("token").asString());
    }

    private HttpResponse<String> prove(final Visitor visitor)
    {
        return visitor.post("/api/factors/prove", Map.of("code", Oathtool.code(secret, venue.now)));
    }

    private static HttpResponse<String> removeFirst(final Visitor visitor)
    {
        return visitor.post("/api/factors/remove", Map.of("id", json(step(visitor, "status")).at("/factors/0/id")));
    }

    private static HttpResponse<String> step(final Visitor visitor, final String name)
    {
        return visitor.post("/api/factors/" + name, Map.of());
    }

    private static void assertCode(final String code, final HttpResponse<String> answer)
    {
        assertTrue(answer.body().contains('"' + code + '"'), answer.uri() + ": " + answer.body());
    }
}
