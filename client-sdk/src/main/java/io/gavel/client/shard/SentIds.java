package io.gavel.client.shard;

import org.agrona.collections.Long2LongHashMap;

/** The shards to which the newest client order ids were sent. It keeps hashes, so a shard has the last word. */
final class SentIds
{
    private static final int KEPT_MIN = 32_768;
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final Long2LongHashMap open = new Long2LongHashMap(0);
    private Long2LongHashMap newer = new Long2LongHashMap(0);
    private Long2LongHashMap older = new Long2LongHashMap(0);

    /** Notes an id that another client may have sent, or this program before a restart. */
    synchronized void addOpen(final long hash, final int shardId)
    {
        if (open.size() == KEPT_MIN)
        {
            open.clear();
        }
        open.put(hash, 1L << shardId);
    }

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
        return newer.get(hash) | older.get(hash) | open.get(hash);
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
