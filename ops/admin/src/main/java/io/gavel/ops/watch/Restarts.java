package io.gavel.ops.watch;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.Supervisor;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * Starts and restarts nodes, and sees that they come back. It restarts one at a time, and only while all others have
 * the leader's log. What is refused, or does not come about, is a {@link CommandFailure}. Any thread may call.
 */
public final class Restarts
{
    private static final long POLL_MS = 200;
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(2);

    private final VenueFile nodes;
    private final Supervisor supervisor;
    private final ReentrantLock restarting = new ReentrantLock();

    public Restarts(final Members members, final Supervisor supervisor)
    {
        nodes = new VenueFile(members.toString(), null, null, Map.of(), null);
        this.supervisor = supervisor;
    }

    /** Why a node must not be restarted now; nothing where the venue can do without it. */
    public static Optional<String> objection(final Sample sample, final int nodeId)
    {
        if (sample.nodes().size() <= sample.quorum())
        {
            return Optional.of("The venue has no node to spare: a restart would stop it.");
        }
        final Verdict verdict = sample.verdict();
        if (verdict.level() == Verdict.Level.CRITICAL)
        {
            return Optional.of(verdict.sentence() + " " + verdict.nextStep());
        }
        return sample.nodes().stream().filter(node -> node.nodeId() != nodeId && !sample.hasCaughtUp(node)).findFirst()
            .map(node -> "Node " + node.nodeId() + (node.isReachable() ? " has not caught up" : " is down") +
                ", and only one node may be away at a time.");
    }

    /** Starts a node, waits until it has caught up or, without a quorum, until it answers, and says which. */
    public String start(final int nodeId) throws IOException, InterruptedException
    {
        final Sample before = look();
        if (before.nodes().get(nodeId).isReachable())
        {
            throw new CommandFailure("Node " + nodeId + " runs already.");
        }
        supervisor.start(before.status().members().nodes().get(nodeId));
        final Sample up = await(RETURN_TIMEOUT, sample -> sample.nodes().get(nodeId).isReachable(),
            "Node " + nodeId + " was started, but does not answer yet: its log says why.");
        return up.nodes().stream().filter(Sample.Node::isReachable).count() < up.quorum() ?
            "Node " + nodeId + " runs, and waits for a quorum: start another node." : awaitReturn(nodeId);
    }

    /** Restarts a node, waits until it has caught up, and says who leads then. */
    public String restart(final int nodeId) throws IOException, InterruptedException
    {
        if (!restarting.tryLock())
        {
            throw new CommandFailure("Another restart is under way: wait until its node has caught up.");
        }
        try
        {
            final Sample before = look();
            final Optional<String> objection = objection(before, nodeId);
            if (objection.isPresent())
            {
                throw new CommandFailure(objection.get());
            }
            // One look can't tell a follower that is stuck from one that was asked a moment before the leader.
            await(CONFIRM_TIMEOUT, sample -> sample.nodes().stream()
                .allMatch(node -> node.nodeId() == nodeId || hasReached(sample, node, before)),
                "Another node is behind the leader, so node " + nodeId + " was left running.");
            final long beganNs = System.nanoTime();
            supervisor.restart(before.status().members().nodes().get(nodeId));
            await(RETURN_TIMEOUT, sample -> sample.nodes().get(nodeId)
                .hasStartedWithin(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs)),
                "Node " + nodeId + " has not come back as a new process yet: its log says why.");
            return awaitReturn(nodeId);
        }
        finally
        {
            restarting.unlock();
        }
    }

    private String awaitReturn(final int nodeId) throws InterruptedException
    {
        final String failure = "Node " + nodeId + " runs, but has not caught up yet. Leave the other nodes running.";
        final Sample joined = await(RETURN_TIMEOUT, sample -> sample.hasJoined(sample.nodes().get(nodeId)), failure);
        final Sample back =
            await(RETURN_TIMEOUT, sample -> hasReached(sample, sample.nodes().get(nodeId), joined), failure);
        return "Node " + nodeId + " is back and has caught up. Node " + back.status().leader().orElseThrow() +
            " leads in term " + back.leader().orElseThrow().leadershipTermId() + ".";
    }

    private static boolean hasReached(final Sample sample, final Sample.Node node, final Sample earlier)
    {
        final NodeStatus leader = earlier.leader().orElseThrow();
        return sample.hasCaughtUp(node) && node.status().commitPosition() >= leader.commitPosition() &&
            node.status().eventSeq() >= leader.eventSeq();
    }

    private Sample await(final Duration timeout, final Predicate<Sample> condition, final String failure)
        throws InterruptedException
    {
        for (final Patience patience = new Patience(timeout, POLL_MS); !patience.isOver(); patience.pause())
        {
            final Sample sample = look();
            if (condition.test(sample))
            {
                return sample;
            }
        }
        throw new CommandFailure(failure);
    }

    private Sample look() throws InterruptedException
    {
        return new VenueWatch(nodes).pollCluster();
    }
}
