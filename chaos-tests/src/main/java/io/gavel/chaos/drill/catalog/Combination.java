package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Takes a venue through one {@link FaultPlan}, and demands answers whenever a majority of its nodes works. */
final class Combination
{
    static final Duration SNAPSHOT_INTERVAL = Duration.ofSeconds(3);

    // Less than one sync of a stalled disk, so a venue that waits for that disk gives no prompt answer.
    private static final Duration PROMPT = Duration.ofMillis(2_500);
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    // From a fault that the leader has not yet noticed when its snapshot begins, to one in the midst of the snapshot.
    // A leader misses its followers after 400 ms, and a cut takes some time to make.
    private static final int AIM_MS_MIN = -450;
    private static final int AIM_MS_MAX = 50;
    private static final long POLL_MS = 50;

    private final DrillStage stage;
    private final ProcessWatch watch;
    private final Damage damage = new Damage();
    private final List<String> story = new ArrayList<>();

    private interface Condition
    {
        boolean isMet() throws IOException, InterruptedException;
    }

    Combination(final DrillStage stage, final ProcessWatch watch)
    {
        this.stage = stage;
        this.watch = watch;
    }

    /** Returns when all faults are mended, and all nodes have caught up. */
    void run(final List<FaultStep> plan) throws Exception
    {
        final int epochsBefore = epochs();
        final int leader = stage.awaitLeader();
        final List<Integer> nodeIds =
            IntStream.range(0, stage.nodes()).mapToObj(place -> (leader + place) % stage.nodes()).toList();
        story.add("node " + leader + " leads");
        try
        {
            for (int i = 0; i < plan.size(); i++)
            {
                take(plan.get(i).on(nodeIds), i == plan.size() - 1);
            }
            awaitAllCaughtUp();
            stage.check(epochs() == epochsBefore || damage.explainsEpoch(),
                "an epoch began although a majority of the logs was sure");
            if (leader().filter(status -> status.document().path("closedAfterRestore").asBoolean()).isPresent())
            {
                OperatorCommand.reopen(stage);
            }
        }
        finally
        {
            stage.result(String.join("; ", story));
        }
    }

    private int epochs() throws Exception
    {
        return stage.load().operator().epochs().get(PATIENCE.toSeconds(), TimeUnit.SECONDS).restores().size();
    }

    private void take(final FaultStep step, final boolean isLast) throws IOException, InterruptedException
    {
        // Drawn for each step, so that the system's timing does not change the seed's later choices.
        final int aimMs = stage.random().nextInt(AIM_MS_MIN, AIM_MS_MAX);
        if (step.isAtSnapshot())
        {
            awaitSnapshot(aimMs);
        }
        story.add(step.text());
        if (step.isMend())
        {
            stage.mended(step.text());
        }
        else
        {
            stage.fault(step.text());
        }
        new FaultyVenue(stage).take(step);
        damage.add(step);

        if (isLast)
        {
            stage.recordAnswer(awaitProgress(() -> false));
            return;
        }
        final Condition isExcused = () -> !damage.leavesMajority();
        final Duration first = awaitProgress(isExcused);
        watchUntil(Duration.ofMillis(step.holdMs()), () -> false);
        // The fault may have taken its time to stop the venue.
        final Duration again = awaitProgress(isExcused);
        if (damage.leavesMajority())
        {
            stage.recordAnswer(first.compareTo(again) > 0 ? first : again);
        }
    }

    /** Sleeps until so long after the leader's next snapshot is due. */
    private void awaitSnapshot(final int aimMs) throws InterruptedException
    {
        final long ageMs = leader().map(status -> status.document().path("snapshotAgeMs").asLong()).orElse(0L);
        TimeUnit.MILLISECONDS.sleep(Math.floorMod(aimMs - ageMs, SNAPSHOT_INTERVAL.toMillis()));
    }

    /** Waits until the venue answers promptly, or need not. Gives the time that this took. */
    private Duration awaitProgress(final Condition isExcused) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        final Patience patience = new Patience(PATIENCE, POLL_MS);
        while (!isExcused.isMet() && !answersPromptly())
        {
            if (patience.isOver())
            {
                throw new IllegalStateException("a majority works, but no command was answered promptly for " +
                    PATIENCE.toSeconds() + " s: " + describeNodes());
            }
        }
        return Duration.ofNanos(System.nanoTime() - startNs);
    }

    /** Whether each trader of the client gateway has a new order answered in time, and the brokers get answers too. */
    private boolean answersPromptly() throws IOException, InterruptedException
    {
        final TradingLoad load = stage.load();
        for (final GatewayTrader trader : load.gatewayTraders())
        {
            trader.checkTrading();
        }
        final long answeredBefore = load.answered();
        load.clock().start(System.nanoTime());
        return watchUntil(PROMPT,
            () -> load.clock().allNs(load.brokerCount()).isPresent() && load.answered() > answeredBefore);
    }

    // Only then may the next plan lose a disk.
    private void awaitAllCaughtUp() throws IOException, InterruptedException
    {
        final long eventSeq = stage.status(stage.awaitLeader()).eventSeq();
        for (int node = 0; node < stage.nodes(); node++)
        {
            awaitCaughtUp(node, eventSeq);
        }
    }

    // A blank node takes every snapshot of the log again. So it is given more time for as long as it gets on.
    private void awaitCaughtUp(final int node, final long eventSeq) throws IOException, InterruptedException
    {
        long reached = 0;
        while (!watchUntil(PATIENCE, () -> hasCaughtUp(node, eventSeq)))
        {
            final long before = reached;
            reached = stage.statusNow(node).map(NodeStatus::eventSeq).orElse(0L);
            if (reached <= before || reached >= eventSeq)
            {
                throw new IllegalStateException("all faults are mended, but node " + node + " does not catch up " +
                    "with event " + eventSeq + " and take part: " + describeNodes());
            }
        }
    }

    private boolean hasCaughtUp(final int node, final long eventSeq) throws InterruptedException
    {
        return stage.statusNow(node).filter(status -> status.eventSeq() >= eventSeq && !status.isLogInDoubt())
            .filter(status -> status.isLeader() || "FOLLOWER".equals(status.role())).isPresent();
    }

    /** Keeps watch over the processes until a condition is met: false if the time is over first. */
    private boolean watchUntil(final Duration timeout, final Condition condition)
        throws IOException, InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS);
        while (!patience.isOver())
        {
            watch.look(damage);
            if (condition.isMet())
            {
                return true;
            }
            patience.pause();
        }
        return false;
    }

    private Optional<NodeStatus> leader() throws InterruptedException
    {
        for (int node = 0; node < stage.nodes(); node++)
        {
            final Optional<NodeStatus> status = damage.isUnable(node) ? Optional.empty() : stage.statusNow(node);
            if (status.filter(NodeStatus::isLeader).isPresent())
            {
                return status;
            }
        }
        return Optional.empty();
    }

    private String describeNodes() throws InterruptedException
    {
        final List<String> nodes = new ArrayList<>();
        for (int node = 0; node < stage.nodes(); node++)
        {
            nodes.add("node " + node + stage.statusNow(node).map(status -> " is " + status.role() + " in term " +
                status.leadershipTermId() + " at event " + status.eventSeq()).orElse(" gives no status"));
        }
        return String.join(", ", nodes);
    }
}
