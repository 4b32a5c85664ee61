package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.Venues;
import io.gavel.benchmarks.load.Load;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.explain.FlightRecordings;
import io.gavel.ops.explain.Timeline;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A cluster of three nodes with one side in it, started for one round and checked at its end. */
final class SideRound
{
    private static final int NODES = 3;
    private static final Duration BOUND = Duration.ofSeconds(60);
    // Long: where three processes on a busy machine start slowly, that is no reason to throw the rounds before away.
    private static final Duration START_BOUND = Duration.ofSeconds(180);
    private static final long POLL_MS = 10;
    private static final int SLICE_SECONDS = 2;
    private static final int STEADY_SLICES = 5;
    private static final double RISE = 1.05;
    // A tenth of one core.
    private static final long COMPILING_NS_MIN = Duration.ofSeconds(SLICE_SECONDS).toNanos() / 10;

    private final Side side;
    private final LoadShape shape;
    private final String step;
    private final Progress progress;
    private final AnswerTimes times;
    private RoundStats.Cost cost;

    /**
     * A round.
     *
     * @param step its name, for progress and errors.
     */
    SideRound(final Side side, final LoadShape shape, final String step, final Progress progress)
    {
        this.side = side;
        this.shape = shape;
        this.step = step;
        this.progress = progress;
        times = new AnswerTimes(shape.isExplained() ? shape.average() * shape.seconds() : 0);
    }

    /**
     * Starts the nodes, warms them up, measures, checks, and ends them.
     *
     * @throws CommandFailure where the nodes do not start, or an answer or a state is not what it has to be.
     */
    RoundStats measure() throws IOException, InterruptedException
    {
        progress.onProgress(step + ": starting three nodes", 0, 0);
        try (LocalVenue venue = start())
        {
            final long term = newestTerm(venue);
            if (!side.isEcho())
            {
                final FlightRecordings recordings = shape.isExplained() && side == Side.GAVEL ?
                    new FlightRecordings(pids(venue), Duration.ofDays(1)) : null;
                try (OrderLoad load = new OrderLoad(venue, shape, times))
                {
                    final List<StepStats> open = new ArrayList<>();
                    final StepStats closed = run(venue, load, open);
                    final long elections = newestTerm(venue) - term;
                    final long disconnects = load.disconnects();
                    load.check(0);
                    return new RoundStats(open, closed, cost, elections, disconnects,
                        null == recordings ? null : times.explain(new Timeline(recordings.stop())));
                }
            }
            try (EchoLoad load = new EchoLoad(venue))
            {
                final List<StepStats> open = new ArrayList<>();
                final StepStats closed = run(venue, load, open);
                final long elections = newestTerm(venue) - term;
                // Where nothing got lost in an election, every node has executed exactly what was sent.
                if (0 == load.lost())
                {
                    awaitOnAllNodes(venue.members(), "commands", load.sent());
                }
                return new RoundStats(open, closed, cost, elections, 0, null);
            }
        }
        catch (final CommandFailure | IllegalStateException e)
        {
            throw new CommandFailure(step + ": " + e.getMessage(), e);
        }
    }

    // By the file for a recording of each.
    private static Map<Path, Long> pids(final LocalVenue venue)
    {
        final Map<Path, Long> pids = new TreeMap<>();
        pids.put(venue.directory().resolve("client.jfr"), ProcessHandle.current().pid());
        for (int i = 0; i < NODES; i++)
        {
            pids.put(venue.directory().resolve("node" + i + ".jfr"), venue.nodePid(i));
        }
        if (venue.hasClientGateway())
        {
            pids.put(venue.directory().resolve("client-gateway.jfr"), venue.clientGateway().pid());
        }
        return pids;
    }

