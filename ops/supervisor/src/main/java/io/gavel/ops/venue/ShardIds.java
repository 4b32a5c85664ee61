package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;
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

    /** Whether a cluster has nothing to lose: no asset, no account, and no participant but the first operator. */
    public static boolean isEmpty(final GavelClient cluster) throws InterruptedException
    {
        return VenueOptions.await(cluster.assets()).isEmpty() &&
            VenueOptions.await(cluster.directory().accounts(0)).rows().isEmpty() &&
            VenueOptions.await(cluster.directory().participants(0)).rows().isEmpty();
    }

    /**
     * The id of a cluster that is to become a shard. One with data is refused here, so that it never gets the advice
     * of {@link #sameId} to empty its directories.
     */
    static long ofEmptyCluster(final String members, final GavelClient cluster) throws InterruptedException
    {
        if (!isEmpty(cluster))
        {
            throw notEmpty(members);
        }
        return VenueOptions.await(cluster.epochs()).venueId();
    }

    /** The refusal of a cluster that has data. */
    public static CommandFailure notEmpty(final String members)
    {
        return new CommandFailure("the cluster at " + members + " has participants, accounts or assets of its own: " +
            "only an empty one can become a shard");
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
