package io.gavel.gateway.http;

import static io.gavel.gateway.ServedOutside.quote;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.ServedOutside;
import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Retention;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import io.gavel.gateway.projection.PostgresServer;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outside and consolidated markets, as clients get them. */
@Timeout(120)
@Tag("slow")
class OutsideServedTest
{
    private static final String TRADES = "/v1/marketdata/trades?symbol=";

    private final EventEncoder events = new EventEncoder();

    @TempDir
    private Path directory;

    private ServedOutside serve() throws IOException
    {
        return new ServedOutside(directory, "", Retention.DEFAULT);
    }

    private void publish(final Republisher desk)
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, desk::onEvent);
        desk.onStateChange(FeedState.LIVE, 0);
    }

    private static List<String> fields(final JsonNode object, final String... names)
    {
        return Arrays.stream(names).map(name -> object.path(name).asString("null")).toList();
    }

    private static JsonNode next(final StreamClient client, final Predicate<JsonNode> isWanted)
    {
        JsonNode message = client.next();
        while (!isWanted.test(message))
        {
            assertFalse(message.has("error"), message.toString());
            message = client.next();
        }
        return message;
    }

    private static void await(final Callable<Boolean> condition)
    {
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(condition);
    }

    @Test
    void shouldServeBooksAndTheBestPricesWhileOurVenueIsAway() throws IOException
    {
        try (ServedOutside served = serve())
        {
            served.update("LONGESTVENUE", "BTC/USD", 1, quote(1_001, 1_003, 5));
            served.update("WEST", "BTC/USD", 2, quote(10_005, 10_010, 7));

            assertEquals(List.of("BTC/USD", "100.1", "5", "LONGESTVENUE", "100.10", "WEST", "true", "false", "false"),
                fields(served.json("/v1/consolidated/BTC%2FUSD"),
                "symbol", "bid", "bidSize", "bidVenue", "ask", "askVenue", "locked", "crossed", "stale"));
            assertEquals(List.of("100.1", "100.3", "false"),
                fields(served.json("/v1/quotes/LONGESTVENUE:BTC/USD"), "bid", "ask", "stale"));
            assertEquals("[[\"100.10\",\"5\",1],[\"100.05\",\"7\",1]]",
                served.json("/v1/marketdata/orderBook/L2?symbol=ALL:BTC/USD").get("bids").toString());
            assertEquals(0, served.json("/v1/instruments").get("instruments").size());
            assertEquals(List.of("ALL", "LONGESTVENUE", "WEST"),
                served.json("/v1/instruments?outside=1").findValuesAsString("venue"));
            assertEquals(3, served.json("/v1/quotes?outside=1").get("quotes").size());
            assertEquals("UNKNOWN_SYMBOL", served.json("/v1/quotes/NOPE:BTC/USD").get("code").asString());
            assertEquals("INVALID_PARAMETER", served.json("/v1/consolidated/WEST:BTC/USD").get("code").asString());
        }
    }

    @Test
    void shouldStreamTheQuoteAsVenuesComeAndGo() throws IOException
    {
        try (ServedOutside served = serve())
        {
            events.instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 10_000, 5);
            served.run(this::publish);
            final StreamClient client = new StreamClient(served.client(), served.uri("ws", "/v1/stream"));
            client.send(StreamClient.subscribe("consolidated", "AAPL"));
            assertEquals(List.of("snapshot", "AAPL", "HOME"), fields(client.next(), "type", "symbol", "bidVenue"));

            served.update("EAST", "AAPL", 3, quote(100_001, 100_100, 1));
            assertEquals(List.of("AAPL", "100.001"),
                fields(next(client, message -> "EAST".equals(message.path("bidVenue").asString())), "symbol", "bid"));

            client.send(StreamClient.subscribe("status", "EAST:AAPL"));
            next(client, message -> "CURRENT".equals(message.path("condition").asString()));
            client.send(StreamClient.subscribe("trades", "ALL:AAPL"));
            next(client, message -> message.has("trades"));
            events.executed(7, 1, Side.SELL, 10_000, 2, 3).corrected(7, 1, 10_000, 2, 9_999, 1);
            served.run(this::publish);
            assertEquals(List.of("100.000", "2"),
                fields(next(client, message -> "trade".equals(message.path("type").asString())), "price", "quantity"));
            assertEquals(List.of("99.9900000", "1"),
                fields(served.json("/v1/consolidated/AAPL"), "vwap", "volume"));

            served.update("EAST", "AAPL", 3, market -> market.condition(OutsideMarket.Condition.GAPPED));
            final JsonNode gapped = next(client, message -> message.findValuesAsString("excluded").contains("GAPPED"));
            assertEquals(List.of("HOME", "null"), fields(gapped, "bidVenue", "ask"));
            assertFalse(served.json("/v1/quotes/AAPL").get("stale").asBoolean());
            assertTrue(served.json("/v1/quotes/EAST:AAPL").get("stale").asBoolean());
        }
    }

    @Test
    void shouldKeepHistoryAndAlertsAcrossARestartWithAnotherTick() throws IOException
    {
        Files.writeString(directory.resolve("users"), "ann " + GatewayRig.TOKEN_HASH);
        try (ServedOutside served = serve())
        {
            served.update("EAST", "AAPL", 2, market -> market.trade(1, 10_000, 1, Side.BUY));
            served.update("WEST", "AAPL", 1, market -> market.trade(1, 1_010, 3, Side.SELL));
            served.update("WEST", "AAPL", 1, market -> market.trade(2, 5_000, 3, Side.SELL));
            served.update("WEST", "AAPL", 1, market -> market.bust(2));
            for (final String symbol : List.of("ALL:AAPL", "EAST:AAPL", "WEST:AAPL"))
            {
                assertTrue(served.post("/v1/alerts", "{\"symbol\":\"" + symbol +
                    "\",\"condition\":\"AT_OR_ABOVE\",\"price\":\"102\"}").has("alertId"));
            }
        }
        try (ServedOutside served = serve())
        {
            served.update("WEST", "AAPL", 1, quote(1, 2, 1));
            served.update("EAST", "AAPL", 3, market -> market.trade(1, 101_999, 1, Side.BUY));
            assertEquals(0, served.json("/v1/alerts/triggers").get("triggers").size());
            served.update("EAST", "AAPL", 3, market -> market.trade(2, 102_001, 1, Side.BUY));

            assertEquals(List.of("EAST:AAPL", "ALL:AAPL"),
                served.json("/v1/alerts/triggers").findValuesAsString("symbol"));
            await(() -> !served.json("/v1/marketdata/candles?symbol=ALL:AAPL").get("stale").asBoolean());
            assertEquals(List.of("102.001", "101.999", "100.000"),
                served.json(TRADES + "EAST:AAPL").findValuesAsString("price"));
            assertEquals(List.of("102.001", "101.999", "500.000", "101.000", "100.000"),
                served.json(TRADES + "ALL:AAPL").findValuesAsString("price"));
            assertTrue(served.json(TRADES + "ALL:AAPL").has("completeFrom"));
            final JsonNode months = served.json("/v1/marketdata/candles?interval=1mo&symbol=ALL:AAPL");
            assertEquals(6, months.findValues("volume").stream().mapToInt(JsonNode::asInt).sum(), months.toString());
            await(() -> served.json("/v1/marketdata/averages?interval=1s&limit=1&symbol=WEST:AAPL")
                .findValuesAsString("vwap").equals(List.of("101.00000")));

            final StreamClient client = new StreamClient(served.client(), served.uri("ws", "/v1/stream"));
            client.send(StreamClient.subscribe("candles.1d", "WEST:AAPL"));
            next(client, message -> message.findValuesAsString("close").contains("101.0"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"示例币/USDT", "1000000BABYDOGE.Bx/FDUSD", "A+%#$", "𠮷", "ACME PRB"})
    void shouldServeAnySymbolEverywhereAndAfterARestart(final String symbol) throws IOException
    {
        final String name = "EAST:" + symbol;
        Files.writeString(directory.resolve("users"), "ann " + GatewayRig.TOKEN_HASH);
        try (ServedOutside served = serve())
        {
            served.update("EAST", symbol, 2, market -> market.trade(1, 100, 1, Side.BUY));
            assertTrue(served.post("/v1/alerts",
                "{\"symbol\":\"" + name + "\",\"condition\":\"AT_OR_ABOVE\",\"price\":\"2\"}").has("alertId"));
        }
        try (ServedOutside served = serve())
        {
            served.update("WEST", symbol, 2, quote(1, 2, 1));
            served.update("EAST", symbol, 2, market -> market.trade(2, 200, 1, Side.BUY));

            assertEquals(List.of(name), served.json("/v1/alerts/triggers").findValuesAsString("symbol"));
            await(() -> served.json(TRADES + URLEncoder.encode(name, UTF_8) + "&after=0").findValuesAsString("price")
                .equals(List.of("1.00", "2.00")));
            final String path = "/v1/consolidated/" + URLEncoder.encode(symbol, UTF_8).replace("+", "%20");
            assertEquals(List.of(symbol, "0.01"), fields(served.json(path), "symbol", "bid"));
            for (final String channel : List.of("book.l2", "book.l3", "trades", "candles.1m", "status", "consolidated"))
            {
                final String asked = "consolidated".equals(channel) ? symbol : name;
                final StreamClient client = new StreamClient(served.client(), served.uri("ws", "/v1/stream"));
                client.send(StreamClient.subscribe(channel, asked));
                assertEquals(asked, next(client, message -> message.has("symbol")).get("symbol").asString());
            }
        }
        final String stored = symbol.replace(' ', ':');
        assertEquals(List.of("1", "ALL:" + stored, "EAST:" + stored, "WEST:" + stored),
            Files.readAllLines(directory.resolve("outside.markets")).stream().map(line -> line.split(" ")[0]).toList());
    }

    @Test
    void shouldTakeASymbolWhoseUtf8IsNotEscaped() throws IOException
    {
        try (ServedOutside served = serve();
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), served.uri("http", "/").getPort()))
        {
            served.update("EAST", "示例币", 2, quote(1, 2, 1));
            socket.getOutputStream().write(
                "GET /v1/quotes/EAST:示例币 HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));

            final String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertTrue(answer.contains("\"bid\":\"0.01\""), answer);
        }
    }

    @Test
    void shouldDeleteTheOldestTradesBeyondASize() throws IOException
    {
        try (ServedOutside served = new ServedOutside(directory, "", new Retention(0, 256 * 1024)))
        {
            served.update("EAST", "AAPL", 2, market ->
            {
                for (int i = 0; i < 5_000; i++)
                {
                    market.trade(i, 1 + i, 1, Side.BUY);
                }
            });
            await(() -> served.json(TRADES + "EAST:AAPL&after=0&limit=1").at("/trades/0/price").asDouble() > 1);
        }
    }

    @Test
    void shouldRunAGatewayWithoutAVenue() throws IOException, InterruptedException
    {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final int linePort;
            try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress()))
            {
                linePort = free.getLocalPort();
            }
            final Path feeds = Files.writeString(directory.resolve("feeds"), "EAST.kind=itch\nEAST.symbols=*\n" +
                "EAST.lines=127.0.0.1:" + linePort + "\nEAST.snapshot.servers=127.0.0.1:" + silent.getLocalPort());
            try (Gateway gateway = Gateway.launch(new GatewayContext().set(GatewayContext.FEEDS, feeds.toString())
                .set(GatewayContext.DATA_DIR, directory.toString()).conclude()))
            {
                assertEquals(404, HttpClient.newHttpClient().send(
                    HttpRequest.newBuilder(URI.create(gateway.url() + "v1/consolidated/AAPL")).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode());
                assertEquals(List.of(true, false), List.of(gateway.isLive(), gateway.isReady()));
                assertFalse(Files.exists(directory.resolve("history.db")));
            }
        }
    }

    @Test
    void shouldShareAHistoryInPostgreSql() throws IOException, SQLException
    {
        try (PostgresServer server = new PostgresServer())
        {
            final String url = server.newSchema();
            try (ServedOutside first = new ServedOutside(directory.resolve("first"), url, Retention.DEFAULT))
            {
                first.update("EAST", "AAPL", 2, market -> market.trade(1, 10_000, 1, Side.BUY));
                first.update("EAST", "MSFT", 2, market -> market.trade(2, 20_000, 1, Side.BUY));
                await(() -> 1 == first.json(TRADES + "ALL:MSFT&after=0").path("trades").size());
            }
            // This one lists them in another order.
            try (ServedOutside second = new ServedOutside(directory.resolve("second"), url, Retention.DEFAULT))
            {
                second.update("EAST", "MSFT", 2, market -> market.trade(3, 20_001, 1, Side.BUY));
                await(() -> second.json(TRADES + "EAST:MSFT&after=0").findValuesAsString("price")
                    .equals(List.of("200.00", "200.01")));
            }
        }
    }
}
