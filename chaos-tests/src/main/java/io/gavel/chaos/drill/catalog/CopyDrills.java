package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A node rebuilt from its peers, and the log purged. */
final class CopyDrills
{
    private static final Duration BLANK_TIME = Duration.ofSeconds(12);
    private static final long POLL_MS = 50;

    private CopyDrills()
    {
    }

    /** A follower's disk is lost, and the node is rebuilt from its peers while they trade. */
    static void rebuildNode(final DrillStage stage) throws Exception
    {
        stage.awaitAnswers(200);
        final int node = stage.anyFollower();
        final Path data = stage.venue().nodeData(node);
        final Path lost = Files.createTempDirectory(data.getParent(), "lost");
        stage.fault("kill -9 of node " + node + ", a follower, and its files taken away");
        stage.killNode(node);
        Files.move(data, lost.resolve("data"));
        stage.awaitNewAnswer();
        stage.awaitAnswers(100);
        final JsonNode rebuilt = OperatorCommand.rebuild(stage, node);
        stage.check(rebuilt.path("nodeId").asInt(-1) == node && rebuilt.path("eventSeq").asLong() > 0,
            "expected node " + node + " to be rebuilt with its events, found: " + rebuilt);
        stage.check(rebuilt.path("kept").isNull(), "nothing was there to be kept, found: " + rebuilt.path("kept"));
        stage.bringBack(node);
        stage.awaitAnswers(100);
        // It takes part like any other.
        Snapshots.ask(stage).awaitOnEveryNode(stage);
        stage.awaitAnswers(100);
    }

    /** The log is purged while brokers trade, and every node starts again with what is left of it. */
    static void purge(final DrillStage stage) throws Exception
    {
        final PurgedLog log = PurgedLog.make(stage);
        final int follower = stage.anyFollower();
        stage.killAndAwaitAnswer(follower, "kill -9 of node " + follower + ", a follower, behind the purge");
        stage.bringBack(follower);
        stage.awaitAnswers(100);
        stage.fault("kill -9 of all nodes");
        stage.killAllNodes();
        compareSnapshots(stage, log);
        stage.startAllNodes();
        stage.faultEnds("all nodes were started");
        stage.awaitNewAnswer();
    }

    // The older snapshot and the log behind it come to the same as the newest one.
    private static void compareSnapshots(final DrillStage stage, final PurgedLog log) throws Exception
    {
        final Path directory = stage.venue().directory();
        final String from = stage.venue().nodeData(0).toString();
        final JsonNode older = OperatorCommand.run(stage, "restore", "--from", from, "--to",
            directory.resolve("from-older").toString(), "--snapshot", Long.toString(log.olderSnapshot()));
        final JsonNode newest = OperatorCommand.run(stage, "restore", "--from", from, "--to",
            directory.resolve("from-newest").toString());
        stage.check(older.path("snapshotLogPosition").asLong() == log.olderSnapshot() &&
            newest.path("snapshotLogPosition").asLong() > log.olderSnapshot(),
            "expected the older snapshot and the newest one to be begun with, found: " + older + " and " + newest);
        stage.check(older.path("stateHash").equals(newest.path("stateHash")) &&
            older.path("eventSeq").equals(newest.path("eventSeq")) &&
            older.path("logPosition").equals(newest.path("logPosition")),
            "expected the same from the older snapshot as from the newest one, found: " + older + " and " + newest);
    }

    /** A node is started blank after a purge, which does not bring it back; rebuilding it does. */
    static void blankNode(final DrillStage stage) throws Exception
    {
        PurgedLog.make(stage);
        final int node = stage.anyFollower();
        stage.fault("kill -9 of node " + node + ", a follower, and its files taken away");
        stage.killNode(node);
        final Path data = stage.venue().nodeData(node);
        Files.move(data, data.resolveSibling(data.getFileName() + ".lost"));
        stage.awaitNewAnswer();
        stage.fault("node " + node + " is started with a blank directory");
        stage.startNode(node);
        stage.expectEndOf(node);
        watchBlank(stage, node);
        stage.awaitNewAnswer();
        if (stage.venue().isNodeAlive(node))
        {
            stage.killNode(node);
        }
        OperatorCommand.rebuild(stage, node);
        stage.bringBack(node);
        stage.awaitAnswers(100);
    }

    // Until it ends by itself, or has had time enough to catch up if it could.
    private static void watchBlank(final DrillStage stage, final int node) throws InterruptedException
    {
        final long deadlineNs = System.nanoTime() + BLANK_TIME.toNanos();
        Optional<NodeStatus> last = Optional.empty();
        while (stage.venue().isNodeAlive(node) && System.nanoTime() - deadlineNs < 0)
        {
            final Optional<NodeStatus> status = NodeStatus.of(stage.venue().members().nodes().get(node));
            last = status.isPresent() ? status : last;
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        stage.progress(stage.venue().isNodeAlive(node) ? "the blank node runs: " +
            last.map(status -> status.document().toString()).orElse("it gives no status") :
            "the blank node ended: " + String.join("; ", stage.venue().obituaries()));
        stage.check(last.isEmpty() || last.get().eventSeq() <= 0,
            "expected the blank node not to catch up, found it at event " + last.map(NodeStatus::eventSeq).orElse(-1L));
    }
}
