package io.gavel.ops.doctor;

import io.gavel.ops.backup.BackupCommand;
import io.gavel.ops.backup.RecoverCommand;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.FolderBackup;
import io.gavel.ops.venue.HostPlan;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads what the backups of a venue's machines say of themselves, and when one was last tried. */
record GoLiveBackups(Path folder, List<HostPlan> hosts, Instant now)
{
    private static final Duration AGE_MAX = Duration.ofMinutes(1);
    private static final Duration REHEARSAL_AGE_MAX = Duration.ofDays(90);
    private static final long LAG_BYTES_MAX = 64L << 20;
    private static final String BACKUP = "backup";
    private static final String REHEARSAL = "rehearsal";

    List<Finding> findings()
    {
        final List<String> without =
            hosts.stream().filter(host -> host.backups().isEmpty()).map(HostPlan::name).toList();
        if (!without.isEmpty())
        {
            return List.of(new Finding(BACKUP, Finding.Level.PROBLEM, "none runs on " + String.join(", ", without),
                "mount a disk of another machine at /mnt/backup, here and on each host, and run ./gavel init " +
                folder + " --backup /mnt/backup"), Finding.unseen(REHEARSAL, "there is no backup to restore", ""));
        }
        final Finding copies = hosts.stream().map(this::copyOf).flatMap(Optional::stream).findFirst()
            .orElse(Finding.ok(BACKUP, "each machine's is under a minute old, and has sealed its folder"));

        return List.of(copies, key(), rehearsal());
    }

    /** Empty where all is in order. */
    private Optional<Finding> copyOf(final HostPlan host)
    {
        final Path dir = host.backups().get(0);
        final String whose = "that of " + host.name();
        final String log = "read logs/backup.log in the folder of " + host.name();
        try
        {
            final JsonNode report = Output.JSON.readTree(dir.resolve(BackupCommand.REPORT).toFile());
            if (!report.path("sealingProblems").isEmpty() || !Files.isDirectory(dir.resolve(FolderBackup.DIRECTORY)))
            {
                return problem(whose + " lacks files of its machine: " + report.path("sealingProblems").path(0)
                    .asString("it has sealed none"), log);
            }
            for (final Path copy : BackupCommand.copiesIn(dir))
            {
                if (!isFresh(Output.JSON.readTree(copy.resolve(BackupCommand.REPORT).toFile())))
                {
                    return problem(copy + " has not caught up with the venue in the last minute",
                        "remove data/backup.down if it is there, and " + log);
                }
            }
            final FileStore disk = Files.getFileStore(dir);
            return GoLiveNodes.hasRoom(disk.getUsableSpace(), disk.getTotalSpace()) ? Optional.empty() :
                problem(dir + " has only " + NodeCapacity.text(disk.getUsableSpace()) + " free", "make room there");
        }
        catch (final IOException | JacksonException | DateTimeException e)
        {
            return Optional.of(Finding.unseen(BACKUP, whose + " can't be read: " + Errors.describe(e), "mount " + dir +
                " here too. If it is mounted, see that ./gavel up on " + host.name() + " has the newest " +
                "processes.yaml, and " + log));
        }
    }

    private static Optional<Finding> problem(final String seen, final String mend)
    {
        return Optional.of(new Finding(BACKUP, Finding.Level.PROBLEM, seen, mend));
    }

    private boolean isFresh(final JsonNode report)
    {
        final Duration age = Duration.between(Instant.parse(report.path("time").asString()), now).abs()
            .plusSeconds(report.path("stalledSeconds").asLong());
        final boolean copies = !report.path("state").asString().matches("FAILED|STALLED") &&
            report.path("followedNode").asInt(-1) >= 0 && report.path("lagBytes").asLong(-1) >= 0;

        return copies && report.path("lagBytes").asLong() <= LAG_BYTES_MAX && age.compareTo(AGE_MAX) <= 0;
    }

    private Finding key()
    {
        final Path key = HostPlan.backupKeyIn(folder);
        final Path emergency = HostPlan.emergencyPasswordIn(folder);
        if (!Files.exists(key) && Files.exists(emergency))
        {
            return new Finding("backup's key", Finding.Level.PROBLEM, emergency + " lets whoever has this folder " +
                "log on without a second factor", "move it to the safe place that has the backup's key");
        }
        return Files.exists(key) ? new Finding("backup's key", Finding.Level.PROBLEM, key + " would be lost with " +
            "this folder", "move it to a safe place, apart from the venue's machines and from the backup") :
            Finding.ok("backup's key", "it has left the venue's folder");
    }

    private Finding rehearsal()
    {
        final HostPlan first = hosts.get(0);
        final String mend = String.join("\n",
            "1. Pause the backup: touch data/backup.down in the folder on " + first.name(),
            "2. ./gavel recover --rehearse --from " + first.backups().get(0) + " --key YOUR/backup.key --to scratch",
            "3. Let the backup go on: rm data/backup.down");
        try
        {
            for (final HostPlan host : hosts)
            {
                final Optional<Instant> last = RecoverCommand.lastRehearsal(host.backups().get(0));
                if (last.isPresent() && last.get().plus(REHEARSAL_AGE_MAX).isAfter(now))
                {
                    return Finding.ok(REHEARSAL, "the backup of " + host.name() + " was restored at " + last.get());
                }
            }
        }
        catch (final IOException | DateTimeException e)
        {
            return Finding.unseen(REHEARSAL, "its note can't be read: " + Errors.describe(e), mend);
        }
        return new Finding(REHEARSAL, Finding.Level.PROBLEM,
            "no restore is known to have been tried in the last " + REHEARSAL_AGE_MAX.toDays() + " days", mend);
    }
}
