package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.SlowDisk;
import io.gavel.chaos.fault.SmallDisk;
import io.gavel.ops.remote.NodeStatus;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Disks that are full or slow, and a wall clock that jumps. */
final class MachineDrills
{
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);
    private static final String ADVICE = "free space on the disk of gavel.data.dir";
    private static final int WRITES_PER_SECOND = 40;
    private static final String DURABILITY = "-Dgavel.durability=";
    private static final Duration HOUR = Duration.ofHours(1);

    private MachineDrills()
    {
    }

    /** A node's disk fills up: the node stops and says why, and goes on where it was once there is space. */
    static void fullDisk(final DrillStage stage, final boolean isLeader) throws Exception
    {
        final int node = stage.node(isLeader);
        final SmallDisk disk = stage.faults().disk(node);
        final Path log = stage.venue().nodeLog(node);
        final long logLength = Files.size(log);
        stage.expectEndOf(node);
        stage.fault("the disk of node " + node + " is full");
        disk.fill();
        stage.awaitNewAnswer();
        stage.check(stage.hasEndedWithin(node, END_TIMEOUT), "node " + node + " runs on with a full disk");
        stage.killNode(node);
        final byte[] all = Files.readAllBytes(log);
        final String said = new String(all, (int)logLength, all.length - (int)logLength, StandardCharsets.UTF_8);
        stage.check(said.contains(ADVICE), "node " + node + " did not say '" + ADVICE + "', but: " + said.strip());
        stage.awaitAnswers(300);
        disk.free();
        stage.mended("the disk of node " + node + " has space again");
        stage.bringBack(node);
        stage.awaitAnswers(200);
    }

    /** A node that forces each write to its disk, on a disk that takes 40 writes a second: the others do not wait. */
    static void slowDisk(final DrillStage stage) throws Exception
    {
        final int node = stage.node(stage.random().nextBoolean());
        restart(stage, node, "sync");
        try (SlowDisk disk = new SlowDisk())
        {
            stage.fault("the disk of node " + node + " takes " + WRITES_PER_SECOND + " writes a second");
            disk.slowDown(stage.venue().nodePid(node), stage.venue().nodeData(node), WRITES_PER_SECOND);
            stage.awaitNewAnswer();
            stage.awaitAnswers(800);
        }
        stage.mended("the disk of node " + node + " is as fast as before");
        stage.awaitCaughtUp(node);
        restart(stage, node, stage.venue().durability().text());
        stage.awaitAnswers(200);
    }

    // The system property wins over the node's file.
    private static void restart(final DrillStage stage, final int node, final String durability) throws Exception
    {
        stage.endNode(node);
        stage.venue().placement(node).jvmFlag(DURABILITY + durability);
        stage.bringBack(node);
    }

    /**
     * The wall clock of a node is set an hour ahead, back, and an hour behind, as by hand or by a wrong time service.
     */
    static void clockJump(final DrillStage stage, final boolean isLeader) throws Exception
    {
        final int node = stage.node(isLeader);
        final NodeStatus before = stage.status(stage.awaitLeader());
        set(stage, node, HOUR);
        set(stage, node, Duration.ZERO);
        set(stage, node, HOUR.negated());
        set(stage, node, Duration.ZERO);
        final NodeStatus after = stage.status(stage.awaitLeader());
        stage.check(after.leadershipTermId() == before.leadershipTermId(), "a leader was elected: expected term " +
            before.leadershipTermId() + " as before the clock was set, found " + after.leadershipTermId());
        stage.check(after.sessions() >= before.sessions(), "client sessions ended: " + before.sessions() +
            " before the clock was set, " + after.sessions() + " after");
    }

    private static void set(final DrillStage stage, final int node, final Duration shift) throws Exception
    {
        stage.fault("the clock of node " + node + " is set to the true time" +
            (shift.isZero() ? "" : shift.isNegative() ? " less an hour" : " plus an hour"));
        stage.faults().clock(node).shift(shift);
        stage.awaitNewAnswer();
        stage.awaitAnswers(600);
    }
}
