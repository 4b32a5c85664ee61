package io.gavel.venue;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the map of shards from the status ports of a cluster's nodes. It needs no logon, and no leader. */
public final class ShardPage
{
    /** The page of a node's status port that has {@link ShardMap#text()}. It may be 50 ms behind the log. */
    public static final String PATH = "/shards";

    /** The page's key that is true while the node is part of a cluster with a leader. Another may have an old map. */
    public static final String ELECTED = "elected";

    private static final int PAGE_BYTES_MAX = 64 * 1024;

    private record Answer(ShardMap map, boolean isCurrent)
    {
    }

    private ShardPage()
    {
    }

    /**
     * Asks the nodes in turn, and waits a second or two for each.
     *
     * @return the map of the first node that has a leader: one that is not {@link ShardMap#isSharded()} says that the
     * venue has no shards. Without a leader, the map with the most shards. Nothing where no node knows.
     */
    public static Optional<ShardMap> ask(final Members members)
    {
        final List<ShardMap> older = new ArrayList<>();
        for (final Members.Node node : members.nodes())
        {
            final Optional<Answer> answer = ask(node);
            if (answer.filter(Answer::isCurrent).isPresent())
            {
                return answer.map(Answer::map);
            }
            // A node that replays its log may not have come to the first shard yet.
            answer.map(Answer::map).filter(ShardMap::isSharded).ifPresent(older::add);
        }
        return older.stream().max(Comparator.comparingInt(ShardMap::count));
    }

    /** Whether a node says that it is part of a cluster with a leader, and has caught up. Waits a second or two. */
    public static boolean isCurrent(final Members.Node node)
    {
        return ask(node).filter(Answer::isCurrent).isPresent();
    }

    private static Optional<Answer> ask(final Members.Node node)
    {
        try (InputStream body = KnownMembers.open(node, PATH))
        {
            final String text = new String(body.readNBytes(PAGE_BYTES_MAX), StandardCharsets.UTF_8);
            return Optional.of(new Answer(ShardMap.parse(text), text.contains("\n" + ELECTED + "=true\n")));
        }
        catch (final FileNotFoundException noPage)
        {
            return isReady(node) ? Optional.of(new Answer(ShardMap.NONE, true)) : Optional.empty();
        }
        catch (final IOException | URISyntaxException | IllegalArgumentException noAnswer)
        {
            return Optional.empty();
        }
    }

    // A leader or follower without the page is of a release without shards. A standby has no such page either.
    private static boolean isReady(final Members.Node node)
    {
        try
        {
            KnownMembers.open(node, "/health").close();
            return true;
        }
        catch (final IOException | URISyntaxException notReady)
        {
            return false;
        }
    }
}
