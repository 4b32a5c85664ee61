package io.gavel.gateway.alerts;

import io.gavel.events.MemoryEvents;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.alerts.AlertBookTest.Traded;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.gateway.republish.Republisher;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.notifier.Store;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.Side;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.venue.Listing;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(300)
@Tag("slow")
class SharedAlertsTest
{
    private static final String PASSWORD_FILE = "org.postgresql.pgpassfile";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int INSTRUMENTS = 24;

    private static PostgresServer server;

    @TempDir
    private Path directory;

    private final EventEncoder events = new EventEncoder();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();
    private final List<Gateway> gateways = new ArrayList<>();
    private final Map<Long, Alert> model = new LinkedHashMap<>();
    private final List<Traded> trades = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private String url;
    private long timeNs = EventEncoder.FIRST_TIME_NS + TimeUnit.HOURS.toNanos(1);

    @BeforeAll
    static void startServer() throws IOException
    {
        server = new PostgresServer();
        System.setProperty(PASSWORD_FILE, server.passwordFile().toString());
    }

    @AfterAll
    static void stopServer()
    {
        System.clearProperty(PASSWORD_FILE);
        CloseHelper.close(server);
    }

    @BeforeEach
    void begin() throws Exception
    {
        url = server.newSchema().replaceFirst("&password=\\w+", "");
        Files.writeString(directory.resolve("users"), Users.line("ann", GatewayRig.TOKEN));
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(gateways);
    }

    private static void await(final Callable<Boolean> condition)
    {
        Awaitility.await().pollInterval(10, TimeUnit.MILLISECONDS).atMost(1, TimeUnit.MINUTES).ignoreExceptions()
            .until(condition);
    }

    private GatewayContext context(final Path data)
    {
        return new GatewayContext().set(GatewayContext.DATA_DIR, data.toString()).set(GatewayContext.ALERTS_URL, url)
            .set(GatewayContext.USERS, directory.resolve("users").toString()).set(GatewayContext.ALERTS_MAX, "1000")
            .set(GatewayContext.REQUESTS_PER_SECOND, "0").set(GatewayContext.USER_REQUESTS_PER_SECOND, "0");
    }

    /** With a blank disk. */
    private Gateway launch() throws IOException
    {
        return Gateway.launch(
            context(Files.createTempDirectory(directory, "data")).events(new MemoryEvents(batches)).conclude());
    }

    private static JsonNode call(final Gateway gateway, final String method, final String path, final String body)
        throws Exception
    {
        final HttpResponse<String> answer = HTTP.send(HttpRequest.newBuilder(URI.create(gateway.url()).resolve(path))
            .header("Authorization", "Bearer " + GatewayRig.TOKEN)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() >= 300)
        {
            throw new IOException(answer.body());
        }
        return GatewayRig.parse(answer.body());
    }

    private void awaitReady(final Gateway gateway, final long eventSeq)
    {
        await(() -> call(gateway, "GET", "/v1/status", "").get("eventSeq").asLong() == eventSeq &&
            call(gateway, "GET", "/v1/alerts", "").has("alerts"));
    }

    private void awaitLookedAt()
    {
        try (Store store = new Store(AlertTables.schema(url)))
        {
            await(() -> store.run(new Places(0)::read).subList(0, Places.PARTS).stream()
                .allMatch(place -> place.eventSeq() == events.eventSeq()));
        }
    }

    private static List<String> triggers(final Gateway gateway) throws Exception
    {
        final List<String> all = new ArrayList<>();
        JsonNode page = call(gateway, "GET", "/v1/alerts/triggers?limit=1000", "").get("triggers");
        while (!page.isEmpty())
        {
            page.forEach(each -> all.add(each.get("alertId") + " at " + each.get("eventSeq")));
            page = call(gateway, "GET", "/v1/alerts/triggers?limit=1000&after=" + page.get(page.size() - 1)
                .get("triggerId"), "").get("triggers");
        }
        return all.stream().sorted().toList();
    }

