package io.gavel.ops.members;

import io.gavel.cluster.NodeState;
import io.gavel.cluster.config.NodeOrder.Step;
import io.gavel.cluster.config.Seat;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.FreePorts;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows and changes the nodes of a venue. */
@Command(name = "members", description = "Show the venue's nodes, change their number, or replace a host.",
    subcommands = {MembersCommand.ListCommand.class, MembersCommand.SetCommand.class,
        MembersCommand.ReplaceCommand.class, MembersCommand.StandbyCommand.class, MembersCommand.ResumeCommand.class})
public final class MembersCommand extends CommandGroup
{
    private static final List<Integer> NODE_COUNTS = List.of(1, 3, 5, 7);

    /** A change, which begins only when no other is under way. */
    abstract static class ChangeCommand extends MachinesCommand
    {
        /** The present seat, once these nodes are known to run with it. */
        Seat settledSeat()
        {
            final Seat seat = seat();
            for (final NodePage page : NodePage.of(seat.members().nodes()))
            {
                if (NodeState.HELD == page.state() || NodeState.WAITING == page.state() ||
                    NodeState.RUNNING == page.state() && !page.seat().members().hasSameNodes(seat.members()))
                {
                    throw new CommandFailure("an earlier change is unfinished, or " + page.node().address() +
                        " waits for its standby region: run ./gavel members resume first");
                }
            }
            return seat;
        }

        void requireRunning(final List<Members.Node> staying)
        {
            for (final Members.Node node : staying)
            {
                if (NodePage.of(node).filter(page -> NodeState.RUNNING == page.state()).isEmpty())
                {
                    throw new CommandFailure(node.address() + " is to stay, but does not run, or is of an earlier " +
                        "release: start or upgrade it first. Nothing was changed");
                }
            }
        }

        void requireApart(final Members members, final Members standby)
        {
            // A host's folder has one node.
            if (members.nodes().stream().anyMatch(node -> standby.idOf(node) >= 0 ||
                hosts != null &&
                standby.nodes().stream().anyMatch(other -> other.host().equalsIgnoreCase(node.host()))))
            {
                throw output.wrongArgument("a host can't be both among the members, " + members +
                    ", and in the standby region, " + standby);
            }
        }

        /** A node that has been a member keeps its files, and so does not copy. */
        void requireBlank(final List<Members.Node> added)
        {
            for (final NodePage page : NodePage.of(added))
            {
                if (!Nodes.isCopy(page))
                {
                    throw new CommandFailure("the node at " + page.node().address() + " is " + page.state() + ", and " +
                        "not a blank one: stop it and move its data away, or point the name to the new machine. " +
                        "Nothing was changed");
                }
            }
        }

        int conclude(final Members members, final Members standby, final ObjectNode document, final String text)
            throws IOException, InterruptedException
        {
            final boolean hasDroppedTunnels = writeLists(members, standby);
            forgetCopies(members);
            ShardPage.ask(members).filter(map -> map.ownId() > 0).ifPresent(map -> output.progress("this cluster is " +
                "shard " + map.ownId() + ": tell the venue its members by ./gavel shard add " + members));
            output.print(document.put("members", members.toString()).put("standby", standby.toString()), text +
                (hosts == null ? "\nWrite the new list into your configurations, before the old nodes are all gone." :
                hasDroppedTunnels ? "\nLoad each folder's gavel0.conf anew, to shut out hosts that have left." : ""));
            return 0;
        }
    }

    @Command(name = "list",
        description = "List the venue's nodes, including those of its standby region, and show what each is doing.")
    static final class ListCommand extends MachinesCommand
    {
        @Override
        int run() throws InterruptedException
        {
            final Seat seat = Nodes.newestSeat(configuredMembers())
                .or(() -> Nodes.newestSeat(standbyOf(configured))).orElse(new Seat(
                0, configuredMembers(), List.of(), standbyOf(configured), 0, Members.NONE, 0));
            final Table table = new Table("REGION", ">NODE", "ADDRESS", "STATE", ">LOG", "NOTE");
            final ObjectNode document =
                Output.object().put("members", seat.members().toString()).put("standby", seat.standby().toString());
            for (final Members.Node node : Stream.of(seat.members(), seat.standby())
                .flatMap(list -> list.nodes().stream()).toList())
            {
                final Optional<NodeStatus> status = NodeStatus.of(node);
                final String region = seat.members().idOf(node) >= 0 ? "venue" : "standby";
                final String state = status.map(NodeStatus::role).orElse("UNREACHABLE");
                final Long log = status.map(NodeStatus::logPosition).filter(position -> position >= 0).orElse(null);
                final String note =
                    status.flatMap(any -> NodePage.of(node)).map(page -> page.text("problem")).orElse("");
                table.row(region, node.nodeId(), node.address(), state, log, note);
                document.withArrayProperty("nodes").addObject().put("region", region).put("nodeId", node.nodeId())
                    .put("address", node.address()).put("state", state).put("logPosition", log).put("note", note);
            }
            output.print(document, table.toString());
            return 0;
        }
    }

