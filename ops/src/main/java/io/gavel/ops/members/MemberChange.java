package io.gavel.ops.members;

import io.gavel.cluster.NodeState;
import io.gavel.cluster.config.NodeOrder.Step;
import io.gavel.cluster.config.Seat;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Changes the members of a venue that runs. Nothing that it has executed is lost, so no epoch begins. */
record MemberChange(Nodes nodes, Seat seat)
{
    // A gateway reads the events of two nodes, and stands still if it loses both. It replaces one after up to three
    // calls that time out in two seconds each.
    private static final long READERS_SECONDS = 8;

    /**
     * Stops all nodes, and starts those of another list.
     *
     * @param newIds gives each present member its id in that list, or -1.
     * @return for how long no node led.
     */
    Duration set(final Members target, final ToIntFunction<Members.Node> newIds) throws InterruptedException
    {
        final Members members = seat.members();
        final List<Members.Node> staying = filter(members, node -> newIds.applyAsInt(node) >= 0);
        final List<Members.Node> joining = filter(target,
            node -> staying.stream().noneMatch(old -> newIds.applyAsInt(old) == node.nodeId()));
        nodes.awaitCopies(members, joining);
        nodes.awaitCaughtUp(members, staying);
        nodes.takeSnapshot(members, staying);
        nodes.awaitCopies(members, joining);
        nodes.order(joining, Step.PREPARE);

        nodes.tell("stopping the venue");
        final long startNs = System.nanoTime();
        final List<NodePage> held = hold(target, staying);
        final long executed = held.stream().mapToLong(page -> page.figure("executedPosition")).max().orElse(-1);
        if (!mayGoOn(members, staying, held, executed))
        {
            nodes.order(Stream.concat(held.stream().map(NodePage::node), joining.stream()).toList(), Step.RESUME);
            throw new CommandFailure("too few nodes stopped, or none that stays had all that the venue had executed, " +
                "so the venue goes on with its members: see ./gavel status, and give the command again");
        }

        final Seat next = seat.next(Seat.RETIRED, target, Math.max(1, executed));
        // Once one of these has its seat, the change can only be finished.
        final List<Members.Node> first = held.stream().filter(page -> staying.contains(page.node()))
            .sorted(Comparator.comparingLong(page -> -page.figure("logPosition"))).map(NodePage::node).toList();
        nodes.order(first, Step.TAKE, node -> next.withId(newIds.applyAsInt(node)));
        nodes.order(joining, Step.TAKE, node -> next.withId(node.nodeId()));
        nodes.await("a leader among " + target, () -> VenueStatus.askOnly(target).leader().isPresent());
        final Duration stop = Duration.ofNanos(System.nanoTime() - startNs);
        nodes.order(held.stream().map(NodePage::node).filter(node -> !staying.contains(node)).toList(), Step.TAKE,
            node -> next);
        nodes.awaitCaughtUp(target, target.nodes());
        return stop;
    }

    /** Whether the old list can elect nobody any more, and the new one has all that was executed. */
    static boolean mayGoOn(
        final Members members, final List<Members.Node> staying, final List<NodePage> held, final long executed)
    {
        final long term = held.stream().mapToLong(page -> page.figure("term")).max().orElse(-1);
        return held.size() >= members.majority() && held.stream().map(NodePage::node).toList().containsAll(staying) &&
            held.stream().allMatch(page -> page.figure("executedPosition") >= 0) &&
            held.stream().filter(page -> staying.contains(page.node()))
            .anyMatch(page -> page.figure("term") == term && page.figure("logPosition") >= executed);
    }

    // Those that leave go first, so that what is committed from then on is on those that stay. The leader goes last,
    // so that there is no election, and all logs are parts of its log.
    private List<NodePage> hold(final Members target, final List<Members.Node> staying) throws InterruptedException
    {
        final Members members = seat.members();
        final int leaderId = Nodes.leader(members).document().path("nodeId").asInt();
        final List<Members.Node> running =
            NodePage.of(members.nodes()).stream().filter(page -> NodeState.RUNNING == page.state()).map(NodePage::node)
            .toList();
        final List<NodePage> held = new ArrayList<>();
        for (final int turn : List.of(0, 1, 2))
        {
            held.addAll(nodes.order(running.stream()
                .filter(node -> turn == (node.nodeId() == leaderId ? 2 : staying.contains(node) ? 1 : 0)).toList(),
                Step.HOLD, node -> seat.heldFor(target)));
        }
        return held;
    }

