package io.gavel.events;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;

import static org.junit.jupiter.api.Assertions.assertTrue;

class PrintTradesTest
{
    @Test
    void shouldBeTheManualsExample() throws IOException
    {
        final String printed = Files.readString(Path.of("../../docs/operating/event-stream.md")).split("```(java)?")[1];
        assertTrue(Files.readString(Path.of("src/test/java/io/gavel/events/PrintTrades.java")).replaceAll("\\s+", " ")
            .contains(printed.replaceAll("\\s+", " ")));
    }

    @Test
    @Tag("slow")
    @Timeout(120)
    void shouldPrintATradeOfARealVenue() throws Exception
    {
        final PrintStream before = System.out;
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TestCluster cluster = TestCluster.launch(1))
        {
            trade(cluster);
            System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
            final FutureTask<Void> example = new FutureTask<>(
                () -> PrintTrades.main(new String[]{cluster.membersText(), TestCluster.FOLLOWER_KEY}), null);
            final Thread thread = new Thread(example);
            thread.start();
            Awaitility.await().atMost(Duration.ofMinutes(1))
                .until(() -> example.isDone() || out.toString(StandardCharsets.UTF_8).contains(": 3 AAPL at 10.50"));
            thread.interrupt();
            example.get();
        }
        finally
        {
            System.setOut(before);
        }
    }

    static void trade(final TestCluster cluster)
    {
        try (GavelClient admin = connect(cluster, "operator"))
        {
            final GavelOperator operator = admin.operator();
            operator.addAsset("USD", 2).join();
            operator.addAsset("AAPL", 0).join();
            operator.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
            // The listings then come from a snapshot.
            operator.takeSnapshot().join();
            for (final Side side : new Side[]{Side.SELL, Side.BUY})
            {
                final long id =
                    operator.addParticipant(side.name(), cluster.operatorPassword(), Role.TRADER).join().resultId();
                final long account = operator.addAccount((int)id).join().resultId();
                operator.deposit(account, Side.BUY == side ? "USD" : "AAPL", BigDecimal.valueOf(100)).join();
                try (GavelClient trader = connect(cluster, side.name()))
                {
                    trader.placeOrder(NewOrder.limit("AAPL", side, 3, "10.50").account(account)).join();
                }
            }
        }
    }

    private static GavelClient connect(final TestCluster cluster, final String name)
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant(name)
            .password(cluster.operatorPassword()).connectTimeout(Duration.ofSeconds(60)));
    }
}
