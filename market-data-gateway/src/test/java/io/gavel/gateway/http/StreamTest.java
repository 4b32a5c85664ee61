package io.gavel.gateway.http;

import static io.gavel.gateway.http.StreamClient.subscribe;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.ServedMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.feed.FeedState;
import io.gavel.http.HttpSettings;
import io.gavel.schema.Side;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a gateway streams, to clients that behave and to those that don't. */
@Timeout(120)
class StreamTest
{
    private ServedMarkets rig;

    @BeforeEach
    void start() throws IOException
    {
        rig = new ServedMarkets();
        rig.events().instrument(7, "AAPL", 1).instrument(8, "MSFT", 1)
            .added(7, 1, Side.BUY, 32_014, 25).added(7, 2, Side.SELL, 32_030, 100);
        rig.publish();
        rig.tell(FeedState.LIVE);
    }

    @AfterEach
    void stop()
    {
        rig.close();
    }

    private ServedMarkets another() throws IOException
    {
        return new ServedMarkets();
    }

    private static long crc(final String text)
    {
        final CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return crc.getValue();
    }

    /** Without the epoch, which is another one in each run. */
    private static void assertNext(final StreamClient client, final String expected)
    {
        assertEquals(GatewayRig.parse("{" + expected + "}"), client.nextFields());
    }

    private static String message(final String channel, final String type, final int seq, final int eventSeq)
    {
        return "\"channel\":\"" + channel + "\",\"type\":\"" + type + "\",\"symbol\":\"AAPL\",\"seq\":" + seq +
            ",\"eventSeq\":" + eventSeq;
    }

    // Events are a second apart, and the first two have one time.
    private static String timed(final String channel, final String type, final int seq, final int eventSeq)
    {
        return message(channel, type, seq, eventSeq) + ",\"timeNs\":\"" + (1_580_371_197L + eventSeq) + "000000000\"";
    }

    @Test
    void shouldTellTheFeedFirstAndWhenItChanges()
    {
        final StreamClient client = new StreamClient(rig);
        assertEquals(
            GatewayRig.parse("{\"type\":\"feed\",\"state\":\"LIVE\",\"node\":0,\"eventSeq\":6}"), client.feed());
        rig.tell(FeedState.DISCONNECTED);
        assertEquals("DISCONNECTED", client.next().get("state").asString());
        assertTrue(rig.json("/v1/quotes/AAPL").get("stale").asBoolean());
    }

    @Test
    void shouldTellTheLevelsAndThenWhatChanges()
    {
        final StreamClient client = new StreamClient(rig).send(subscribe("book.l2", "AAPL"));
        assertNext(client, timed("book.l2", "snapshot", 0, 6) + ",\"checksum\":" + crc("320.14:25:320.30:100") +
            ",\"bids\":[[\"320.14\",\"25\",1]],\"asks\":[[\"320.30\",\"100\",1]]");
        rig.events().deleted(7, 1, 25).added(7, 3, Side.BUY, 32_013, 7);
        rig.publish();
        assertNext(client, timed("book.l2", "update", 1, 8) + ",\"checksum\":" + crc("320.13:7:320.30:100") +
            ",\"bids\":[[\"320.14\",\"0\",0],[\"320.13\",\"7\",1]],\"asks\":[]");
        rig.events().added(8, 4, Side.BUY, 5, 5).reduced(7, 2, 1, 99);
        rig.publish();
        assertNext(client, timed("book.l2", "update", 2, 10) + ",\"checksum\":" + crc("320.13:7:320.30:99") +
            ",\"bids\":[],\"asks\":[[\"320.30\",\"99\",1]]");

        client.send("{\"op\":\"unsubscribe\",\"channel\":\"book.l2\",\"symbol\":\"AAPL\"}")
            .send(subscribe("book.l2", "MSFT"));
        assertEquals("MSFT", client.next().get("symbol").asString());
        rig.events().deleted(7, 2, 99).deleted(8, 4, 5);
        rig.publish();
        assertEquals("MSFT", client.next().get("symbol").asString());
    }

    @Test
    void shouldSpeakBinaryToClientsThatOfferIt()
    {
        final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
        final BinaryMessages binary = new BinaryMessages("0.01", "1");
        final WebSocket socket = rig.client().newWebSocketBuilder().subprotocols("other", "gavel.sbe.v1")
            .buildAsync(rig.stream(), new WebSocket.Listener()
            {
                @Override
                public CompletionStage<?> onBinary(final WebSocket from, final ByteBuffer data, final boolean isLast)
                {
                    received.add(binary.json(data));
                    from.request(1);
                    return null;
                }
            }).join();
        assertEquals("gavel.sbe.v1", socket.getSubprotocol());
        socket.sendText(subscribe("book.l2", "AAPL"), true).join();
        final List<JsonNode> messages = new ArrayList<>();
        await().until(() -> received.drainTo(messages, 1) > 0 && messages.get(messages.size() - 1).has("channel"));
        assertEquals("feed", messages.get(0).get("type").asString());
        final StreamClient client = new StreamClient(rig).send(subscribe("book.l2", "AAPL"));
        assertEquals(client.nextFields(), ((ObjectNode)messages.get(messages.size() - 1)).without("epoch"));
        socket.abort();
    }

