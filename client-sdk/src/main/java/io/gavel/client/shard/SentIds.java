package io.gavel.client.shard;

import org.agrona.collections.Long2LongHashMap;

/** The shards to which the newest client order ids were sent. It keeps hashes, so a shard has the last word. */
final class SentIds
{
    private static final int KEPT_MIN = 32_768;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private Long2LongHashMap newer = new Long2LongHashMap(0);
    private Long2LongHashMap older = new Long2LongHashMap(0);

    /** It is 0 for an empty id. */
    static long hash(final int participantId, final String clOrdId)
    {
        long hash = clOrdId.isEmpty() ? 0 : participantId * MULTIPLIER;
        for (int i = 0; i < clOrdId.length(); i++)
        {
            hash = (hash + clOrdId.charAt(i)) * MULTIPLIER;
        }

        return hash;
    }

    /** A bit for each shard. */
    synchronized long shardsOf(final long hash)
    {
        return newer.get(hash) | older.get(hash);
    }

    synchronized void add(final long hash, final int shardId)
    {
        newer.put(hash, shardsOf(hash) | 1L << shardId);
        if (newer.size() == KEPT_MIN)
        {
            final Long2LongHashMap forgotten = older;
            forgotten.clear();
            older = newer;
            newer = forgotten;
        }
    }
}
