package io.gavel.ops.backup;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Follows a venue in the foreground, until it is asked to end. */
@Command(name = "backup", description = "Copy a venue's log, snapshots and events, and follow them.",
    footer = {
        "",
        "Ended, or killed, and called again with the same directory, it goes on where it was. Standard output has a",
        "line each second, with --json a JSON document each; DIR/backup.json always has the newest."
    })
public final class BackupCommand extends ServerCommand
{
    private static final int PORT_MAX = 65_535;
    private static final int PORT_MIN = 1_024;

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

    private volatile BackupReport report;
    private String toldProblem = "";

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (port != 0 && (port < PORT_MIN || port > PORT_MAX))
        {
            throw output.wrongArgument("--port " + port + ": expected 0 (any free port), or " + PORT_MIN + " to " +
                PORT_MAX);
        }
        if (Files.exists(dir) && !Files.isDirectory(dir))
        {
            throw output.wrongArgument("--dir " + dir + " is no directory");
        }
        final NodeContext node = config == null ? null : NodeConfiguration.settings(config, output);
        final Members members = node == null ? venue.members(output) : node.members();
        final BackupContext context = (node != null ? new BackupContext().nodeKey(node.operatorVerifier()) :
            new BackupContext().operator(venue.operatorName(output))
            .operatorPassword(venue.password(output, venue.operatorName(output))))
            .members(members)
            .dir(dir.toFile())
            .host(host)
            .port(port)
            .followsAnyNode(followsAnyNode)
            .retention(keep.limits(output))
            .consumer(ConsumerPlace.nameOf(consumer.name(), "backup", dir))
            .out(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        try (Backup backup = Backup.launch(context))
        {
            final Thread hook = new Thread(backup::close, "backup-shutdown");
            Runtime.getRuntime().addShutdownHook(hook);
            report = BackupReport.first(backup.status(), Instant.now());
            metrics.addStatus(() -> report.document().toString());
            metrics.serveDuring("backup", new BackupMonitor(dir, () -> report, backup::refusedFrames), output,
                () -> follow(backup, members));
            Runtime.getRuntime().removeShutdownHook(hook);
            return 0;
        }
    }

    private void tellOfRetention(final Backup backup)
    {
        // A second snapshot comes long after a node has said whether the venue is new.
        final boolean isIdle = keep.areGiven() && !backup.isRetentionOn() &&
            report.backup().snapshotPositions().size() > 1;
        final String problem = isIdle ? "nothing is deleted until --retention on" : backup.retentionProblem();
        if (!problem.isEmpty() && !problem.equals(toldProblem))
        {
            output.progress("gavel backup: " + problem);
        }
        toldProblem = problem;
    }

    private void follow(final Backup backup, final Members members) throws IOException, InterruptedException
    {
        final CountDownLatch never = new CountDownLatch(1);
        final long endNs = System.nanoTime() + (duration == null ? Long.MAX_VALUE / 2 : duration.toNanos());
        boolean isOver = false;
        while (!isOver)
        {
            final long waitMs = Math.min(every.toMillis(), TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime()));
            isOver = waitMs <= 0 || never.await(waitMs, TimeUnit.MILLISECONDS) || System.nanoTime() - endNs >= 0;
            if (backup.failure() != null)
            {
                throw new CommandFailure("the backup in " + dir + " cannot go on (" +
                    Errors.describe(backup.failure()) + "): look after its directory and disk, and start it again",
                    backup.failure());
            }
            final VenueStatus status = VenueStatus.ask(members, null);
            final List<Path> setAsideBefore = report.backup().setAside();
            report = report.next(backup.status(), backup.isPathStalled(), status, Instant.now());
            report.backup().setAside().stream().filter(copy -> !setAsideBefore.contains(copy)).forEach(copy ->
                output.progress("gavel backup: the venue has gone back, so a new copy begins. The old one has what " +
                "the venue has lost, and is now " + copy));
            report.write(dir);
            tellOfRetention(backup);
            if (status.unreachable().isEmpty() &&
                BackupReport.isOverrun(report.backup(), status.answers()))
            {
                throw new CommandFailure("the backup in " + dir + " ends before what the nodes still have, so it " +
                    "can't go on: keep it for a restore, and begin a new one in a blank directory");
            }
            output.print(report.document(), report.line());
        }
    }
}
