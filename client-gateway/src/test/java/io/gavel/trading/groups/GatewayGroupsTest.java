package io.gavel.trading.groups;

import io.gavel.client.NewOrder;
import io.gavel.client.transport.Gateways;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Side;
import io.gavel.tls.Certificates;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.fix.FixClient;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import quickfix.SessionID;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.gavel.trading.DialectClient.ok;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients connect to the gateway of the even participants, which reaches that of the odd ones over TLS. */
@Tag("slow")
@Timeout(180)
class GatewayGroupsTest
{
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    private static Path directory;
    private static TradedVenue venue;
    private static ClientGateway even;
    private static ClientGateway odd;
    private static Trader leftOut;

    @BeforeAll
    static void launch() throws IOException
    {
        venue = new TradedVenue();
        leftOut = nextWithRemainder(1);
        odd = launchOdd(settings ->
            settings.tls = Certificates.forJdk(Certificates.selfSigned(directory, "127.0.0.1")));
        even = launchEven("http://127.0.0.1:" + closedPort() + " " + odd.url(), settings ->
        {
            settings.groupsTrust = Gateways.trusting(directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME));
            settings.fix = new FixAcceptor.Settings();
            settings.fix.directory = directory.resolve("fix");
        });
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(even, odd, venue);
    }

    private static ClientGateway launchOdd(final Consumer<ClientGateway.Settings> changes)
    {
        return venue.launch(
            changes.andThen(settings -> settings.serves = ParticipantSet.parse("1/2,-" + leftOut.participantId())));
    }

    private static ClientGateway launchEven(final String oddAddresses, final Consumer<ClientGateway.Settings> changes)
        throws IOException
    {
        final Path file = Files.writeString(
            Files.createTempFile(directory, "groups", ""), "1/2,-" + leftOut.participantId() + " " + oddAddresses);
        return venue.launch(changes.andThen(settings ->
        {
            settings.serves = ParticipantSet.parse("0/2");
            settings.groups = file;
        }));
    }

    private static int closedPort() throws IOException
    {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            return socket.getLocalPort();
        }
    }

    private static Trader nextWithRemainder(final int remainder)
    {
        return Stream.generate(venue::trader).filter(each -> each.participantId() % 2 == remainder).findFirst()
            .orElseThrow();
    }

    /** A client of the even gateway, once both gateways have heard of its key. */
    private static DialectClient client(final int remainder)
    {
        final Trader trader = nextWithRemainder(remainder);
        awaitKey(trader.keyId());
        return new DialectClient(even.url(), trader);
    }

    private static void awaitKey(final String keyId)
    {
        Stream.of(even, odd)
            .forEach(each -> await().atMost(LONG).until(() -> each.service().keys().find(keyId) != null));
    }

    private static String order(final String side, final String price, final String clOrdId)
    {
        return "{'symbol':'AAPL','side':'%s','ordType':'LIMIT','orderQty':'3','price':'%s','clOrdId':'%s'}"
            .formatted(side, price, clOrdId);
    }

    @Test
    void shouldLetTradersOfTwoGroupsTradeAtOneAddressInEveryDialect()
    {
        final DialectClient buyer = client(1);
        final DialectClient seller = client(0);

        ok(buyer.v1("POST", "/v1/order", order("BUY", "100", "b")));
        ok(seller.v1("POST", "/v1/order", order("SELL", "100", "s")));

        assertEquals("FILLED", ok(seller.v1("GET", "/v1/order?clOrdId=s", "")).path("ordStatus").asString());
        assertEquals("FILLED", ok(buyer.v1("GET", "/v1/order?clOrdId=%62", "")).path("ordStatus").asString());
        assertEquals("FILLED", ok(buyer.binance("GET", "order", "symbol=AAPLUSD&origClientOrderId=b"))
            .path("status").asString());
        assertEquals("10003", ok(buyer.alpaca("GET", "positions/AAPL", "")).path("qty").asString());
        ok(buyer.binance("POST", "order", "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=2"));
        ok(buyer.alpaca("POST", "orders",
            "{'symbol':'AAPL','side':'buy','type':'limit','qty':'1','limit_price':'2','time_in_force':'gtc'}"));
        assertEquals(2, ok(buyer.alpaca("GET", "orders", "")).size());
        assertEquals("UNKNOWN_ORDER", buyer.v1("GET", "/v1/order?clOrdId=s", "").text("code"));
        assertEquals(413, buyer.v1("POST", "/v1/order", " ".repeat(9_000)).status());
    }

    @Test
    void shouldPassOnEachDialectsOwnRefusalAndTakeANewKeyAtOnce() throws Exception
    {
        final DialectClient client = client(1);
        final Trader trader = client.trader();
        final DialectClient forger = new DialectClient(
            even.url(), new Trader(trader.participantId(), trader.accountId(), trader.keyId(), "guess", null));
        DialectClient.assertRefused(401, 40110000, forger.alpaca("GET", "account", ""));

        final JsonNode key = ok(client.v1("POST", "/v1/keys", "{'rights':'READ'}"));

        final DialectClient reader = new DialectClient(even.url(), new Trader(
            trader.participantId(), trader.accountId(), key.path("keyId").asString(), key.path("secret").asString(),
            null));
        ok(reader.v1("GET", "/v1/orders", ""));
        DialectClient.assertRefused(401, -2015, reader.binance("DELETE", "openOrders", "symbol=AAPLUSD"));
        final String body = order("BUY", "1", "asked").replace('\'', '"');
        final long timeUs = SigningClient.nowUs();
        assertEquals(200, HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create(even.url() + "/v1/order"))
            .version(HttpClient.Version.HTTP_1_1).expectContinue(true).POST(HttpRequest.BodyPublishers.ofString(body))
            .headers("Gavel-Key", trader.keyId(), "Gavel-Time", Long.toString(timeUs), "Gavel-Signature",
                new SigningClient("", "", trader.secret()).sign("POST", "/v1/order", timeUs, body)).build(),
            HttpResponse.BodyHandlers.ofString()).statusCode());
    }

    @Test
    void shouldRefuseASecretThatHasReachedTheFirstGatewayWithoutTls() throws Exception
    {
        final Trader trader = client(1).trader();
        final HttpClient first = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .sslContext(Gateways.trusting(directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME))).build();

        for (final String protocol : List.of("http", "https"))
        {
            final String answer = first.send(HttpRequest.newBuilder(URI.create(odd.url() + "/v2/account")).headers(
                "Gavel-Forwarded", TradedVenue.MASTER_KEY.gatewayTokens().get(0), "X-Forwarded-For", "192.0.2.7",
                "X-Forwarded-Proto", protocol, "APCA-API-KEY-ID", trader.keyId(), "APCA-API-SECRET-KEY",
                trader.secret()).build(), HttpResponse.BodyHandlers.ofString()).body();
            assertEquals("http".equals(protocol), answer.contains("TLS_REQUIRED"), answer);
        }
    }

    // 127.0.0.2 is an address of Linux's alone.
    @EnabledOnOs(OS.LINUX)
    @Test
    void shouldCheckSignatureAndAddressOfTheClientItself() throws Exception
    {
        final Trader trader = client(1).trader();
        final NewKey bound = venue.add(NewKey.hmac(
            TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(), KeyRights.READ, null, List.of("192.0.2.7")));
        awaitKey(bound.key().keyId());
        final SigningClient signer = new SigningClient(even.url(), bound.key().keyId(), bound.secret());
        final long timeUs = SigningClient.nowUs();

        final String answer = raw("GET /v1/accounts HTTP/1.1\nHost: x\nConnection: close\n" +
            "X-Forwarded-For: 192.0.2.7\nGavel-Key: " + bound.key().keyId() + "\nGavel-Time: " + timeUs +
            "\nGavel-Signature: " + signer.sign("GET", "/v1/accounts", timeUs, "") + "\n\n");

        assertTrue(answer.contains("may not be used from 127.0.0.2"), answer);
        assertEquals("WRONG_SIGNATURE",
            new SigningClient(even.url(), trader.keyId(), "guess").send("GET", "/v1/accounts", "").text("code"));
        assertTrue(raw("GET /v1/accounts HTTP/1.1\nHost: x\nConnection: close\nGavel-Forwarded: 1\n\n")
            .contains("UNTRUSTED_GATEWAY"));
    }

    private static String raw(final String request) throws IOException
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), URI.create(even.url()).getPort(),
            InetAddress.getByName("127.0.0.2"), 0))
        {
            socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldStreamInEveryDialect() throws Exception
    {
        final DialectClient client = client(1);
        final Trader trader = client.trader();
        final Follower own = follow(client, "");
        own.next("logon");
        final Follower alpaca = new Follower(even.url(), "/stream");
        alpaca.send("{'action':'auth','key':'" + trader.keyId() + "','secret':'" + trader.secret() + "'}");
        alpaca.send("{'action':'listen','data':{'streams':['trade_updates']}}");
        alpaca.next("authorized");
        alpaca.next("listening");
        final Follower binance = new Follower(even.url(), "/ws-api/v3");
        final String signed = "apiKey=" + trader.keyId() + "&timestamp=" + SigningClient.nowUs();
        binance.send("{'id':1,'method':'userDataStream.subscribe.signature','params':{'apiKey':'" + trader.keyId() +
            "','timestamp':" + signed.replaceFirst(".*=", "") + ",'signature':'" + client.sign(signed) + "'}}");
        binance.next("subscriptionId");

        trader.sdk().placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "3").account(trader.accountId()).clOrdId("seen"));

        for (final Follower each : List.of(own, alpaca, binance))
        {
            each.next("\"seen\"");
        }
        odd.dropStreams();
        assertEquals(1013, own.closed.get(60, TimeUnit.SECONDS));
    }

    /** The gateway in between must neither answer pings for a dead client, nor end a stream that has logged on. */
    @Test
    @Tag("long")
    void shouldCancelOnDisconnectOnceTheClientItselfIsSilent() throws Exception
    {
        final DialectClient client = client(1);
        ok(client.v1("POST", "/v1/order", order("BUY", "1", "a")));
        final Follower stream = follow(client, ",'cancelOnDisconnectMs':5000");
        await().during(Duration.ofSeconds(12)).atMost(LONG)
            .until(() -> client.v1("GET", "/v1/order?clOrdId=a", "").text("ordStatus"), "NEW"::equals);

        stream.isDeaf = true;

        await().atMost(Duration.ofSeconds(30))
            .until(() -> client.v1("GET", "/v1/order?clOrdId=a", "").text("cancelReason"), "DEAD_MAN"::equals);
        assertFalse(stream.closed.isDone());
    }

    @Test
    void shouldNeverDenyTheOrdersOfWhomItDoesNotRecord() throws Exception
    {
        awaitKey(leftOut.keyId());
        leftOut.sdk()
            .placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1").account(leftOut.accountId()).clOrdId("x")).join();
        final DialectClient client = new DialectClient(even.url(), leftOut);

        for (final Answer answer : List.of(client.v1("GET", "/v1/order?clOrdId=x", ""),
            client.v1("POST", "/v1/order", order("BUY", "1", "y")), client.binance("GET", "openOrders", ""),
            client.alpaca("GET", "orders", "")))
        {
            assertTrue(421 == answer.status() && answer.body().toString().contains("is not served"), answer::toString);
        }
        follow(client, "").next("NOT_SERVED");
        assertEquals("NOT_SERVED", client.v1("GET", "/v1/health", "").text("groupsProblem"));
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = "OUT";
        session.participantId = leftOut.participantId();
        new SessionRegistry(directory.resolve("fix")).put(session);
        try (FixClient fix = new FixClient(
            new Socket("127.0.0.1", even.fixPort()), new SessionID("FIX.4.4", "OUT", "GAVEL"), any -> {}))
        {
            fix.logOn(30, "553=" + leftOut.keyId(), "554=" + leftOut.secret());
            assertTrue(fix.await(LONG, wire -> "5".equals(wire.type())).orElseThrow().text().contains("is not served"));
        }
    }

    @Test
    void shouldGoOnAtAGroupsOtherGatewayAndSayWhenThereIsNone() throws Exception
    {
        final Trader trader = client(1).trader();
        try (ClientGateway first = launchOdd(any -> {});
            ClientGateway second = launchOdd(any -> {});
            ClientGateway front = launchEven(first.url() + " " + second.url(), any -> {}))
        {
            final DialectClient client = new DialectClient(front.url(), trader);
            ok(client.v1("POST", "/v1/order", order("BUY", "1", "kept")));
            final Group group =
                new Group(ParticipantSet.ALL, List.of(URI.create(first.url()), URI.create(second.url())));
            final boolean usesFirst = first.url().equals(group.addressesFor(trader.participantId()).get(0).toString());

            (usesFirst ? first : second).close();
            await().atMost(LONG)
                .until(() -> client.v1("GET", "/v1/order?clOrdId=kept", "").text("ordStatus"), "NEW"::equals);
            follow(client, "").next("logon");
            (usesFirst ? second : first).close();

            await().atMost(LONG).until(() -> client.v1("GET", "/v1/orders", "").text("code"), "NOT_READY"::equals);
            assertEquals(-1001, client.binance("GET", "account", "").body().path("code").asInt());
            assertEquals(1013, follow(client, "").closed.get(60, TimeUnit.SECONDS));
        }
    }

    @Test
    void shouldForwardNoSecretOverAnOpenNetwork()
    {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> launchEven("http://192.0.2.1:1", any -> {}))
            .getMessage().contains("--plain-networks"));
    }

    private static Follower follow(final DialectClient client, final String options)
    {
        final Follower stream = new Follower(client.url(), "/v1/private");
        final long timeUs = SigningClient.nowUs();
        stream.send("{'op':'logon','key':'" + client.trader().keyId() + "','time':'" + timeUs + "','signature':'" +
            new SigningClient("", "", client.trader().secret()).sign("GET", "/v1/private", timeUs, "") + "'" + options +
            "}");
        return stream;
    }

    private static final class Follower implements WebSocket.Listener
    {
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Integer> closed = new CompletableFuture<>();
        private final StringBuilder parts = new StringBuilder();
        private final WebSocket socket;
        private volatile boolean isDeaf;

        Follower(final String url, final String path)
        {
            socket = HttpClient.newHttpClient().newWebSocketBuilder()
                .buildAsync(URI.create(url.replace("http", "ws") + path), this).join();
        }

        void send(final String message)
        {
            socket.sendText(message.replace('\'', '"'), true).join();
        }

        /** Skips messages until one has a text. */
        void next(final String text) throws InterruptedException
        {
            final StringBuilder skipped = new StringBuilder();
            while (skipped.indexOf(text) < 0)
            {
                final String message = messages.poll(60, TimeUnit.SECONDS);
                assertTrue(message != null, () -> "expected " + text + " in " + skipped + ", closed: " + closed);
                skipped.append(message);
            }
        }

        @Override
        public CompletionStage<?> onText(final WebSocket from, final CharSequence text, final boolean isLast)
        {
            parts.append(text);
            if (isLast)
            {
                messages.add(parts.toString());
                parts.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onBinary(final WebSocket from, final ByteBuffer bytes, final boolean isLast)
        {
            return onText(from, StandardCharsets.UTF_8.decode(bytes), isLast);
        }

        @Override
        public CompletionStage<?> onPing(final WebSocket from, final ByteBuffer message)
        {
            // Without a request it reads no more, and so answers no further ping.
            if (!isDeaf)
            {
                from.request(1);
            }
            return null;
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket from, final int status, final String reason)
        {
            closed.complete(status);
            return null;
        }
    }
}
