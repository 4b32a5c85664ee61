package io.gavel.benchmarks.fix;

import io.gavel.benchmarks.catalog.BenchCommands;
import io.gavel.chaos.load.FixInitiator;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.trading.fix.FixAcceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.Message;
import quickfix.SessionID;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@Timeout(600)
class FixCommandTest
{
    @Test
    @Tag("long")
    void shouldHaveEveryOrderAnsweredAndEveryTradeReported()
    {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        assertEquals(0, new CommandLine(new BenchCommands().commands().get(0))
            .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
            .execute("fix", "--sessions=2", "--window=20", "--warm-up=0", "--seconds=1", "--rounds=1"), err::toString);
        assertTrue(out.toString().strip()
            .matches("(?s).*\nfix: \\d+ orders/s, \\d+\\.\\d\\d of a bare acceptor, p99 \\d+ ms"), out::toString);
    }

    @Test
    void shouldFailWhereAnOrderIsAnsweredTwice(@TempDir final Path directory) throws IOException
    {
        final BareAcceptor once = new BareAcceptor();
        final Application twice = new ApplicationAdapter()
        {
            @Override
            public void fromApp(final Message order, final SessionID id) throws FieldNotFound
            {
                once.fromApp(order, id);
                once.fromApp(order, id);
            }
        };
        try (FixAcceptor acceptor = BareAcceptor.launch(directory, List.of("twice"), twice);
            FixLoad load = new FixLoad(false))
        {
            load.add(new FixInitiator.Logon(acceptor.port(), FixVersions.BEGINSTRING_FIX44, "twice", "none"));
            final String message = assertThrows(IllegalStateException.class,
                () -> load.run(1, 3, Duration.ZERO, "orders", ReadingProgress.NONE)).getMessage();
            assertTrue(message.startsWith("expected the acceptance of an unanswered order"), message);
        }
    }
}
