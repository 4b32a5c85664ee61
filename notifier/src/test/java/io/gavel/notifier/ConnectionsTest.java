package io.gavel.notifier;

import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(60)
class ConnectionsTest
{
    private static final String REQUEST = "POST / HTTP/1.1\r\n\r\n";
    private static final String DONE = "HTTP/1.1 204 No Content\r\n\r\n";
    private static final int PATIENCE_MS = 30_000;

    private ServerSocket server;
    private Connections connections;

    @BeforeEach
    void start() throws IOException
    {
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(PATIENCE_MS);
        connections = connections(10 * PATIENCE_MS);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(connections, server);
    }

    private Connections connections(final int idleMs)
    {
        return new Connections(any -> completedFuture((InetSocketAddress)server.getLocalSocketAddress()), idleMs);
    }

    private CompletableFuture<Integer> send(final String host)
    {
        return connections.send(new Connections.Server(host, 80, false),
            () -> new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/"));
    }

    private Socket accept() throws IOException
    {
        final Socket socket = server.accept();
        socket.setSoTimeout(PATIENCE_MS);
        return socket;
    }

    private static void answer(final Socket socket, final String answer) throws IOException
    {
        assertEquals(REQUEST, new String(socket.getInputStream().readNBytes(REQUEST.length()), US_ASCII));
        socket.getOutputStream().write(answer.getBytes(US_ASCII));
    }

    /** Makes a connection that has carried one call. */
    private Socket used(final String host, final String answer, final int status) throws IOException
    {
        final CompletableFuture<Integer> call = send(host);
        final Socket socket = accept();
        answer(socket, answer);
        assertEquals(status, call.join());
        return socket;
    }

    @Test
    void shouldUseAConnectionAgainForItsOwnHostAlone() throws IOException
    {
        try (Socket first = used("a.example", DONE, 204); Socket second = used("b.example", DONE, 204))
        {
            final CompletableFuture<Integer> toFirst = send("a.example");
            final CompletableFuture<Integer> toSecond = send("b.example");
            answer(second, DONE);
            answer(first, "HTTP/1.1 503 Busy\r\nContent-Length: 2\r\n\r\n{}");

            assertEquals(503, toFirst.join());
            assertEquals(204, toSecond.join());
        }
    }

    @Test
    void shouldTryOneNewConnectionWhereAUsedOneEndsWithoutAnAnswer() throws IOException
    {
        final CompletableFuture<Integer> call;
        try (Socket first = used("a.example", DONE, 204))
        {
            call = send("a.example");
            answer(first, "");
        }
        try (Socket second = accept())
        {
            answer(second, "");
        }

        assertEquals("no answer", assertThrows(CompletionException.class, call::join).getCause().getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf",
        "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n" + DONE})
    void shouldCloseAConnectionWhoseAnswerLeavesItUnfit(final String answer) throws IOException
    {
        try (Socket socket = used("a.example", answer, 200))
        {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void shouldCloseAnIdleConnection() throws IOException
    {
        connections.close();
        connections = connections(1);
        try (Socket socket = used("a.example", DONE, 204))
        {
            assertEquals(-1, socket.getInputStream().read());
        }
    }
}
