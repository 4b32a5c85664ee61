package io.gavel.broker.web;

import static io.gavel.broker.web.Route.Caller.ANYBODY;
import static io.gavel.broker.web.ServedBroker.eventually;
import static io.javalin.http.HandlerType.GET;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The port and its limits, with one route and no broker. */
@Timeout(60)
class PortTest
{
    private static final String OK = "HTTP/1.1 200 OK";
    private static final String CLOSED = "closed";

    private final ServerSettings settings = new ServerSettings();
    private final Deque<Socket> sockets = new ArrayDeque<>();
    private WebServer server;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(sockets);
        CloseHelper.close(server);
    }

    @Test
    void shouldLimitTheConnectionsOfAnAddress() throws IOException
    {
        settings.connectionsPerAddress = 2;
        serve(call -> "");

        assertEquals(List.of(OK, OK, CLOSED), List.of(ask("GET"), ask("GET"), ask("GET")));

        sockets.removeFirst().close();
        eventually(() -> OK.equals(ask("GET")));
        assertEquals(CLOSED, ask("GET"));
    }

    @Test
    void shouldNotLimitTheConnectionsOfAProxy() throws IOException
    {
        settings.connectionsPerAddress = 1;
        settings.proxies = Set.of("127.0.0.1");
        serve(call -> "");

        assertEquals(List.of(OK, OK), List.of(ask("GET"), ask("GET")));
    }

    @Test
    void shouldAnswerHeadAsGet() throws IOException
    {
        serve(call ->
        {
            throw Problem.unavailable("not ready");
        });

        assertEquals("HTTP/1.1 503 Service Unavailable", ask("HEAD"));
    }

    @Test
    void shouldGiveEachNameAnAllowanceOfItsOwn()
    {
        settings.clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        final Throttle throttle = new Throttle("requests", 1, Duration.ofMinutes(1), settings);

        IntStream.range(0, 5_000).forEach(customerId -> throttle.take(Integer.toString(customerId)));
    }

    private void serve(final Function<Call, Object> handler) throws IOException
    {
        server = new WebServer(
            settings, Port.bind(settings), null, List.of(new Route(ANYBODY, GET, "/route", handler)));
    }

    /** The first line of the answer on a new connection, which stays open. */
    private String ask(final String method) throws IOException
    {
        final Socket socket = new Socket(settings.host, URI.create(server.url()).getPort());
        sockets.add(socket);
        try
        {
            socket.getOutputStream().write((method + " /route HTTP/1.1\r\nHost: broker\r\n\r\n").getBytes(US_ASCII));
            return Objects.requireNonNullElse(
                new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).readLine(), CLOSED);
        }
        catch (final SocketException reset)
        {
            return CLOSED;
        }
    }
}
