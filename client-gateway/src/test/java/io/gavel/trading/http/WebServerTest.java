package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.tls.Certificates;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.Networks;
import io.gavel.trading.keys.NewKey;
import io.javalin.config.RoutesConfig;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Hostile clients are refused, and the others don't notice. */
@Timeout(120)
class WebServerTest
{
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int MORE_THAN_THREADS = 40;
    private static final String HANDSHAKE = "GET /socket HTTP/1.1\r\nHost: h\r\nConnection: Upgrade\r\n" +
        "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n";

    private final WebServer.Settings settings = new WebServer.Settings();
    private final List<Socket> sockets = new ArrayList<>();
    private final BlockingQueue<Peer> peers = new LinkedBlockingQueue<>();
    private final AtomicInteger largeAnswers = new AtomicInteger();
    private final CompletableFuture<Object> never = new CompletableFuture<>();
    private WebServer server;
    private Requests requests;

    private final class Mirror implements Dialect
    {
        Mirror(final Requests given)
        {
            requests = given;
        }

        @Override
        public boolean serves(final String path)
        {
            return true;
        }

        @Override
        public void addTo(final RoutesConfig routes)
        {
            final byte[] large = new byte[5 << 20];
            routes.get("/", context -> context.result(requests.address(context) + " " + context.req().isSecure()));
            routes.post("/", context -> context.result(requests.body(context)));
            routes.get("/large", context -> context.result(large).header("N", "" + largeAnswers.incrementAndGet()));
            routes.get("/waiting", context -> requests.answer(context, never));
            routes.post("/direct", context -> requests.answer(context, completedFuture("ordinary")));
            requests.webSocket(routes, "/socket", peer ->
            {
                peers.add(peer);
                return peer::send;
            });
        }

        @Override
        public Map<String, Function<Post, CompletableFuture<?>>> directPosts()
        {
            return Map.of("/direct", post -> post.body()[0] == '?' ? never : completedFuture("direct"));
        }
    }

    private void start() throws IOException
    {
        server = new WebServer(settings, id -> null, given -> List.of(new Mirror(given)));
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(sockets);
        CloseHelper.close(server);
    }