    private void add(final Gateway gateway, final Random random) throws Exception
    {
        awaitReady(gateway, events.eventSeq());
        final Condition drawn = AlertBookTest.condition(random);
        final int instrumentId = 1 + random.nextInt(INSTRUMENTS);
        final int pauseSeconds = random.nextBoolean() ? 0 : 1 + random.nextInt(300);
        final String level = BigDecimal.valueOf(
            drawn.level(), Kind.MOVES == drawn.kind() ? 4 : drawn.kind().hasWindow() ? 6 : 2).toPlainString();
        final long id = call(gateway, "POST", "/v1/alerts",
            String.format("{'symbol':'S%d','condition':'%s','%s':'%s','minutes':%d,'pauseSeconds':%d}",
            instrumentId, drawn.kind(), Kind.MOVES == drawn.kind() ? "percent" : "price", level, drawn.minutes(),
            pauseSeconds)).get("alertId").asLong();
        model.put(id, new Alert(id, "ann", new Condition(
            instrumentId, "", drawn.kind(), drawn.minutes(), "", drawn.level()), pauseSeconds, 0, Alert.NEVER, ""));
    }

    private void trade(final Random random)
    {
        timeNs += TimeUnit.SECONDS.toNanos(2 + random.nextInt(4));
        final Traded trade =
            new Traded(1 + random.nextInt(INSTRUMENTS), 90 + random.nextInt(20), 1 + random.nextInt(9), timeNs);
        events.added(trade.instrumentId(), 1 + trades.size(), Side.SELL, trade.priceTicks(), trade.lots()).at(timeNs)
            .executed(trade.instrumentId(), 1 + trades.size(), Side.BUY, trade.priceTicks(), trade.lots(), 0);
        for (final Alert alert : List.copyOf(model.values()))
        {
            if (alert.condition().instrumentId() == trade.instrumentId() && timeNs >= alert.pausedUntilNs() &&
                AlertBookTest.isMet(alert.condition(), trades, trade))
            {
                expected.add(alert.id() + " at " + events.eventSeq());
                model.put(alert.id(), alert.afterTrigger(timeNs, false));
                model.remove(alert.id(), null);
            }
        }
        trades.add(trade);
        batches.add(events.batch());
    }

    private void tradeMany(final Random random)
    {
        IntStream.range(0, 60).forEach(i -> trade(random));
    }

    @Test
    void shouldTriggerWhatANaiveModelDoesWhateverFails() throws Exception
    {
        final Random random = new Random(Long.getLong("flow.seed", 1));
        IntStream.rangeClosed(1, INSTRUMENTS).forEach(id -> events.instrument(id, "S" + id, 1));
        batches.add(events.batch());
        gateways.addAll(List.of(launch(), launch(), launch()));
        for (int round = 0; round < 15; round++)
        {
            for (int i = 0; i < 20; i++)
            {
                add(gateways.get(random.nextInt(3)), random);
                trade(random);
            }
            tradeMany(random);
            fail(round % 5, random);
        }
        awaitLookedAt();

        assertTrue(expected.size() > 500, expected.size() + " triggers");
        for (final Gateway gateway : gateways)
        {
            awaitReady(gateway, events.eventSeq());
            assertEquals(expected.stream().sorted().toList(), triggers(gateway));
            assertEquals(model.keySet().stream().map(String::valueOf).toList(),
                call(gateway, "GET", "/v1/alerts?limit=1000", "").findValuesAsString("alertId"));
        }
    }

