package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.load.Load;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Patience;
import io.gavel.ops.watch.StateHash;
import org.HdrHistogram.Histogram;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The exchange's client: some connections, which take turns. */
final class OrderLoad implements Load, AutoCloseable
{
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final LocalVenue venue;
    private final GavelClient operator;
    private final List<OrderLane> lanes = new ArrayList<>();
    // Null while the books are filled.
    private Histogram latencyNs;
    private int next;

    /**
     * Opens the members, connects, and fills the books.
     *
     * @throws CommandFailure where the venue refuses something.
     */
    OrderLoad(final LocalVenue venue, final LoadShape shape, final AnswerTimes times) throws InterruptedException
    {
        this.venue = venue;
        operator = venue.connectOperator();
        try
        {
            final GavelOperator desk = operator.operator().because("benchmark");
            final List<LaneMembers> members = new ArrayList<>();
            for (int i = 0; i < shape.connections(); i++)
            {
                members.add(LaneMembers.open(desk, i));
            }
            members.forEach(each -> lanes.add(new OrderLane(venue, each, shape.isDriven(), times)));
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
    void check() throws InterruptedException
    {
        for (final OrderLane lane : lanes)
        {
            lane.check();
        }
        final StateHash hash = StateHash.ask(operator, venue.members(), BOUND);
        if (!hash.areEqual())
        {
            throw new CommandFailure(hash.line());
        }
        SideRound.awaitOnAllNodes(venue, "openOrders", 0);
    }

    @Override
    public void close()
    {
        lanes.forEach(OrderLane::close);
        operator.close();
    }
}
