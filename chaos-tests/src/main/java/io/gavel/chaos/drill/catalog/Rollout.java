package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.BrokerProcess;
import io.gavel.chaos.load.FixInitiator.Numbers;
import io.gavel.chaos.load.FixTrader;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.upgrade.Build;
import io.gavel.chaos.upgrade.LoadedClasses;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalCourier;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.VenueStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Restarts the processes of a venue from another build, each on its own directory, and proves what they run. */
final class Rollout
{
    // The drills go back, and activate by themselves. An older build would refuse the key in a node's file.
    private static final String HOLD = "-Dgavel.activation.wait=1d";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long POLL_MS = 20;
    private static final int ANSWERS = 5;
    private static final String COURIER = "the courier";
    private static final String GATEWAY = "the market data gateway";
    private static final String CLIENT_GATEWAY = "the client gateway";

    private final DrillStage stage;
    private final LocalVenue venue;
    // By node id: how many characters its log had when the node was last ended.
    private final Map<Integer, Integer> logLengths = new HashMap<>();

    Rollout(final DrillStage stage)
    {
        this.stage = stage;
        venue = stage.venue();
    }

    /** Three nodes and both gateways, all of one build. */
    static VenueContext venueOn(final Build build)
    {
        // No node dies here, and a leader that is ended says so. A JVM that starts must not cause an election.
        final VenueContext context = new VenueContext().withClientGateway("--requests=0").withFix()
            .nodeProperty("gavel.leader.heartbeat.timeout", "2s").nodeProperty("gavel.startup.canvass.timeout", "10s")
            .nodeProperty("gavel.warm.up", "0ms");
        return place(context, build);
    }

    /** Has all processes of one cluster start from a build. */
    static VenueContext place(final VenueContext context, final Build build)
    {
        Stream.of(context.node(0), context.node(1), context.node(2), context.gateway(), context.clientGateway(),
            context.courier())
            .forEach(placement -> placement.build(build.classPath()).jvmFlag(LoadedClasses.JVM_FLAG).jvmFlag(HOLD));
        return context;
    }

    /** Restarts a node, which has to load its newest snapshot. */
    void moveNode(final int node, final Build build) throws IOException, InterruptedException
    {
        final long snapshot = stage.status(node).snapshotLogPosition();
        endNode(node, build);
        rejoin(node, build);
        expectInLog(node, "snapshot at log position " + snapshot + ",");
        stage.check(stage.status(node).document().path("snapshotLoadMs").asLong(-1) >= 0,
            "node " + node + " of " + build.name() + " did not load the snapshot at log position " + snapshot);
    }

    /** Ends a node, and chooses the build of its next start. */
    void endNode(final int node, final Build next) throws IOException, InterruptedException
    {
        stage.fault("SIGTERM of node " + node + (node == stage.awaitLeader() ? ", the leader" : "") + ", to get " +
            next.name());
        stage.endNode(node);
        // A leader still answers for a moment after the signal, which says nothing of its successor.
        stage.fault("node " + node + " has ended");
        stage.awaitNewAnswer();
        logLengths.put(node, log(node).length());
        venue.placement(node).build(next.classPath());
    }

    /** Starts a node, and waits until the venue can do without another one. */
    void rejoin(final int node, final Build expected) throws IOException, InterruptedException
    {
        stage.bringBack(node);
        new Patience(TIMEOUT, POLL_MS).await(
            () -> "CLOSED".equals(stage.status(node).document().path("electionState").asString()),
            () -> new IllegalStateException("node " + node + " did not join within " + TIMEOUT.toSeconds() + " s"));
        proveNode(node, expected);
        final NodeStatus status = stage.status(node);
        stage.check(status.behaviourVersionMax() == expected.behaviourMax(), "expected node " + node +
            " to know behaviour up to " + expected.behaviourMax() + ", actual " + status.behaviourVersionMax());
        awaitEveryClient();
    }

    /** Restarts the nodes of one of two shards, the leader last. Funds have to move after each. */
    void moveShard(final int shardId, final Build build) throws IOException, InterruptedException
    {
        final ShardSteps steps = new ShardSteps(stage);
        final LocalVenue shard = venue.shard(shardId);
        final int leader = shard.awaitLeader(TIMEOUT);
        for (int i = 1; i <= stage.nodes(); i++)
        {
            final int node = (leader + i) % stage.nodes();
            stage.fault("SIGTERM of node " + node + " of shard " + shardId + ", to get " + build.name());
            shard.placement(node).build(build.classPath());
            shard.restart(shard.members().nodes().get(node));
            steps.awaitNodes(shard);
            steps.awaitFundsBothWays();
            stage.awaitNewAnswer();
            prove(shard, "node " + node, shard.nodePid(node), build);
        }
    }

    void endCourier() throws InterruptedException
    {
        final LocalCourier courier = venue.couriers().get(0);
        stage.fault("SIGTERM of " + COURIER);
        end(COURIER, courier.pid(), courier::isAlive);
    }

    void startCourier(final Build build) throws IOException, InterruptedException
    {
        final LocalCourier courier = venue.couriers().get(0);
        venue.shard(1).courierPlacement().build(build.classPath());
        courier.restart();
        new ShardSteps(stage).awaitFundsBothWays();
        prove(venue.shard(1), COURIER, courier.pid(), build);
    }

    /** Restarts the market data gateways, then the client gateway. */
    void moveGateways(final Build build) throws IOException, InterruptedException
    {
        moveMarketGateways(build);
        final List<Numbers> before = fixNumbers();
        endClientGateway(build);
        startClientGateway(build);
        checkFixNumbers(before);
    }

