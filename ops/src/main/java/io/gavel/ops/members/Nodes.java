package io.gavel.ops.members;

import io.gavel.cluster.NodeState;
import io.gavel.cluster.config.NodeOrder;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.logon.NodeKeys;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives nodes the steps of a change, and waits for what follows from them. */
final class Nodes
{
    private static final long POLL_MS = 50;
    private static final int POST_TIMEOUT_MS = 2_000;
    // A node closes its port while it stops or starts, which takes as long as loading its snapshot.
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private final NodeKeys keys;
    private final Duration timeout;
    private final Consumer<String> progress;

    Nodes(final NodeKeys keys, final Duration timeout, final Consumer<String> progress)
    {
        this.keys = keys;
        this.timeout = timeout;
        this.progress = progress;
    }

    void tell(final String line)
    {
        progress.accept(line);
    }

    /** The newest seat that the nodes of a list know of, or those of the lists that follow it. */
    static Optional<Seat> newestSeat(final Members configured)
    {
        Seat newest = null;
        List<Members.Node> asked = configured.nodes();
        while (true)
        {
            final List<Seat> seats =
                NodePage.of(asked).stream().filter(page -> !isCopy(page)).map(NodePage::seat).toList();
            final Seat found = seats.stream().max(Comparator.comparingLong(Seat::changedMs)
                .thenComparing(seat -> !seat.isRetired()).thenComparing(Seat::isHeld)).orElse(newest);
            if (found == null || newest != null && found.changedMs() <= newest.changedMs())
            {
                // A retired node may know a list, but not the standby region that it has since been given.
                return Optional.ofNullable(newest == null || found.isRetired() ? newest : found);
            }
            newest = found;
            asked = Stream.concat(found.members().nodes().stream(), found.heldFor().nodes().stream()).toList();
        }
    }

    static boolean isCopy(final NodePage page)
    {
        return NodeState.STANDBY == page.state() || NodeState.PREPARED == page.state();
    }

    /** Has nodes take a step side by side, and returns their pages once all have. */
    List<NodePage> order(
        final List<Members.Node> nodes, final NodeOrder.Step step, final Function<Members.Node, Seat> seats)
        throws InterruptedException
    {
        final List<String> tickets = new ArrayList<>();
        for (final Members.Node node : nodes)
        {
            tickets.add(post(node, new NodeOrder(step, seats.apply(node))));
        }
        final List<NodePage> pages = new ArrayList<>();
        for (final Members.Node node : nodes)
        {
            final Seat seat = seats.apply(node);
            // A venue's only node may move to another address of its machine.
            final boolean moves = NodeOrder.Step.TAKE == step && !seat.isRetired();
            pages.add(awaitDone(
                moves ? seat.members().nodes().get(seat.nodeId()) : node, step, tickets.get(pages.size())));
        }
        return pages;
    }

    /** The same for a step that needs no seat. */
    List<NodePage> order(final List<Members.Node> nodes, final NodeOrder.Step step) throws InterruptedException
    {
        final Seat any =
            new Seat(0, new Members(List.of(new Members.Node(0, "none", 9000))), List.of(), Members.NONE, 0,
            Members.NONE, 0);
        return order(nodes, step, node -> any);
    }

    private String post(final Members.Node node, final NodeOrder order) throws InterruptedException
    {
        final String ticket = new Patience(Duration.ofSeconds(10), POLL_MS)
            .poll(() -> NodePage.of(node).map(page -> page.text("ticket")).orElse(""), given -> !given.isEmpty());
        if (ticket.isEmpty())
        {
            throw new CommandFailure(node.address() + " does not answer, or is busy with another change");
        }
        try
        {
            final HttpURLConnection http = (HttpURLConnection)URI.create(
                "http://" + node.host() + ":" + node.statusPort() + NodeOrder.PATH).toURL()
                .openConnection(Proxy.NO_PROXY);
            http.setConnectTimeout(POST_TIMEOUT_MS);
            http.setReadTimeout(POST_TIMEOUT_MS);
            http.setDoOutput(true);
            final byte[] body = order.signed(keys, ticket).getBytes(StandardCharsets.UTF_8);
            // Without a fixed length, the JDK would send it again where the node closes its port before it answers.
            http.setFixedLengthStreamingMode(body.length);
            http.setRequestProperty("Connection", "close");
            try (OutputStream out = http.getOutputStream())
            {
                out.write(body);
            }
            if (HttpURLConnection.HTTP_ACCEPTED != http.getResponseCode())
            {
                throw new CommandFailure(node.address() + " refuses the step " + order.step() + ": it has another " +
                    "node key than this command's configuration, or another command is changing it");
            }
        }
        catch (final IOException e)
        {
            if (NodePage.of(node).filter(page -> ticket.equals(page.text("ticket"))).isPresent())
            {
                throw new CommandFailure(node.address() + " did not get the step " + order.step() + ": " + e, e);
            }
        }
        return ticket;
    }

