package io.gavel.ops.storage;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.SnapshotSummary;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Lists the snapshots that nodes have. */
@Command(
    name = "snapshots",
    description = "List each node's snapshots (saved copies of its state), and say whether each is intact.")
public final class SnapshotsCommand extends VenueCommand
{
    @Mixin
    private ShardOption cluster;

    @Option(names = "--data", paramLabel = "DIR", arity = "1..*",
        description = "Data directories of stopped nodes, instead of a running venue.")
    private List<Path> directories;

    private final ObjectNode document = Output.object();
    private final ArrayNode nodes = document.putArray("nodes");
    private final Table table = new Table(
        "NODE", ">LOG POSITION", ">TERM", "TIME", ">BYTES", "STATE HASH", "BUSINESS HASH", "WHOLE");
    private boolean isRight = true;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (null == directories)
        {
            ofVenue(venue.members(output));
        }
        else
        {
            for (final Path directory : directories)
            {
                ofDirectory(directory);
            }
        }
        output.print(document, table.toString());
        return isRight ? 0 : Errors.FAILED;
    }

    private void ofVenue(final Members members) throws InterruptedException
    {
        int answers = 0;
        for (final Members.Node node : members.nodes())
        {
            final Optional<NodeStatus> status = NodeStatus.of(node);
            final ObjectNode row = nodes.addObject().put("nodeId", node.nodeId()).put("reachable", status.isPresent());
            final String name = Integer.toString(node.nodeId());
            if (status.isEmpty())
            {
                table.row(name, null, null, "UNREACHABLE", null, null, null, null);
                isRight = false;
                continue;
            }
            answers++;
            final ArrayNode snapshots = row.putArray("snapshots");
            for (final JsonNode snapshot : status.get().document().path("snapshots"))
            {
                add(snapshots, name, new SnapshotSummary(snapshot.path("logPosition").asLong(),
                    snapshot.path("leadershipTermId").asLong(), snapshot.path("timeNs").asLong(), -1,
                    snapshot.path("bytes").asLong(), -1, snapshot.path("hash").asString(),
                    snapshot.path("businessHash").asString(), false, snapshot.path("whole").asBoolean() ? "" :
                    "see ./gavel verify once the node is stopped"));
            }
        }
        if (0 == answers)
        {
            throw new CommandFailure("no node of " + members + " answers: start one, or name the directories of " +
                "stopped ones by --data DIR");
        }
    }

    private void ofDirectory(final Path directory)
    {
        try (NodeFiles files = NodeFiles.open(directory))
        {
            final ArrayNode snapshots = nodes.addObject().put("dir", directory.toString()).putArray("snapshots");
            for (final SnapshotSummary snapshot : SnapshotSummary.all(NodeStorage.read(files)))
            {
                add(snapshots, directory.toString(), snapshot);
            }
        }
    }

    private void add(final ArrayNode snapshots, final String node, final SnapshotSummary snapshot)
    {
        final Instant time = Instant.ofEpochSecond(0, snapshot.timestampNs());
        final boolean isWhole = snapshot.isWhole();
        snapshots.addObject().put("logPosition", snapshot.logPosition())
            .put("leadershipTermId", snapshot.leadershipTermId()).put("time", time.toString())
            .put("timeNs", snapshot.timestampNs()).put("bytes", snapshot.bytes()).put("stateHash", snapshot.hash())
            .put("businessHash", snapshot.businessHash()).put("whole", isWhole).put("fault", snapshot.fault());
        table.row(node, snapshot.logPosition(), snapshot.leadershipTermId(), time.truncatedTo(ChronoUnit.SECONDS),
            snapshot.bytes(), isWhole ? snapshot.hash() : null, isWhole ? snapshot.businessHash() : null,
            isWhole ? "yes" : "NO: " + snapshot.fault());
        isRight &= isWhole;
    }
}
