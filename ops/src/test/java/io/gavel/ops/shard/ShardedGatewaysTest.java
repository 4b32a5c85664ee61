package io.gavel.ops.shard;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.tls.Certificates;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.Update;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.OrderRequest;
import io.gavel.trading.service.TradingService;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static io.gavel.ops.cli.VenueOptions.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Client gateways and a drop copy that begin before a venue gets its second shard, or after it. */
@Tag("slow")
class ShardedGatewaysTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final char[] PASSWORD = "secret".toCharArray();

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final int sdkPort = FreePorts.blocks(1);
    @TempDir
    private Path directory;
    private LocalVenue venue;
    private GavelClient client;
    private int traderId;
    private long accountId;
    private int orders;

    @AfterEach
    void end()
    {
        Collections.reverse(opened);
        CloseHelper.closeAll(opened);
    }

    private <T extends AutoCloseable> T open(final T resource)
    {
        opened.add(resource);

        return resource;
    }

    @Test
    void shouldNumberReportsAlikeWhereverTheyBegan() throws Exception
    {
        venue = open(LocalVenue.start(new VenueContext().nodes(1).withGateway(false).startTimeout(PATIENCE)));
        client = open(GavelClient.connect(logon("operator", venue.operatorPassword()).connectionId(9).allShards()));
        setUpMarket();
        ClientGateway early = gateway(0, settings -> settings.sdkPort = sdkPort);
        final DropCopyServer earlyCopy = dropCopy();
        trade(early);

        venue.addShard();
        done(client.shards().move("BBB", 1));
        client.shards().settled().get(1, TimeUnit.MINUTES);
        trade(early);
        snapshot(0);
        trade(early);
        snapshot(1);
        final long beforeLast = trade(early);
        early.close();
        early = gateway(0, settings -> settings.sdkPort = sdkPort);
        final ClientGateway fromSnapshots = gateway(1, settings -> settings.replayMaxBytes = 0);
        final long lastId = trade(fromSnapshots);
        done(client.operator().deposit(accountId, "USD", BigDecimal.ONE));

        final List<Update> all = updates(early, 0);
        assertEquals(all, updates(gateway(2, settings -> {}), 0));
        assertEquals(
            all.stream().filter(each -> each.eventId() > beforeLast).toList(), updates(fromSnapshots, beforeLast));
        assertEquals(new BigDecimal("1001.00"), ((Movement)all.get(all.size() - 1)).balance());
        final List<Long> execIds = all.stream().filter(Execution.class::isInstance).map(Update::eventId).toList();
        assertTrue(execIds.contains(lastId));
        assertEquals(execIds, execIds(earlyCopy, 1));
        assertEquals(execIds.stream().filter(id -> id > beforeLast).toList(), execIds(dropCopy(), beforeLast + 1));

        try (GavelClient outside = GavelClient.connect(logon("trader", PASSWORD).members("tls://127.0.0.1:" + sdkPort)
            .trust(directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME)).allShards()))
        {
            assertEquals(ExecType.NEW, outside.placeOrder(NewOrder.limit("BBB", Side.BUY, 100, "10").account(accountId))
                .get(1, TimeUnit.MINUTES).execType());
        }
    }

    private GavelClient.Context logon(final String name, final char[] password)
    {
        return new GavelClient.Context().members(venue.members().toString()).participant(name).password(password)
            .connectTimeout(PATIENCE);
    }

    private void setUpMarket() throws InterruptedException
    {
        final GavelOperator operator = client.operator();
        done(operator.addParticipant("web", PASSWORD, Role.GATEWAY));
        traderId = (int)done(operator.addParticipant("trader", PASSWORD, Role.TRADER));
        accountId = done(operator.addAccount(traderId));
        done(operator.addAsset("USD", 2));
        done(operator.deposit(accountId, "USD", new BigDecimal(1_000)));
        for (final String symbol : List.of("AAA", "BBB"))
        {
            done(operator.addAsset(symbol, 0));
            done(operator.addInstrument(symbol, symbol, "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        }
    }

    private ClientGateway gateway(final int id, final Consumer<ClientGateway.Settings> changes) throws IOException
    {
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.logon = logon("web", PASSWORD).connectionId(id);
        settings.directory = directory.resolve("gateway-" + id);
        settings.masterKey = MasterKey.ofLine("a master key that is long enough for a test");
        settings.patience = PATIENCE;
        settings.tls = Certificates.forJdk(Certificates.selfSigned(directory, "127.0.0.1"));
        changes.accept(settings);

        return open(ClientGateway.launch(settings));
    }

    private DropCopyServer dropCopy() throws IOException
    {
        return open(DropCopyServer.launch(new DropCopyContext().members(venue.members()).port(0)
            .credentials(logon("operator", venue.operatorPassword()).archiveCredentials())));
    }

    // Each order needs all the cash. Gives the id of the last report.
    private long trade(final ClientGateway gateway) throws Exception
    {
        final TradingService service = gateway.service();
        long execId = 0;
        for (final String symbol : List.of("AAA", "BBB"))
        {
            final OrderRequest request = new OrderRequest();
            request.clOrdId = "o" + orders++;
            request.symbol = symbol;
            request.side = Side.BUY;
            request.ordType = OrdType.LIMIT;
            request.timeInForce = TimeInForce.GTC;
            request.orderQty = new BigDecimal(100);
            request.price = BigDecimal.TEN;
            service.trading().place(traderId, request).get(1, TimeUnit.MINUTES);
            execId = service.trading().cancel(traderId, OrderId.ofClient(request.clOrdId))
                .get(1, TimeUnit.MINUTES).eventId();
        }

        return execId;
    }

    private void snapshot(final int shardId) throws InterruptedException
    {
        done(client.shard(shardId).operator().takeSnapshot());
        await().atMost(PATIENCE).until(
            () -> NodeStatus.of(venue.shard(shardId).members().nodes().get(0)).map(NodeStatus::snapshotCount)
            .orElse(0L) > 0);
    }

    private List<Update> updates(final ClientGateway gateway, final long afterId) throws Exception
    {
        final List<Update> updates = new CopyOnWriteArrayList<>();
        final TradingService service = gateway.service();
        service.subscriptions().follow(traderId, afterId, new AccountListener()
        {
            @Override
            public void onUpdates(final List<Update> more)
            {
                updates.addAll(more);
            }

            @Override
            public boolean isReady()
            {
                return true;
            }

            @Override
            public void onFailure(final Throwable failure)
            {
                System.out.println("the updates end: " + failure);
            }
        }).get(1, TimeUnit.MINUTES);
        await().atMost(PATIENCE).until(() -> updates.size() > 1 && updates.get(updates.size() - 1) instanceof Movement);

        return updates;
    }

    private List<Long> execIds(final DropCopyServer server, final long fromId) throws Exception
    {
        try (DropCopyClient reader =
            DropCopyClient.connect(URI.create(server.url()), "operator", venue.operatorPassword()))
        {
            reader.read(fromId, traderId);
            final List<Long> ids = new ArrayList<>();
            for (JsonNode next = reader.next(PATIENCE); next.path("type").asString().equals("execution"); next =
                reader.next(PATIENCE))
            {
                ids.add(next.path("execId").asLong());
            }

            return ids;
        }
    }
}
