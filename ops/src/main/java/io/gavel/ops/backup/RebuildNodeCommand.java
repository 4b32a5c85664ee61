package io.gavel.ops.backup;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.backup.BackupStatus;
import io.gavel.cluster.backup.RebuiltDirectory;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.config.Membership;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import tools.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Makes a node's data directory anew from its peers, or from a copy. */
@Command(name = "rebuild-node",
    description = "Recreate a failed node's data directory, from the other nodes or from a copy.",
    footer = {"",
        "Run this command on the failed node's machine. It copies all that the other nodes had committed when it",
        "began. The node's old files are kept as DIR.broken-TIME, or as DIR/gavel.broken-TIME if DIR is a disk of",
        "its own. If the venue has only one node, or has lost most of its nodes, use ./gavel restore instead."})
public final class RebuildNodeCommand extends VenueCommand
{
    private static final long POLL_MS = 100;

    @Option(names = "--config", required = true, paramLabel = "FILE",
        description = "The node's configuration: its data directory, its id and the venue's nodes are read.")
    private Path config;

    @Option(names = "--from", paramLabel = "DIR",
        description = "Copy from this directory of a backup or of a stopped node, instead of the running peers.")
    private Path from;

    @Option(names = "--peer", paramLabel = "HOST:PORT",
        description = "Copy from this node alone (default: from any of the others).")
    private String peer;

    @Option(names = "--host", paramLabel = "ADDRESS",
        description = "This machine's address, as the peers reach it (default: that of the node).")
    private String host;

    @Option(names = "--timeout", defaultValue = "60s", paramLabel = "DURATION",
        description = "How long nothing may come from the peers (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final NodeConfiguration node = NodeConfiguration.read(config, output);
        output.refuseIf(from != null && peer != null, "--from and --peer both name where to copy from: leave one out");
        if (node.members().nodes().size() == 1)
        {
            throw new CommandFailure("the venue has no other node to catch up from, so it would give lost ids out " +
                "again: move " + node.dataDir() + " away, and run ./gavel restore --from " +
                (from == null ? "BACKUP" : from) + " --config " + config + ", which begins a new epoch");
        }
        // The new directory takes the configured list, so nothing else would see a wrong one.
        new Membership(node.nodeId(), node.members()).checkPeers();
        try (RebuiltDirectory directory = RebuiltDirectory.open(node.dataDir()))
        {
            final Path source = from != null ? from : directory.copy();
            if (from == null)
            {
                copy(peers(node), directory.copy());
            }
            final RestoreResult result = RestoreCommand.restore(output, List.of(directory.rebuilt()),
                progress -> Restore.rebuild(source, directory.rebuilt(), progress));
            final Optional<Path> kept = directory.publish();
            print(node, source, result, kept);
            return 0;
        }
    }

    private Members peers(final NodeConfiguration node)
    {
        final List<Members.Node> others = new ArrayList<>();
        for (final Members.Node member : node.members().nodes())
        {
            final boolean isWanted = peer == null ? member.nodeId() != node.nodeId() :
                peer.equals(member.host() + ":" + member.basePort());
            if (isWanted)
            {
                others.add(new Members.Node(others.size(), member.host(), member.basePort()));
            }
        }
        if (others.isEmpty())
        {
            throw output.wrongArgument("--peer " + peer + " is not among gavel.members=" + node.members());
        }
        return new Members(others);
    }

    private void copy(final Members peers, final Path dir) throws IOException, InterruptedException
    {
        final List<NodeStatus> before = ask(peers);
        final String operator = venue.participantOr(VenueFile.OPERATOR);
        // A host has no operator's password. Nodes that tell their MTU also take the key in its configuration.
        final boolean usesKey =
            !venue.namesCaller() && before.stream().allMatch(peer -> peer.document().has("mtu"));
        final BackupContext context = (usesKey ?
            new BackupContext().nodeKey(NodeConfiguration.settings(config, output).nodeKeys()) :
            new BackupContext().operator(operator).operatorPassword(venue.password(output, operator)))
            .members(peers)
            .dir(dir.toFile())
            .host(host)
            .followsAnyNode(true)
            .out(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        try (Backup backup = Backup.launch(context); Progress progress = new Progress(output))
        {
            if (BackupReport.isOverrun(backup.status(), before))
            {
                throw new CommandFailure("the peers have purged what follows the copy of an earlier call: remove " +
                    dir + ", and call again");
            }
            await(backup, before, progress);
            // The snapshot that came may be newer than what the peers had said.
            await(backup, ask(peers), progress);
        }
    }

    private static List<NodeStatus> ask(final Members peers) throws InterruptedException
    {
        final VenueStatus status = VenueStatus.ask(peers, null);
        final List<NodeStatus> answers = status.answers();
        if (answers.isEmpty())
        {
            throw new CommandFailure("there is no answer from " + String.join(", ", status.unreachable()) +
                ": start the other nodes first. If they are lost too, make all nodes anew by ./gavel restore");
        }
        return answers;
    }

    private void await(final Backup backup, final List<NodeStatus> answers, final Progress progress)
        throws InterruptedException
    {
        final long log = answers.stream().mapToLong(NodeStatus::commitPosition).max().orElseThrow();
        final long events = answers.stream().mapToLong(
            answer -> answer.document().path("eventRecordedPosition").asLong()).max().orElseThrow();
        final boolean hasSnapshot = answers.stream().anyMatch(answer -> answer.snapshotLogPosition() >= 0);
        final Patience patience = new Patience(timeout, POLL_MS);
        long lastCopied = -1;
        while (!isComplete(backup.status(), log, events, hasSnapshot))
        {
            final BackupStatus now = backup.status();
            // The venue's log goes on growing while the events, or a snapshot, may not come at all.
            final long copied = Math.min(log, now.logPosition()) + Math.min(events, now.eventPosition());
            if (copied > lastCopied)
            {
                lastCopied = copied;
                patience.renew();
            }
            if (backup.failure() != null || patience.isOver())
            {
                throw new CommandFailure("nothing came from the peers for " + timeout.toSeconds() + " s (" +
                    (now.lastFailure().isEmpty() ? now.state() : now.lastFailure()) +
                    "): see ./gavel doctor, and call again, it goes on where it was");
            }
            progress.onProgress("copying from the peers", Math.min(copied, log + events), log + events);
            patience.pause();
        }
    }

    private static boolean isComplete(
        final BackupStatus status, final long log, final long events, final boolean hasSnapshot)
    {
        return status.logPosition() >= log && status.eventPosition() >= events &&
            "BACKING_UP".equals(status.state()) && !(hasSnapshot && status.snapshotPositions().isEmpty());
    }

    private void print(
        final NodeConfiguration node, final Path source, final RestoreResult result, final Optional<Path> kept)
    {
        final ObjectNode document = RestoreCommand.document(result, source).put("nodeId", node.nodeId())
            .put("directory", node.dataDir().toString()).put("kept", kept.map(Path::toString).orElse(null));
        document.remove("directories");
        output.print(document, "rebuilt " + node.dataDir() + " for node " + node.nodeId() + ": log position " +
            result.logPosition() + ", event " + result.eventSeq() + ", business hash " + result.businessHash() +
            RestoreCommand.powerCut(source) + kept.map(path -> "\nwhat it had is kept in " + path).orElse("") +
            "\nstart the node, then compare by ./gavel hash");
    }
}
