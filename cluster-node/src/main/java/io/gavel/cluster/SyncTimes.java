package io.gavel.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Says how slow a disk is, from syncs that follow each other. It takes the quickest of the last seconds, as one that
 * waited behind another process's writes does not make a slow disk. A sync that hangs counts while it lasts.
 */
final class SyncTimes
{
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long HANGING_NS = TimeUnit.SECONDS.toNanos(2);

    private final Deque<Sync> recent = new ArrayDeque<>();
    private boolean isSyncing;
    private long beganNs;

    private record Sync(long endNs, long durationNs)
    {
    }

    synchronized void onBegin(final long nowNs)
    {
        isSyncing = true;
        beganNs = nowNs;
    }

    synchronized void onEnd(final long nowNs)
    {
        isSyncing = false;
        recent.removeIf((sync) -> nowNs - sync.endNs > WINDOW_NS);
        recent.add(new Sync(nowNs, nowNs - beganNs));
    }

    /** -1 if it is not known yet. */
    synchronized long syncMs(final long nowNs)
    {
        final long quickestMs =
            recent.stream().mapToLong((sync) -> TimeUnit.NANOSECONDS.toMillis(sync.durationNs)).min().orElse(-1);
        final boolean isHanging = isSyncing && nowNs - beganNs >= HANGING_NS;
        return isHanging ? Math.max(quickestMs, TimeUnit.NANOSECONDS.toMillis(nowNs - beganNs)) : quickestMs;
    }
}
