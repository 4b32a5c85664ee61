package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.load.Load;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.watch.StateHash;
import io.gavel.venue.Members;
import org.HdrHistogram.Histogram;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The exchange's client: some connections, which take turns. */
public final class OrderLoad implements Load, AutoCloseable
{
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Members nodes;
    private final List<String> symbols = new ArrayList<>();
    private final GavelClient operator;
    private final List<OrderLane> lanes = new ArrayList<>();
    // Null while the books are filled.
    private Histogram latencyNs;
    private int next;

    /**
     * Opens the members, connects, and fills the books. It goes over TLS if the venue has a client gateway.
     *
     * @throws CommandFailure where the venue refuses something.
     */
    OrderLoad(final LocalVenue venue, final LoadShape shape, final AnswerTimes times) throws InterruptedException
    {
        this(venue.members(), venue.connectOperator(), shape.connections(), shape.isDriven(), times, () ->
            venue.hasClientGateway() ? new GavelClient.Context().members(venue.clientGateway().sdkAddress())
                .trust(venue.clientGateway().certificate()) :
                new GavelClient.Context().members(venue.members().toString()));
    }

    /** The same at any venue's nodes. The calling thread drives the connections, and it closes the operator's. */
    public OrderLoad(final Members nodes, final GavelClient operator, final int connections) throws InterruptedException
    {
        this(nodes, operator, connections, true, new AnswerTimes(0),
            () -> new GavelClient.Context().members(nodes.toString()));
    }

    private OrderLoad(final Members nodes, final GavelClient operator, final int connections, final boolean isDriven,
        final AnswerTimes times, final Supplier<GavelClient.Context> contexts) throws InterruptedException
    {
        this.nodes = nodes;
        this.operator = operator;
        try
        {
            final GavelOperator desk = operator.operator().because("benchmark");
            final List<LaneMembers> members = new ArrayList<>();
            for (int i = 0; i < connections; i++)
            {
                members.add(LaneMembers.open(desk, i));
            }
            members.forEach(each -> symbols.add(each.symbol()));
            members.forEach(each -> lanes.add(new OrderLane(contexts.get(), each, isDriven, times)));
            fill();
            lanes.forEach(OrderLane::onFilled);
        }
        catch (final InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private void fill() throws InterruptedException
    {
        for (int i = 0; i < MixedFlow.DEPTH; i++)
        {
            for (final OrderLane lane : lanes)
            {
                while (!lane.sendDeep())
                {
                    lane.poll(null);
                }
            }
        }
        new Patience(BOUND, 0).await(() -> 0 == poll() && 0 == unanswered(),
            () -> new CommandFailure(unanswered() + " orders have no answer for " + BOUND.toSeconds() + " s"));
    }

    @Override
    public boolean send(final long dueNs)
    {
        if (!lanes.get(next).send(dueNs))
        {
            return false;
        }
        next = next + 1 < lanes.size() ? next + 1 : 0;
        return true;
    }

    @Override
    public void begin(final Histogram latencies, final long chainedNs)
    {
        latencyNs = latencies;
    }

    @Override
    public int poll()
    {
        int count = 0;
        for (final OrderLane lane : lanes)
        {
            count += lane.poll(latencyNs);
        }
        return count;
    }

    @Override
    public long unanswered()
    {
        long count = 0;
        for (final OrderLane lane : lanes)
        {
            count += lane.unanswered();
        }
        return count;
    }

    /** What it trades: an instrument for each connection. */
    public List<String> symbols()
    {
        return symbols;
    }

    /** How often a connection was lost: from 0. */
    long disconnects()
    {
        return lanes.stream().mapToLong(OrderLane::disconnects).sum();
    }

    /**
     * Cancels what is open, and checks accounts, books, and that the nodes have one state.
     *
     * @throws CommandFailure where something is not what it has to be.
     */
    public void check(final long openOrdersOfOthers) throws InterruptedException
    {
        for (final OrderLane lane : lanes)
        {
            lane.check();
        }
        final StateHash hash = StateHash.ask(operator, nodes, BOUND);
        if (!hash.areEqual())
        {
            throw new CommandFailure(hash.line());
        }
        SideRound.awaitOnAllNodes(nodes, "openOrders", openOrdersOfOthers);
    }

    @Override
    public void close()
    {
        lanes.forEach(OrderLane::close);
        operator.close();
    }
}
