package io.gavel.sandbox;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.RecoveredCommand;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What the next process learns of commands that waited for funds. BBB trades on shard 1, and the cash is on 0. */
class ShardJournalTest
{
    private final ShardedVenue venue = new ShardedVenue();
    private final List<RecoveredCommand> recovered = new CopyOnWriteArrayList<>();
    private long accountId;

    @TempDir
    private Path directory;

    @BeforeEach
    void start()
    {
        final GavelOperator operator = venue.operator.operator();
        done(operator.addAsset("USD", 2));
        accountId = done(operator.addAccount(
            (int)done(operator.addParticipant("buyer", Sandbox.PASSWORD.toCharArray(), Role.TRADER))));
        done(operator.deposit(accountId, "USD", new BigDecimal(1_000)));
        venue.addShard();
        done(operator.addAsset("BBB", 0));
        venue.move("BBB", 1);
        done(operator.addInstrument("BBB", "BBB", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
    }

    @AfterEach
    void end()
    {
        venue.close();
    }

    private GavelClient connect(final String journal)
    {
        return GavelClient.connect(venue.context("buyer").allShards().journal(directory.resolve(journal))
            .recoveredCommandListener(recovered::add));
    }

    private NewOrder order(final String clOrdId)
    {
        return NewOrder.limit("BBB", Side.BUY, 100, "10").account(accountId).clOrdId(clOrdId);
    }

    // As a process that is killed leaves them.
    private void copyJournals() throws IOException
    {
        for (final String suffix : List.of("", ".shard1"))
        {
            Files.copy(directory.resolve("first" + suffix), directory.resolve("left" + suffix));
        }
    }

    @Test
    void shouldTellOfAnOrderThatWaitedForFundsAndOfOneBehindIt() throws IOException
    {
        venue.stopCourier();
        try (GavelClient first = connect("first"))
        {
            first.placeOrder(order("funded"));
            Awaitility.await().until(() -> await(venue.operator.shards().status(0)).sentSeqs().get(1) > 0);
            first.placeOrder(order("behind"));
            copyJournals();
        }

        try (GavelClient next = connect("left"))
        {
            assertEquals(List.of(), await(next.openOrders(0)));
            assertEquals(List.of("funded NOT_EXECUTED", "behind NOT_EXECUTED"),
                recovered.stream().map((each) -> each.clOrdId() + " " + each.outcome()).distinct().toList());
        }
    }

    @Test
    void shouldForgetOrdersThatGotTheirFunds() throws IOException
    {
        try (GavelClient first = connect("first"))
        {
            first.placeOrder(order("funded"));
            await(first.cancelOrderByClOrdId("funded"));
            await(first.openOrders(0));
            copyJournals();
        }

        try (GavelClient next = connect("left"))
        {
            assertEquals(List.of(), await(next.openOrders(0)));
            assertEquals(List.of(), recovered);
        }
    }
}
