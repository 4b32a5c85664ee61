package io.gavel.ops.backup;

import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FolderBackup;
import io.gavel.process.ShutdownHook;
import io.gavel.threads.Daemons;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Follows a venue in the foreground, until it is asked to end. */
@Command(name = "backup",
    description = "Back up a venue's log, snapshots and events, and keep copying new ones as it runs.",
    footer = {"",
        "If you stop the backup and start it again with the same directory, it continues where it stopped. It prints",
        "its progress once a second, as a line or with --json as a JSON document. DIR/backup.json always has the",
        "newest progress. If the venue has several clusters (shards), each further shard is copied into DIR/shardID,",
        "using --port plus the shard's ID."})
public final class BackupCommand extends ServerCommand
{
    /** The file in the directory of each copy that has its newest report. */
    public static final String REPORT = BackupReport.FILE;

    private static final int PORT_MAX = 65_535;
    private static final int PORT_MIN = 1_024;
    private static final Duration RETRY = Duration.ofSeconds(30);

    @Mixin
    private ConsumerOption consumer;

    @Mixin
    private KeepOptions keep;

    @Option(names = "--dir", required = true, paramLabel = "DIR",
        description = "Where the copy is kept: a blank directory, or that of an older backup of the same venue.")
    private Path dir;

    @Option(names = "--config", paramLabel = "FILE",
        description = "A node's configuration, whose members and key are used instead of an operator's password.")
    private Path config;

    @Option(names = "--folder", paramLabel = "DIR", description = "A machine's folder of ./gavel init --backup. Its " +
        "configuration, secrets, ledger and console are copied too, sealed to its backup.pub.")
    private Path folder;

    @Option(names = "--host", paramLabel = "ADDRESS",
        description = "This machine's address, as the nodes reach it (default: found out).")
    private String host;

    @Option(names = "--port", defaultValue = "0", paramLabel = "PORT",
        description = "UDP port on which the nodes answer; 0 for any that is free (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--any-node", description = "Follow the leader as well, where there is no follower.")
    private boolean followsAnyNode;

    @Option(names = "--every", defaultValue = "1s", paramLabel = "DURATION",
        description = "How often its progress is told (default: ${DEFAULT-VALUE}).")
    private Duration every;

    @Mixin
    private ShardOption shard;

