package io.gavel.cluster;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeOrder;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.upgrade.Readiness;
import io.gavel.format.UncheckedIo;
import io.gavel.monitoring.MonitorServer;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Takes a node's process through the {@link NodeState}s. It stops and starts the node within the process, so a change
 * of members needs no help from a supervisor. One thread carries out all changes, and any thread may read.
 */
final class NodeRunner implements NodeHost
{
    private static final long WATCH_MS = 500;
    private static final long UPGRADE_WATCH_MS = 1_000;

    private final NodeContext context;
    private final BiFunction<NodeContext, NodeHost, GavelNode> launcher;
    private final PrintStream out;
    private final NodePages pages;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final ScheduledExecutorService watcher = Executors.newScheduledThreadPool(2, Threads.daemons("seat-watch"));
    private final RegionWatch regions = new RegionWatch();
    private volatile Seat seat;
    private volatile NodeState state = NodeState.WAITING;
    private volatile GavelNode node;
    private volatile VenueCopy copy;
    private volatile Stop stop = new Stop(new VenueCopy.Figures(-1, -1, -1, -1, ""), -1, -1);
    private MonitorServer idlePort;
    private boolean isOver;
    private boolean hasFailed;
    private boolean hasLostHistory;

    /** Where the node was when this process last stopped it. */
    private record Stop(VenueCopy.Figures figures, long executedPosition, long term)
    {
    }

    NodeRunner(
        final NodeContext context, final BiFunction<NodeContext, NodeHost, GavelNode> launcher, final PrintStream out)
    {
        this.context = context;
        this.launcher = launcher;
        this.out = out;
        pages = new NodePages(this, context.nodeKeys(), context.processes());
        seat = Seat.stored(dataDir(), context.members()).orElse(Seat.of(context));
        if (seat.members().hasSameNodes(context.members()))
        {
            // The configuration may have other addresses for ingress.
            seat = new Seat(seat.nodeId(), context.members(), seat.earlier(), seat.standby(), seat.logFloor(),
                seat.heldFor(), seat.changedMs());
        }
        if (!seat.isRetired() &&
            !(seat.members().equals(context.members()) && seat.standby().equals(context.standby())))
        {
            out.println("node " + seat.nodeId() + " has the members " + seat.members() + " and the standby region '" +
                seat.standby() + "', as ./gavel members has set them, and not those of its configuration");
        }
    }

