package io.gavel.client;

import java.util.List;

/**
 * How far a shard is with the others.
 *
 * @param copyCursor   how many changes of reference data it has; below 0 while it is filled for the first time.
 * @param isRestored   whether it waits to be reconciled.
 * @param move         null where no asset moves.
 * @param strayAssets  of so many assets it has balances that belong on another shard.
 * @param sentSeqs     by shard: how often it has sent funds there.
 * @param receivedSeqs by shard: up to which of that shard's sendings it has credited all.
 * @param volumeRollNs the log time at which it last added up the volumes for the fee tiers; 0 for never.
 * @param rollsNs      by shard: the same time of that shard's newest volumes that it has whole.
 * @param debtVersions by shard, with itself: the version of that shard's debts that it has.
 */
public record ShardStatus(int shardId, long venueId, int epoch, long eventSeq, long copyCursor, boolean isRestored,
    Move move, int strayAssets, List<Long> sentSeqs, List<Long> receivedSeqs, long volumeRollNs, List<Long> rollsNs,
    List<Long> debtVersions)
{
    /** Whether another shard has newer volumes for the fee tiers than this one has got from it. */
    public boolean lacksVolumesOf(final ShardStatus source)
    {
        return source.shardId < rollsNs.size() && rollsNs.get(source.shardId) < source.volumeRollNs;
    }

    /** Whether another shard's debts have changed since this one got them. */
    public boolean lacksDebtsOf(final ShardStatus source)
    {
        final int id = source.shardId;

        return id < debtVersions.size() && id < source.debtVersions.size() &&
            debtVersions.get(id) < source.debtVersions.get(id);
    }

    /** @param termsCursor on the target, how much it has of the terms of the instruments. */
    public record Move(long moveId, int assetId, int sourceId, int targetId, long termsCursor)
    {
    }

    /** How many of this shard's sendings another one has yet to credit. */
    public long inTransitTo(final ShardStatus target)
    {
        return target.shardId >= sentSeqs.size() ? 0 : Math.max(0,
            sentSeqs.get(
            target.shardId) - (shardId < target.receivedSeqs.size() ? target.receivedSeqs.get(shardId) : 0));
    }
}
