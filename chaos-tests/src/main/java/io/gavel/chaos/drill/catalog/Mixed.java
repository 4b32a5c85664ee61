package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.venue.VenueContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Combines faults by seed, while snapshots come every few seconds and the gateways and the reporter read. Each round
 * has a new venue, so that neither a check nor a blank node's catching up grows slow in a run of hours.
 */
public final class Mixed
{
    /** The drill's name. */
    public static final String NAME = "mixed";

    private static final String WHAT = "Causes two or three faults at once during snapshots, such as network cuts, " +
        "kills, pauses, power cuts, and slow, full or empty disks.";
    // A node may take 10 s to close, a venue 20 s to start, and a client 10 s to give up a silent session.
    private static final int BOUND_SECONDS = 40;
    private static final int COMBINATIONS = 5;
    private static final int HTTP_TRADERS = 2;
    private static final int COMMANDS_PER_SECOND = 20;
    // These processes live for minutes. A warm-up and the optimizing compiler would cost more than the load does.
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    private Mixed()
    {
    }

    static Drill drill()
    {
        return onNodesOf(List.of(), WHAT);
    }

    /** With the nodes of another build. Gateways, reporter and clients are of this one. */
    public static Drill from(final Build other)
    {
        return onNodesOf(other.withDrills().classPath(), WHAT + " The nodes run " + other.name() + ".");
    }

    private static Drill onNodesOf(final List<Path> build, final String description)
    {
        return new Drill(NAME, description, BOUND_SECONDS, Mixed::run).venuePerRound(() -> venue(build))
            .clients(new Clients(HTTP_TRADERS, 0, COMMANDS_PER_SECOND, Build.own())).withCombinedFaultMakers();
    }

    private static VenueContext venue(final List<Path> build)
    {
        final VenueContext context = new VenueContext().withClientGateway("--requests=0").withReporter()
            .nodeProperty(NodeSetting.SNAPSHOT_INTERVAL.key(), Combination.SNAPSHOT_INTERVAL.toSeconds() + "s")
            // Every absent node comes back, so the others must never give up what only it may have.
            .nodeProperty(NodeSetting.POWER_CUT_WAIT.key(), "600s")
            .nodeProperty(NodeSetting.WARM_UP.key(), "0ms");
        FaultPlan.ALL.forEach(node -> context.node(node).build(build).jvmFlag(QUICK_COMPILER));
        context.gateway().jvmFlag(QUICK_COMPILER);
        context.clientGateway().jvmFlag(QUICK_COMPILER);
        return context;
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final Set<Fault> possible = possibleFaults(stage);
        final ProcessWatch watch = new ProcessWatch(stage);
        stage.load().gatewayTraders().forEach(GatewayTrader::expectFullDisks);
        for (int i = 1; i <= COMBINATIONS; i++)
        {
            new Combination(stage, watch).run(FaultPlan.draw(stage.random().nextLong(), possible));
            stage.checkVenue("after combination " + i);
            ReporterKill.awaitCaughtUp(stage, stage.venue().reporter());
        }
        ReporterKill.reconcile(stage, stage.venue().reporter());
        watch.look(new Damage());
    }

    /** Names the others in the report. */
    private static Set<Fault> possibleFaults(final DrillStage stage) throws IOException
    {
        final Set<Fault> possible = EnumSet.noneOf(Fault.class);
        for (final Fault fault : Fault.values())
        {
            final boolean losesOrders = fault == Fault.POWER_CUT && stage.venue().durability() != Durability.SYNC;
            final Optional<String> obstacle = losesOrders ?
                Optional.of("with page-cache it may lose answered orders: see power-cut") : fault.unavailable();
            obstacle.ifPresentOrElse(
                reason -> stage.result("LEFT OUT: " + fault.text + ": " + reason), () -> possible.add(fault));
        }
        return possible;
    }
}
