package io.gavel.cluster.upgrade;

import io.gavel.venue.Members;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;

/**
 * Decides when a venue that follows older rules is ready for those of this release. Each node watches all others, and
 * waits for its own configured time. So one node's setting holds the whole venue. One thread looks, and any may read.
 */
public final class UpgradeWatch
{
    private final int behaviourMax;
    private final Duration wait;
    private final InstantSource clock;
    private final Function<List<Members.Node>, List<Optional<Properties>>> pages;
    // Null while something runs another release.
    private volatile Instant dueAt;
    private volatile String waitsFor = "";

    /** The function asks nodes for their pages of members, and gives the answers in the same order. */
    public UpgradeWatch(final int behaviourMax, final Duration wait, final InstantSource clock,
        final Function<List<Members.Node>, List<Optional<Properties>>> pages)
    {
        this.behaviourMax = behaviourMax;
        this.wait = wait;
        this.clock = clock;
        this.pages = pages;
    }

    /** Whether this node's wait is over. */
    public boolean isDue()
    {
        final Instant at = dueAt;
        return null != at && !clock.instant().isBefore(at);
    }

    /** What the last look has found in the way, for a person; else empty. */
    public String waitsFor()
    {
        return waitsFor;
    }

    /**
     * Asks the nodes, and gives whether this cluster may activate now.
     *
     * @param nodes   all that must be ready: those of every shard, with this one, and those of the standby region.
     * @param earlier those of them that must follow the new rules already.
     */
    public boolean look(final List<Members.Node> nodes, final List<Members.Node> earlier)
    {
        final List<Optional<Readiness>> answers =
            pages.apply(nodes).stream().map((page) -> page.map(Readiness::of)).toList();
        final String obstacle = firstObstacle(nodes, answers);
        if (obstacle.isEmpty() && null == dueAt)
        {
            dueAt = clock.instant().plus(wait);
        }
        // A node that is only silent for a while does not begin a long wait anew.
        if (answers.stream().flatMap(Optional::stream).anyMatch((node) -> !obstacleOf(node).isEmpty()))
        {
            dueAt = null;
        }

        waitsFor = obstacle.isEmpty() ? firstWait(nodes, answers, earlier) : obstacle;
        return waitsFor.isEmpty();
    }

    private String firstObstacle(final List<Members.Node> nodes, final List<Optional<Readiness>> answers)
    {
        for (int i = 0; i < nodes.size(); i++)
        {
            final String obstacle =
                answers.get(i).map(this::obstacleOf).orElse("does not answer, or runs an older release");
            if (!obstacle.isEmpty())
            {
                return name(nodes.get(i)) + " " + obstacle;
            }
        }
        return "";
    }

    private String obstacleOf(final Readiness node)
    {
        return node.behaviourMax() == behaviourMax ? node.obstacle() : "runs another release";
    }

    private String firstWait(
        final List<Members.Node> nodes, final List<Optional<Readiness>> answers, final List<Members.Node> earlier)
    {
        if (!isDue())
        {
            return "gavel.activation.wait ends at " + dueAt.truncatedTo(ChronoUnit.SECONDS);
        }
        for (int i = 0; i < nodes.size(); i++)
        {
            final Readiness node = answers.get(i).orElseThrow();
            if (!node.isDue())
            {
                return name(nodes.get(i)) + " has not waited for its gavel.activation.wait yet";
            }
            if (earlier.contains(nodes.get(i)) && node.behaviour() < behaviourMax)
            {
                return name(nodes.get(i)) + " is of a shard that has to follow the new rules first";
            }
        }
        return "";
    }

    private static String name(final Members.Node node)
    {
        return "the node at " + node.address();
    }
}
