package io.gavel.notifier;

import io.gavel.notifier.Connections.Times;
import io.gavel.settings.Settings;
import io.gavel.tls.Certificates;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class ConnectionsTest
{
    private static final String DONE = "HTTP/1.1 204 No Content\r\n\r\n";
    private static final int PATIENCE_MS = 30_000;
    private static final int NEVER_MS = 10 * PATIENCE_MS;

    private final List<Socket> sockets = new ArrayList<>();
    private ServerSocket server;
    private Connections connections;
    private HttpProxy proxy;
    private boolean readsBodies;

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

    /** Every name stands for the test's own server. */
    private void open(final Times times, final SSLContext trust)
    {
        CloseHelper.close(connections);
        connections = new Connections((host, port) -> (InetSocketAddress)server.getLocalSocketAddress(), times,
            new Connections.Options(trust, proxy, readsBodies));
    }

    private static SSLContext trust(final Path directory)
    {
        return new Settings(key -> Certificates.SELF_SIGNED_PEM_FILE_NAME, null).trusting("ca", directory);
    }

    private CompletableFuture<Post.Reply> call(final String url)
    {
        return connections.post(URI.create(url), Map.of(), new byte[0]);
    }

    private CompletableFuture<Integer> send(final String host)
    {
        return call((server instanceof SSLServerSocket ? "https://" : "http://") + host + ":" + server.getLocalPort())
            .thenApply(Post.Reply::status);
    }

    private static String failure(final CompletableFuture<?> call)
    {
        return Carrier.reason(assertThrows(CompletionException.class, call::join));
    }

    private Socket accept() throws IOException
    {
        final Socket socket = server.accept();
        socket.setSoTimeout(PATIENCE_MS);
        return socket;
    }

    /** Returns the head of the request. */
    private static String answer(final Socket socket, final String answer) throws IOException
    {
        final StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0)
        {
            head.append((char)new DataInputStream(socket.getInputStream()).readByte());
        }
        socket.getOutputStream().write(answer.getBytes(US_ASCII));
        return head.toString();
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
    void shouldSoonCloseAConnectionThatNoCallHasUsed() throws IOException
    {
        final Semaphore names = new Semaphore(1);
        connections.close();
        connections = new Connections((host, port) ->
        {
            names.acquireUninterruptibly();
            return (InetSocketAddress)server.getLocalSocketAddress();
        }, new Times(NEVER_MS, 200, NEVER_MS, NEVER_MS), new Connections.Options(null, null, false));
        final CompletableFuture<Integer> first = send("a.example");
        try (Socket used = accept())
        {
            final CompletableFuture<Integer> second = send("a.example");
            await().until(names::hasQueuedThreads);
            answer(used, DONE);
            answer(used, DONE);
            assertEquals(List.of(204, 204), List.of(first.join(), second.join()));
        }

        names.release();

        try (Socket spare = accept())
        {
            assertEquals(-1, spare.getInputStream().read());
        }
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

        assertEquals("no answer", failure(call));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n",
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
        open(new Times(NEVER_MS, NEVER_MS, 1, NEVER_MS), null);
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            answer(socket, "");
            await().pollDelay(Duration.ofMillis(10)).until(() -> true);
            socket.getOutputStream().write(DONE.getBytes(US_ASCII));

            assertEquals(204, call.join());
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @Test
    void shouldNotWaitForABodyThatIsNotNeeded() throws IOException
    {
        open(new Times(NEVER_MS, 1, NEVER_MS, NEVER_MS), null);
        try (Socket socket = used("a.example", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf", 200))
        {
            assertEquals(-1, socket.getInputStream().read());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {301, 302, 303, 307, 308, 401, 407})
    void shouldFollowNoRedirectAndKeepNoCookie(final int status) throws IOException
    {
        try (Socket socket = used("a.example", "HTTP/1.1 " + status + " Go\r\nLocation: /other\r\nSet-Cookie: a=b\r\n" +
            "Content-Length: 0\r\n\r\n", status))
        {
            send("a.example");
            assertEquals(Set.of("POST / HTTP/1.1", "User-Agent: Gavel-Notifier", "Content-Length: 0", "",
                "Host: a.example:" + server.getLocalPort()), Set.copyOf(answer(socket, DONE).lines().toList()));
        }
    }

    @Test
    void shouldRefuseHeadersThatAreTooLong() throws IOException
    {
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            answer(socket, "HTTP/1.1 204 Done\r\nA: " + "a".repeat(Connections.HEADERS_BYTES_MAX) + "\r\n\r\n");
            assertEquals("no answer", failure(call));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadNoBodyThatIsTooLong(final boolean isNeeded) throws IOException
    {
        readsBodies = isNeeded;
        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, NEVER_MS), null);
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            answer(socket, "HTTP/1.1 200 OK\r\n\r\n" + "a".repeat(Connections.BODY_BYTES_MAX + 1));
            assertEquals(isNeeded ? "no answer" : 200, isNeeded ? failure(call) : call.join());
        }
    }

    @Test
    void shouldNotNameAProxyThatIsAway() throws IOException
    {
        useProxy();
        open(Times.DEFAULT, null);
        server.close();

        assertEquals("the venue's proxy can't be reached", failure(send("a.example")));
    }

    @Test
    void shouldAskAProxyForNothingIfTheNameChangesItsAddress() throws IOException
    {
        useProxy();
        connections.close();
        final AtomicBoolean hasChanged = new AtomicBoolean();
        connections = new Connections((host, port) ->
        {
            if (hasChanged.getAndSet(true))
            {
                throw new UnknownHostException("now private");
            }
            return (InetSocketAddress)server.getLocalSocketAddress();
        }, Times.DEFAULT, new Connections.Options(null, proxy, false));
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            assertEquals(-1, socket.getInputStream().read());
        }
        assertEquals("now private", failure(call));
    }

    private void useProxy()
    {
        proxy = NotifierSettings.of(
            Map.of("database", "unused", "proxy.url", "http://127.0.0.1:" + server.getLocalPort())).proxy();
    }

    /** Makes as many calls to one host as it gets at once, and one more. */
    private List<CompletableFuture<Integer>> crowd() throws IOException
    {
        final List<CompletableFuture<Integer>> calls = new ArrayList<>();
        for (int i = 0; i <= Connections.OF_SERVER_MAX; i++)
        {
            calls.add(send("a.example"));
            if (i < Connections.OF_SERVER_MAX)
            {
                sockets.add(accept());
            }
        }
        return calls;
    }

    @Test
    void shouldLetACallToABusyServerWaitForOneOfItsConnections() throws IOException
    {
        final List<CompletableFuture<Integer>> calls = crowd();
        sockets.add(used("b.example", DONE, 204));

        answer(sockets.get(0), DONE);
        answer(sockets.get(0), "HTTP/1.1 503 Busy\r\nContent-Length: 0\r\n\r\n");

        await().until(() -> calls.stream().anyMatch(call -> 503 == call.getNow(0)));
    }

    @Test
    void shouldNotLetCallsThatHangHoldUpOthersToTheirHost() throws IOException
    {
        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, Times.DEFAULT.waitMs()), null);
        for (int i = 0; i < Connections.OF_SERVER_MAX; i++)
        {
            send("a.example");
            sockets.add(accept());
            answer(sockets.getLast(), "");
        }

        used("a.example", DONE, 204).close();
    }

    @Test
    void shouldGiveUpOnASilentServer() throws IOException
    {
        open(new Times(1_000, NEVER_MS, NEVER_MS, NEVER_MS), null);
        final CompletableFuture<Integer> call = send("a.example");
        try (Socket socket = accept())
        {
            socket.getInputStream().readAllBytes();
        }

        assertEquals("no answer", failure(call));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 100 Continue\r\n\r\n", "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n"})
    void shouldWaitForTheAnswerBehindAnInterimOne(final String interim) throws IOException
    {
        used("a.example", interim + DONE, 204).close();
    }

    @ParameterizedTest
    @CsvSource({"/b\u00f6rse?%20,/b%C3%B6rse?%20", "//a//b/../c;d?e=%ff&&e,", "/a%2Fb%25+?c=d+e,"})
    void shouldSendAPathAsItIsButInAscii(final String path, final String encoded) throws IOException
    {
        try (Poster poster = new Poster(server.getInetAddress().getHostAddress() + "/32"))
        {
            poster.post("http://127.0.0.1:" + server.getLocalPort() + path, Map.of(), new byte[0]);
            try (Socket socket = accept())
            {
                assertEquals("POST " + (null == encoded ? path : encoded) + " HTTP/1.1",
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

        open(new Times(NEVER_MS, NEVER_MS, NEVER_MS, NEVER_MS), trust(directory));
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
        useProxy();
        open(Times.DEFAULT, trust(directory));
        final CompletableFuture<Post.Reply> call = call("https://a.example");
        try (Socket socket = accept())
        {
            ReceiversTest.answer(socket, "200 Open");
            answer(tls.getSocketFactory().createSocket(socket, null, true), DONE);

            assertEquals(204, call.join().status());
        }

        final CompletableFuture<Post.Reply> toOther = call("https://b.example");
        try (Socket socket = accept())
        {
            ReceiversTest.answer(socket, "200 Open");
            assertThrows(IOException.class,
                () -> answer(tls.getSocketFactory().createSocket(socket, null, true), DONE));
        }
        assertTrue(failure(toOther).contains("name matching b.example"), failure(toOther));
    }

    private void assertHandshakeFails(final String host) throws IOException
    {
        final CompletableFuture<Integer> call = send(host);
        try (Socket socket = accept())
        {
            assertThrows(IOException.class, () -> answer(socket, DONE));
        }
        final String reason = failure(call);
        assertTrue(reason.contains("certification path") || reason.contains("name matching " + host), reason);
    }
}
