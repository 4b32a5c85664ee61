package io.gavel.broker.model;

import io.gavel.broker.Balance;
import io.gavel.broker.BookedAction;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.Router;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.broker.model.ListingVenue.accepted;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Actions while venues are added, joined, parted or late, and where they differ in prices and decimals. */
@Tag("slow")
class ChangingVenuesTest
{
    private static final String ISIN = "US0378331005";
    private static final String OTHER_ISIN = "US5949181045";

    private final ListingVenue home = new ListingVenue("HOME", Sandbox.start());
    private final ListingVenue away = new ListingVenue("AWAY", Sandbox.start());
    private final List<ListingVenue> venues = new ArrayList<>(List.of(home));

    @TempDir
    Path directory;

    private RestartingBroker firm;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(firm, home, away);
    }

    @Test
    void shouldSellNoOldSharesAtAVenueThatIsAddedBeforeItsSplit()
    {
        listAtBoth();
        final long customer = start().customer("ACME 1000");
        home.split("ACME", 2, 1);
        firm.catchUp();

        addAway();
        sellOneAway(customer, "100");
        away.split("ACME", 2, 1);

        assertSettled(customer, "ACME 2000");
    }

    @Test
    void shouldSplitByAVenueThatIsAddedAfterItsSplit()
    {
        listAtBoth();
        final long customer = start().customer("ACME 1000");
        pass(1);
        away.split("ACME", 2, 1);

        addAway();
        sellOneAway(customer, "50");
        home.split("ACME", 2, 1);

        assertSettled(customer, "ACME 1999, USD 50");
    }

    @Test
    void shouldAwaitNothingOfAnAddedVenueThatWasDaysAhead()
    {
        listAtBoth();
        final long customer = start().customer("ACME 1000");
        away.split("ACME", 2, 1);
        pass(3);
        home.split("ACME", 2, 1);
        firm.catchUp();
        pass(3);

        addAway();
        sellOneAway(customer, "50");

        assertSettled(customer, "ACME 1999, USD 50");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCountAnActionThatAVenueMadeBeforeAnOutsideIdJoinedIt(final boolean isHomeFirst)
    {
        home.list("ACME", ISIN, 1000);
        away.list("ACM", null, 1000);
        venues.add(away);
        final long customer = start().customer("ACME 2000");
        pass(1);
        away.split("ACM", 2, 1);
        away.dividend("ACM", "1", "USD");
        final Runnable atHome = () ->
        {
            home.split("ACME", 2, 1);
            home.dividend("ACME", "1", "USD");
        };
        if (isHomeFirst)
        {
            atHome.run();
        }
        firm.catchUp();

        accepted(away.operator.setOutsideId("ACM", ISIN));
        firm.eventually(() -> assertTrue(firm.holdings(Balance.HOUSE).matches("(ACME .*, )?USD [0-9]+")));
        away.street.buy("ACM", 1, "50").join();
        place(customer, Side.SELL, "50");
        if (!isHomeFirst)
        {
            atHome.run();
        }

        assertSettled(customer, "ACME 3999, USD 4050");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSplitOnceWhereTheOutsideIdChangesWithTheSplit(final boolean isHomeFirst)
    {
        home.list("ACME", ISIN, 1000);
        away.list("ACME", ISIN, 1000);
        venues.add(away);
        final long customer = start().customer("ACME 2000");
        pass(1);

        for (final ListingVenue venue : isHomeFirst ? List.of(home, away) : List.of(away, home))
        {
            venue.split("ACME", 1, 10);
            firm.catchUp();
            accepted(venue.operator.setOutsideId("ACME", OTHER_ISIN));
            venue.dividend("ACME", "1", "USD");
            firm.catchUp();
        }
        sellOneAway(customer, "1000");

        firm.awaitHoldings(customer, "ACME 199, USD 1200");
        firm.awaitHoldings(Balance.HOUSE, "USD 2000000000");
    }

    @Test
    void shouldCancelAnOrderAtAVenueWhoseShareTurnsOutToBeAnother()
    {
        home.list("ACME", ISIN, 1000);
        away.list("ACME", null, 0);
        venues.add(away);
        final long customer = start().customer("USD 1000");
        final Order order = firm.place(customer, Side.BUY, 1, "ACME", "100");

        accepted(away.operator.setOutsideId("ACME", OTHER_ISIN));

        firm.eventually(() -> assertEquals(Order.Status.CANCELED, firm.now(order).status()));
    }

    @Test
    void shouldPayTheRestOfADividendWhenTheVenueThatNeverPaidKeepsNoShares()
    {
        listAtBoth();
        venues.add(away.withGateway());
        final long customer = start().customer("ACME 2000");
        home.dividend("ACME", "1", "USD");
        firm.awaitHoldings(customer, "ACME 2000, USD 1000");

        accepted(away.operator.withdraw(away.omnibus.accountId(), "ACME", BigDecimal.valueOf(1000)));
        firm.catchUp();
        pass(6);

        assertSettled(customer, "ACME 2000, USD 2000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSplitOnceThoughAVenueMakesItAfterItWasGivenUp(final boolean isWaived)
    {
        home.list("ACME", null, 1000);
        away.list("ACME", null, 0);
        if (!isWaived)
        {
            accepted(away.operator.instruments().delist("ACME"));
        }
        venues.add(away);
        final long customer = start().customer("ACME 1000");
        home.split("ACME", 2, 1);
        firm.catchUp();
        pass(6);
        firm.eventually(() -> assertEquals(isWaived ? BookedAction.State.OVERDUE : BookedAction.State.LAPSED, state()));
        if (isWaived)
        {
            firm.broker.waive(1, "AWAY").join();
        }

        away.split("ACME", 2, 1);

        firm.eventually(() -> assertEquals(BookedAction.State.MADE, state()));
        assertEquals("ACME 2000", firm.holdings(customer));
    }

    @Test
    void shouldBoundAMarketOrderInNewSharesWhileTheHomeAwaitsTheSplit()
    {
        listAtBoth();
        venues.add(away);
        home.street.sell("ACME", 1, "100").join();
        home.sandbox.trader("other").buy("ACME", 1, "100").join();
        final long customer = start().customer("ACME 1000", "USD 2000");
        away.split("ACME", 1, 10);
        firm.catchUp();

        assertEquals(List.of(1050, 950), List.of(bound(customer, Side.BUY), bound(customer, Side.SELL)));
    }

    @Test
    void shouldBookWhatAVenueWithoutAGatewayPaysInItsOwnDecimals()
    {
        home.list("ACME", null, 100);
        accepted(home.operator.addAsset("CHF", 2));
        accepted(away.operator.addAsset("CHF", 4));
        accepted(away.operator.addAsset("ACME", 2));
        accepted(away.operator.deposit(away.street.accountId(), "CHF", BigDecimal.valueOf(1000)));
        accepted(home.operator.deposit(home.street.accountId(), "CHF", BigDecimal.valueOf(1000)));
        away.deposit("ACME", 101);
        venues.add(away);
        final long customer = start().customer("ACME 201");

        for (final ListingVenue venue : venues)
        {
            venue.dividend("ACME", "0.333", "CHF");
            venue.split("ACME", 3, 2);
        }

        assertSettled(customer, "ACME 301, CHF 66.93, USD 50");
    }

    @Test
    void shouldNotPayAgainWhenAVenuePaysAfterItWasWaived()
    {
        listAtBoth();
        venues.add(away);
        final long customer = start().customer("ACME 2000");
        home.dividend("ACME", "1", "USD");
        firm.catchUp();
        pass(6);
        firm.broker.waive(1, "AWAY").join();

        away.dividend("ACME", "1", "USD");

        firm.catchUp();
        assertEquals("ACME 2000, USD 2000", firm.holdings(customer));
        assertEquals("USD 1000", firm.holdings(Balance.SUSPENSE));
        assertTrue(firm.incidents().contains("it may be the late payment of action 1"), firm::incidents);
    }

    @Test
    void shouldPayWhoHeldTheSharesThoughTheyMovedBeforeTheBrokerHeard()
    {
        home.list("ACME", null, 1000);
        final long leaver = start().customer("ACME 1000");
        final long newcomer = firm.customer();
        firm.stop();
        home.dividend("ACME", "1", "USD");
        pass(1);

        final BrokerSettings.Venue unreachable = new BrokerSettings.Venue("HOME", () ->
        {
            throw new IllegalStateException("the line is down");
        }, home.omnibus.accountId(), null);
        try (Broker broker = Broker.start(new BrokerSettings(RestartingBroker.sqlite(directory), List.of(unreachable),
            Router.DIRECT, home.sandbox.clock().withZone(ZoneOffset.UTC))))
        {
            broker.withdraw(leaver, "out", "ACME", BigDecimal.valueOf(1000)).join();
            broker.deposit(newcomer, "in", "ACME", BigDecimal.valueOf(700)).join();
        }

        firm.catchUp();
        assertEquals("USD 1000", firm.holdings(leaver));
        assertEquals("ACME 700", firm.holdings(newcomer));
    }

    private void listAtBoth()
    {
        home.list("ACME", null, 1000);
        away.list("ACME", null, 1000);
    }

    private RestartingBroker start()
    {
        firm = new RestartingBroker(RestartingBroker.sqlite(directory), venues);
        firm.catchUp();
        return firm;
    }

    private void addAway()
    {
        firm.stop();
        venues.add(away);
        firm.catchUp();
    }

    private void pass(final int days)
    {
        List.of(away, home).forEach(venue -> venue.sandbox.clock().advance(Duration.ofDays(days)));
    }

    private void sellOneAway(final long customerId, final String price)
    {
        away.street.buy("ACME", 1, price).join();
        place(customerId, Side.SELL, price);
    }

    private void place(final long customerId, final Side side, final String price)
    {
        final Order order = firm.place(customerId, side, 1, "ACME", price);
        firm.eventually(() -> assertTrue(firm.now(order).status().isFinal()));
    }

    private int bound(final long customerId, final Side side)
    {
        return firm.broker.place(customerId, firm.key(), OrderRequest.market("ACME", side, BigDecimal.ONE)).join()
            .terms().price().intValueExact();
    }

    /** Of the first action, at the second venue. */
    private BookedAction.State state()
    {
        return firm.broker.corporateActions(2, Broker.PAGE_MAX).get(0).venues().get("AWAY");
    }

    private void assertSettled(final long customerId, final String holdings)
    {
        firm.catchUp();
        firm.awaitHoldings(customerId, holdings);
        assertEquals("", firm.incidents() + firm.holdings(Balance.SUSPENSE));
    }
}
