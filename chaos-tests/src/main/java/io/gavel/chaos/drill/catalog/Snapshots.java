package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.client.AdminReport;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.watch.VenueStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A snapshot that was asked for.
 *
 * @param before log positions of the nodes' newest ones before.
 */
record Snapshots(List<Long> before, CompletableFuture<AdminReport> request)
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long POLL_MS = 20;
    private static final Long UNKNOWN = Long.MIN_VALUE;

    /** Asks the leader for a snapshot, without waiting for it. */
    static Snapshots ask(final DrillStage stage) throws InterruptedException
    {
        final List<Long> before = new ArrayList<>();
        for (int node = 0; node < stage.nodes(); node++)
        {
            before.add(stage.status(node).snapshotLogPosition());
        }
        return new Snapshots(before, stage.load().operator().operator().because("drill").takeSnapshot());
    }

    /** Waits until every node has a newer snapshot than before, all of one log position: within a minute. */
    void awaitOnEveryNode(final DrillStage stage) throws Exception
    {
        AdminReports.accepted(request);
        if (!new Patience(PATIENCE, POLL_MS).await(() -> areNewAndEqual(positions(stage))))
        {
            throw new IllegalStateException("the nodes' newest snapshots are at " + positions(stage) +
                " a minute after one was asked for, and were at " + before + " before");
        }
        stage.progress("every node has a snapshot at log position " + positions(stage).get(0));
    }

    private boolean areNewAndEqual(final List<Long> now)
    {
        return now.stream().distinct().count() == 1 && before.stream().allMatch(old -> now.get(0) > old);
    }

    private static List<Long> positions(final DrillStage stage) throws InterruptedException
    {
        return VenueStatus.ask(stage.venue().members(), null).nodes().stream()
            .map(status -> status.map(NodeStatus::snapshotLogPosition).orElse(UNKNOWN)).toList();
    }
}
