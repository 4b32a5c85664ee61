package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.Scope;
import io.gavel.venue.Feature;

/**
 * An owner may be above a shard's share of a limit once that has shrunk. The other shards then take no new order of
 * his, or the sum could pass the limit. Owners have the same places on all shards: first participants, then accounts.
 */
public record Excess(Venue venue)
{
    private static final int FIRST_ACCOUNT = 1 << 30;

    /** The first place from one on whose owner is above his share here; else the highest int. */
    public int find(final int from)
    {
        final int participant = venue.participantLimits().nextExcess(from,
            (id) -> venue.participants().get(id).openOrders(), venue.worthLimits(Scope.PARTICIPANT)::isAboveShare);
        final int account = venue.accountLimits().nextExcess(Math.max(0, from - FIRST_ACCOUNT),
            venue.accounts()::openOrders, venue.worthLimits(Scope.ACCOUNT)::isAboveShare);

        return participant >= 0 ? participant : account >= 0 ? FIRST_ACCOUNT + account : Integer.MAX_VALUE;
    }

    /** The change that is being executed sets or lowers an owner's limit, so any other shard may have an excess. */
    public void onLowered(final LimitTable limits, final int ownerId)
    {
        final Shards shards = venue.shards();
        int shardBits = 0;
        for (int id = 0; id < shards.count(); id++)
        {
            shardBits |= shards.get(id).tellsExcess && !shards.get(id).isJoining ? 1 << id : 0;
        }
        if (0 != shardBits && shards.copies.cursor() >= 0)
        {
            limits.presumeExcess(ownerId, shardBits, shards.copies.cursor() + 1);
        }
    }

    /** Takes what another shard has found when it had so many changes. An older client does not say how many. */
    public void onFound(final int shardId, final int from, final int found, final long copyCursor)
    {
        final long cursor = copyCursor > 0 ? copyCursor : Long.MAX_VALUE;
        venue.shards().get(shardId).tellsExcess = venue.behaviour().has(Feature.STRICT_SHARES);
        venue.participantLimits().onExcess(shardId, from, found, cursor);
        venue.accountLimits().onExcess(shardId, Math.max(0, from - FIRST_ACCOUNT), found - FIRST_ACCOUNT, cursor);
    }
}
