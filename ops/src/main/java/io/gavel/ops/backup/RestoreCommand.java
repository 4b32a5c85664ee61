package io.gavel.ops.backup;

import io.gavel.cluster.backup.BackupException;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreNote;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.cluster.storage.StorageException;
import io.gavel.engine.id.Lineage;
import io.gavel.format.Directories;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.VenueFolder;
import io.gavel.ops.venue.VenueHosts;
import io.gavel.venue.Epochs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the data directories of a venue's nodes from a backup, or from one node's files. */
@Command(name = "restore",
    description = "Create the nodes' data directories from a backup, or from the files of one node.",
    footer = {"",
        "At the end, the command prints the log position and the event that it has restored up to, and the business",
        "hash: a checksum of the orders, balances and other data that the original nodes had at that position. Start",
        "a venue on the new directories, and ./gavel hash shows the same checksum until it trades."})
public final class RestoreCommand extends GavelCommand
{
    static final String SET_ASIDE = "set-aside";

    @Option(names = "--from", required = true, paramLabel = "DIR",
        description = "The directory of a backup, or the data directory of a node; neither may be running.")
    private Path from;

    @Option(names = "--also", split = ",", paramLabel = "DIR,...",
        description = "Further copies of the venue, such as a surviving node's directory. The newest of all is taken.")
    private List<Path> others = new ArrayList<>();

    @Option(names = "--gateway", split = ",", paramLabel = "URL",
        description = "Gateways that still run. What they have seen shows what is lost (default: those of the " +
        "folders that --config or --to is in).")
    private List<URI> gateways = new ArrayList<>();

    @Option(names = "--to", split = ",", paramLabel = "DIR,...",
        description = "The data directories to make, one for each node: blank, or not there yet.")
    private List<Path> to = new ArrayList<>();

    @Option(names = "--config", split = ",", paramLabel = "FILE,...",
        description = "The nodes' configurations, whose gavel.data.dir are made, instead of --to.")
    private List<Path> configs = new ArrayList<>();

    @Option(names = "--position", paramLabel = "BYTES", defaultValue = "" + Long.MAX_VALUE,
        showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
        description = "Log position to stop at: what comes later is left out (default: all of the log).")
    private long position;

    @Option(names = "--snapshot", paramLabel = "BYTES", defaultValue = "" + Long.MAX_VALUE,
        showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
        description = "Log position of the newest snapshot to use (default: the newest there is).")
    private long snapshot;

    @Option(names = "--forget-shards",
        description = "Restore shard 0 although it had no shards yet. All that the other shards hold is given up.")
    private boolean forgetsShards;

    @Option(names = "--lost-instruments", paramLabel = "COUNT",
        showDefaultValue = picocli.CommandLine.Help.Visibility.NEVER,
        description = "How many instruments the copy lacks, if more than 256. No new one gets any of their ids.")
    private int lostInstruments;

    @Option(names = "--lost-from", split = ",", paramLabel = "DIR,...",
        description = "A console's --data, a backup or an old node's directory that knows who has lost his access " +
        "since the copy. He can't log on (default: the consoles and backups of the folder that --to is in).")
    private List<Path> lostSources = List.of();

    @Mixin
    private ClosedOption closed;

