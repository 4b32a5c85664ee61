package io.gavel.gateway.alerts;

import com.sun.net.httpserver.HttpServer;
import io.gavel.http.ApiException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 2, unit = TimeUnit.MINUTES)
class WebhooksTest
{
    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException
    {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange ->
        {
            received.add(exchange.getRequestURI() + " " +
                exchange.getRequestHeaders().getFirst(Webhooks.TRIGGER_ID_HEADER) + " " +
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().startsWith("/moved") ? 307 : 204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop()
    {
        server.stop(0);
    }

    private void post(final String allowed, final String url)
    {
        try (Webhooks webhooks = new Webhooks(allowed))
        {
            webhooks.post(url, 7, "{}").join();
        }
    }

    private String url(final String host)
    {
        return "http://" + host + ":" + server.getAddress().getPort() + "/hook?a=b";
    }

    @Test
    void shouldPostWhereTheOperatorAllowsTheAddress()
    {
        post("127.0.0.0/8", url("127.0.0.1"));
        assertEquals(List.of("/hook?a=b 7 {}"), received);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "2130706433", "[::1]", "[::ffff:127.0.0.1]"})
    void shouldNotPostToTheVenuesOwnNetwork(final String host)
    {
        final CompletionException refused = assertThrows(
            CompletionException.class, () -> post("10.1.0.0/16", url(host)));
        assertTrue(refused.toString().contains("is in the venue's own network"), refused::toString);
        assertEquals(List.of(), received);
    }

    @Test
    void shouldNotFollowARedirect()
    {
        final CompletionException refused = assertThrows(CompletionException.class,
            () -> post("127.0.0.0/8", url("127.0.0.1").replace("/hook", "/moved")));
        assertTrue(refused.toString().contains("answered 307"), refused::toString);
        assertEquals(1, received.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "ftp://example.com", "http://user@example.com", "http://example.com:0",
        "a b"})
    void shouldRefuseWhatIsNoAddress(final String url)
    {
        assertThrows(ApiException.class, () -> Webhooks.check(url));
    }
}
