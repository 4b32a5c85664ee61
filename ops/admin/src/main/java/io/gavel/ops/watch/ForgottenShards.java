package io.gavel.ops.watch;

import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;

/**
 * The shards that a venue is known to have had, for the day on which shard 0 says that it has none. It was then
 * restored to before its first shard, and the others hold funds of which it knows nothing. For any thread.
 */
public final class ForgottenShards
{
    /** What to do about them. */
    public static final String MEND = "Halt the market, and restore shard 0 from a later backup. " +
        "Keep the directories of all shards.";

    // The members of each by its id.
    private final Map<Integer, String> known = new ConcurrentSkipListMap<>();

    /** Begins with those that the venue's file names. */
    public ForgottenShards(final VenueFile venue)
    {
        venue.shards().forEach((id, shard) -> known.put(id, shard.members()));
    }

    /** Notes the shards of shard 0's map that can no longer be taken back. */
    public void remember(final ShardMap map)
    {
        map.shards().stream().filter((each) -> map.ownId() == 0 && each.shardId() > 0 && !each.isJoining())
            .forEach((each) -> known.put(each.shardId(), each.members()));
    }

    /** Asks them, and gives a finding on each, the worst first. Call it only while shard 0 has no shards. */
    public List<Verdict> find() throws InterruptedException
    {
        final List<Verdict> found = new ArrayList<>();
        for (final FutureTask<Verdict> asked : known.entrySet().stream()
            .map((each) -> Question.begin(() -> look(each.getKey(), each.getValue()))).toList())
        {
            found.add(Question.await(asked));
        }
        found.sort(Comparator.comparing(Verdict::level).reversed());
        return found;
    }

    /** The map of a cluster that says that it is a shard from 1 on. */
    public static Optional<ShardMap> mapOfFurtherShard(final String members)
    {
        return ShardPage.ask(Members.parse(members)).filter((map) -> map.ownId() > 0 && map.ownId() < map.count());
    }

    private static Verdict look(final int shardId, final String members)
    {
        return mapOfFurtherShard(members).isPresent() ?
            new Verdict(Verdict.Level.CRITICAL, "Shard 0 has forgotten shard " + shardId + " and the funds on it.",
            List.of("The cluster at " + members + " is a shard, but shard 0 knows of no shards."), MEND) :
            new Verdict(Verdict.Level.WARNING, "Shard " + shardId + " is no part of the venue.",
            List.of("Shard 0 knows of no shards, and the cluster at " + members + " is empty or does not answer."),
            "If that shard is new, add it. If it has traded, restore shard 0 from a later backup. If it is given " +
            "up, remove gavel.members." + shardId + " from the venue's file.");
    }
}
