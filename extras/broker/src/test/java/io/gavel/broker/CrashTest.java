package io.gavel.broker;

import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.sandbox.Outcome;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

/** Customers trade and retry while instances die at any commit. {@code -Dseed} and {@code -Drounds} search further. */
@Tag("slow")
class CrashTest
{
    private static final long SEED = Long.getLong("seed", 1);
    private static final int ROUNDS = Integer.getInteger("rounds", 8);
    private static final int CUSTOMERS = 5;

    private final Random random = new Random(SEED);
    private final List<Function<Broker, CompletableFuture<Order>>> unanswered = new ArrayList<>();
    private final Map<String, Order> placed = new ConcurrentHashMap<>();
    private final List<Instance> instances = new ArrayList<>();
    private Firm firm;

    private record Instance(Broker broker, Faults faults)
    {
    }

    @Test
    void shouldLoseNothingAndRepeatNothingOnSqlite(@TempDir final Path directory)
    {
        try (Firm opened = new Firm(Firm.sqlite(directory)))
        {
            begin(opened, 1);
            for (int round = 0; round < ROUNDS; round++)
            {
                tradeThroughAFault();
            }
            verify();
        }
    }

    @Test
    @Tag("long")
    void shouldLoseNothingAndRepeatNothingWithTwoInstancesOnPostgres() throws IOException, SQLException
    {
        try (PostgresServer server = new PostgresServer(); Firm opened = new Firm(server.newSchema()))
        {
            begin(opened, 2);
            for (int round = 0; round < ROUNDS; round++)
            {
                tradeThroughAFault();
                if (round % 12 == 5)
                {
                    trade();
                    server.kill();
                    trade();
                    server.start();
                }
            }
            verify();
            Firm.until(() -> instances.stream().filter(instance -> instance.broker.isLeader()).count() == 1);

            // Each instance keeps rows in memory, and must still see what the other has spent.
            final long customerId = firm.customer("1000", 0);
            assertEquals(9, IntStream.range(0, 40).mapToObj(i -> instances.get(i % 2).broker
                .place(customerId, "k" + i % 20, Firm.limit(Side.BUY, 10, "10")).handle((order, refusal) -> order))
                .toList().stream().map(CompletableFuture::join).filter(Objects::nonNull).map(Order::orderId).distinct()
                .count());
        }
    }

    private void begin(final Firm opened, final int count)
    {
        firm = opened;
        for (int i = 0; i < count; i++)
        {
            launch();
        }
        Firm.until(firm.broker::isReady);
        for (int i = 0; i < CUSTOMERS; i++)
        {
            firm.customer("200000", 200);
        }
        firm.sandbox.outcomes().share("firm", 0.03, Outcome.lostAnswer());
        firm.sandbox.outcomes().share("firm", 0.05, Outcome.rejection());
        firm.sandbox.outcomes().share("firm", 0.03, Outcome.droppedStream());
    }

    private void launch()
    {
        final Faults faults = new Faults();
        instances.add(new Instance(firm.launch(faults), faults));
    }

    private void tradeThroughAFault()
    {
        Firm.until(() -> instances.stream().anyMatch(each -> "trading".equals(each.broker.venueStates().get("HOME"))));
        final boolean isForLeader = random.nextInt(4) > 0;
        final Instance victim = instances.stream().filter(each -> each.broker.isLeader() == isForLeader).findFirst()
            .orElse(instances.get(0));
        victim.faults.strikeAt(1 + random.nextInt(8), random.nextBoolean(), random.nextInt(3) > 0);
        trade();
        trade();
        Firm.until(victim.faults::hasStruck);
        trade();
        if (victim.faults.isDead())
        {
            victim.broker.close();
            instances.remove(victim);
            streetTrades();
            launch();
        }
    }

