package io.gavel.trading;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.Courier;
import io.gavel.client.FeeRates;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.TestCluster;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A venue with both gateways, all in this JVM, by default of one node. Makers pay 0.1 %, takers 0.2 %. */
public final class TradedVenue implements AutoCloseable
{
    public static final MasterKey MASTER_KEY = new MasterKey("the master key of the tests, and no other");

    private static final int COURIER_CONNECTION = 13;

    private final Core core;
    private final AtomicInteger traders = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final GavelClient operator;
    private final GavelClient desk;
    private final ClientGateway gateway;
    // One for each shard.
    private final List<Gateway> marketData = new ArrayList<>();

    /**
     * A participant with an account of 1,000,000 USD, 10,000 AAPL and 100 BTC.
     *
     * @param sdk acts for him without the gateway.
     */
    public record Trader(int participantId, long accountId, String keyId, String secret, GavelClient sdk)
    {
    }

    /** What the gateways stand in front of: nodes, or a sandbox. */
    public interface Core extends AutoCloseable
    {
        /** The password that participants get. */
        char[] password();

        /** How a participant logs on; the first operator too. */
        GavelClient.Context context(String participant);

        /** Tells a market data gateway where the events are. */
        GatewayContext feed(GatewayContext marketData);

        /** The same for the gateway of any shard. */
        default GatewayContext feed(final GatewayContext marketData, final int shardId)
        {
            return shardId == 0 ? feed(marketData) : marketData.events(embedded().events(shardId));
        }

        /** Null where the venue is a cluster. */
        EmbeddedVenue embedded();

        /** Is deleted when the core is closed. */
        Path directory();

        @Override
        void close();
    }

    private static final class Nodes implements Core
    {
        private final List<TestCluster> shards = new ArrayList<>();
        private final TestCluster cluster;
        private GavelClient couriers;
        private Courier courier;

        Nodes(final TestCluster cluster)
        {
            this.cluster = cluster;
            shards.add(cluster);
            if (OnTwoShards.isOn())
            {
                addShard();
            }
        }

        private void addShard()
        {
            final TestCluster added = TestCluster.launch(1);
            shards.add(added);
            couriers = GavelClient.connect(context("operator").connectionId(COURIER_CONNECTION));
            courier = couriers.shards().courier((task, failure) -> System.out.println(task + ": " + failure));
            try (GavelClient own = GavelClient.connect(context("operator").members(added.membersText())))
            {
                done(couriers.shards().add(own.epochs().join().venueId(), added.membersText(), 2));
            }
            couriers.shards().settled().orTimeout(60, TimeUnit.SECONDS).join();
        }

        @Override
        public char[] password()
        {
            return "secret".toCharArray();
        }

        @Override
        public GavelClient.Context context(final String participant)
        {
            final GavelClient.Context context =
                new GavelClient.Context().members(cluster.membersText()).participant(participant)
                .password("operator".equals(participant) ? cluster.operatorPassword() : password())
                .connectTimeout(Duration.ofSeconds(60));
            return shards.size() > 1 ? context.allShards() : context;
        }

        @Override
        public GatewayContext feed(final GatewayContext marketData)
        {
            return feed(marketData, 0);
        }

        @Override
        public GatewayContext feed(final GatewayContext marketData, final int shardId)
        {
            return marketData.set(GatewayContext.MEMBERS, shards.get(shardId).membersText())
                .set(GatewayContext.FOLLOWER_KEY, TestCluster.FOLLOWER_KEY);
        }

        @Override
        public EmbeddedVenue embedded()
        {
            return null;
        }

        @Override
        public Path directory()
        {
            return cluster.dir();
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(courier, couriers, () -> CloseHelper.closeAll(shards));
        }
    }

    public TradedVenue()
    {
        this(TestCluster.launch(1));
    }

    /** On these nodes, which it closes. */
    public TradedVenue(final TestCluster nodes)
    {
        this(new Nodes(nodes));
    }

