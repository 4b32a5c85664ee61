package io.gavel.ops.members;

import io.gavel.cluster.NodeState;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeOrder.Step;
import io.gavel.cluster.config.Seat;
import io.gavel.ops.backup.Witnesses;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Feature;
import io.gavel.venue.Members;
import tools.jackson.databind.node.ObjectNode;
import java.net.URI;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Has the standby nodes of one cluster take over. */
final class Promotion
{
    final Seat old;
    final Members standby;
    private final Nodes nodes;
    private final List<NodePage> pages;
    private final List<Members.Node> copies;
    final Witnesses witnesses = new Witnesses();
    private final List<Members.Node> unfenced = new ArrayList<>();
    private long logEnd;
    private long eventSeq;

    /** Asks the nodes of both regions, and changes nothing. */
    Promotion(final NodeContext configured, final Nodes nodes)
    {
        this.nodes = nodes;
        final Members members = MachinesCommand.membersOf(configured);
        final Members named = MachinesCommand.standbyOf(configured);
        // The old nodes are retired already where an earlier call was interrupted.
        old = Nodes.newestSeat(members).filter(seat -> !seat.isRetired())
            .orElse(new Seat(0, members, List.of(), named, 0, Members.NONE, 0));
        standby = old.standby().nodes().isEmpty() ? named : old.standby();
        pages = NodePage.of(standby.nodes());
        copies = pages.stream().filter(page -> Nodes.isCopy(page) && page.figure("logPosition") > 0).map(NodePage::node)
            .toList();
    }

    /** Whether an earlier call had done it. */
    boolean isOver() throws InterruptedException
    {
        return copies.isEmpty() && VenueStatus.askOnly(standby).leader().isPresent();
    }

    /** Fails where it must not begin. */
    void check(final boolean ignoresLeader) throws InterruptedException
    {
        if (standby.nodes().isEmpty() || standby.nodes().stream().anyMatch(node -> old.members().idOf(node) >= 0))
        {
            throw new CommandFailure(old.members() + " has no standby region that is known here, or is the promoted " +
                "one already: give a standby node's --config. To go on from a backup, run ./gavel restore");
        }
        if (pages.stream().anyMatch(page -> !Nodes.isCopy(page)))
        {
            throw new CommandFailure(standby + " has been promoted already: run ./gavel members resume");
        }
        if (copies.size() < standby.majority())
        {
            throw new CommandFailure(copies.size() + " of the nodes of " + standby + " answer with a copy, expected " +
                standby.majority() + ": see ./gavel members list. Nothing was changed");
        }
        if (!ignoresLeader && VenueStatus.askOnly(old.members()).leader().isPresent())
        {
            throw new CommandFailure(old.members() + " has a leader, and trades. To leave it all the same, halt the " +
                "market and give --even-if-trading. Nothing was changed");
        }
    }

    /** The new nodes would find this out too, but only after the old ones have stopped for good. */
    void checkClosable() throws InterruptedException
    {
        if (VenueStatus.askOnly(old.members()).answers().stream()
            .anyMatch(node -> node.isLeader() && Feature.mustActivate(node.behaviourVersion())))
        {
            throw new CommandFailure("the venue can come back closed only once its upgrade is activated. Halt the " +
                "market, and give --open. Nothing was changed");
        }
    }

    /** Stops the old nodes, asks the gateways what they have seen, and starts the new nodes, unless that is over. */
    void run(final List<URI> gateways, final boolean closes) throws InterruptedException
    {
        if (copies.isEmpty())
        {
            return;
        }
        final Seat next = old.withStandby(Members.NONE).next(Seat.RETIRED, standby, 0);
        fence(next);
        witnesses.ask(gateways);

        nodes.tell("making the nodes of " + standby + " from their copies");
        nodes.order(pages.stream().filter(page -> NodeState.PREPARED == page.state()).map(NodePage::node).toList(),
            Step.RESUME);
        final List<NodePage> prepared = nodes.order(copies, closes ? Step.PREPARE_CLOSED : Step.PREPARE_EPOCH);
        logEnd = prepared.stream().mapToLong(page -> page.figure("logPosition")).max().orElseThrow();
        eventSeq = prepared.stream().mapToLong(page -> page.figure("eventSeq")).max().orElseThrow();
        nodes.order(copies, Step.TAKE, node -> next.withId(node.nodeId()).withLogFloor(logEnd));
        nodes.awaitCaughtUp(standby, copies);
    }

    private void fence(final Seat next) throws InterruptedException
    {
        unfenced.addAll(old.members().nodes());
        for (final NodePage page : NodePage.of(old.members().nodes()))
        {
            try
            {
                final NodePage stopped = nodes.order(List.of(page.node()), Step.TAKE, node -> next).get(0);
                unfenced.remove(page.node());
                witnesses.add("the old node " + page.node().address(), stopped.figure("eventSeq"));
                nodes.tell("stopped " + page.node().address() + " for good");
            }
            catch (final CommandFailure e)
            {
                nodes.tell("could not stop it: " + e.getMessage());
            }
        }
    }

    ObjectNode document()
    {
        final ObjectNode document = Output.object().put("members", standby.toString());
        if (!copies.isEmpty())
        {
            document.put("logPosition", logEnd).put("eventSeq", eventSeq).setAll(witnesses.document(eventSeq));
            unfenced.stream().map(Members.Node::address).forEach(document.putArray("unfenced")::add);
        }
        return document;
    }

    /** What came of it, after a beginning such as "The venue trades". */
    String text(final String beginning)
    {
        if (copies.isEmpty())
        {
            return beginning + " on " + standby + " since an earlier promotion.";
        }
        return beginning + " on " + standby + ", in a new epoch that follows event " + eventSeq + ".\n" +
            witnesses.text(eventSeq) + (unfenced.isEmpty() ? "\nAll old nodes are stopped for good." :
            "\nNot reached: " + unfenced.stream().map(Members.Node::address).collect(Collectors.joining(", ")) +
            ". If they still run, they stop once they reach the new region. Until then, keep clients away from them.") +
            (copies.size() == standby.nodes().size() ? "" :
            "\nNot every new node took part: give the others their places by ./gavel members replace.");
    }
}
