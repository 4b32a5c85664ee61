package io.gavel.ops.status;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.NewSnapshot;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;

/** Has the cluster take a snapshot, and checks that every node took it. */
@Command(name = "snapshot",
    description = "Have all nodes save their state to disk, and check that they did so at the same point.")
public final class SnapshotCommand extends VenueCommand
{
    @Mixin
    private ShardOption cluster;

    @Option(names = "--timeout", defaultValue = "60s", paramLabel = "DURATION",
        description = "How long to wait until all nodes have taken the snapshot (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final Members members = venue.members(output);
        final VenueStatus before = VenueStatus.ask(members, null);
        before.requireEveryNode("so nobody could tell whether it took a snapshot: start it first");
        try (GavelClient client = venue.connectOperator(output))
        {
            AdminReports.accepted(client.operator().takeSnapshot());
        }
        final VenueStatus after = NewSnapshot.await(before, timeout);
        final boolean isTaken = NewSnapshot.isTaken(before.nodes(), after.nodes());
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

    private static String positions(final VenueStatus status)
    {
        return status.nodes().stream().map(node -> node.map(each -> Long.toString(each.snapshotLogPosition()))
            .orElse("unreachable")).collect(Collectors.joining(", "));
    }
}
