package io.gavel.ops.itch;

import com.sun.net.httpserver.HttpServer;
import io.gavel.itch.ItchType;
import io.gavel.itch.receiver.ScriptedFeed;
import io.gavel.ops.Gavel;
import io.gavel.ops.cli.Caller;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import static io.gavel.itch.ItchField.*;
import static io.gavel.itch.receiver.ScriptedFeed.HOST;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The command finds the feed through a gateway, of which the test plays the directory and the line. */
class ListenCommandTest
{
    private final ScriptedFeed feed = new ScriptedFeed("2612010000", "AAPL", "DOGE/U~2");
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private HttpServer gateway;
    private int port;

    @BeforeEach
    void serve() throws IOException
    {
        try (DatagramSocket free = new DatagramSocket(new InetSocketAddress(HOST, 0)))
        {
            port = free.getLocalPort();
        }
        final byte[] directory = ("{\"destinations\":[\"" + HOST + ":" + port + "\"],\"host\":\"" + HOST + "\"," +
            "\"instruments\":[{\"stock\":\"DOGE/U~2\",\"symbol\":\"DOGE/USDT\"}]}").getBytes(StandardCharsets.UTF_8);
        gateway = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
        gateway.createContext("/v1/itch", exchange ->
        {
            exchange.sendResponseHeaders(200, directory.length);
            exchange.getResponseBody().write(directory);
            exchange.close();
        });
        gateway.start();
        final long bid = feed.add(2, 'B', 1_200, 100);
        feed.add(1, 'S', 3_203_000, 5);
        feed.append(ItchType.ORDER_EXECUTED, 2).put(REFERENCE, bid).put(SHARES, 30).put(MATCH_NUMBER, 9);
    }

    @AfterEach
    void stop()
    {
        gateway.stop(0);
    }

    @Test
    void shouldTellMessagesInWordsWithTrueSymbolsAndPrices()
    {
        assertEquals(0, listen("DOGE/USDT"), err::toString);
        assertEquals(List.of(
            "00:00:00.000003        3  DOGE/USDT is listed, with a tick of 0.01 and a lot of 1",
            "00:00:00.000004        4  DOGE/USDT enters the phase continuous",
            "00:00:00.000005        5  DOGE/USDT order 5 to buy at 0.12 is added for 100",
            "00:00:00.000007        7  DOGE/USDT order 5 to buy at 0.12 trades 30, match 9"),
            out.toString().lines().toList());
    }

    @Test
    void shouldGiveABookAsJson()
    {
        assertEquals(0, listen("AAPL", "--book", "--json"), err::toString);
        assertEquals("{\"symbol\":\"AAPL\",\"session\":\"2612010000\",\"sequence\":7,\"state\":\"live\"," +
            "\"phase\":\"continuous\",\"bids\":[],\"asks\":[[\"320.30\",\"5\",1]]}", out.toString().strip());
    }

    @Test
    void shouldRefuseWhatItCannotShow()
    {
        assertEquals(2, listen("PEAR"));
        assertTrue(err.toString().contains("the feed has no symbol PEAR"), err::toString);
        assertEquals(2, run("--book"));
        assertEquals(2, run("--lines", "nowhere"));
        assertEquals(1, run("--lines", HOST + ":" + port, "--for", "10ms"));
        assertTrue(err.toString().contains("the feed was never live: no session is heard"), err::toString);
    }

    private int listen(final String... args)
    {
        final String address = HOST + ":" + gateway.getAddress().getPort();
        // The packet waits in the socket before the command's time begins to run.
        final PrintWriter progress = new PrintWriter(err, true)
        {
            @Override
            public void println(final String line)
            {
                super.println(line);
                if (line.contains("listening on"))
                {
                    assertDoesNotThrow(() -> ScriptedFeed.send(port, feed.packet(1, feed.size())));
                }
            }
        };
        return run(progress, Stream.concat(Stream.of(args),
            Stream.of("--members", address, "--gateway", "http://" + address, "--for", "1s")).toArray(String[]::new));
    }

    private int run(final String... args)
    {
        return run(new PrintWriter(err, true), args);
    }

    private int run(final PrintWriter progress, final String... args)
    {
        return Gavel.execute(Caller.PROGRAM, new PrintWriter(out, true), progress,
            Stream.concat(Stream.of("itch", "listen"), Stream.of(args)).toArray(String[]::new));
    }
}
