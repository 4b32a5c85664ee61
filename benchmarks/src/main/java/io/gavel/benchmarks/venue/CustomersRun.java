package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.Rounds;
import io.gavel.benchmarks.cluster.LiveSizes;
import io.gavel.benchmarks.load.Wires;
import io.gavel.benchmarks.recovery.AnswerProbe;
import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.watch.StateHash;
import io.gavel.venue.Members;

import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjDoubleConsumer;

import static io.gavel.ops.cli.VenueOptions.done;

/** Measures one venue with a number of customers. */
final class CustomersRun
{
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final long POLL_MS = 250;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 5;
    private static final int QUIET_SECONDS = 3;
    private static final String GATEWAY = "client-gateway";

    private final UpVenue venue;
    private final int count;
    private final int requests;
    private final Progress progress;
    private final ObjDoubleConsumer<Figure> figures;
    private int restarts;

    /** What is measured, with its name in JSON and for a person. */
    enum Figure
    {
        FILL("fillSeconds", "adding the customers, s"),
        CATCH_UP("caughtUpSeconds", "until all have caught up, s"),
        IDLE("idleMsPerSecond", "an idle second, processor ms"),
        SIGN_UP("signUpMs", "a sign-up, processor ms"),
        ORDER("orderMs", "an order, processor ms"),
        STATEMENT("statementMs", "a statement, processor ms"),
        PAGE("consolePageMs", "the console's page, processor ms"),
        KILL("killSwitchMs", "a kill switch and its release, processor ms"),
        RESTART("gatewayRestartMs", "a gateway's restart, processor ms"),
        USUAL_WAIT("usualWaitMs", "clients wait anyway, ms"),
        SNAPSHOT_WAIT("snapshotWaitMs", "clients wait at a snapshot, ms"),
        SNAPSHOT_PAUSE("snapshotPauseMs", "a snapshot's pause, ms"),
        TRADED_HEAP("tradedCustomerBytes", "a customer's heap on the day of the trade, bytes"),
        ROLL_WAIT("rollWaitMs", "clients wait at the day's roll, ms"),
        IDLE_HEAP("idleCustomerBytes", "a customer's heap on the next day, bytes");

        final String key;
        final String label;

        Figure(final String key, final String label)
        {
            this.key = key;
            this.label = label;
        }
    }

    private interface Work
    {
        void run() throws IOException, InterruptedException;
    }

    /** Each figure is told as soon as it is known. A round has so many requests. */
    CustomersRun(final UpVenue venue, final int count, final int requests, final Progress progress,
        final ObjDoubleConsumer<Figure> figures)
    {
        this.venue = venue;
        this.count = count;
        this.requests = requests;
        this.progress = progress;
        this.figures = figures;
    }

    void measure() throws IOException, InterruptedException
    {
        try (GavelClient operator = venue.connectOperator(1); Customers customers = new Customers(venue, operator))
        {
            final GavelOperator desk = operator.operator().because("benchmark");
            done(desk.day().stopRoll());
            // A follower if there is one, as measuring the heap stops the node.
            final long nodePid =
                statuses().stream().min(Comparator.comparing(NodeStatus::isLeader)).orElseThrow().pid();
            final long emptyBytes = LiveSizes.heapBytes(nodePid);
            catchUp();
            figures.accept(Figure.FILL, seconds(() -> customers.fill(count, progress)));
            figures.accept(Figure.CATCH_UP, seconds(this::catchUp) + seconds(() -> awaitAudit(customers)));
            measureCosts(new CustomerRequests(venue, customers, count));
            final int grown = count + (WARM_UP_ROUNDS + ROUNDS) * requests;
            customers.checkSold(grown);
            try (AnswerProbe probe = customers.probe())
            {
                pause();
                measureWait(Figure.USUAL_WAIT, probe, CustomersRun::pause);
                measureWait(Figure.SNAPSHOT_WAIT, probe, () -> snapshot(desk));
                figures.accept(Figure.TRADED_HEAP, (LiveSizes.heapBytes(nodePid) - emptyBytes) / (double)grown);
                catchUp();
                pause();
                measureWait(Figure.ROLL_WAIT, probe, () -> roll(desk, customers));
            }
            figures.accept(Figure.IDLE_HEAP, (LiveSizes.heapBytes(nodePid) - emptyBytes) / (double)grown);
            catchUp();
            final StateHash hash = StateHash.ask(operator, venue.members(), BOUND);
            Wires.expect(hash.areEqual(), "one state on all nodes", hash.line());
        }
    }

    /** Waits for as long as the slowest process gets further. */
    private void catchUp() throws InterruptedException
    {
        final VenueParts parts = new VenueParts(venue);
        final long eventSeq = statuses().stream().mapToLong(NodeStatus::eventSeq).max().orElseThrow();
        final Patience patience = new Patience(BOUND, POLL_MS);
        for (long leastSeq = 0; leastSeq < eventSeq; patience.pause())
        {
            parts.look();
            final Map.Entry<String, Long> slowest =
                Collections.min(parts.reached().entrySet(), Map.Entry.comparingByValue());
            if (slowest.getValue() > leastSeq)
            {
                leastSeq = slowest.getValue();
                patience.renew();
            }
            Wires.expect(restarts == venue.deaths().size(), "no process to end by itself", venue.deaths());
            Wires.expect(!patience.isOver(), "all to reach event " + eventSeq, parts.reached());
            progress.onProgress("waiting for " + slowest.getKey(), leastSeq, eventSeq);
        }
    }

