package io.gavel.broker;

import io.gavel.client.AdminReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.Trader;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.OrderParties;
import org.awaitility.Awaitility;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.math.BigDecimal.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A sandbox venue in which a firm has an omnibus account, and the brokers that a test starts on it. */
final class Firm implements AutoCloseable
{
    static final String HOME = "HOME";

    final Sandbox sandbox;
    final Trader omnibus;
    final Trader street;
    final List<BrokerSettings.Venue> otherVenues = new ArrayList<>();
    Map<String, OrderParties> parties = Map.of();
    Router router = Router.DIRECT;
    Duration venueAhead = Duration.ZERO;
    BrokerSettings.Gateway gateway;
    Supplier<GavelClient.Context> logon;
    Broker broker;

    private final String database;
    private final List<Broker> brokers = new ArrayList<>();
    private final AtomicLong keys = new AtomicLong();
    private SandboxGateways gateways;

    private record Line(Entry entry, long assetId)
    {
    }

    private record Holding(Balance balance, long assetId)
    {
    }

    private record Placed(Order order, long baseId, long quoteId)
    {
    }

    /** The firm has 1,000,000 USD and 1,000 AAPL. The book is empty, and a taker pays ten basis points. */
    Firm(final String database)
    {
        this(database, Sandbox.start());
    }