    private void fail(final int kind, final Random random) throws Exception
    {
        final int chosen = random.nextInt(3);
        switch (kind)
        {
            case 0 ->
            {
                gateways.get(chosen).close();
                tradeMany(random);
                gateways.set(chosen, launch());
            }
            case 1 -> server.cutOff();
            case 2 ->
            {
                server.kill();
                tradeMany(random);
                server.start();
            }
            case 3 ->
            {
                end();
                gateways.clear();
                tradeMany(random);
                gateways.addAll(List.of(launch(), launch(), launch()));
            }
            default ->
            {
                awaitLookedAt();
                final long id = List.copyOf(model.keySet()).get(random.nextInt(model.size()));
                call(gateways.get(chosen), "DELETE", "/v1/alerts/" + model.remove(id).id(), "");
            }
        }
    }

    private void batch(final EventEncoder encoded)
    {
        batches.add(encoded.batch());
    }

    private static long addAt(final Gateway gateway, final String price, final int pauseSeconds) throws Exception
    {
        return call(gateway, "POST", "/v1/alerts", "{'symbol':'AAPL','condition':'AT_OR_ABOVE','price':'" + price +
            "','pauseSeconds':" + pauseSeconds + "}").get("alertId").asLong();
    }

    /** Each successor is in the part before its predecessor's. */
    @Test
    void shouldLookAtAnInstrumentsLastTradesBeforeItsSuccessorTakesItsAlerts() throws Exception
    {
        batch(events.instrument(10, "AAPL", 1));
        gateways.add(launch());
        awaitReady(gateways.get(0), events.eventSeq());
        addAt(gateways.get(0), "1.00", 1);
        gateways.remove(0).close();
        for (final int instrumentId : new int[]{10, 41, 72})
        {
            batch((10 == instrumentId ? events : events.delisted(instrumentId - 31).instrument(instrumentId, "AAPL", 1))
                .added(instrumentId, instrumentId, Side.SELL, 100, 1)
                .executed(instrumentId, instrumentId, Side.BUY, 100, 1, 0));
            expected.add("1 at " + events.eventSeq());
        }
        gateways.add(launch());
        awaitLookedAt();

        assertEquals(expected.stream().sorted().toList(), triggers(gateways.get(0)));
    }

    @Test
    void shouldLoadAgainWhereTheDatabaseHasGivenALostAlertsNumbersToAnother() throws Exception
    {
        batch(events.instrument(1, "AAPL", 1));
        gateways.add(launch());
        awaitReady(gateways.get(0), events.eventSeq());
        addAt(gateways.get(0), "1.00", 0);
        batch(events.added(1, 1, Side.SELL, 100, 1));
        awaitLookedAt();
        FrozenStores.execute(server.urlWithoutPassword(), "SET search_path = " + url.replaceFirst(".*=", ""),
            "UPDATE alerts SET level = 200, text = '2.00'; UPDATE alert_changes SET stamp = 7");
        server.cutOff();
        batch(events.added(1, 2, Side.SELL, 200, 1));
        awaitLookedAt();
        batch(events.executed(1, 1, Side.BUY, 100, 1, 0).executed(1, 2, Side.BUY, 200, 1, 0));
        awaitLookedAt();

        assertEquals(List.of("1 at " + events.eventSeq()), triggers(gateways.get(0)));
    }

    @Test
    void shouldNotGiveOutTheIdsOfLostCommitsAgainAndKeepOlderTriggers() throws Exception
    {
        final Gateway gateway = launchWithMailbox();
        addAt(gateway, "1.00", 0);
        tradeAt(100);
        awaitLookedAt();
        final long lostId = addAt(gateway, "1.01", 0);
        tradeAt(101);
        awaitLookedAt();
        // As on a replica that was promoted without the second alert and its trigger.
        FrozenStores.execute(server.urlWithoutPassword(), "SET search_path = " + url.replaceFirst(".*=", ""),
            "DELETE FROM alert_triggers WHERE id = 2; DELETE FROM alert_changes WHERE number > 2; " +
            "UPDATE alert_shards SET alert_id = 1, trigger_id = 1, change = 2");
        server.kill();
        server.start();
        awaitReady(gateway, events.eventSeq());

        assertTrue(addAt(gateway, "1.02", 0) > lostId);
        tradeAt(102);
        awaitLookedAt();
        try (Store store = new Store(AlertTables.schema(url)))
        {
            final List<Long> ids = store.run(sql ->
            {
                new AlertTables(0).trim(sql);
                return new AlertTables(0).triggers(sql, 0, 9, "true").stream().map(Trigger::id).toList();
            });
            assertTrue(2 == ids.size() && 1 == ids.get(0) && ids.get(1) > 2, ids::toString);
        }
    }

