package io.gavel.chaos.drill;

import io.gavel.chaos.check.BlankGateway;
import io.gavel.chaos.check.VenueCheck;
import io.gavel.chaos.check.Violations;
import io.gavel.chaos.fault.FaultMakers;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.itch.receiver.ItchBooks;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.RejectReason;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * What a drill acts on in one round: the running venue under load, the seeded random, and the clock that measures from
 * a fault to the first answer of a command that was sent after it.
 */
public final class DrillStage
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration END_PATIENCE = Duration.ofSeconds(30);
    private static final long POLL_MS = 2;

    private final DrillVenue venue;
    private final SplittableRandom random;
    private final Consumer<String> progress;
    private final Timeline timeline = new Timeline();
    private final List<Duration> firstAnswers = new ArrayList<>();
    private final List<Duration> allAnswers = new ArrayList<>();
    private final List<String> failedChecks = new ArrayList<>();
    private VenueCheck.Result checked;

    DrillStage(final DrillVenue venue, final long seed, final Consumer<String> progress)
    {
        this.venue = venue;
        this.random = new SplittableRandom(seed);
        this.progress = progress;
        venue.load().watch(line -> timeline.add(Timeline.Kind.NOTE, line));
    }

    /**
     * The venue's processes. Kill, start and pause nodes by this stage's own methods, which keep count of what was
     * broken on purpose.
     */
    public LocalVenue venue()
    {
        return venue.venue();
    }

    /** The brokers: trading when the round begins. */
    public TradingLoad load()
    {
        return venue.load();
    }

    /**
     * What breaks more than processes.
     *
     * @throws IllegalStateException where the drill did not say that it needs them.
     */
    public FaultMakers faults()
    {
        return venue.faults();
    }

    /** What the round's choices are made by: seeded. */
    public SplittableRandom random()
    {
        return random;
    }

    /** Something is about to be broken: starts the clock. Call right before it is. */
    public void fault(final String what)
    {
        timeline.add(Timeline.Kind.FAULT, what);
        progress.accept(what);
        load().clock().start(System.nanoTime());
    }

    /**
     * What was broken has just been mended, and the venue is to answer from here on: starts the clock anew. Only for
     * faults under which it can't answer.
     */
    public void faultEnds(final String what)
    {
        mended(what);
        load().clock().start(System.nanoTime());
    }

    /**
     * Waits for the first answer of a command that was sent after the clock was started, and records how long it took.
     * The drill's bound holds for it.
     *
     * @throws IllegalStateException where there is none for a minute.
     */
    public Duration awaitNewAnswer() throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(() -> load().clock().allNs(load().brokerCount()).isPresent(), () ->
            new IllegalStateException((load().clock().firstNs().isEmpty() ? "no new command was" :
                "not every broker had a new command") + " answered within " + PATIENCE.toSeconds() +
                " s of the fault"));
        final Duration first = Duration.ofNanos(load().clock().firstNs().orElseThrow());
        firstAnswers.add(first);
        allAnswers.add(Duration.ofNanos(load().clock().allNs(load().brokerCount()).orElseThrow()));
        timeline.add(Timeline.Kind.ANSWER, "first new answer " + DrillReport.seconds(first) + " after, every broker " +
            DrillReport.seconds(allAnswers.get(allAnswers.size() - 1)));
        return first;
    }

    /** Records the longest time without any answer since the clock was started. The drill's bound holds for it. */
    public void recordPause(final String what)
    {
        recordTime(what + ": the longest pause was", Duration.ofNanos(load().clock().longestSilenceNs()));
    }

    /** Records a time that the drill has measured itself. The drill's bound holds for it. */
    public void recordTime(final String what, final Duration time)
    {
        firstAnswers.add(time);
        allAnswers.add(time);
        result(what + " " + DrillReport.seconds(time));
    }

    /** Records how long the drill itself has waited for a new answer. The drill's bound holds for it. */
    public void recordAnswer(final Duration time)
    {
        firstAnswers.add(time);
        allAnswers.add(time);
        timeline.add(Timeline.Kind.ANSWER, "new answers after " + DrillReport.seconds(time));
    }

    /**
     * Waits for more answers, of whatever commands.
     *
     * @throws IllegalStateException where they do not come for a minute.
     */
    public void awaitAnswers(final long more) throws InterruptedException
    {
        final long target = load().answered() + more;
        new Patience(PATIENCE, POLL_MS).await(() -> load().answered() >= target, () ->
            new IllegalStateException("waited for " + more + " answers, " + (target - load().answered()) +
                " did not come within " + PATIENCE.toSeconds() + " s"));
    }

    /** Tells how far the round is. */
    public void progress(final String line)
    {
        timeline.add(Timeline.Kind.NOTE, line);
        progress.accept(line);
    }

    /** Adds a line to the drill's report, which shows those of the last round. */
    public void result(final String line)
    {
        timeline.add(Timeline.Kind.RESULT, line);
    }

    /** Something was mended, without the clock being started anew. */
    public void mended(final String what)
    {
        timeline.add(Timeline.Kind.MEND, what);
        progress.accept(what);
    }

    /**
     * Checks what is this drill's own: where it does not hold, the round has failed.
     *
     * @param sentence that says what was expected and found.
     */
    public void check(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            failedChecks.add(sentence);
            progress("a check has failed: " + sentence);
        }
    }

    /** Checks everything as at a round's end, and lets the load trade on. What is found counts for the round. */
    public void checkVenue(final String when) throws Exception
    {
        restAndCheck();
        progress(when + ": " + checked.violations());
        load().trade();
    }

    /** Shows each ExecutionReport of shard 0 to a check of this drill's own, as the venue's checks read them. */
    public void watchReports(final Consumer<ExecutionReportDecoder> watcher)
    {
        venue.check().watchReports(watcher);
    }

    /** Counts what a check of this drill's own has found. */
    public void count(final Violations found)
    {
        if (checked != null)
        {
            checked.violations().addAll(found);
        }
        else if (!found.isEmpty())
        {
            checked = new VenueCheck.Result(found, 0, 0, 0, 0, 0, "");
        }
    }

    /** Counts where an ITCH receiver's books differ from the engine's at the last {@link #checkVenue}. */
    public void checkOrders(final String receiver, final ItchBooks books)
    {
        venue.check().checkOrders(receiver, books, checked.violations());
    }

    /** How often a shard has refused an order or a change of one for a reason, up to the last {@link #checkVenue}. */
    public long rejections(final int shardId, final RejectReason reason)
    {
        return venue.check().rejections(shardId, reason);
    }

    /** How often a shard has made a debt, up to the last {@link #checkVenue}. */
    public long loans(final int shardId)
    {
        return venue.check().loans(shardId);
    }

    /** As {@link #checkVenue}; and a client gateway without records has to number all reports as the running one. */
    public void checkBlankGateway() throws Exception
    {
        restAndCheck();
        final Map<Integer, Integer> counts = venue.check().gatewayReportCounts();
        final int reports = counts.values().stream().mapToInt(Integer::intValue).sum();
        check(reports > 0, "the client gateway has no reports to compare");
        final Violations found = BlankGateway.compare(venue().clientGateway(), load().operator(), counts);
        count(found);
        result("a blank client gateway against the running one, in " + reports + " reports: " + found);
        load().trade();
    }

    /** As {@link #checkVenue}, but the load stays at rest. */
    public void restAndCheck() throws Exception
    {
        final VenueCheck.Result result = venue.check().check();
        checked = checked == null ? result : checked.followedBy(result);
    }

    /** The sum of the round's checks of the venue; null before the first. */
    VenueCheck.Result checked()
    {
        return checked;
    }

    /** How many nodes the venue has. */
    public int nodes()
    {
        return venue().members().nodes().size();
    }

    /** What a node says of itself. One that is slow to answer is asked again. */
    public NodeStatus status(final int nodeId) throws InterruptedException
    {
        return venue.awaitUp(nodeId);
    }

    /** What a node says of itself; nothing if it is dead or paused, or does not answer within two seconds. */
    public Optional<NodeStatus> statusNow(final int nodeId) throws InterruptedException
    {
        return venue.status(nodeId);
    }

    /** Waits for a leader. */
    public int awaitLeader() throws InterruptedException
    {
        return venue.awaitLeader();
    }

    /** Waits for a leader, and chooses one of the others by chance. */
    public int anyFollower() throws InterruptedException
    {
        return (awaitLeader() + 1 + random.nextInt(nodes() - 1)) % nodes();
    }

    /** The leader, or one of the others by chance. */
    public int node(final boolean isLeader) throws InterruptedException
    {
        return isLeader ? awaitLeader() : anyFollower();
    }

    /** Kills a node (SIGKILL). It stays dead until it is started; at the end of the round at the latest. */
    public void killNode(final int nodeId) throws InterruptedException
    {
        venue.killNode(nodeId);
    }

    /** Whether the drill has ended a node, or {@linkplain #expectEndOf expects its end}, since its last start. */
    public boolean wasKilled(final int nodeId)
    {
        return venue.isBroken(nodeId);
    }

    /** Kills a node as the fault that {@code what} describes, and waits for the first new answer. */
    public void killAndAwaitAnswer(final int nodeId, final String what) throws InterruptedException
    {
        fault(what);
        killNode(nodeId);
        awaitNewAnswer();
    }

    /** Kills all nodes (SIGKILL). */
    public void killAllNodes() throws InterruptedException
    {
        for (int nodeId = 0; nodeId < nodes(); nodeId++)
        {
            killNode(nodeId);
        }
    }

    /** Ends a node as an operator does (SIGTERM), and returns when its process is gone. */
    public void endNode(final int nodeId) throws IOException, InterruptedException
    {
        venue.endNode(nodeId);
    }

    /** Starts a node that is dead, with its data. Returns at once. */
    public void startNode(final int nodeId) throws IOException
    {
        if (venue.startNode(nodeId))
        {
            mended("started node " + nodeId);
        }
    }

    /** Starts all nodes that are dead. Returns at once. */
    public void startAllNodes() throws IOException
    {
        for (int nodeId = 0; nodeId < nodes(); nodeId++)
        {
            startNode(nodeId);
        }
    }

    /** Starts a node that is dead, and waits until it has every event that the leader has then. */
    public void bringBack(final int nodeId) throws IOException, InterruptedException
    {
        startNode(nodeId);
        awaitCaughtUp(nodeId);
    }

    /** Stops a node's process where it stands (SIGSTOP). After ten seconds of it Aeron ends it when it goes on. */
    public void pauseNode(final int nodeId) throws IOException, InterruptedException
    {
        venue.pauseNode(nodeId);
    }

    /** Lets a paused node go on (SIGCONT). */
    public void continueNode(final int nodeId) throws IOException, InterruptedException
    {
        venue.continueNode(nodeId);
    }

    /** Says that a node may end by itself for what was done to it; it is started again at the end of the round. */
    public void expectEndOf(final int nodeId)
    {
        venue.expectEndOf(nodeId);
    }

    /** Waits until a node's process has ended: false where it runs on after that time. */
    public boolean hasEndedWithin(final int nodeId, final Duration timeout) throws InterruptedException
    {
        return new Patience(timeout, POLL_MS).await(() -> !venue().isNodeAlive(nodeId));
    }

    /** Waits until a node that was started gives its status, which is when it begins to take part. */
    public void awaitUp(final int nodeId) throws InterruptedException
    {
        venue.awaitUp(nodeId);
    }

    /** Waits until a node has every event that the leader has now. */
    public void awaitCaughtUp(final int nodeId) throws InterruptedException
    {
        venue.awaitCaughtUp(nodeId);
        timeline.add(Timeline.Kind.NOTE, "node " + nodeId + " has caught up");
    }

    /**
     * Waits until a node that may end by itself has caught up, and starts it where it has ended, as a supervisor would.
     *
     * @param isToEnd whether it is bound to end: then that is waited for, at most 30 seconds.
     */
    public void superviseUntilCaughtUp(final int nodeId, final boolean isToEnd) throws IOException, InterruptedException
    {
        if (hasEndedWithin(nodeId, isToEnd ? END_PATIENCE : Duration.ZERO))
        {
            timeline.add(Timeline.Kind.NOTE, "node " + nodeId + " has ended by itself");
            startNode(nodeId);
        }
        awaitCaughtUp(nodeId);
    }

    /** Sleeps until {@link System#nanoTime()} is there. */
    public void sleepUntil(final long deadlineNs) throws InterruptedException
    {
        TimeUnit.NANOSECONDS.sleep(deadlineNs - System.nanoTime());
    }

    Timeline timeline()
    {
        return timeline;
    }

    List<Duration> firstAnswers()
    {
        return List.copyOf(firstAnswers);
    }

    List<Duration> allAnswers()
    {
        return List.copyOf(allAnswers);
    }

    List<String> failedChecks()
    {
        return List.copyOf(failedChecks);
    }
}
