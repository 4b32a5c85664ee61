package io.gavel.cluster.retention;

import io.aeron.cluster.ClusterControl;
import io.gavel.cluster.config.Keep;
import org.agrona.concurrent.status.AtomicCounter;

/** Has the leader take a snapshot when enough log or time has passed since the last one. */
final class SnapshotTrigger
{
    private final Keep limits;
    // Of the newest snapshot, or of the newest request: a snapshot that fails is not asked for again at once.
    private long position;
    private long timeMs;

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
        final long grown = commitPosition - position;
        final boolean isDue = grown >= limits.bytes() || grown > 0 && nowMs - timeMs >= limits.ageMs();
        if (isDue && ClusterControl.ToggleState.SNAPSHOT.toggle(toggle))
        {
            onSnapshot(commitPosition, nowMs);
        }
    }
}
