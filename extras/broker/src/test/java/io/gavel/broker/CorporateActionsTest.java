package io.gavel.broker;

import io.gavel.broker.books.Books;
import io.gavel.broker.books.Custody;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.VenueAction;
import io.gavel.broker.books.VenueAsset;
import io.gavel.broker.books.VenueEvents;
import io.gavel.broker.store.Database;
import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Splits, dividends and deposits at the venue. Its omnibus account has 1,000 shares, all of them the customers'. */
@Tag("slow")
class CorporateActionsTest
{
    private static final Notice ONE_USD = new Notice("AAPL", 1, 1, BigDecimal.ONE, "USD");

    @TempDir
    Path directory;

    private Firm firm;
    private long alice;
    private long bob;

    @BeforeEach
    void open()
    {
        firm = new Firm(Firm.sqlite(directory));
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
    void shouldPassEachOnOnceAndLeaveTheRoundingToTheHouse()
    {
        firm.withGateway();
        start();
        final Order order = firm.rest(alice, Firm.limit(Side.SELL, 999, "500"));

        dividend(firm, "0.333333333");
        firm.awaitBalances(alice, "AAPL 999, USD 500332.99999966");
        assertEquals("CORPORATE_ACTION", firm.await(order, Order.Status.CANCELED).reason());
        firm.broker.close();
        split(firm, 3, 2);
        dividend(firm, "1");
        Firm.accepted(firm.sandbox.operator().ledger().deposit(firm.omnibus.accountId(), "USD", BigDecimal.TEN, 0));
        firm.start();
        firm.broker.close();
        firm.start();

        assertEquals("AAPL 1498, USD 501860.99999966", firm.balances(alice));
        assertEquals("AAPL 1, USD 500031.33333333", firm.balances(bob));
        assertEquals("AAPL 1, USD -48.99999999", firm.balances(Balance.HOUSE));
        assertEquals(List.of("A dividend paid 0.33333333 USD on your 1 AAPL",
            "A split of 3:2 made your 1 AAPL 1, and paid 30 USD", "A dividend paid 1 USD on your 1 AAPL"),
            firm.notified(bob));
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldSendNoOrderThatCountsOldSharesRightAfterASplit()
    {
        firm.withGateway();
        start();
        split(firm, 1, 10);
        firm.street.buy("AAPL", 50, "1000.00").join();

        // It is refused where the broker has booked the split already.
        firm.broker.place(bob, firm.key(), Firm.limit(Side.SELL, 1, "100")).exceptionally(refused -> null).join();

        firm.awaitBalances(alice, "AAPL 99, USD 500054");
        firm.awaitBalances(bob, "USD 500006");
        Firm.until(() -> firm.all(Order.class, "orders").stream().allMatch(order -> order.status().isFinal()));
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldSplitOnceForTwoVenuesAndShareOutWhatEachPays(@TempDir final Path unused)
    {
        try (Firm second = new Firm(Firm.sqlite(unused)).withGateway())
        {
            final List<List<String>> offered = new CopyOnWriteArrayList<>();
            firm.withGateway().otherVenues.add(second.venue("AWAY"));
            firm.router = (order, children, now, venues) ->
            {
                offered.add(venues.stream().map(funds -> funds.instrument().venue()).toList());
                return Router.Plan.NOTHING;
            };
            start();
            final long carol = firm.customer("1000000", 1000);

            split(firm, 2, 1);
            firm.awaitBalances(carol, "AAPL 2000, USD 1000000");
            routeOne(carol);
            assertTrue(firm.broker.isSplitting("AAPL"));
            split(second, 2, 1);
            Firm.until(() -> "2000".equals(Firm.text(firm.broker.omnibus("AWAY").get("AAPL"))));
            routeOne(carol);
            dividend(firm, "1");
            firm.awaitBalances(carol, "AAPL 2000, USD 1001000");
            dividend(second, "1");
            firm.awaitBalances(carol, "AAPL 2000, USD 1002000");

            assertFalse(firm.broker.isSplitting("AAPL"));
            assertEquals(List.of("NO_LIQUIDITY", "NO_LIQUIDITY"),
                firm.all(Order.class, "orders").stream().map(Order::reason).toList());
            assertTrue(firm.notified(carol).contains("A dividend paid 1000 USD on your 2000 AAPL. " +
                "That is AWAY's part of 1 USD a share, as several venues keep the shares"));
            assertEquals(List.of(List.of("HOME"), List.of("HOME", "AWAY")), offered);
            firm.awaitBalances(Balance.HOUSE, "");
        }
    }

    @Test
    void shouldSplitOnceByTheNoticesForTwoVenuesWithoutGateways(@TempDir final Path unused)
    {
        try (Firm second = new Firm(Firm.sqlite(unused), Sandbox.start(Sandbox.START, 1)))
        {
            firm.otherVenues.add(second.venue("AWAY"));
            start();
            stopAsAnOldBroker();
            split(firm, 1, 10);
            split(second, 1, 10);
            firm.start();

            for (final String venue : List.of("AWAY", Firm.HOME))
            {
                final long execId = firm.broker.venueEntries(venue, 0, 2).get(2).execId();
                firm.broker.bookNotice(venue, execId, new Notice("AAPL", 1, 10, Firm.number("60"), "USD")).join();
            }

            assertEquals("AAPL 99, USD 500054", firm.balances(alice));
            assertEquals("USD 500006", firm.balances(bob));
            final Order order = firm.rest(alice, Firm.limit(Side.SELL, 1, "100"));
            assertEquals(Firm.HOME, firm.broker.children(alice, order.orderId()).get(0).slice().venue());
        }
    }

    @Test
    void shouldRenameTheCustomersSharesWithTheVenuesAndLetThemBeSold()
    {
        start();
        firm.street.sell("AAPL", 1, "100.00").join();
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 1, "100")), Order.Status.FILLED);
        final Order order = firm.rest(alice, Firm.limit(Side.SELL, 9, "500"));

        rename("AAPL", "APPLE");

        firm.awaitBalances(alice, "APPLE 1000, USD 499899.9");
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1));
        firm.awaitBalances(alice, "APPLE 999, USD 500000");
        assertEquals("CORPORATE_ACTION", firm.await(order, Order.Status.CANCELED).reason());
        Firm.until(() -> "APPLE".equals(firm.broker.instruments().get(0).symbol()));
        firm.rest(alice, OrderRequest.limit("APPLE", Side.SELL, BigDecimal.ONE, BigDecimal.TEN));
        rename("APPLE", "AAPL");
        firm.awaitBalances(alice, "AAPL 999, USD 500000");
        firm.awaitBalances(Balance.HOUSE, "");
        assertEquals(List.of("Your 1 AAPL are now called APPLE", "Your 1 APPLE are now called AAPL"),
            firm.notified(bob));
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldLoseNoActionAroundAChangeOfSymbolWhileNoBrokerRan()
    {
        firm.withGateway();
        start();
        firm.broker.close();
        split(firm, 2, 1);
        rename("AAPL", "APPLE");
        finish(firm, firm.sandbox.operator().corporateActions().payDividend("APPLE", payment(firm, "1"), 0));

        firm.start();

        assertEquals("APPLE 2, USD 500002", firm.balances(bob));
        assertEquals("", firm.balances(Balance.HOUSE));
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldPayNoDividendOnSharesWhoseSplitIsNotBookedYet()
    {
        start();
        stopAsAnOldBroker();
        try (Database database = new Database(firm.settings().database(), UnaryOperator.identity()))
        {
            database.write(tables ->
            {
                // A market data gateway that was started between the two knows only the terms of the second.
                final Books books = new Books(tables, firm.settings());
                final long id = new Custody(books, Firm.HOME).omnibus().transferId();
                final VenueAsset.Name shares = new VenueAsset.Name(0, "AAPL");
                final VenueAsset.Name cash = new VenueAsset.Name(0, "USD");
                new VenueEvents(books, Firm.HOME, List.of(), List.of(
                    new Custody.Transfer(id + 1, Entry.Kind.SPLIT, Map.of(shares, Firm.number("1000"))),
                    new Custody.Transfer(id + 2, Entry.Kind.DIVIDEND, Map.of(cash, Firm.number("2000")))))
                    .book(List.of(new VenueAction(0, id + 2, Sandbox.START, shares, 1, 1, BigDecimal.ONE, cash)),
                    Map.of());
                return null;
            }).join();
        }
        split(firm, 2, 1);
        dividend(firm, "1");
        final long execId = firm.start().entries(Balance.SUSPENSE, Long.MAX_VALUE, 1).get(0).execId();
        assertEquals("AAPL 1, USD 500000", firm.balances(bob));

        firm.broker.bookNotice(Firm.HOME, execId - 1, new Notice("AAPL", 2, 1, BigDecimal.ZERO, "")).join();
        firm.broker.bookNotice(Firm.HOME, execId, ONE_USD).join();

        assertEquals("AAPL 2, USD 500002", firm.balances(bob));
        assertEquals("", firm.balances(Balance.HOUSE) + firm.balances(Balance.SUSPENSE));
    }

    @Test
    void shouldPassEachOnOnceWhileTheBooksBeginToFollowTheLog()
    {
        firm.withGateway();
        start();
        dividend(firm, "1");
        firm.awaitBalances(bob, "AAPL 1, USD 500001");
        stopAsAnOldBroker();
        split(firm, 2, 1);
        dividend(firm, "3");
        firm.start();
        firm.awaitBalances(bob, "AAPL 2, USD 500007");
        Firm.until(() -> firm.all(Omnibus.class, "venues").get(0).followsLog());

        split(firm, 3, 1);

        firm.awaitBalances(bob, "AAPL 6, USD 500007");
        firm.awaitBalances(Balance.HOUSE, "");
        assertEquals("", firm.incidents());
    }

    /** Leaves the books as release 0.2.0 did, which followed no log of actions. */
    private void stopAsAnOldBroker()
    {
        firm.broker.close();
        try (Database database = new Database(firm.settings().database(), UnaryOperator.identity()))
        {
            database.write(sql ->
            {
                final Books books = new Books(sql, firm.settings());
                firm.settings().venues().forEach(each -> new Custody(books, each.name()).setActionId(Omnibus.NO_LOG));
                return null;
            }).join();
        }
    }

    private void rename(final String asset, final String symbol)
    {
        finish(firm, firm.sandbox.operator().corporateActions().changeSymbol(asset, symbol, 0));
    }

    private void start()
    {
        firm.start();
        alice = firm.customer("500000", 999);
        bob = firm.customer("500000", 1);
    }

    private void routeOne(final long customerId)
    {
        firm.awaitTrading();
        firm.await(firm.place(customerId, Firm.limit(Side.SELL, 1, "100")), Order.Status.EXPIRED);
    }

    private static void split(final Firm at, final int newShares, final int oldShares)
    {
        finish(at, at.sandbox.operator().corporateActions().split("AAPL", newShares, oldShares, payment(at, "60"), 0));
    }

    private static void dividend(final Firm at, final String amount)
    {
        finish(at, at.sandbox.operator().corporateActions().payDividend("AAPL", payment(at, amount), 0));
    }

    private static CorporateActionDesk.Payment payment(final Firm at, final String amount)
    {
        return new CorporateActionDesk.Payment(at.street.accountId(), Firm.number(amount), "USD");
    }

    private static void finish(final Firm at, final CompletableFuture<AdminReport> begun)
    {
        Firm.accepted(begun);
        at.sandbox.clock().advance(Duration.ofSeconds(1));
    }
}
