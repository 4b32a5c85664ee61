package io.gavel.cluster.logon;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * What this node has seen of callers that it refused, or that run another release. Any thread may use it.
 */
public final class CallerNotes
{
    private static final int CALLERS_MAX = 100;
    private static final long REMEMBERED_MS = TimeUnit.MINUTES.toMillis(1);

    private final Map<String, Long> lastRefusedMs = new ConcurrentHashMap<>();
    private final Map<String, Long> lastOlderServerMs = new ConcurrentHashMap<>();
    private final AtomicLong refusedFrames = new AtomicLong();
    private final LongSupplier clockMs;

    public CallerNotes(final LongSupplier clockMs)
    {
        this.clockMs = clockMs;
    }

    /** Notes a caller of the archive that the newest rules could fail. Call it again each minute while it stays. */
    void onOlderServer(final String who)
    {
        note(lastOlderServerMs, who);
    }

    /** Those of the last minute, sorted; at most 100. */
    public List<String> olderServers()
    {
        return recent(lastOlderServerMs);
    }

    void onWrongFollowerKey(final String host)
    {
        note(lastRefusedMs, host);
    }

    private void note(final Map<String, Long> timesMs, final String who)
    {
        final long nowMs = clockMs.getAsLong();
        timesMs.values().removeIf((seenMs) -> nowMs - seenMs > REMEMBERED_MS);
        if (timesMs.size() < CALLERS_MAX || timesMs.containsKey(who))
        {
            timesMs.put(who, nowMs);
        }
    }

    /** A frame was dropped, as it was forged, replayed or malformed, or its session is gone. */
    public void onRefusedFrame()
    {
        refusedFrames.incrementAndGet();
    }

    public long refusedFrames()
    {
        return refusedFrames.get();
    }

    /** The hosts from which a wrong follower key came in the last minute, sorted; at most 100. */
    public List<String> refusedFollowers()
    {
        return recent(lastRefusedMs);
    }

    private List<String> recent(final Map<String, Long> timesMs)
    {
        final long nowMs = clockMs.getAsLong();
        return timesMs.entrySet().stream().filter((entry) -> nowMs - entry.getValue() <= REMEMBERED_MS)
            .map(Map.Entry::getKey).sorted().toList();
    }
}