    @Test
    void shouldTellTheBestPricesAndTheLastTrade()
    {
        final StreamClient client = new StreamClient(rig).send(subscribe("book.l1", "AAPL"));
        assertNext(client, timed("book.l1", "snapshot", 0, 6) + ",\"bid\":\"320.14\",\"bidSize\":\"25\"," +
            "\"ask\":\"320.30\",\"askSize\":\"100\",\"last\":null,\"lastSize\":\"0\"");
        rig.events().executed(7, 1, Side.SELL, 32_014, 25, 0);
        rig.publish();
        assertNext(client, timed("book.l1", "update", 1, 7) + ",\"bid\":null,\"bidSize\":\"0\"," +
            "\"ask\":\"320.30\",\"askSize\":\"100\",\"last\":\"320.14\",\"lastSize\":\"25\"");
    }

    @Test
    void shouldTellCandlesAndCorrectThem()
    {
        rig.events().executed(7, 1, Side.SELL, 32_014, 5, 20).executed(7, 2, Side.BUY, 32_030, 1, 99);
        rig.publish();
        final StreamClient client = new StreamClient(rig).send(subscribe("candles.1m", "AAPL"));
        assertEquals("320.30", client.next().get("candles").get(0).get("high").asString());
        rig.events().busted(7, 2, 32_030, 1);
        rig.publish();
        assertEquals(GatewayRig.parse("[{\"time\":1580371200,\"open\":\"320.14\",\"high\":\"320.14\"," +
            "\"low\":\"320.14\",\"close\":\"320.14\",\"volume\":\"5\",\"vwap\":\"320.140000\",\"trades\":1}]"),
            client.next().get("candles"));
        client.send(subscribe("average.5m", "AAPL"));
        assertEquals("320.140000", client.next().get("vwap").asString());
    }

