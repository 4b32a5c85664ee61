package io.gavel.ops.venue;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Keeps the ids of a venue's clusters apart. A cluster's id is the millisecond in which it elected its first leader.
 * Two new clusters that start together can therefore get the same id, and the venue would take them for one.
 */
public final class ShardIds
{
    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(30);

    private ShardIds()
    {
    }

    /**
     * Starts the nodes of a machine. Clusters that have run before start at once. A new one starts when the new one
     * before it has a leader. That wait has a limit, so that a cluster which can't elect one holds up no other.
     */
    static void startNodes(final List<FolderVenue> clusters) throws IOException, InterruptedException
    {
        final List<FolderVenue> blank = clusters.stream().filter(FolderVenue::isBlank).toList();
        for (final FolderVenue cluster : clusters)
        {
            if (!blank.contains(cluster))
            {
                cluster.startNodes();
            }
        }
        for (int i = 0; i < blank.size(); i++)
        {
            if (i > 0)
            {
                blank.get(i - 1).awaitFirstLeader(LEADER_PATIENCE);
            }
            blank.get(i).startNodes();
        }
    }

    /**
     * Refuses a new cluster whose id a shard has already.
     *
     * @param firstId the id of shard 0, which the map of a venue without shards lacks.
     */
    static void requireUnused(final String members, final long venueId, final long firstId, final ShardMap map)
    {
        if (venueId == firstId)
        {
            throw sameId(members, 0);
        }
        for (final ShardMap.Shard shard : map.shards())
        {
            if (shard.venueId() == venueId)
            {
                throw sameId(members, shard.shardId());
            }
        }
    }

    /** The refusal of an empty cluster that has the id of a shard. */
    public static CommandFailure sameId(final String members, final int shardId)
    {
        return new CommandFailure("the empty cluster at " + members + " has the same id as shard " + shardId +
            ", because both elected their first leader in the same millisecond. Stop the empty cluster, empty its " +
            "nodes' data directories, and start it again");
    }
}