    @Command(name = "set",
        description = "Change which hosts run the venue's nodes. Trading pauses for some seconds while the nodes " +
            "restart, and no order or trade is lost.",
        footer = {"",
            "New hosts first copy the venue's data, while trading goes on. At least one of the present nodes must",
            "stay. If the venue runs on the loopback address, its node 0 stays, and the first host that you name",
            "must be this machine."})
    static final class SetCommand extends ChangeCommand
    {
        @Parameters(paramLabel = "HOST[:PORT]", split = ",", arity = "1", description = "1, 3, 5 or 7 hosts.")
        private List<String> given;

        @Override
        int run() throws IOException, InterruptedException
        {
            if (!NODE_COUNTS.contains(given.size()))
            {
                throw output.wrongArgument(
                    given.size() + " nodes: expected 1, 3, 5 or 7, as a majority of them has to agree");
            }
            Seat seat = settledSeat();
            final HostList list = HostList.parse(given, seat.members(), hosts, output);
            final Members target = list.members();
            requireApart(target, seat.standby());
            Duration stop = Duration.ZERO;
            if (isOnLoopback(seat.members()) && !isOnLoopback(target))
            {
                stop = leaveLoopback(seat, target.nodes().get(0));
                seat = Nodes.newestSeat(new Members(target.nodes().subList(0, 1))).orElseThrow();
            }
            final Members members = seat.members();
            if (!members.hasSameNodes(target))
            {
                final List<Members.Node> staying =
                    members.nodes().stream().filter(node -> target.idOf(node) >= 0).toList();
                output.refuseIf(staying.isEmpty(), "none of " + members + " would stay: move in two steps");
                requireRunning(staying);
                final List<Members.Node> added =
                    target.nodes().stream().filter(node -> members.idOf(node) < 0).toList();
                requireBlank(added);
                list.introduce(added, members, hosts, output);
                stop = stop.plus(new MemberChange(nodes, seat).set(target, target::idOf));
            }
            for (final NodePage page : NodePage.of(target.nodes()))
            {
                if (Nodes.isCopy(page))
                {
                    throw new CommandFailure(page.node().address() + " has no seat yet: run ./gavel members resume");
                }
            }
            Nodes.leader(target);
            return conclude(target, seat.standby(), Output.object().put("stopMs", stop.toMillis()),
                "The members are " + target + "." + (stop.isZero() ? " Nothing had to change." :
                " The venue stood still for " + "%.1f".formatted(stop.toMillis() / 1e3) + " s, and lost nothing."));
        }

        // Other machines can't copy a venue that they can't reach.
        private Duration leaveLoopback(final Seat seat, final Members.Node first)
            throws IOException, InterruptedException
        {
            if (!FreePorts.isLocal(first.host()) || first.host().startsWith("127."))
            {
                throw output.wrongArgument("the venue is on the loopback address, so the first host has to be this " +
                    "machine, by the name under which the others reach it. " + first.host() + " is not");
            }
            requireRunning(seat.members().nodes().subList(0, 1));
            output.progress("moving node 0 to " + first.address());
            final Duration stop =
                new MemberChange(nodes, seat).set(new Members(List.of(first)), node -> node.nodeId() == 0 ? 0 : -1);
            if (hosts != null)
            {
                hosts.leaveLoopback(first.host(), seat.members());
                output.progress("this machine keeps only node 0, and its client gateway now serves the network");
            }
            return stop;
        }

        private static boolean isOnLoopback(final Members members)
        {
            return members.nodes().stream().allMatch(node -> node.host().matches("localhost|127\\.[\\d.]+"));
        }
    }

    @Command(name = "replace",
        description = "Move one of the venue's nodes to another host, while the venue goes on trading.",
        footer = {"",
            "The old host need not be running. Leave out NEW if an empty machine takes over the old host's name or",
            "address. The new host gets the settings in the old host's folder, and the command names each setting",
            "that it could not carry over or that may not suit the new host."})
    static final class ReplaceCommand extends ChangeCommand
    {
        @Parameters(index = "0", paramLabel = "OLD", description = "The host that leaves.")
        private String oldHost;

