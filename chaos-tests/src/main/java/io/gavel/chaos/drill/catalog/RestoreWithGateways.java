package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.RestoredClients;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** A venue is restored from a backup that lacks its last trades: once under running gateways, once under dead ones. */
final class RestoreWithGateways
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_MS = 20;
    private static final int COMMANDS_PER_SECOND = 50;
    private static final int RESTORES = 2;

    private RestoreWithGateways()
    {
    }

    static Drill drill()
    {
        return new Drill("restore-with-gateways",
            "Restores a backup that lacks some trades. SDK, REST, stream and FIX clients adjust by themselves, and " +
            "miss nothing afterwards.",
            60, RestoreWithGateways::run)
            .venuePerRound(() -> new VenueContext().withClientGateway("--requests=0").withFix())
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND, Build.own()));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        try (RestoredClients clients = new RestoredClients(stage.venue(), stage.load(), "R"))
        {
            clients.trade(stage.random().nextInt(4, 12));
            for (int restore = 1; restore <= RESTORES; restore++)
            {
                loseAndRestore(stage, clients, restore, false);
            }
        }
    }

    /**
     * Takes a backup, trades on, and restores it. The second restore also kills the gateways.
     *
     * @param losesInstrument whether it loses a listing too, which records can't take back.
     */
    static void loseAndRestore(
        final DrillStage stage, final RestoredClients clients, final int restores, final boolean losesInstrument)
        throws Exception
    {
        final List<Integer> voidedBefore = clients.voided();
        // The other brokers rest: they have no restore listener, and go on only as they lose nothing.
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        final Path backup = backUp(stage, stage.venue().directory().resolve("backup" + restores));
        if (losesInstrument)
        {
            OperatorCommand.run(stage, "instrument", "add", "LOST", "--base", TradingLoad.SYMBOLS.get(0),
                "--venue", stage.venue().venueFile().toString());
        }
        clients.trade(stage.random().nextInt(4, 12));
        clients.faults().forEach(fault -> stage.check(false, fault));
        restore(stage, backup, restores == 2);
        clients.awaitRestores(restores);
        clients.trade(stage.random().nextInt(4, 24));
        clients.faults().forEach(fault -> stage.check(false, fault));
        checkVoided(stage, clients, voidedBefore);
    }

    /** Checks that each client has taken back more reports than it had before the venue went back. */
    static void checkVoided(final DrillStage stage, final RestoredClients clients, final List<Integer> before)
    {
        final List<Integer> voided = clients.voided();
        stage.check(IntStream.range(0, voided.size()).allMatch(i -> voided.get(i) > before.get(i)),
            "expected each client to lose reports, actual " + before + " and then " + voided);
        stage.progress("SDK, stream and FIX have taken back " + voided + " reports, and agree with the venue");
    }

    static Path backUp(final DrillStage stage, final Path directory) throws Exception
    {
        return backUp(stage.venue(), stage.status(stage.awaitLeader()), directory);
    }

    /** Takes a backup that has at least what the leader of a cluster has said. */
    static Path backUp(final LocalVenue cluster, final NodeStatus leader, final Path directory) throws Exception
    {
        try (Backup backup = launchBackup(cluster, directory))
        {
            // Behind a purge, a restore needs the events up to its snapshot.
            new Patience(PATIENCE, POLL_MS).await(() -> backup.status().logPosition() >= leader.commitPosition() &&
                backup.status().eventPosition() >= leader.document().path("eventPosition").asLong(),
                () -> new IllegalStateException("the backup did not catch up: " + backup.status()));
        }
        return directory;
    }

    /** A backup that follows the venue closely. */
    static Backup launchBackup(final LocalVenue venue, final Path directory)
    {
        return Backup.launch(new BackupContext().members(venue.members()).dir(directory.toFile())
            .operatorPassword(venue.operatorPassword()).queryInterval(Duration.ofSeconds(1)));
    }

    static void restore(final DrillStage stage, final Path backup, final boolean killsGateways) throws Exception
    {
        final LocalVenue venue = stage.venue();
        stage.fault("kill -9 of all nodes" + (killsGateways ? " and gateways" : "") + ", and a restore of the backup");
        stage.killAllNodes();
        if (killsGateways)
        {
            venue.killGateway();
            venue.clientGateway().kill();
        }
        final List<Path> nodes =
            IntStream.range(0, stage.nodes()).mapToObj(venue::nodeData).toList();
        for (final Path node : nodes)
        {
            Files.move(node, Path.of(backup + "-lost-" + node.getFileName()));
        }
        Restore.run(backup, nodes, Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
        stage.startAllNodes();
        stage.awaitLeader();
        stage.load().trade();
        stage.awaitNewAnswer();
        if (killsGateways)
        {
            venue.restartGateway();
            venue.clientGateway().restart();
        }
    }
}
