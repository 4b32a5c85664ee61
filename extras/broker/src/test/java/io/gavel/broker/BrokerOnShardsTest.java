package io.gavel.broker;

import com.sun.net.httpserver.HttpServer;
import io.gavel.broker.venue.GatewayClient;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** AAPL trades on shard 0 and MSFT on shard 1. All cash is deposited on shard 0. */
@Tag("slow")
class BrokerOnShardsTest
{
    @TempDir
    Path directory;

    private Firm firm;
    private long alice;

    @AfterEach
    void close()
    {
        firm.close();
    }

    @Test
    void shouldTellApartTheTradesAndActionsOfTwoShardsThatHaveEqualIds()
    {
        open(true);
        firm.street.sell("AAPL", 10, "100.00").join();
        firm.street.sell("MSFT", 20, "50.00").join();
        firm.await(firm.place(alice, buy("MSFT", 20, "50")), Order.Status.FILLED);
        firm.await(firm.place(alice, buy("AAPL", 10, "100")), Order.Status.FILLED);
        dividend("AAPL", "1");
        dividend("MSFT", "2");
        firm.awaitBalances(alice, "AAPL 10, MSFT 20, USD 8048");

        firm.broker.close();
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1, "MSFT"));
        Firm.accepted(firm.sandbox.operator().deposit(firm.omnibus.accountId(), "MSFT", BigDecimal.TEN));
        firm.start();
        firm.broker.close();
        firm.start();

        assertEquals("AAPL 10, USD 9049", firm.balances(alice));
        auditWithoutIncidents();
    }

    @Test
    void shouldNotSendAChildAgainWhoseAssetHasMoved()
    {
        open(false);
        firm.street.sell("MSFT", 4, "50.00").join();
        final Order order = storeAndSend(buy("MSFT", 10, "50"));
        move("MSFT", 0);
        firm.street.sell("MSFT", 100, "50.00").join();

        firm.start();

        assertEquals("DELISTED", firm.await(order, Order.Status.CANCELED).reason());
        firm.await(firm.place(alice, buy("MSFT", 2, "50")), Order.Status.FILLED);
        assertEquals("MSFT 6, USD 9699.7", firm.balances(alice));
        auditWithoutIncidents();
    }

    @Test
    void shouldBookInTheirOrderTheActionsOfAnAssetsTwoHomes()
    {
        open(false);
        final Order order = firm.rest(alice, buy("MSFT", 10, "50"));
        firm.broker.close();
        firm.street.sell("MSFT", 3, "50.00").join();
        Firm.accepted(firm.sandbox.operator().corporateActions().split("MSFT", 2, 1, Payment.NONE, 0));
        firm.sandbox.clock().advance(Duration.ofSeconds(1));
        move("MSFT", 0);
        dividend("MSFT", "1");

        firm.start();

        firm.await(order, Order.Status.CANCELED);
        assertEquals("MSFT 6, USD 9855.95005", firm.balances(alice));
        auditWithoutIncidents();
    }

    @Test
    void shouldTakeWhatAShardNoLongerKeepsFromTheGateway()
    {
        open(true);
        final Order resting = firm.rest(alice, buy("MSFT", 1300, "2"));
        firm.rest(alice, buy("AAPL", 5, "1"));
        firm.street.sell("MSFT", 100, "2.00").join();
        firm.street.sell("MSFT", 50, "2.00").join();
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1, "MSFT"));
        Firm.until(() -> firm.notified(alice).size() == 3);
        firm.broker.close();
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(2, "MSFT"));
        firm.street.sell("AAPL", 5, "1.00").join();
        IntStream.range(0, 11).forEach(batch -> IntStream.range(0, 100)
            .mapToObj(i -> firm.street.sell("MSFT", 1, "2.00")).toList().forEach(CompletableFuture::join));

        firm.start();
        firm.broker.close();
        firm.start();

        assertEquals("AAPL 5, MSFT 1100, USD 7794.265735 (100.1 held)", firm.balances(alice));
        assertEquals(Order.Status.OPEN, firm.now(resting).status());
        assertEquals(4 + 1 + 1100, firm.all(Notification.class, "notifications WHERE order_id > 0").size());
        auditWithoutIncidents();
    }

    @Test
    void shouldSuspendADepositOnAnyShardThatNoGatewayExplains()
    {
        open(false);

        Firm.accepted(firm.sandbox.operator().deposit(firm.omnibus.accountId(), "MSFT", BigDecimal.TEN));

        firm.awaitBalances(Balance.SUSPENSE, "MSFT 10");
        firm.audit();
    }

    @Test
    void shouldAskAGatewayAgainThatLacksAShardAndSuspendOnlyWhatItNeverExplains() throws IOException
    {
        open(true);
        firm.broker.close();
        final AtomicInteger emptyAnswers = new AtomicInteger();
        final HttpServer slow = inFrontOf(firm.gateway, emptyAnswers);
        try
        {
            firm.gateway = new BrokerSettings.Gateway(URI.create("http://127.0.0.1:" + slow.getAddress().getPort()),
                firm.gateway.apiKey(), firm.gateway.secret());
            firm.start();

            emptyAnswers.set(1);
            Firm.accepted(firm.sandbox.operator().deposit(firm.omnibus.accountId(), "MSFT", BigDecimal.TEN));
            auditWithoutIncidents();

            emptyAnswers.set(Integer.MAX_VALUE);
            Firm.accepted(firm.sandbox.operator().deposit(firm.omnibus.accountId(), "MSFT", BigDecimal.ONE));
            firm.awaitBalances(Balance.SUSPENSE, "MSFT 1");
        }
        finally
        {
            slow.stop(0);
        }
    }

    /** Passes requests on, but answers a number of them with no transfers. */
    private static HttpServer inFrontOf(final BrokerSettings.Gateway gateway, final AtomicInteger emptyAnswers)
        throws IOException
    {
        final GatewayClient real = new GatewayClient(gateway, Clock.systemUTC());
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange ->
        {
            try (exchange)
            {
                final URI asked = exchange.getRequestURI();
                final byte[] body = (emptyAnswers.getAndDecrement() > 0 ? "{\"transfers\":[]}" :
                    real.get(asked.getPath(), asked.getRawQuery()).toString()).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    @Test
    void shouldBookNoTransferTwiceWhenItIsGivenTheGatewayLater()
    {
        open(false);
        firm.street.sell("MSFT", 10, "50.00").join();
        firm.await(firm.place(alice, buy("MSFT", 10, "50")), Order.Status.FILLED);
        dividend("MSFT", "1");
        firm.awaitBalances(alice, "MSFT 10, USD 9509.5");
        firm.broker.close();

        firm.withGateway().start();
        dividend("MSFT", "2");

        firm.awaitBalances(alice, "MSFT 10, USD 9529.5");
        auditWithoutIncidents();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFollowAnAssetToAShardThatIsAdded(final boolean isRunning)
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            firm = new Firm(Firm.sqlite(directory), venue.shards.get(0));
            firm.logon = () -> venue.context("firm");
            firm.start();
            alice = firm.customer("10000", 5);
            final Order before = firm.rest(alice, Firm.limit(Side.BUY, 10, "90"));
            if (!isRunning)
            {
                firm.broker.close();
            }

            venue.addShard();
            venue.move("AAPL", 1);
            Firm.accepted(venue.operator.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 0));
            if (!isRunning)
            {
                firm.start();
            }

            firm.await(before, Order.Status.CANCELED);
            firm.awaitBalances(alice, "AAPL 10, USD 10000");
            // A trader who has used shard 0 alone moves no cash by itself, so the street only sells.
            try (GavelClient street = GavelClient.connect(venue.context("street").allShards()))
            {
                street.placeOrder(NewOrder.limit("AAPL", Side.SELL, 10, "50").account(firm.street.accountId())).join();
            }
            firm.await(firm.place(alice, Firm.limit(Side.BUY, 10, "50")), Order.Status.FILLED);
            assertEquals("AAPL 20, USD 9499.5", firm.balances(alice));
            assertEquals("", firm.incidents());
            firm.broker.close();
        }
    }

    @Test
    void shouldTradeAndCancelOnOneShardWhileTheOtherIsOutOfReach()
    {
        final Cables cables = openWithCables();
        final Order near = firm.rest(alice, buy("AAPL", 10, "90"));
        final Order far = firm.rest(alice, buy("MSFT", 10, "50"));
        cut(cables, 1);
        firm.street.sell("MSFT", 4, "50.00").join();
        firm.street.sell("AAPL", 10, "100.00").join();

        cancel(near);
        cancel(far);
        firm.await(near, Order.Status.CANCELED);
        final Order unrouted = firm.place(alice, buy("MSFT", 1, "50"));
        firm.await(firm.place(alice, buy("AAPL", 10, "100")), Order.Status.FILLED);
        assertEquals(Order.Status.CANCELED, cancel(unrouted).status());
        assertEquals(Order.Status.CANCELING, firm.now(far).status());

        // What it can't book in its order leaves it the cancels.
        final Order other = firm.rest(alice, buy("AAPL", 1, "80"));
        Firm.accepted(firm.sandbox.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 0));
        Firm.until(() -> firm.broker.venueStates().get(Firm.HOME).contains("only cancels"));
        assertEquals(Order.Status.OPEN, firm.now(other).status());

        cables.cut.clear();
        firm.await(far, Order.Status.CANCELED);
        firm.awaitBalances(alice, "AAPL 20, MSFT 4, USD 8798.9334");
        assertEquals("", firm.balances(Balance.SUSPENSE));
        firm.audit();
    }

    @Test
    void shouldNotSendAChildToAnotherShardWhileItsFirstOneIsOutOfReach()
    {
        final Cables cables = openWithCables();
        firm.street.sell("MSFT", 4, "50.00").join();
        final Order order = storeAndSend(buy("MSFT", 10, "50"));
        move("MSFT", 0);
        firm.street.sell("MSFT", 100, "50.00").join();
        firm.street.sell("AAPL", 1, "100.00").join();
        cables.cut.add(1);

        firm.launch(UnaryOperator.identity());
        firm.await(firm.place(alice, buy("AAPL", 1, "100")), Order.Status.FILLED);
        assertEquals(Child.State.UNKNOWN, firm.broker.children(alice, order.orderId()).get(0).state());

        cables.cut.clear();
        firm.await(order, Order.Status.CANCELED);
        assertEquals("AAPL 1, MSFT 4, USD 9699.7", firm.balances(alice));
        assertEquals("4", Firm.text(firm.omnibus.balance("MSFT")));
        firm.audit();
    }

    @Test
    void shouldCancelOnAnotherShardWhileTheFirstIsOutOfReach()
    {
        final Cables cables = openWithCables();
        final Order order = firm.rest(alice, buy("MSFT", 10, "50"));
        cut(cables, 0);

        cancel(order);
        Firm.until(() -> firm.sandbox.operatorClient().openOrders(firm.omnibus.accountId()).join().isEmpty());

        cables.cut.clear();
        firm.await(order, Order.Status.CANCELED);
        assertEquals("USD 10000", firm.balances(alice));
        firm.audit();
    }

    @Test
    void shouldNotBookABustAheadOfADividendJustAfterAnotherShardHasGone()
    {
        final Cables cables = openWithCables();
        final long bob = firm.customer("1", 10);
        firm.street.buy("AAPL", 5, "100.00").join();
        firm.await(firm.place(bob, Firm.limit(Side.SELL, 5, "100")), Order.Status.FILLED);
        firm.broker.withdraw(bob, firm.key(), "USD", Firm.number("500.5")).join();
        cut(cables, 1);

        // Only the dividend gives bob the cash that the bust takes.
        dividend("AAPL", "200");
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(1, "AAPL"));
        Firm.until(() -> firm.broker.venueStates().get(Firm.HOME).contains("only cancels"));
        cables.cut.clear();

        firm.awaitBalances(bob, "AAPL 10, USD 500.5");
        firm.audit();
    }

    private Cables openWithCables()
    {
        open(false);
        firm.broker.close();
        final Cables cables = new Cables(firm.sandbox);
        firm.logon = () -> cables.context("firm");
        firm.start();
        return cables;
    }

    /** Returns once the broker has noticed. Until then it still routes orders to that shard. */
    private void cut(final Cables cables, final int shardId)
    {
        cables.cut.add(shardId);
        Firm.until(() -> !"trading".equals(firm.broker.venueStates().get(Firm.HOME)));
    }

    private Order cancel(final Order order)
    {
        return firm.broker.cancel(alice, firm.key(), order.orderId()).join();
    }

    // As if the broker had died just after it sent the child.
    private Order storeAndSend(final OrderRequest request)
    {
        final Order order = firm.storeWithoutSending(alice, request);
        try (GavelClient dead = GavelClient.connect(firm.omnibus.context()))
        {
            assertEquals(ExecType.NEW,
                dead.placeOrder(NewOrder.limit(request.symbol(), request.side(), request.quantity(), request.price())
                .account(firm.omnibus.accountId()).clOrdId(firm.broker.database().name() + "-1")).join().execType());
        }
        return order;
    }

    private void open(final boolean hasGateway)
    {
        firm = new Firm(Firm.sqlite(directory), Sandbox.startWithShards(Sandbox.START, 1, 2));
        firm.sandbox.list(Market.of("MSFT").shard(1));
        Firm.accepted(firm.sandbox.operator().deposit(firm.street.accountId(), "MSFT", Firm.number("100000")));
        (hasGateway ? firm.withGateway() : firm).start();
        alice = firm.customer("10000", 0);
    }

    private static OrderRequest buy(final String symbol, final long quantity, final String price)
    {
        return OrderRequest.limit(symbol, Side.BUY, BigDecimal.valueOf(quantity), Firm.number(price));
    }

    private void dividend(final String asset, final String amount)
    {
        Firm.accepted(firm.sandbox.operator().corporateActions()
            .payDividend(asset, new Payment(firm.street.accountId(), Firm.number(amount), "USD"), 0));
    }

    private void move(final String asset, final int shardId)
    {
        Firm.accepted(firm.sandbox.operatorClient().shards().move(asset, shardId));
        ShardedVenue.await(firm.sandbox.operatorClient().shards().settled());
    }

    private void auditWithoutIncidents()
    {
        Firm.eventually(() -> assertEquals(Firm.text(firm.omnibus.balance("MSFT")),
            Firm.text(firm.broker.omnibus(Firm.HOME).getOrDefault("MSFT", BigDecimal.ZERO))));
        firm.audit();
        assertEquals("", firm.incidents() + firm.balances(Balance.SUSPENSE));
    }
}
