package io.gavel.ops.backup;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.format.Disks;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;

import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A backup's health and metrics, as of its newest reports. Of several shards, the one that is worst off counts. */
record BackupMonitor(Path dir, Supplier<List<BackupReport>> newest, LongSupplier refusedFrames,
    Supplier<List<String>> sealingProblems) implements Monitored
{
    /** It follows a node of each shard. */
    @Override
    public boolean isReady()
    {
        return newest.get().stream().allMatch(report -> report.backup().followedNode() >= 0 && !report.isStalled());
    }

    @Override
    public List<String> problems()
    {
        return Stream.of(Disks.problem(dir).stream(), newest.get().stream().flatMap(each -> each.problem().stream()),
            sealingProblems.get().stream().map(why -> "a file is not sealed: " + why))
            .flatMap(found -> found).distinct().toList();
    }

    @Override
    public void register(final Meters meters)
    {
        final String help = "What the venue has and the backup lacks.";
        meters.gauge("gavel_backup_lag_bytes", help, () -> lag(BackupReport::lagBytes), "stream", "log");
        meters.gauge("gavel_backup_lag_bytes", help, () -> lag(BackupReport::eventLagBytes), "stream", "events");
        meters.gauge("gavel_backup_stalled_seconds", "For how long the backup has been behind without progress.",
            () -> over(BackupReport::stalledSeconds).getMax());
        meters.gauge("gavel_backup_failed_copies", "Shards whose copy can't go on; the log says why.",
            () -> over(report -> report.isFailed() ? 1 : 0).getSum());
        meters.gauge("gavel_backup_snapshots", "Snapshots held.",
            () -> over(report -> report.backup().snapshotPositions().size()).getMin());
        meters.gauge("gavel_backup_copies_set_aside", "Copies of histories that the venue has given up.",
            () -> over(report -> report.backup().setAside().size()).getSum());
        meters.gauge("gavel_backup_unsealed", "Parts of the machine's folder that the last round could not copy.",
            () -> sealingProblems.get().size());
        meters.counter("gavel_frames_refused_total", "Frames that were forged, replayed or malformed.",
            refusedFrames::getAsLong);
        meters.disk(NodeFiles.diskOf(dir.toFile()));
    }

    private LongSummaryStatistics over(final ToLongFunction<BackupReport> figure)
    {
        return newest.get().stream().mapToLong(figure).summaryStatistics();
    }

    private double lag(final ToLongFunction<BackupReport> bytes)
    {
        final LongSummaryStatistics lags = newest.get().stream().filter(report -> !report.isFailed()).mapToLong(bytes)
            .summaryStatistics();
        return lags.getCount() == 0 || lags.getMin() < 0 ? Double.NaN : lags.getMax();
    }
}
