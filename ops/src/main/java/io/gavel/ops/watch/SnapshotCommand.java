package io.gavel.ops.watch;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.venue.NodeStatus;
import io.gavel.ops.venue.Patience;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Has the cluster take a snapshot, and checks that every node took it. */
@Command(name = "snapshot", description = "Take a snapshot, and check that every node took it at one log position.")
public final class SnapshotCommand extends VenueCommand
{
    private static final long POLL_MS = 100;

    @Option(names = "--timeout", defaultValue = "60s", paramLabel = "DURATION",
        description = "For all nodes to have taken it (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final Members members = venue.members(output);
        final VenueStatus before = VenueStatus.ask(members, null);
        if (!before.unreachable().isEmpty())
        {
            throw new CommandFailure("there is no answer from " + String.join(", ", before.unreachable()) +
                ", so nobody could tell whether it took a snapshot: start it first");
        }
        try (GavelClient client = venue.connectOperator(output))
        {
            AdminReports.accepted(client.operator().takeSnapshot());
        }
        final VenueStatus after = awaitSnapshot(before, timeout);
        final boolean isTaken = isTaken(before.nodes(), after.nodes());
        final ObjectNode document = Output.object().put("taken", isTaken);
        final ArrayNode rows = document.putArray("nodes");
        for (int i = 0; i < after.nodes().size(); i++)
        {
            final ObjectNode row = rows.addObject().put("nodeId", i);
            after.nodes().get(i).ifPresent(node -> row.put("snapshotLogPosition", node.snapshotLogPosition())
                .put("snapshotCount", node.snapshotCount()).put("errors", node.errors()));
        }
        if (!isTaken)
        {
            if (output.json())
            {
                output.printJson(document);
            }
            throw new CommandFailure("not every node took the snapshot within " + timeout.toSeconds() +
                " s; newest snapshots: " + positions(after) + "; the nodes' logs say why");
        }
        output.print(document, "snapshot taken by " + members.nodes().size() + " nodes at log position " +
            after.nodes().get(0).map(NodeStatus::snapshotLogPosition).orElseThrow());
        return 0;
    }

    /** What the nodes say once all have taken a snapshot that was asked for, or when the time is over. */
    public static VenueStatus awaitSnapshot(final VenueStatus before, final Duration timeout)
        throws InterruptedException
    {
        return new Patience(timeout, POLL_MS)
            .poll(() -> VenueStatus.ask(before.members(), null), after -> isTaken(before.nodes(), after.nodes()));
    }

    /**
     * On every node: one more snapshot than before, and all of them at one position of the log. That is behind all that
     * was committed before, as an older snapshot may still have been written.
     */
    public static boolean isTaken(
        final List<Optional<NodeStatus>> before, final List<Optional<NodeStatus>> after)
    {
        final long committed =
            before.stream().flatMap(Optional::stream).mapToLong(NodeStatus::commitPosition).max().orElse(0);
        for (int i = 0; i < after.size(); i++)
        {
            if (after.get(i).isEmpty() || after.get(0).isEmpty() ||
                after.get(i).get().snapshotCount() <= before.get(i).orElseThrow().snapshotCount() ||
                after.get(i).get().snapshotLogPosition() <= committed ||
                after.get(i).get().snapshotLogPosition() != after.get(0).get().snapshotLogPosition())
            {
                return false;
            }
        }
        return true;
    }

    private static String positions(final VenueStatus status)
    {
        return status.nodes().stream().map(node -> node.map(each -> Long.toString(each.snapshotLogPosition()))
            .orElse("unreachable")).collect(Collectors.joining(", "));
    }
}
