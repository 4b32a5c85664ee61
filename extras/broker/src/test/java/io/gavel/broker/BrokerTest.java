package io.gavel.broker;

import io.gavel.sandbox.Outcome;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests and orders, on SQLite and a sandbox venue. */
class BrokerTest
{
    private Firm firm;
    private Broker broker;
    private long alice;

    @BeforeEach
    void start(@TempDir final Path directory)
    {
        firm = new Firm(Firm.sqlite(directory));
        broker = firm.start();
        alice = firm.customer("10000", 0);
    }

    @AfterEach
    void audit()
    {
        try (Firm closing = firm)
        {
            closing.audit();
        }
    }

    @Test
    void shouldHoldPriceAndFeeAndReleaseWhatAFillDoesNotNeed()
    {
        firm.street.sell("AAPL", 4, "99.00").join();

        final Order order = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));
        firm.awaitBalances(alice, "AAPL 4, USD 9603.604 (600.6 held)");
        firm.street.sell("AAPL", 6, "100.00").join();

        assertEquals("996", Firm.text(firm.await(order, Order.Status.FILLED).progress().worth()));
        assertEquals("AAPL 10, USD 9003.4042", firm.balances(alice));
        assertEquals(List.of("Bought 4 AAPL at 99 USD, fee 0.396", "Bought 6 AAPL at 100 USD, fee 0.1998"),
            firm.notified(alice));
        assertEquals("AAPL 1000, USD 990000", firm.balances(Balance.HOUSE));
        assertEquals(6, broker.venueEntries(Firm.HOME, 0, 3).stream().filter(each -> each.account() == alice).count());
    }

    @Test
    void shouldLetTwoCustomersTradeWithEachOther()
    {
        final long bob = firm.customer("1", 10);
        firm.rest(bob, Firm.limit(Side.SELL, 10, "100"));

        firm.place(alice, Firm.limit(Side.BUY, 10, "100"));

        firm.awaitBalances(alice, "AAPL 10, USD 8999");
        firm.awaitBalances(bob, "USD 1000.667");
    }

    @Test
    void shouldNeverOverspendWithConcurrentOrders()
    {
        final List<CompletableFuture<Order>> answers = IntStream.range(0, 50).parallel()
            .mapToObj(i -> broker.place(alice, "k" + i, Firm.limit(Side.BUY, 10, "100"))).toList();

        assertEquals(9, answers.stream().filter(answer -> answer.handle((order, e) -> e == null).join()).count());
        Firm.refused(RefusedException.Code.INSUFFICIENT_FUNDS, broker.withdraw(alice, "w", "USD", Firm.number("992")));
        broker.withdraw(alice, "w", "USD", Firm.number("991")).join();
        assertEquals("USD 9009 (9009 held)", firm.balances(alice));
        Firm.until(() -> firm.all(Child.class, "children").size() == 9);
    }

    @Test
    void shouldDoARequestOnceForItsKey()
    {
        final long bob = firm.customer("10000", 0);
        final CompletableFuture<Order> first = broker.place(alice, "k", Firm.limit(Side.BUY, 10, "100"));
        final CompletableFuture<Order> second = broker.place(alice, "k", Firm.limit(Side.BUY, 10, "100.00"));

        assertEquals(first.join().orderId(), second.join().orderId());
        assertNotEquals(first.join().orderId(), firm.rest(bob, Firm.limit(Side.BUY, 10, "100")).orderId());
        Firm.refused(RefusedException.Code.CONFLICT, broker.place(alice, "k", Firm.limit(Side.BUY, 11, "100")));
        Firm.refused(RefusedException.Code.CONFLICT, broker.cancel(alice, "k", first.join().orderId()));
        assertEquals(broker.deposit(alice, "k", "USD", BigDecimal.ONE).join(),
            broker.deposit(alice, "k", "USD", BigDecimal.ONE).join());
        Firm.refused(RefusedException.Code.CONFLICT, broker.withdraw(alice, "k", "USD", BigDecimal.ONE));
        assertEquals(broker.openCustomer("c", "carol", "a").join(), broker.openCustomer("c", "carol", "b").join());
        Firm.refused(RefusedException.Code.CONFLICT, broker.openCustomer("d", "carol", "a"));
        assertEquals("USD 10001 (1001 held)", firm.balances(alice));
    }

    @Test
    void shouldRefuseBadInputAndChangeNothing()
    {
        final OrderRequest good = Firm.limit(Side.BUY, 1, "100");
        for (final OrderRequest bad : List.of(Firm.limit(Side.BUY, 0, "100"), Firm.limit(Side.BUY, 1, "100.001"),
            Firm.limit(Side.BUY, 1, "1e999999999"), Firm.limit(Side.BUY, 1, "1e-999999999"), good.withPrice(null),
            Firm.limit(Side.NULL_VAL, 1, "1"), OrderRequest.limit("A\0", Side.BUY, BigDecimal.ONE, BigDecimal.ONE),
            OrderRequest.limit("AAPL", Side.BUY, Firm.number("0.5"), BigDecimal.ONE),
            OrderRequest.market("AAPL", Side.BUY, BigDecimal.ONE), good.worked(OrderRequest.Algo.NONE, Instant.MAX),
            good.worked(OrderRequest.Algo.TWAP, Sandbox.START.plusSeconds(60))))
        {
            Firm.refused(RefusedException.Code.INVALID, broker.place(alice, "k", bad));
        }
        Firm.refused(RefusedException.Code.INVALID, broker.place(alice, "", good));
        Firm.refused(RefusedException.Code.INVALID, broker.deposit(alice, "k", "AAPL", Firm.number("0.5")));
        Firm.refused(RefusedException.Code.INVALID, broker.deposit(alice, "k", "USD", Firm.number("-1")));
        Firm.refused(RefusedException.Code.INVALID, broker.openCustomer("k", "two\nlines", "-"));
        Firm.refused(RefusedException.Code.NOT_FOUND, broker.deposit(alice, "k", "EUR", BigDecimal.ONE));
        for (final long nobody : new long[]{Balance.HOUSE, -1, 99})
        {
            Firm.refused(RefusedException.Code.NOT_FOUND, broker.place(nobody, "k", good));
            Firm.refused(RefusedException.Code.NOT_FOUND, broker.withdraw(nobody, "k", "USD", BigDecimal.ONE));
        }
        Firm.refused(RefusedException.Code.INSUFFICIENT_FUNDS, broker.place(alice, "k", Firm.limit(Side.SELL, 1, "1")));

        assertEquals("USD 10000", firm.balances(alice));
        assertEquals(List.of(), firm.all(Order.class, "orders"));
    }

    @Test
    void shouldSayCanceledOnlyWhenTheVenueHas()
    {
        final Order order = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));
        final long bob = firm.customer("1", 0);
        Firm.refused(RefusedException.Code.NOT_FOUND, broker.cancel(bob, "c", order.orderId()));
        assertEquals(Optional.empty(), broker.order(bob, order.orderId()));
        assertEquals(List.of(), broker.children(bob, order.orderId()));

        assertEquals(Order.Status.CANCELING, broker.cancel(alice, "c", order.orderId()).join().status());
        firm.await(order, Order.Status.CANCELED);
        assertEquals(List.of(), firm.omnibus.client().openOrders(0).join());
        assertEquals("USD 10000", firm.balances(alice));

        firm.sandbox.outcomes().next(Outcome.fillBeforeCancel());
        final Order late = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));
        broker.cancel(alice, "d", late.orderId()).join();
        firm.await(late, Order.Status.FILLED);
        assertEquals(List.of("Your order to buy has ended with 10 AAPL unfilled: you cancelled it",
            "Bought 10 AAPL at 100 USD, fee 0.333"), firm.notified(alice));
    }

    @Test
    void shouldBlameTheFirmAndTellStaffWhereTheOmnibusAccountIsShort()
    {
        final long bob = firm.customer("9000000", 0);

        final Order order = firm.place(bob, Firm.limit(Side.BUY, 20_000, "100"));

        assertEquals("BROKER_LACKS_FUNDS", firm.await(order, Order.Status.REJECTED).reason());
        assertTrue(firm.incidents().contains("too little USD for order " + order.orderId()), firm::incidents);
    }

    @Test
    void shouldGoOnAfterOrdersThatNoVenueCanRepresent()
    {
        final long bob = firm.customer("1", 999_999_999_999_999_999L);

        firm.await(firm.place(bob, Firm.limit(Side.SELL, 1, "999999999999999999")), Order.Status.REJECTED);
        firm.await(firm.place(bob, Firm.limit(Side.SELL, 999_999_999_999_999_999L, "1")), Order.Status.REJECTED);

        firm.rest(alice, Firm.limit(Side.BUY, 1, "100"));
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldBoundAMarketOrderByTheLastPrice()
    {
        firm.street.sell("AAPL", 6, "100.00").join();
        firm.street.sell("AAPL", 5, "105.01").join();
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 1, "100")), Order.Status.FILLED);

        final Order order = firm.place(alice, OrderRequest.market("AAPL", Side.BUY, BigDecimal.TEN));

        assertEquals("105", Firm.text(order.terms().price()));
        assertEquals("IOC_REMAINDER", firm.await(order, Order.Status.EXPIRED).reason());
        assertEquals("AAPL 6, USD 9399.4", firm.balances(alice));
    }

    @Test
    void shouldReleaseTheHoldOfWhatTheVenueEnds()
    {
        firm.sandbox.outcomes().next(Outcome.rejection());
        final Order rejected = firm.await(firm.place(alice, Firm.limit(Side.BUY, 1, "100")), Order.Status.REJECTED);
        assertEquals("RESTRICTED_INSTRUMENT", rejected.reason());

        final Order byHand = firm.rest(alice, Firm.limit(Side.BUY, 2, "100"));
        firm.omnibus.client().cancelOrder(firm.omnibus.client().openOrders(0).join().get(0).orderId()).join();
        firm.await(byHand, Order.Status.CANCELED);

        final Order day = firm.rest(alice, Firm.limit(Side.BUY, 3, "100"));
        Firm.accepted(firm.sandbox.operator().closeDay());
        assertEquals("DAY_ENDED", firm.await(day, Order.Status.EXPIRED).reason());
        assertEquals("USD 10000", firm.balances(alice));
        assertEquals(3, firm.notified(alice).size());
    }

    @Test
    void shouldBookACorrectionAndABustWithTheirFees()
    {
        firm.street.sell("AAPL", 10, "100.00").join();
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "100")), Order.Status.FILLED);

        Firm.accepted(firm.sandbox.operator().ledger().correctTrade(1, "AAPL", Firm.number("99"), Firm.number("8")));
        firm.awaitBalances(alice, "AAPL 8, USD 9207.208");
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1));
        firm.awaitBalances(alice, "USD 10000");

        broker.close();
        firm.start();
        assertEquals(List.of("Bought 10 AAPL at 100 USD, fee 1",
            "Your trade of 10 AAPL at 100 USD, fee 1 is corrected to 8 AAPL at 99 USD, fee 0.792",
            "Your trade of 8 AAPL at 99 USD, fee 0.792 is void"), firm.notified(alice));
    }

    @Test
    void shouldAdvanceWhatABustTakesFromACustomerWhoNoLongerHasIt()
    {
        firm.street.sell("AAPL", 10, "100.00").join();
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "100")), Order.Status.FILLED);
        broker.withdraw(alice, "w", "AAPL", Firm.number("4")).join();
        final Order uncovered = firm.rest(alice, Firm.limit(Side.SELL, 6, "200"));

        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1));

        assertEquals("INSUFFICIENT_FUNDS", firm.await(uncovered, Order.Status.CANCELED).reason());
        assertEquals("USD 10000", firm.balances(alice));
        assertEquals("customer 1 owes 4 AAPL after a bust, which the house has advanced. The name is key 2",
            firm.incidents());
    }

    @Test
    void shouldCancelAnOrderWhoseRouterWouldOverfillOrOverpay()
    {
        broker.close();
        firm.router = (order, children, now, venues) -> new Router.Plan(List.of(
            new Router.Slice(Firm.HOME, BigDecimal.TEN, Firm.number("100"), TimeInForce.DAY)), null);
        firm.start();

        firm.await(firm.place(alice, Firm.limit(Side.BUY, 9, "100")), Order.Status.CANCELED);
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "99.99")), Order.Status.CANCELED);

        assertEquals(List.of(), firm.all(Child.class, "children"));
        assertTrue(firm.incidents().contains("does not fit the order"));
    }
}