    @Override
    public Integer call() throws IOException
    {
        output.checkRange("--lost-instruments", lostInstruments, 0, Lineage.SKIPPED_INSTRUMENT_IDS_MAX);
        final List<Path> targets = targets();
        final Optional<Path> sign = forgetsShards ? Optional.empty() : signOfShards(targets);
        final List<Path> copies = Stream.concat(Stream.of(from), others.stream()).toList();
        final String choice = takeNewest(copies);
        final List<Path> sources = Stream.concat(copies.stream(), lostSources(targets.get(0)).stream()).toList();
        final Restore.Terms terms = new Restore.Terms(
            position, snapshot, closed.closes(output), lostInstruments, epochs -> lockedOut(epochs, sources));
        final Witnesses witnesses = new Witnesses();
        folderAround(targets.get(0)).map(own -> folderAround(own).orElse(own))
            .map(folder -> folder.resolve(VenueFile.CERTIFICATES_NAME)).filter(Files::exists)
            .ifPresent(witnesses::trust);
        witnesses.ask(gateways.isEmpty() ? gatewaysAround(targets.get(0)) : gateways);
        final RestoreResult result =
            restore(output, targets, progress -> Restore.run(from, targets, terms, progress,
                made -> sign.ifPresent(path -> requireShards(made, path)), copies));
        result.shardId().ifPresent(witnesses::aboutShard);
        final boolean beginsEpoch = DataDirectory.restoresFile(targets.get(0)).check() > 0;
        output.print(document(result, from).put("beginsEpoch", beginsEpoch).put("from", from.toString())
            .put("closed", terms.closes()).setAll(witnesses.document(result.eventSeq())),
            choice + text(result) + powerCut(from) + unnoted(targets.get(0)) + "\n" +
            witnesses.text(result.eventSeq()) +
            "\nstart the nodes on them, then compare by ./gavel hash" +
            (result.shardId().orElse(0) > 0 ? " --shard " + result.shardId().orElseThrow() : "") +
            (result.shardId().isEmpty() ? "" : ": it is equal until a courier brings funds or changes") +
            "\n" + (beginsEpoch ?
            "the venue begins a new epoch: its gateways go back by themselves, and tell their users what was lost" :
            "the venue begins no epoch, which takes behaviour 4: lost ids will come again. Start its client gateways " +
            "on blank directories, and tell the participants") + (result.shardId().isEmpty() ? "" :
            "\nthis is shard " + result.shardId().getAsInt() + ": it refuses orders and payments until you run " +
            "./gavel shard reconcile, with all shards running") + (!beginsEpoch || result.shardId().orElse(0) > 0 ? "" :
            "\nif assets have funding terms, their withdrawals wait: let each custodian reconcile, or see " +
            "./gavel funding reconcile\nthen end staff's part of that wait: see ./gavel funding review") +
            (beginsEpoch ? "\n" + ClosedOption.advice(terms.closes()) : ""));
        return 0;
    }

    private List<Path> lostSources(final Path target) throws IOException
    {
        for (final Path source : lostSources)
        {
            output.refuseIf(!Files.isDirectory(source), "--lost-from " + source + " is no directory");
        }
        final Optional<Path> folder = venueFolderAround(target);

        return !lostSources.isEmpty() || folder.isEmpty() ? lostSources :
            new VenueFolder(folder.get()).witnessDirectories();
    }

    // A damaged source must not keep the venue from being restored. It stays closed, and ./gavel lost reads it again.
    private Set<Integer> lockedOut(final Epochs epochs, final List<Path> sources)
    {
        final LostRestrictions found = new LostRestrictions(List.of(epochs), output::progress);
        for (final Path source : sources)
        {
            try
            {
                found.read(source);
            }
            catch (final IOException | CommandFailure e)
            {
                output.progress("whom " + source + " would lock out is not known: " + Errors.describe(e));
            }
        }
        final Set<Integer> ids = found.lockedOut();
        if (!ids.isEmpty())
        {
            output.progress("the participants " + new TreeSet<>(ids) + " have lost their access since, and can't log " +
                "on until another operator has run ./gavel lost --repeat");
        }
        return ids;
    }

    private String unnoted(final Path target) throws IOException
    {
        return RestoreNote.read(from) >= RestoreNote.read(target) ? "" : "\n" + from + " can't be written, so " +
            "this restore is not noted there: a second restore from it could give out the same ids";
    }

    /** What shard 1 has left beside a copy or a target, which only a venue with shards has. */
    private Optional<Path> signOfShards(final List<Path> targets)
    {
        final Stream<Path> ofCopies = Stream.concat(Stream.of(from), others.stream())
            .map(copy -> copy.toAbsolutePath().normalize())
            .map(copy -> copy.resolveSibling("").endsWith(SET_ASIDE) ? copy.getParent().getParent() : copy)
            .map(copy -> BackupCommand.dirOf(copy, 1));
        final Stream<Path> ofFolders = Stream.concat(Stream.of(from), targets.stream())
            .flatMap(dir -> folderAround(dir).stream()).map(folder -> new VenueFolder(folder).dataOfShard(1));
        return Stream.concat(ofCopies, ofFolders).filter(Files::isDirectory).findFirst();
    }

    private static void requireShards(final RestoreResult result, final Path sign)
    {
        if (result.shardId().isEmpty())
        {
            throw new CommandFailure("at log position " + result.logPosition() + " the venue had no shards yet, but " +
                sign + " shows that it got some. It would forget them, and the funds on them: restore from a later " +
                "copy or position. If they never traded, or you give them up, add --forget-shards");
        }
    }

    /** Makes the newest copy the source, and returns lines about each. A later term counts before length. */
    private String takeNewest(final List<Path> copies) throws IOException
    {
        if (others.isEmpty())
        {
            return "";
        }
        final Map<Path, LogEnd> ends = new LinkedHashMap<>();
        for (final Path copy : copies)
        {
            try (NodeFiles files = NodeFiles.open(copy))
            {
                ends.put(copy, LogEnd.of(files));
            }
            catch (final StorageException e)
            {
                throw new CommandFailure(Errors.describe(e) + "; or leave that copy out", e);
            }
        }
        from = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
        return ends.entrySet().stream().map(copy -> copy.getKey() + " ends in term " + copy.getValue().term() +
            " at log position " + copy.getValue().position() + (copy.getKey().equals(from) ? ": the newest\n" : "\n"))
            .collect(Collectors.joining());
    }

