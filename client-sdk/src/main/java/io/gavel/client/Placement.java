package io.gavel.client;

import io.gavel.venue.Listing;
import io.gavel.venue.ShardMap;

import java.util.Map;

/** The shards of a venue, and which of them each asset is at home on. An asset that is not named is on shard 0. */
public record Placement(ShardMap map, Map<Integer, Home> homes)
{
    public static final Placement NONE = new Placement(ShardMap.NONE, Map.of());

    private static final Home FIRST_SHARD = new Home(0, 0);

    /**
     * @param formerShards   bit n is set where shard n was its home.
     * @param namesakeShards the same for the homes of the assets that had its symbol within a week.
     */
    public record Home(int shardId, int formerShards, int namesakeShards)
    {
        public Home(final int shardId, final int formerShards)
        {
            this(shardId, formerShards, 0);
        }
    }

    public Home home(final int assetId)
    {
        return homes.getOrDefault(assetId, FIRST_SHARD);
    }

    /** The shard that lists an instrument, or would if it were not delisted. */
    public int shardOf(final Listing instrument)
    {
        return home(instrument.base().assetId()).shardId;
    }
}
