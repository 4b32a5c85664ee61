package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.Report;
import io.gavel.events.EventSource;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.Role;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.EmbeddedVenue;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.MasterKey;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import static io.gavel.sandbox.ShardedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The market data of two shards at a client gateway's one address. AAA and CCC begin on shard 0, and BBB on shard 1.
 */
@Timeout(120)
class ShardedMarketDataTest
{
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String TOKEN = "the-token-of-ann";
    private static final String HISTORY = "/v1/marketdata/";

    private final Sandbox sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2);
    private final List<Gateway> marketData = new ArrayList<>();
    private final ClientGateway.Settings settings = new ClientGateway.Settings();
    @TempDir
    private Path directory;
    private ClientGateway gateway;
    private Trader buyer;
    private Trader seller;
    private String alertsUrl = "";

    @BeforeEach
    void start() throws IOException
    {
        sandbox.list(Market.of("AAA"));
        sandbox.list(Market.of("BBB").shard(1));
        sandbox.list(Market.of("CCC"));
        buyer = sandbox.trader("buyer");
        seller = sandbox.trader("seller");
        Files.writeString(directory.resolve("users"), Users.line("ann", TOKEN));
        for (int id = 0; id < 2; id++)
        {
            marketData.add(launch(id, 0));
        }
        done(sandbox.operator().addParticipant("gateway", Sandbox.PASSWORD.toCharArray(), Role.GATEWAY));
        settings.embedded = new Embedded();
        settings.logon = sandbox.context("gateway");
        settings.directory = directory.resolve("trading");
        settings.masterKey = new MasterKey("the master key of a test is no secret");
        settings.marketData = URI.create(marketData.get(0).url());
        settings.shardMarketData.put(1, URI.create(marketData.get(1).url()));
        settings.requestsPerSecond = 0;
        gateway = ClientGateway.launch(settings);
        await().until(() -> marketData.stream().allMatch(Gateway::isReady));
    }

    private Gateway launch(final int id, final int port)
    {
        return Gateway.launch(new GatewayContext().events(new FollowedEvents(sandbox, id, "market data"))
            .set(GatewayContext.DATA_DIR, directory.resolve("shard-" + id + "-" + alertsUrl.length()).toString())
            .set(GatewayContext.ALERTS_URL, alertsUrl)
            .set(GatewayContext.USERS, directory.resolve("users").toString()).set(GatewayContext.ALERTS_MAX, "1000")
            .set(GatewayContext.REQUESTS_PER_SECOND, "0")
            .set(GatewayContext.HTTP_PORT, Integer.toString(port)).conclude());
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(gateway, () -> CloseHelper.closeAll(marketData), sandbox);
    }

    @Test
    void shouldRouteBySymbolAndJoinLists()
    {
        trade("AAA", 1, "10");
        trade("BBB", 2, "20");

        assertEquals(
            List.of("AAA", "BBB", "CCC"), pages("/v1/instruments?limit=1&cursor=", "", "instruments", "symbol"));
        assertEquals(List.of("10.00", "20.00", "null"), values(get("/v1/quotes"), "quotes", "last"));
        assertEquals(List.of("BBB", "CCC"), values(get("/v1/quotes?symbols=CCC,BBB"), "quotes", "symbol"));
        assertEquals("20.00", get("/v1/quotes/BBB").get("last").asString());
        assertEquals(List.of("2"), values(get(HISTORY + "trades?symbol=BBB"), "trades", "quantity"));
        assertEquals(List.of("LIVE", "LIVE"), values(get("/v1/status"), "shards", "state"));
        assertEquals(List.of("BBB"), values(get("/v1/instruments?shard=1"), "instruments", "symbol"));
        assertEquals("20.00", get("/api/v3/ticker/price").get(1).get("price").asString());
        assertEquals(200, send(request("/")).statusCode());
        final String etag = send(request("/v1/instruments")).headers().firstValue("ETag").orElseThrow();
        assertEquals(304, send(request("/v1/instruments").header("If-None-Match", etag)).statusCode());

        assertRefused(404, "no instrument 'ZZZ'", "/v1/quotes?symbols=BBB,ZZZ");
        assertRefused(404, "'BBB' is on another shard than 0", "/v1/instruments/BBB?shard=0");
        assertRefused(400, "limit", "/v1/instruments?limit=0");
        assertRefused(400, "shard is not a whole number from 0 to 1", "/v1/itch?shard=2");
        assertEquals(405, send(request("/v1/instruments").DELETE()).statusCode());
    }

    @Test
    void shouldStreamAllShardsOnOneSocket()
    {
        final Socket socket = new Socket("/v1/stream");
        socket.send("{'op':'subscribe','channel':'trades','symbols':'all'}");
        Stream.of("AAA", "BBB", "CCC").forEach(symbol -> socket.await("'snapshot'", symbol));
        trade("AAA", 1, "10");
        trade("BBB", 2, "20");
        socket.await("'type':'trade'", "AAA");
        socket.await("'type':'trade'", "BBB");
        socket.await("heartbeat", "LIVE");

        socket.send("{'op':'subscribe','channel':'status','symbols':['BBB','ZZZ']}");
        socket.await("UNKNOWN_SYMBOL", "ZZZ");
        socket.send("nonsense");
        socket.await("MALFORMED_JSON");
        socket.send("{'op':'subscribe','channel':'book.l1','symbols':['BBB','CCC']}");
        Stream.of("BBB", "CCC").forEach(symbol -> socket.await("book.l1", symbol));
        assertEquals(List.of(1L, 0L), List.of(socket.count("'feed'"), socket.count("'status'")));
        socket.send("x".repeat(9_000));
        socket.await("closed 1009");

        final Socket binary = new Socket("/v1/stream", "gavel.sbe.v1");
        binary.send("{'op':'subscribe','channel':'book.l1','symbols':['AAA','BBB']}");
        Stream.of("AAA", "BBB").forEach(symbol -> binary.await("binary", symbol));
    }

    @Test
    void shouldPassOnMessagesLargerThanItsBuffer()
    {
        for (int price = 1; price <= 1_500; price++)
        {
            final String text = BigDecimal.valueOf(price, 2).toString();
            Stream.of("AAA", "BBB").forEach(symbol -> seller.sell(symbol, 1, text));
        }
        sandbox.clock().catchUp();
        final Socket socket = new Socket("/v1/stream");
        for (int i = 0; i < 10; i++)
        {
            socket.send("{'op':'subscribe','channel':'book.l3','symbols':['AAA','BBB']}");
        }

        await().until(() -> 20 == socket.count("book.l3"));
        socket.messages.stream().filter(text -> text.contains("book.l3"))
            .forEach(text -> assertEquals(1_500, parse(text).get("asks").size()));
    }

    @Test
    void shouldServeTheOtherShardWhileAGatewayIsDown()
    {
        final Socket ofFirst = new Socket("/v1/stream");
        ofFirst.send("{'op':'subscribe','channel':'trades','symbol':'AAA'}");
        ofFirst.await("snapshot");
        final Socket ofSecond = new Socket("/v1/stream");
        ofSecond.send("{'op':'subscribe','channel':'trades','symbol':'BBB'}");
        ofSecond.await("snapshot");
        final Socket binance = new Socket("/ws/bbbusd@bookTicker");
        binance.await("BBBUSD");
        marketData.get(0).close();
        trade("BBB", 2, "20");
        buyer.buy("BBB", 1, "7").join();

        ofFirst.await("closed 1001");
        ofSecond.await("'type':'trade'");
        binance.await("'b':'7.00'");
        assertEquals(0, ofSecond.count("closed") + ofSecond.count("CLOSING"));
        final Socket again = new Socket("/v1/stream");
        again.send("{'op':'subscribe','channel':'trades','symbols':['AAA','BBB']}");
        again.await("NOT_READY", "of shard 0 does not answer");
        again.await("snapshot", "BBB");
        assertEquals("[0]", get("/v1/instruments").get("missingShards").toString());
        assertEquals("DISCONNECTED", get("/v1/status").get("state").asString());
        assertEquals("20.00", get("/api/v3/ticker/price?symbol=BBBUSD").get("price").asString());
        assertRefused(502, "of shard 0 does not answer", "/v1/quotes/AAA");
        assertRefused(502, "of shard 0 does not answer", "/v1/quotes?symbols=AAA,BBB");
        assertRefused(503, "of shard 0 does not answer", "/api/v3/depth?symbol=AAAUSD");
    }

    @Test
    void shouldTellAClientTheWorstStateOfItsShards(@TempDir final Path directory)
    {
        final AtomicBoolean isBehind = new AtomicBoolean(true);
        final Gateway behind = Gateway.launch(new GatewayContext().set(GatewayContext.DATA_DIR, directory.toString())
            .events((from, listener) -> new Unending(sandbox.events(1).apply(from, listener), isBehind)).conclude());
        try (behind)
        {
            settings.shardMarketData.put(1, URI.create(behind.url()));
            final Socket socket = new Socket("/v1/stream");
            socket.send("{'op':'subscribe','channel':'trades','symbol':'AAA'}");
            socket.await("'feed'", "LIVE");
            socket.send("{'op':'subscribe','channel':'trades','symbol':'BBB'}");
            socket.await("'feed'", "CATCHING_UP");
            assertEquals("CATCHING_UP", get("/v1/status").get("state").asString());

            isBehind.set(false);
            await().until(() -> 2 == socket.count("'feed'", "LIVE"));
        }
    }

    /** A gateway is not live while its events seem to go on. */
    private record Unending(Projection.Stream events, AtomicBoolean isBehind) implements Projection.Stream
    {
        @Override
        public int poll()
        {
            return events.poll() + (isBehind.get() ? 1 : 0);
        }

        @Override
        public Checkpoint reached()
        {
            return events.reached();
        }

        @Override
        public void close()
        {
            events.close();
        }
    }

    @Test
    void shouldKeepTheHistoryOfASymbolThatMoves()
    {
        final Socket socket = new Socket("/v1/stream");
        socket.send("{'op':'subscribe','channel':'trades','symbol':'AAA'}");
        socket.await("snapshot");
        final Socket binance = new Socket("/ws/aaausd@bookTicker");
        binance.await("AAAUSD");
        tradeAndWait(1, "10");
        tradeAndWait(2, "14");
        move("AAA", 1);
        socket.await("INSTRUMENT_MOVED");
        socket.await("closed 1012");
        binance.await("closed 1013");
        assertEquals("14.00", get("/v1/quotes/AAA").get("last").asString());
        assertEquals("14.00", get("/api/v3/ticker/24hr?symbol=AAAUSD").get("lastPrice").asString());
        tradeAndWait(3, "8");
        move("AAA", 0);
        tradeAndWait(4, "12");
        move("AAA", 1);
        trade("AAA", 5, "6");

        final String trades = HISTORY + "trades?symbol=AAA&limit=2&";
        assertEquals(List.of("5", "4", "3", "2", "1"), pages(trades + "cursor=", "", "trades", "quantity"));
        assertEquals(List.of("1", "2", "3", "4", "5"), pages(trades + "after=", "0", "trades", "quantity"));
        assertEquals(List.of("1", "2", "3", "4", "5"), get("/api/v3/trades?symbol=AAAUSD").findValuesAsString("qty"));
        final List<String> ids = pages(trades + "after=", "0", "trades", "matchId");
        assertEquals(List.of("2", "3"), values(get(trades + "after=" + ids.get(0)), "trades", "quantity"));
        assertEquals(List.of("3", "2"), values(get(trades + "cursor=" + ids.get(3)), "trades", "quantity"));
        assertRefused(400, "cursor is neither", trades + "cursor=0:x");
        final String candles = HISTORY + "candles?symbol=AAA&";
        assertEquals(List.of("10.00", "10.00", "14.00", "14.00", "8.00", "8.00", "12.00", "12.00", "6.00"),
            pages(candles + "direction=forward&limit=20&cursor=", "", "candles", "close"));
        assertEquals(List.of("4", "0", "5", "0", "3", "0", "1", "0", "2"),
            pages(candles + "limit=3&cursor=", "", "candles", "volume"));
        assertEquals(List.of("10.00", "14.00", "6.00", "6.00", "15", "5"), hour(candles));
        assertFalse(get(HISTORY + "averages?symbol=AAA").get("averages").isEmpty());

        done(sandbox.operator().corporateActions().split("AAA", 2, 1, CorporateActionDesk.Payment.NONE, 1));
        sandbox.clock().catchUp();
        assertEquals(List.of("5.00", "7.00", "3.00", "3.00", "30", "5"), hour(candles + "adjusted=true&"));
        final JsonNode ticker = get("/api/v3/ticker/24hr?symbol=AAAUSD");
        assertEquals(List.of("5.00", "7.00", "3.00", "3.00", "30", "5"),
            Stream.of("openPrice", "highPrice", "lowPrice", "lastPrice", "volume", "count")
                .map(name -> ticker.get(name).asString()).toList());
    }

    private List<String> hour(final String candles)
    {
        final JsonNode candle = get(candles + "interval=1h").get("candles").get(0);
        return Stream.of("open", "high", "low", "close", "volume", "trades").map(name -> candle.get(name).asString())
            .toList();
    }

    @Test
    void shouldListAChangeOfSymbolOnce()
    {
        final CorporateActionDesk actions = sandbox.operator().corporateActions();
        for (final Supplier<CompletableFuture<AdminReport>> action : List.<Supplier<CompletableFuture<AdminReport>>>of(
            () -> actions.split("BBB", 2, 1, CorporateActionDesk.Payment.NONE, 1),
            () -> actions.changeSymbol("BBB", "DDD", 2),
            () -> actions.split("AAA", 3, 1, CorporateActionDesk.Payment.NONE, 3),
            () -> actions.split("DDD", 4, 1, CorporateActionDesk.Payment.NONE, 4)))
        {
            done(action.get());
            ShardedVenue.await(sandbox.operatorClient().shards().settled());
            sandbox.clock().advance(Duration.ofMillis(10));
        }

        final String path = HISTORY + "corporateActions";
        assertEquals(List.of("1000000000001", "1", "2", "1000000000003"),
            pages(path + "?limit=1&after=", "0", "actions", "actionId"));
        assertEquals(List.of("2", "1", "3", "4"), values(get(path + "?after=0"), "actions", "newShares"));
        assertEquals(List.of("4", "3", "2"), values(get(path), "actions", "newShares"));
        assertEquals(List.of("AAA", "CCC", "DDD"), values(get("/v1/instruments"), "instruments", "symbol"));
        assertRefused(400, "no action has the id 9", path + "?after=9");
    }

    @Test
    void shouldAlertOnEveryShard()
    {
        // A gateway opens its store of alerts in the background, which is slow the first time.
        await().atMost(Duration.ofMinutes(1)).until(() ->
            Stream.of(0, 1).allMatch(id -> 200 == send(request("/v1/alerts?shard=" + id)).statusCode()));
        final List<String> ids = Stream.of("AAA", "BBB", "BBB").map(symbol -> parse(send(request("/v1/alerts").POST(
            HttpRequest.BodyPublishers.ofString(
                json("{'symbol':'" + symbol + "','condition':'AT_OR_ABOVE','price':'10.00'}")))).body()))
            .peek(answer -> assertTrue(answer.has("alertId"), answer::toString))
            .map(answer -> answer.get("alertId").asString()).toList();
        assertEquals(List.of("1", "1000000000001", "1000000000002"), ids);
        assertEquals(ids, values(get("/v1/alerts"), "alerts", "alertId"));
        assertEquals(204, send(request("/v1/alerts/" + ids.get(2)).DELETE()).statusCode());
        assertEquals(401, send(request("/v1/alerts").setHeader("Authorization", "Bearer x")).statusCode());
        assertEquals(400, send(request("/v1/alerts").POST(HttpRequest.BodyPublishers.ofString("{"))).statusCode());
        assertEquals(413,
            send(request("/v1/alerts").POST(HttpRequest.BodyPublishers.ofString(" ".repeat(9_000)))).statusCode());

        final String subscribe = "{'op':'subscribe','channel':'alerts','token':'" + TOKEN + "'";
        final Socket socket = new Socket("/v1/stream?alerts=true");
        socket.send(subscribe + "}");
        await().until(() -> 2 == socket.count("subscribed"));
        trade("BBB", 1, "10");
        socket.await("'trigger'", "'triggerId':1000000000001");
        tradeAndWait(1, "9");
        trade("AAA", 1, "10");
        socket.await("'trigger'", "'triggerId':1,");

        final Socket resumed = new Socket("/v1/stream?alerts=true");
        resumed.send(subscribe + ",'after':[0,1000000000001]}");
        resumed.await("'trigger'", "AAA");
        await().until(() -> 2 == resumed.count("subscribed"));
        assertEquals(0, resumed.count("BBB"));
        assertEquals(List.of("BBB", "AAA"), values(get("/v1/alerts/triggers"), "triggers", "symbol"));
        assertEquals(List.of("AAA"), values(get("/v1/alerts/triggers?after=1000000000001"), "triggers", "symbol"));
        assertEquals(List.of(), values(get("/v1/alerts/triggers?after=1"), "triggers", "symbol"));
        assertEquals(List.of("AAA"), values(get("/v1/alerts/triggers?after=0,1000000000001"), "triggers", "symbol"));
    }

    @Test
    void shouldListALateTriggerBehindThoseThatWereRead()
    {
        await().atMost(Duration.ofMinutes(1)).until(() ->
            Stream.of(0, 1).allMatch(id -> 200 == send(request("/v1/alerts?shard=" + id)).statusCode()));
        addAlert("AAA", "'price':'10.00'");
        addAlert("BBB", "'price':'10.00'");
        final int port = URI.create(marketData.get(0).url()).getPort();
        marketData.get(0).close();
        tradeAndWait(1, "10");
        trade("BBB", 1, "10");
        await().until(() -> 1 == get("/v1/alerts/triggers?shard=1").get("triggers").size());
        final int statusWithoutShard = send(request("/v1/alerts/triggers")).statusCode();

        marketData.set(0, launch(0, port));
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions()
            .until(() -> 2 == get("/v1/alerts/triggers").get("triggers").size());

        assertEquals(List.of("AAA"), values(get("/v1/alerts/triggers?after=1000000000001"), "triggers", "symbol"));
        assertEquals(502, statusWithoutShard);
    }

    @Test
    void shouldEndTheAlertsOfASymbolThatMovesAndTellTheirUser()
    {
        await().atMost(Duration.ofMinutes(1)).until(() ->
            Stream.of(0, 1).allMatch(id -> 200 == send(request("/v1/alerts?shard=" + id)).statusCode()));
        addAlert("AAA", "'price':'10.00'");
        addAlert("AAA", "'price':'9.00','pauseSeconds':3600");
        addAlert("CCC", "'price':'10.00'");
        trade("AAA", 1, "9");
        final Socket socket = new Socket("/v1/stream?alerts=true");
        socket.send("{'op':'subscribe','channel':'alerts','token':'" + TOKEN + "'}");
        await().until(() -> 2 == socket.count("subscribed"));

        move("AAA", 1);
        socket.await("'type':'ended'", "'alertId':1,", "'price':'10.00'", "'ended':'INSTRUMENT_MOVED'");
        socket.await("'type':'ended'", "'alertId':2,");
        assertEquals(List.of("CCC"), values(get("/v1/alerts"), "alerts", "symbol"));
        assertEquals(List.of("9.00"), values(get("/v1/alerts/triggers"), "triggers", "tradePrice"));

        move("AAA", 0);
        await().until(() -> 200 == send(request("/v1/instruments/AAA")).statusCode());
        addAlert("AAA", "'price':'10.00'");
        trade("AAA", 1, "10");
        socket.await("'type':'trigger'", "'alertId':4,");

        // A gateway that was down during a move catches up with it, and repeats no earlier notice.
        final int port = URI.create(marketData.get(0).url()).getPort();
        marketData.get(0).close();
        move("CCC", 1);
        marketData.set(0, launch(0, port));
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> assertEquals(
            List.of("1", "2", "3"), values(get("/v1/alerts/triggers?ended=true"), "triggers", "alertId")));
        assertEquals(List.of("4"), values(get("/v1/alerts/triggers?after=1&limit=1"), "triggers", "alertId"));
    }

    @Test
    @Tag("slow")
    void shouldDoTheSameWithAlertsOfAllShardsInOnePostgres() throws Exception
    {
        try (PostgresServer server = new PostgresServer())
        {
            System.setProperty("org.postgresql.pgpassfile", server.passwordFile().toString());
            alertsUrl = server.urlWithoutPassword();
            for (int id = 0; id < marketData.size(); id++)
            {
                final int port = URI.create(marketData.get(id).url()).getPort();
                marketData.get(id).close();
                marketData.set(id, launch(id, port));
            }
            shouldEndTheAlertsOfASymbolThatMovesAndTellTheirUser();

            addAlert("BBB", "'price':'10.00'");
            trade("BBB", 1, "10");
            await().untilAsserted(() -> assertEquals(
                List.of("1000000000001"), values(get("/v1/alerts/triggers?shard=1"), "triggers", "triggerId")));
        }
        finally
        {
            System.clearProperty("org.postgresql.pgpassfile");
        }
    }

    private void addAlert(final String symbol, final String terms)
    {
        final HttpResponse<String> answer = send(request("/v1/alerts").POST(HttpRequest.BodyPublishers.ofString(
            json("{'symbol':'" + symbol + "','condition':'AT_OR_ABOVE'," + terms + "}"))));
        assertTrue(parse(answer.body()).has("alertId"), answer::body);
    }

    private void trade(final String symbol, final int quantity, final String price)
    {
        assertFalse(seller.sell(symbol, quantity, price).join().isRejected());
        assertFalse(buyer.buy(symbol, quantity, price).join().isRejected());
        sandbox.clock().catchUp();
    }

    private void tradeAndWait(final int quantity, final String price)
    {
        trade("AAA", quantity, price);
        sandbox.clock().advance(Duration.ofMinutes(2));
    }

    private void move(final String asset, final int shardId)
    {
        done(sandbox.operatorClient().shards().move(asset, shardId));
        ShardedVenue.await(sandbox.operatorClient().shards().settled());
        sandbox.clock().catchUp();
    }

    private HttpRequest.Builder request(final String path)
    {
        return HttpRequest.newBuilder(URI.create(gateway.url() + path)).header("Authorization", "Bearer " + TOKEN);
    }

    private static HttpResponse<String> send(final HttpRequest.Builder request)
    {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private JsonNode get(final String path)
    {
        final HttpResponse<String> answer = send(request(path));
        assertEquals(200, answer.statusCode(), answer.body());
        return parse(answer.body());
    }

    private void assertRefused(final int status, final String words, final String path)
    {
        final HttpResponse<String> answer = send(request(path));
        assertEquals(status, answer.statusCode(), answer.body());
        assertTrue(answer.body().contains(words), answer.body());
    }

    private List<String> pages(final String path, final String cursor, final String list, final String field)
    {
        final JsonNode page = get(path + cursor);
        return Stream.concat(values(page, list, field).stream(),
            page.hasNonNull("next") ? pages(path, page.get("next").asString(), list, field).stream() : Stream.empty())
            .toList();
    }

    private static List<String> values(final JsonNode answer, final String list, final String field)
    {
        return StreamSupport.stream(answer.get(list).spliterator(), false).map(row -> row.get(field).asString("null"))
            .toList();
    }

    private static JsonNode parse(final String text)
    {
        return TradingJson.read(text.getBytes(StandardCharsets.UTF_8), JsonNode.class);
    }

    private static String json(final String text)
    {
        return text.replace('\'', '"');
    }

    /** Keeps all that comes as text. */
    private final class Socket implements WebSocket.Listener
    {
        final List<String> messages = new CopyOnWriteArrayList<>();
        private final StringBuilder parts = new StringBuilder();
        private final WebSocket socket;

        Socket(final String path, final String... protocols)
        {
            final WebSocket.Builder builder = HTTP.newWebSocketBuilder();
            Stream.of(protocols).forEach(builder::subprotocols);
            socket = builder.buildAsync(URI.create(gateway.url().replace("http", "ws") + path), this).join();
        }

        void send(final String text)
        {
            socket.sendText(json(text), true).join();
        }

        long count(final String... words)
        {
            return messages.stream().filter(text -> Stream.of(words).allMatch(word -> text.contains(json(word))))
                .count();
        }

        void await(final String... words)
        {
            Awaitility.await().untilAsserted(() -> assertTrue(count(words) > 0, List.of(words) + " in " + messages));
        }

        @Override
        public CompletionStage<?> onText(final WebSocket from, final CharSequence part, final boolean isLast)
        {
            parts.append(part);
            if (isLast)
            {
                messages.add(parts.toString());
                parts.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onBinary(final WebSocket from, final ByteBuffer part, final boolean isLast)
        {
            return onText(from, "binary " + StandardCharsets.ISO_8859_1.decode(part), isLast);
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket from, final int status, final String reason)
        {
            messages.add("closed " + status);
            return null;
        }
    }

    private final class Embedded implements EmbeddedVenue
    {
        @Override
        public EventSource events()
        {
            return events(0);
        }

        @Override
        public EventSource events(final int shardId)
        {
            return new FollowedEvents(sandbox, shardId, "the client gateway");
        }

        @Override
        public Clock clock()
        {
            return sandbox.clock().withZone(ZoneOffset.UTC);
        }

        @Override
        public <T extends Report> CompletableFuture<T> onAnswer(final T answer)
        {
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public List<Dialect> dialects(final Requests requests)
        {
            return List.of();
        }
    }
}
