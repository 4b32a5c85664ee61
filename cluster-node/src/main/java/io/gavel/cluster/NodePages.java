package io.gavel.cluster;

import io.gavel.cluster.config.NodeOrder;
import io.gavel.cluster.config.OtherProcesses;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.logon.NodeKeys;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.MonitorServer.Page;
import io.gavel.monitoring.Monitored;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.KnownMembers;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * What a node's status port says of its seat, and how it takes a {@link NodeOrder}. An order may close the port, so it
 * is answered at once, and its end shows as a new ticket. While the node does not run, this is all of the port.
 */
final class NodePages implements Monitored
{
    private final NodeRunner runner;
    private final NodeKeys keys;
    private final OtherProcesses processes;
    // Empty while an order is carried out.
    private final AtomicReference<String> ticket = new AtomicReference<>(ArchiveCredentials.nonce());
    private volatile String failure = "";

    NodePages(final NodeRunner runner, final NodeKeys keys, final OtherProcesses processes)
    {
        this.runner = runner;
        this.processes = processes;
        this.keys = keys;
    }

    Map<String, Function<String, Page>> pages()
    {
        return Map.of(KnownMembers.PATH, (body) -> members(), NodeOrder.PATH, this::take,
            OtherProcesses.PATH, (body) -> Page.json(200, processes.json()));
    }

    /** Serves the port of a node that does not run. */
    MonitorServer serve(final InetSocketAddress address) throws IOException
    {
        return new MonitorServer(address,
            NodeState.STANDBY == runner.state() ? "standby" : "node", this, Map.of("/status", this::status), pages());
    }

    /** The order has ended, with this failure or with an empty text. */
    void onDone(final String why)
    {
        failure = why;
        ticket.set(ArchiveCredentials.nonce());
    }

    private Page take(final String body)
    {
        final String given = ticket.get();
        final Optional<NodeOrder> order = given.isEmpty() ? Optional.empty() : NodeOrder.read(body, keys, given);
        if (order.isEmpty() || !ticket.compareAndSet(given, ""))
        {
            return Page.error(403, "REFUSED", "expected a step that is signed with this node's key and ticket");
        }
        runner.submit(order.get());
        return Page.json(202, "{}");
    }

    private Page members()
    {
        // First, so that whoever sees a new ticket also sees what the order has left.
        final String given = ticket.get();
        final VenueCopy.Figures figures = runner.figures();
        return new Page(200, "text/plain; charset=utf-8", runner.seat().text() + "state=" + runner.state() +
            "\nelected=" + runner.isElected() + "\nlogPosition=" + figures.logPosition() +
            "\neventPosition=" + figures.eventPosition() + "\nsnapshotPosition=" + figures.snapshotPosition() +
            "\neventSeq=" + figures.eventSeq() + "\nexecutedPosition=" + runner.executedPosition() +
            "\nstartedWith=" + runner.startedWith() + "\n" + ClockMark.PAGE_KEY + "=" + runner.venueTimeNs() +
            "\n" + KnownMembers.RECORDED_EVENTS + "=" + runner.eventRecordedPosition() +
            "\nterm=" + runner.termAtStop() + "\nproblem=" + line(figures.problem()) + "\nticket=" + given +
            "\nfailure=" + line(failure) + "\n" + runner.readiness().text());
    }

    private static String line(final String text)
    {
        return text.replaceAll("[\\\\\\r\\n]+", " ");
    }

    private Page status()
    {
        final Seat seat = runner.seat();
        return Page.json(200, NodeStatus.json(seat.nodeId(), seat).put("role", runner.state().toString())
            .put("copiesFrom", runner.copiesFrom().toString()).put("logPosition", runner.figures().logPosition())
            .put("errors", 0).put("pid", ProcessHandle.current().pid()).toString());
    }

    /** Only a copy that follows the venue, and that nobody takes for one of its members. */
    @Override
    public boolean isReady()
    {
        return runner.isStandingBy() && runner.figures().problem().isEmpty();
    }

    @Override
    public void register(final Meters meters)
    {
        meters.disk(NodeFiles.diskOf(runner.dataDir().toFile()));
    }
}
