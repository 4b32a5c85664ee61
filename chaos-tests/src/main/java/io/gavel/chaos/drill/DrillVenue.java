package io.gavel.chaos.drill;

import io.gavel.chaos.check.VenueCheck;
import io.gavel.chaos.fault.FaultMakers;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Subprocess;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A running venue with its load and its check: what drills are run on, one after the other. Knows which of its
 * processes a drill broke, so that one that ends by itself is told apart.
 */
public final class DrillVenue implements AutoCloseable
{
    static final int NODES = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration END_PATIENCE = Duration.ofSeconds(20);
    private static final long POLL_MS = 20;
    private static final int BROKERS = 3;

    private final LocalVenue venue;
    private final TradingLoad load;
    private final VenueCheck check;
    private final Path directory;
    private final VenueContext context;
    private final FaultMakers faults;
    private final Set<String> drills = new LinkedHashSet<>();
    private final Set<Integer> broken = new HashSet<>();
    private final Set<Integer> paused = new HashSet<>();

    private DrillVenue(
        final VenueContext context,
        final LocalVenue venue,
        final TradingLoad load,
        final VenueCheck check,
        final Path directory,
        final FaultMakers faults)
    {
        this.context = context;
        this.faults = faults;
        this.venue = venue;
        this.load = load;
        this.check = check;
        this.directory = directory;
    }

    /**
     * Starts a venue and its load, which rests.
     *
     * @param commandsPerSecond of all brokers together, at most.
     */
    public static DrillVenue start(
        final VenueContext context, final long seed, final int commandsPerSecond, final boolean isEquipped)
        throws Exception
    {
        final FaultMakers faults = isEquipped ? FaultMakers.equip(context, NODES, seed) : null;
        return start(context, seed, commandsPerSecond, faults, Clients::of);
    }

    static DrillVenue start(
        final VenueContext context,
        final long seed,
        final int commandsPerSecond,
        final FaultMakers faults,
        final Function<LocalVenue, Clients> clients) throws Exception
    {
        final Path directory = Files.createTempDirectory("gavel-drill-");
        LocalVenue venue = null;
        TradingLoad load = null;
        try
        {
            venue = LocalVenue.start(context);
            load = new TradingLoad(venue, BROKERS, Math.max(1, commandsPerSecond / BROKERS), seed, directory,
                clients.apply(venue));
            return new DrillVenue(context, venue, load, new VenueCheck(venue, load, directory), directory, faults);
        }
        catch (final Exception e)
        {
            CloseHelper.closeAll(load, venue, faults);
            IoUtil.delete(directory.toFile(), false);
            throw e;
        }
    }

    public LocalVenue venue()
    {
        return venue;
    }

    public TradingLoad load()
    {
        return load;
    }

    /** Whether there are makers of faults. */
    boolean isEquipped()
    {
        return faults != null;
    }

    FaultMakers faults()
    {
        if (faults == null)
        {
            throw new IllegalStateException("the drill does not say that it needs makers of faults");
        }
        return faults;
    }

    public VenueCheck check()
    {
        return check;
    }

    /** Leaves the venue's directory on disk at the end. */
    void keep()
    {
        context.keep(true);
    }

    boolean isKept()
    {
        return context.isKept();
    }

    public void killNode(final int nodeId) throws InterruptedException
    {
        broken.add(nodeId);
        venue.killNode(nodeId);
        paused.remove(nodeId);
    }

    /** SIGTERM. */
    void endNode(final int nodeId) throws IOException, InterruptedException
    {
        broken.add(nodeId);
        Subprocess.signal("TERM", venue.nodePid(nodeId));
        new Patience(END_PATIENCE, POLL_MS).await(() -> !venue.isNodeAlive(nodeId), () ->
            new IllegalStateException("node " + nodeId + " did not end within " + END_PATIENCE.toSeconds() +
                " s of SIGTERM"));
    }

    /** Starts a node that is dead; false where it runs. */
    public boolean startNode(final int nodeId) throws IOException
    {
        if (venue.isNodeAlive(nodeId))
        {
            return false;
        }
        venue.restartNode(nodeId);
        broken.remove(nodeId);
        return true;
    }

    /** SIGSTOP. After ten seconds of it Aeron ends the process by itself. */
    void pauseNode(final int nodeId) throws IOException, InterruptedException
    {
        paused.add(nodeId);
        venue.setNodePaused(nodeId, true);
    }

    /** SIGCONT. */
    void continueNode(final int nodeId) throws IOException, InterruptedException
    {
        if (paused.remove(nodeId))
        {
            venue.setNodePaused(nodeId, false);
        }
    }

    /** A node that is about to end for what was done to it. */
    void expectEndOf(final int nodeId)
    {
        broken.add(nodeId);
    }

    boolean isBroken(final int nodeId)
    {
        return broken.contains(nodeId);
    }

    /** Sends a process a signal, such as STOP. */
    public static void signal(final String name, final long pid) throws IOException, InterruptedException
    {
        Subprocess.signal(name, pid);
    }

