package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.BulkTrader;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.RestoredClients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalReporter;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A month of short days with small retention. Then what is lost is replaced, without the old events. */
final class Unattended
{
    private static final int DAYS = 30;
    private static final int DAYS_PER_KILL = 3;
    // Of log and of events. Files have 16 MiB, so each third of the month sees some of them come and go.
    private static final long DAY_BYTES = 2 << 20;
    private static final long SEGMENT_BYTES = 16 << 20;
    private static final String FIRST_FILE = "-0.rec";
    // Log and events are a node's first two recordings.
    private static final Pattern LATER_FILE_OF_LOG_OR_EVENTS = Pattern.compile("[01]-[1-9][0-9]*\\.rec");
    private static final int SNAPSHOT_FILES_MAX = 12;
    private static final int COMMANDS_PER_SECOND = 50;
    private static final long POLL_MS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final DrillStage stage;
    private final LocalVenue venue;
    // Of the fullest node, at the end of each day.
    private final List<Long> diskBytes = new ArrayList<>();

    private Unattended(final DrillStage stage)
    {
        this.stage = stage;
        venue = stage.venue();
    }

    static Drill drill()
    {
        return new Drill("unattended",
            "Runs thirty short trading days with kills, keeping little old data. Then it checks that an empty node, " +
            "empty gateways and a restore still work.",
            60, stage -> new Unattended(stage).run())
            .venuePerRound(() -> new VenueContext().withClientGateway("--requests=0").withFix().withReporter()
                // Bursts on a busy machine are not to be taken for a dead leader.
                .nodeProperty(NodeSetting.LEADER_HEARTBEAT_TIMEOUT.key(), "2s")
                .nodeProperty(NodeSetting.ELECTION_TIMEOUT.key(), "1s")
                .nodeProperty(NodeSetting.STARTUP_CANVASS_TIMEOUT.key(), "4s")
                .nodeProperty(NodeSetting.SNAPSHOT_LOG_SIZE.key(), "2m")
                .nodeProperty(NodeSetting.LOG_KEEP_SIZE.key(), "4m")
                .nodeProperty(NodeSetting.EVENTS_KEEP_SIZE.key(), "12m")
                // Blank gateways would replay the old events from there.
                .nodeProperty(NodeSetting.COLD_DIR.key(), "")
                .gatewayProperty(GatewayContext.HISTORY_SIZE, "1m"))
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND, Build.own()));
    }

    private void run() throws Exception
    {
        final RestoredClients regulars = new RestoredClients(venue, stage.load(), "U");
        try (regulars; BulkTrader bulk = new BulkTrader(venue, stage.load(), stage.random().nextLong()))
        {
            for (int day = 1; day <= DAYS; day++)
            {
                tradeADay(day, bulk, regulars);
            }
            // These stay open.
            regulars.trade(4);
            regulars.faults().forEach(fault -> stage.check(false, fault));
        }
        checkPurged();
        stage.checkVenue("after " + DAYS + " days");
        // The first events are gone, so this one begins with a snapshot.
        final LocalReporter late = venue.addReporter("late-reporter");
        rebuildNode();
        replaceGateways(regulars, true);
        replaceGateways(regulars, false);
        try (RestoredClients clients = new RestoredClients(venue, stage.load(), "R"))
        {
            clients.trade(4);
            RestoreWithGateways.loseAndRestore(stage, clients, 1, false);
            stage.checkVenue("after a restore");
            stage.check(leader().path("retention").path("on").asBoolean(),
                "expected the restored venue to go on deleting, found: " + leader().path("retention"));
            // The records begin anew with this snapshot, and the clients resume from behind it.
            Snapshots.ask(stage).awaitOnEveryNode(stage);
            clients.trade(4);
            RestoreWithGateways.loseAndRestore(stage, clients, 2, true);
        }
        ReporterKill.reconcile(stage, venue.reporter());
        ReporterKill.reconcile(stage, late);
    }

    private void tradeADay(final int day, final BulkTrader bulk, final RestoredClients regulars) throws Exception
    {
        final JsonNode morning = leader();
        final boolean hasKill = day % DAYS_PER_KILL == 1;
        bulk.burst();
        if (hasKill)
        {
            kill(day);
        }
        while (leader().path("eventPosition").asLong() < morning.path("eventPosition").asLong() + DAY_BYTES)
        {
            bulk.burst();
        }
        PurgedLog.growTo(stage, morning.path("commitPosition").asLong() + DAY_BYTES);
        if (hasKill)
        {
            startAll();
        }
        regulars.trade(2);
        VenueOptions.done(stage.load().operator().operator().because("drill").closeDay());
        // A node deletes files in the background, and one that was just started may not have done so yet.
        diskBytes.add(new Patience(PATIENCE, POLL_MS).poll(this::fullestNodeBytes,
            bytes -> day <= 2 * DAYS / 3 || bytes <= middleBytes() + SEGMENT_BYTES));
        stage.progress("day " + day + " has ended: log and events take " + (diskBytes.get(day - 1) >> 20) +
            " MiB behind their first files");
        if (hasKill)
        {
            // It reads the events before they are purged.
            stage.checkVenue("after day " + day);
        }
    }

    private JsonNode leader() throws InterruptedException
    {
        return stage.status(stage.awaitLeader()).document();
    }

    /** The gateways, the leader and a follower, in turn. */
    private void kill(final int day) throws Exception
    {
        final int turn = day / DAYS_PER_KILL % 3;
        if (turn == 0)
        {
            stage.fault("day " + day + ": kill -9 of both gateways");
            killGateways();
            if (day == 1)
            {
                for (final Path directory : gatewayDirectories())
                {
                    copy(directory, ofFirstDay(directory));
                }
            }
        }
        else
        {
            final int node = stage.node(turn == 1);
            stage.fault("day " + day + ": kill -9 of node " + node + (turn == 1 ? ", the leader" : ", a follower"));
            stage.killNode(node);
        }
        stage.awaitNewAnswer();
    }

    private void killGateways() throws InterruptedException
    {
        venue.killGateway();
        venue.clientGateway().kill();
    }

    private void startAll() throws Exception
    {
        for (int node = 0; node < stage.nodes(); node++)
        {
            stage.bringBack(node);
        }
        if (!venue.isGatewayAlive())
        {
            venue.restartGateway();
            venue.clientGateway().restart();
            venue.awaitGateway(PATIENCE);
            venue.clientGateway().awaitReady(PATIENCE);
        }
    }

    private List<Path> gatewayDirectories()
    {
        return List.of(venue.gatewayData(), venue.clientGateway().data());
    }

    private static Path ofFirstDay(final Path directory)
    {
        return Path.of(directory + "-day1");
    }

    private static void copy(final Path from, final Path to) throws IOException
    {
        Files.createDirectories(to);
        // The journal of the client gateway's connection stays behind.
        try (Stream<Path> files = Files.list(from).filter(Files::isRegularFile).filter(at -> !at.endsWith("journal")))
        {
            for (final Path file : files.toList())
            {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    /**
     * What the fullest node has beside its snapshots, which are counted instead: they grow until the venue's window of
     * trades is full, and then take several files each.
     */
    private long fullestNodeBytes()
    {
        return IntStream.range(0, stage.nodes()).mapToLong(node -> recordings(node)
            .filter(file -> LATER_FILE_OF_LOG_OR_EVENTS.matcher(file.getName()).matches())
            .mapToLong(File::length).sum()).max().orElseThrow();
    }

    private Stream<File> recordings(final int node)
    {
        return Stream.of(venue.nodeData(node).resolve("archive").toFile().listFiles());
    }

    private long middleBytes()
    {
        return Collections.max(diskBytes.subList(DAYS / 3, 2 * DAYS / 3));
    }

    private void checkPurged() throws InterruptedException
    {
        final long middle = middleBytes();
        final long last = Collections.max(diskBytes.subList(2 * DAYS / 3, DAYS));
        stage.check(last <= middle + SEGMENT_BYTES,
            "expected the disk to level off at " + middle + " bytes, and it grew to " + last + ": " + diskBytes);
        for (int node = 0; node < stage.nodes(); node++)
        {
            final JsonNode retention = stage.status(node).document().path("retention");
            stage.check(Stream.of("logStart", "eventsStart")
                .allMatch(start -> retention.path(start).asLong() >= 2 * SEGMENT_BYTES),
                "expected node " + node + " to have purged log and events, found: " + retention);
            final long files = recordings(node).filter(file -> file.getName().endsWith(FIRST_FILE)).count();
            stage.check(files <= SNAPSHOT_FILES_MAX,
                "expected node " + node + " to have purged its snapshots, found " + files + " files");
        }
        stage.check(NodeStatus.json(venue.gatewayUri().resolve("/v1/marketdata/candles?symbol=BULK&interval=1m"))
            .orElseThrow().has("completeFrom"), "expected the history to have deleted trades");
    }

    private void rebuildNode() throws Exception
    {
        final int node = stage.anyFollower();
        stage.fault("kill -9 of node " + node + ", and its files deleted");
        stage.killNode(node);
        IoUtil.delete(venue.nodeData(node).toFile(), false);
        OperatorCommand.rebuild(stage, node);
        stage.bringBack(node);
        stage.awaitNewAnswer();
        stage.checkVenue("after the rebuild");
    }

    /** With blank directories, or with those of the first day, whose next events are long gone. */
    private void replaceGateways(final RestoredClients regulars, final boolean isOfFirstDay) throws Exception
    {
        final String what = isOfFirstDay ? "the gateways' files of day 1" : "blank gateways";
        stage.fault("kill -9 of both gateways, and a start with " + what);
        killGateways();
        for (final Path directory : gatewayDirectories())
        {
            IoUtil.delete(directory.toFile(), false);
            if (isOfFirstDay)
            {
                Files.move(ofFirstDay(directory), directory);
            }
        }
        startAll();
        stage.awaitNewAnswer();
        regulars.openOrderFaults().forEach(fault -> stage.check(false, what + ": " + fault));
        stage.checkVenue("with " + what);
    }
}
