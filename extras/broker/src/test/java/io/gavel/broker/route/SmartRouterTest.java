package io.gavel.broker.route;

import io.gavel.broker.Balance;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Outcome;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import static java.math.BigDecimal.valueOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A real broker on three sandboxes. Their clocks are held, and the broker's runs. */
@Tag("slow")
class SmartRouterTest
{
    private static final Market AAPL = Market.of("AAPL").levels(1);

    private final Map<RoutedVenue, Trader> accounts = new LinkedHashMap<>();
    @TempDir
    private Path directory;
    private List<RoutedVenue> venues;
    private RoutedVenue home;
    private RoutedVenue east;
    private RoutedVenue west;
    private SmartRouter router;
    private Broker broker;
    private long customer;
    private int keys;
    private volatile Instant timeAtZero = Sandbox.START.minusNanos(System.nanoTime());

    @BeforeEach
    void startVenues()
    {
        home = new RoutedVenue("HOME", 1_000, directory);
        east = new RoutedVenue("EAST", 3_000, directory);
        west = new RoutedVenue("WEST", 0, directory);
        venues = List.of(home, east, west);
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(broker, router, home, east, west);
    }

    @Test
    void shouldTradeAtThePriceOfTheBestSplitByBruteForce()
    {
        final SplittableRandom random = new SplittableRandom(34);
        final List<String> symbols = IntStream.range(0, 12).mapToObj(i -> "S" + i).toList();
        final Map<RoutedVenue, Integer> lots = Map.of(home, 1, east, 10, west, 5);
        for (final RoutedVenue venue : venues)
        {
            final Map<String, BigDecimal> funds = new HashMap<>(Map.of("USD", valueOf(venue == west ? 500 : 5_000)));
            for (final String symbol : symbols)
            {
                venue.sandbox.list(Market.of(symbol).lot("" + lots.get(venue)).tick(venue == east ? "0.02" : "0.01"));
                funds.put(symbol, valueOf(random.nextInt(10, 60)));
            }
            accounts.put(venue, venue.sandbox.trader("omnibus", funds));
        }
        startBroker();

        int splits = 0;
        for (final String symbol : symbols)
        {
            final boolean isBuy = symbols.indexOf(symbol) % 2 == 0;
            final long limit = isBuy ? 1_020 : 980;
            final List<BruteForce.Venue> books =
                venues.stream().map(venue -> restOrders(venue, symbol, lots.get(venue), isBuy, random)).toList();
            final long quantity = BruteForce.best(books, isBuy, random.nextInt(20, 70), limit).quantity();

            final Order order = awaitEnd(place(OrderRequest.market(symbol, isBuy ? Side.BUY : Side.SELL,
                valueOf(quantity)).withPrice(valueOf(limit, 2))));

            final Order.Progress traded = order.progress();
            assertEquals(BruteForce.best(books, isBuy, quantity, limit), BruteForce.Outcome.of(traded.filled(),
                traded.fees().add(isBuy ? traded.worth() : traded.worth().negate())), symbol + children(order));
            splits += children(order).size() > 1 ? 1 : 0;
        }
        assertTrue(splits >= 8, "only " + splits + " orders were split");
    }

    @Test
    void shouldEndATwapAtASplitAndWorkTheNextOneWhereTheSplitIsMade()
    {
        list(AAPL.depth(2_000), "10.20", "10.00", "10.10");
        startBroker();
        final Order order = place(buy(1_000, "11").worked(OrderRequest.Algo.TWAP, now().plusSeconds(10_000)));
        awaitFilled(order, 10);

        west.sandbox.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 0).join();
        west.sandbox.clock().advance(Duration.ofMillis(100));
        assertEquals("CORPORATE_ACTION", awaitEnd(order).reason());
        west.sandbox.trader("seller").sell("AAPL", 10, "10.50").join();
        west.awaitMarketData();
        final Order next = place(buy(1_000, "11").worked(OrderRequest.Algo.TWAP, now().plusSeconds(10_000)));
        awaitFilled(next, 10);

