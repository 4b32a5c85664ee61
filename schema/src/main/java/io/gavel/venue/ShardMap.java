package io.gavel.venue;

import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * The shards of a venue, as one of them knows them.
 *
 * @param ownId  the shard that has given this map.
 * @param shards by id from 0; empty where the venue has no shards.
 * @param merged the restores of the one sequence into which shard 0 puts all shards' events. Only shard 0 knows them.
 */
public record ShardMap(int ownId, List<Shard> shards, Epochs merged)
{
    /** Of a venue without shards. */
    public static final ShardMap NONE = new ShardMap(0, List.of(), Epochs.NONE);
    public static final int SHARDS_MAX = 16;
    /** How long a shard trades without word from the others, unless an operator has chosen otherwise. */
    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);
    /** The order slots of a venue are given to its shards in ranges of so many. */
    public static final int SLOTS_PER_RANGE = 1 << 20;
    /** The bit of a Resume's sdkVersion by which a client says that it uses all shards. */
    public static final int ALL_SHARDS_BIT = 1 << 24;

    /**
     * One shard.
     *
     * @param epoch     the newest of which shard 0 has merged events.
     * @param members   empty for shard 0, whose members name the venue.
     * @param firstSlot the lower half of its orders' ids is at least this.
     * @param isJoining whether it is still being filled with reference data.
     */
    public record Shard(int shardId, long venueId, int epoch, String members, int firstSlot, boolean isJoining)
    {
    }

    public ShardMap
    {
        shards = List.copyOf(shards);
    }

    public boolean isSharded()
    {
        return !shards.isEmpty();
    }

    /** How many clusters the venue has: 1 without shards. */
    public int count()
    {
        return Math.max(1, shards.size());
    }

    /** The shard that has given an order its id. Later shards have lower slots, and shard 0 has the lowest. */
    public int shardOfOrder(final long orderId)
    {
        for (int id = 1; id < shards.size(); id++)
        {
            if ((int)orderId >= shards.get(id).firstSlot)
            {
                return id;
            }
        }

        return 0;
    }

    /** As properties. */
    public String text()
    {
        final StringBuilder text =
            new StringBuilder("ownId=" + ownId + "\nvenueId=" + merged.venueId() + "\nrestores=");
        merged.restores().forEach((each) -> text.append(each.epoch()).append(':').append(each.afterSeq()).append(' '));
        shards.forEach((each) -> text.append("\nshard.").append(each.shardId).append('=').append(each.venueId)
            .append(' ').append(each.epoch).append(' ').append(each.firstSlot).append(' ').append(each.isJoining)
            .append(' ').append(each.members));

        return text.append('\n').toString();
    }

    /** @throws IllegalArgumentException where it is not what {@link #text()} writes. */
    public static ShardMap parse(final String text)
    {
        try
        {
            final Properties keys = new Properties();
            keys.load(new StringReader(text));
            Epochs merged = new Epochs(Long.parseLong(keys.getProperty("venueId")), List.of());
            for (final String restore : keys.getProperty("restores", "").split(" "))
            {
                final String[] parts = restore.split(":");
                merged = restore.isEmpty() ? merged : merged.then(Integer.parseInt(parts[0]), Long.parseLong(parts[1]));
            }
            final List<Shard> shards = new ArrayList<>();
            while (shards.size() < SHARDS_MAX && keys.containsKey("shard." + shards.size()))
            {
                final String[] parts = keys.getProperty("shard." + shards.size()).split(" ", -1);
                shards.add(new Shard(shards.size(), Long.parseLong(parts[0]), Integer.parseInt(parts[1]), parts[4],
                    Integer.parseInt(parts[2]), Boolean.parseBoolean(parts[3])));
            }

            return new ShardMap(Integer.parseInt(keys.getProperty("ownId")), shards, merged);
        }
        catch (final IOException | IndexOutOfBoundsException e)
        {
            throw new IllegalArgumentException("expected a map of shards: " + e.getMessage(), e);
        }
    }
}