    // A node's directory is in the folder "data" of a machine's folder.
    private static Optional<Path> folderAround(final Path dir)
    {
        return Optional.ofNullable(dir.toAbsolutePath().normalize().getParent()).map(Path::getParent)
            .filter(folder -> new VenueFolder(folder).exists());
    }

    // A further shard's folder lies in its machine's as a node's directory does. That may be in the operator's.
    private static Optional<Path> venueFolderAround(final Path target)
    {
        return folderAround(target).map(own -> folderAround(own).orElse(own))
            .map(folder -> Files.isDirectory(folder.resolveSibling("authority")) ? folder.getParent() : folder);
    }

    static List<URI> gatewaysAround(final Path target) throws IOException
    {
        final Optional<Path> folder = venueFolderAround(target);

        return folder.isEmpty() ? List.of() : new VenueHosts(folder.get()).clientGateways();
    }

    private List<Path> targets() throws IOException
    {
        if (to.isEmpty() == configs.isEmpty())
        {
            throw output.wrongArgument("name the directories to make by --to or by --config, one of the two");
        }
        if (position < 0 || snapshot < 0)
        {
            throw output.wrongArgument("--position and --snapshot are log positions: expected 0 or more");
        }
        final List<Path> targets = new ArrayList<>(to);
        for (final Path config : configs)
        {
            targets.add(NodeConfiguration.read(config, output).dataDir());
        }
        final List<Path> absolute = new ArrayList<>();
        for (final Path target : targets)
        {
            absolute.add(Directories.real(target));
        }
        if (new HashSet<>(absolute).size() < absolute.size())
        {
            throw output.wrongArgument("each node needs a directory of its own: one is named twice");
        }
        for (final Path copy : Stream.concat(Stream.of(from), others.stream()).toList())
        {
            final Path source = Directories.real(copy);
            if (absolute.stream().anyMatch(path -> path.startsWith(source)))
            {
                throw output.wrongArgument((copy == from ? "--from " : "--also ") + copy +
                    " cannot hold what is made from it: name other directories");
            }
        }
        Witnesses.check(gateways, output);
        return targets;
    }

    /** A restore or a rebuild. */
    interface Work
    {
        RestoreResult run(Progress progress) throws IOException;
    }

    /** Makes directories, with the progress on standard error. */
    static RestoreResult restore(final Output output, final List<Path> targets, final Work work) throws IOException
    {
        try (Progress progress = new Progress(output))
        {
            for (final Path target : targets)
            {
                Directories.create(target.toAbsolutePath().normalize().getParent());
            }
            return work.run(progress);
        }
        catch (final NodeInUseException e)
        {
            throw new CommandFailure(e.getMessage() + "; or restore from another copy", e);
        }
        catch (final StorageException | BackupException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
    }

    /** A line for a source whose machine has lost power, and otherwise nothing. */
    static String powerCut(final Path source)
    {
        return !BootMark.read(source).isAfterPowerCut() ? "" : "\n" + source + " was not stopped cleanly, and may " +
            "have been through a power cut: its log was taken as far as it is whole, and may have been longer";
    }

    static ObjectNode document(final RestoreResult result, final Path source)
    {
        final ObjectNode document = Output.object()
            .put("logPosition", result.logPosition())
            .put("leadershipTermId", result.leadershipTermId())
            .put("snapshotLogPosition", result.snapshotPosition())
            .put("eventSeq", result.eventSeq())
            .put("eventPosition", result.eventPosition())
            .put("stateHash", result.stateHash())
            .put("businessHash", result.businessHash())
            .put("afterPowerCut", BootMark.read(source).isAfterPowerCut());
        final ArrayNode made = document.putArray("directories");
        result.directories().forEach(path -> made.add(path.toString()));
        result.shardId().ifPresent(id -> document.put("shardId", id));
        return document;
    }

    static String text(final RestoreResult result)
    {
        return "made " + result.directories().stream().map(Path::toString).collect(Collectors.joining(", ")) +
            "\nlog position " + result.logPosition() + " (term " + result.leadershipTermId() + "), event " +
            result.eventSeq() + ", business hash " + result.businessHash() +
            (result.snapshotPosition() < 0 ? ", no snapshot" : ", snapshot at " + result.snapshotPosition());
    }
}
