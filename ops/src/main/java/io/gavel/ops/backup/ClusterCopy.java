package io.gavel.ops.backup;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The running backup of one cluster, with its newest report. */
final class ClusterCopy implements AutoCloseable
{
    final Path dir;
    final Members members;
    final Backup backup;
    volatile BackupReport report;

    private final Output output;
    private String toldProblem = "";

    ClusterCopy(final BackupContext context, final Members members, final Path dir, final Output output)
    {
        this.output = output;
        this.dir = dir;
        this.members = members;
        backup = Backup.launch(context.members(members).dir(dir.toFile()));
        report = BackupReport.first(backup.status(), Instant.now());
    }

    /** Makes and stores the next report, and returns what the nodes said. Throws where the copy can't go on. */
    VenueStatus look(final boolean areLimitsGiven) throws IOException, InterruptedException
    {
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
        tellOfRetention(areLimitsGiven);
        if (status.unreachable().isEmpty() && BackupReport.isOverrun(report.backup(), status.answers()))
        {
            throw new CommandFailure("the backup in " + dir + " ends before what the nodes still have, so it " +
                "can't go on: keep it for a restore, and begin a new one in a blank directory");
        }
        return status;
    }

    private void tellOfRetention(final boolean areLimitsGiven)
    {
        // A second snapshot comes long after a node has said whether the venue is new.
        final boolean isIdle =
            areLimitsGiven && !backup.isRetentionOn() && report.backup().snapshotPositions().size() > 1;
        final String problem = isIdle ? "nothing is deleted until --retention on" : backup.retentionProblem();
        if (!problem.isEmpty() && !problem.equals(toldProblem))
        {
            output.progress("gavel backup: " + problem);
        }
        toldProblem = problem;
    }

    @Override
    public void close()
    {
        backup.close();
    }
}
