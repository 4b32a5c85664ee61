package io.gavel.broker.model;

import io.gavel.broker.Balance;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Incident;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.Router;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Consents;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.awaitility.Awaitility;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A broker that a test stops and starts on one database. Orders for an odd number of shares go to the last venue. */
public final class RestartingBroker implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("broker.patience.seconds", 60));

    /** Null while it is stopped. */
    public Broker broker;

    private final String database;
    private final List<ListingVenue> venues;
    private final AtomicReference<Runnable> beforeRouting = new AtomicReference<>();
    private BrokerSettings settings;
    private int keys;

    /** The first venue is the home. */
    public RestartingBroker(final String database, final List<ListingVenue> venues)
    {
        this.database = database;
        this.venues = venues;
    }

    public static String sqlite(final Path directory)
    {
        return "jdbc:sqlite:" + directory.resolve("broker.db");
    }

    /** Such as "ACME 10, USD 500": by symbol, without zeros. */
    public static String text(final Map<String, BigDecimal> amounts)
    {
        return new TreeMap<>(amounts).entrySet().stream().filter(each -> each.getValue().signum() != 0)
            .map(each -> each.getKey() + " " + each.getValue().stripTrailingZeros().toPlainString())
            .collect(Collectors.joining(", "));
    }

    /** Starts it unless it runs, and waits until it trades at every venue. */
    public Broker start()
    {
        if (broker == null)
        {
            settings = new BrokerSettings(database, venues.stream().map(ListingVenue::settings).toList(),
                (order, children, now, funds) -> plan(order, children, funds),
                venues.get(0).sandbox.clock().withZone(ZoneOffset.UTC));
            broker = Broker.start(settings);
            eventually(() -> assertEquals(Set.of("trading"), Set.copyOf(broker.venueStates().values())));
        }
        return broker;
    }

    public void stop()
    {
        if (broker != null)
        {
            broker.close();
            broker = null;
        }
    }

    /** Waits until the ledger has what the venues have. */
    public void catchUp()
    {
        start();
        eventually(() -> venues.forEach(
            venue -> assertEquals(text(venue.balances()), text(broker.omnibus(venue.name)), venue.name)));
    }

    /** Has the broker look at its venues until a check passes. */
    public void eventually(final Runnable check)
    {
        Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval((polls, last) -> Duration.ofMillis(Math.min(100, 4L * polls)))
            .atMost(PATIENCE).untilAsserted(() ->
            {
                try
                {
                    check.run();
                }
                catch (final AssertionError notYet)
                {
                    broker.refresh();
                    throw notYet;
                }
            });
    }

    /** Runs once, when the broker has checked its venues and is about to route an order. */
    public void beforeNextRouting(final Runnable task)
    {
        beforeRouting.set(task);
    }

    public String key()
    {
        return "key " + ++keys;
    }

    /** Opens a customer with deposits such as "ACME 1000". */
    public long customer(final String... deposits)
    {
        final long customerId = broker.openCustomer(key(), key(), "-").join().customerId();
        List.of(deposits).forEach(what -> deposit(customerId, what));
        return customerId;
    }

    public void deposit(final long customerId, final String what)
    {
        broker.deposit(customerId, key(), what.split(" ")[0], new BigDecimal(what.split(" ")[1])).join();
    }

    /** Gives the customer a second factor, and his consent to a withdrawal. */
    void allowOneShare(final long customerId, final String symbol)
    {
        final String key = key();
        broker.database().write(tables ->
        {
            tables.update("INSERT INTO factors VALUES (?, 1, 1, '') ON CONFLICT DO NOTHING", customerId);
            return Consents.give(new Books(tables, settings), customerId, key, symbol, BigDecimal.ONE);
        }).join();
    }

    /**
     * Places a limit order, and waits until a venue has answered it or it has ended. One that finds no venue is
     * cancelled, as it would wait for a clock that stands.
     */
    public Order place(
        final long customerId, final Side side, final long quantity, final String symbol, final String price)
    {
        final Order order = broker.place(customerId, key(),
            OrderRequest.limit(symbol, side, BigDecimal.valueOf(quantity), new BigDecimal(price))).join();
        Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(2)).atMost(PATIENCE)
            .until(() -> isAnswered(now(order)));
        return now(order);
    }

    private boolean isAnswered(final Order order)
    {
        if (order.progress().working().signum() == 0 && order.wakeAt() != null &&
            order.wakeAt().isAfter(order.placedAt().plusMillis(500)))
        {
            broker.cancel(order.customerId(), key(), order.orderId()).join();
        }
        return order.status().isFinal() || broker.children(order.customerId(), order.orderId()).stream()
            .anyMatch(child -> child.state() == Child.State.OPEN);
    }

    public Order now(final Order order)
    {
        return broker.order(order.customerId(), order.orderId()).orElseThrow();
    }

    public String holdings(final long account)
    {
        return text(broker.balances(account).stream().filter(each -> each.balance().signum() != 0)
            .collect(Collectors.toMap(Balance::asset, Balance::balance)));
    }

    /** The holdings, and the debts below zero. It fails where the customer has both in one asset. */
    public String positions(final long customerId)
    {
        final Map<String, BigDecimal> positions = new TreeMap<>();
        broker.debts(customerId).forEach((asset, debt) -> positions.put(asset, debt.negate()));
        broker.balances(customerId).stream().filter(each -> each.balance().signum() != 0)
            .forEach(each -> assertNull(positions.put(each.asset(), each.balance()), each::toString));

        return text(positions);
    }

    public void awaitHoldings(final long account, final String expected)
    {
        eventually(() -> assertEquals(expected, holdings(account)));
    }

    public String incidents()
    {
        return broker.incidents(Long.MAX_VALUE, Broker.PAGE_MAX).stream().map(Incident::text)
            .collect(Collectors.joining("\n"));
    }

    @Override
    public void close()
    {
        stop();
    }

    private Router.Plan plan(final Order order, final List<Child> children, final List<Router.Funds> funds)
    {
        Optional.ofNullable(beforeRouting.getAndSet(null)).ifPresent(Runnable::run);
        final String venue = venues.get(order.terms().quantity().intValue() % 2 * (venues.size() - 1)).name;
        return children.isEmpty() && funds.stream().anyMatch(each -> each.instrument().venue().equals(venue)) ?
            new Router.Plan(
            List.of(new Router.Slice(venue, order.unrouted(), order.terms().price(), TimeInForce.DAY)), null) :
            Router.Plan.NOTHING;
    }
}
