package io.gavel.ops.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.FolderRecovery;
import io.gavel.ops.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes a lost machine's folder from its backup. */
@Command(name = "recover", description = "Make a lost machine's folder from the backup of init --backup, and its key.",
    footer = {"", "A venue of one machine gets its nodes' data too, and comes back closed. The folder of a new host",
        "that ./gavel members has written gets only the old host's ledger, console and FIX sessions."})
public final class RecoverCommand extends GavelCommand
{
    @Option(names = "--from", required = true, paramLabel = "DIR",
        description = "The lost machine's backup, which may not be running.")
    private Path from;

    @Option(names = "--key", required = true, paramLabel = "FILE", description = "The backup.key that init wrote.")
    private Path key;

    @Option(names = "--to", required = true, paramLabel = "DIR",
        description = "A folder that is empty or not there yet, or that of a new host.")
    private Path to;

    @Option(names = "--no-nodes", description = "Leave the nodes' data to ./gavel restore, as for an earlier position.")
    private boolean leavesNodes;

    @Option(names = "--operator", description = "Make the operator's folder of a venue of several hosts instead.")
    private boolean isOperators;

    private final Map<Integer, RestoreResult> restored = new TreeMap<>();

    @Override
    public Integer call() throws IOException
    {
        output.checkReadable("--key " + key, key);
        restored.clear();
        final FolderRecovery recovery = new FolderRecovery(from, key);
        final VenueFolder folder = new VenueFolder(to.toAbsolutePath().normalize());
        final String next;
        if (isOperators)
        {
            recovery.makeOperatorsFolder(folder.path());
            next = "it is as it was when a host last got its folder: put in the passwords that have changed since";
        }
        else if (folder.exists())
        {
            recovery.takeOver(folder);
            next = "make sure that the old host is off, and start this one by ./gavel up " + to;
        }
        else
        {
            recovery.makeFolder(folder.path(), this::restoreNodes);
            next = restored.isEmpty() ? withoutNodes() : withNodes();
        }

        final ObjectNode document = Output.object().put("directory", to.toString()).put("closed", !restored.isEmpty());
        recovery.stores().forEach(document.putArray("stores")::add);
        restored.forEach((id, result) -> document.withArrayProperty("shards").addObject().put("shardId", id)
            .put("logPosition", result.logPosition()).put("eventSeq", result.eventSeq())
            .put("businessHash", result.businessHash()));
        output.print(document, "recovered " + to +
            (recovery.stores().isEmpty() ? "" : " with " + String.join(", ", recovery.stores())) + "\n" + next);
        return 0;
    }

    private void restoreNodes(final Map<Integer, List<Path>> directories) throws IOException
    {
        if (leavesNodes)
        {
            return;
        }
        for (final Map.Entry<Integer, List<Path>> shard : directories.entrySet())
        {
            final Path copy = BackupCommand.dirOf(from, shard.getKey());
            try
            {
                restored.put(shard.getKey(), RestoreCommand.restore(output, shard.getValue(), progress -> Restore.run(
                    copy, shard.getValue(), Restore.Terms.whole(true), progress, made -> {}, List.of(copy))));
            }
            catch (final CommandFailure e)
            {
                throw new CommandFailure(
                    e.getMessage() + ". With --no-nodes, this command leaves the nodes to ./gavel restore", e);
            }
        }
    }

    private String withoutNodes()
    {
        return "its nodes have no data yet, so don't start it. If the other hosts trade, run ./gavel rebuild-node; " +
            "otherwise make the data of all nodes by ./gavel restore --closed";
    }

    private String withNodes()
    {
        final StringBuilder text = new StringBuilder();
        restored.forEach((id, result) -> text.append(restored.size() == 1 ? "" : "shard " + id + ": ")
            .append("event ").append(result.eventSeq()).append(", business hash ").append(result.businessHash())
            .append("; MAY BE LOST: all that came later\n"));

        return text + "start it by ./gavel up " + to +
            (restored.size() == 1 ? "" : ", and run ./gavel shard reconcile") + "\n" + ClosedOption.advice(true);
    }
}
