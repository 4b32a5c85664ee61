package io.gavel.broker.model;

import io.gavel.broker.Balance;
import io.gavel.broker.BookedAction;
import io.gavel.broker.Broker;
import io.gavel.broker.FormerSymbol;
import io.gavel.broker.Order;
import io.gavel.broker.RefusedException;
import io.gavel.client.ExecutionReport;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Single histories, with what each customer is owed worked out by hand. */
@Tag("slow")
class OwedTest
{
    private final List<ListingVenue> venues = new ArrayList<>();
    private final ListingVenue home = venue("HOME");

    @TempDir
    Path directory;

    private RestartingBroker firm;

    @AfterEach
    void close()
    {
        CloseHelper.close(firm);
        CloseHelper.closeAll(venues);
    }

    @Test
    void shouldSplitOnceThoughOldSharesReachTheSecondVenueMeanwhile()
    {
        home.list("ACME", null, 1000).withGateway();
        final ListingVenue away = venue("AWAY").list("ACME", null, 0).withGateway();
        final long customer = start().customer("ACME 1000");

        home.split("ACME", 1, 10);
        firm.catchUp();
        away.deposit("ACME", 500);
        firm.catchUp();
        away.split("ACME", 1, 10);

        assertSettled(customer, "ACME 100");
        assertEquals("ACME 50, USD 2000000000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldPayADividendInACurrencyInWhichNothingIsQuoted()
    {
        home.list("ACME", null, 1000).list("BOLT", null, 20);
        final long holder = start().customer("ACME 1000");
        final long seller = firm.customer("BOLT 20");
        final Order first = firm.place(seller, Side.SELL, 10, "BOLT", "500");
        final Order second = firm.place(seller, Side.SELL, 10, "BOLT", "500");

        home.dividend("ACME", "0.50", "EUR");
        cancel(first);
        firm.stop();
        firm.start();
        cancel(second);

        assertSettled(holder, "ACME 1000, EUR 500");
    }

    @Test
    void shouldKeepEachCompanysSharesWhenOneTakesTheOthersSymbol()
    {
        home.list("ACME", null, 1000).list("BOLT", null, 50);
        final long first = start().customer("ACME 1000");
        final long second = firm.customer("BOLT 50");

        firm.stop();
        home.rename("BOLT", "VOLT");
        home.rename("ACME", "BOLT");

        assertSettled(first, "BOLT 1000");
        assertSettled(second, "VOLT 50");
        assertEquals(List.of("ACME", "BOLT"),
            firm.broker.formerSymbols().stream().map(FormerSymbol::symbol).sorted().toList());
    }

    @Test
    void shouldPayADividendOnceOnTheNewSharesWhileOneVenueLags()
    {
        home.list("ACME", null, 1000);
        final ListingVenue away = venue("AWAY").list("ACME", null, 1000);
        final long customer = start().customer("ACME 2000");

        for (final ListingVenue venue : List.of(home, away))
        {
            venue.split("ACME", 2, 1);
            venue.dividend("ACME", "1", "USD");
            firm.catchUp();
        }

        assertSettled(customer, "ACME 4000, USD 4000");
    }

    @Test
    void shouldLeaveTheDividendToWhoSellsAfterOneVenueHasPaid()
    {
        home.list("ACME", null, 1000);
        final ListingVenue away = venue("AWAY").list("ACME", null, 1000);
        final long seller = start().customer("ACME 1000");
        final long holder = firm.customer("ACME 1000");

        home.dividend("ACME", "1", "USD");
        firm.catchUp();
        trade(seller, Side.SELL, 1000);
        away.dividend("ACME", "1", "USD");

        assertSettled(seller, "USD 101000");
        assertSettled(holder, "ACME 1000, USD 1000");
    }

    @Test
    void shouldBustTheOldCompanysSharesAfterItsSymbolIsReused()
    {
        home.list("ACME", null, 100).withGateway();
        final long customer = start().customer("USD 1000");
        final long matchId = trade(customer, Side.BUY, 10);

        home.rename("ACME", "APEX");
        home.list("ACME", null, 50);
        firm.catchUp();
        firm.deposit(customer, "ACME 50");
        ListingVenue.accepted(home.operator.ledger().bustTrade(matchId));

        assertSettled(customer, "ACME 50, USD 1000");
    }

    @Test
    void shouldBustSharesThatWereRenamedTwice()
    {
        home.list("ACME", null, 100);
        final long customer = start().customer("USD 1000");
        final long matchId = trade(customer, Side.BUY, 10);

        home.rename("ACME", "APEX");
        firm.catchUp();
        home.rename("APEX", "AXIS");
        firm.catchUp();
        ListingVenue.accepted(home.operator.ledger().bustTrade(matchId));

        assertSettled(customer, "USD 1000");
    }

    @Test
    void shouldKnowAShareByItsNewSymbolThoughItNeverSawTheOldOne()
    {
        home.list("BOLT", null, 0).withGateway();
        final long customer = start().customer();
        firm.stop();
        home.list("ACME", null, 100);
        home.rename("ACME", "APEX");

        firm.catchUp();
        firm.deposit(customer, "APEX 60");

        assertSettled(customer, "APEX 60");
        assertEquals("APEX 40, USD 1000000000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldJoinAndRouteByOutsideIdsWhateverTheSymbolsSay()
    {
        home.list("ACME", "US0378331005", 1000);
        final ListingVenue away = venue("AWAY").list("ACM", "US0378331005", 1000).list("ACME", "US5949181045", 7);
        final long customer = start().customer("ACME 2000");

        away.split("ACME", 5, 1);
        away.dividend("ACM", "1", "USD");
        home.dividend("ACME", "1", "USD");
        firm.catchUp();
        away.street.buy("ACM", 1, "100").join();
        firm.place(customer, Side.SELL, 1, "ACME", "100");

        assertSettled(customer, "ACME 1999, USD 2100");
        assertEquals("ACME@AWAY 35, USD 2000000000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldTellOfALateVenueAndHaveTheHousePayWhenStaffWaiveIt()
    {
        home.list("ACME", null, 1000);
        venue("AWAY").list("ACME", null, 3000);
        final long customer = start().customer("ACME 4000");
        home.dividend("ACME", "1", "USD");
        firm.awaitHoldings(customer, "ACME 4000, USD 1000");

        home.sandbox.clock().advance(Duration.ofDays(6));
        firm.eventually(() -> assertTrue(firm.incidents().startsWith("AWAY has not made action 1 on ACME")));
        final BookedAction waived = firm.broker.waive(1, "AWAY").join();
        firm.broker.waive(1, "AWAY").join();

        assertEquals(Map.of("HOME", BookedAction.State.MADE, "AWAY", BookedAction.State.WAIVED), waived.venues());
        assertEquals("ACME 4000, USD 4000", firm.holdings(customer));
        assertEquals("USD 1999997000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldKeepWhatNothingExplainsInSuspenseAndTradeOn()
    {
        home.list("ACME", null, 1000);
        final long customer = start().customer("ACME 1000");

        home.deposit("ACME", 30);
        firm.awaitHoldings(Balance.SUSPENSE, "ACME 30");
        trade(customer, Side.SELL, 10);
        firm.broker.release("first", "ACME", BigDecimal.valueOf(20)).join();
        firm.broker.release("first", "ACME", BigDecimal.valueOf(20)).join();
        final CompletionException tooMuch = assertThrows(CompletionException.class,
            firm.broker.release("second", "ACME", BigDecimal.valueOf(20))::join);

        assertEquals("the suspense account has 10 ACME",
            assertInstanceOf(RefusedException.class, tooMuch.getCause()).getMessage());
        assertTrue(firm.incidents().contains("differed from the ledger by 30 ACME"), firm::incidents);
        assertEquals("ACME 990, USD 1000", firm.holdings(customer));
        assertEquals("ACME 20, USD 1000000000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldPassOnMoreActionsThanOnePageOfTheLogHolds()
    {
        passOnManyDividends(Duration.ofDays(6));
    }

    @Test
    @Tag("long")
    void shouldTellManyEqualDividendsOfOneDayApart()
    {
        passOnManyDividends(Duration.ZERO);
    }

    private void passOnManyDividends(final Duration pause)
    {
        home.list("ACME", null, 1);
        final long customer = start().customer("ACME 1");
        firm.stop();
        for (int i = 0; i < 1100; i++)
        {
            home.dividend("ACME", "1", "USD");
            home.sandbox.clock().advance(pause);
        }

        assertSettled(customer, "ACME 1, USD 1100");
        assertEquals(1100, firm.broker.corporateActions(Long.MAX_VALUE, Broker.PAGE_MAX).get(0).actionId());
    }

    @Test
    void shouldTradeNoOldSharesWhenASplitPassesBetweenTheCheckAndTheOrder()
    {
        home.list("ACME", null, 1000);
        final long customer = start().customer("ACME 100");
        firm.beforeNextRouting(() ->
        {
            home.split("ACME", 1, 10);
            home.street.buy("ACME", 100, "1000").join();
        });

        final Order order = firm.place(customer, Side.SELL, 100, "ACME", "100");

        assertSettled(customer, "ACME 10");
        assertEquals(0, firm.now(order).progress().filled().signum());
        assertEquals("ACME 90, USD 1000000000", firm.holdings(Balance.HOUSE));
    }

    @Test
    void shouldLetADebtFollowSplitsDividendsAndSymbols()
    {
        final long debtor = oweTenShares();

        home.split("ACME", 2, 1);
        assertPositions(debtor, "ACME -20, USD 1000");
        firm.stop();
        home.dividend("ACME", "1", "USD");
        home.dividend("ACME", "0.5", "EUR");
        home.rename("ACME", "APEX");
        assertPositions(debtor, "APEX -20, EUR -10, USD 980");
        // Of the seventh share he owes two thirds, so he is paid for the other third.
        home.split("APEX", 1, 3);
        assertPositions(debtor, "APEX -7, EUR -10, USD 1013.33");
    }

    @Test
    void shouldKeepADebtorsMoneyUntilTheDebtIsPaidOrWrittenOff()
    {
        final long debtor = oweTenShares();
        firm.deposit(debtor, "ACME 3");
        trade(debtor, Side.BUY, 6);

        assertEquals("nothing can be withdrawn while the customer owes 1 ACME", assertThrows(CompletionException.class,
            firm.broker.withdraw(debtor, "out", "USD", BigDecimal.TEN)::join).getCause().getMessage());
        assertEquals(debtor, firm.broker.debtors(Long.MAX_VALUE, 1).get(0).customerId());
        assertEquals(firm.broker.writeOff(debtor, "rest", "ACME", BigDecimal.ONE).join().entryId(),
            firm.broker.writeOff(debtor, "rest", "ACME", BigDecimal.ONE).join().entryId());
        firm.broker.withdraw(debtor, "out", "USD", BigDecimal.TEN).join();

        assertPositions(debtor, "USD 390");
        assertEquals(List.of(), firm.broker.debtors(Long.MAX_VALUE, 1));
    }

    private long oweTenShares()
    {
        home.list("ACME", null, 100);
        final long customer = start().customer("USD 1000");
        final long matchId = trade(customer, Side.BUY, 10);
        firm.broker.withdraw(customer, firm.key(), "ACME", BigDecimal.TEN).join();
        ListingVenue.accepted(home.operator.ledger().bustTrade(matchId));
        assertPositions(customer, "ACME -10, USD 1000");

        return customer;
    }

    private void assertPositions(final long customerId, final String positions)
    {
        firm.catchUp();
        firm.eventually(() -> assertEquals(positions, firm.positions(customerId)));
    }

    private ListingVenue venue(final String name)
    {
        venues.add(new ListingVenue(name, Sandbox.start()));
        return venues.get(venues.size() - 1);
    }

    private RestartingBroker start()
    {
        firm = new RestartingBroker(RestartingBroker.sqlite(directory), venues);
        firm.catchUp();
        return firm;
    }

    /** An even number of ACME trades at the home for 100 USD each. Returns the trade's id. */
    private long trade(final long customerId, final Side side, final long quantity)
    {
        (side == Side.BUY ? home.street.sell("ACME", quantity, "100") : home.street.buy("ACME", quantity, "100"))
            .join();
        final Order order = firm.place(customerId, side, quantity, "ACME", "100");
        firm.eventually(() -> assertEquals(Order.Status.FILLED, firm.now(order).status()));
        home.street.balance("USD");
        return home.street.reports().stream().mapToLong(ExecutionReport::matchId).max().orElseThrow();
    }

    private void cancel(final Order order)
    {
        firm.broker.cancel(order.customerId(), firm.key(), order.orderId()).join();
        firm.eventually(() -> assertEquals(Order.Status.CANCELED, firm.now(order).status()));
    }

    private void assertSettled(final long customerId, final String holdings)
    {
        firm.catchUp();
        firm.awaitHoldings(customerId, holdings);
        assertEquals("", firm.incidents() + firm.holdings(Balance.SUSPENSE));
    }
}
