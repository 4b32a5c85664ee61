package io.gavel.trading;

import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.fix.FixClient;
import io.gavel.trading.market.Upstream;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.SessionID;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The clients in this module give up on a server whose message is too long, or holds a huge number. */
@Timeout(60)
class BadServersTest
{
    private static final String SPACES = " ".repeat(1 << 16);
    private static final String SNAPSHOT =
        "{\"type\":\"snapshot\",\"channel\":\"book.l2\",\"symbol\":\"AAPL\",\"bids\":[[\"%s\",\"1\",1]]}";

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final String address = "127.0.0.1:" + server.getLocalPort();

    private interface Script
    {
        void play(Socket client) throws IOException, GeneralSecurityException;
    }

    BadServersTest() throws IOException
    {
    }

    @AfterEach
    void close() throws IOException
    {
        server.close();
    }

    @Test
    void shouldGiveUpOnALongMessageOfADropCopy()
    {
        serveWebSocket(16, "{}");

        final IOException failure = assertThrows(IOException.class,
            () -> DropCopyClient.connect(URI.create("ws://" + address), "ann", "secret".toCharArray()));

        assertTrue(failure.getMessage().contains("more than 1048576 characters"), failure::getMessage);
    }

    @ParameterizedTest
    @CsvSource({"0, 320.14, true", "1024, 320.14, false", "0, 1e999999999, false"})
    void shouldTakeOnlyMarketDataThatIsWithinItsBounds(final int fragments, final String price, final boolean isTaken)
    {
        final Asset asset = new Asset(1, "USD", 2);
        final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        final Upstream.Listener listener = new Upstream.Listener()
        {
            @Override
            public void onMessage()
            {
                outcome.complete(true);
            }

            @Override
            public void onFailure(final String why)
            {
                outcome.complete(false);
            }
        };
        serveWebSocket(fragments, SNAPSHOT.formatted(price));

        try (Upstream upstream = new Upstream(URI.create("http://" + address), "upstream"))
        {
            upstream.thread().execute(
                () -> upstream.channel("book.l2", new Listing(1, "AAPL", asset, asset, 1, 1)).listeners.add(listener));

            assertEquals(isTaken, outcome.join());
        }
    }

    @Test
    void shouldGiveUpOnAFixMessageWithoutEnd() throws IOException
    {
        serve(client -> client.getOutputStream().write(SPACES.repeat(257).getBytes(UTF_8)));

        try (FixClient client = new FixClient(
            new Socket(server.getInetAddress(), server.getLocalPort()), new SessionID("FIX.4.4", "A", "B"), any -> {}))
        {
            final IOException failure =
                assertThrows(IOException.class, () -> client.await(Duration.ofSeconds(10), any -> true));

            assertTrue(failure.getMessage().contains("more than 16777216 bytes"), failure::getMessage);
        }
    }

    /** Sends one text message: fragments of spaces, and then a short end. */
    private void serveWebSocket(final int fragments, final String end)
    {
        serve(client ->
        {
            final Scanner request = new Scanner(client.getInputStream(), UTF_8);
            request.findWithinHorizon("(?i)Sec-WebSocket-Key: (\\S+)\r", 0);
            final byte[] accept = MessageDigest.getInstance("SHA-1")
                .digest((request.match().group(1) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(UTF_8));
            final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(client.getOutputStream()));
            out.writeBytes("HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: " +
                Base64.getEncoder().encodeToString(accept) + "\r\n\r\n");
            out.writeShort(0x0100);
            for (int i = 0; i < fragments; i++)
            {
                out.writeShort(0x007F);
                out.writeLong(SPACES.length());
                out.write(SPACES.getBytes(UTF_8));
            }
            out.writeShort(0x8000 | end.length());
            out.writeBytes(end);
            out.flush();
        });
    }

    private void serve(final Script script)
    {
        // The task keeps the failure of a write to a client that has hung up, which is what most tests expect.
        new Thread(new FutureTask<>(() ->
        {
            try (Socket client = server.accept())
            {
                script.play(client);
                return client.getInputStream().readAllBytes();
            }
        }), "bad-server").start();
    }
}