        assertEquals(List.of("WEST IOC 10@10.5 FILLED"), children(next));
    }

    @Test
    void shouldNeverOverfillWhenAVenueIsKilledHalfwayWithItsAnswer()
    {
        list(AAPL.depth(2_000), "10.20", "10.00", "10.10");
        startBroker();
        final Order order = place(buy(1_000, "11").worked(OrderRequest.Algo.TWAP, now().plusSeconds(10_000)));
        awaitFilled(order, 10);
        advanceTo(order, 4_900);
        awaitFilled(order, 500);

        east.sandbox.outcomes().next("omnibus", Outcome.lateAnswer(Duration.ofHours(1)));
        advanceTo(order, 5_900);
        await().until(() -> bought(east) == 600);
        east.close();
        advanceTo(order, 9_900);

        final Order after = awaitFilled(order, 900);
        assertEquals(List.of(0L, 400L), List.of(bought(home), bought(west)));
        assertEquals(100, after.progress().working().longValueExact());
        assertEquals(Order.Status.OPEN, after.status());
        assertEquals(1, broker.children(customer, order.orderId()).stream()
            .filter(child -> child.state() == Child.State.UNKNOWN).count());
    }

    @Test
    void shouldLeaveOutHaltedStaleAndRejectingVenuesAndRestWhereTheFundsAre()
    {
        list(AAPL, "10.00", "10.10", "10.20");
        venues.forEach(venue -> venue.sandbox.list(Market.of("MSFT").levels(1).mid(venue == west ? "10.20" : "10.00")));
        home.sandbox.operator().day().haltMarket().join();
        startBroker();
        east.sandbox.outcomes().next("omnibus", Outcome.rejection());
        assertEquals(List.of("EAST IOC 60@10.11 REJECTED", "WEST IOC 60@10.21 FILLED"),
            children(awaitEnd(place(buy(60, "11")))));

        east.stopMarketData();
        assertEquals(List.of("WEST IOC 100@10.21 FILLED", "WEST DAY 10@11 OPEN"),
            awaitResting(place(OrderRequest.limit("MSFT", Side.BUY, valueOf(110), valueOf(11)))));

        // Each venue has 20,000, and WEST has spent or holds 1,743.60.
        assertEquals(List.of("WEST DAY 3651@5 OPEN", "HOME DAY 1349@5 REJECTED", "EAST DAY 1349@5 OPEN"),
            awaitResting(place(OrderRequest.limit("MSFT", Side.BUY, valueOf(5_000), valueOf(5)))));
    }

    @Test
    void shouldFollowTheVolumeOfEarlierDaysOnly()
    {
        list(AAPL.depth(2_000), "10.00", "20.00", "20.00");
        final Trader crowd = home.sandbox.trader("crowd");
        crowd.buy("AAPL", 30, "11").join();
        home.sandbox.clock().advance(Duration.ofMinutes(15));
        crowd.buy("AAPL", 10, "11").join();
        home.sandbox.clock().advanceTo(Sandbox.START.plus(Duration.ofDays(1)));
        crowd.buy("AAPL", 500, "11").join();
        home.awaitHistory();
        timeAtZero = timeAtZero.plus(Duration.ofDays(1));
        startBroker();

        // The clock has run for some seconds, so the first quarter of an hour is a little shorter.
        final Instant end = Sandbox.START.plus(Duration.ofDays(1)).plus(Duration.ofMinutes(30));
        final Order order = place(buy(10, "11").worked(OrderRequest.Algo.VWAP, end));
        advanceTo(order, 880);
        awaitFilled(order, 7);

        home.sandbox.book(AAPL);
        home.awaitMarketData();
        advanceTo(order, 1_800);
        assertEquals(7, awaitEnd(order).progress().filled().longValueExact());
    }

    private void list(final Market market, final String... mids)
    {
        for (final RoutedVenue venue : venues)
        {
            venue.sandbox.list(market.mid(mids[venues.indexOf(venue)]));
            accounts.put(venue, venue.sandbox.trader("omnibus", Map.of("USD", valueOf(20_000))));
        }
    }

    /** Fills one side of a book by chance, and tells what the venue then offers. */
    private BruteForce.Venue restOrders(
        final RoutedVenue venue, final String symbol, final int lot, final boolean isBuy, final SplittableRandom random)
    {
        final Trader maker = venue.sandbox.trader("maker");
        final List<Long> cents = new ArrayList<>();
        for (long price = 2 * random.nextInt(497, 503); cents.size() * lot < 50; price += isBuy ? 2 : -2)
        {
            final int lots = random.nextInt(1, 2 + 15 / lot);
            final String text = valueOf(price, 2).toString();
            (isBuy ? maker.sell(symbol, lots * lot, text) : maker.buy(symbol, lots * lot, text)).join();
            cents.addAll(Collections.nCopies(lots, price));
        }
        venue.awaitMarketData();
        final Trader omnibus = accounts.get(venue);
        return new BruteForce.Venue(lot, cents, venue.feeMillionths,
            (isBuy ? omnibus.balance("USD").movePointRight(2) : omnibus.balance(symbol)).longValue());
    }

    /** With one customer, who owns all that the venues hold. */
    private void startBroker()
    {
        final Map<String, URI> marketData = new LinkedHashMap<>();
        venues.forEach(venue -> marketData.put(venue.name, venue.marketData));
        venues.forEach(RoutedVenue::awaitMarketData);
        router = new SmartRouter(marketData, System::nanoTime);
        final InstantSource clock = this::now;
        broker = Broker.start(new BrokerSettings("jdbc:sqlite:" + directory.resolve("broker.db"),
            venues.stream().map(venue -> new BrokerSettings.Venue(
                venue.name, accounts.get(venue)::context, accounts.get(venue).accountId(), null)).toList(),
            router, clock.withZone(ZoneOffset.UTC)));
        await().until(() -> broker.isReady() && venues.stream().noneMatch(each -> broker.omnibus(each.name).isEmpty()));
        customer = broker.openCustomer("open", "alice", "").join().customerId();
        broker.balances(Balance.HOUSE)
            .forEach(owned -> broker.deposit(customer, owned.asset(), owned.asset(), owned.balance()).join());
    }

    private Instant now()
    {
        return timeAtZero.plusNanos(System.nanoTime());
    }

    private void advanceTo(final Order order, final long seconds)
    {
        timeAtZero = order.placedAt().plusSeconds(seconds).minusNanos(System.nanoTime());
    }

    private static OrderRequest buy(final long quantity, final String price)
    {
        return OrderRequest.limit("AAPL", Side.BUY, valueOf(quantity), new BigDecimal(price));
    }

    private Order place(final OrderRequest request)
    {
        return broker.place(customer, "order-" + keys++, request).join();
    }

    private long bought(final RoutedVenue venue)
    {
        return venue.sandbox.operatorClient().account(accounts.get(venue).accountId()).join().balance("AAPL").balance()
            .longValueExact();
    }

    private Order awaitEnd(final Order order)
    {
        return awaitOrder(order, now -> now.status().isFinal());
    }

    private Order awaitFilled(final Order order, final long quantity)
    {
        return awaitOrder(order, now -> now.progress().filled().longValueExact() == quantity);
    }

    private List<String> awaitResting(final Order order)
    {
        awaitOrder(order, now -> children(now).stream().noneMatch(child -> child.endsWith("UNKNOWN")) &&
            children(now).stream().reduce("", (earlier, last) -> last).matches(".* DAY .* OPEN"));
        return children(order);
    }

    private Order awaitOrder(final Order order, final Predicate<Order> condition)
    {
        await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30)).untilAsserted(() ->
        {
            final Order now = broker.order(customer, order.orderId()).orElseThrow();
            assertTrue(condition.test(now), () -> now + " " + children(now));
        });
        return broker.order(customer, order.orderId()).orElseThrow();
    }

    private List<String> children(final Order order)
    {
        return broker.children(customer, order.orderId()).stream().map(child -> String.join(" ", child.slice().venue(),
            child.slice().timeInForce().name(), plain(child.slice().quantity()) + "@" + plain(child.slice().price()),
            child.state().name())).toList();
    }

    private static String plain(final BigDecimal value)
    {
        return value.stripTrailingZeros().toPlainString();
    }
}
