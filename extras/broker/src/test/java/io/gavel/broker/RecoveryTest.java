package io.gavel.broker;

import io.gavel.broker.books.Books;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Requests;
import io.gavel.broker.store.Database;
import io.gavel.client.GavelClient;
import io.gavel.schema.Side;
import io.gavel.venue.Epochs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a broker finds when it comes back, or when its venue is not the one it left. */
@Tag("slow")
class RecoveryTest
{
    @TempDir
    Path directory;

    private Firm firm;
    private long alice;

    @BeforeEach
    void start()
    {
        firm = new Firm(Firm.sqlite(directory));
        firm.start();
        alice = firm.customer("10000", 0);
    }

    @AfterEach
    void close()
    {
        firm.close();
    }

    @Test
    void shouldTakeWhatTheVenueNoLongerKeepsFromItsGateway()
    {
        final Order ended = firm.rest(alice, Firm.limit(Side.BUY, 5, "1"));
        final Order resting = firm.rest(alice, Firm.limit(Side.BUY, 1300, "2"));
        firm.broker.close();
        firm.omnibus.client().cancelOrder(firm.omnibus.client().openOrders(0).join().stream()
            .filter(order -> order.orderQtyLots() == 5).findAny().orElseThrow().orderId()).join();
        firm.street.sell("AAPL", 100, "2.00").join();
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1));
        IntStream.range(0, 1100).mapToObj(i -> firm.street.sell("AAPL", 1, "2.00")).toList()
            .forEach(CompletableFuture::join);

        firm.launch(UnaryOperator.identity());
        Firm.until(() -> firm.incidents().contains("name its gateway"));
        assertEquals("USD 10000 (2607.605 held)", firm.balances(alice));
        firm.broker.close();
        firm.withGateway().start();

        assertEquals("AAPL 1100, USD 7799.2674 (200.2 held)", firm.balances(alice));
        assertEquals("NOT_AT_VENUE", firm.now(ended).reason());
        assertEquals(Order.Status.OPEN, firm.now(resting).status());
        assertEquals(1 + 1 + 1100 + 1, firm.all(Notification.class, "notifications WHERE order_id > 0").size());
        firm.audit();
    }

    @Test
    void shouldCountDeadlinesByTheClockOfAVenueThatIsAhead()
    {
        firm.venueAhead = Duration.ofHours(8);
        shouldSendAStoredChildOnceAndNeverLate();
    }

    @Test
    void shouldSendAStoredChildOnceAndNeverLate()
    {
        firm.street.sell("AAPL", 100, "100.00").join();
        final Order sent = storeWithoutSending();
        firm.start();
        firm.await(sent, Order.Status.FILLED);

        final Order late = storeWithoutSending();
        firm.sandbox.clock().advance(Duration.ofSeconds(61));
        firm.start();

        assertEquals("DEADLINE_PASSED", firm.await(late, Order.Status.REJECTED).reason());

        final Order canceled = storeWithoutSending();
        try (Database database = new Database(Firm.sqlite(directory), UnaryOperator.identity()))
        {
            database.write(tables -> new Requests(new Books(tables, firm.settings()))
                .cancel(alice, "c", canceled.orderId()))
                .join();
        }
        firm.start();

        firm.await(canceled, Order.Status.CANCELED);
        assertEquals("AAPL 10, USD 8999", firm.balances(alice));
        firm.audit();
    }

    @Test
    void shouldGoOnAfterAnotherProcessTookItsConnection()
    {
        final Order order = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));

        GavelClient.connect(firm.omnibus.context()).close();
        firm.street.sell("AAPL", 10, "100.00").join();

        firm.await(order, Order.Status.FILLED);
        firm.audit();
    }

    @Test
    void shouldTellTheStaffOfADifferenceThatNothingExplains()
    {
        firm.street.sell("AAPL", 1, "100.00").join();
        firm.omnibus.buy("AAPL", 1, "100.00").join();

        firm.audit();
        assertTrue(firm.incidents().contains("differed from the ledger by -100.1 USD and 1 AAPL"), firm.incidents());
        assertEquals("USD 10000", firm.balances(alice));
    }

    @Test
    void shouldCancelWhileTheGatewayCannotExplainADifference()
    {
        final Order order = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));
        firm.broker.close();
        Firm.accepted(firm.sandbox.operator().deposit(firm.omnibus.accountId(), "USD", Firm.number("1")));
        firm.gateway = new BrokerSettings.Gateway(firm.withGateway().gateway.url(), "revoked", "revoked");
        firm.launch(UnaryOperator.identity());
        Firm.until(() -> firm.incidents().contains("its gateway can't tell why"));

        firm.broker.cancel(alice, "c", order.orderId()).join();

        firm.await(order, Order.Status.CANCELED);
    }

    @Test
    void shouldExpireAnOrderWhileNoVenueCanBeReached()
    {
        firm.broker.close();
        final BrokerSettings.Venue away = new BrokerSettings.Venue(Firm.HOME, () ->
        {
            throw new IllegalStateException("out of reach");
        }, firm.omnibus.accountId(), null);
        try (Broker broker = Broker.start(
            new BrokerSettings(Firm.sqlite(directory), List.of(away), Router.DIRECT, firm.settings().clock())))
        {
            firm.broker = broker;
            final Order order = firm.place(alice, Firm.limit(Side.BUY, 10, "100"));

            firm.sandbox.clock().advance(Duration.ofSeconds(61));

            assertEquals("NO_VENUE", firm.await(order, Order.Status.EXPIRED).reason());
            assertEquals("USD 10000", firm.balances(alice));
        }
    }

    @Test
    void shouldNotTradeAtAnotherVenueOrInAnotherAccount()
    {
        firm.street.sell("AAPL", 10, "100.00").join();
        firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "100")), Order.Status.FILLED);
        firm.broker.close();
        try (Firm other = new Firm(Firm.sqlite(directory)))
        {
            other.launch(UnaryOperator.identity());
            Firm.until(() -> other.incidents().contains("it is another venue"));

            final Order waiting = other.place(alice, Firm.limit(Side.BUY, 1, "100"));
            assertEquals(Order.Status.CANCELED, other.broker.cancel(alice, "c", waiting.orderId()).join().status());
        }
        final BrokerSettings renamed =
            new BrokerSettings(Firm.sqlite(directory), List.of(firm.venue("NEW")), Router.DIRECT, Clock.systemUTC());
        assertEquals("the ledger has balances at HOME, which the settings lack",
            assertThrows(IllegalStateException.class, () -> Broker.start(renamed)).getMessage());
        final Omnibus omnibus = new Omnibus(Firm.HOME, -1, 2, 77, 0, 0, 10, 10);
        assertThrows(IllegalStateException.class, () -> omnibus.resumedIn(new Epochs(78, List.of()), 20, 2));
        assertThrows(IllegalStateException.class, () -> omnibus.resumedIn(new Epochs(77, List.of()), 20, 3));
    }

    @Test
    void shouldNotTradeFromAnOlderCopyOfItsDatabase() throws IOException
    {
        firm.broker.close();
        final byte[] copy = Files.readAllBytes(directory.resolve("broker.db"));
        firm.start();
        firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));
        firm.broker.close();
        Files.write(directory.resolve("broker.db"), copy);

        firm.launch(UnaryOperator.identity());

        Firm.until(() -> firm.incidents().contains("the database may be an older copy"));
    }

    @Test
    void shouldRefuseOrdersWhileTooManyWaitForAVenue()
    {
        firm.broker.close();
        try (Database database = new Database(Firm.sqlite(directory), UnaryOperator.identity()))
        {
            final Supplier<CompletableFuture<Order>> place = () -> database.write(tables ->
                new Requests(new Books(tables, firm.settings()))
                .place(alice, firm.key(), Firm.limit(Side.BUY, 1, "1")));
            place.get().join();
            place.get().join();

            // This stands for the orders in between. A failed statement makes the writer forget its rows.
            database.write(tables -> tables.update("UPDATE orders SET order_id = 32767 WHERE order_id = 2")).join();
            database.write(tables -> tables.update("INSERT INTO broker VALUES (NULL, '', 0, '')")).exceptionally(e -> 0)
                .join();

            assertEquals(32_768, place.get().join().orderId());
            Firm.refused(RefusedException.Code.UNAVAILABLE, place.get());
        }
    }

    private Order storeWithoutSending()
    {
        return firm.storeWithoutSending(alice, Firm.limit(Side.BUY, 10, "100"));
    }
}
