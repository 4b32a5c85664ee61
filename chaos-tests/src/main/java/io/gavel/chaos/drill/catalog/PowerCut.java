package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.RestoredClients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.config.Durability;
import io.gavel.ops.venue.VenueContext;
import java.time.Duration;
import java.util.List;

/** Machines lose power, and with it what they had not synced: first one at a time, then all at once. */
final class PowerCut
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int COMMANDS_PER_SECOND = 50;

    private PowerCut()
    {
    }

    static Drill drill()
    {
        return new Drill("power-cut",
            "Cuts the power of one node, which loses nothing, and then of all nodes. With durability sync nothing is " +
            "lost; with page-cache the venue closes, and tells clients that commands may be lost.",
            60, PowerCut::run)
            .venuePerRound(() -> new VenueContext().withClientGateway("--requests=0").withFix())
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND, Build.own()))
            .withPoweredDisks().inEachDurability();
    }

    private static void run(final DrillStage stage) throws Exception
    {
        try (RestoredClients clients = new RestoredClients(stage.venue(), stage.load(), "P"))
        {
            cutOne(stage, clients, stage.anyFollower(), "a follower");
            cutOne(stage, clients, stage.awaitLeader(), "the leader");
            stage.check(clients.restores().equals(List.of(0, 0, 0)),
                "expected no new epoch after one machine's power cut, but clients were told " + clients.restores());

            for (final boolean killsGateways : List.of(false, true))
            {
                if (Durability.SYNC == stage.venue().durability())
                {
                    loseNothing(stage, clients, killsGateways);
                }
                else
                {
                    loseUnsynced(stage, clients, killsGateways);
                }
            }
        }
    }

    private static void cutOne(
        final DrillStage stage, final RestoredClients clients, final int nodeId, final String who) throws Exception
    {
        trade(stage, clients);
        stage.faults().poweredDisk(nodeId).writeSomePages(stage.random());
        trade(stage, clients);

        stage.fault("power cut of " + who + ", node " + nodeId);
        stage.killNode(nodeId);
        stage.faults().poweredDisk(nodeId).cutPower();
        stage.startNode(nodeId);
        stage.awaitNewAnswer();
        stage.awaitCaughtUp(nodeId);
        trade(stage, clients);
    }

    // The brokers trade through the cut, and the round's check finds every answer that they got.
    private static void loseNothing(final DrillStage stage, final RestoredClients clients, final boolean killsGateways)
        throws Exception
    {
        cutAll(stage, killsGateways);
        trade(stage, clients);
        stage.check(stage.load().operator().epochs().get().restores().isEmpty(),
            "expected no new epoch of nodes that sync each write, but clients were told " + clients.restores());
    }

    private static void loseUnsynced(final DrillStage stage, final RestoredClients clients, final boolean killsGateways)
        throws Exception
    {
        final List<Integer> voidedBefore = clients.voided();
        final int restoresBefore = clients.restores().get(0);
        // The other brokers have no restore listener, so they go on only if they lose nothing.
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            stage.awaitCaughtUp(nodeId);
            stage.faults().poweredDisk(nodeId).writeAll();
        }
        trade(stage, clients);
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            stage.faults().poweredDisk(nodeId).writeSomePages(stage.random());
        }
        trade(stage, clients);

        cutAll(stage, killsGateways);
        clients.awaitRestores(restoresBefore + 1);
        trade(stage, clients);
        RestoreWithGateways.checkVoided(stage, clients, voidedBefore);
    }

    private static void cutAll(final DrillStage stage, final boolean killsGateways) throws Exception
    {
        stage.killAllNodes();
        // Only now: an answer between two of the kills would stop the clock.
        stage.fault("power cut of all nodes" + (killsGateways ? ", and kill -9 of the gateways" : ""));
        if (killsGateways)
        {
            stage.venue().killGateway();
            stage.venue().clientGateway().kill();
        }
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            stage.faults().poweredDisk(nodeId).cutPower();
        }
        stage.startAllNodes();
        if (killsGateways)
        {
            stage.venue().restartGateway();
            stage.venue().clientGateway().restart();
        }
        stage.awaitLeader();
        if (Durability.SYNC != stage.venue().durability())
        {
            OperatorCommand.reopen(stage);
        }
        stage.load().trade();
        stage.awaitNewAnswer();
    }

    // Also checks that no id has meant two things, and that each client has the venue's orders and balances.
    private static void trade(final DrillStage stage, final RestoredClients clients) throws Exception
    {
        clients.trade(stage.random().nextInt(6, 16));
        clients.faults().forEach(fault -> stage.check(false, fault));
    }
}
