package io.gavel.ops.watch;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.venue.Feature;
import io.gavel.venue.Members;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Has every node hash its state at one position of the log, and compares.
 *
 * @param hash     that the leader reported, or the first node that has hashed in the background: 16 hexadecimal digits.
 * @param eventSeq a node that has done the command shows a hash of a later event than this.
 */
public record StateHash(VenueStatus status, String hash, long eventSeq)
{
    private static final long POLL_MS = 50;

    /**
     * Asks for a hash, and waits until the nodes have it.
     *
     * @param timeout for the nodes, after the answer. It does not run while one of them is hashing.
     * @return what they say when all say the same, or when the time is over.
     * @throws CommandFailure where the venue refuses.
     */
    public static StateHash ask(final GavelClient client, final Members members, final Duration timeout)
        throws InterruptedException
    {
        return await(members, AdminReports.accepted(send(client, client.operator().because("compare nodes"))), timeout);
    }

    /** Asks for a hash by a client's desk: in the background, which not every old release has. */
    public static CompletableFuture<AdminReport> send(final GavelClient client, final GavelOperator desk)
    {
        return Feature.mustActivate(client.behaviourVersion()) ? desk.hashState() : desk.hashStateInBackground();
    }

    /**
     * Waits until the nodes have a hash that was asked for.
     *
     * @return what they say when all say the same, or when the time is over.
     */
    public static StateHash await(final Members members, final AdminReport report, final Duration timeout)
        throws InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS);
        return patience.poll(() ->
        {
            final VenueStatus status = VenueStatus.ask(members, null);
            if (status.answers().stream().anyMatch(StateHash::isHashing))
            {
                patience.renew();
            }
            return of(status, report);
        }, StateHash::isSettled);
    }

    // A hash in the background has no event of its own, so the nodes show it with the report's number.
    private static StateHash of(final VenueStatus status, final AdminReport report)
    {
        if (0 != report.resultId())
        {
            return new StateHash(status, String.format("%016x", report.resultId()), report.eventSeq());
        }
        final String first = status.answers().stream().filter(node -> hashedSeq(node) >= report.eventSeq())
            .min(Comparator.comparingLong(StateHash::hashedSeq)).map(NodeStatus::stateHash).orElse("");
        return new StateHash(status, first, report.eventSeq() - 1);
    }

    private static boolean isHashing(final NodeStatus node)
    {
        return node.stateHash().isEmpty() && node.stateHashEventSeq() > 0;
    }

    private static long hashedSeq(final NodeStatus node)
    {
        return isHashing(node) ? -1 : node.stateHashEventSeq();
    }

    // A node shows the hash while it executes the command, and counts the command's events only afterwards.
    private boolean isSettled()
    {
        return areEqual() && status.nodes().stream().flatMap(Optional::stream)
            .allMatch(node -> node.eventSeq() >= hashedSeq(node));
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
        return status.answers().size() * 2 > status.nodes().size() && areAnswersEqual();
    }

    private boolean areAnswersEqual()
    {
        final List<NodeStatus> answers = status.answers();
        return answers.stream().allMatch(node -> isDone(node) &&
            node.stateHash().equals(answers.get(0).stateHash()) &&
            node.stateHashLogPosition() == answers.get(0).stateHashLogPosition());
    }

    // The hash is that of the next event. One that comes later is of a newer command of somebody else.
    private boolean isDone(final NodeStatus node)
    {
        return hashedSeq(node) == eventSeq + 1 ? node.stateHash().equals(hash) :
            hashedSeq(node) > eventSeq;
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
        return text.append(conclusion()).toString();
    }

    /** Whether the nodes agree, and which of them did not answer. */
    public String conclusion()
    {
        if (status.unreachable().isEmpty())
        {
            if (areEqual())
            {
                return "all nodes agree";
            }
            return isAnyDifferent() ? "the nodes do NOT agree" : "not every node has given this hash";
        }
        final String silent = String.join(" and ", status.unreachable()) + " did not answer";
        if (status.answers().size() < 2)
        {
            return silent + ", so there is nothing to compare";
        }
        if (isAnyDifferent())
        {
            return silent + "; the other nodes do NOT agree";
        }
        return silent + (areAnswersEqual() ? "; the other nodes agree" :
            "; not every other node has given this hash yet");
    }

    private boolean isAnyDifferent()
    {
        final List<NodeStatus> nodes =
            status.answers().stream().filter(node -> hashedSeq(node) > eventSeq).toList();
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
                status.nodes().get(i).map(node -> !isDone(node) && hashedSeq(node) <= eventSeq ?
                "has none yet" : node.stateHash().equals(hash) ? "equal" :
                "has '" + node.stateHash() + "'").orElse("does not answer"));
        }
        return text.toString();
    }
}
