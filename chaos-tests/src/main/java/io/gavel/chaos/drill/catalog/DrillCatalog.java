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
            "Kills the leader. The other nodes elect a new one, and the killed node restarts and catches up.",
            3, KillDrills::leader).medianBound(1),
        new Drill("all-nodes-kill",
            "Kills all nodes at once. They recover from their snapshots and logs, and the clients carry on.",
            20, KillDrills::allNodes),
        // What comes after it starts from a snapshot.
        new Drill("snapshot-under-load",
            "Takes a snapshot on every node during trading. Then a node is killed, and restarts from its snapshot.",
            3, UpkeepDrills::snapshot),
        new Drill("follower-kill", "Kills a follower. Clients notice nothing, and the node restarts and catches up.",
            1, KillDrills::follower),
        new Drill("two-nodes-kill",
            "Kills the leader and a follower at once. No command is answered until one of them is back.",
            15, KillDrills::twoNodes),
        new Drill("gateway-kill",
            "Kills the market data gateway. Trading goes on, and the restarted gateway's order books equal the " +
            "engine's.",
            1, KillDrills::gateway),
        new Drill("client-gateway-kill",
            "Kills the client gateway, at times with the leader or with the loss of its files. HTTP clients retry, " +
            "ask for their orders and carry on.",
            30, KillDrills::clientGateway).ownVenue(() -> new VenueContext().withClientGateway("--requests=0")),
        new Drill("fix-gateway-kill",
            "Kills the client gateway during FIX sessions, at times with the leader. The QuickFIX/J clients resume " +
            "their sessions.",
            30, KillDrills::fixGateway).ownVenue(() -> new VenueContext().withClientGateway().withFix()),
        FixHostLoss.drill(),
        OutsideBroker.drill(),
        CertificateRenewal.drill(),
        OutageRetries.drill(),
        PausedWriter.drill(),
        AlertsFailover.drill(),
        ReporterKill.drill(),
        EveryDisk.drill(),
        ManyFeeds.drill(),
        ItchFeed.drill(),
        HostileBytes.drill(),
        new Drill("broker-kill",
            "Kills a trading program that keeps a journal. Then it kills a retail broker, the broker's PostgreSQL " +
            "and the leader during corporate actions.",
            1, stage ->
            {
                KillDrills.broker(stage);
                RetailKills.run(stage);
            }),
        new Drill("kill-during-election",
            "Kills the leader, and then another node during the election. The old leader restarts, and the running " +
            "nodes elect a leader.",
            15, KillDrills::duringElection),
        new Drill("kill-while-recovering",
            "Kills a node, and kills it twice more while it recovers. The other nodes go on, and the node comes back.",
            3, KillDrills::whileRecovering),
        new Drill("kill-during-snapshot",
            "Kills a follower and then the leader while they take a snapshot. The next snapshot is intact.",
            5, UpkeepDrills::killDuringSnapshot),
        new Drill("rolling-restart",
            "Restarts the nodes one after the other during trading, the leader last.",
            3, UpkeepDrills::restart),
        RollingUpgrade.toNextBuild(),
        new Drill("flipped-byte-in-snapshot",
            "Changes one byte of a stopped node's newest snapshot. The node refuses the snapshot, and the other " +
            "nodes go on trading.",
            3, stage -> FlippedByte.run(stage, FlippedByte::inSnapshot)),
        new Drill("flipped-byte-in-log",
            "Changes one byte of a stopped node's log, after its snapshot. The node refuses the log, and the other " +
            "nodes go on trading.",
            3, stage -> FlippedByte.run(stage, FlippedByte::inLog)),
        new Drill("flipped-byte-in-recording-log", "Changes one byte of a stopped node's list of terms and " +
            "snapshots. The node refuses the list, and the other nodes go on trading.",
            3, stage -> FlippedByte.run(stage, FlippedByte::inRecordingLog)),
        new Drill("rebuild-node-under-load",
            "Kills a follower and removes its files. The node is rebuilt from the other nodes while they trade.",
            1, CopyDrills::rebuildNode),
        new Drill("kill-during-restore",
            "Kills a running restore again and again. No directory is left half made, and the same command then " +
            "succeeds.",
            1, KillDuringRestore::run),
        new Drill("leader-pause",
            "Freezes the leader for 0.5, 3 and 15 s. After the longest pause, its process ends and is restarted.",
            3, stage -> PauseDrills.pause(stage, true)),
        new Drill("follower-pause",
            "Freezes a follower for 0.5, 3 and 15 s. After the longest pause, its process ends and is restarted.",
            1, stage -> PauseDrills.pause(stage, false)),
        new Drill("pause-storm",
            "Freezes every node for 0.1 to 2.5 s, again and again for 15 s. Then it kills and restarts all nodes.",
            20, PauseDrills::storm),
        partition("partition-leader",
            "Cuts the leader off, either from everybody or only from the other nodes. Those nodes elect a new leader.",
            NetworkDrills::cutLeader),
        partition("partition-follower", "Cuts a follower off from the network. Clients notice nothing, and the node " +
            "catches up afterwards.",
            NetworkDrills::cutFollower),
        partition("one-way-cut-out", "Drops all that the leader sends, while it still receives. The other nodes " +
            "elect a new leader.",
            stage -> NetworkDrills.cutOneWay(stage, Direction.OUT)),
        partition("one-way-cut-in", "Drops all that is sent to the leader, while it can still send. It steps down, " +
            "and another node is elected.",
            stage -> NetworkDrills.cutOneWay(stage, Direction.IN)),
        partition("flapping-link",
            "Cuts and restores a node's network link six times, for 0.1 to 1.2 s each. The cluster then settles.",
            NetworkDrills::flap),
        partition("partition-majority",
            "Cuts all nodes off from each other for 4 s. No command is answered meanwhile, and all are answered " +
            "afterwards.",
            NetworkDrills::cutMajority),
        new Drill("packet-loss", "Drops 5 % of the packets that each node sends, and of the answers to them. Trading " +
            "goes on.",
            MAJORITY_GOES_ON, NetworkDrills::losePackets).withFaultMakers(),
        new Drill("packet-delay", "Delays each node's packets by 10 to 15 ms, and reorders them. Trading goes on.",
            MAJORITY_GOES_ON, NetworkDrills::delayPackets).withFaultMakers(),
        fullDisk("full-disk-follower", "a follower", false),
        fullDisk("full-disk-leader", "the leader", true),
        new Drill("slow-disk", "Slows a node's disk to 40 writes a second, while the node syncs each write. Trading " +
            "goes on, and the node catches up.", 5, MachineDrills::slowDisk)
            // Of nodes whose data are on a real disk.
            .ownVenue(VenueContext::new)
            .unavailable(() -> SlowDisk.unavailable(Path.of(System.getProperty("java.io.tmpdir")))),
        clockJump("clock-jump-leader", "the leader", true),
        clockJump("clock-jump-follower", "a follower", false),
        new Drill("returning-leader",
            "Brings back a former leader whose log has uncommitted entries, while the new leader's only follower is " +
            "frozen.",
            20, ReturningLeader::run).withFaultMakers(),
        new Drill("backup-restore",
            "Kills three nodes during trading and deletes their data. Then it restores them from a backup into empty " +
            "directories.",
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
        MemberFlood.drill(),
        PowerCut.drill(),
        Mixed.drill(),
        ElectionStates.drill(),
        KafkaExport.drill(),
        Unattended.drill(),
        new Drill("purge-under-load",
            "Deletes the part of the log that two snapshots cover, during trading. Then nodes are killed, and start " +
            "again.",
            20, CopyDrills::purge).ownVenue(VenueContext::new),
        new Drill("blank-node-after-purge",
            "Starts a follower without data after the old log was deleted, so that it cannot catch up. Then it is " +
            "rebuilt from the other nodes.",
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
        return new Drill(name, "Fills the disk of " + whose +
            " during trading. The node stops and says why, and catches up once it has space again.",
            5, stage -> MachineDrills.fullDisk(stage, isLeader))
            .withFaultMakers().unavailable(SmallDisk::unavailable);
    }

    private static Drill clockJump(final String name, final String whose, final boolean isLeader)
    {
        return new Drill(name, "Sets the clock of " + whose +
            " an hour ahead and an hour behind, and corrects it each time. No session ends, and no election begins.",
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