        @Parameters(index = "1", paramLabel = "NEW", arity = "0..1", description = "The host that comes.")
        private String newHost;

        @Override
        int run() throws IOException, InterruptedException
        {
            final Seat seat = settledSeat();
            final Members members = seat.members();
            final HostList named = HostList.parse(List.of(oldHost), members, hosts, output);
            final int id = members.idOf(named.members().nodes().get(0));
            if (id < 0 || members.nodes().size() == 1)
            {
                throw output.wrongArgument(id < 0 ? oldHost + " is none of the members, " + members :
                    "the venue has no other node to copy from: grow it by ./gavel members set, or restore it");
            }
            final Members.Node old = members.nodes().get(id);
            final List<String> given = new ArrayList<>(List.of(members.toString().split(",")));
            given.set(id, newHost == null ? oldHost : newHost);
            final HostList list = HostList.parse(given, members, hosts, output);
            final Members.Node added = list.members().nodes().get(id);
            requireApart(list.members(), seat.standby());
            requireRunning(members.nodes().stream().filter(node -> !node.equals(old)).toList());
            requireBlank(List.of(added));
            list.introduceSuccessor(added, members, hosts, output);
            new MemberChange(nodes, seat).replace(old, list.members());
            return conclude(list.members(), seat.standby(), Output.object(),
                added.address() + " is node " + id + ", and has caught up. The members are " + list.members() + ".");
        }
    }

    @Command(name = "standby",
        description = "Add, replace or remove the venue's standby region: nodes at another site that copy the venue " +
            "and can take over.")
    static final class StandbyCommand extends ChangeCommand
    {
        @Parameters(paramLabel = "HOST[:PORT]", split = ",", arity = "0..1", description = "1, 3 or 5 hosts.")
        private List<String> given = List.of();

        @Option(names = "--none", description = "The venue has no standby region any more.")
        private boolean isNone;

        @Override
        int run() throws IOException, InterruptedException
        {
            if (isNone != given.isEmpty() || !isNone && !List.of(1, 3, 5).contains(given.size()))
            {
                throw output.wrongArgument("expected 1, 3 or 5 hosts, or --none");
            }
            final Seat seat = settledSeat();
            final Members members = seat.members();
            final HostList list =
                isNone ? new HostList(List.of(), Members.NONE) : HostList.parse(given, members, hosts, output);
            requireApart(members, list.members());
            requireRunning(members.nodes());
            requireBlank(list.members().nodes());
            list.introduce(list.members().nodes(), members, hosts, output);
            // First, so that no region can be promoted of which the nodes don't know.
            nodes.order(members.nodes(), Step.TAKE, node -> seat.withId(node.nodeId()).withStandby(list.members()));
            nodes.awaitCopies(members, list.members().nodes());
            ShardPage.ask(members).filter(ShardMap::isSharded).ifPresent(map -> output.progress("this is about shard " +
                map.ownId() + " alone: each shard has a standby region of its own"));
            return conclude(members, list.members(), Output.object(), isNone ? "The venue has no standby region." :
                "The standby region is " + list.members() + ", and has caught up.");
        }
    }

    @Command(name = "resume",
        description = "Finish an interrupted change of the venue's hosts. If no node has started with the new list " +
            "of hosts yet, the change is undone instead.",
        footer = {"",
            "This command also starts nodes that are waiting to hear from their standby region. Use it for that only",
            "if you know that the standby region has not taken over (by ./gavel promote)."})
    static final class ResumeCommand extends ChangeCommand
    {
        @Override
        int run() throws IOException, InterruptedException
        {
            final Seat seat = seat();
            final MemberChange change = new MemberChange(nodes, seat);
            final boolean wasUnfinished = change.resume();
            final List<NodePage> pages = NodePage.of(seat.members().nodes());
            final List<Members.Node> running =
                pages.stream().filter(page -> NodeState.RUNNING == page.state()).map(NodePage::node).toList();
            nodes.awaitCaughtUp(seat.members(), running);
            if (running.size() == seat.members().nodes().size())
            {
                change.restart(seat.members(), running, NodePage::announcesOldAddress);
            }
            return conclude(seat.members(), seat.standby(), Output.object().put("wasUnfinished", wasUnfinished),
                (!wasUnfinished ? "No change was unfinished." : seat.isHeld() ? "The change was taken back." :
                "All nodes have their seats.") + " The members are " + seat.members() + ", and " + running.size() +
                " of them run.");
        }
    }
}
