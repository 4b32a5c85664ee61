package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.fault.BridgedNetwork;
import io.gavel.chaos.fault.BridgedNetwork.Direction;
import io.gavel.chaos.fault.SlowDisk;
import io.gavel.chaos.fault.SmallDisk;
import io.gavel.chaos.fault.WallClock;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.venue.VenueContext;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All drills. Those that share a venue are run first, in the order in which they stand here; each of the others, which
 * has a venue of its own, after them.
 */
public final class DrillCatalog
{
    // An election, by which the SDK finds the new leader, and a second try of each.
    private static final int MAJORITY_GOES_ON = 5;

    private static final List<Drill> DRILLS = List.of(
        new Drill("leader-kill",
            "kill -9 of the leader; the others elect one, the killed node comes back and catches up",
            3, KillDrills::leader).medianBound(1),
        new Drill("all-nodes-kill",
            "kill -9 of all nodes at once; they come back by snapshot and log, and clients resume",
            20, KillDrills::allNodes),
        // What comes after it starts from a snapshot.
        new Drill("snapshot-under-load",
            "a snapshot on every node while brokers trade; then a node is killed and starts from it",
            3, UpkeepDrills::snapshot),
        new Drill("follower-kill", "kill -9 of a follower; nobody notices, and it comes back and catches up",
            1, KillDrills::follower),
        new Drill("two-nodes-kill",
            "kill -9 of the leader and a follower at once; no command is answered until one is back",
            15, KillDrills::twoNodes),
        new Drill("gateway-kill",
            "kill -9 of the gateway; trading goes on, and its books equal the engine's when it is back",
            1, KillDrills::gateway),
        new Drill("client-gateway-kill",
            "kill -9 of the client gateway, at times with the leader or its files; HTTP clients resend, ask and resume",
            30, KillDrills::clientGateway).ownVenue(() -> new VenueContext().withClientGateway("--requests=0")),
        new Drill("fix-gateway-kill",
            "kill -9 of the client gateway under FIX sessions, at times with the leader; QuickFIX/J initiators resume",
            30, KillDrills::fixGateway).ownVenue(() -> new VenueContext().withClientGateway().withFix()),
        OutsideBroker.drill(),
        CertificateRenewal.drill(),
        OutageRetries.drill(),
        PausedWriter.drill(),
        AlertsFailover.drill(),
        ReporterKill.drill(),
        ManyFeeds.drill(),
        ItchFeed.drill(),
        HostileBytes.drill(),
        new Drill("broker-kill",
            "kill -9 of a broker with a journal; then of a retail broker, its PostgreSQL and the leader, amid " +
            "corporate actions",
            1, stage ->
            {
                KillDrills.broker(stage);
                RetailKills.run(stage);
            }),
        new Drill("kill-during-election",
            "kill -9 of the leader, and of another node while they elect; the first comes back, and the rest elect",
            15, KillDrills::duringElection),
        new Drill("kill-while-recovering",
            "kill -9 of a node, and twice more while it recovers; the others go on, and it comes back",
            3, KillDrills::whileRecovering),
        new Drill("kill-during-snapshot",
            "kill -9 of a follower, and then of the leader, while they take a snapshot; the next one is whole",
            5, UpkeepDrills::killDuringSnapshot),
        new Drill("rolling-restart",
            "every node is ended and started again, one after the other, the leader last, under load",
            3, UpkeepDrills::restart),
        RollingUpgrade.toNextBuild(),
        new Drill("flipped-byte-in-snapshot",
            "a stopped node's newest snapshot is changed by one byte: the node refuses it, the others trade on",
            3, stage -> FlippedByte.run(stage, FlippedByte::inSnapshot)),
        new Drill("flipped-byte-in-log",
            "a stopped node's log is changed by one byte behind its snapshot: the node refuses it, the others trade on",
            3, stage -> FlippedByte.run(stage, FlippedByte::inLog)),
        new Drill("flipped-byte-in-recording-log", "a stopped node's list of terms and snapshots is changed by one " +
            "byte: the node refuses it, the others trade on",
            3, stage -> FlippedByte.run(stage, FlippedByte::inRecordingLog)),
        new Drill("rebuild-node-under-load",
            "a follower is killed and its files taken away; it is rebuilt from the others while they trade",
            1, CopyDrills::rebuildNode),
        new Drill("kill-during-restore",
            "kill -9 of a restore, again and again; no directory is half made, and the same command then succeeds",
            1, KillDuringRestore::run),
        new Drill("leader-pause",
            "SIGSTOP of the leader for 0.5, 3 and 15 s; after the last its process ends, and is started again",
            3, stage -> PauseDrills.pause(stage, true)),
        new Drill("follower-pause",
            "SIGSTOP of a follower for 0.5, 3 and 15 s; after the last its process ends, and is started again",
            1, stage -> PauseDrills.pause(stage, false)),
        new Drill("pause-storm",
            "SIGSTOP of every node for 0.1 to 2.5 s, again and again for 15 s; then kill -9 of all, and a start",
            20, PauseDrills::storm),
        partition("partition-leader",
            "cut the leader off, by chance from everybody or from the nodes alone; the others elect one",
            NetworkDrills::cutLeader),
        partition("partition-follower", "cut a follower off; nobody sees it, and it catches up",
            NetworkDrills::cutFollower),
        partition("one-way-cut-out", "nobody hears the leader, which hears all; the others elect one",
            stage -> NetworkDrills.cutOneWay(stage, Direction.OUT)),
        partition("one-way-cut-in", "the leader hears nobody, and all hear it; it gives up, and another is elected",
            stage -> NetworkDrills.cutOneWay(stage, Direction.IN)),
        partition("flapping-link",
            "the link of a node goes and comes six times, by chance for 0.1 to 1.2 s; it settles",
            NetworkDrills::flap),
        partition("partition-majority",
            "cut all nodes off from each other for 4 s: no command is answered; when they are back, all are",
            NetworkDrills::cutMajority),
        new Drill("packet-loss", "every node loses 5 % of what it sends, and of the answers to it; trading goes on",
            MAJORITY_GOES_ON, NetworkDrills::losePackets).withFaultMakers(),
        new Drill("packet-delay", "every node sends 10 to 15 ms late, and out of order; trading goes on",
            MAJORITY_GOES_ON, NetworkDrills::delayPackets).withFaultMakers(),
        fullDisk("full-disk-follower", "a follower", false),
        fullDisk("full-disk-leader", "the leader", true),
        new Drill("slow-disk", "a node syncs each write, and its disk takes 40 a second; trading goes on, and it " +
            "catches up", 5, MachineDrills::slowDisk)
            // Of nodes whose data are on a real disk.
            .ownVenue(VenueContext::new)
            .unavailable(() -> SlowDisk.unavailable(Path.of(System.getProperty("java.io.tmpdir")))),
        clockJump("clock-jump-leader", "the leader", true),
        clockJump("clock-jump-follower", "a follower", false),
        new Drill("returning-leader",
            "an old leader returns with a log that nobody committed, as the new one's only follower stands still",
            20, ReturningLeader::run).withFaultMakers(),
        new Drill("backup-restore",
            "three nodes with a backup are killed and deleted under load, and restored onto blank directories",
            60, BackupRestore::run)
            // Only trades along: the drill's own venue loses on purpose what the backup does not have yet.
            .ownVenue(() -> new VenueContext().nodes(1).withGateway(false)),
        RestoreWithGateways.drill(),
        FundingFaults.from(Build.own()),
        ShardKill.drill(),
        ShardRestore.drill(),
        ShardSplit.from(Build.own()),
        ShardUpgrade.from(Build.own()),
        SmallPackets.drill(),
        SmallPackets.inTunnels(),
        HostDrills.replaceHost(),
        HostDrills.resize(),
        RegionLoss.drill(),
        PowerCut.drill(),
        Mixed.drill(),
        ElectionStates.drill(),
        KafkaExport.drill(),
        Unattended.drill(),
        new Drill("purge-under-load",
            "the log behind two snapshots is purged while brokers trade; then nodes are killed and start again",
            20, CopyDrills::purge).ownVenue(VenueContext::new),
        new Drill("blank-node-after-purge",
            "a follower is started blank after a purge and does not catch up; it is rebuilt from the others",
            3, CopyDrills::blankNode).ownVenue(VenueContext::new));