    /** The same to a build that can't read the FIX sessions' files. As the manual says, the firms reset. */
    void moveGatewaysWithReset(final Build build) throws IOException, InterruptedException
    {
        moveMarketGateways(build);
        for (final FixTrader trader : fixTraders())
        {
            trader.rest();
        }
        endClientGateway(build);
        for (final FixTrader trader : fixTraders())
        {
            trader.beginAnew();
        }
        startClientGateway(build);
    }

    private void moveMarketGateways(final Build build) throws IOException, InterruptedException
    {
        for (final LocalVenue shard : venue.shards())
        {
            stage.fault("SIGTERM of " + GATEWAY + ", to get " + build.name());
            end(GATEWAY, shard.gatewayPid(), shard::isGatewayAlive);
            shard.gatewayPlacement().build(build.classPath());
            shard.restartGateway();
            stage.awaitNewAnswer();
            shard.awaitGateway(TIMEOUT);
            final long eventSeq = VenueStatus.ask(shard.members(), null).answers().stream()
                .mapToLong(NodeStatus::eventSeq).max().orElseThrow();
            GatewayStatus.awaitEvent(shard.gatewayUri(), eventSeq, TIMEOUT);
            stage.mended(GATEWAY + " is live");
            prove(shard, GATEWAY, shard.gatewayPid(), build);
        }
    }

    private void endClientGateway(final Build build) throws IOException, InterruptedException
    {
        final LocalClientGateway gateway = venue.clientGateway();
        stage.fault("SIGTERM of " + CLIENT_GATEWAY + ", to get " + build.name());
        end(CLIENT_GATEWAY, gateway.pid(), gateway::isAlive);
    }

    private void startClientGateway(final Build build) throws IOException, InterruptedException
    {
        final LocalClientGateway gateway = venue.clientGateway();
        gateway.placement().build(build.classPath());
        gateway.restart();
        gateway.awaitReady(GatewayTrader.PATIENCE);
        stage.faultEnds(CLIENT_GATEWAY + " is ready");
        awaitEveryClient();
        stage.awaitNewAnswer();
        prove(venue, CLIENT_GATEWAY, gateway.pid(), build);
    }

    private List<FixTrader> fixTraders()
    {
        return stage.load().gatewayTraders().stream().filter(FixTrader.class::isInstance).map(FixTrader.class::cast)
            .toList();
    }

    private List<Numbers> fixNumbers()
    {
        return fixTraders().stream().map(FixTrader::numbers).toList();
    }

    /** After each client has traded: the FIX sessions have gone on with their numbers. */
    private void checkFixNumbers(final List<Numbers> before)
    {
        final List<Numbers> after = fixNumbers();
        for (int i = 0; i < before.size(); i++)
        {
            stage.check(after.get(i).follow(before.get(i)),
                "expected a FIX session to go on from " + before.get(i) + ", actual " + after.get(i));
        }
    }

    private static void end(final String name, final long pid, final BooleanSupplier isAlive)
        throws InterruptedException
    {
        ProcessHandle.of(pid).filter(process -> isAlive.getAsBoolean())
            .orElseThrow(() -> new IllegalStateException(name + " has ended by itself")).destroy();
        new Patience(TIMEOUT, POLL_MS).await(() -> !isAlive.getAsBoolean(),
            () -> new IllegalStateException(name + " did not end within " + TIMEOUT.toSeconds() + " s of SIGTERM"));
    }

    /** Kills the broker that is a process of its own, and starts it with its journal on the SDK of a build. */
    void moveBroker(final Build build) throws IOException, InterruptedException
    {
        final BrokerProcess broker = stage.load().brokerProcess();
        stage.fault("kill -9 of a broker's process, to get the SDK of " + build.name());
        broker.kill();
        broker.sdk(build);
        broker.start();
        broker.awaitUp();
        broker.trade();
        awaitEveryClient();
        proveBroker(build);
    }

    void awaitEveryClient() throws InterruptedException
    {
        stage.load().awaitAnswersOfEach(ANSWERS);
    }

    void proveAll(final Build build) throws IOException
    {
        for (final LocalVenue shard : venue.shards())
        {
            for (int node = 0; node < stage.nodes(); node++)
            {
                prove(shard, "node " + node, shard.nodePid(node), build);
            }
            prove(shard, GATEWAY, shard.gatewayPid(), build);
        }
        prove(venue, CLIENT_GATEWAY, venue.clientGateway().pid(), build);
        proveBroker(build);
    }

    void proveNode(final int node, final Build build) throws IOException
    {
        prove(venue, "node " + node, venue.nodePid(node), build);
    }

    private void prove(final LocalVenue shard, final String name, final long pid, final Build build) throws IOException
    {
        stage.progress(name + " loaded its " + LoadedClasses.check(shard.directory(), pid, build) + " classes from " +
            build.name());
    }

    void proveBroker(final Build build) throws IOException
    {
        final BrokerProcess broker = stage.load().brokerProcess();
        LoadedClasses.check(broker.directory(), broker.pid(), build.withDrills());
        stage.progress("a broker loaded its SDK from " + build.name());
    }

    /** Checks that a node has said something since it was last ended. */
    void expectInLog(final int node, final String words) throws IOException
    {
        log(node).substring(logLengths.get(node)).lines().filter(line -> line.contains(words)).findFirst()
            .ifPresentOrElse(stage::progress, () -> stage.check(false, "node " + node + " did not say: " + words));
    }

    private String log(final int node) throws IOException
    {
        return Files.readString(venue.nodeLog(node));
    }
}
