package io.gavel.notifier;

import io.gavel.notifier.Connections.Times;
import io.gavel.tls.Certificates;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class ConnectionsTest
{
    private static final String REQUEST = "POST / HTTP/1.1\r\n\r\n";
    private static final String DONE = "HTTP/1.1 204 No Content\r\n\r\n";
    private static final int PATIENCE_MS = 30_000;
    private static final int NEVER_MS = 10 * PATIENCE_MS;

    private final List<Socket> sockets = new ArrayList<>();
    private ServerSocket server;
    private Connections connections;
    private HttpProxy proxy;

    @BeforeEach
    void start() throws IOException
    {
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(PATIENCE_MS);
        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, NEVER_MS), null);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(connections, server);
        CloseHelper.closeAll(sockets);
    }

    private void open(final Times times, final File authority)
    {
        CloseHelper.close(connections);
        connections = new Connections(any ->
        {
            final InetSocketAddress address = (InetSocketAddress)server.getLocalSocketAddress();
            return completedFuture(new Connections.Route(address, address));
        }, times, new Connections.Options(authority, proxy, false));
    }

    private CompletableFuture<Integer> send(final String host)
    {
        return connections.send(new Connections.Server(host, server.getLocalPort(), server instanceof SSLServerSocket),
            () -> new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/")).thenApply(Post.Reply::status);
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
        open(new Times(NEVER_MS, 1, NEVER_MS, NEVER_MS), null);
        try (Socket socket = used("a.example", DONE, 204))
        {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void shouldNotUseAnOldConnectionAgain() throws IOException
    {
        open(new Times(NEVER_MS, NEVER_MS, 0, NEVER_MS), null);
        try (Socket socket = used("a.example", DONE, 204))
        {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void shouldBoundTheIdleConnectionsOfAllHosts() throws IOException
    {
        for (int i = 0; i <= Connections.IDLE_MAX; i++)
        {
            sockets.add(used(i + ".example", DONE, 204));
        }
        assertEquals(-1, sockets.get(Connections.IDLE_MAX).getInputStream().read());

        final CompletableFuture<Integer> call = send(Connections.IDLE_MAX - 1 + ".example");
        answer(sockets.get(Connections.IDLE_MAX - 1), DONE);
        assertEquals(204, call.join());
    }

    /** Makes as many calls to one host as it gets at once, and one more. */
    private List<CompletableFuture<Integer>> crowd(final int connected) throws IOException
    {
        final List<CompletableFuture<Integer>> calls = new ArrayList<>();
        for (int i = 0; i <= Connections.OF_SERVER_MAX; i++)
        {
            calls.add(send("a.example"));
            if (i < connected)
            {
                sockets.add(accept());
            }
        }
        return calls;
    }

    @Test
    void shouldLetACallToABusyServerWaitForOneOfItsConnections() throws IOException
    {
        final List<CompletableFuture<Integer>> calls = crowd(Connections.OF_SERVER_MAX);
        sockets.add(used("b.example", DONE, 204));

        answer(sockets.get(0), DONE);
        answer(sockets.get(0), "HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n");

        assertEquals(503, calls.get(Connections.OF_SERVER_MAX).join());
    }

    @Test
    void shouldNotLetCallsThatHangHoldUpOthersToTheirHost() throws IOException
    {
        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, 1), null);
        final List<CompletableFuture<Integer>> calls = crowd(Connections.OF_SERVER_MAX + 1);

        answer(sockets.get(Connections.OF_SERVER_MAX), DONE);

        assertEquals(204, calls.get(Connections.OF_SERVER_MAX).join());
    }

    @Test
    void shouldGiveUpOnASilentServer() throws IOException
    {
        open(new Times(1, NEVER_MS, NEVER_MS, NEVER_MS), null);
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            assertEquals(REQUEST, new String(socket.getInputStream().readAllBytes(), US_ASCII));
        }

        assertEquals("no answer", assertThrows(CompletionException.class, call::join).getCause().getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 100 Continue\r\n\r\n", "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n"})
    void shouldWaitForTheAnswerBehindAnInterimOne(final String interim) throws IOException
    {
        used("a.example", interim + DONE, 204).close();
    }

    @Test
    void shouldEncodeAPathThatIsNotAscii() throws IOException
    {
        try (Poster poster = new Poster(server.getInetAddress().getHostAddress() + "/32"))
        {
            poster.post("http://127.0.0.1:" + server.getLocalPort() + "/b\u00f6rse?%20", Map.of(), new byte[0]);
            try (Socket socket = accept())
            {
                assertEquals("POST /b%C3%B6rse?%20 HTTP/1.1",
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine());
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldSpeakTlsOnlyWithAServerThatHasATrustedCertificateForItsName(@TempDir final Path directory)
        throws IOException
    {
        server.close();
        server = Certificates.forJdk(Certificates.selfSigned(directory, "a.example")).getServerSocketFactory()
            .createServerSocket(0, 8, InetAddress.getLoopbackAddress());
        server.setSoTimeout(PATIENCE_MS);
        assertHandshakeFails("a.example");

        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, NEVER_MS),
            directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME).toFile());
        try (Socket socket = used("a.example", DONE, 204))
        {
            assertHandshakeFails("b.example");

            final CompletableFuture<Integer> again = send("a.example");
            answer(socket, DONE);
            assertEquals(204, again.join());
        }
    }

    @Test
    @Tag("slow")
    void shouldSpeakTlsWithTheServerBehindAProxy(@TempDir final Path directory) throws IOException
    {
        final SSLContext tls = Certificates.forJdk(Certificates.selfSigned(directory, "a.example"));
        proxy = NotifierSettings.of(
            Map.of("database", "unused", "proxy.url", "http://127.0.0.1:" + server.getLocalPort())).proxy();
        open(Times.DEFAULT, directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME).toFile());
        final CompletableFuture<Post.Reply> call = connections.send(new Connections.Server("a.example", 443, true),
            () -> new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.POST, "/"));
        try (Socket socket = accept())
        {
            ReceiversTest.answer(socket, "200 Open");
            answer(tls.getSocketFactory().createSocket(socket, null, true), DONE);

            assertEquals(204, call.join().status());
        }
    }

    private void assertHandshakeFails(final String host) throws IOException
    {
        final CompletableFuture<Integer> call = send(host);
        try (Socket socket = accept())
        {
            assertThrows(IOException.class, () -> answer(socket, DONE));
        }
        final String reason = Carrier.reason(assertThrows(CompletionException.class, call::join));
        assertTrue(reason.contains("certification path") || reason.contains("name matching " + host), reason);
    }
}
