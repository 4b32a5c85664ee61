package io.gavel.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.HttpSettings;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What clients may take of a gateway. */
@Timeout(120)
class HttpServerTest
{
    private final Republisher republisher = new Republisher();
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private HttpServer serve(final int connections, final int requests, final long staleMs) throws IOException
    {
        return new HttpServer(new HttpSettings("127.0.0.1", 0, null, false, staleMs,
            new HttpSettings.Limits(connections, requests, 0, 0, 0)), republisher, new FeedCounters());
    }

    private CompletableFuture<HttpResponse<String>> get(final HttpServer server, final String path)
    {
        return client.sendAsync(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + server.port() + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void assertRefused(final int status, final String code, final HttpResponse<String> response)
    {
        assertEquals(status, response.statusCode(), response.body());
        assertEquals(code, GatewayRig.parse(response.body()).get("code").asString());
        assertTrue(response.headers().firstValueAsLong("retry-after").orElseThrow() > 0);
    }

    @Test
    void shouldRefuseRequestsThatAreTooMany() throws IOException
    {
        try (HttpServer server = serve(0, 1, 0))
        {
            HttpResponse<String> response = get(server, "/v1/openapi.json").join();
            assertEquals(200, response.statusCode());
            for (int i = 0; i < 1_000 && 200 == response.statusCode(); i++)
            {
                response = get(server, "/v1/openapi.json").join();
            }
            assertRefused(429, "TOO_MANY_REQUESTS", response);
        }
    }

    @Test
    void shouldCountTheRequestsOfAUserApart(@TempDir final Path directory) throws IOException
    {
        final Path users = Files.writeString(directory.resolve("users"), "ann " + GatewayRig.TOKEN_HASH);
        try (HttpServer server = new HttpServer(new HttpSettings("127.0.0.1", 0, null, false, 0,
            new HttpSettings.Limits(0, 0, 1, 0, 0)), republisher, new FeedCounters(),
            new AlertAccess(Users.read(users), null)))
        {
            final HttpRequest ofAnn = HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.port() + "/v1/openapi.json"))
                .header("Authorization", "Bearer " + GatewayRig.TOKEN).build();
            HttpResponse<String> response;
            int sent = 0;
            do
            {
                response = client.sendAsync(ofAnn, HttpResponse.BodyHandlers.ofString()).join();
            }
            while (200 == response.statusCode() && ++sent < 1_000);
            assertRefused(429, "TOO_MANY_REQUESTS", response);
            assertEquals(200, get(server, "/v1/openapi.json").join().statusCode());
        }
    }

    @Test
    void shouldRefuseConnectionsThatAreTooMany() throws IOException
    {
        try (HttpServer server = serve(1, 0, 0))
        {
            try (Socket first = new Socket("127.0.0.1", server.port()))
            {
                // Two threads count connections. Only an answer shows that this one was counted first.
                first.getOutputStream().write(
                    "GET /v1/openapi.json HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                assertEquals('H', first.getInputStream().read());
                assertRefused(429, "TOO_MANY_CONNECTIONS", get(server, "/v1/openapi.json").join());
            }
            HttpResponse<String> response;
            do
            {
                response = get(server, "/v1/openapi.json").join();
            }
            while (429 == response.statusCode());
            assertEquals(200, response.statusCode());
        }
    }

    @Test
    void shouldCountClientsApartAndForgetTheOldest() throws IOException
    {
        final ClientLimits limits = new ClientLimits(new HttpSettings.Limits(0, 1, 0, 0, 0));
        assertThrows(ApiException.class, () ->
        {
            for (int i = 0; i < 1_000; i++)
            {
                limits.request("first");
            }
        });
        for (int i = 0; i < ClientLimits.CLIENTS_MAX; i++)
        {
            limits.request("client " + i);
        }
        limits.request("first");
        assertEquals(1, limits.refused());
    }

    @Test
    void shouldTakeAnIpv6NetworkForOneClient() throws IOException
    {
        final String client = ClientLimits.client(InetAddress.getByName("2001:db8:1:2::1"));
        assertEquals(client, ClientLimits.client(InetAddress.getByName("2001:db8:1:2:ffff::9")));
        assertNotEquals(client, ClientLimits.client(InetAddress.getByName("2001:db8:1:3::1")));
        assertEquals("10.0.0.1", ClientLimits.client(InetAddress.getByName("10.0.0.1")));
    }

    @Test
    void shouldCompressTheStreamForThoseWhoAskForIt() throws IOException
    {
        try (HttpServer server = serve(0, 0, 0))
        {
            assertEquals("{\"type\":\"feed\"", firstMessage(server, "/v1/stream?compress=true", 0xC1).substring(0, 14));
            assertEquals("{\"type\":\"feed\"", firstMessage(server, "/v1/stream", 0x81).substring(0, 14));
        }
    }

    /** Of a client that offers compression, as each browser does. */
    private String firstMessage(final HttpServer server, final String path, final int firstByte) throws IOException
    {
        try (Socket socket = new Socket("127.0.0.1", server.port()))
        {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\n" +
                "Upgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n" +
                "Sec-WebSocket-Extensions: permessage-deflate\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            final DataInputStream in = new DataInputStream(socket.getInputStream());
            while (0 == in.available())
            {
                republisher.doWork();
            }
            final StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0)
            {
                head.append((char)in.read());
            }
            while (0 == in.available())
            {
                republisher.doWork();
            }
            assertEquals(0xC1 == firstByte, head.toString().contains("permessage-deflate"), head.toString());
            assertEquals(firstByte, in.read());
            final byte[] payload = in.readNBytes(in.read());
            return new String(0xC1 == firstByte ? new InflaterInputStream(new SequenceInputStream(
                new ByteArrayInputStream(payload), new ByteArrayInputStream(new byte[]{0, 0, -1, -1, 1, 0, 0, -1, -1})),
                new Inflater(true)).readAllBytes() : payload, StandardCharsets.UTF_8);
        }
    }

    @Test
    void shouldAnswerNothingFromBooksThatAreTooOld() throws IOException
    {
        try (HttpServer server = serve(0, 0, 0))
        {
            final CompletableFuture<HttpResponse<String>> quote = get(server, "/v1/quotes/AAPL");
            final CompletableFuture<HttpResponse<String>> status = get(server, "/v1/status");
            while (!quote.isDone() || !status.isDone())
            {
                republisher.doWork();
                Thread.onSpinWait();
            }
            assertRefused(503, "STALE", quote.join());
            assertEquals(200, status.join().statusCode());
        }
    }
}