    private DrillCatalog()
    {
    }

    private static Drill partition(final String name, final String description, final Drill.Round round)
    {
        return new Drill(name, description, MAJORITY_GOES_ON, round)
            .withFaultMakers().unavailable(BridgedNetwork::unavailable);
    }

    private static Drill fullDisk(final String name, final String whose, final boolean isLeader)
    {
        return new Drill(name, "the disk of " + whose +
            " is filled under load; the node stops and says so, is given space, and catches up",
            5, stage -> MachineDrills.fullDisk(stage, isLeader))
            .withFaultMakers().unavailable(SmallDisk::unavailable);
    }

    private static Drill clockJump(final String name, final String whose, final boolean isLeader)
    {
        return new Drill(name, "the wall clock of " + whose +
            " is set 1 h ahead, back, 1 h behind, and right; no session ends, and nobody is elected",
            3, stage -> MachineDrills.clockJump(stage, isLeader))
            .withFaultMakers().unavailable(WallClock::unavailable);
    }

    /** All drills, in the order in which they are run. */
    public static List<Drill> all()
    {
        return Stream.concat(DRILLS.stream().filter(drill -> !drill.needsOwnVenue()),
            DRILLS.stream().filter(Drill::needsOwnVenue)).toList();
    }

    /** The drill of a name. */
    public static Optional<Drill> named(final String name)
    {
        return DRILLS.stream().filter(drill -> drill.name().equals(name)).findFirst();
    }
}