    @Test
    void shouldMigrateADirectoryAndLookAtTheTradesThatPassedMeanwhile() throws Exception
    {
        final Path data = directory.resolve("data");
        try (GatewayRig rig = new GatewayRig(directory))
        {
            rig.events().instrument(7, "AAPL", 1).added(7, 1, Side.SELL, 100, 1).added(7, 2, Side.SELL, 105, 1);
            rig.publish();
            call(rig.gateway(), "POST", "/v1/alerts",
                "{'symbol':'AAPL','condition':'AT_OR_ABOVE','price':'1.00','pauseSeconds':1}");
            call(rig.gateway(), "POST", "/v1/alerts", "{'symbol':'AAPL','condition':'CROSSES','price':'1.03'}");
            final JsonNode settings = call(rig.gateway(), "PUT", "/v1/notifier/choices", "{'ALERT':['WEBHOOK']}");
            final long first = rig.events().executed(7, 1, Side.BUY, 100, 1, 0).eventSeq();
            rig.publish();
            assertRefused("is in use", () -> Gateway.migrateAlerts(data, null, url));
            rig.gateway().close();
            rig.node().publish(rig.events().executed(7, 2, Side.BUY, 105, 1, 0).batch());
            assertRefused("gavel alerts migrate",
                () -> Gateway.launch(context(data).set(GatewayContext.MEMBERS, rig.members().toString()).conclude()));

            assertEquals(new AlertMigration.Result(2, 1, 1), Gateway.migrateAlerts(data, null, url));
            assertRefused("migrated already", () -> Gateway.migrateAlerts(data, null, url));
            assertRefused("would trigger again", rig::startGateway);

            final Gateway other = Gateway.launch(
                context(directory.resolve("other")).set(GatewayContext.MEMBERS, rig.members().toString()).conclude());
            gateways.add(other);
            await(() -> 3 == triggers(other).size());
            assertEquals(List.of("1 at " + first, "1 at " + (first + 1), "2 at " + (first + 1)), triggers(other));
            assertEquals(settings, call(other, "GET", "/v1/notifier", ""));
            assertEquals(3, call(other, "POST", "/v1/alerts", "{'symbol':'AAPL','condition':'CROSSES','price':'2'}")
                .get("alertId").asInt());
        }
    }

    @Test
    void shouldMigrateTheNotifierThatTheGatewayHasRunWithAndLetNobodySendFromIt() throws Exception
    {
        final Path data = directory.resolve("data");
        final Path notifier = Files.writeString(directory.resolve("notifier.properties"), "database=shared.db");
        try (Gateway gateway = Gateway.launch(context(data).set(GatewayContext.ALERTS_URL, "")
            .set(GatewayContext.NOTIFIER, notifier.toString()).events(new MemoryEvents(batches)).conclude()))
        {
            call(gateway, "PUT", "/v1/notifier/choices", "{'ALERT':['WEBHOOK']}");
            call(gateway, "GET", "/v1/alerts", "");
        }

        assertEquals(new AlertMigration.Result(0, 0, 1), Gateway.migrateAlerts(data, null, url));
        try (Notifier old = Notifier.open(NotifierSettings.read(notifier)))
        {
            assertRefused("was migrated", old::start);
        }
    }

