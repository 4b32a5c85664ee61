package io.gavel.client;

import io.gavel.cluster.ProcessCluster;
import io.gavel.cluster.StatusClient;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;

import static io.gavel.client.TradingVenue.done;
import static io.gavel.client.TradingVenue.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients on the nodes' machine use the leader's shared memory. */
@Tag("slow")
@Timeout(180)
class IpcTest
{
    private static final int ORDERS_PER_PHASE = 300;
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final List<ExecutionReport> reports = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<ExecutionReport>> answers = new ArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;

    @Test
    void shouldAnswerEachOrderOnceOverUdpWhenTheLeaderStops()
    {
        try (TestCluster nodes = TestCluster.stopped(3))
        {
            final Path[] directories = new Path[3];
            for (int id = 0; id < directories.length; id++)
            {
                final NodeContext node = nodes.context(id).set(NodeSetting.IPC, "true")
                    .set(NodeSetting.IDLE, "backoff").set(NodeSetting.IDLE_PARK_MAX, "4ms").conclude();
                directories[id] = Path.of(node.aeronDir());
                nodes.start(node);
            }
            tradeOverAFailover(nodes.members(), nodes.statusClient(), directories, nodes::stop);
        }
    }

    @Test
    @Tag("long")
    void shouldAnswerEachOrderOnceOverUdpWhenTheLeaderIsKilled()
    {
        try (DriverDirectory memory = DriverDirectory.create();
            ProcessCluster nodes = new ProcessCluster(dir, 3))
        {
            final Path[] directories = LongStream.range(0, 3).mapToObj((id) -> Path.of(memory.path() + id))
                .toArray(Path[]::new);
            nodes.settings((id) -> "gavel.ipc=true\ngavel.idle=backoff\ngavel.warm.up=0ms\n" +
                "gavel.aeron.dir=" + directories[id]).startAll();
            tradeOverAFailover(nodes.members(), nodes.status(), directories, nodes::kill);
        }
    }

    private void tradeOverAFailover(
        final Members members, final StatusClient status, final Path[] directories, final IntConsumer end)
    {
        status.awaitLeader();
        try (GavelClient operator = GavelClient.connect(context(members, "operator")
            .password(TestCluster.OPERATOR_PASSWORD.toCharArray()).ipcDirectories(directories)))
        {
            final long accountId = openAlice(operator);
            final NewOrder order = NewOrder.limit("AAPL", Side.BUY, 1, "1.00").account(accountId);
            final int leader = status.awaitLeader();
            assertNoReportIsLostInTheMove(context(members, "alice").ipcDirectories(directories), accountId);
            try (GavelClient alice = GavelClient.connect(context(members, "alice").executionListener(reports::add)
                .ipcDirectories(directories[leader], dir.resolve("slip")).errorHandler(errors::add)))
            {
                // These are under way while it moves.
                place(alice, order);
                Awaitility.await().atMost(BOUND).until(() -> alice.isOverIpc() && operator.isOverIpc());
                get(place(alice, order));
                place(alice, order);
                end.accept(leader);
                get(place(alice, order));

                assertFalse(alice.isOverIpc());
                assertEachWasAnsweredOnce(alice);
            }
            get(operator.self());
            Awaitility.await("the new leader's memory").atMost(BOUND).until(operator::isOverIpc);
            assertEquals(answers.size(), get(operator.account(reports.get(0).accountId()))
                .balance("USD").held().intValueExact());
        }
        assertEquals(1, errors.size(), errors::toString);
        assertTrue(errors.get(0).getMessage().contains("slip is not used: no node runs there"), errors::toString);
    }

    // Each order has two reports, so more may be under way than a Resume brings again.
    private static void assertNoReportIsLostInTheMove(final GavelClient.Context context, final long accountId)
    {
        final NewOrder order =
            NewOrder.limit("AAPL", Side.BUY, 1, "1.00").account(accountId).timeInForce(TimeInForce.IOC);
        final AtomicLong reported = new AtomicLong();
        try (GavelClient client =
            GavelClient.connect(context.connectionId(1).executionListener((report) -> reported.incrementAndGet())))
        {
            long placed = 0;
            while (!client.isOverIpc())
            {
                client.placeOrder(order);
                placed++;
            }
            get(client.placeOrder(order));
            get(client.self());
            assertEquals(2 * (placed + 1), reported.get());
        }
    }

    private CompletableFuture<ExecutionReport> place(final GavelClient client, final NewOrder order)
    {
        for (int i = 0; i < ORDERS_PER_PHASE; i++)
        {
            answers.add(client.placeOrder(order));
        }
        return answers.get(answers.size() - 1);
    }

    private void assertEachWasAnsweredOnce(final GavelClient alice)
    {
        assertEquals(answers.stream().map(TradingVenue::get).toList(), reports);
        assertEquals(LongStream.rangeClosed(1, answers.size()).boxed().toList(),
            reports.stream().map(ExecutionReport::reportSeq).toList());
        assertEquals(reports.stream().map(ExecutionReport::orderId).sorted().toList(),
            get(alice.openOrders(0)).stream().map(OpenOrder::orderId).sorted().toList());
    }

    private static long openAlice(final GavelClient operator)
    {
        final GavelOperator calls = operator.operator();
        done(calls.addAsset("USD", 2));
        done(calls.addAsset("AAPL", 0));
        done(calls.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        final long accountId =
            done(calls.addAccount((int)done(calls.addParticipant("alice", TradingVenue.PASSWORD, Role.TRADER))));
        done(calls.deposit(accountId, "USD", BigDecimal.valueOf(TradingVenue.CASH)));
        return accountId;
    }

    private static GavelClient.Context context(final Members members, final String participant)
    {
        return new GavelClient.Context().members(members.toString()).participant(participant)
            .password(TradingVenue.PASSWORD).connectTimeout(BOUND);
    }
}
