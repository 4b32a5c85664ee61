package io.gavel.gateway.http;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.HttpSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class DrainTest
{
    @Test
    void shouldCloseIdleConnectionsAndWaitForTheAnswersUnderWay() throws Exception
    {
        final CompletableFuture<String> slow = new CompletableFuture<>();
        final CompletableFuture<String> quick = new CompletableFuture<>();
        try (HttpServer server = new HttpServer(HttpSettings.plain("127.0.0.1", 0), new Republisher(),
            new FeedCounters(), AlertAccess.NONE,
            List.of(Route.get("/v1/slow", request -> slow), Route.get("/v1/quick", request -> quick)));
            Socket waiting = ask(server.port(), "/v1/slow");
            Socket idle = ask(server.port(), "/v1/quick"))
        {
            final int port = server.port();
            await().until(() -> slow.getNumberOfDependents() + quick.getNumberOfDependents() == 2);
            quick.complete("1");

            final CompletableFuture<Void> drained = CompletableFuture.runAsync(() -> server.drain(Duration.ofHours(1)));
            assertTrue(rest(idle).endsWith("1"));
            // The JDK lets go of a closed channel's port only when its thread next selects.
            await().untilAsserted(() -> assertThrows(IOException.class, () -> new Socket("127.0.0.1", port).close()));
            assertFalse(drained.isDone());

            slow.complete("2");
            assertTrue(rest(waiting).endsWith("2"));
            drained.get();
        }
    }

    private static Socket ask(final int port, final String path) throws IOException
    {
        final Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(20_000);
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String rest(final Socket socket) throws IOException
    {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
}
