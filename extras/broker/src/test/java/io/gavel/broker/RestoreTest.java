package io.gavel.broker;

import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real node is restored from a backup under a running broker. The sandbox has no backups. */
@Tag("slow")
class RestoreTest
{
    static final char[] PASSWORD = "firm-secret".toCharArray();

    private static final MasterKey MASTER_KEY = new MasterKey("a master key that is long enough for a test");

    private Broker broker;
    private long alice;

    @Test
    void shouldTakeBackWhatTheVenueLostAndCancelWhatItBroughtBack(@TempDir final Path directory) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final long accountId = setUp(cluster);
            try (Broker started = Broker.start(settings(cluster, accountId, directory, null)))
            {
                broker = started;
                Firm.until(broker::isReady);
                alice = broker.openCustomer("c", "alice", "-").join().customerId();
                final long bob = broker.openCustomer("d", "bob", "-").join().customerId();
                broker.deposit(alice, "d", "USD", Firm.number("10000")).join();
                broker.deposit(bob, "d", "AAPL", BigDecimal.TEN).join();
                final long carol = broker.openCustomer("e", "carol", "-").join().customerId();
                broker.deposit(carol, "d", "KEPT", BigDecimal.TEN).join();
                final long untouched = rest("70");
                final long canceled = rest("80");
                final long partlyFilled = rest("90");
                cluster.stopAll();
                Restore.rebuild(cluster.dataDir(0), directory.resolve("backup"), ReadingProgress.NONE);
                cluster.startAll();

                broker.cancel(alice, "cancel", canceled).join();
                broker.place(bob, "sell", Firm.limit(Side.SELL, 2, "90")).join();
                final long lost = rest("60");
                Firm.until(() -> status(canceled).isFinal() && broker.balances(alice).size() == 2);
                split(cluster, "KEPT", 2);
                Firm.until(() -> balances(carol).equals(List.of("20 0")));
                cluster.stopAll();
                IoUtil.delete(cluster.dataDir(0).toFile(), false);
                Restore.run(directory.resolve("backup"), List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE,
                    ReadingProgress.NONE);
                cluster.startAll();

                Firm.until(() -> status(lost).isFinal() && status(partlyFilled).isFinal());
                assertEquals(List.of("0 0", "10000 350"), balances(alice));
                assertEquals(List.of("10 0", "0 0"), balances(bob));
                assertEquals(List.of("10 0"), balances(carol));
                // The venue gives this split the id of the lost one.
                split(cluster, "KEPT", 3);
                Firm.until(() -> balances(carol).equals(List.of("30 0")));
                try (GavelClient observer = GavelClient.connect(firmOf(cluster).connectionId(1)))
                {
                    Firm.eventually(() -> assertEquals(List.of("70"), observer.openOrders(0).join().stream()
                        .map(order -> Firm.text(order.price())).toList()));
                }
                broker.place(bob, "again", Firm.limit(Side.SELL, 5, "70")).join();
                Firm.until(() -> status(untouched) == Order.Status.FILLED);
                assertEquals(List.of("5 0", "9650 0"), balances(alice));
                assertEquals(1, broker.incidents(Long.MAX_VALUE, 100).stream()
                    .filter(incident -> incident.text().contains("restored from a backup")).count());
            }
        }
    }

    @Test
    void shouldTakeBackOnlyWhatOneShardLost(@TempDir final Path directory) throws IOException
    {
        try (TestCluster first = TestCluster.launch(1); TestCluster second = TestCluster.launch(1))
        {
            final long accountId = setUp(first);
            try (GavelClient client = GavelClient.connect(operatorOf(first).allShards().restoreListener(restore -> {}));
                ClientGateway gateway = gateway(first, client, directory);
                Broker started = Broker.start(settings(first, accountId, directory, key(gateway, client))))
                {
                broker = started;
                Firm.until(broker::isReady);
                client.shards().courier((task, failure) -> System.out.println(task + ": " + failure));
                Firm.accepted(client.operator().deposit(accountId, "USD", BigDecimal.ONE));
                Firm.until(() -> balances(Balance.HOUSE).equals(List.of("10 0", "10 0", "10001 0")));
                try (GavelClient empty = connectOperator(second))
                {
                    Firm.accepted(client.shards().add(empty.epochs().join().venueId(), second.membersText(), 1));
                }
                client.shards().settled().join();
                Firm.accepted(client.shards().move("AAPL", 1));
                client.shards().settled().join();
                Firm.accepted(client.operator().deposit(accountId, "AAPL", BigDecimal.ONE));
                alice = broker.openCustomer("c", "alice", "-").join().customerId();
                final long bob = broker.openCustomer("d", "bob", "-").join().customerId();
                broker.deposit(alice, "d", "USD", Firm.number("10000")).join();
                broker.deposit(bob, "d", "AAPL", BigDecimal.TEN).join();
                broker.deposit(bob, "e", "KEPT", BigDecimal.TEN).join();
                final long partlyFilled = rest("90");
                broker.place(bob, "kept", Firm.limit(Side.SELL, 1, "90")).join();
                Firm.until(() -> balances(bob).equals(List.of("9 0", "10 0", "90 0")));

                second.stopAll();
                Restore.rebuild(second.dataDir(0), directory.resolve("backup"), ReadingProgress.NONE);
                second.startAll();
                Firm.until(() -> client.shards().isConnected(1));
                broker.place(bob, "lost", Firm.limit(Side.SELL, 2, "90")).join();
                Firm.accepted(client.operator().corporateActions().split("KEPT", 2, 1, Payment.NONE, 0));
                Firm.accepted(client.operator().deposit(accountId, "AAPL", BigDecimal.TEN));
                Firm.accepted(client.operator().deposit(accountId, "USD", BigDecimal.TEN));
                Firm.until(() -> balances(bob).equals(List.of("7 0", "20 0", "270 0")) &&
                    balances(Balance.HOUSE).equals(List.of("11 0", "0 0", "11 0")));
                second.stopAll();
                IoUtil.delete(second.dataDir(0).toFile(), false);
                Restore.run(directory.resolve("backup"), List.of(second.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE,
                    ReadingProgress.NONE);
                second.startAll();
                Firm.until(() -> client.shards().isConnected(1));

                Firm.until(() -> status(partlyFilled).isFinal());
                assertEquals(List.of("1 0", "9910 0"), balances(alice));
                assertEquals(List.of("9 0", "20 0", "90 0"), balances(bob));
                assertEquals(List.of(1), client.shards().reconcile().join());
                final long again = rest("70");
                broker.place(bob, "again", Firm.limit(Side.SELL, 5, "70")).join();
                Firm.until(() -> status(again) == Order.Status.FILLED && balances(bob).get(0).equals("4 0"));
                assertEquals(List.of("6 0", "9560 0"), balances(alice));
                Firm.eventually(() -> assertEquals(List.of("1 0", "0 0", "11 0"), balances(Balance.HOUSE)));
                assertEquals(List.of(), broker.balances(Balance.SUSPENSE));
                assertEquals(1, broker.incidents(Long.MAX_VALUE, 100).stream()
                    .filter(incident -> incident.text().startsWith("shard 1 of HOME was restored")).count());
            }
        }
    }

    private static BrokerSettings settings(
        final TestCluster cluster, final long accountId, final Path directory, final BrokerSettings.Gateway gateway)
    {
        return new BrokerSettings(Firm.sqlite(directory), List.of(new BrokerSettings.Venue(Firm.HOME,
            () -> firmOf(cluster), accountId, gateway)), Router.DIRECT, Clock.systemUTC());
    }

    static ClientGateway gateway(final TestCluster cluster, final GavelClient operator, final Path directory)
        throws IOException
    {
        Firm.accepted(operator.operator().addParticipant("web", PASSWORD, Role.GATEWAY));
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.logon = firmOf(cluster).participant("web");
        settings.directory = directory.resolve("gateway");
        settings.masterKey = MASTER_KEY;
        return ClientGateway.launch(settings);
    }

    static BrokerSettings.Gateway key(final ClientGateway gateway, final GavelClient operator)
    {
        final int firmId = operator.accounts().join().get(0).participantId();
        final NewKey key = NewKey.guessable("firm", MASTER_KEY.sealingKey(), firmId);
        Firm.accepted(operator.addApiKey(key.key()));
        gateway.service().keys().refresh(firmId).join();
        return new BrokerSettings.Gateway(URI.create(gateway.url()), key.key().keyId(), key.secret());
    }

    static GavelClient.Context firmOf(final TestCluster cluster)
    {
        return new GavelClient.Context().members(cluster.membersText()).participant("firm").password(PASSWORD);
    }

    static long setUp(final TestCluster cluster)
    {
        try (GavelClient client = connectOperator(cluster))
        {
            final GavelOperator operator = client.operator();
            Firm.accepted(operator.addAsset("USD", 2));
            Firm.accepted(operator.addAsset("AAPL", 0));
            Firm.accepted(operator.addAsset("KEPT", 0));
            Firm.accepted(operator.addInstrument(
                "AAPL", "AAPL", "USD", Firm.number("0.01"), BigDecimal.ONE, Collar.NONE));
            final long firm = operator.addParticipant("firm", PASSWORD, Role.TRADER).join().resultId();
            final long accountId = operator.addAccount((int)firm).join().resultId();
            Firm.accepted(operator.ledger().deposit(accountId, "USD", Firm.number("10000"), 0));
            Firm.accepted(operator.ledger().deposit(accountId, "AAPL", BigDecimal.TEN, 0));
            Firm.accepted(operator.ledger().deposit(accountId, "KEPT", BigDecimal.TEN, 0));
            return accountId;
        }
    }

    private static void split(final TestCluster cluster, final String asset, final int newShares)
    {
        try (GavelClient client = connectOperator(cluster))
        {
            Firm.accepted(client.operator().corporateActions().split(asset, newShares, 1, Payment.NONE, 0));
        }
    }

    static GavelClient connectOperator(final TestCluster cluster)
    {
        return GavelClient.connect(operatorOf(cluster));
    }

    private static GavelClient.Context operatorOf(final TestCluster cluster)
    {
        return new GavelClient.Context().members(cluster.membersText()).participant("operator")
            .password(cluster.operatorPassword());
    }

    private long rest(final String price)
    {
        final long orderId = broker.place(alice, price, Firm.limit(Side.BUY, 5, price)).join().orderId();
        Firm.until(() -> broker.children(alice, orderId).stream().anyMatch(child -> child.state() == Child.State.OPEN));
        return orderId;
    }

    private Order.Status status(final long orderId)
    {
        return broker.order(alice, orderId).orElseThrow().status();
    }

    /** Balance and held part, of AAPL and of USD. */
    private List<String> balances(final long customerId)
    {
        return broker.balances(customerId).stream()
            .map(each -> Firm.text(each.balance()) + " " + Firm.text(each.held())).toList();
    }
}
