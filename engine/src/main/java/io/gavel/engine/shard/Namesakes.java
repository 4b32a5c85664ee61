package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.ActionLog;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.Lists;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.venue.Feature;
import org.agrona.collections.Int2IntHashMap;

import java.util.ArrayList;
import java.util.List;

/** A retry names its asset by a symbol. If another asset has that by now, the first try may be on another shard. */
public final class Namesakes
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
        for (final SnapshotLoggedActionDecoder action : recentRenames(venue, Feature.PLACED_NAMESAKES))
        {
            final int oldId = action.assetId();
            final int heirId = venue.assets().symbols().newestId(action.symbol());
            if (0 != heirId && oldId != heirId)
            {
                found.put(heirId, found.get(heirId) | 1 << shards.homeOf(oldId) | shards.formerHomesOf(oldId));
            }
        }

        return found;
    }

    /** Why an asset, or an instrument of it, can't take a symbol now; else NONE. A new asset has the id 0. */
    public static RejectReason check(final CommandContext context, final String symbol, final int assetId)
    {
        final Shards shards = context.venue.shards();
        for (final int oldId : context.isCopy() ? List.<Integer>of() : formerBearers(context.venue, symbol))
        {
            // The target of a move may not have the ids and keys yet.
            if (shards.isMoving(oldId))
            {
                return RejectReason.ACTION_UNDER_WAY;
            }
            if (0 != assetId && shards.homeOf(oldId) != shards.homeOf(assetId))
            {
                return RejectReason.WRONG_SHARD;
            }
        }

        return RejectReason.NONE;
    }

    /** The assets whose recent renames may have freed a symbol, such as FB or FB/EUR. The newest comes first. */
    static List<Integer> formerBearers(final Venue venue, final String symbol)
    {
        final List<Integer> ids = new ArrayList<>();
        for (final SnapshotLoggedActionDecoder rename : recentRenames(venue, Feature.BOUND_NAMESAKES))
        {
            if (symbol.equals(rename.symbol()) || symbol.startsWith(rename.symbol() + "/"))
            {
                ids.add(rename.assetId());
            }
        }

        return ids;
    }

    private static List<SnapshotLoggedActionDecoder> recentRenames(final Venue venue, final Feature rule)
    {
        final List<SnapshotLoggedActionDecoder> actions = new ArrayList<>();
        final ActionLog log = venue.assets().actionLog();
        final int count = venue.shards().isSharded() && venue.behaviour().has(rule) ? log.count() : 0;
        for (int index = count - 1; index >= 0 && log.row(index).timeNs() > venue.timeNs() - KEPT_NS; index--)
        {
            actions.add(log.row(index));
        }

        return Lists.all(actions, (each) -> CorporateActionType.SYMBOL_CHANGE == each.actionType());
    }
}
