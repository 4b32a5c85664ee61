package io.gavel.trading.http;

import io.gavel.http.ApiException;
import io.javalin.Javalin;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class MarketDataProxyTest
{
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final BlockingQueue<Session> sessions = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> upstreamHeard = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> clientHeard = new LinkedBlockingQueue<>();
    private final AtomicLong binaryBytes = new AtomicLong();
    private Javalin upstream;
    private Javalin gateway;

    @BeforeEach
    void start()
    {
        upstream = Javalin.create(config ->
        {
            config.jetty.modifyHttpConfiguration(http -> http.setRequestHeaderSize(WebServer.HEADERS_BYTES_MAX));
            config.routes.post("/*", context -> context.status(201).result(String.join(
                " ", context.path(), context.queryString(), context.header("Authorization"), context.body())));
            config.routes.ws("/v1/stream", socket ->
            {
                socket.onConnect(context -> sessions.add(context.session));
                socket.onMessage(context -> upstreamHeard.add(context.queryString() + " " + context.message()));
                socket.onClose(context -> upstreamHeard.add(context.status() + " " + context.reason()));
            });
        }).start("127.0.0.1", 0);
        final MarketDataProxy proxy = new MarketDataProxy(
            URI.create("http://127.0.0.1:" + upstream.port()), "/own"::equals, request ->
            {
                if ("flood".equals(request.getHttpURI().getQuery()))
                {
                    throw new ApiException(429, "TOO_MANY_REQUESTS", "send fewer");
                }
            });
        gateway = Javalin.create(config ->
        {
            config.jetty.modifyHttpConfiguration(http -> http.setRequestHeaderSize(WebServer.HEADERS_BYTES_MAX));
            config.jetty.modifyServer(server -> server.setHandler(proxy));
            config.routes.post("/own", context -> context.result("mine"));
        }).start("127.0.0.1", 0);
    }

    @AfterEach
    void stop()
    {
        gateway.stop();
        upstream.stop();
    }

    @Test
    void shouldForwardWhatIsAdmittedAndNotItsOwnUnchanged() throws IOException
    {
        assertAnswer("POST /v1/BTC%2FUSD?a=%26+b", 201, "/v1/BTC%2FUSD a=%26+b Bearer t {}", MarketDataProxy.TRADING);
        assertAnswer("POST /own", 200, "mine");
        assertAnswer("POST /v1/alerts?flood", 429, "TOO_MANY_REQUESTS");
        assertAnswer("POST /v1/alerts?a=%zz", 400, "MALFORMED_REQUEST");
    }

    @Test
    void shouldForwardHeadersAsLongAsTheGatewayTakes() throws IOException, InterruptedException
    {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + "/v1/a"))
            .header("Cookie", "a=" + "x".repeat(12_000)).POST(HttpRequest.BodyPublishers.noBody()).build();

        assertEquals(201, HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
    }

    @Test
    void shouldReachNoOtherHost() throws IOException
    {
        assertAnswer("POST http://127.0.0.1:1/a?b", 201, "/a b");
        assertAnswer("POST /@127.0.0.1:1/a?b", 201, "/@127.0.0.1:1/a b");
        assertAnswer("CONNECT 127.0.0.1:1", 400);
    }

    @Test
    void shouldSaySoWhileTheMarketDataGatewayIsAway() throws IOException
    {
        upstream.stop();

        assertAnswer("POST /v1/alerts", 502, ApiException.PROBLEM_TYPE, "Retry-After: 1", "NO_MARKET_DATA");
        assertAnswer("POST /own", 200, "mine");
        final Throwable refusal = assertThrows(CompletionException.class, () -> connect(1)).getCause();
        assertEquals(502, ((WebSocketHandshakeException)refusal).getResponse().statusCode());
    }

    @Test
    void shouldRelaySubProtocolMessagesPingsAndCloseCodes() throws InterruptedException
    {
        final WebSocket socket = connect(Long.MAX_VALUE);
        final Session session = sessions.take();
        assertEquals("gavel.sbe.v1", socket.getSubprotocol());

        socket.sendText("sub", false).join().sendText("scribe", true).join();
        assertEquals("alerts=true subscribe", upstreamHeard.take());
        session.sendPing(ByteBuffer.allocate(0), Callback.NOOP);
        assertEquals("ping", clientHeard.take());
        session.sendText("book", Callback.NOOP);
        assertEquals("book", clientHeard.take());
        session.close(1008, "too slow", Callback.NOOP);
        assertEquals("1008 too slow", clientHeard.take());
    }

    @Test
    void shouldCloseOneSideWhenTheOtherGoes() throws InterruptedException
    {
        connect(1).sendClose(4000, "enough");
        assertEquals("4000 enough", upstreamHeard.take());

        connect(1).abort();
        assertEquals("1001 the other side is gone", upstreamHeard.take());
    }

    @Test
    void shouldHoldBackTheSenderWhileAClientDoesNotRead() throws InterruptedException
    {
        final int messageBytes = 1 << 20;
        final WebSocket socket = connect(0);
        final Session session = sessions.take();
        long sentBytes = 0;
        for (boolean isWritten = true; isWritten; sentBytes += messageBytes)
        {
            assertTrue(sentBytes < 128L * messageBytes, "more was taken than the sockets' buffers hold");
            final CompletableFuture<Boolean> written = new CompletableFuture<>();
            session.sendBinary(ByteBuffer.allocate(messageBytes),
                Callback.from(() -> written.complete(true), written::completeExceptionally));
            isWritten = written.completeOnTimeout(false, 1, SECONDS).join();
        }

        socket.request(Long.MAX_VALUE);

        await().atMost(60, SECONDS).until(binaryBytes::get, Long.valueOf(sentBytes)::equals);
    }

    private void assertAnswer(final String request, final int status, final String... parts) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", gateway.port()))
        {
            socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: 127.0.0.1:1\r\nAuthorization: Bearer t\r\n" +
                "Connection: close\r\nContent-Length: 2\r\n\r\n{}").getBytes(UTF_8));
            socket.shutdownOutput();
            final String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertTrue(answer.startsWith("HTTP/1.1 " + status), answer);
            for (final String part : parts)
            {
                assertTrue(answer.contains(part), answer);
            }
        }
    }

    private WebSocket connect(final long demand)
    {
        final WebSocket socket = HTTP.newWebSocketBuilder().subprotocols("gavel.sbe.v1")
            .buildAsync(URI.create("ws://127.0.0.1:" + gateway.port() + "/v1/stream?alerts=true"), new Client()).join();
        if (demand > 0)
        {
            socket.request(demand);
        }
        return socket;
    }

    private final class Client implements WebSocket.Listener
    {
        @Override
        public CompletionStage<?> onText(final WebSocket socket, final CharSequence text, final boolean isLast)
        {
            clientHeard.add(text.toString());
            return null;
        }

        @Override
        public CompletionStage<?> onBinary(final WebSocket socket, final ByteBuffer data, final boolean isLast)
        {
            binaryBytes.addAndGet(data.remaining());
            return null;
        }

        @Override
        public CompletionStage<?> onPing(final WebSocket socket, final ByteBuffer data)
        {
            clientHeard.add("ping");
            return null;
        }

        @Override
        public CompletionStage<?> onClose(final WebSocket socket, final int code, final String reason)
        {
            clientHeard.add(code + " " + reason);
            return null;
        }
    }
}