    private void trade()
    {
        for (int i = 0; i < 6; i++)
        {
            final String key = firm.key();
            final long customerId = 1 + random.nextInt(CUSTOMERS);
            final OrderRequest request = new OrderRequest("AAPL", side(), OrderRequest.Type.values()[random.nextInt(2)],
                BigDecimal.valueOf(1 + random.nextInt(9)), price(), OrderRequest.Algo.NONE, null);
            final boolean cancels = random.nextInt(3) == 0;
            unanswered.add(broker -> broker.place(customerId, key, request).thenCompose(order ->
            {
                assertEquals(order.orderId(), placed.computeIfAbsent(key, first -> order).orderId());
                return cancels ? broker.cancel(customerId, "cancel " + key, order.orderId()) :
                    CompletableFuture.completedFuture(order);
            }));
        }
        streetTrades();
        submit();
    }

    private void streetTrades()
    {
        firm.street.place(NewOrder.limit("AAPL", side(), 1 + random.nextInt(20), price())).join();
    }

    /** Sends each open request to some instance, and keeps those whose outcome stays unknown. */
    private boolean submit()
    {
        final Map<Object, CompletableFuture<Throwable>> failures = new HashMap<>();
        unanswered.forEach(request -> failures.put(request, request.apply(
            instances.get(random.nextInt(instances.size())).broker).handle((order, failure) -> failure)));
        unanswered.removeIf(request ->
        {
            final Throwable failure = failures.get(request).join();
            return failure == null || RefusedException.Code.UNAVAILABLE !=
                assertInstanceOf(RefusedException.class, failure.getCause()).code();
        });
        return unanswered.isEmpty();
    }

    private void verify()
    {
        Firm.until(this::submit);
        Firm.eventually(() ->
        {
            final List<Order> open =
                firm.all(Order.class, "orders").stream().filter(order -> !order.status().isFinal()).toList();
            open.forEach(order -> firm.broker.cancel(order.customerId(), "last " + order.orderId(), order.orderId()));
            assertEquals(List.of(), open, "seed " + SEED);
        });
        firm.audit();
        assertEquals(List.of(), firm.omnibus.client().openOrders(0).join());
        assertEquals("", firm.balances(Balance.HOUSE), "seed " + SEED + ": " + firm.incidents());

        final List<Order> orders = firm.all(Order.class, "orders");
        assertEquals(placed.size(), orders.size());
        for (long customerId = 1; customerId <= CUSTOMERS; customerId++)
        {
            verifyCustomer(customerId, orders);
        }
        final List<Notification> told = firm.all(Notification.class, "notifications");
        assertEquals(sidesOfTheFirm(), told.stream().filter(each -> each.kind() == Notification.Kind.FILL).count());
        assertEquals(orders.stream().filter(order -> order.status() != Order.Status.FILLED).count(),
            told.stream().filter(each -> each.orderId() != 0 && each.kind() != Notification.Kind.FILL).count());
    }

    private void verifyCustomer(final long customerId, final List<Order> orders)
    {
        BigDecimal cash = Firm.number("200000");
        BigDecimal shares = Firm.number("200");
        for (final Order order : orders.stream().filter(each -> each.customerId() == customerId).toList())
        {
            final BigDecimal sign = BigDecimal.valueOf(order.terms().side() == Side.BUY ? 1 : -1);
            shares = shares.add(order.progress().filled().multiply(sign));
            cash = cash.subtract(order.progress().worth().multiply(sign)).subtract(order.progress().fees());
        }
        assertEquals((shares.signum() == 0 ? "" : "AAPL " + Firm.text(shares) + ", ") + "USD " + Firm.text(cash),
            firm.balances(customerId));
    }

    /** The venue numbers its trades, so one more of them tells how many there were. */
    private long sidesOfTheFirm()
    {
        firm.street.buy("AAPL", 1, "100.00").join();
        firm.street.sell("AAPL", 1, "100.00").join();
        final List<ExecutionReport> trades =
            firm.street.reports().stream().filter(report -> report.execType() == ExecType.TRADE).toList();
        return 2 * trades.get(trades.size() - 1).matchId() - trades.size();
    }

    private Side side()
    {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private BigDecimal price()
    {
        return BigDecimal.valueOf(9_997 + random.nextInt(7), 2);
    }
}
