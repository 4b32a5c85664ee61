package io.gavel.engine.shard;

import io.gavel.engine.Shards;
import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.venue.Feature;
import org.agrona.collections.Int2IntHashMap;

/** A retry names its asset by a symbol. If another asset has that by now, the first try may be on another shard. */
final class Namesakes
{
    // Each order for the new bearer costs a question meanwhile. Client order ids last a day, or over some holidays.
    private static final long KEPT_NS = 7 * 86_400_000_000_000L;

    private Namesakes()
    {
    }

    /** By asset: a bit for each shard that is or was the home of a recent bearer of its symbol. */
    static Int2IntHashMap shardsByAsset(final Venue venue)
    {
        final Int2IntHashMap found = new Int2IntHashMap(0);
        final Shards shards = venue.shards();
        final ActionLog log = venue.assets().actionLog();
        final int count = shards.isSharded() && venue.behaviour().has(Feature.PLACED_NAMESAKES) ? log.count() : 0;
        for (int index = count - 1; index >= 0 && log.row(index).timeNs() > venue.timeNs() - KEPT_NS; index--)
        {
            final SnapshotLoggedActionDecoder action = log.row(index);
            final int oldId = action.assetId();
            final int heirId = venue.assets().symbols().newestId(action.symbol());
            if (CorporateActionType.SYMBOL_CHANGE == action.actionType() && 0 != heirId && oldId != heirId)
            {
                found.put(heirId, found.get(heirId) | 1 << shards.homeOf(oldId) | shards.formerHomesOf(oldId));
            }
        }

        return found;
    }
}