    /** Gives one member's id to a node that copies the venue, which trades on. It may have the same address. */
    void replace(final Members.Node old, final Members target) throws InterruptedException
    {
        final Members members = seat.members();
        final Members.Node added = target.nodes().get(old.nodeId());
        final List<Members.Node> others = filter(members, node -> !node.equals(old));
        nodes.awaitCopies(members, List.of(added));
        nodes.awaitCaughtUp(members, others);
        restart(members, others, page -> page.hadUnderAnotherId(added));
        nodes.takeSnapshot(members, others);
        nodes.awaitCopies(members, List.of(added));
        nodes.order(List.of(added), Step.PREPARE);

        final boolean moves = members.idOf(added) < 0;
        final Seat next = seat.next(Seat.RETIRED, target, 0);
        if (moves)
        {
            nodes.order(others, Step.TAKE, node -> next.withId(node.nodeId()));
            if (NodePage.of(old).filter(page -> !Nodes.isCopy(page)).isPresent())
            {
                nodes.order(List.of(old), Step.TAKE, node -> next);
            }
        }
        nodes.tell("starting " + added.address());
        nodes.order(List.of(added), Step.TAKE_IN_DOUBT, node -> (moves ? next : seat).withId(node.nodeId()));
        nodes.awaitCaughtUp(target, target.nodes());
        restart(target, target.nodes(), NodePage::announcesOldAddress);
    }

    /** Restarts those of the running nodes that need it: one at a time, the leader last. */
    void restart(final Members members, final List<Members.Node> running, final Predicate<NodePage> isDue)
        throws InterruptedException
    {
        final List<Members.Node> due = NodePage.of(running).stream().filter(isDue).map(NodePage::node).toList();
        final int leaderId = due.isEmpty() ? -1 : Nodes.leader(members).document().path("nodeId").asInt();
        for (final Members.Node node : due.stream()
            .sorted(Comparator.comparing(each -> each.nodeId() == leaderId)).toList())
        {
            TimeUnit.SECONDS.sleep(READERS_SECONDS);
            nodes.tell("restarting " + node.address());
            nodes.order(List.of(node), Step.RESTART);
            nodes.awaitCaughtUp(members, running);
        }
    }

    /**
     * Finishes a change if a node has taken its seat, and otherwise takes it back. It also starts nodes that wait for
     * their standby region.
     *
     * @return whether there was something to do.
     */
    boolean resume() throws InterruptedException
    {
        final boolean hasFinished = finish();
        final List<NodePage> stopped = NodePage.of(seat.members().nodes()).stream()
            .filter(page -> NodeState.HELD == page.state() || NodeState.WAITING == page.state()).toList();
        stopped.stream().map(NodePage::seat).filter(Seat::isHeld).forEach(this::requireNoneHasBegun);
        nodes.order(stopped.stream().map(NodePage::node).toList(), Step.RESUME);
        return hasFinished || !stopped.isEmpty();
    }

    /** Gives the newest seat to the nodes of its list, and of the list before, that lack it. */
    private boolean finish() throws InterruptedException
    {
        final Members members = seat.members();
        final boolean isLed = VenueStatus.askOnly(members).leader().isPresent();
        final List<NodePage> behind = NodePage.of(Stream.concat(members.nodes().stream(), seat.earlier().stream()
            .skip(Math.max(0, seat.earlier().size() - 1)).flatMap(list -> list.nodes().stream())
            .filter(node -> members.idOf(node) < 0)).toList()).stream().filter(page -> switch (page.state())
            {
                case PREPARED -> members.idOf(page.node()) >= 0;
                case STANDBY -> members.idOf(page.node()) >= 0 && !seat.isHeld();
                case RETIRED -> false;
                default -> page.seat().changedMs() < seat.changedMs();
            }).toList();
        for (final NodePage page : behind)
        {
            final List<Members.Node> node = List.of(page.node());
            final Seat own = seat.heldFor(Members.NONE).withId(members.idOf(page.node()));
            final boolean isCopy = Nodes.isCopy(page);
            if (NodeState.STANDBY == page.state())
            {
                nodes.order(node, Step.PREPARE);
            }
            else if (!isCopy && NodeState.HELD != page.state() && !own.isRetired() && !page.seat().fits(own))
            {
                nodes.order(node, Step.HOLD, any -> own.heldFor(members));
            }
            // Only a node that was prepared for this very change is sure to have promised nothing before.
            final boolean isSure = NodeState.PREPARED == page.state() && !isLed && seat.logFloor() > 0;
            nodes.order(node, isCopy && !isSure ? Step.TAKE_IN_DOUBT : Step.TAKE, any -> own);
        }
        return !behind.isEmpty();
    }

    // The nodes that stay get their seats first. One that leaves the loopback address is not in both lists.
    private void requireNoneHasBegun(final Seat held)
    {
        final List<Members.Node> staying = filter(held.members(), node -> held.heldFor().idOf(node) >= 0);
        for (final Members.Node node : staying.isEmpty() ? held.members().nodes() : staying)
        {
            NodePage.of(node).orElseThrow(() -> new CommandFailure(node.address() + " does not answer, and may have " +
                "begun with the new members: start it, and give this command again"));
        }
    }

    private static List<Members.Node> filter(final Members members, final Predicate<Members.Node> test)
    {
        return members.nodes().stream().filter(test).toList();
    }
}
