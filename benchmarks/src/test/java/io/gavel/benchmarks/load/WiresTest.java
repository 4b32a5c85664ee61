package io.gavel.benchmarks.load;

import io.gavel.ops.cli.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(120)
class WiresTest
{
    private static final String UPGRADED = "HTTP/1.1 101 Switching Protocols\r\n\r\n";
    private static final String LONG = "x".repeat(300);

    private final List<String> received = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = { 1, 3, 1_000 })
    void shouldJoinMessagesHoweverTheyAreCut(final int bytesAtOnce) throws IOException
    {
        receive(true, UPGRADED + "\u0081\u0002hi\u0089\u0000\u0081\u007E\u0001\u002C" + LONG, bytesAtOnce);
        final String answer = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n\r\n{}";
        final String empty = "HTTP/1.1 204 No Content\r\n\r\n";
        receive(false, empty + answer, bytesAtOnce);
        assertEquals(List.of("hi", LONG, empty, answer), received);
    }

    @Test
    void shouldJoinTheFramesOfOneMessage() throws IOException
    {
        receive(true, UPGRADED + "\u0001\u0001a\u0000\u0001b\u0089\u0000\u0080\u0001c\u0081\u0001d", 1_000);
        assertEquals(List.of("abc", "d"), received);
    }

    @Test
    void shouldFailWhereAServerRefusesOrEndsTheStream()
    {
        assertEquals("expected a WebSocket, actual HTTP/1.1 404 Not Found  ", assertThrows(CommandFailure.class,
            () -> receive(true, "HTTP/1.1 404 Not Found\r\n\r\n", 1_000)).getMessage());
        assertEquals("expected a text, actual no", assertThrows(CommandFailure.class,
            () -> receive(true, UPGRADED + "\u0088\u0002no", 1_000)).getMessage());
    }

    private void receive(final boolean isStream, final String text, final int bytesAtOnce) throws IOException
    {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
            Wires wires = new Wires())
        {
            final Wires.Wire wire = wires.open(
                URI.create("http://127.0.0.1:" + server.getLocalPort()), message -> received.add(message.toString()));
            if (isStream)
            {
                wire.upgrade("/", open -> open.send("hello"));
            }
            try (Socket peer = server.accept())
            {
                peer.setTcpNoDelay(true);
                final byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
                for (int at = 0; at < bytes.length; at += bytesAtOnce)
                {
                    peer.getOutputStream().write(bytes, at, Math.min(bytesAtOnce, bytes.length - at));
                    wires.poll();
                }
            }
        }
    }
}
