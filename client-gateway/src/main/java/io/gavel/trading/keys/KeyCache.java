package io.gavel.trading.keys;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The API keys that were used lately, and when the venue last confirmed each. For any thread. */
final class KeyCache
{
    /** Keys that it keeps, unless more were used within {@link #TRUSTED_NS}. */
    static final int KEYS_MAX = 32_768;
    /** How long the venue's answer holds. It bounds the life of a revoked key while the records are behind. */
    static final long TRUSTED_NS = TimeUnit.SECONDS.toNanos(30);

    // Invariant: both have the same keys. The first is in the order of use.
    private final Map<String, Entry> byId = new LinkedHashMap<>(16, 0.75f, true);
    private final NavigableSet<Owned> byOwner =
        new TreeSet<>(Comparator.comparingInt(Owned::participantId).thenComparing(Owned::keyId));

    private record Owned(int participantId, String keyId)
    {
    }

    /** A key as callers hold it, and as the venue has it now. They differ after a rotation of the master key. */
    static final class Entry
    {
        final Key held;
        final Key current;
        volatile long trustedUntilNs;
        // The key may have changed since the venue's last answer.
        volatile boolean isDoubted;
        private long usedNs;

        Entry(final Key held, final Key current, final long askedNs)
        {
            this.held = held;
            this.current = current;
            trustedUntilNs = askedNs + TRUSTED_NS;
        }
    }

    /** Null where it lacks the key. */
    synchronized Entry use(final String keyId, final long nowNs)
    {
        final Entry entry = byId.get(keyId);
        if (entry != null)
        {
            entry.usedNs = nowNs;
        }
        return entry;
    }

    synchronized void put(final Entry entry, final long nowNs)
    {
        remove(entry.held.keyId());
        entry.usedNs = nowNs;
        byId.put(entry.held.keyId(), entry);
        byOwner.add(new Owned(entry.held.participantId(), entry.held.keyId()));
        // A stream looks at its key every second, and would end if that were gone.
        while (byId.size() > KEYS_MAX && nowNs - eldest().usedNs > TRUSTED_NS)
        {
            remove(eldest().held.keyId());
        }
    }

    private Entry eldest()
    {
        return byId.values().iterator().next();
    }

    synchronized void remove(final String keyId)
    {
        final Entry entry = byId.remove(keyId);
        if (entry != null)
        {
            byOwner.remove(new Owned(entry.held.participantId(), keyId));
        }
    }

    /** Stops trusting a participant's keys, and gives their ids. */
    synchronized List<String> doubt(final int participantId, final long nowNs)
    {
        final List<String> ids = byOwner.subSet(new Owned(participantId, ""), new Owned(participantId, "~")).stream()
            .map(Owned::keyId).toList();
        ids.forEach(id -> use(id, nowNs).isDoubted = true);
        return ids;
    }

    synchronized void doubtAll()
    {
        byId.values().forEach(entry -> entry.isDoubted = true);
    }

    /** Those that were used, and did not open. */
    synchronized List<Key> unopened()
    {
        return byId.values().stream().map(entry -> entry.current).filter(Key::hasFailedToOpen).toList();
    }
}
