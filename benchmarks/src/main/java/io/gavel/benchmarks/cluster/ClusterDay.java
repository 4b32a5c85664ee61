package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.Venues;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.Gavel;
import io.gavel.ops.capacity.Demand;
import io.gavel.ops.capacity.GatewayPlan;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.process.Jvm;
import io.gavel.process.ShutdownHook;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * One trading day through three nodes, a market data gateway and a backup, as fast as they take it. All have the heaps
 * and the retention that the plan gives for keeping an hour of such days.
 */
final class ClusterDay
{
    private static final int LANES = 4;
    private static final int WINDOW = 4_096;
    private static final int DISK_LOOKS_PER_TENTH = 20;
    private static final Duration BOUND = Duration.ofSeconds(180);
    private static final long POLL_MS = 100;

    private final long commandsPerLook;
    private final Path directory;
    private final NodePlan nodes;
    private final GatewayPlan gateway;
    private final DayFigures figures;

    ClusterDay(final long wantedCommands, final Path directory)
    {
        this.directory = directory;
        commandsPerLook = wantedCommands / (DayFigures.TENTHS * DISK_LOOKS_PER_TENTH);
        final Demand demand = new Demand(commandsPerLook * DayFigures.TENTHS * DISK_LOOKS_PER_TENTH,
            Duration.ofMinutes(390), LANES, LANES, Duration.ofHours(1), LANES * MixedFlow.DEPTH, 2 * LANES, 0, LANES);
        nodes = new NodePlan(demand);
        gateway = new GatewayPlan(demand);
        figures = new DayFigures(demand.ordersPerDay());
    }

    DayFigures measure(final Progress progress) throws IOException, InterruptedException
    {
        progress.onProgress("starting three nodes", 0, 0);
        final VenueContext context = Venues.inPageCache().directoryIn(directory).startTimeout(BOUND)
            .nodeHeap(NodePlan.setting(nodes.heapBytes()))
            .gatewayProperty("gavel.gateway.history.size", NodePlan.setting(gateway.historyRowsBytes()))
            // The sizes are read by a full collection, which should cause no election.
            .nodeProperty("gavel.leader.heartbeat.timeout", "3s").nodeProperty("gavel.startup.canvass.timeout", "6s");
        nodes.settings().forEach((setting, value) -> context.nodeProperty(setting.key(), value));
        final LoadShape shape =
            new LoadShape(List.of(0), 0, 0, 1, LANES, true, WINDOW, Map.of(), null, false, directory, "");
        try (LocalVenue venue = LocalVenue.start(context))
        {
            final Subprocess backup = startBackup(venue);
            ShutdownHook.add("backup", backup::kill);
            try (backup; OrderLoad load = new OrderLoad(venue, shape, new AnswerTimes(0)))
            {
                for (int tenth = 0; tenth < DayFigures.TENTHS; tenth++)
                {
                    runTenth(venue, load, tenth, progress);
                }
                load.check(0);
                return figures;
            }
        }
    }

    private Subprocess startBackup(final LocalVenue venue) throws IOException
    {
        return new Jvm(Gavel.class, "-Xmx256m").process("backup", "--venue", venue.venueFile(),
            "--dir", backupDir(venue), "--keep-log-size", NodePlan.setting(nodes.logBytes()),
            "--keep-events-size", NodePlan.setting(nodes.eventBytes()))
            .log(venue.directory().resolve("backup.log")).start();
    }

    private static Path backupDir(final LocalVenue venue) throws IOException
    {
        return Files.createDirectories(venue.directory().resolve("backup"));
    }

    // A tenth ends when the followers have it too, so the rate is that of the slowest part.
    private void runTenth(final LocalVenue venue, final OrderLoad load, final int tenth, final Progress progress)
        throws IOException, InterruptedException
    {
        final DayFigures.Size nodeHeap = figures.size("node heap", nodes.usedHeapBytes());
        final DayFigures.Size gatewayHeap = figures.size("gateway heap", gateway.usedHeapBytes());
        final long startNs = System.nanoTime();
        for (int look = 0; look < DISK_LOOKS_PER_TENTH; look++)
        {
            progress.onProgress("three nodes", tenth * DISK_LOOKS_PER_TENTH + look,
                DayFigures.TENTHS * DISK_LOOKS_PER_TENTH);
            new LoadLoop(load, "three nodes", ReadingProgress.NONE).count(WINDOW, commandsPerLook);
            figures.size("node disk", nodes.diskBytes()).see(tenth, LiveSizes.diskBytes(venue.nodeData(0)));
            figures.size("backup disk", nodes.diskBytes()).see(tenth, LiveSizes.diskBytes(backupDir(venue)));
            figures.size("gateway disk", gateway.historyBytes())
                .see(tenth, LiveSizes.diskBytes(venue.gatewayData()));
        }
        awaitFollowers(venue, load);
        figures.rate(tenth, commandsPerLook * DISK_LOOKS_PER_TENTH, System.nanoTime() - startNs);
        nodeHeap.see(tenth, LiveSizes.heapBytes(venue.nodePid(0)));
        load.poll();
        gatewayHeap.see(tenth, LiveSizes.heapBytes(venue.gatewayPid()));
    }

    // The connections are driven meanwhile, or their sessions would end.
    private void awaitFollowers(final LocalVenue venue, final OrderLoad load) throws InterruptedException
    {
        final VenueStatus now = VenueStatus.ask(venue.members(), null);
        final long eventSeq = now.highest(NodeStatus::eventSeq);
        final long position = now.highest(node -> node.document().path("eventPosition").asLong());
        new Patience(BOUND, POLL_MS).await(() -> 0 == load.poll() && backupPosition(venue) >= position &&
            NodeStatus.json(venue.gatewayUri().resolve("/v1/status"))
            .filter(status -> status.path("eventSeq").asLong() >= eventSeq).isPresent(),
            () -> new CommandFailure("the gateway or the backup did not reach event " + eventSeq + " within " +
                BOUND.toSeconds() + " s; the backup is at " + backupPosition(venue) + " of " + position));
    }

    private static long backupPosition(final LocalVenue venue)
    {
        return UncheckedIo.call(() ->
        {
            final Path report = backupDir(venue).resolve("backup.json");
            return Files.exists(report) ? Output.JSON.readTree(report.toFile()).path("eventPosition").asLong() : 0;
        });
    }
}