    /** On this core, which it closes. */
    public TradedVenue(final Core core)
    {
        this.core = core;
        operator = GavelClient.connect(context("operator"));
        done(operator().addAsset("USD", 4));
        done(operator().addAsset("AAPL", 0));
        done(operator().addAsset("BTC", 8));
        if (OnTwoShards.isOn())
        {
            done(operator.shards().move("AAPL", 1));
        }
        done(operator().addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        done(operator().addInstrument(
            "BTC/USD", "BTC", "USD", new BigDecimal("0.1"), new BigDecimal("0.001"), Collar.NONE));
        done(operator().ledger().setFeeAccount(done(operator().addAccount(0))));
        done(operator().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 1_000, 2_000, 1_000)));
        done(operator().addParticipant("web", core.password(), Role.GATEWAY));
        done(operator().addParticipant("desk", core.password(), Role.GATEWAY));
        // So that its answers have the ExecIDs of the client gateway.
        desk = GavelClient.connect(OnTwoShards.isOn() ? context("desk").mergedShards() : context("desk"));
        marketData.add(launchMarketData(0, 0));
        if (OnTwoShards.isOn())
        {
            marketData.add(launchMarketData(1, 0));
        }
        gateway = launch(settings -> {});
    }

    private Gateway launchMarketData(final int shardId, final int port)
    {
        return Gateway.launch(core.feed(new GatewayContext(), shardId)
            .set(GatewayContext.HTTP_PORT, Integer.toString(port)).set(GatewayContext.REQUESTS_PER_SECOND, "0")
            .set(GatewayContext.DATA_DIR, directory().resolve("market-data-" + shardId).toString()).conclude());
    }

    /** Ends the market data gateways, runs something, and starts them again at the same addresses. */
    public void withoutMarketData(final Runnable meanwhile)
    {
        final List<Integer> ports = marketData.stream().map(each -> URI.create(each.url()).getPort()).toList();
        CloseHelper.closeAll(marketData);
        try
        {
            meanwhile.run();
        }
        finally
        {
            for (int id = 0; id < ports.size(); id++)
            {
                marketData.set(id, launchMarketData(id, ports.get(id)));
            }
        }
    }

    /** Starts another client gateway on a blank directory, without limits unless they are set. The caller closes it. */
    public ClientGateway launch(final Consumer<ClientGateway.Settings> changes)
    {
        final int connection = connections.getAndIncrement();
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.logon = context("web").connectionId(connection);
        settings.embedded = core.embedded();
        settings.directory = directory().resolve("client-gateway-" + connection);
        settings.masterKey = MASTER_KEY;
        settings.marketData = URI.create(marketData.get(0).url());
        settings.requestsPerSecond = 0;
        settings.patience = Duration.ofSeconds(30);
        changes.accept(settings);
        for (int id = 1; id < marketData.size() && settings.marketData != null; id++)
        {
            settings.shardMarketData.put(id, URI.create(marketData.get(id).url()));
        }
        try
        {
            return ClientGateway.launch(settings);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    /** A new one, with a key that may trade. */
    public Trader trader()
    {
        final String name = "t" + traders.incrementAndGet();
        final int id = (int)done(operator().addParticipant(name, core.password(), Role.TRADER));
        final long accountId = done(operator().addAccount(id));
        done(operator().deposit(accountId, "USD", BigDecimal.valueOf(1_000_000)));
        done(operator().deposit(accountId, "AAPL", BigDecimal.valueOf(10_000)));
        done(operator().deposit(accountId, "BTC", BigDecimal.valueOf(100)));
        final NewKey key = add(NewKey.hmac(MASTER_KEY.sealingKey(), id, KeyRights.TRADE, null, List.of()));
        return new Trader(id, accountId, key.key().keyId(), key.secret(), desk.onBehalfOf(id));
    }

    /** Adds a key, which the first gateway takes from now on. */
    public NewKey add(final NewKey key)
    {
        gateway.service().keys().add(key.key()).orTimeout(60, TimeUnit.SECONDS).join();
        return key;
    }

    /** The result of a command that the venue must not refuse. */
    public static long done(final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = answer.orTimeout(60, TimeUnit.SECONDS).join();
        assertEquals(RejectReason.NONE, report.rejectReason());
        return report.resultId();
    }

    public GavelClient.Context context(final String participant)
    {
        return core.context(participant);
    }

    public String url()
    {
        return gateway.url();
    }

    public ClientGateway gateway()
    {
        return gateway;
    }

    public GavelOperator operator()
    {
        return operator.operator();
    }

    public GavelClient operatorClient()
    {
        return operator;
    }

    /** The operator's. */
    public FundingDesk funding()
    {
        return operator.funding();
    }

    public Path directory()
    {
        return core.directory();
    }

    /** Only of a venue on nodes. */
    public TestCluster cluster()
    {
        return ((Nodes)core).cluster;
    }

    /** The same of any shard. */
    public TestCluster cluster(final int shardId)
    {
        return ((Nodes)core).shards.get(shardId);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(gateway, () -> CloseHelper.closeAll(marketData), desk, operator, core);
    }
}