    private void awaitAudit(final Customers customers) throws IOException, InterruptedException
    {
        final CustomerRequests asked = new CustomerRequests(venue, customers, count);
        for (final Patience patience = new Patience(BOUND.plusMillis(count), POLL_MS); !asked.isAudited(); )
        {
            Wires.expect(!patience.isOver(), "the console's audit trail to catch up", "it is still behind");
            progress.onProgress("waiting for the audit trail", 0, 1);
            patience.pause();
        }
    }

    private void measureCosts(final CustomerRequests sent) throws IOException, InterruptedException
    {
        final Map<String, Long> pids = venue.pids();
        figures.accept(Figure.IDLE, idleMsPerSecond(pids.values()));
        final Map<Figure, Work> kinds = new EnumMap<>(Map.<Figure, Work>of(Figure.SIGN_UP, sent::signUp,
            Figure.ORDER, sent::order, Figure.STATEMENT, sent::statement, Figure.PAGE, sent::page,
            Figure.KILL, sent::killAndRelease));
        for (final Map.Entry<Figure, Work> kind : kinds.entrySet())
        {
            final double[] ms = new double[WARM_UP_ROUNDS + ROUNDS];
            for (int round = 0; round < ms.length; round++)
            {
                progress.onProgress(kind.getKey().label, round, ms.length);
                ms[round] = processorMs(pids.values(), () -> repeat(kind.getValue())) / requests;
            }
            figures.accept(kind.getKey(), Rounds.median(Arrays.copyOfRange(ms, WARM_UP_ROUNDS, ms.length)));
        }
        catchUp();
        final ProcessHandle gateway = ProcessHandle.of(pids.remove(GATEWAY)).orElseThrow();
        final double othersMs = processorMs(pids.values(), () -> restart(gateway, sent));
        figures.accept(Figure.RESTART, othersMs + ProcessorUse.totalNs(venue.pids().get(GATEWAY)) / 1e6);
    }

    private void repeat(final Work request) throws IOException, InterruptedException
    {
        for (int i = 0; i < requests; i++)
        {
            request.run();
        }
    }

    private void restart(final ProcessHandle gateway, final CustomerRequests sent) throws InterruptedException
    {
        restarts++;
        gateway.destroy();
        waitFor("the client-gateway to serve again", () -> !gateway.isAlive() && sent.isServed());
        // What it loads after its first answer counts too.
        pause();
    }

    private static double idleMsPerSecond(final Collection<Long> pids) throws IOException, InterruptedException
    {
        final double[] ms = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++)
        {
            ms[round] = processorMs(pids, () -> TimeUnit.SECONDS.sleep(1));
        }
        return Rounds.median(ms);
    }

    /** What some processes use during some work, without their compilers. Their idle use is included. */
    private static double processorMs(final Collection<Long> pids, final Work work)
        throws IOException, InterruptedException
    {
        final ProcessorUse before = ProcessorUse.of(pids);
        work.run();
        return ProcessorUse.of(pids).since(before).busyNs().entrySet().stream()
            .filter(part -> ProcessorUse.Part.COMPILERS != part.getKey()).mapToLong(Map.Entry::getValue).sum() / 1e6;
    }

    private static double seconds(final Work work) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        work.run();
        return (System.nanoTime() - startNs) / 1e9;
    }

    private void measureWait(final Figure figure, final AnswerProbe probe, final Work work)
        throws IOException, InterruptedException
    {
        probe.begin();
        work.run();
        figures.accept(figure, probe.longestGapNs() / 1e6);
    }

    private void snapshot(final GavelOperator desk) throws InterruptedException
    {
        final long position = statuses().stream().mapToLong(NodeStatus::commitPosition).max().orElseThrow();
        done(desk.takeSnapshot());
        waitFor("a snapshot on each node",
            () -> statuses().stream().allMatch(node -> node.snapshotLogPosition() > position));
        figures.accept(Figure.SNAPSHOT_PAUSE,
            statuses().stream().mapToLong(node -> node.document().path("snapshotPauseMs").asLong()).max().orElse(0));
    }

    private void roll(final GavelOperator desk, final Customers customers) throws InterruptedException
    {
        final ZoneId zone = DayRoll.DEFAULT.zone();
        done(desk.day().setRoll(new DayRoll(LocalTime.now(zone).plusSeconds(QUIET_SECONDS).withNano(0), zone)));
        waitFor("the day to roll", customers::hasOfferExpired);
        pause();
    }

    private List<NodeStatus> statuses() throws InterruptedException
    {
        final List<NodeStatus> statuses = new ArrayList<>();
        for (final Members.Node node : venue.members().nodes())
        {
            statuses.add(new Patience(BOUND, POLL_MS).poll(() -> NodeStatus.of(node), Optional::isPresent)
                .orElseThrow(() -> new CommandFailure("node " + node.nodeId() + " gives no status")));
        }
        return statuses;
    }

    private void waitFor(final String what, final Patience.Condition condition) throws InterruptedException
    {
        progress.onProgress("waiting for " + what, 0, 1);
        new Patience(BOUND, POLL_MS).await(condition,
            () -> new CommandFailure("expected " + what + " within " + BOUND.toSeconds() + " s"));
    }

    private static void pause() throws InterruptedException
    {
        TimeUnit.SECONDS.sleep(QUIET_SECONDS);
    }
}
