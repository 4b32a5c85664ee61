package io.gavel.benchmarks.shards;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The processor time of one round, in which all shards were under load at once.
 *
 * @param uses by the name of the process.
 */
record ShardRound(long commands, Map<String, Use> uses)
{
    /**
     * What one process has used.
     *
     * @param ownNs   of a node: for each command of its shard.
     * @param venueNs for each command of the venue, if they spread evenly.
     */
    record Use(int shardId, long busyNs, double ownNs, double venueNs)
    {
        boolean isNode()
        {
            return shardId != ShardedMarket.NO_SHARD;
        }

        /** Whether its work grows with other shards' load. Shard 0 puts all events into one sequence. */
        boolean isShared()
        {
            return !isNode() || shardId == 0;
        }
    }

    /**
     * @param shardIds of the processes, by their names.
     * @param busyNs   likewise.
     * @param commands by shard.
     */
    static ShardRound of(final Map<String, Integer> shardIds, final Map<String, Long> busyNs, final List<Long> commands)
    {
        final long all = commands.stream().mapToLong(Long::longValue).sum();
        final Map<String, Use> uses = new LinkedHashMap<>();
        shardIds.forEach((name, shardId) ->
        {
            final long usedNs = busyNs.get(name);
            final double ownNs = shardId == ShardedMarket.NO_SHARD ? 0 : (double)usedNs / commands.get(shardId);
            uses.put(name, new Use(shardId, usedNs, ownNs,
                shardId == ShardedMarket.NO_SHARD ? (double)usedNs / all : ownNs / commands.size()));
        });

        return new ShardRound(all, uses);
    }

    /** The busiest node's time for each command of its shard, with what it does for the other shards. */
    double shardNs()
    {
        return uses.values().stream().mapToDouble(Use::ownNs).max().orElseThrow();
    }
}
