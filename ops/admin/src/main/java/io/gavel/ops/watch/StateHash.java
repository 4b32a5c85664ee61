package io.gavel.ops.watch;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.NodeStatus;
import io.gavel.ops.venue.Patience;
import io.gavel.venue.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Has every node hash its state at one position of the log, and compares.
 *
 * @param hash     that the leader reported, 16 hexadecimal digits.
 * @param eventSeq of the report: a node that has done the command shows a hash of a later event.
 */
public record StateHash(VenueStatus status, String hash, long eventSeq)
{
    private static final long POLL_MS = 50;

    /**
     * Asks for a hash, and waits until the nodes have it.
     *
     * @param timeout for the nodes, after the answer.
     * @return what they say when all say the same, or when the time is over.
     * @throws CommandFailure where the venue refuses.
     */
    public static StateHash ask(final GavelClient client, final Members members, final Duration timeout)
        throws InterruptedException
    {
        return await(members, AdminReports.accepted(client.operator().because("compare nodes").hashState()), timeout);
    }

    /**
     * Waits until the nodes have a hash that was asked for.
     *
     * @return what they say when all say the same, or when the time is over.
     */
    public static StateHash await(final Members members, final AdminReport report, final Duration timeout)
        throws InterruptedException
    {
        final String hash = String.format("%016x", report.resultId());
        return new Patience(timeout, POLL_MS)
            .poll(() -> new StateHash(VenueStatus.ask(members, null), hash, report.eventSeq()), StateHash::isSettled);
    }

    // A node shows the hash while it executes the command, and counts the command's events only afterwards.
    private boolean isSettled()
    {
        return areEqual() && status.nodes().stream().flatMap(Optional::stream)
            .allMatch(node -> node.eventSeq() >= node.stateHashEventSeq());
    }

    /**
     * Whether every node of the venue gave the same hash for the same log position.
     *
     * @return false where one differs, has not done the command yet, or does not answer.
     */
    public boolean areEqual()
    {
        return status.nodes().stream().allMatch(Optional::isPresent) && isMajorityEqual();
    }

    /**
     * Whether a majority answered, and all that did gave the same hash for the same log position.
     *
     * @return false where one of them differs, or has not done the command yet.
     */
    public boolean isMajorityEqual()
    {
        final List<NodeStatus> answers = status.answers();
        return answers.size() * 2 > status.nodes().size() && answers.stream().allMatch(node -> isDone(node) &&
            node.stateHash().equals(answers.get(0).stateHash()) &&
            node.stateHashLogPosition() == answers.get(0).stateHashLogPosition());
    }

    // The hash is the event right behind the report. One that comes later is of a newer command of somebody else.
    private boolean isDone(final NodeStatus node)
    {
        return node.stateHashEventSeq() == eventSeq + 1 ? node.stateHash().equals(hash) :
            node.stateHashEventSeq() > eventSeq;
    }

    /** A line for each node. */
    public String text()
    {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < status.nodes().size(); i++)
        {
            text.append("node ").append(i).append("  ").append(status.nodes().get(i).map(node ->
                (node.stateHash().isEmpty() ? "no hash yet" : "business hash " + node.businessHash() +
                ", state hash " + node.stateHash() + " at log position " + node.stateHashLogPosition()))
                .orElse("UNREACHABLE")).append('\n');
        }
        return text.append(areEqual() ? "all nodes agree" : isAnyDifferent() ? "the nodes do NOT agree" :
            "not every node has given this hash").toString();
    }

    private boolean isAnyDifferent()
    {
        final List<NodeStatus> nodes =
            status.answers().stream().filter(node -> node.stateHashEventSeq() > eventSeq).toList();
        return !nodes.stream().allMatch(this::isDone) || nodes.stream().anyMatch(node -> nodes.stream().anyMatch(
            other -> other.stateHashLogPosition() == node.stateHashLogPosition() &&
            !other.stateHash().equals(node.stateHash())));
    }

    /** All nodes in one line. */
    public String line()
    {
        final StringBuilder text = new StringBuilder("state hash ").append(hash).append(": ");
        for (int i = 0; i < status.nodes().size(); i++)
        {
            text.append(i == 0 ? "" : ", ").append("node ").append(i).append(' ').append(
                status.nodes().get(i).map(node -> !isDone(node) && node.stateHashEventSeq() <= eventSeq ?
                "has none yet" : node.stateHash().equals(hash) ? "equal" :
                "has '" + node.stateHash() + "'").orElse("does not answer"));
        }
        return text.toString();
    }
}