    private NodePage awaitDone(final Members.Node node, final NodeOrder.Step step, final String ticket)
        throws InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS);
        final Patience silence = new Patience(SILENCE, POLL_MS);
        for (; !patience.isOver() && !silence.isOver(); patience.pause())
        {
            final Optional<NodePage> page = NodePage.of(node);
            page.ifPresent(answer -> silence.renew());
            if (page.isPresent() && !List.of("", ticket).contains(page.get().text("ticket")))
            {
                if (!page.get().text("failure").isEmpty())
                {
                    throw new CommandFailure(
                        node.address() + " can't take the step " + step + ": " + page.get().text("failure"));
                }
                return page.get();
            }
        }
        throw new CommandFailure(node.address() + " has not ended the step " + step + ": read its log");
    }

    /** Waits as long as the command allows, and says every half minute what for. */
    void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS * 2);
        final Patience reminder = new Patience(Duration.ofSeconds(30), POLL_MS);
        patience.await(() ->
        {
            if (reminder.isOver())
            {
                tell("still waiting for " + what);
                reminder.renew();
            }
            return condition.isMet();
        }, () -> new CommandFailure("waited " + timeout.toSeconds() + " s in vain for " + what));
    }

    /** The leader's status. */
    static NodeStatus leader(final Members members) throws InterruptedException
    {
        final VenueStatus status = new Patience(Duration.ofSeconds(10), POLL_MS)
            .poll(() -> VenueStatus.askOnly(members), each -> each.leader().isPresent());
        return status.nodes().get(status.leader().orElseThrow(() -> new CommandFailure(
            "no node of " + members + " leads: see ./gavel status"))).orElseThrow();
    }

    /** Waits until these nodes follow the leader, have what it has committed by now, and would vote. */
    void awaitCaughtUp(final Members members, final List<Members.Node> nodes) throws InterruptedException
    {
        await("a leader among " + members, () -> VenueStatus.askOnly(members).leader().isPresent());
        final long committed = leader(members).commitPosition();
        for (final Members.Node node : nodes)
        {
            await(node.address() + " to catch up", () -> NodeStatus.of(node).filter(status ->
                status.role().matches("LEADER|FOLLOWER") && status.commitPosition() >= committed &&
                !status.isLogInDoubt()).isPresent());
        }
    }

    /** Waits until these nodes copy the venue, and have what it has committed by now. */
    void awaitCopies(final Members members, final List<Members.Node> nodes) throws InterruptedException
    {
        for (final Members.Node node : nodes)
        {
            await(node.address() + " to answer, as a node that copies the venue",
                () -> NodePage.of(node).filter(Nodes::isCopy).isPresent());
            if (NodePage.of(node).filter(page -> NodeState.PREPARED == page.state()).isPresent())
            {
                order(List.of(node), NodeOrder.Step.RESUME);
            }
            final NodeStatus leader = leader(members);
            await(node.address() + " to copy the venue", () -> NodePage.of(node).filter(page ->
                page.figure("logPosition") >= leader.commitPosition() &&
                page.figure("eventPosition") >= leader.document().path("eventRecordedPosition").asLong() &&
                page.figure("snapshotPosition") >= leader.snapshotLogPosition()).isPresent());
        }
    }

    /** Has the venue take a snapshot, so that these nodes start quickly. */
    void takeSnapshot(final Members members, final List<Members.Node> nodes) throws InterruptedException
    {
        final NodeStatus leader = leader(members);
        final Members.Node leading = members.nodes().get(leader.document().path("nodeId").asInt());
        tell("taking a snapshot");
        order(List.of(leading), NodeOrder.Step.SNAPSHOT);
        for (final Members.Node node : Stream.concat(Stream.of(leading), nodes.stream()).toList())
        {
            await(node.address() + " to take the snapshot", () -> NodeStatus.of(node)
                .filter(status -> status.snapshotLogPosition() > leader.commitPosition()).isPresent());
        }
    }
}