    private Socket send(final String text) throws IOException
    {
        final Socket socket = new Socket("127.0.0.1", URI.create(server.url()).getPort());
        sockets.add(socket);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    private String answer(final String request) throws IOException
    {
        try (Socket socket = send(request))
        {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private String get(final String headers) throws IOException
    {
        return answer("GET / HTTP/1.0\r\n" + headers + "\r\n");
    }

    private static void assertHas(final String part, final String answer)
    {
        assertTrue(answer.contains(part), answer);
    }

    @Test
    void shouldServeOthersBesideSlowSendersAndReaders() throws IOException
    {
        settings.idleTimeout = Duration.ofMinutes(5);
        start();
        for (int i = 0; i < MORE_THAN_THREADS; i++)
        {
            send("GET / HTTP/1.1\r\nHo");
            for (final String type : List.of("", "Content-Type: application/x-www-form-urlencoded\r\n",
                "Content-Type: text/plain\r\nExpect: 100-continue\r\n"))
            {
                send("POST / HTTP/1.1\r\nHost: h\r\n" + type + "Content-Length: 100\r\n\r\n{");
                send("POST /direct HTTP/1.1\r\nHost: h\r\n" + type + "Content-Length: 100\r\n\r\n{");
                send("POST / HTTP/1.1\r\nHost: h\r\n" + type + "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n");
            }
            send("GET /large HTTP/1.1\r\nHost: h\r\n\r\n");
        }
        Awaitility.await().atMost(LONG).until(() -> largeAnswers.get() == MORE_THAN_THREADS);
        assertHas("200 OK", get(""));
    }

    @Test
    void shouldNotRefuseWhatIsUnderWayWhenItStops() throws IOException
    {
        settings.patience = LONG;
        start();
        for (int i = 0; i < MORE_THAN_THREADS; i++)
        {
            send("GET /waiting HTTP/1.1\r\nHost: h\r\n\r\n");
        }
        Awaitility.await().atMost(LONG).until(() -> never.getNumberOfDependents() == MORE_THAN_THREADS);
        server.close();
        for (final Socket socket : sockets)
        {
            assertEquals("", new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void shouldAnswerWhatIsUnderWayAndThenCloseStreamsWhenItDrains() throws Exception
    {
        settings.patience = LONG;
        start();
        final int port = URI.create(server.url()).getPort();
        final Socket stream = send(HANDSHAKE);
        final Socket idle = send("");
        final Socket waiting = send("POST /direct HTTP/1.0\r\nContent-Length: 1\r\n\r\n?");
        peers.take();
        Awaitility.await().atMost(LONG).until(() -> never.getNumberOfDependents() == 1);

        final CompletableFuture<Void> drained = CompletableFuture.runAsync(() -> server.drain(LONG.multipliedBy(9)));
        Awaitility.await().atMost(LONG)
            .untilAsserted(() -> assertThrows(IOException.class, () -> new Socket("127.0.0.1", port).close()));
        idle.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        assertHas("has not taken the request", rest(idle));
        assertEquals(1, requests.webSockets());

        never.complete("late");
        drained.get();
        server.close();
        assertHas("\"late\"", rest(waiting));
        assertHas("\u0003\u00e9the gateway is closing", rest(stream));
    }

    @Test
    void shouldDrainNoLongerThanItsTime() throws Exception
    {
        settings.patience = LONG.multipliedBy(9);
        start();
        final Socket stream = send(HANDSHAKE);
        send("GET /waiting HTTP/1.0\r\n\r\n");
        peers.take();
        Awaitility.await().atMost(LONG).until(() -> never.getNumberOfDependents() == 1);

        server.drain(Duration.ofMillis(50));
        server.close();

        assertHas("the gateway is closing", rest(stream));
    }

    private static String rest(final Socket socket) throws IOException
    {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void shouldLetNoHeaderChangeTheMethodThatWasSigned() throws IOException
    {
        start();

        for (final String answer : List.of(get("X-HTTP-Method-Override: POST\r\n"),
            answer("POST /direct HTTP/1.0\r\nx-http-method-override: POST\r\nContent-Length: 1\r\n\r\n!")))
        {
            List.of(" 400 ", "X-HTTP-Method-Override").forEach(part -> assertHas(part, answer));
        }
    }

    @Test
    void shouldAnswerAPlainPostDirectlyAndRefuseItAsAnyOther() throws IOException
    {
        start();
        final String rest = " HTTP/1.0\r\nContent-Length: 1\r\n\r\n";

        final String direct = answer("POST /direct" + rest + "!");
        List.of("200 OK", "Type: application/json", "no-store", "\"direct\"").forEach(part -> assertHas(part, direct));
        assertHas("\"ordinary\"", answer("POST /direct?a=b" + rest + "!"));
        assertHas("METHOD_NOT_ALLOWED", answer("PUT /direct" + rest + "!"));
    }

    @Test
    void shouldAnswerALatePlainPostAsAnyOther() throws IOException
    {
        settings.idleTimeout = Duration.ofMillis(500);
        settings.patience = Duration.ofMillis(700);
        start();
        final String late = answer("POST /direct HTTP/1.0\r\nContent-Length: 1\r\n\r\n?");
        List.of(" 504 ", "problem+json", "no-store", "NO_ANSWER_YET").forEach(part -> assertHas(part, late));
    }

    @Test
    void shouldCloseAConnectionThatTrickles() throws IOException
    {
        settings.idleTimeout = Duration.ofSeconds(1);
        settings.patience = Duration.ofMillis(1);
        start();
        final Socket loris = send("GET / HTTP/1.1\r\nHost: ");
        Awaitility.await().atMost(LONG)
            .untilAsserted(() -> assertThrows(IOException.class, () -> loris.getOutputStream().write('h')));
    }

    @Test
    void shouldKeepAnIdleConnectionOfATrustedProxy() throws IOException
    {
        settings.idleTimeout = Duration.ofMillis(200);
        settings.patience = Duration.ofMillis(1);
        settings.trustedProxies = new Networks(List.of("127.0.0.1"));
        start();
        final Socket proxy = send("");

        // Stalled connections are looked for once a second.
        proxy.setSoTimeout(2_500);
        assertThrows(SocketTimeoutException.class, () -> proxy.getInputStream().read());
    }

    @Test
    void shouldRefuseWhatIsHugeOrBrokenWithAProblemDocument() throws IOException
    {
        start();
        final String post = "POST / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n";
        assertHas("\"status\":431", get("X: " + "x".repeat(17_000) + "\r\n"));
        assertHas("\"status\":400", answer("\0\1\2 garbage\r\n\r\n"));
        assertHas("\"status\":400", answer(post + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"));
        assertHas("\"status\":413", answer(post + "Content-Length: 9999999999\r\n\r\n" + "x".repeat(17_000)));
        assertHas("\"status\":413", answer(post + "Transfer-Encoding: chunked\r\n\r\nfffff\r\n" + "x".repeat(17_000)));
    }

    @Test
    void shouldRefuseADirectPostWhoseBodyBreaksOff() throws IOException
    {
        start();
        try (Socket socket = new Socket("127.0.0.1", URI.create(server.url()).getPort()))
        {
            socket.getOutputStream().write(
                "POST /direct HTTP/1.1\r\nHost: h\r\nContent-Length: 80\r\n\r\n{}".getBytes(US_ASCII));
            socket.shutdownOutput();

            assertHas("HTTP/1.1 400", new String(socket.getInputStream().readAllBytes(), US_ASCII));
        }
    }

    @Test
    void shouldLimitAFloodByTheAddressThatATrustedProxyTells() throws IOException
    {
        settings.requestsPerSecond = 1;
        settings.trustedProxies = new Networks(List.of("127.0.0.1"));
        start();
        final AtomicInteger forged = new AtomicInteger();
        assertHas("Retry-After: ", Awaitility.await().atMost(LONG).pollInterval(Duration.ofMillis(1)).until(
            () -> get("X-Forwarded-For: 198.51.100." + forged.incrementAndGet() + ", 192.0.2.1\r\n"),
            answer -> answer.contains(" 429 ")));
        assertHas("/192.0.2.2 true", get("X-Forwarded-For: 192.0.2.2\r\nX-Forwarded-Proto: https\r\n"));
    }

    @Test
    void shouldTakeTheClientsAddressFromAProxyThatAddsItsPort() throws IOException
    {
        settings.trustedProxies = new Networks(List.of("127.0.0.1"));
        start();
        assertHas("/192.0.2.2 ", get("X-Forwarded-For: 192.0.2.2:50123\r\n"));
        assertHas("/2001:db8:0:0:0:0:0:1 ", get("X-Forwarded-For: [2001:db8::1]:443\r\n"));
        assertHas(" 400 ", get("X-Forwarded-For: somebody:80\r\n"));
    }

    @Test
    void shouldLimitTheConnectionsOfAClientBehindATrustedProxy() throws Exception
    {
        settings.connections = 1;
        settings.trustedProxies = new Networks(List.of("127.0.0.1"));
        start();
        final String client = "X-Forwarded-For: 192.0.2.1\r\n";
        final Socket first = send(HANDSHAKE.replaceFirst("\r\n", "\r\n" + client));
        peers.take();
        assertHas("TOO_MANY_CONNECTIONS", get(client));
        assertHas("/192.0.2.2 ", get("X-Forwarded-For: 192.0.2.2\r\n"));
        first.close();
        Awaitility.await().atMost(LONG).untilAsserted(() -> assertHas("/192.0.2.1 ", get(client)));
    }

    @Test
    void shouldLimitTheConnectionsOfAnAddressAndNotBelieveItsHeaders() throws Exception
    {
        settings.connections = 1;
        start();
        final Socket first = send(HANDSHAKE);
        peers.take();
        assertEquals(-1, send("").getInputStream().read());
        first.close();
        Awaitility.await().atMost(LONG).ignoreExceptions().untilAsserted(
            () -> assertHas("/127.0.0.1 false", get("X-Forwarded-For: 192.0.2.2\r\nX-Forwarded-Proto: https\r\n")));
    }

    @Test
    void shouldDropAWebSocketThatDoesNotRead() throws Exception
    {
        start();
        send(HANDSHAKE);
        final Peer peer = peers.take();
        for (int i = 0; i < 1_000; i++)
        {
            peer.sendBinary(new byte[50_000]);
        }
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> requests.webSockets() == 0);
    }

    @Test
    void shouldBoundWhatWaitsForAllWebSocketsTogether() throws Exception
    {
        start();
        final byte[] message = new byte[50_000];
        for (int i = 0; i < 50; i++)
        {
            send(HANDSHAKE);
            final Peer peer = peers.take();
            while (peer.isReady())
            {
                peer.sendBinary(message);
            }
            // Less than one alone may have.
            for (int more = 0; more < 38; more++)
            {
                peer.sendBinary(message);
            }
        }
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> requests.webSockets() < 50);
        assertHas("200 OK", get(""));
    }

    @Test
    @Tag("slow")
    void shouldServeTls(@TempDir final Path directory) throws Exception
    {
        settings.tls = Certificates.forJdk(Certificates.selfSigned(directory, "127.0.0.1"));
        start();
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(directory.resolve("self-signed.p12").toFile(), "gateway".toCharArray()));
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);

        assertEquals("/127.0.0.1 true", HttpClient.newBuilder().sslContext(tls).build().send(
            HttpRequest.newBuilder(URI.create(server.url())).build(), HttpResponse.BodyHandlers.ofString()).body());
        assertFalse(get("").contains("200 OK"));
    }

    @Test
    void shouldRememberASignatureUntilItEndsAndTakeNoneFromBeforeTheStart() throws IOException
    {
        final Replays replays = new Replays();
        assertTrue(replays.isFirst("a", new byte[1], 10_999, 1_000));
        assertTrue(replays.isFirst("b", new byte[1], 10_999, 1_000));
        assertFalse(replays.isFirst("a", new byte[1], 10_999, 11_000));
        assertTrue(replays.isFirst("a", new byte[1], 10_999, 12_000));

        final long beforeMs = System.currentTimeMillis() - 1;
        start();
        assertEquals("NOT_READY",
            assertThrows(ApiException.class, () -> requests.once(null, new byte[1], beforeMs, 5_000)).code());
    }

    @Test
    void shouldTakeSignaturesAfterTheClockOfItsStartWasSetBack() throws IOException
    {
        final MasterKey master = new MasterKey("m".repeat(32));
        final Key key = new Key(NewKey.hmac(master.sealingKey(), 7, KeyRights.TRADE, null, List.of()).key(), master);
        final long beforeMs = System.currentTimeMillis() - 1_000;
        settings.clock = Clock.offset(Clock.systemUTC(), Duration.ofHours(8));
        start();
        settings.clock = Clock.systemUTC();

        requests.once(key, new byte[1], System.currentTimeMillis() + 1_000, 5_000);
        assertThrows(ApiException.class, () -> requests.once(key, new byte[2], beforeMs, 5_000));
    }
}
