package io.gavel.ops.backup;

import io.gavel.cluster.backup.NodeArchives;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.Table;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.Consumers;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Has every node drop the log that nobody needs any more. */
@Command(name = "purge",
    description = "Free disk space by deleting the old part of each node's log that is no longer needed.",
    footer = {"",
        "The nodes keep the log from the oldest snapshot that --keep-snapshots asks for, and all that the slowest",
        "node or a backup has yet to copy. No snapshot or event is deleted. The log is deleted in whole files, whose",
        "size is gavel.archive.segment.length. Afterwards, a node with an empty data directory can't join by itself:",
        "use ./gavel rebuild-node."})
public final class PurgeCommand extends VenueCommand
{
    @Mixin
    private ShardOption cluster;

    @Option(names = "--keep-snapshots", defaultValue = "2", paramLabel = "N",
        description = "How many snapshots can still be started from, with the log behind them " +
        "(default: ${DEFAULT-VALUE}).")
    private int keepSnapshots;

    @Option(names = "--backup", paramLabel = "DIR|NAME|URL",
        description = "A backup that follows the venue: its directory, its name as a consumer, or the URL of its " +
        "--metrics-port; once for each.")
    private List<String> backups = new ArrayList<>();

    @Option(names = "--no-backup", description = "There is no backup that has to get the log.")
    private boolean hasNoBackup;

    @Option(names = "--dry-run", description = "Say what would go, and leave it.")
    private boolean isOnlyShown;

    @Option(names = "--yes", description = "Do not ask on a terminal.")
    private boolean isConfirmed;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.checkValue("--keep-snapshots", keepSnapshots, keepSnapshots >= 1,
            "1 or more, as a node starts from a snapshot once its log is purged");
        output.refuseIf(backups.isEmpty() != hasNoBackup,
            "say by --backup DIR how far the backup is, or by --no-backup that there is none");
        final Members members = venue.members(output);
        final VenueStatus status = VenueStatus.ask(members, null);
        status.requireEveryNode(
            "so nobody can tell what it still needs: start it first, or rebuild it by ./gavel rebuild-node");
        final List<NodeStatus> nodes = status.answers();
        final PurgePlan plan = PurgePlan.of(nodes, keepSnapshots, backupPosition(status));
        if (!isOnlyShown && !isConfirmed && !output.json() && output.caller().isPerson())
        {
            purge(members, nodes, plan, true);
            if (!"purge".equals(output.caller().ask("Type purge to drop this at " + venue.name(output) + ": ")))
            {
                throw new CommandFailure("cancelled, nothing was changed");
            }
        }
        purge(members, nodes, plan, isOnlyShown);
        return 0;
    }

    private long backupPosition(final VenueStatus status) throws InterruptedException
    {
        long position = Long.MAX_VALUE;
        for (final String backup : backups)
        {
            final JsonNode copied = copied(backup, status);
            output.refuseIf(!copied.isIntegralNumber() || copied.asLong() < 0,
                "--backup " + backup + " does not say how far the backup is: name a backup, or start the backup again");
            position = Math.min(position, copied.asLong());
        }
        return position;
    }

    private JsonNode copied(final String backup, final VenueStatus status) throws InterruptedException
    {
        if (backup.matches("https?://.*"))
        {
            return ask(backup);
        }
        final Path file = Path.of(backup).resolve(BackupReport.FILE);
        if (Files.isReadable(file))
        {
            return read(file).path("logPosition");
        }
        return Consumers.of(status).find(backup).map(consumer -> consumer.path("storedLog")).orElseThrow(() ->
            output.wrongArgument("--backup " + backup + ": there is no " + BackupReport.FILE + " in it that can be " +
            "read: is this a backup's directory? ./gavel consumer list names those on other machines"));
    }

    private JsonNode ask(final String url) throws InterruptedException
    {
        if (!url.matches("https?://[A-Za-z0-9.-]+:[0-9]{1,5}(/|/status)?"))
        {
            throw output.wrongArgument("--backup " + url + ": expected http://HOST:PORT of its --metrics-port");
        }
        final JsonNode report = NodeStatus.json(URI.create(url).resolve("/status")).orElseThrow(() ->
            new CommandFailure("the backup at " + url + " does not answer: start it, or give its name as a consumer"));
        // A node's status has a log position too.
        return report.has("followedNode") ? report.path("logPosition") : report;
    }

    private JsonNode read(final Path file)
    {
        try
        {
            return Output.JSON.readTree(Files.readString(file));
        }
        catch (final IOException | JacksonException e)
        {
            throw output.wrongArgument(file + " cannot be read: " + Errors.describe(e));
        }
    }

    private void purge(
        final Members members, final List<NodeStatus> nodes, final PurgePlan plan, final boolean isDryRun)
        throws IOException
    {
        final ObjectNode document = Output.object().put("dryRun", isDryRun)
            .put("neededFrom", plan.position()).put("reason", plan.reason());
        final ArrayNode rows = document.putArray("nodes");
        final Table table = new Table(">NODE", ">LOG BEGAN AT", ">BEGINS AT", isDryRun ? ">WOULD FREE" : ">FREED");
        try (NodeArchives archives = new NodeArchives(members, venue.operatorCredentials(output)))
        {
            for (int i = 0; i < nodes.size(); i++)
            {
                final long recordingId = nodes.get(i).document().path("logRecordingId").asLong(-1);
                if (recordingId < 0)
                {
                    throw new CommandFailure("node " + i + " does not say which recording its log is: it has none " +
                        "yet, or is of an older version");
                }
                final NodeArchives.Extent extent = isDryRun ?
                    archives.extent(members.nodes().get(i), recordingId, plan.position()) :
                    archives.purge(members.nodes().get(i), recordingId, plan.position());
                rows.addObject().put("nodeId", i).put("startBefore", extent.startPosition())
                    .put("start", extent.purgePosition()).put("freedBytes", extent.purgeable());
                table.row(i, extent.startPosition(), extent.purgePosition(), extent.purgeable());
            }
        }
        output.print(document,
            table + "\nthe log is needed from position " + plan.position() + " on: " + plan.reason());
    }
}
