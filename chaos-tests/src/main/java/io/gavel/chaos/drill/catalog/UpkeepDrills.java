package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import java.util.concurrent.TimeUnit;

/** What an operator does while the venue trades: snapshots and restarts. */
final class UpkeepDrills
{
    private static final int SNAPSHOT_MS = 60;

    private UpkeepDrills()
    {
    }

    /** A snapshot is taken while brokers trade, and every node starts from it. */
    static void snapshot(final DrillStage stage) throws Exception
    {
        stage.fault("a snapshot is asked for");
        final Snapshots snapshots = Snapshots.ask(stage);
        stage.awaitNewAnswer();
        snapshots.awaitOnEveryNode(stage);
        stage.awaitAnswers(300);
        final int node = stage.random().nextInt(stage.nodes());
        stage.killAndAwaitAnswer(node, "kill -9 of node " + node + ", which starts from the snapshot");
        stage.bringBack(node);
    }

    /** A follower, and then the leader, is killed while the nodes take a snapshot. */
    static void killDuringSnapshot(final DrillStage stage) throws Exception
    {
        killDuringSnapshot(stage, stage.anyFollower(), "a follower");
        killDuringSnapshot(stage, stage.awaitLeader(), "the leader");
        final Snapshots next = Snapshots.ask(stage);
        next.awaitOnEveryNode(stage);
        stage.awaitAnswers(100);
    }

    private static void killDuringSnapshot(final DrillStage stage, final int node, final String role) throws Exception
    {
        Snapshots.ask(stage);
        final long afterMs = stage.random().nextInt(SNAPSHOT_MS);
        TimeUnit.MILLISECONDS.sleep(afterMs);
        stage.killAndAwaitAnswer(node,
            "kill -9 of node " + node + ", " + role + ", " + afterMs + " ms after a snapshot was asked for");
        stage.bringBack(node);
    }

    /** Each node is restarted, one after the other, the leader last. */
    static void restart(final DrillStage stage) throws Exception
    {
        final int leader = stage.awaitLeader();
        final int nodes = stage.nodes();
        for (int i = 1; i <= nodes; i++)
        {
            final int node = (leader + i) % nodes;
            stage.fault("SIGTERM of node " + node + (node == leader ? ", the leader" : ""));
            stage.endNode(node);
            stage.awaitNewAnswer();
            stage.bringBack(node);
        }
        stage.awaitAnswers(100);
    }
}