    /** Returns when the process is to end: false where something has failed. */
    boolean run()
    {
        try
        {
            begin();
            VitalThreads.repeat(watcher, this::watch, WATCH_MS, WATCH_MS, TimeUnit.MILLISECONDS);
            VitalThreads.repeat(watcher, this::watchUpgrade, 0, UPGRADE_WATCH_MS, TimeUnit.MILLISECONDS);
            while (!isOver)
            {
                tasks.take().run();
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
        finally
        {
            watcher.shutdownNow();
            CloseHelper.closeAll(idlePort, copy, this::closeNode);
        }
        return !hasFailed;
    }

    /** Any thread: has {@link #run()} return. */
    void end()
    {
        tasks.add(() -> isOver = true);
    }

    private void begin()
    {
        final boolean hasLog = NodeFiles.ofLocked(dataDir()).recordingLog().toFile().length() > 0;
        if (seat.isRetired() || seat.isHeld())
        {
            rest(seat.isRetired() ? NodeState.RETIRED : NodeState.HELD);
        }
        else if (!hasLog && !context.copiesFrom().nodes().isEmpty())
        {
            beginCopy();
        }
        else if (seat.standby().nodes().isEmpty())
        {
            launch();
        }
        else
        {
            final RegionWatch.Findings found = regions.ask(seat, true, 0, 0);
            if (found.successor().isEmpty() && (found.mayStart() || !hasLog))
            {
                launch();
                return;
            }
            rest(NodeState.WAITING);
            onFindings(seat, found);
        }
    }

    private void beginCopy()
    {
        CloseHelper.close(copy);
        copy = ServiceLoader.load(VenueCopy.class).findFirst().orElseThrow();
        UncheckedIo.run(() -> copy.start(context, out));
        rest(NodeState.STANDBY);
    }

    private void rest(final NodeState idle)
    {
        state = idle;
        try
        {
            idlePort = null != idlePort ? idlePort : pages.serve(context.statusAddress());
        }
        catch (final IOException e)
        {
            throw new NodeException("the status port of " + context.node().address() + " cannot be bound: " + e, e);
        }
        out.println("node " + context.node().nodeId() + " " + idle.meaning() +
            (NodeState.RETIRED == idle ? ": the members are " + seat.members() : ""));
    }

    private void launch()
    {
        CloseHelper.closeAll(idlePort, copy);
        idlePort = null;
        copy = null;
        context.set(NodeSetting.MEMBERS, seat.members().toString())
            .set(NodeSetting.NODE_ID, Integer.toString(seat.nodeId())).concludeSettings();
        final GavelNode launched = launcher.apply(context, this);
        node = launched;
        state = NodeState.RUNNING;
        // The code is warm from now on.
        context.set(NodeSetting.WARM_UP, "0ms");
        Threads.daemons("node-termination").newThread(() ->
        {
            launched.awaitTermination();
            tasks.add(() -> isOver |= launched == node);
        }).start();
    }

    private void closeNode()
    {
        final GavelNode running = node;
        if (null != running)
        {
            node = null;
            NodeMain.closeInTime(running, out);
            hasFailed |= null != running.failure();
            hasLostHistory |= LostHistoryException.isCauseOf(running.failure());
        }
    }

    /** Whether the node has ended because the venue lacks what it had executed. */
    boolean hasLostHistory()
    {
        return hasLostHistory;
    }

    private void stopNode()
    {
        final GavelNode running = node;
        if (null != running)
        {
            closeNode();
            final LogEnd end = LogEnd.of(NodeFiles.ofLocked(dataDir()));
            stop = new Stop(new VenueCopy.Figures(end.position(), -1, -1, running.figures().eventSeq(), ""),
                running.figures().serviceLogPosition(), end.term());
        }
    }

    private void watch()
    {
        final Seat asked = seat;
        final GavelNode running = node;
        final VenueCopy copying = copy;
        asked.members().expectHosts();
        asked.standby().expectHosts();
        if (null != copying && null != copying.failure())
        {
            tasks.add(() ->
            {
                throw new NodeException("its copy cannot go on: " + copying.failure().getMessage(), copying.failure());
            });
        }
        else if (!asked.isRetired() && (null != running || NodeState.WAITING == state))
        {
            final RegionWatch.Findings found = regions.ask(asked, !isElected(),
                null == running ? 0 : running.figures().serviceLogPosition(),
                null == running ? 0 : running.figures().eventRecordedPosition());
            if (found.successor().isPresent() || null == running)
            {
                tasks.add(() -> onFindings(asked, found));
            }
        }
    }

    private void watchUpgrade()
    {
        final GavelNode running = node;
        try
        {
            if (null != running)
            {
                running.pollUpgrade(seat);
            }
        }
        catch (final RuntimeException e)
        {
            // The executor would drop this task without a word. The venue trades on, so the node does not end.
            out.println("node " + context.node().nodeId() + " cannot look after the upgrade: " + e);
        }
    }

    /** A node that only copies the venue has no say in the time. */
    Readiness readiness()
    {
        final GavelNode running = node;
        return null != running ? running.readiness() :
            new Readiness(0, NodeBuild.newestBehaviour(), "", NodeState.STANDBY == state);
    }

    private void onFindings(final Seat asked, final RegionWatch.Findings found)
    {
        if (asked == seat && found.successor().isPresent())
        {
            take(seat.next(Seat.RETIRED, found.successor().get(), 0), false);
        }
        else if (asked == seat && NodeState.WAITING == state && found.mayStart())
        {
            launch();
        }
    }

    /** Any thread: has an order carried out. */
    void submit(final NodeOrder order)
    {
        tasks.add(() ->
        {
            out.println("node " + context.node().nodeId() + " is told: " + order.step());
            pages.onDone(carryOut(order));
        });
    }

    /** Returns why it was not done, or an empty text. What fails halfway ends the process, which then starts anew. */
    private String carryOut(final NodeOrder order)
    {
        final boolean isPossible = switch (order.step())
        {
            case SNAPSHOT, RESTART -> NodeState.RUNNING == state;
            case PREPARE, PREPARE_EPOCH, PREPARE_CLOSED -> NodeState.STANDBY == state;
            case HOLD -> NodeState.RUNNING == state || NodeState.WAITING == state;
            case TAKE, TAKE_IN_DOUBT -> mayTake(order.seat());
            case RESUME -> NodeState.HELD == state || NodeState.PREPARED == state || NodeState.WAITING == state;
        };
        if (!isPossible)
        {
            return "it is " + state;
        }
        switch (order.step())
        {
            case SNAPSHOT ->
            {
                return node.requestSnapshot() ? "" : "it does not lead, or is taking a snapshot already";
            }
            case PREPARE, PREPARE_EPOCH, PREPARE_CLOSED ->
            {
                return prepare(order.step());
            }
            case HOLD -> hold(order.seat().heldFor());
            case TAKE, TAKE_IN_DOUBT -> take(order.seat(), NodeOrder.Step.TAKE_IN_DOUBT == order.step());
            case RESUME -> resume();
            default -> restart();
        }
        return "";
    }

    /**
     * A leader stays away until the others have had time to elect one of them. If it were elected again, it would
     * close all sessions, as every leader does that has just started, and clients would need seconds to come back.
     */
    private void restart()
    {
        final boolean hasLed = node.isLeader();
        stopNode();
        Threads.await(() -> TimeUnit.NANOSECONDS.sleep(
            hasLed ? 2 * (context.timeouts().leaderHeartbeatNs() + context.timeouts().electionNs()) : 0));
        launch();
    }

    private boolean mayTake(final Seat next)
    {
        return switch (state)
        {
            case RUNNING, WAITING -> next.isRetired() || seat.fits(next);
            case HELD -> true;
            case PREPARED -> !next.isRetired();
            case RETIRED -> next.isRetired();
            case STANDBY -> false;
        };
    }

    private String prepare(final NodeOrder.Step step)
    {
        try
        {
            if (NodeOrder.Step.PREPARE_CLOSED == step)
            {
                copy.prepareClosed();
            }
            else
            {
                copy.prepare(NodeOrder.Step.PREPARE_EPOCH == step);
            }
            rest(NodeState.PREPARED);
            return "";
        }
        catch (final IOException | RuntimeException e)
        {
            beginCopy();
            return "its copy can't be used: " + e.getMessage();
        }
    }

    private void hold(final Members list)
    {
        store(seat.heldFor(list));
        stopNode();
        rest(NodeState.HELD);
    }

    private void resume()
    {
        if (NodeState.PREPARED == state)
        {
            beginCopy();
            return;
        }
        store(seat.heldFor(Members.NONE));
        launch();
    }

    private void take(final Seat next, final boolean isInDoubt)
    {
        if (NodeState.PREPARED == state)
        {
            UncheckedIo.run(() -> copy.publish(next, isInDoubt));
        }
        store(next);
        if (next.isRetired())
        {
            stopNode();
            rest(NodeState.RETIRED);
        }
        else if (NodeState.HELD == state || NodeState.PREPARED == state)
        {
            launch();
        }
    }

    private void store(final Seat next)
    {
        next.store(dataDir());
        seat = next;
    }

    @Override
    public Seat seat()
    {
        return seat;
    }

    @Override
    public long standbyLagMs()
    {
        return seat.standby().nodes().isEmpty() ? -1 : regions.lagMs();
    }

    @Override
    public Map<String, Function<String, MonitorServer.Page>> pages()
    {
        return pages.pages();
    }

    NodeState state()
    {
        return state;
    }

    Path dataDir()
    {
        return context.dataDir().toPath();
    }

    boolean isElected()
    {
        final GavelNode running = node;
        return null != running && running.isElected();
    }

    /** 0 while the node does not run. */
    long venueTimeNs()
    {
        final GavelNode running = node;
        return null == running ? 0 : running.figures().logClock().timeNs();
    }

    /** The list that the node was last started with. */
    Members startedWith()
    {
        return context.members();
    }

    /** No nodes unless it copies. */
    Members copiesFrom()
    {
        return null == copy ? Members.NONE : context.copiesFrom();
    }

    boolean isStandingBy()
    {
        return NodeState.STANDBY == state && context.copiesFrom().idOf(context.node()) < 0;
    }

    /** 0 while the node does not run. */
    long eventRecordedPosition()
    {
        final GavelNode running = node;
        return null == running ? 0 : running.figures().eventRecordedPosition();
    }

    /** Of the copy, or of the node when it was stopped. */
    VenueCopy.Figures figures()
    {
        final VenueCopy copying = copy;
        return null != copying ? copying.figures() : stop.figures;
    }

    /** The log that the node had executed when this process stopped it; -1 where it has not. */
    long executedPosition()
    {
        return stop.executedPosition;
    }

    long termAtStop()
    {
        return stop.term;
    }
}
