package io.gavel.engine.risk;

import io.gavel.engine.Venue;

/**
 * An owner's open orders may be above a shard's share once that has shrunk. The other shards then take no new order of
 * his, or the sum could pass the limit. Owners have the same places on all shards: first participants, then accounts.
 */
public record Excess(Venue venue)
{
    private static final int FIRST_ACCOUNT = 1 << 30;

    /** The first place from one on whose owner is above his share here; else the highest int. */
    public int find(final int from)
    {
        final int participant =
            venue.participantLimits().nextExcess(from, (id) -> venue.participants().get(id).openOrders());
        final int account =
            venue.accountLimits().nextExcess(Math.max(0, from - FIRST_ACCOUNT), venue.accounts()::openOrders);

        return participant >= 0 ? participant : account >= 0 ? FIRST_ACCOUNT + account : Integer.MAX_VALUE;
    }

    /** Takes what another shard has found. */
    public void onFound(final int shardId, final int from, final int found)
    {
        venue.participantLimits().onExcess(shardId, from, found);
        venue.accountLimits().onExcess(shardId, Math.max(0, from - FIRST_ACCOUNT), found - FIRST_ACCOUNT);
    }
}