    private static void assertRefused(final String expected, final org.junit.jupiter.api.function.Executable action)
    {
        final String message = assertThrows(GatewayConfigurationException.class, action).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldMigrateWhatAReleaseHasStored(final String release) throws Exception
    {
        FrozenArchive.unpack(release + "/gateway.tar.gz", directory);

        assertEquals(new AlertMigration.Result(1, 1, 0), Gateway.migrateAlerts(directory, null, url));
        try (Store store = new Store(AlertTables.schema(url)))
        {
            assertEquals(new Condition(1, "AAPL", Kind.AT_OR_ABOVE, 0, "101.00", 10_100),
                store.run(sql -> new AlertTables(0).alertsOf(sql, "ann", 0, 9)).get(0).condition());
            assertEquals(new AlertTables.Head(2, 1, 0, 1), store.run(new AlertTables(0)::head).orElseThrow());
        }
    }

    @Test
    void shouldNotTriggerOnAnotherInstrumentThatHasGotTheId() throws Exception
    {
        final String alert = "{'symbol':'%s','condition':'AT_OR_ABOVE','price':'1.00'}";
        final EventEncoder lost = new EventEncoder().instrument(2, "KEPT", 1).asset(7, "LOST", 0);
        batches.add(lost.instrument(1, "LOST", 7, EventEncoder.USD.assetId(), TradeTape.SHARE.tickSize(), 1).batch());
        try (Gateway before = launch())
        {
            awaitReady(before, lost.eventSeq());
            call(before, "POST", "/v1/alerts", alert.formatted("LOST"));
        }
        batches.clear();
        batches.add(events.instrument(2, "KEPT", 1).asset(8, "ELSE", 0).instrument(1, "AAPL", 1).batch());
        final Gateway after = launch();
        gateways.add(after);
        awaitReady(after, events.eventSeq());
        final JsonNode id = call(after, "POST", "/v1/alerts", alert.formatted("AAPL")).get("alertId");
        tradeAt(100);
        awaitLookedAt();

        assertEquals(List.of(id + " at " + events.eventSeq()), triggers(after));
        assertEquals(List.of("LOST"), call(after, "GET", "/v1/alerts", "").findValuesAsString("symbol"));
    }

    /** With the events that the frozen database has had. */
    private Gateway launchWithMailbox() throws IOException
    {
        batch(events.instrument(1, "AAPL", 1));
        final Path notifier =
            Files.writeString(directory.resolve("notifier.properties"), "mailbox=EMAIL,PUSH\ndatabase=" + url);
        gateways.add(Gateway.launch(context(directory.resolve("data")).set(GatewayContext.NOTIFIER, notifier.toString())
            .events(new MemoryEvents(batches)).conclude()));
        awaitReady(gateways.get(0), events.eventSeq());
        return gateways.get(0);
    }

    private void tradeAt(final long priceTicks)
    {
        batch(events.added(1, priceTicks, Side.SELL, priceTicks, 1)
            .executed(1, priceTicks, Side.BUY, priceTicks, 1, 0));
    }

    @Test
    @Tag("frozen")
    void shouldGoOnWithTheFirstFormatOfAlertsAndNotifier() throws Exception
    {
        url = FrozenStores.load("alerts-format-1/alerts.sql", server).replaceFirst("&password=\\w+", "");
        final Gateway gateway = launchWithMailbox();
        final JsonNode settings = call(gateway, "GET", "/v1/notifier", "");
        // The frozen answer is older than this field.
        settings.withObject("/webhook").remove("lastError");
        assertEquals(
            GatewayRig.parse(Files.readString(Path.of("src/test/resources/frozen/alerts-format-1/settings.json"))),
            settings);
        tradeAt(100);
        tradeAt(105);

        await(() -> 7 == call(gateway, "GET", "/v1/notifier/mailbox", "").get("messages").size());
        assertEquals(List.of("1 at 5", "1 at 7", "2 at 7"), triggers(gateway));
        await(() -> call(gateway, "GET", "/v1/alerts/triggers", "").at("/triggers/0/attempts").asInt() > 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a00d52fb", "560c011bd"})
    @Tag("frozen")
    void shouldAnswerFromAReleasedDatabaseAsTheReleaseDid(final String release) throws Exception
    {
        url = FrozenStores.load(release + "/alerts.sql", server).replaceFirst("&password=\\w+", "");
        final List<JsonNode> released = Files
            .readAllLines(Path.of("src/test/resources/frozen", release, "alerts.jsonl"))
            .stream().map(GatewayRig::parse).toList();
        final Gateway gateway = launchWithMailbox();

        final JsonNode alerts = call(gateway, "GET", "/v1/alerts", "");
        // Not the symbol, as this venue has not had the rename.
        for (final String field : List.of("alertId", "condition", "price"))
        {
            assertEquals(released.get(0).findValuesAsString(field), alerts.findValuesAsString(field), field);
        }
        final JsonNode trigger = call(gateway, "GET", "/v1/alerts/triggers", "").at("/triggers/0");
        released.get(1).requiredAt("/triggers/0").properties()
            .forEach(field -> assertEquals(field.getValue(), trigger.get(field.getKey()), field.getKey()));
        final JsonNode settings = call(gateway, "GET", "/v1/notifier", "");
        for (final String field : List.of("/choices/ALERT", "/email/address", "/push/key", "/webhook/secret"))
        {
            assertEquals(released.get(2).requiredAt(field), settings.at(field), field);
        }
    }

    /** Each gateway has its own id for another venue's market. One trade meets more alerts than a round stores. */
    @Test
    void shouldShareAlertsOnAnotherVenueAndBringBackHowWebhooksAnswer() throws Exception
    {
        final int count = 2_100;
        final Republisher books = new Republisher();
        final SharedAlerts.Venue none = new SharedAlerts.Venue(null, null);
        try (Notifier notifier = Notifier.open(NotifierSettings.of(Map.of("database", url)))
            .start((to, headers, body) -> completedFuture(200));
            SharedAlerts first = new SharedAlerts(notifier, 9_999, books, none); SharedAlerts second =
                new SharedAlerts(notifier, 9_999, books, none))
            {
            await(() -> books.doWork() >= 0 && first.alerts("ann", 0, 1).join().isEmpty() &&
                second.alerts("ann", 0, 1).join().isEmpty());
            final List<byte[]> frames = new CopyOnWriteArrayList<>();
            first.subscribe("ann", -1, frames::add).join();
            final Condition condition = new Condition(100_001, "far:AAPL", Kind.AT_OR_ABOVE, 0, "101.00", 10_100);
            IntStream.range(0, count).mapToObj(i ->
                first.add(new Alert(0, "ann", condition, 0, 0, Alert.NEVER, 0 == i ? "https://example.com" : ""), 0,
                Alerts.Place.NONE)).toList().forEach(CompletableFuture::join);
            first.add(new Alert(0, "bob", condition, 0, 0, TradeTape.START_NS, ""), 0, Alerts.Place.NONE).join();

            final Listing share = TradeTape.SHARE;
            final Listing there = new Listing(100_007, "far:AAPL", share.base(), share.quote(), 10_000_000_000L, 1);
            second.onTrade(there, TradeTape.trade(1, 10_099), 1);
            second.onTrade(there, TradeTape.trade(2, 10_100), 2);

            await(() -> 1 + count == frames.size() && first.alerts("bob", 0, 1).join().isEmpty() &&
                first.triggers("ann", 0, count, false).join().stream()
                .anyMatch(each -> Trigger.State.DELIVERED == each.state()));
            assertEquals(count, second.triggers("ann", 0, 9_999, false).join().stream()
                .filter(each -> each.json().contains("\"matchId\":2,")).count());
            assertEquals(List.of(), first.triggers("bob", 0, 9, false).join());
        }
    }
}
