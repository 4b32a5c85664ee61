package io.gavel.benchmarks.broker;

import io.gavel.benchmarks.catalog.BenchCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BrokerCommandTest
{
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    @Tag("long")
    @Timeout(600)
    void shouldHaveEveryOrderFilledAndBooked()
    {
        assertEquals(0, run("broker", "--customers", "1000", "--connections", "8", "--warm-up", "0", "--seconds", "1",
            "--rounds", "1"), () -> err + "\n" + out);
        assertTrue(out.toString().contains("each balance is right\nbroker: "), out::toString);
    }

    @Test
    void shouldRefuseWhatCannotBeMeasured()
    {
        assertEquals(2, run("broker", "--customers", "0"));
        assertTrue(err.toString().contains("--customers 0: expected 1"), err::toString);
    }

    private int run(final String... arguments)
    {
        return new CommandLine(new BenchCommands().commands().get(0))
            .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(arguments);
    }
}
