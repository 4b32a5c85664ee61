package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.mutation.MutationCheck;
import io.gavel.ops.remote.VenueFile;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.ConsoleVenue.name;
import static io.gavel.ops.console.ConsoleVenue.place;
import static io.gavel.ops.console.Visitor.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The console's port, used and attacked by scripts. The actions are taken from the console's own list. */
@Tag("slow")
class ConsoleTest
{
    private static final String PAGE = "/api/views/participants";
    private static final Map<String, String> AAPL = Map.of("symbol", "AAPL");

    private static ConsoleVenue rig;
    private static Trader trader;
    private static Visitor olga;
    private static Visitor rita;
    private static JsonNode actions;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onASandbox();
        trader = rig.venue.trader();
        olga = new Visitor(rig.console).logOn("olga");
        rita = new Visitor(rig.console).logOn("rita");
        actions = json(olga.get("/api/session")).path("actions");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(rig);
    }

    private static long eventSeq()
    {
        return Call.await(trader.sdk().self()).eventSeq();
    }

    /** Arguments that work, for actions in an order that works. */
    static Map<String, Map<String, String>> examples(final Trader of)
    {
        final Map<String, String> account = Map.of("scope", "ACCOUNT", "account", "" + of.accountId());
        final Map<String, Map<String, String>> all = new LinkedHashMap<>();
        all.put("add-asset", Map.of("symbol", "EUR", "decimals", "4"));
        all.put("add-instrument", Map.of("symbol", "EUR", "base", "EUR", "quote", "USD", "tick", "0.01", "lot", "1"));
        all.put("collar", Map.of("symbol", "EUR", "reference", "1.1", "static", "900", "dynamic", "0", "pause", "0"));
        all.put("halt-market", Map.of());
        all.put("resume-market", Map.of("auction", "0"));
        all.put("kill", account);
        all.put("release", account);
        all.put("limit", Map.of("participant", name(of), "type", "MAX_DAY_NOTIONAL", "symbol", "AAPL", "value", "9.5"));
        all.put("worth-limit", Map.of("participant", name(of), "type", "MAX_DAY_WORTH", "asset", "USD", "value", "9"));
        all.put("account-status", Map.of("account", "" + of.accountId(), "status", "SUSPENDED"));
        all.put("revoke-key", Map.of("key", of.keyId()));
        all.put("phase", Map.of("group", "0", "phase", "PRE_OPEN"));
        return all;
    }

    @Test
    void shouldActUnderThePersonsNameAndAuditEachActionOnce() throws IOException
    {
        final Trader other = rig.venue.trader();
        final Map<String, Map<String, String>> examples = examples(other);
        examples.forEach((action, arguments) -> olga.carryOut(action, arguments, "routine"));
        olga.carryOut("phase", Map.of("group", "0", "phase", "CONTINUOUS"), "open again");
        rita.carryOut("kill", Map.of("scope", "MARKET"), "panic");
        rita.carryOut("release", Map.of("scope", "MARKET"), "panic");

        assertEquals(examples.size(), olga.audited("routine").size());
        assertTrue(json(rita.get(PAGE + "?participant=" + name(other))).toString().contains("9.5000"));
        try (Console second = new Console(rig.settings(1)))
        {
            assertEquals(List.of("rita|Release|Done", "rita|Kill|Done"),
                new Visitor(second).logOn("olga").audited("panic"));
        }
    }

    @Test
    void shouldNotPlanWhatTheCommandLineRefuses()
    {
        final String name = name(trader);
        // One smallest unit below zero is the number by which the venue takes a limit away.
        assertNoPlan("limit", "expected 0 or more",
            Map.of("participant", name, "type", "MAX_DAY_NOTIONAL", "symbol", "AAPL", "value", "-0.0001"));
        assertNoPlan("worth-limit", "expected 0 to",
            Map.of("participant", name, "type", "MAX_DAY_WORTH", "asset", "USD", "value", "-0.0001"));
        assertNoPlan("limit", "expected a whole number",
            Map.of("participant", name, "type", "MAX_ORDER_LOTS", "value", "1.5"));
        assertNoPlan("role", "takes no participant", Map.of("participant", name, "role", "TRADER", "of", "rita"));
        assertNoPlan("role", "needs a participant", Map.of("participant", name, "role", "DROP_COPY_READER"));
        assertNoPlan("phase", "0 to 255", Map.of("group", "256", "phase", "CLOSED"));
    }

    private static void assertNoPlan(final String action, final String why, final Map<String, String> arguments)
    {
        final HttpResponse<String> answer = olga.post("/api/plans/" + action, Map.of("arguments", arguments));
        assertEquals(400, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(why), answer.body());
    }

    @Test
    void shouldRefuseAndAuditEveryActionWithoutItsRole()
    {
        final Set<String> ofRiskOfficers = Set.of(
            "halt", "resume", "halt-market", "resume-market", "kill", "release", "account-status", "limit",
            "worth-limit", "password", "approve-withdrawal", "decline-withdrawal", "confirm-proposal",
            "drop-proposal");
        final long before = eventSeq();
        final Visitor stranger = new Visitor(rig.console);
        final List<String> expected = new ArrayList<>();
        for (final JsonNode action : actions)
        {
            final String name = action.path("name").asString();
            final String refused = "|" + action.path("title").asString() + "|Refused";
            assertEquals(401, stranger.act(name, AAPL, "no-role", "").statusCode(), name);
            assertEquals(401, stranger.post("/api/plans/" + name, "{}").statusCode(), name);
            expected.add(0, AuditTrail.NOBODY + refused);
            if (!ofRiskOfficers.contains(name))
            {
                assertEquals(403, rita.act(name, AAPL, "no-role", "").statusCode(), name);
                expected.add(0, "rita" + refused);
            }
        }
        final List<String> audited = new ArrayList<>(olga.audited("no-role"));
        // They are more than one page has.
        audited.addAll(olga.audited("no-role&skip=" + audited.size()));
        assertEquals(expected, audited);
        assertEquals(401, stranger.get(PAGE).statusCode());
        assertEquals(401, stranger.tryLogOn("olga", "wrong").statusCode());
        assertEquals(403, stranger.tryLogOn(name(trader), Sandbox.PASSWORD).statusCode());
        assertEquals(List.of(AuditTrail.NOBODY + "|Log on|Refused"), olga.audited("for+operators+and"));
        assertEquals(before, eventSeq());
    }

    @Test
    void shouldRefuseEveryActionThatIsForgedOrUnexplainedOrSentByGet()
    {
        final long before = eventSeq();
        actions.propertyNames().forEach(name ->
        {
            for (final Visitor forged : List.of(olga.with("X-CSRF-Token", ""), olga.with("Content-Type", "text/plain"),
                olga.with("X-CSRF-Token", rita.header("X-CSRF-Token")), olga.with("Origin", "http://127.0.0.1:1")))
            {
                assertEquals(403, forged.act(name, AAPL, "forged", "").statusCode(), name);
            }
            assertEquals(405, olga.get("/api/actions/" + name + "?symbol=AAPL&why=get").statusCode(), name);
            assertEquals(400, olga.act(name, AAPL, " ", "").statusCode(), name);
            assertEquals(413, olga.act(name, AAPL, "x".repeat(9_000), "").statusCode(), name);
        });
        assertEquals(400, olga.act("kill", Map.of("scope", "MARKET"), "unconfirmed", "yes").statusCode());
        assertEquals(403, olga.with("Origin", "null").tryLogOn("olga", PASSWORD).statusCode());
        assertEquals(before, eventSeq());
    }

    static void assertRefused(final HttpResponse<String> answer)
    {
        assertNotEquals(200, answer.statusCode(), answer.uri() + ": " + answer.body());
        assertNoCrash(answer);
    }

    static void assertNoCrash(final HttpResponse<String> answer)
    {
        assertNotEquals(500, answer.statusCode(), answer.uri() + ": " + answer.body());
        assertTrue(answer.headers().firstValue("Content-Type").orElseThrow().contains("json"));
    }

    @Test
    void shouldServeItsOwnFilesOnlyAndUnderAStrictPolicy()
    {
        List.of("/../../../etc/passwd", "/market/../openapi.json", "/market/%2e%2e/io/gavel/ops/console/main.js",
            "/..%2fcli%2frejections.properties", "/market/..;/openapi.json", "/Console.class", "/audit.db",
            "/people.json", "/market/css/", "/main.js%00").forEach(path -> assertRefused(olga.get(path)));
        final String policy = olga.get("/").headers().firstValue("Content-Security-Policy").orElseThrow();
        assertTrue(policy.startsWith("default-src 'none'") && !policy.contains("unsafe"), policy);
    }

    @Test
    void shouldGiveEachLogonANewSessionAndEndItInTime() throws IOException
    {
        final AtomicLong minutes = new AtomicLong();
        final Console.Settings settings = rig.settings(3);
        settings.clock = () -> Instant.ofEpochSecond(60 * minutes.get());
        try (Console console = new Console(settings))
        {
            final Visitor planted = new Visitor(console).logOn("rita");
            final Visitor victim = planted.logOn("olga");
            assertEquals(401, planted.get(PAGE).statusCode());

            final Visitor gone = new Visitor(console).logOn("olga");
            assertTrue(gone.post("/api/logoff", "{}").headers().firstValue("Set-Cookie").orElseThrow()
                .contains("HttpOnly; SameSite=Strict"));
            assertEquals(401, gone.get(PAGE).statusCode());

            final Visitor idle = new Visitor(console).logOn("olga").with("X-Refresh", "true");
            while (minutes.addAndGet(29) < 12 * 60)
            {
                assertEquals(minutes.get() < 30 ? 200 : 401, idle.get(PAGE).statusCode());
                assertEquals(200, victim.get(PAGE).statusCode());
            }
            assertEquals(401, victim.get(PAGE).statusCode());

            final Visitor whileAhead = new Visitor(console).logOn("olga");
            minutes.addAndGet(-8 * 60);
            assertEquals(401, whileAhead.get(PAGE).statusCode());
        }
    }

    @Test
    void shouldLetInWhomItKnowsAndKeepItsTrailWhileTheVenueIsAway() throws IOException
    {
        try (Console console = new Console(rig.settings(4)))
        {
            new Visitor(console).logOn("rita");
        }
        final Console.Settings away = rig.settings(4);
        away.venue = new VenueFile("127.0.0.77:20000", null, null, Map.of(VenueFile.OPERATOR, PASSWORD), null);
        away.logons = () -> new GavelClient.Context().members(away.venue.members());
        away.logonTimeout = Duration.ofMillis(200);
        try (Console console = new Console(away))
        {
            final Visitor stranger = new Visitor(console);
            assertEquals(503, stranger.tryLogOn("rita", "wrong").statusCode());
            assertEquals(503, stranger.tryLogOn("olga", PASSWORD).statusCode());
            assertEquals(503, stranger.tryLogOn(VenueFile.OPERATOR, PASSWORD).statusCode());
            final Visitor known = stranger.logOn("rita");
            assertEquals(503, known.act("halt", AAPL, "try", "").statusCode());
            await().atMost(Duration.ofSeconds(30))
                .until(() -> "BAD".equals(json(known.get("/api/views/overview")).at("/banners/0/tone").asString()));
            assertEquals(403, known.act("bust", Map.of(), "try", "").statusCode());
        }
        try (AuditTrail trail = new AuditTrail(away.directory.resolve("audit.db")))
        {
            assertEquals(2, trail.find("rita console, 127.0.0.1 log on", 0, 10).size());
        }
    }

    @Test
    void shouldRefuseAPasswordThatWasChangedJustBeforeTheVenueWentAway() throws IOException
    {
        final int id = (int)Call.await(
            rig.venue.operator().addParticipant("otto", PASSWORD.toCharArray(), Role.OPERATOR)).resultId();
        final Console.Settings before = rig.settings(9);
        // The sandbox's clock may lag behind this machine's.
        before.clock = InstantSource.offset(InstantSource.system(), Duration.ofMinutes(-1));
        try (Console console = new Console(before))
        {
            new Visitor(console).logOn("otto");
        }
        TradedVenue.done(rig.venue.operator().setPassword(id, "another password".toCharArray()));
        final Console.Settings away = rig.settings(9);
        away.logons = () -> new GavelClient.Context().members(away.venue.members());
        away.logonTimeout = Duration.ofMillis(200);

        try (Console console = new Console(away))
        {
            assertEquals(503, new Visitor(console).tryLogOn("otto", PASSWORD).statusCode());
        }
    }

    @Test
    void shouldTakeNoPasswordWhileNoNodeCanTellWhetherItWasChanged() throws IOException
    {
        try (Console console = new Console(rig.settings(10)))
        {
            new Visitor(console).logOn("rita");
        }
        final Console.Settings away = rig.settings(10);
        away.logons = () -> new GavelClient.Context().members(away.venue.members());
        away.logonTimeout = Duration.ofMillis(200);
        away.events = credentials ->
        {
            throw new IllegalStateException("no node runs");
        };

        try (Console console = new Console(away))
        {
            final String answer = new Visitor(console).tryLogOn("rita", PASSWORD).body();
            assertTrue(answer.contains("no node answers"), answer);
        }
    }

    @Test
    void shouldGoOnUnderSlowClientsAndAThousandLogonsASecond() throws Exception
    {
        assertGoesOnUnderLogons(600, rig.settings(5));
    }

    @Test
    @Tag("long")
    void shouldGoOnUnderSuchAFloodForSeconds() throws Exception
    {
        assertGoesOnUnderLogons(3_000, rig.settings(12));
    }

    private static void assertGoesOnUnderLogons(final int count, final Console.Settings settings) throws Exception
    {
        settings.requestsPerSecond = 100;
        final List<Socket> slow = new ArrayList<>();
        final ScheduledExecutorService flood = Executors.newScheduledThreadPool(16);
        try (Console console = new Console(settings))
        {
            final Visitor stranger = new Visitor(console);
            final Visitor person = stranger.logOn("olga");
            for (int i = 0; i < 100; i++)
            {
                slow.add(new Socket("127.0.0.1", URI.create(console.url()).getPort()));
                slow.get(i).getOutputStream().write(("POST /api/logon HTTP/1.1\r\nHost: x\r\n" +
                    (i % 2 == 0 ? "X-Slow: " : "Content-Length: 999999999\r\n\r\n{")).getBytes(UTF_8));
            }
            final long startNs = System.nanoTime();
            final List<Future<Integer>> guesses = new ArrayList<>();
            IntStream.range(0, count).forEach(i -> guesses.add(flood.schedule(
                () -> stranger.tryLogOn("user" + i, "guess").statusCode(), i, TimeUnit.MILLISECONDS)));

            guesses.get(count * 2 / 3).get();
            person.carryOut("halt", AAPL, "under attack");
            person.carryOut("resume", AAPL, "under attack");

            int tried = 0;
            for (final Future<Integer> guess : guesses)
            {
                assertTrue(guess.get() == 401 || guess.get() == 429, "status " + guess.get());
                tried += guess.get() == 401 ? 1 : 0;
            }
            assertTrue(tried <= 11 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs), tried + " tried");
            await().atMost(Duration.ofSeconds(30)).until(() -> stranger.tryLogOn("rita", PASSWORD).statusCode() == 200);
        }
        finally
        {
            flood.shutdownNow();
            CloseHelper.closeAll(slow);
        }
    }

    @Test
    void shouldHangUpOnAClientThatNeverEndsItsRequest() throws IOException
    {
        final Console.Settings settings = rig.settings(6);
        settings.idleTimeout = Duration.ofSeconds(1);
        settings.patience = Duration.ofSeconds(1);
        try (Console console = new Console(settings);
            Socket loris = new Socket("127.0.0.1", URI.create(console.url()).getPort()))
        {
            loris.getOutputStream().write("GET / HTTP/1.1\r\nX-Slow: ".getBytes(UTF_8));
            await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThrows(IOException.class, () -> loris.getOutputStream().write('x')));
        }
    }

    @Test
    void shouldSayWhatEachOrderHoldsAlsoWhereLongIdsFillThePages()
    {
        final Trader busy = rig.venue.trader();
        IntStream.range(0, 70).forEach(i -> place(busy, "%036d".formatted(i), Side.BUY, 1 + i, "10.01"));
        assertEquals(Call.await(busy.sdk().account(busy.accountId())).balance("USD").held(),
            Call.await(busy.sdk().openOrders(0)).stream().map(order -> order.held()).reduce(BigDecimal::add).get());
    }

    @Test
    void shouldPlanOrRefuseAnySpoiledForm()
    {
        final String form = """
            {"arguments":{"symbol":"AAPL","reference":"1.1","static":"900","dynamic":"0","pause":"0"},"why":"a"}""";
        json(olga.post("/api/plans/collar", form));

        new MutationCheck(100).inAllThreads().text(List.of(form), body ->
        {
            final HttpResponse<String> answer = olga.post("/api/plans/collar", body);
            assertTrue(answer.statusCode() < 500, answer::body);
        });
    }
}
