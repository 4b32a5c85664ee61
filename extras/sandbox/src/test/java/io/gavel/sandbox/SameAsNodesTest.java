package io.gavel.sandbox;

import io.gavel.client.Collar;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SameAsNodesTest
{
    private static final int TRADERS = 3;
    private static final int COMMANDS = 300;

    @Test
    @Tag("slow")
    void shouldGiveTheReportsOfANode()
    {
        assertSameReports(1, COMMANDS);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void shouldGiveTheReportsOfThreeNodes()
    {
        assertSameReports(3, 3 * COMMANDS);
    }

    private void assertSameReports(final int nodes, final int commands)
    {
        try (Sandbox sandbox = Sandbox.start(); TestCluster cluster = TestCluster.launch(nodes);
            GavelClient operator = GavelClient.connect(new GavelClient.Context().members(cluster.membersText())
                .participant("operator").password(cluster.operatorPassword()).connectTimeout(Duration.ofMinutes(1))))
        {
            final List<String> expected = script(commands, operator.operator(), (name) -> new GavelClient.Context()
                .members(cluster.membersText()).participant(name).password(Sandbox.PASSWORD.toCharArray()));

            assertEquals(expected, script(commands, sandbox.operator(), sandbox::context));
            for (final String type : List.of("TRADE", "CANCELED", "REPLACED", "REJECTED", "CANCEL_REJECTED"))
            {
                assertTrue(expected.stream().anyMatch((report) -> report.contains("execType=" + type + ",")), type);
            }
        }
    }

    @Test
    void shouldGiveTheSameHashForTheSameSeedAndCalls()
    {
        assertEquals(hash(1), hash(1));
        assertNotEquals(hash(1), hash(2));
    }

    private static long hash(final long seed)
    {
        try (Sandbox sandbox = Sandbox.start(Sandbox.START, seed))
        {
            sandbox.outcomes().share(0.1, Outcome.partialFill(0.5));
            sandbox.outcomes().share(0.1, Outcome.fillBeforeCancel());
            sandbox.outcomes().share(0.05, Outcome.rejection());
            sandbox.outcomes().share(0.05, Outcome.lostAnswer());
            script(COMMANDS, sandbox.operator(), sandbox::context);
            final Trader alice = sandbox.trader("alice");
            for (int i = 0; i < 50; i++)
            {
                alice.buy("AAPL", 10, "99");
                sandbox.clock().advance(Duration.ofHours(1));
            }
            return sandbox.businessHash();
        }
    }

    /** Every trader's reports, without times and event numbers: an auction tells its price at intervals of time. */
    private static List<String> script(
        final int commands, final GavelOperator operator, final Function<String, GavelClient.Context> contexts)
    {
        operator.addAsset("USD", 4).join();
        operator.addAsset("AAPL", 0).join();
        operator.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
        final List<ExecutionReport> reports = new CopyOnWriteArrayList<>();
        final List<GavelClient> clients = new ArrayList<>();
        for (int i = 0; i < TRADERS; i++)
        {
            final long id = operator.addParticipant("t" + i, Sandbox.PASSWORD.toCharArray(), Role.TRADER).join()
                .resultId();
            final long account = operator.addAccount((int)id).join().resultId();
            operator.deposit(account, "USD", BigDecimal.valueOf(200_000)).join();
            operator.deposit(account, "AAPL", BigDecimal.valueOf(1_000)).join();
            clients.add(GavelClient.connect(contexts.apply("t" + i).executionListener(reports::add)));
        }
        final SplittableRandom random = new SplittableRandom(33);
        for (int i = 0; i < commands; i++)
        {
            if (i % 300 == 0 || i % 300 == 50)
            {
                final TradingPhase phase = i % 300 == 0 ? TradingPhase.OPENING_AUCTION : TradingPhase.CONTINUOUS;
                assertEquals(RejectReason.NONE, operator.day().setPhase(0, phase).join().rejectReason());
            }
            command(clients.get(i % TRADERS), 1 + i % TRADERS, i, random);
        }
        for (final GavelClient client : clients)
        {
            // Its answer comes behind all reports.
            client.accounts().join();
            client.close();
        }
        return reports.stream().map((report) -> report.toString().replaceAll("(timeNs|eventSeq)=\\d+", ""))
            .sorted().toList();
    }

    private static void command(
        final GavelClient client, final long account, final int number, final SplittableRandom random)
    {
        final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
        final long quantity = 10 + random.nextInt(100);
        final BigDecimal price = BigDecimal.valueOf(9_990 + random.nextInt(20), 2);
        final String earlier = "o" + (number - TRADERS * (1 + random.nextInt(4)));
        final NewOrder limit = NewOrder.limit("AAPL", side, quantity, price);
        final Function<NewOrder, Object> place =
            (order) -> client.placeOrder(order.account(account).clOrdId("o" + number)).join();
        switch (random.nextInt(12))
        {
            case 0, 1 -> client.cancelOrderByClOrdId(earlier).join();
            case 2 -> client.replaceOrder(ReplaceOrder.ofClOrdId(earlier).symbol("AAPL").quantity(quantity)
                .price(price).clOrdId("o" + number)).join();
            case 3 -> place.apply(NewOrder.market("AAPL", side, quantity));
            case 4 -> place.apply(NewOrder.stop("AAPL", side, quantity, price));
            case 5 -> place.apply(limit.timeInForce(TimeInForce.IOC));
            case 6 -> place.apply(limit.displayQuantity(5));
            case 7 -> client.massCancel(MassCancel.all().side(side)).join();
            default -> place.apply(limit);
        }
    }
}
