package io.gavel.benchmarks.rest;

import io.gavel.benchmarks.catalog.BenchCommands;
import io.gavel.benchmarks.load.Wires;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.trading.http.WebServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RestCommandTest
{
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    @Tag("long")
    @Timeout(600)
    void shouldHaveEveryOrderAnsweredAndStreamed()
    {
        assertEquals(0, run("rest", "--traders", "20", "--connections", "4", "--balances", "--warm-up", "0",
            "--seconds", "2", "--rounds", "1"), () -> err + "\n" + out);
        assertTrue(out.toString().strip().matches("(?s).*\nrest: \\d+ orders/s, \\d+\\.\\d\\d of an echo, " +
            "p99 \\d+ ms, records behind by at most \\d+ ms"), out::toString);
    }

    @Test
    @Tag("slow")
    void shouldFailWhereAServerRefusesTheOrders() throws IOException
    {
        try (WebServer server =
                new WebServer(new WebServer.Settings(), id -> null, requests -> List.of(new EchoServer(requests)));
            Wires wires = new Wires())
        {
            final RestLoad load =
                new RestLoad(wires, URI.create(server.url()), List.of(new SignedHttp("", "key", "secret")));
            final String message =
                assertThrows(CommandFailure.class, () -> load.run(1, 1, "orders", ReadingProgress.NONE)).getMessage();
            assertTrue(message.startsWith("expected the order that was sent, actual HTTP/1.1 401"), message);
        }
    }

    @Test
    void shouldRefuseWhatCannotBeMeasured()
    {
        assertEquals(2, run("rest", "--traders", "9"));
        assertTrue(err.toString().contains("--traders 9: expected 10 to 15"), err::toString);
    }

    private int run(final String... arguments)
    {
        return new CommandLine(new BenchCommands().commands().get(0))
            .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(arguments);
    }
}
