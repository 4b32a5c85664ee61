package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.TestHosts;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.RestoredClients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.cluster.NodeState;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;
import java.nio.file.Path;
import org.agrona.IoUtil;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A region with its nodes and gateways is lost, the standby region takes over, and the old one comes back. */
final class RegionLoss
{
    private static final int NODES = 3;
    private static final int DELAY_MS = 20;
    private static final int BOUND_SECONDS = 300;
    private static final long LOSS_MS_MAX = 60_000;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_MS = 50;

    private final DrillStage stage;
    private final LocalVenue venue;
    private final TestHosts hosts;
    private final Members old;
    private final Members standby;

    private RegionLoss(final DrillStage stage)
    {
        this.stage = stage;
        venue = stage.venue();
        hosts = stage.faults().hosts();
        old = venue.members();
        standby = HostDrills.members(stage, 3, 4, 5);
    }

    static Drill drill()
    {
        return new Drill("region-loss",
            "Takes a whole region down. A standby region 20 ms away takes over, clients learn what was lost, and the " +
            "old region takes no more orders.",
            BOUND_SECONDS, stage -> new RegionLoss(stage).run()).venuePerRound(() -> HostDrills.venue(NODES))
            .clients(new Clients(0, 0, 50, Build.own())).onHosts(2 * NODES, (hosts, context) ->
            {
                hosts.addFarRegion(NODES, DELAY_MS);
                HostDrills.place(hosts, context, NODES);
                context.standbyForClients(IntStream.range(NODES, 2 * NODES)
                    .mapToObj(host -> hosts.address(host) + ":" + TestHosts.NODE_PORT)
                    .collect(Collectors.joining(",")));
            }, "cc");
    }

    private void run() throws Exception
    {
        for (int host = NODES; host < 2 * NODES; host++)
        {
            HostDrills.addCopy(stage, host, standby);
        }
        OperatorCommand.run(stage, HostDrills.withConfig(stage, "members", "standby", standby.toString()));
        try (RestoredClients clients = new RestoredClients(venue, stage.load(), "R"))
        {
            Snapshots.ask(stage).awaitOnEveryNode(stage);
            measureLag(clients);
            final List<Integer> voided = clients.voided();
            // The other brokers have no restore listener, and go on only as they lose nothing.
            stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
            awaitStandby();

            final long cutNs = System.nanoTime();
            IntStream.range(0, NODES).forEach(hosts::cutFromFarRegion);
            clients.trade(stage.random().nextInt(4, 12));
            clients.faults().forEach(fault -> stage.check(false, fault));
            final long lostMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - cutNs);
            stage.check(lostMs < LOSS_MS_MAX, "expected less than a minute to be lost, actual " + lostMs + " ms");
            stage.result("the link failed " + lostMs + " ms before the region, and what it traded meanwhile is lost");

            loseAndPromote(clients);
            clients.awaitRestores(1);
            clients.trade(stage.random().nextInt(4, 12));
            stage.load().trade();
            stage.awaitNewAnswer();
            RestoreWithGateways.checkVoided(stage, clients, voided);

            letOldRegionReturn();
            clients.trade(stage.random().nextInt(4, 12));
            clients.faults().forEach(fault -> stage.check(false, fault));
        }
    }

    private void measureLag(final RestoredClients clients) throws Exception
    {
        awaitStandby();
        long worstMs = 0;
        for (int i = 0; i < 20; i++)
        {
            clients.trade(1);
            stage.awaitAnswers(30);
            worstMs = Math.max(worstMs, stage.status(stage.awaitLeader()).document().path("standbyLagMs").asLong());
        }
        stage.check(worstMs < LOSS_MS_MAX, "expected the standby region within a minute, actual " + worstMs + " ms");
        stage.result("under load the standby region was at most " + worstMs + " ms behind");
    }

    private void awaitStandby() throws InterruptedException
    {
        final long committed = stage.status(stage.awaitLeader()).commitPosition();
        await("the standby region to catch up", () -> VenueStatus.askOnly(standby).answers().stream()
            .filter(node -> node.logPosition() >= committed).count() == NODES);
    }

    /** The gateways go with the region. Those of the new one begin blank, and have the name that clients know. */
    private void loseAndPromote(final RestoredClients clients) throws Exception
    {
        stage.fault("the first region is cut off, with its nodes running, and its gateways are gone");
        IntStream.range(0, NODES).forEach(hosts::cutFromClients);
        venue.clientGateway().kill();
        final JsonNode promoted = OperatorCommand.run(stage, "promote", "--yes", "--open", "--timeout", "2m",
            "--config", venue.configOf(standby.nodes().get(0)).toString(), "--gateway", venue.gatewayUri().toString());
        stage.check(promoted.path("lostEventsMin").asLong() > 0 && promoted.path("unfenced").size() == NODES,
            "expected promote to name a loss and the nodes that it has not reached, actual " + promoted);
        venue.killGateway();
        venue.setMembers(standby);
        for (final Path lost : List.of(
            venue.gatewayData(), venue.clientGateway().data(), venue.clientGateway().fixDirectory()))
        {
            IoUtil.delete(lost.toFile(), false);
        }
        venue.restartGateway();
        venue.clientGateway().restart();
        venue.clientGateway().awaitReady(GatewayTrader.PATIENCE);
    }

    /** Two old nodes boot while they reach clients, but not the new region. The third has run all the time. */
    private void letOldRegionReturn() throws Exception
    {
        final List<Members.Node> booted = old.nodes().subList(0, 2);
        for (final Members.Node node : booted)
        {
            venue.killFormerNode(node);
        }
        final List<LogEnd> ends = logEnds(booted);
        hosts.network().healFromClients();
        await("the third old node to lose its leader", () -> NodeStatus.of(old.nodes().get(2))
            .filter(node -> "CANDIDATE".equals(node.role())).isPresent());
        for (final Members.Node node : booted)
        {
            venue.restartFormerNode(node);
        }
        awaitState(booted, NodeState.WAITING);
        expectNoLogon();

        hosts.network().heal();
        stage.mended("the old region reaches the new one again");
        awaitState(old.nodes(), NodeState.RETIRED);
        stage.check(ends.equals(logEnds(booted)), "the logs of the old region have grown since it returned");
        stage.result("the old region waited while it could not ask the new one, and then stopped for good");
    }

    private List<LogEnd> logEnds(final List<Members.Node> nodes)
    {
        return nodes.stream().map(node -> LogEnd.of(NodeFiles.ofLocked(venue.formerNodeData(node)))).toList();
    }

    private void expectNoLogon()
    {
        try (GavelClient client = GavelClient.connect(new GavelClient.Context().members(old.toString())
            .participant(VenueFile.OPERATOR).password(venue.operatorPassword()).connectionId(1)
            .connectTimeout(Duration.ofSeconds(5))))
        {
            stage.check(false, "the old region has let a client in: " + client);
        }
        catch (final GavelException e)
        {
            stage.progress("the old region lets no client in: " + e.getMessage());
        }
    }

    private void awaitState(final List<Members.Node> nodes, final NodeState state) throws InterruptedException
    {
        for (final Members.Node node : nodes)
        {
            await(node.address() + " to be " + state,
                () -> NodeStatus.of(node).filter(status -> state == status.state()).isPresent());
        }
    }

    private static void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(condition, () -> new IllegalStateException("waited in vain for " + what));
    }
}
