package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.trading.DialectClient;
import io.gavel.trading.NodeClients;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A demo of real processes, and the commands of a person in it. The last test ends it. This is the first tier's venue:
 * it trades through every gateway, and loses its leader.
 */
@Tag("slow")
@Tag("everyday")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 240, unit = TimeUnit.SECONDS)
class DemoTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long SEED = 20_200_130;

    @TempDir
    private static Path temporary;

    private static Demo demo;

    @BeforeAll
    static void open() throws Exception
    {
        demo = Demo.start(SEED, 3, 60, new VenueContext().withClientGateway(), System.out::println);
    }

    @AfterAll
    static void close()
    {
        if (demo != null)
        {
            demo.close();
        }
    }

    private static Run gavel(final String... arguments)
    {
        final List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.addAll(List.of("--venue", demo.venue().venueFile().toString()));
        return Run.of(all.toArray(new String[0]));
    }

    private static JsonNode json(final String... arguments) throws Exception
    {
        final List<String> all = new ArrayList<>(Arrays.asList(arguments));
        all.add("--json");
        final Run run = gavel(all.toArray(new String[0]));
        assertEquals(0, run.status(), run.err());
        return run.json();
    }

    @Test
    @Order(1)
    void shouldPlaceReplaceListAndCancelAnOrder() throws Exception
    {
        final JsonNode placed = json("order", "new", "AAPL", "buy", "10", "100.00", "--tif", "gtc");
        assertEquals("NEW", placed.path("ordStatus").asString());
        assertEquals("100.00", placed.path("price").asString());
        assertEquals(10, placed.path("leavesQty").asLong());
        final String orderId = placed.path("orderId").asString();

        final JsonNode replaced = json("order", "replace", orderId, "--price", "101.00");
        assertEquals("101.00", replaced.path("price").asString());
        assertEquals(10, replaced.path("orderQty").asLong());

        final JsonNode listed = json("order", "list", "--symbol", "AAPL").path("orders");
        assertEquals(1, listed.size());
        assertEquals(orderId, listed.path(0).path("orderId").asString());
        final JsonNode account = json("account", "show");
        assertEquals("1012.0200", account.path("balances").path(0).path("held").asString());

        assertEquals(10, json("order", "cancel", orderId).path("canceledQty").asLong());
        assertEquals(0, json("order", "list").path("orders").size());
        final Run again = gavel("order", "cancel", orderId);
        assertEquals(1, again.status());
        assertTrue(again.err().contains("CANCEL_REJECTED: UNKNOWN_ORDER"), again.err());
    }

    @Test
    @Order(2)
    void shouldOpenWithChartsAndWithAKeyToAlerts() throws Exception
    {
        final URI page = URI.create(demo.page());
        final JsonNode days = await().atMost(PATIENCE).until(
            () -> NodeStatus.json(page.resolve("/v1/marketdata/candles?symbol=MSFT&interval=1d")), Optional::isPresent)
            .orElseThrow();
        assertTrue(days.path("candles").size() > 360, days.toString());
        final HttpResponse<String> alerts = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(page.resolve("/v1/alerts"))
                .header("Authorization", "Bearer " + page.getFragment().split("[=&]")[1]).build(),
            HttpResponse.BodyHandlers.ofString());
        assertEquals("{\"alerts\":[]}", alerts.body());
        final HttpResponse<String> notifier = HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(alerts.request(), (name, value) -> true).uri(page.resolve("/v1/notifier")).build(),
            HttpResponse.BodyHandlers.ofString());
        assertTrue(notifier.body().contains("\"mailbox\":[\"EMAIL\"]") && notifier.body().contains("PUSH"),
            notifier.body());
    }

    @Test
    @Order(2)
    void shouldTradeAtOnceAgainstTheMakers() throws Exception
    {
        await().atMost(PATIENCE).until(() -> demo.counts().newestMatchId() > 0);
        final JsonNode sold = json("order", "new", "MSFT", "sell", "10");
        assertEquals("FILLED", sold.path("ordStatus").asString());
        assertEquals("MARKET", sold.path("ordType").asString());
        assertTrue(sold.path("price").isNull());
        long quantity = 0;
        for (final JsonNode trade : sold.path("trades"))
        {
            quantity += trade.path("quantity").asLong();
        }
        assertEquals(10, quantity);
    }

    @Test
    @Order(2)
    void shouldTradeByEveryProtocolOfTheClientGateway() throws Exception
    {
        buyByEveryProtocol();
    }

    private static void buyByEveryProtocol() throws Exception
    {
        final DemoAccess access = demo.access();
        final DialectClient client = new DialectClient(access.url(), new TradedVenue.Trader(
            demo.person().participantId(), demo.person().accountId(), access.apiKey(), access.secret(), null));

        buyUntilFilled("REST",
            () -> client.v1("POST", "/v1/order", "{'clOrdId':'rest-" + SigningClient.nowUs() +
                "','symbol':'MSFT','side':'BUY','ordType':'MARKET','orderQty':'1'}").text("orderId"),
            id -> client.v1("GET", "/v1/order/" + id, "").text("ordStatus"));
        buyUntilFilled("Binance",
            () -> client.binance("POST", "order", "symbol=MSFTUSD&side=BUY&type=MARKET&quantity=1").text("orderId"),
            id -> client.binance("GET", "order", "symbol=MSFTUSD&orderId=" + id).text("status"));
        buyUntilFilled("Alpaca",
            () -> client.alpaca("POST", "orders",
                "{'symbol':'MSFT','side':'buy','type':'market','qty':1,'time_in_force':'day'}").text("id"),
            id -> client.alpaca("GET", "orders/" + id, "").text("status"));
        atTheDemosHome(() -> await("FIX").atMost(PATIENCE).until(
            () -> Run.of(Run.words("fix order MSFT buy 1 --for 1s")),
            order -> order.out().matches("(?s).*39 OrdStatus +2 .*")));
    }

    /** A market order may come while the makers have no quote in the book, so more follow until one is filled. */
    private static void buyUntilFilled(
        final String protocol, final Callable<String> buy, final UnaryOperator<String> statusOf)
    {
        final List<String> ids = new ArrayList<>();
        await(protocol).atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1)).until(() ->
        {
            ids.add(buy.call());
            return ids.stream().map(statusOf).toList();
        }, statuses -> statuses.stream().anyMatch("filled"::equalsIgnoreCase));
    }

    /** There the commands of FIX find the demo without options. */
    private static void atTheDemosHome(final Executable commands) throws Exception
    {
        demo.access().write(temporary.resolve(".gavel").resolve(DemoAccess.FILE_NAME));
        System.setProperty("gavel.home", temporary.toString());
        try
        {
            assertDoesNotThrow(commands);
        }
        finally
        {
            System.clearProperty("gavel.home");
        }
    }

    @Test
    @Order(3)
    void shouldRefuseWhatTheVenueRefusesWithItsReason()
    {
        final Run poor = gavel("order", "new", "AAPL", "buy", "1000000", "300.00");
        assertEquals(1, poor.status());
        assertTrue(poor.err().startsWith("gavel order new: REJECTED: INSUFFICIENT_BALANCE"), poor.err());
        final Run offTick = gavel("order", "new", "AAPL", "buy", "1", "300.001");
        assertEquals(2, offTick.status());
        assertEquals(1, offTick.err().lines().count());
        final Run unknown = gavel("order", "new", "NONE", "buy", "1", "300.00");
        assertEquals(2, unknown.status());
        assertTrue(unknown.err().contains("NONE"), unknown.err());
        final Run book = gavel("book", "NONE");
        assertEquals(2, book.status());
        assertEquals(1, book.err().lines().count());
        final Run twice = gavel("instrument", "add", "AAPL");
        assertEquals(1, twice.status());
        assertTrue(twice.err().startsWith("gavel instrument add: DUPLICATE_SYMBOL"), twice.err());
    }

    @Test
    @Order(4)
    void shouldDepositAndWithdrawThroughThePretendBank() throws Exception
    {
        final SigningClient alice =
            new SigningClient(demo.access().url(), demo.access().apiKey(), demo.access().secret());
        Files.writeString(demo.deposits(), "wire-1 " + demo.person().accountId() + " USD 500 CREDITED\n");
        await().atMost(PATIENCE).until(
            () -> "CREDITED".equals(alice.send("GET", "/v1/deposits", "").body().at("/deposits/0/status").asString()));

        alice.send("POST", "/v1/destinations", "{\"asset\":\"USD\",\"address\":\"iban-1\"}");
        final String id = alice.send("POST", "/v1/withdrawals", """
            {"clientId":"a","asset":"USD","amount":"200","address":"iban-1"}""").text("paymentId");

        await().atMost(PATIENCE)
            .until(() -> "COMPLETED".equals(alice.send("GET", "/v1/withdrawals/" + id, "").text("status")));
    }

    @Test
    @Order(4)
    void shouldAddAParticipantWithAnAccountThatIsFundedAndLogsOn() throws Exception
    {
        final Path password = Files.writeString(temporary.resolve("password"), "s3cret\n");
        assertEquals("bob", json("participant", "add", "bob", "--new-password-file", password.toString())
            .path("name").asString());
        final String account = json("account", "add", "--for", "bob").path("accountId").asString();
        assertEquals("500.2500", json("account", "deposit", account, "500.25", "USD").path("balance").asString());
        assertEquals("400.0000", json("account", "withdraw", account, "100.25", "USD").path("balance").asString());
        assertEquals("7", json("account", "deposit", account, "7", "AAPL").path("balance").asString());
        final Run tooMuch = gavel("account", "withdraw", account, "400.01", "USD");
        assertEquals(1, tooMuch.status());
        assertEquals(1, tooMuch.err().lines().count());

        final JsonNode shown = json(
            "account", "show", "--participant", "bob", "--password-file", password.toString());
        assertEquals(account, shown.path("accountId").asString());
        assertEquals("AAPL", shown.path("balances").path(1).path("asset").asString());
        assertTrue(json("account", "list").path("accounts").size() >= 6);
        assertEquals("bob", shown.path("participant").asString());
        assertTrue(gavel("account", "list").out().contains(account + "  bob"));
        final Path wrong = Files.writeString(temporary.resolve("wrong"), "guess\n");
        final Run refused = gavel("account", "show", "--participant", "bob", "--password-file", wrong.toString());
        assertEquals(1, refused.status());
        assertEquals(1, refused.err().lines().count(), refused.err());
    }

    @Test
    @Order(4)
    void shouldTradeOverFixWithoutOptionsAndOnASessionThatIsAdded() throws Exception
    {
        atTheDemosHome(() ->
        {
            assertFix(0, "150 ExecType +0  NEW", "order AAPL buy 100 300.00 --id first --field 59=1");
            assertFix(0, "150 ExecType +4  CANCELED", "cancel AAPL buy first");
            assertFix(1, "102 CxlRejReason.*rejected: ", "cancel AAPL buy first");
            assertFix(0, "35=W", "book AAPL --raw --fix-version FIX42");
            assertFix(0, "\"name\":\"MinPriceIncrement\"", "send 35=x|320=list|559=4 --fix-version FIX50SP2 --json");

            final Path password = Files.writeString(temporary.resolve("copy.password"),
                json("fix", "session", "add", "COPY", "--for", "alice", "--drop-copy").path("password").asString());
            final String ofDemo = " --venue " + demo.venue().venueFile();
            assertFix(1, "--replace", "session add COPY --for alice" + ofDemo);
            assertFix(0, "COPY +GAVEL +alice +drop copy", "session list" + ofDemo);
            assertFix(0, "< LOGON", "logon --sender COPY --after 0 --password-file " + password);
            assertFix(0, "removed", "session remove COPY" + ofDemo);
            assertFix(1, "was refused", "logon --sender COPY --password-file " + password);
        });
    }

    private static void assertFix(final int status, final String pattern, final String arguments)
    {
        final Run run = Run.of(Run.words("fix " + arguments));
        final String text = run.out() + run.err();
        assertEquals(status, run.status(), text);
        assertTrue(text.matches("(?si).*" + pattern + ".*"), text);
        assertFalse(text.contains(demo.access().secret()), text);
    }

    /** The HTTP status of a request in Alpaca's dialect, where the secret itself is the proof. */
    private static int statusWith(final JsonNode key, final String method) throws Exception
    {
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(demo.access().url() + "/v2/orders"))
            .header("APCA-API-KEY-ID", key.path("apiKey").asString())
            .header("APCA-API-SECRET-KEY", key.path("secret").asString())
            .method(method, HttpRequest.BodyPublishers.noBody()).build(),
            HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @Test
    @Order(4)
    void shouldMakeAKeyThatTheGatewayServesUntilItIsRevoked() throws Exception
    {
        final JsonNode key = json("key", "new", "--rights", "read", "--address", "127.0.0.0/8,10.1.2.3",
            "--expires", "2200-01-01T00:00:00Z");
        final String keyId = key.path("apiKey").asString();
        await().atMost(PATIENCE).until(() -> statusWith(key, "GET") == 200);
        assertEquals(403, statusWith(key, "DELETE"));
        final String listed = gavel("key", "list").out();
        assertTrue(listed.lines().anyMatch(
            line -> line.matches(keyId + " .* READ +2200-01-01T00:00:00Z +127.0.0.0/8,10.1.2.3")), listed);

        json("key", "revoke", keyId);
        await().atMost(PATIENCE).until(() -> statusWith(key, "GET") == 401);
        assertEquals(List.of(demo.access().apiKey()), json("key", "list").findValuesAsString("apiKey"));
        assertEquals(2, gavel("key", "new", "--address", "example.com").status());
        assertEquals(2, gavel("key", "new", "--expires", "2020-01-01T00:00:00Z").status());
    }

    @Test
    @Order(4)
    void shouldLetTheOperatorButNoTraderSeeToAnothersKeys() throws Exception
    {
        final byte[] publicKey = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
        final Path pem = Files.writeString(temporary.resolve("public.pem"), "-----BEGIN PUBLIC KEY-----\n" +
            Base64.getEncoder().encodeToString(publicKey) + "\n-----END PUBLIC KEY-----\n");
        final JsonNode key = json("key", "new", "--for", "maker1", "--ed25519", pem.toString());
        final String keyId = key.path("apiKey").asString();
        assertTrue(key.path("secret").isNull());
        assertEquals(1, gavel("key", "revoke", keyId).status());
        assertEquals(List.of(keyId), json("key", "list", "--for", "maker1").findValuesAsString("apiKey"));
        json("key", "revoke", keyId, "--for", "maker1");
        assertFalse(json("key", "list", "--participant", "operator").findValuesAsString("apiKey").contains(keyId));
    }

    @Test
    @Order(5)
    void shouldShowBooksAndInstruments() throws Exception
    {
        assertEquals(3, json("instrument", "list").path("instruments").size());
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            final JsonNode book = json("book", "AAPL", "--depth", "2");
            assertEquals(2, book.path("bids").size());
            assertEquals(2, book.path("asks").size());
        });
        assertTrue(gavel("book", "AAPL").out().startsWith("AAPL at event "));
        await().atMost(PATIENCE).untilAsserted(() ->
        {
            final Run live = gavel("book", "AAPL", "--live", "--for", "2s", "--json");
            assertEquals(0, live.status(), live.err());
            assertTrue(live.out().lines().count() >= 2, live.out());
        });
    }

    @Test
    @Order(6)
    void shouldSnapshotAndHashOnEveryNode() throws Exception
    {
        final JsonNode snapshot = json("snapshot");
        assertTrue(snapshot.path("taken").asBoolean());
        final long position = snapshot.path("nodes").path(0).path("snapshotLogPosition").asLong();
        assertTrue(position > 0);
        for (final JsonNode node : snapshot.path("nodes"))
        {
            assertEquals(position, node.path("snapshotLogPosition").asLong());
        }
        final JsonNode hash = json("hash");
        assertTrue(hash.path("equal").asBoolean());
        assertEquals(3, hash.path("nodes").size());
    }

    @Test
    @Order(6)
    void shouldReportWithoutOptionsAndReconcile() throws Exception
    {
        assertTrue(json("report", "statement").path("rows").findValuesAsString("participant").contains("alice"));
        assertEquals("statement", new SigningClient(demo.access().url(), demo.access().apiKey(), demo.access().secret())
            .send("GET", "/v1/reports/statement", "").text("report"));
        final Run reconciled = gavel("report", "reconcile");
        assertTrue(reconciled.out().strip().endsWith(" balances, 0 breaks"), reconciled.out() + reconciled.err());
    }

    @Test
    @Order(6)
    void shouldRaiseNoAlarmOnItsHonestMakers() throws Exception
    {
        for (final String maker : List.of("maker1", "maker2"))
        {
            final JsonNode rows = json("report", "surveillance", "--from", "yesterday", "--of", maker).path("rows");
            assertEquals(List.of("info"), rows.findValuesAsString("level").stream().distinct().toList(),
                rows::toString);
        }
    }

    @Test
    @Order(6)
    void shouldPrintTheLogonOfABrokersCustomer() throws Exception
    {
        demo.startBroker("password.iterations=1");
        final String[] printed = demo.describeBroker().split("\\s+");
        final URI api = URI.create(printed[2] + "/v1/");

        final String token = send(HttpRequest.newBuilder(api.resolve("session")).POST(HttpRequest.BodyPublishers
            .ofString("{\"name\":\"" + printed[4] + "\",\"password\":\"" + printed[6] + "\"}"))).get("token")
            .asString();

        assertEquals(List.of("100", "100000"), send(HttpRequest.newBuilder(api.resolve("balances"))
            .header("Authorization", "Bearer " + token)).findValuesAsString("available"));
    }

    private static JsonNode send(final HttpRequest.Builder request) throws Exception
    {
        return Output.JSON.readTree(
            HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    private static ClientScript script(final String name) throws Exception
    {
        try (GavelClient operator = demo.venue().connectOperator())
        {
            final NewKey key = demo.venue().clientGateway()
                .addKey(operator, demo.accounts(operator).addPerson(name).participantId());
            demo.venue().clientGateway().awaitReady(PATIENCE);
            return new ClientScript(name + ".demo.mjs",
                NodeClients.environment(demo.access().url(), key.key().keyId(), key.secret()));
        }
    }

    @Test
    @Order(7)
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @Tag("long")
    void shouldServeTheClientsOfOtherVenuesWhileTheLeaderAndThenTheClientGatewayIsKilled() throws Exception
    {
        NodeClients.install();
        final LocalVenue venue = demo.venue();
        try (ClientScript ccxt = script("ccxt");
            ClientScript connector = script("connector");
            ClientScript alpaca = script("alpaca"))
        {
            final List<ClientScript> scripts = List.of(ccxt, connector, alpaca);
            ClientScript.awaitRounds(scripts, 1);
            // Two rounds after each kill: the one that it hit, and a whole one.
            venue.killNode(venue.awaitLeader(PATIENCE));
            ClientScript.awaitRounds(scripts, 2);
            venue.clientGateway().kill();
            ClientScript.awaitRounds(scripts, 2);
            ClientScript.finish(scripts);
        }
        await().atMost(PATIENCE).until(() -> gavel("hash").status() == 0);
    }

    @Test
    @Order(8)
    void shouldGoOnWhenTheLeaderIsKilledAndEndWithEverythingInPlace() throws Exception
    {
        final int restarts = demo.restarts();
        final int leader = demo.venue().awaitLeader(PATIENCE);
        final long pid = demo.venue().nodePid(leader);
        assertTrue(ProcessHandle.of(pid).orElseThrow().destroyForcibly());
        assertNotEquals(leader, demo.venue().awaitLeader(PATIENCE));
        final long trades = demo.counts().newestMatchId();
        await().atMost(PATIENCE).until(() -> demo.counts().newestMatchId() > trades + 20);
        await().atMost(PATIENCE).until(() -> demo.venue().isNodeAlive(leader));
        assertNotEquals(pid, demo.venue().nodePid(leader));
        final JsonNode status = json("status");
        assertNotEquals(leader, status.path("leader").asInt(-1));
        await().atMost(PATIENCE).until(() -> gavel("top", "--for", "1ms", "--every", "1ms").out(),
            top -> top.matches("(?s).*LEADER.*\nAAPL +CONTINUOUS( +[0-9.]+){5}\n.*"));
        await().atMost(PATIENCE).until(() -> gavel("status").out().contains("READY at " + demo.access().url()));
        buyByEveryProtocol();

        final DemoSummary summary = demo.finish();
        assertEquals(List.of(), summary.problems());
        assertTrue(summary.isGood());
        assertEquals(restarts + 1, summary.restarts());
        assertEquals(summary.counts().commands(), summary.counts().answers());
        final JsonNode document = summary.document();
        assertEquals(SEED, document.path("seed").asLong());
        assertTrue(document.path("stateHashesEqual").asBoolean());
        // The crowd has stopped, but the venue's timers and its other clients may add events between two looks.
        final long events = document.path("events").asLong();
        assertTrue(document.path("gateway").path("eventSeq").asLong() >= events, document::toString);
        assertEquals(0, document.path("gateway").path("gaps").asLong(-1));
        for (final JsonNode node : document.path("nodes"))
        {
            final long eventSeq = node.path("eventSeq").asLong();
            assertEquals(summary.shards().get(0).hash().eventSeq() + 1, node.path("stateHashEventSeq").asLong());
            assertTrue(eventSeq > summary.shards().get(0).hash().eventSeq() && eventSeq <= events, document::toString);
        }
        assertFalse(summary.text().contains("problem"), summary.text());
    }
}
