package io.gavel.cluster.retention;

import io.aeron.cluster.ClusterControl;
import io.gavel.cluster.config.Keep;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Has the leader take a snapshot when enough log or time has passed since the last one. Trading waits for a snapshot's
 * syncs, so on slow disks the interval alone must not bring one snapshot after the other.
 */
final class SnapshotTrigger
{
    // So snapshots by the interval stop trading for about a tenth of the time at most.
    private static final int REST_PER_PAUSE = 9;
    private static final long REST_MS_MAX = 60_000;

    private final Keep limits;
    // Of the newest snapshot, or of the newest request: a snapshot that fails is not asked for again at once.
    private long position;
    private long timeMs;
    // Aeron keeps the toggle set until the snapshot that was asked for is over.
    private boolean isUnderWay;
    private long askedMs;
    private long restedMs;

    /** The age counts from the node's start at the earliest. */
    SnapshotTrigger(final Keep limits, final long startMs)
    {
        this.limits = limits;
        timeMs = startMs;
    }

    synchronized void onSnapshot(final long logPosition, final long snapshotMs)
    {
        position = Math.max(position, logPosition);
        timeMs = Math.max(timeMs, snapshotMs);
    }

    /** Only a leader's toggle can be set, and only while the nodes copy no state. */
    synchronized void poll(final AtomicCounter toggle, final long commitPosition, final long nowMs)
    {
        isUnderWay = isUnderWay && ClusterControl.ToggleState.SNAPSHOT.code() == toggle.get();
        if (isUnderWay)
        {
            restedMs = nowMs + Math.min(REST_MS_MAX, REST_PER_PAUSE * (nowMs - askedMs));
        }
        final long grown = commitPosition - position;
        final boolean isOld = grown > 0 && nowMs - timeMs >= limits.ageMs() && nowMs >= restedMs;
        if ((grown >= limits.bytes() || isOld) && ClusterControl.ToggleState.SNAPSHOT.toggle(toggle))
        {
            isUnderWay = true;
            askedMs = nowMs;
            onSnapshot(commitPosition, nowMs);
        }
    }
}
