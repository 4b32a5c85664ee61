package io.gavel.ops.backup;

import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;

import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A backup's health and metrics, as of its newest report. It is ready while it follows a node. */
record BackupMonitor(Path dir, Supplier<BackupReport> newest, LongSupplier refusedFrames) implements Monitored
{
    @Override
    public boolean isReady()
    {
        return newest.get().backup().followedNode() >= 0 && !newest.get().isStalled();
    }

    @Override
    public void register(final Meters meters)
    {
        final String help = "What the venue has and the backup lacks.";
        meters.gauge("gavel_backup_lag_bytes", help, () -> known(newest.get().lagBytes()), "stream", "log");
        meters.gauge("gavel_backup_lag_bytes", help, () -> known(newest.get().eventLagBytes()), "stream", "events");
        meters.gauge("gavel_backup_stalled_seconds", "For how long the backup has been behind without progress.",
            () -> newest.get().stalledSeconds());
        meters.gauge("gavel_backup_snapshots", "Snapshots held.",
            () -> newest.get().backup().snapshotPositions().size());
        meters.gauge("gavel_backup_copies_set_aside", "Copies of histories that the venue has given up.",
            () -> newest.get().backup().setAside().size());
        meters.counter("gavel_frames_refused_total", "Frames that were forged, replayed or malformed.",
            refusedFrames::getAsLong);
        meters.disk(dir.toFile());
    }

    private static double known(final long bytes)
    {
        return bytes < 0 ? Double.NaN : bytes;
    }
}