    Firm(final String database, final Sandbox sandbox)
    {
        this.database = database;
        this.sandbox = sandbox;
        sandbox.list(Market.of("AAPL"));
        omnibus = sandbox.trader("firm", Map.of("USD", number("1000000"), "AAPL", number("1000")));
        logon = omnibus::context;
        street = sandbox.trader("street", Map.of("USD", number("100000000"), "AAPL", number("1000000")));
        accepted(sandbox.operator().ledger().setFeeAccount(sandbox.trader("fees").accountId()));
        accepted(sandbox.operator().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 333, 1000, 0)));
    }

    static String sqlite(final Path directory)
    {
        return "jdbc:sqlite:" + directory.resolve("broker.db");
    }

    static BigDecimal number(final String text)
    {
        return new BigDecimal(text);
    }

    static OrderRequest limit(final Side side, final long quantity, final String price)
    {
        return OrderRequest.limit("AAPL", side, BigDecimal.valueOf(quantity), number(price));
    }

    static void accepted(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, answer.join().rejectReason());
    }

    static void until(final Supplier<Boolean> condition)
    {
        eventually(() -> assertTrue(condition.get()));
    }

    static void eventually(final Runnable check)
    {
        Awaitility.await().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5))
            .atMost(Duration.ofSeconds(30)).ignoreExceptionsInstanceOf(RefusedException.class)
            .untilAsserted(check::run);
    }

    static RefusedException refused(final RefusedException.Code code, final CompletableFuture<?> answer)
    {
        final RefusedException refusal =
            assertInstanceOf(RefusedException.class, assertThrows(CompletionException.class, answer::join).getCause());
        assertEquals(code, refusal.code(), refusal.getMessage());
        return refusal;
    }

    /** The brokers that start from now on know the venue's gateway. */
    Firm withGateway()
    {
        gateways = SandboxGateways.start(sandbox);
        final Access access = gateways.access("firm");
        gateway = new BrokerSettings.Gateway(URI.create(access.url()), access.apiKey(), access.secret());
        return this;
    }

    BrokerSettings.Venue venue(final String name)
    {
        return new BrokerSettings.Venue(name, logon, omnibus.accountId(), gateway);
    }

    BrokerSettings settings()
    {
        return new BrokerSettings(database, Stream.concat(Stream.of(venue(HOME)), otherVenues.stream()).toList(),
            router, Clock.offset(sandbox.clock().withZone(ZoneOffset.UTC), venueAhead.negated()));
    }

    Broker launch(final UnaryOperator<Connection> connections)
    {
        broker = new Broker(settings(), parties, connections);
        brokers.add(broker);
        return broker;
    }

    /** Starts a broker, and waits until it trades. */
    Broker start()
    {
        launch(UnaryOperator.identity());
        awaitTrading();
        return broker;
    }

    void awaitTrading()
    {
        eventually(() -> assertEquals(Set.of("trading"), Set.copyOf(broker.venueStates().values())));
    }

    String key()
    {
        return "key " + keys.incrementAndGet();
    }

    long customer(final String usd, final long shares)
    {
        final long customerId = broker.openCustomer(key(), key(), "-").join().customerId();
        broker.deposit(customerId, key(), "USD", number(usd)).join();
        if (shares > 0)
        {
            broker.deposit(customerId, key(), "AAPL", BigDecimal.valueOf(shares)).join();
        }
        return customerId;
    }

    Order place(final long customerId, final OrderRequest request)
    {
        return broker.place(customerId, key(), request).join();
    }

    /** Places an order, and waits until the venue has it. */
    Order rest(final long customerId, final OrderRequest request)
    {
        final Order order = place(customerId, request);
        until(() -> broker.children(customerId, order.orderId()).stream()
            .anyMatch(child -> child.state() == Child.State.OPEN));
        return order;
    }

    /** Lets a broker die in the commit that stores an order's child, which is done. */
    Order storeWithoutSending(final long customerId, final OrderRequest request)
    {
        broker.close();
        final Faults faults = new Faults();
        router = (order, children, now, venues) ->
        {
            faults.strikeAt(1, true, true);
            return Router.DIRECT.plan(order, children, now, venues);
        };
        launch(faults);
        awaitTrading();
        final Order order = place(customerId, request);
        until(faults::isDead);
        assertEquals(Child.State.UNKNOWN, broker.children(customerId, order.orderId()).get(0).state());
        broker.close();
        router = Router.DIRECT;
        return order;
    }

    Order now(final Order order)
    {
        return broker.order(order.customerId(), order.orderId()).orElseThrow();
    }

    Order await(final Order order, final Order.Status status)
    {
        eventually(() -> assertEquals(status, now(order).status()));
        return now(order);
    }

    /** Such as "AAPL 10, USD 500 (100 held)". */
    String balances(final long account)
    {
        return broker.balances(account).stream().filter(each -> each.balance().signum() != 0)
            .map(each -> each.asset() + " " + text(each.balance()) +
                (each.held().signum() == 0 ? "" : " (" + text(each.held()) + " held)"))
            .collect(Collectors.joining(", "));
    }

    void awaitBalances(final long account, final String expected)
    {
        eventually(() -> assertEquals(expected, balances(account)));
    }

    /** Oldest first, without those of deposits. */
    List<String> notified(final long customerId)
    {
        return broker.notifications(customerId, Long.MAX_VALUE, Broker.PAGE_MAX).stream()
            .filter(each -> each.kind() != Notification.Kind.DEPOSIT)
            .sorted(Comparator.comparing(Notification::notificationId)).map(Notification::text).toList();
    }

    String incidents()
    {
        return broker.incidents(Long.MAX_VALUE, Broker.PAGE_MAX).stream().map(Incident::text)
            .collect(Collectors.joining("\n"));
    }

    <T> List<T> all(final Class<T> type, final String table)
    {
        return broker.database().read(tables -> tables.list(type, "SELECT * FROM " + table));
    }

    /** Waits until the ledger has what the venue has, and checks every invariant of the books. */
    void audit()
    {
        for (final String asset : List.of("USD", "AAPL"))
        {
            eventually(() -> assertEquals(
                text(omnibus.balance(asset)), text(broker.omnibus(HOME).getOrDefault(asset, ZERO)), asset));
        }
        final Map<List<?>, BigDecimal> posted = new HashMap<>();
        for (final Line line : all(Line.class, "entries ORDER BY entry_id"))
        {
            final Entry entry = line.entry;
            posted.merge(List.of(entry.contra(), line.assetId),
                entry.contra() == Balance.HOUSE ? entry.amount().negate() : entry.amount(), BigDecimal::add);
            assertEquals(text(entry.balance()),
                text(posted.merge(List.of(entry.account(), line.assetId), entry.amount(), BigDecimal::add)));
            assertTrue(entry.account() <= 0 || entry.balance().signum() >= 0, entry::toString);
        }
        final Map<List<?>, BigDecimal> held = auditOrders();
        final Map<String, BigDecimal> owedLessOwned = new HashMap<>();
        for (final Holding holding : all(Holding.class, "balances"))
        {
            final Balance balance = holding.balance;
            final List<?> key = List.of(balance.account(), holding.assetId);
            assertEquals(text(posted.getOrDefault(key, ZERO)), text(balance.balance()), key::toString);
            owedLessOwned.merge(balance.asset(), balance.account() < 0 && balance.account() != Balance.SUSPENSE ?
                balance.balance().negate() : balance.balance(), BigDecimal::add);
            if (balance.account() > 0)
            {
                assertEquals(text(held.getOrDefault(key, ZERO)), text(balance.held()), key::toString);
                assertTrue(balance.available().signum() >= 0, balance::toString);
            }
        }
        owedLessOwned.forEach((asset, sum) -> assertEquals(0, sum.signum(), asset));
    }

    @Override
    public void close()
    {
        brokers.forEach(Broker::close);
        if (gateways != null)
        {
            gateways.close();
        }
        sandbox.close();
    }

    static String text(final BigDecimal number)
    {
        return number.stripTrailingZeros().toPlainString();
    }

    private Map<List<?>, BigDecimal> auditOrders()
    {
        final Map<Long, List<Child>> children =
            all(Child.class, "children").stream().collect(Collectors.groupingBy(Child::orderId));
        final Map<List<?>, BigDecimal> held = new HashMap<>();
        for (final Placed placed : all(Placed.class, "orders"))
        {
            final Order order = placed.order;
            final List<Child> own = children.getOrDefault(order.orderId(), List.of());
            assertEquals(text(own.stream().map(Child::filled).reduce(ZERO, BigDecimal::add)),
                text(order.progress().filled()), order::toString);
            assertEquals(text(own.stream().map(Child::working).reduce(ZERO, BigDecimal::add)),
                text(order.progress().working()), order::toString);
            assertTrue(order.unrouted().signum() >= 0, order::toString);
            held.merge(List.of(order.customerId(), order.terms().side() == Side.SELL ? placed.baseId : placed.quoteId),
                order.held(), BigDecimal::add);
        }
        return held;
    }
}