    /** Waits for a leader: that of the newest term, as those nodes say that can answer. */
    public int awaitLeader() throws InterruptedException
    {
        final AtomicReference<NodeStatus> newest = new AtomicReference<>();
        new Patience(PATIENCE, POLL_MS).await(() ->
        {
            for (int nodeId = 0; nodeId < venue.members().nodes().size(); nodeId++)
            {
                status(nodeId).filter(NodeStatus::isLeader).ifPresent(leader -> newest.accumulateAndGet(leader,
                    (a, b) -> a != null && a.leadershipTermId() >= b.leadershipTermId() ? a : b));
            }
            return newest.get() != null;
        }, () ->
            new IllegalStateException("no leader after " + PATIENCE.toSeconds() + " s; " +
                String.join("; ", venue.obituaries())));
        return newest.get().document().path("nodeId").asInt();
    }

    /** What a node says; nothing where it is dead or paused. */
    public Optional<NodeStatus> status(final int nodeId) throws InterruptedException
    {
        return paused.contains(nodeId) || !venue.isNodeAlive(nodeId) ?
            Optional.empty() : NodeStatus.of(venue.members().nodes().get(nodeId));
    }

    /** Nodes and couriers that ended without anybody's doing. Drills bring back what they kill outside shard 0. */
    List<String> unexpectedEnds()
    {
        final List<String> ended = new ArrayList<>();
        for (final LocalVenue shard : venue.shards())
        {
            shard.members().nodes().stream().map(Members.Node::nodeId)
                .filter(id -> !shard.isNodeAlive(id) && (shard != venue || !broken.contains(id)))
                .forEach(id -> ended.add("node " + id));
        }
        venue.couriers().stream().filter(courier -> !courier.isAlive()).forEach(courier -> ended.add("a courier"));
        return ended.stream().map(name -> name + " ended by itself: " + String.join("; ", venue.obituaries())).toList();
    }

    /** Brings back what is dead or paused, and waits until every node has what the leader has. */
    void mend() throws IOException, InterruptedException
    {
        if (faults != null)
        {
            faults.heal();
        }
        for (final Members.Node node : venue.members().nodes())
        {
            continueNode(node.nodeId());
            startNode(node.nodeId());
        }
        if (venue.gatewayPid() >= 0 && !venue.isGatewayAlive())
        {
            venue.restartGateway();
        }
        if (!load.brokerProcess().isAlive())
        {
            load.brokerProcess().start();
        }
        for (final Members.Node node : venue.members().nodes())
        {
            awaitCaughtUp(node.nodeId());
        }
        load.brokerProcess().awaitUp();
    }

    /** Waits until a node answers, which it has to within 90 s. */
    NodeStatus awaitUp(final int nodeId) throws InterruptedException
    {
        return await(nodeId, status -> true, "does not give a status");
    }

    /** Waits until a node has the events that the leader has now, which it has to within 90 s. */
    public void awaitCaughtUp(final int nodeId) throws InterruptedException
    {
        final long[] target = {-1};
        new Patience(PATIENCE, POLL_MS).await(() ->
        {
            target[0] = status(awaitLeader()).map(NodeStatus::eventSeq).orElse(-1L);
            return target[0] >= 0;
        }, () ->
            new IllegalStateException("no leader says at which event it is"));
        await(nodeId, status -> status.eventSeq() >= target[0], "did not reach event " + target[0]);
    }

    private NodeStatus await(final int nodeId, final Predicate<NodeStatus> condition, final String otherwise)
        throws InterruptedException
    {
        final Optional<NodeStatus> last = new Patience(PATIENCE, POLL_MS)
            .poll(() -> status(nodeId), status -> status.filter(condition).isPresent() || !venue.isNodeAlive(nodeId));
        return last.filter(condition).filter(status -> venue.isNodeAlive(nodeId)).orElseThrow(() ->
            new IllegalStateException("node " + nodeId + " " + otherwise + " within " + PATIENCE.toSeconds() + " s: " +
            last.map(status -> status.document().toString()).orElse("no answer") + "; " +
            String.join("; ", venue.obituaries())));
    }

    /**
     * Ends the nodes and executes their logs again. Nothing can be done with the venue afterwards
     * but to close it.
     *
     * @param isAtRest whether the newest check was good: then the log's end is where it was.
     */
    public VenueAudit audit(final boolean isAtRest) throws IOException, InterruptedException
    {
        if (isAtRest)
        {
            check.witness().readFinalHistory();
        }
        VenueAudit audit = LogExecution.run(venue, drills(), isAtRest ? check.eventSeq() : -1);
        for (int id = 1; id < venue.shardCount(); id++)
        {
            audit = audit.withShard(
                id, LogExecution.run(venue.shard(id), drills(), isAtRest ? check.eventSeq(id) : -1));
        }
        return audit.withLost(check.witness().takeLost());
    }

    /** The drills that ran on this venue, in a line. */
    String drills()
    {
        return String.join(", ", drills);
    }

    /** A drill is about to run on this venue. */
    void runs(final String drill)
    {
        drills.add(drill);
        check.witness().start();
    }

    /** Ends everything. */
    @Override
    public void close()
    {
        try
        {
            for (final int nodeId : Set.copyOf(paused))
            {
                continueNode(nodeId);
            }
        }
        catch (final IOException | InterruptedException | IllegalStateException e)
        {
            // Whoever is still paused is killed below.
            System.getLogger(DrillVenue.class.getName()).log(System.Logger.Level.WARNING, "cannot continue a node", e);
        }
        check.close();
        load.close();
        venue.close();
        try (faults)
        {
            if (faults != null && isKept())
            {
                faults.keepData(venue.directory().resolve("data"));
                venue.detach();
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("cannot prepare " + venue.directory() + " for ./gavel up", e);
        }
        IoUtil.delete(directory.toFile(), false);
    }
}
