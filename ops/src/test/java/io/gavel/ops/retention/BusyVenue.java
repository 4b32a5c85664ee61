package io.gavel.ops.retention;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.config.Keep;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.config.RetentionLimits;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.ops.Run;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes with small limits, and a trader who fills their files. */
final class BusyVenue implements AutoCloseable
{
    static final long FILE = 16L << 20;
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int WINDOW = 500;

    final TestCluster cluster;

    private final Map<NodeSetting, String> settings = new HashMap<>(Map.of(
        NodeSetting.WARM_UP, "0ms", NodeSetting.SNAPSHOT_LOG_SIZE, "2m", NodeSetting.LOG_KEEP_SIZE, "4m",
        NodeSetting.EVENTS_KEEP_SIZE, "4m", NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "2s",
        NodeSetting.STARTUP_CANVASS_TIMEOUT, "4s"));
    private long account;

    BusyVenue(final int nodes, final Map<NodeSetting, String> more)
    {
        settings.putAll(more);
        cluster = TestCluster.stopped(nodes);
    }

    BusyVenue open()
    {
        cluster.members().nodes().forEach(node -> start(node.nodeId()));
        cluster.awaitLeader();
        try (GavelClient admin = connect("operator"))
        {
            final GavelOperator operator = admin.operator();
            operator.addAsset("USD", 2).join();
            operator.addAsset("AAPL", 0).join();
            operator.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
            final long id = operator.addParticipant("busy", cluster.operatorPassword(), Role.TRADER).join().resultId();
            account = operator.addAccount((int)id).join().resultId();
            operator.deposit(account, "USD", BigDecimal.valueOf(1_000)).join();
        }
        return this;
    }

    void set(final NodeSetting setting, final String value)
    {
        settings.put(setting, value);
    }

    void start(final int nodeId)
    {
        final NodeContext context = cluster.context(nodeId);
        settings.forEach(context::set);
        cluster.start(context.conclude());
    }

    /** Sends orders that do not trade until a figure of a node's status has reached a value. */
    void tradeUntil(final int nodeId, final String figure, final long value)
    {
        final long deadlineNs = System.nanoTime() + 2 * PATIENCE.toNanos();
        try (GavelClient trader = connect("busy"))
        {
            while (figure(nodeId, figure) < value)
            {
                assertTrue(System.nanoTime() < deadlineNs, () -> figure + " of " + cluster.status(nodeId));
                final List<CompletableFuture<?>> answers = new ArrayList<>();
                for (int i = 0; i < 10 * WINDOW; i++)
                {
                    answers.add(trader.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "10.50").account(account)
                        .timeInForce(TimeInForce.IOC)));
                    answers.get(Math.max(0, i - WINDOW)).join();
                }
                answers.forEach(CompletableFuture::join);
            }
        }
    }

    long figure(final int nodeId, final String name)
    {
        return cluster.statusLong(nodeId, name);
    }

    void awaitFigure(final int nodeId, final String name, final long least)
    {
        await().alias(name).atMost(PATIENCE).until(() -> figure(nodeId, name), value -> value >= least);
    }

    /** Reads up to the newest event. The feed sees to it that none is left out. */
    Checkpoint follow(final UnaryOperator<EventFeed.Context> policy)
    {
        final long newest = figure(cluster.awaitLeader(), "eventSeq");
        return follow(policy, feed -> feed.checkpoint().eventSeq() >= newest);
    }

    Checkpoint follow(final UnaryOperator<EventFeed.Context> policy, final Predicate<EventFeed> isDone)
    {
        try (VenueEvents events = events())
        {
            return events.follow(policy.apply(events.feed().listener((template, buffer, offset, length, seq) -> {})),
                isDone).checkpoint();
        }
    }

    /** Runs a command as the operator. */
    Run run(final String line) throws IOException
    {
        final Path password = Files.writeString(
            Files.createTempFile(cluster.dir(), "operator", ".password"), TestCluster.OPERATOR_PASSWORD);
        return Run.of(Run.words(line + " --members " + cluster.membersText() + " --password-file " + password));
    }

    /** A backup that keeps as little as it may. */
    Backup backup(final Path dir, final String name)
    {
        final Keep nothing = new Keep(Keep.UNLIMITED, 0);
        return Backup.launch(new BackupContext().members(cluster.members()).dir(dir.toFile()).consumer(name)
            .operatorPassword(cluster.operatorPassword()).queryInterval(Duration.ofSeconds(1))
            .retention(new RetentionLimits(RetentionLimits.Mode.AUTO, nothing, 0, nothing, 0)));
    }

    void awaitCaughtUp(final Backup backup)
    {
        final int leader = cluster.awaitLeader();
        await().atMost(PATIENCE).until(backup::status, status ->
            status.logPosition() == figure(leader, "commitPosition") &&
            status.eventPosition() == figure(leader, "eventPosition") &&
            status.snapshotPositions().contains(figure(leader, "snapshotLogPosition")));
    }

    /** Follows until every node knows a consumer that has stored next to nothing. */
    void register(final String name)
    {
        follow(feed -> feed.consumer(name, () -> new Checkpoint(1, 32)), feed ->
            cluster.members().nodes().stream().allMatch(node -> cluster.status(node.nodeId()).contains(name)));
    }

    VenueEvents events()
    {
        return new VenueEvents(cluster.members(), TestCluster.FOLLOWER);
    }

    private GavelClient connect(final String name)
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant(name)
            .password(cluster.operatorPassword()).connectTimeout(PATIENCE));
    }

    @Override
    public void close()
    {
        cluster.close();
    }
}
