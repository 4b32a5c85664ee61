package io.gavel.trading.http;

import io.gavel.format.Sha256;
import org.agrona.collections.LongHashSet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.TreeMap;

/** Remembers what was signed for as long as its signature holds. For any thread. */
final class Replays
{
    // 64 bits of each text's hash, by the second in which its signature ends.
    private final TreeMap<Long, LongHashSet> seen = new TreeMap<>();

    /** Whether a text comes for the first time. The same text has to come with the same end. */
    boolean isFirst(final String keyId, final byte[] text, final long untilMs, final long nowMs)
    {
        final long hash = hash(keyId, text);
        synchronized (seen)
        {
            seen.headMap(nowMs / 1_000 - 1).clear();
            return seen.computeIfAbsent(untilMs / 1_000, second -> new LongHashSet()).add(hash);
        }
    }

    private static long hash(final String keyId, final byte[] text)
    {
        final MessageDigest digest = Sha256.newDigest();
        digest.update((keyId + ' ').getBytes(StandardCharsets.UTF_8));
        return ByteBuffer.wrap(digest.digest(text)).getLong();
    }
}
