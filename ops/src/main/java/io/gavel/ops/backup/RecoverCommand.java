package io.gavel.ops.backup;

import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.venue.FolderRecovery;
import io.gavel.ops.venue.VenueFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes a lost machine's folder from its backup. */
@Command(name = "recover",
    description = "Recreate a lost machine's folder, with its configuration and secrets, from its backup.",
    footer = {"",
        "The venue must have been set up with ./gavel init --backup, and you need the backup.key that init wrote. If",
        "the venue ran on one machine, its nodes' data is restored too, and it stays closed until ./gavel open. If",
        "--to is a folder that ./gavel members has written for a new host, it gets only the old host's reporter",
        "database and console data."})
public final class RecoverCommand extends GavelCommand
{
    private static final String REHEARSAL_NOTE = "last-rehearsal";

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

    @Option(names = "--rehearse", description = "Only try it: open the sealed files and restore a node in --to, " +
        "delete both again, and note the success in the backup for ./gavel doctor --go-live.")
    private boolean isRehearsal;

    @Mixin
    private ClosedOption closed;

    private final Map<Integer, RestoreResult> restored = new TreeMap<>();

    @Override
    public Integer call() throws IOException
    {
        output.checkReadable("--key " + key, key);
        restored.clear();
        final boolean closes = closed.closes(output);
        final FolderRecovery recovery = new FolderRecovery(from, key);
        final VenueFolder folder = new VenueFolder(to.toAbsolutePath().normalize());
        if (isRehearsal)
        {
            return rehearse(recovery, folder.path());
        }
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
            recovery.makeFolder(folder.path(), directories -> restoreNodes(directories, closes));
            next = restored.isEmpty() ? withoutNodes() : withNodes(closes);
        }

        final ObjectNode document = Output.object().put("directory", to.toString())
            .put("closed", closes && !restored.isEmpty());
        recovery.stores().forEach(document.putArray("stores")::add);
        restored.forEach((id, result) -> document.withArrayProperty("shards").addObject().put("shardId", id)
            .put("logPosition", result.logPosition()).put("eventSeq", result.eventSeq())
            .put("businessHash", result.businessHash()));
        output.print(document, "recovered " + to +
            (recovery.stores().isEmpty() ? "" : " with " + String.join(", ", recovery.stores())) + "\n" + next);
        return 0;
    }

    /** When {@code --rehearse} last succeeded with a backup. */
    public static Optional<Instant> lastRehearsal(final Path backup) throws IOException
    {
        final Path note = backup.resolve(REHEARSAL_NOTE);

        return Files.exists(note) ? Optional.of(Instant.parse(Files.readString(note).strip())) : Optional.empty();
    }

    private int rehearse(final FolderRecovery recovery, final Path scratch) throws IOException
    {
        output.refuseIf(leavesNodes || isOperators, "--rehearse tries all: leave out --no-nodes and --operator");
        output.refuseIf(Files.exists(scratch), "--to " + to + " is there already: a rehearsal needs a new folder, " +
            "which it deletes again");
        output.refuseIf(Directories.real(scratch).startsWith(Directories.real(from)),
            "--to " + to + " lies in the backup, which would then hold open secrets: name another folder");
        try
        {
            recovery.makeFolder(scratch, directories -> {});
            final List<Path> copies = BackupCommand.copiesIn(from);
            for (final Path copy : copies)
            {
                final Path node = scratch.resolve("data/rehearsed" + restored.size());
                restored.put(restored.size(),
                    RestoreCommand.restore(output, List.of(node), progress -> rehearseNode(copy, node, progress)));
            }
        }
        finally
        {
            Directories.delete(scratch);
        }
        SyncedFiles.replace(from.resolve(REHEARSAL_NOTE),
            (Instant.now().truncatedTo(ChronoUnit.SECONDS) + "\n").getBytes(StandardCharsets.UTF_8));

        final RestoreResult first = restored.get(0);
        final ObjectNode document = Output.object().put("rehearsed", true).put("eventSeq", first.eventSeq())
            .put("businessHash", first.businessHash());
        recovery.stores().forEach(document.putArray("stores")::add);
        output.print(document, "the rehearsal has succeeded: the key opens " +
            String.join(", ", Stream.concat(Stream.of("the folder"), recovery.stores().stream()).toList()) +
            ", and the log restores up to event " + first.eventSeq() + "\nif you have paused the backup, let it go on");
        return 0;
    }

    // It begins no epoch, so the backup's count of real restores stays as it is.
    private static RestoreResult rehearseNode(final Path copy, final Path node, final Progress progress)
        throws IOException
    {
        try
        {
            return Restore.rebuild(copy, node, progress);
        }
        catch (final NodeInUseException e)
        {
            throw new CommandFailure("the backup still runs. Pause it by touch data/backup.down in its machine's " +
                "folder, wait a few seconds, and try again", e);
        }
    }

    private void restoreNodes(final Map<Integer, List<Path>> directories, final boolean closes) throws IOException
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
                    copy, shard.getValue(), Restore.Terms.whole(closes), progress, made -> {}, List.of(copy))));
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
            "otherwise make the data of all nodes by ./gavel restore";
    }

    private String withNodes(final boolean closes)
    {
        final StringBuilder text = new StringBuilder();
        restored.forEach((id, result) -> text.append(restored.size() == 1 ? "" : "shard " + id + ": ")
            .append("event ").append(result.eventSeq()).append(", business hash ").append(result.businessHash())
            .append("; MAY BE LOST: all that came later\n"));

        return text + "start it by ./gavel up " + to +
            (restored.size() == 1 ? "" : ", and run ./gavel shard reconcile") + "\n" + ClosedOption.advice(closes);
    }
}
