package io.gavel.ops.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.cluster.NodeState;
import io.gavel.cluster.config.NodeOrder.Step;
import io.gavel.cluster.config.Seat;
import io.gavel.ops.backup.Witnesses;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Has the standby region take over from a region that is lost. */
@Command(name = "promote", description = "Have the standby region take over. What it has not copied is lost.",
    footer = {"", "It first stops the old region's nodes for good, as far as it reaches them. The others stop when",
        "they reach the new region, and don't start before. Under up, the new region then starts its gateways."})
public final class PromoteCommand extends MachinesCommand
{
    @Option(names = "--yes", description = "Don't ask. Required where there is no terminal.")
    private boolean isConfirmed;

    @Option(names = "--even-if-trading", description = "Go on although the old region has a leader.")
    private boolean ignoresLeader;

    @Option(names = "--gateway", split = ",", paramLabel = "URL",
        description = "Gateways to ask what they have seen (default: those of the folders in --venue).")
    private List<URI> gateways = List.of();

    @Override
    int run() throws IOException, InterruptedException
    {
        Witnesses.check(gateways, output);
        // The old nodes are retired already where an earlier call was interrupted.
        final Seat old = Nodes.newestSeat(configuredMembers()).filter(seat -> !seat.isRetired())
            .orElse(new Seat(0, configuredMembers(), List.of(), standbyOf(configured), 0, Members.NONE, 0));
        final Members standby = old.standby().nodes().isEmpty() ? standbyOf(configured) : old.standby();
        if (standby.nodes().isEmpty() || standby.nodes().stream().anyMatch(node -> old.members().idOf(node) >= 0))
        {
            throw new CommandFailure(old.members() + " has no standby region that is known here, or is the promoted " +
                "one already: give a standby node's --config. To go on from a backup, run ./gavel restore");
        }
        final List<NodePage> pages = NodePage.of(standby.nodes());
        final List<Members.Node> copies = pages.stream()
            .filter(page -> Nodes.isCopy(page) && page.figure("logPosition") > 0).map(NodePage::node).toList();
        check(old, standby, pages, copies);

        final Seat next = old.withStandby(Members.NONE).next(Seat.RETIRED, standby, 0);
        final Witnesses witnesses = new Witnesses();
        final List<Members.Node> unfenced = fence(old.members(), next, witnesses);
        witnesses.ask(gateways.isEmpty() && hosts != null ? hosts.clientGateways() : gateways);

        output.progress("making the nodes of " + standby + " from their copies");
        nodes.order(pages.stream().filter(page -> NodeState.PREPARED == page.state()).map(NodePage::node).toList(),
            Step.RESUME);
        final List<NodePage> prepared = nodes.order(copies, Step.PREPARE_EPOCH);
        final long logEnd = prepared.stream().mapToLong(page -> page.figure("logPosition")).max().orElseThrow();
        final long eventSeq = prepared.stream().mapToLong(page -> page.figure("eventSeq")).max().orElseThrow();
        nodes.order(copies, Step.TAKE, node -> next.withId(node.nodeId()).withLogFloor(logEnd));
        nodes.awaitCaughtUp(standby, copies);
        if (hosts != null)
        {
            // The old region learns of the promotion through the tunnels.
            hosts.setMembers(standby, Members.NONE, false);
        }

        final ObjectNode document = Output.object().put("members", standby.toString()).put("logPosition", logEnd)
            .put("eventSeq", eventSeq).setAll(witnesses.document(eventSeq));
        unfenced.stream().map(Members.Node::address).forEach(document.putArray("unfenced")::add);
        output.print(document, "The venue trades on " + standby + ", in a new epoch that follows event " + eventSeq +
            ".\n" + witnesses.text(eventSeq) + (unfenced.isEmpty() ? "\nAll old nodes are stopped for good." :
            "\nNot reached: " + addresses(unfenced) + ". If they still run, they stop once they reach the new " +
            "region. Until then, keep clients away from them.") + (copies.size() == standby.nodes().size() ? "" :
            "\nNot every new node took part: give the others their places by ./gavel members replace.") +
            "\nRepeat the halts and the changes of access that were lost, and point the venue's name to the new " +
            "hosts.");
        return 0;
    }

    private void check(
        final Seat old, final Members standby, final List<NodePage> pages, final List<Members.Node> copies)
        throws InterruptedException
    {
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
        if (!isConfirmed && !output.caller().isPerson())
        {
            throw output.wrongArgument("a promotion can't be taken back: confirm it by --yes");
        }
        if (!isConfirmed && !"promote".equals(output.caller().ask(old.members() + " will never trade again, and what " +
            standby + " has not copied is lost. Type promote to go on: ")))
        {
            throw new CommandFailure("cancelled, nothing was changed");
        }
    }

    /** Returns the nodes that it could not stop. */
    private List<Members.Node> fence(final Members members, final Seat next, final Witnesses witnesses)
        throws InterruptedException
    {
        final List<Members.Node> unfenced = new ArrayList<>(members.nodes());
        for (final NodePage page : NodePage.of(members.nodes()))
        {
            try
            {
                final NodePage stopped = nodes.order(List.of(page.node()), Step.TAKE, node -> next).get(0);
                unfenced.remove(page.node());
                witnesses.add("the old node " + page.node().address(), stopped.figure("eventSeq"));
                output.progress("stopped " + page.node().address() + " for good");
            }
            catch (final CommandFailure e)
            {
                output.progress("could not stop it: " + e.getMessage());
            }
        }
        return unfenced;
    }

    private static String addresses(final List<Members.Node> all)
    {
        return all.stream().map(Members.Node::address).collect(Collectors.joining(", "));
    }
}