    // By the shard's id. The first is the cluster that the options name.
    private final NavigableMap<Integer, ClusterCopy> copies = new ConcurrentSkipListMap<>();
    // Null without --config.
    private NodeContext node;
    // Null without --folder.
    private volatile SealingAgent sealing;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (port != 0 && (port < PORT_MIN || port > PORT_MAX))
        {
            throw output.wrongArgument("--port " + port + ": expected 0 (any free port), or " + PORT_MIN + " to " +
                PORT_MAX);
        }
        output.refuseIf(Files.exists(dir) && !Files.isDirectory(dir), "--dir " + dir + " is no directory");
        output.refuseIf(config != null && shard.isGiven(), "--config and --shard both name a cluster: leave one out");
        node = config == null ? null : NodeConfiguration.settings(config, output);
        final ExecutorService largeFiles = Executors.newSingleThreadExecutor(Daemons.named("seal-large"));
        final FolderBackup ofFolder =
            folder == null ? null : new FolderBackup(folder, dir, System::nanoTime, largeFiles);
        final Closeable closing =
            () -> CloseHelper.closeAll(sealing, largeFiles::shutdownNow, () -> CloseHelper.closeAll(copies.values()));
        final ShutdownHook hook = ShutdownHook.add("backup", () -> CloseHelper.close(closing));
        try (hook; closing)
        {
            begin(0, node == null ? venue.members(output) : node.members());
            // Shard 0 has the map, but it may be down.
            for (final Map.Entry<Integer, VenueFile.Shard> known :
                (node == null ? venue.venue(output).shards() : Map.<Integer, VenueFile.Shard>of()).entrySet())
            {
                begin(known.getKey(), Members.parse(known.getValue().members()));
            }
            if (copies.get(0).failure() != null)
            {
                followMap(ShardPage.ask(copies.get(0).members));
            }
            requireAnyCopy();
            if (ofFolder != null)
            {
                sealing = new SealingAgent(ofFolder, problem -> output.progress("gavel backup: " + problem));
            }
            metrics.addStatus(() -> document().toString());
            metrics.serveDuring(
                "backup", new BackupMonitor(dir, () -> copies.values().stream().map(copy -> copy.report).toList(),
                () -> copies.values().stream().mapToLong(copy -> copy.refusedFrames()).sum(),
                this::sealingProblems), output, this::follow);
            if (!failed().isEmpty())
            {
                throw new CommandFailure("the copy of " + ShardCalls.named(failed()) + " has failed");
            }
            return 0;
        }
    }

    /** Where a backup in a directory has its copy of a shard. */
    static Path dirOf(final Path dir, final int shardId)
    {
        return shardId == 0 ? dir : dir.resolve("shard" + shardId);
    }

    /** The copies in a backup's directory, by their shards' ids. */
    public static List<Path> copiesIn(final Path dir)
    {
        return IntStream.range(0, ShardMap.SHARDS_MAX).mapToObj(id -> dirOf(dir, id)).takeWhile(Files::isDirectory)
            .toList();
    }

    private void begin(final int shardId, final Members members) throws IOException
    {
        final Path own = dirOf(dir, shardId);
        final BackupContext context = (node != null ? new BackupContext().nodeKey(node.nodeKeys()) :
            new BackupContext().operator(venue.operatorName(output))
            .operatorPassword(venue.password(output, venue.operatorName(output))))
            .host(host)
            .port(port == 0 ? 0 : port + shardId)
            .followsAnyNode(followsAnyNode)
            .retention(keep.limits(output))
            .consumer(ConsumerPlace.nameOf(consumer.name(), "backup", own))
            .out(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        CloseHelper.close(copies.get(shardId));
        copies.put(shardId, new ClusterCopy(context, members, own, output, this::sealingDocument));
    }

    private List<Integer> failed()
    {
        return copies.keySet().stream().filter(id -> copies.get(id).failure() != null).toList();
    }

    // While one copy runs, the process stays for it, and tells of each new failure of the others.
    private void requireAnyCopy()
    {
        final List<Integer> failed = failed();
        final boolean isOver = failed.size() == copies.size();
        for (final int id : isOver ? failed.subList(1, failed.size()) : failed)
        {
            if (copies.get(id).isFailureNew())
            {
                output.progress("gavel backup: the copy of shard " + id + " has FAILED: " +
                    Errors.describe(copies.get(id).failure()) + (isOver ? "" :
                    ". The other shards are still copied, and this one is tried again in " + RETRY.toSeconds() + " s"));
            }
        }
        if (isOver)
        {
            throw copies.get(0).failure();
        }
    }

    // A shard that is being filled has nothing of its own yet, and may be taken back.
    private void followMap(final Optional<ShardMap> told) throws IOException
    {
        for (final ShardMap.Shard each : told.filter(map -> map.ownId() == 0 && !shard.isGiven()).stream()
            .flatMap(map -> map.shards().stream().skip(1)).toList())
        {
            final Members members = Members.parse(each.members());
            final ClusterCopy known = copies.get(each.shardId());
            if (!each.isJoining() && (known == null || !known.members.equals(members)))
            {
                begin(each.shardId(), members);
            }
        }
    }

    private ObjectNode document()
    {
        final ObjectNode document = copies.get(0).report.document();
        copies.tailMap(1).forEach((id, copy) ->
            document.withArrayProperty("shards").add(copy.report.document().put("shardId", id)));
        return document.setAll(sealingDocument());
    }

    private ObjectNode sealingDocument()
    {
        final ObjectNode document = Output.object();
        if (sealing != null)
        {
            sealingProblems().forEach(document.putArray("sealingProblems")::add);
        }
        return document;
    }

    private List<String> sealingProblems()
    {
        return sealing == null ? List.of() : sealing.problems();
    }

    private void follow() throws IOException, InterruptedException
    {
        final CountDownLatch never = new CountDownLatch(1);
        final long endNs = System.nanoTime() + (duration == null ? Long.MAX_VALUE / 2 : duration.toNanos());
        boolean isOver = false;
        while (!isOver)
        {
            final long waitMs = Math.min(every.toMillis(), TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime()));
            isOver = waitMs <= 0 || never.await(waitMs, TimeUnit.MILLISECONDS) || System.nanoTime() - endNs >= 0;
            for (final int id : failed())
            {
                if (copies.get(id).hasFailedFor(RETRY))
                {
                    begin(id, copies.get(id).members);
                }
            }
            followMap(copies.get(0).look(keep.areGiven()).shardMap());
            for (final ClusterCopy copy : copies.tailMap(1).values())
            {
                copy.look(keep.areGiven());
            }
            requireAnyCopy();
            output.print(document(), copies.entrySet().stream()
                .map(each -> (copies.size() == 1 ? "" : "shard " + each.getKey() + ": ") + each.getValue()
                .report.line())
                .collect(Collectors.joining("\n")) + unsealed());
        }
    }

    private String unsealed()
    {
        final List<String> problems = sealingProblems();

        return problems.isEmpty() ? "" : "; NOT SEALED: " + problems.get(0);
    }
}