    private LocalVenue start() throws IOException, InterruptedException
    {
        final VenueContext context = Venues.inPageCache().nodes(NODES).withGateway(false)
            .directoryIn(shape.directory()).startTimeout(START_BOUND);
        shape.nodeProperties().forEach(context::nodeProperty);
        if (side == Side.GAVEL_TLS)
        {
            context.withClientGateway("--tls-self-signed").clientGatewayHeap("1g");
        }
        for (int i = 0; i < NODES; i++)
        {
            if (null != shape.recordings())
            {
                context.node(i).jvmFlag("-XX:StartFlightRecording=settings=profile,filename=" +
                    shape.recordings().resolve(side.text() + "-node" + i + ".jfr"));
            }
            if (side.isEcho())
            {
                context.node(i).mainClass(EchoNode.class.getName())
                    .jvmFlag("-D" + EchoNode.WITH_EVENTS + "=" + (side == Side.ECHO_EVENTS))
                    .jvmFlag("-D" + EchoNode.WITH_BATCHES + "=" + (side == Side.ECHO_BATCHES));
            }
        }
        return LocalVenue.start(context);
    }

    private StepStats run(final LocalVenue venue, final Load load, final List<StepStats> open)
        throws InterruptedException
    {
        warmUp(venue, load);
        final RoundStats.Cost before = cost(venue);
        final StepStats closed = new LoadLoop(load, step + ", closed loop", progress)
            .closed(shape.window(), Duration.ofSeconds(shape.seconds()));
        cost = cost(venue).since(before);
        // The highest rate first: what the JVMs have not compiled yet, they compile then.
        for (int i = shape.rates().size() - 1; i >= 0; i--)
        {
            final int rate = shape.rates().get(i);
            times.noting(rate == shape.average());
            open.add(0, new LoadLoop(load, step + ", " + rate + "/s", progress).open(rate, shape.seconds()));
        }
        return closed;
    }

    private static RoundStats.Cost cost(final LocalVenue venue) throws InterruptedException
    {
        final NodeStatus leader = NodeStatus.of(venue.members().nodes().get(venue.awaitLeader(BOUND)))
            .orElseThrow(() -> new CommandFailure("the leader gives no status"));
        return new RoundStats.Cost(ProcessorUse.of(pids(venue).values()), leader.commitPosition(),
            leader.document().path("eventPosition").asLong());
    }

    // Until the JVMs have compiled what there is to compile. On few cores, the rate stands still long before that.
    private void warmUp(final LocalVenue venue, final Load load)
    {
        double best = 0;
        int slicesSinceBest = 0;
        for (int seconds = 0; seconds < shape.warmUpSeconds() && slicesSinceBest < STEADY_SLICES;
            seconds += SLICE_SECONDS)
        {
            if (seconds % (4 * SLICE_SECONDS) == SLICE_SECONDS)
            {
                // Small batches take other paths than large ones.
                new LoadLoop(load, step + ", warm-up", progress).open(shape.average(), SLICE_SECONDS);
            }
            final ProcessorUse before = ProcessorUse.of(pids(venue).values());
            final double achieved = new LoadLoop(load, step + ", warm-up", progress)
                .closed(shape.window(), Duration.ofSeconds(SLICE_SECONDS)).achieved();
            final boolean isCompiling = ProcessorUse.of(pids(venue).values()).since(before).busyNs()
                .getOrDefault(ProcessorUse.Part.COMPILERS, 0L) >= COMPILING_NS_MIN;
            slicesSinceBest = isCompiling || achieved > best * RISE ? 0 : slicesSinceBest + 1;
            best = Math.max(best, achieved);
        }
    }

    /** Waits until a figure of each node's status has a value. */
    static void awaitOnAllNodes(final Members nodes, final String figure, final long expected)
        throws InterruptedException
    {
        for (final Members.Node node : nodes.nodes())
        {
            final Optional<Long> actual = new Patience(BOUND, POLL_MS).poll(
                () -> NodeStatus.of(node).map(status -> status.document().path(figure).asLong(-1)),
                Optional.of(expected)::equals);
            Wires.expect(Optional.of(expected).equals(actual), "node " + node.nodeId() + " to have " + expected + " " +
                figure, actual.map(String::valueOf).orElse("no answer"));
        }
    }

    private static long newestTerm(final LocalVenue venue) throws InterruptedException
    {
        return VenueStatus.ask(venue.members(), null).highest(NodeStatus::leadershipTermId);
    }
}