    @Test
    void shouldCountTradesFromBeforeTheVenuesFirstEvent() throws IOException
    {
        final Trade older = new Trade(-1, 31_000, 3, Side.BUY, EventEncoder.FIRST_TIME_NS);
        try (ServedMarkets served = new ServedMarkets(Map.of(7, List.of(older))))
        {
            served.events().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25)
                .executed(7, 1, Side.SELL, 32_014, 5, 20);
            served.publish();
            served.tell(FeedState.LIVE);
            final JsonNode candles = served.json("/v1/marketdata/candles?symbol=AAPL&interval=1d").get("candles");
            assertEquals("310.00", candles.get(0).get("open").asString(), candles.toString());
            assertEquals("8", candles.get(0).get("volume").asString(), candles.toString());
            // The stream begins with the venue's own trades, until the older ones are read.
            final StreamClient client = new StreamClient(served).send(subscribe("candles.1d", "AAPL"));
            JsonNode live = client.next().get("candles");
            while (!candles.equals(live))
            {
                live = client.next().get("candles");
            }
        }
    }

    @Test
    void shouldTellEachOrder()
    {
        final StreamClient client = new StreamClient(rig).send(subscribe("book.l3", "AAPL"));
        assertNext(client, timed("book.l3", "snapshot", 0, 6) + ",\"checksum\":" + crc("320.14:25:320.30:100") +
            ",\"bids\":[[\"320.14\",\"25\",\"1\"]],\"asks\":[[\"320.30\",\"100\",\"2\"]]");
        rig.events().added(7, 3, Side.BUY, 32_014, 7).reduced(7, 1, 5, 20).deleted(7, 2, 100);
        rig.publish();
        assertNext(client, timed("book.l3", "update", 1, 9) + ",\"checksum\":" + crc("320.14:27") +
            ",\"bids\":[[\"320.14\",\"7\",\"3\"],[\"320.14\",\"20\",\"1\"]],\"asks\":[[\"320.30\",\"0\",\"2\"]]");
    }

    @Test
    void shouldSendTheRestOfWhatASocketDoesNotTakeAtOnce()
    {
        final int rows = 200_000;
        final StreamClient client = new StreamClient(rig).send(subscribe("book.l3", "AAPL"));
        client.next();
        long lots = 1L << 50;
        rig.events().added(7, 3, Side.BUY, 32_014, lots);
        for (int i = 1; i < rows; i++)
        {
            rig.events().reduced(7, 3, 1, --lots);
        }
        rig.publish();

        final JsonNode bids = client.next().get("bids");
        assertEquals(rows, bids.size());
        assertEquals(lots, bids.get(rows - 1).get(1).asLong());
        rig.events().deleted(7, 3, lots);
        rig.publish();
        assertEquals(2, client.next().get("seq").asInt());
    }

    @Test
    void shouldTellTheNewestTradesAndThenEachTrade()
    {
        rig.events().executed(7, 2, Side.BUY, 32_030, 1, 99);
        rig.publish();
        final StreamClient client = new StreamClient(rig).send(subscribe("trades", "AAPL"));
        final String trade = "\"matchId\":1,\"price\":\"320.30\",\"quantity\":\"1\",\"aggressorSide\":\"BUY\"," +
            "\"auction\":false,\"busted\":false,\"corrected\":false,\"timeNs\":\"1580371204000000000\"";
        assertNext(client, message("trades", "snapshot", 0, 7) + ",\"trades\":[{" + trade + "}]");
        rig.events().executed(7, 2, Side.BUY, 32_030, 2, 97).executed(7, 2, Side.BUY, 32_030, 3, 94);
        rig.publish();
        assertNext(client, message("trades", "trade", 1, 8) + "," + trade.replace("\"matchId\":1", "\"matchId\":2")
            .replace("\"quantity\":\"1\"", "\"quantity\":\"2\"").replace("1204", "1205"));
        assertEquals(3, client.next().get("matchId").asLong());
    }

    @Test
    void shouldBeginAnewOnceItHasCaughtUp() throws IOException
    {
        try (ServedMarkets late = another())
        {
            late.events().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25);
            late.publish();
            final StreamClient client = new StreamClient(late).send(subscribe("trades", "AAPL"));
            final JsonNode early = client.next();
            assertEquals(0, early.get("trades").size());
            late.events().executed(7, 1, Side.SELL, 32_014, 1, 24);
            late.publish();
            late.tell(FeedState.LIVE);
            final JsonNode caughtUp = client.next();
            assertEquals("snapshot", caughtUp.get("type").asString());
            assertEquals(1, caughtUp.get("trades").size());
            assertNotEquals(early.get("epoch"), caughtUp.get("epoch"));
            assertEquals("LIVE", client.next().get("state").asString());
        }
    }

    @Test
    void shouldGoOnBehindTheLastMessageThatAClientHad()
    {
        final StreamClient lost = new StreamClient(rig).send(subscribe("book.l3", "AAPL"));
        final long epoch = lost.next().get("epoch").asLong();
        for (int i = 0; i < 3; i++)
        {
            rig.events().added(7, 10 + i, Side.BUY, 100, 1);
            rig.publish();
            assertEquals(i + 1, lost.next().get("seq").asLong());
        }
        final String resume = "{\"op\":\"resume\",\"channel\":\"book.l3\",\"symbol\":\"AAPL\",\"epoch\":";
        final StreamClient client = new StreamClient(rig).send(resume + epoch + ",\"seq\":1}");
        assertEquals(2, client.next().get("seq").asLong());
        assertEquals(3, client.next().get("seq").asLong());
        client.send(resume + (epoch + 1) + ",\"seq\":1}");
        assertEquals("snapshot", client.next().get("type").asString());
        client.send(resume + epoch + ",\"seq\":4}");
        assertEquals("snapshot", client.next().get("type").asString());
    }

    @Test
    void shouldSubscribeToManySymbolsAtOnce()
    {
        final StreamClient client = new StreamClient(rig)
            .send("{\"op\":\"subscribe\",\"channel\":\"book.l1\",\"symbols\":[\"MSFT\",\"AAPL\"]}");
        assertEquals("MSFT", client.next().get("symbol").asString());
        assertEquals("AAPL", client.next().get("symbol").asString());
        client.send("{\"op\":\"subscribe\",\"channel\":\"trades\",\"symbols\":\"all\"}");
        assertEquals("AAPL", client.next().get("symbol").asString());
        assertEquals("MSFT", client.next().get("symbol").asString());
    }

    @Test
    void shouldAnswerBadMessagesAndStayOpen()
    {
        final StreamClient client = new StreamClient(rig);
        client.send("{\"op\":").expectError("MALFORMED_JSON", "not a JSON document");
        client.send("").expectError("MALFORMED_JSON", "expected a JSON object");
        client.send("[]").expectError("MALFORMED_JSON", "expected a JSON object");
        client.send("{} {}").expectError("MALFORMED_JSON", "not a JSON document");
        client.send("{\"op\":\"a\",\"op\":\"b\"}").expectError("MALFORMED_JSON", "Duplicate Object property \"op\"");
        client.send("[".repeat(4_000)).expectError("MALFORMED_JSON", "nesting depth");
        client.send("{}").expectError("UNKNOWN_OP", "op is missing");
        client.send("{\"op\":7}").expectError("UNKNOWN_OP", "not a string");
        client.send("{\"op\":\"buy\"}").expectError("UNKNOWN_OP", "op 'buy' is not known");
        client.send("{\"op\":\"subscribe\"}").expectError("UNKNOWN_CHANNEL", "channel is missing");
        client.send(subscribe("orders", "AAPL")).expectError("UNKNOWN_CHANNEL", "channel 'orders' is not known: " +
            "expected book.l1, book.l2, book.l3, trades, auctions, status, statistics, candles.1s, candles.1m, ");
        client.send("{\"op\":\"subscribe\",\"channel\":\"trades\"}")
            .expectError("INVALID_PARAMETER", "symbol is missing");
        client.send(subscribe("trades", "")).expectError("INVALID_PARAMETER", "symbol of 0 characters");
        client.send(subscribe("trades", "NOPE")).expectError("UNKNOWN_SYMBOL", "no instrument 'NOPE'");
        for (final String symbols : List.of("[]", "\"some\"", "{\"a\":\"AAPL\"}", "7", "null"))
        {
            client.send("{\"op\":\"subscribe\",\"channel\":\"trades\",\"symbols\":" + symbols + "}")
                .expectError("INVALID_PARAMETER", "neither \"all\" nor a list");
        }
        client.send("{\"op\":\"subscribe\",\"channel\":\"trades\",\"symbols\":[\"AAPL\",7]}")
            .expectError("INVALID_PARAMETER", "symbol of 0 characters");
        for (final String value : List.of("-1", "1001", "1.5", "\"10\"", "99999999999999999999", "[]"))
        {
            for (final String field : List.of("depth", "intervalMs"))
            {
                client.send(subscribe("book.l2", "AAPL").replace("}", ",\"" + field + "\":" + value + "}"))
                    .expectError("INVALID_PARAMETER", field + " ");
            }
        }
        client.send(subscribe("book.l2", "AAPL").replace("}", ",\"depth\":11}"))
            .expectError("INVALID_PARAMETER", "expected one of [10, 25, 100]");
        client.send("{\"op\":\"unsubscribe\",\"channel\":\"book.l2\",\"symbol\":\"AAPL\"}")
            .expectError("NOT_SUBSCRIBED", "not subscribed to book.l2 of AAPL");
        client.socket().sendBinary(ByteBuffer.wrap(new byte[]{1, 2, 3}), true).join();
        client.expectError("UNSUPPORTED_FRAME", "expected a text message");
        client.send(subscribe("book.l2", "AAPL"));
        assertEquals("snapshot", client.next().get("type").asString());
    }

    @Test
    void shouldBoundTheSubscriptionsOfAConnection()
    {
        final int symbols = HttpSettings.SUBSCRIPTIONS_MAX / 2;
        for (int i = 0; i < symbols; i++)
        {
            rig.events().instrument(100 + i, "S" + i, 1);
        }
        rig.publish();
        final StreamClient client = new StreamClient(rig)
            .send("{\"op\":\"subscribe\",\"channel\":\"book.l1\",\"symbols\":\"all\"}");
        for (int i = 0; i < symbols + 2; i++)
        {
            assertEquals("snapshot", client.next().get("type").asString());
        }
        client.send("{\"op\":\"subscribe\",\"channel\":\"trades\",\"symbols\":\"all\"}")
            .expectError("TOO_MANY_SUBSCRIPTIONS", "asks for " + (symbols + 2) + " more, of at most 10000");
    }

    @Test
    void shouldCloseOnAMessageThatIsTooLong()
    {
        final StreamClient client = new StreamClient(rig).send("x".repeat(StreamLimits.MESSAGE_LENGTH_MAX + 1));
        assertEquals(1009, client.closed().orTimeout(60, TimeUnit.SECONDS).join());
        assertEquals("LIVE", rig.json("/v1/status").get("state").asString());
    }

    @Test
    void shouldSayThatItCloses() throws IOException
    {
        final StreamClient client;
        try (ServedMarkets closing = another())
        {
            client = new StreamClient(closing);
        }
        client.expectError("CLOSING", "connect again");
        assertEquals(1001, client.closed().orTimeout(60, TimeUnit.SECONDS).join());
    }
}
