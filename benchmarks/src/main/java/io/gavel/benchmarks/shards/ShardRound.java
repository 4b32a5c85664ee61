package io.gavel.benchmarks.shards;

import io.gavel.ops.cli.Progress;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The processor time of one round, in which each shard has had its turn under load. Taking turns, a shard has the same
 * processors as in a venue of one.
 *
 * @param uses by the name of the process.
 */
record ShardRound(int shardCount, long commands, Map<String, Use> uses)
{
    /**
     * What one process has used.
     *
     * @param idleShare of a core, that it uses while nobody trades.
     * @param ownNs     of a node: for each command of its shard, in that shard's turn.
     * @param venueNs   for each command of the venue, if they spread evenly.
     */
    record Use(int shardId, long busyNs, double idleShare, double ownNs, double venueNs)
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

    /** One shard's turn; {@code busyNs} is by the name of the process. */
    record Turn(long commands, long elapsedNs, Map<String, Long> busyNs)
    {
    }

    static ShardRound run(
        final ShardedMarket market, final Map<String, Double> idleShares, final int seconds, final String step,
        final Progress progress) throws InterruptedException
    {
        final List<Turn> turns = new ArrayList<>();
        for (int id = 0; id < market.shardCount(); id++)
        {
            turns.add(market.turn(id, seconds, step + ", shard " + id, progress));
        }
        return of(market.shardIds(), idleShares, turns);
    }

    /** @param shardIds of the processes, by their names. */
    static ShardRound of(
        final Map<String, Integer> shardIds, final Map<String, Double> idleShares, final List<Turn> turns)
    {
        final Map<String, Use> uses = new LinkedHashMap<>();
        shardIds.forEach(
            (name, shardId) -> uses.put(name, use(name, shardId, idleShares.getOrDefault(name, 0.0), turns)));
        return new ShardRound(turns.size(), turns.stream().mapToLong(Turn::commands).sum(), uses);
    }

    private static Use use(final String name, final int shardId, final double idleShare, final List<Turn> turns)
    {
        double sumNs = 0;
        for (int id = 0; id < turns.size(); id++)
        {
            final Turn turn = turns.get(id);
            // A node that had a load of its own would not also spend the time of an idle one.
            final double idleNs = shardId == ShardedMarket.NO_SHARD || shardId == id ? 0 : idleShare * turn.elapsedNs;
            sumNs += Math.max(0, turn.busyNs.get(name) - idleNs) / turn.commands;
        }
        final Turn own = shardId == ShardedMarket.NO_SHARD ? null : turns.get(shardId);
        return new Use(shardId, turns.stream().mapToLong(turn -> turn.busyNs.get(name)).sum(), idleShare,
            own == null ? 0 : (double)own.busyNs.get(name) / own.commands, sumNs / turns.size());
    }

    /** The busiest node's time for each command of its shard, with what it does for the other shards. */
    double shardNs()
    {
        return shardCount * uses.values().stream().filter(Use::isNode).mapToDouble(Use::venueNs).max().orElseThrow();
    }
}
