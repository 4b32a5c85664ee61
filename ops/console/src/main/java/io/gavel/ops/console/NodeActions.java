package io.gavel.ops.console;

import io.gavel.http.ApiException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.console.Action.Plan;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.NewSnapshot;
import io.gavel.ops.watch.Restarts;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.StateHash;
import io.gavel.schema.Role;
import io.gavel.venue.Members;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** What an operator does to the nodes, and the guide that puts it in the order of a rolling restart. */
final class NodeActions
{
    private static final Duration NODES_TIMEOUT = Duration.ofSeconds(60);

    private final OverviewView overview;
    private final Console.Settings settings;
    // By the members of a cluster.
    private final Map<Members, Restarts> restarts = new ConcurrentHashMap<>();
    // By shard, during a rolling restart. A node is done when its process is younger, whoever restarted it.
    private final Map<Integer, Long> rollBeganMs = new ConcurrentHashMap<>();

    /** A look at the cluster that a call names. The shard is null in a venue without shards. */
    record Cluster(Sample sample, Integer shard)
    {
        static Cluster of(final Call call, final Sample venue)
        {
            final int id = call.shardId(venue.clusters().size());
            return new Cluster(venue.clusters().get(id), venue.shards().isEmpty() ? null : id);
        }

        int id()
        {
            return shard == null ? 0 : shard;
        }
    }

    NodeActions(final OverviewView overview, final Console.Settings settings)
    {
        this.overview = overview;
        this.settings = settings;
    }

    List<Action> all()
    {
        return List.of(
            action("snapshot", "Take a snapshot", call -> onShards(call, this::snapshot)),
            action("compare-nodes", "Compare the nodes", call -> onShards(call, this::compare)),
            action("start-node", "Start node", this::start),
            action("restart-node", "Restart node", call -> restart(call, false)),
            action("step-down", "Step down", call -> restart(call, true)),
            action("begin-rolling-restart", "Begin a rolling restart", this::beginRoll),
            action("end-rolling-restart", "End the rolling restart", this::endRoll));
    }

    /** What can be done to a node as it is. The shard is null in a venue without shards. */
    static Cell button(final Sample sample, final Integer shard, final Sample.Node node)
    {
        final int nodeId = node.nodeId();
        return !node.isReachable() ?
            Cell.button("Start node " + nodeId + of(shard), "start-node", "node", nodeId, "shard", shard) :
            leads(sample, nodeId) ? Cell.button("Step down", "step-down", "node", nodeId, "shard", shard) :
            Cell.button("Restart node " + nodeId, "restart-node", "node", nodeId, "shard", shard);
    }

    private static String of(final Integer shard)
    {
        return shard == null ? "" : " of shard " + shard;
    }

    /** Shows how far a rolling restart is, with a button for its next step where that is safe. */
    void guide(final Page.Panel panel, final Cluster cluster)
    {
        final Sample sample = cluster.sample;
        if (!rollBeganMs.containsKey(cluster.id()))
        {
            panel.buttons(Cell.button("Begin a rolling restart", "begin-rolling-restart", "shard", cluster.shard)).note(
                "It takes a snapshot, then leads you through the nodes: the followers first, the leader last.");
            return;
        }
        final List<Sample.Node> waiting = waiting(cluster);
        panel.columns("Node", "State", "Next step")
            .buttons(Cell.button("End the rolling restart", "end-rolling-restart", "shard", cluster.shard))
            .note(waiting.isEmpty() ? "All nodes were restarted. End the rolling restart to compare them." : null);
        sample.nodes().stream().filter(node -> !waiting.contains(node)).forEach(node -> panel.row(
            "Node " + node.nodeId(),
            sample.hasCaughtUp(node) ? Cell.badge("Restarted", Tone.GOOD) : Cell.badge("Catching up", Tone.WARN), ""));
        for (final Sample.Node node : waiting)
        {
            final boolean isNext = node == waiting.get(0);
            panel.row("Node " + node.nodeId(), isNext ? Cell.badge("Next", Tone.PLAIN) : "Waits", !isNext ? "" :
                Restarts.objection(sample, node.nodeId()).<Object>map(objection -> "Not yet. " + objection)
                .orElse(button(sample, cluster.shard, node)));
        }
    }

    /** The nodes that a rolling restart has yet to restart: dead ones first, the leader last. */
    private List<Sample.Node> waiting(final Cluster cluster)
    {
        final Sample sample = cluster.sample;
        final Long beganMs = rollBeganMs.get(cluster.id());
        return sample.nodes().stream()
            .filter(node -> beganMs != null && !node.hasStartedWithin(sample.timeMs() - beganMs))
            .sorted(Comparator.comparing(Sample.Node::isReachable).thenComparing(node -> leads(sample, node.nodeId())))
            .toList();
    }

    /** Plans for the shard that the call names, and otherwise for each. */
    private Plan onShards(final Call call, final BiFunction<Call, Sample, Plan> planner)
    {
        final List<Sample> shards = overview.freshSample().clusters();
        if (shards.size() == 1)
        {
            return planner.apply(call, whole(shards.get(0)));
        }
        final SortedMap<Integer, Plan> plans = new TreeMap<>();
        (call.has("shard") ? IntStream.of(call.shardId(shards.size())) : IntStream.range(0, shards.size()))
            .forEach(id -> plans.put(id, planner.apply(call.on(id), whole(shards.get(id)))));
        return Plan.onEach(plans);
    }

    private Plan snapshot(final Call call, final Sample before)
    {
        return new Plan("Every node writes its state to its disk, at one position of the log.",
            List.of("Answers pause while they copy it. Open orders: " +
            Units.count(before.leader().orElseThrow().document().path("openOrders").asLong()) + "."), null, () ->
            {
                call.done(call.operator().takeSnapshot());
                final List<Optional<NodeStatus>> after =
                    NewSnapshot.await(before.status(), NODES_TIMEOUT).nodes();
                return Call.verified(NewSnapshot.isTaken(before.status().nodes(), after),
                    "Every node took the snapshot") + " at log position " +
                    Units.count(after.get(0).orElseThrow().snapshotLogPosition()) + ".";
            });
    }

    private Plan compare(final Call call, final Sample cluster)
    {
        final Members members = cluster.status().members();
        return new Plan("Every node hashes its state at one position of the log, and the hashes are compared.",
            List.of("Answers pause as for a snapshot."), null, () ->
            {
                call.done(StateHash.send(call.client(), call.operator()));
                final StateHash hash = StateHash.await(members, call.report(), NODES_TIMEOUT);
                if (!hash.areEqual())
                {
                    throw new CommandFailure("The nodes do not agree on " + hash.line());
                }
                return "All nodes agree on the state hash " + hash.hash() + ".";
            });
    }

    private Plan start(final Call call)
    {
        final Cluster cluster = Cluster.of(call, overview.freshSample());
        final Restarts nodes = restarts(cluster);
        final int nodeId = (int)call.number("node", 0, cluster.sample.nodes().size() - 1);
        require(!cluster.sample.nodes().get(nodeId).isReachable(), "Node " + nodeId + " runs already.");
        return new Plan("Node " + nodeId + of(cluster.shard) + " starts with the data that it has, and catches up " +
            "from the others.", List.of("The other nodes are not touched."), null, () -> nodes.start(nodeId));
    }

    private Plan restart(final Call call, final boolean isStepDown)
    {
        final Cluster cluster = Cluster.of(call, overview.freshSample());
        final Restarts nodes = restarts(cluster);
        final Sample sample = cluster.sample;
        final int nodeId = (int)call.number("node", 0, sample.nodes().size() - 1);
        requireSafe(sample, nodeId);
        require(isStepDown == leads(sample, nodeId), "The leader has changed: look at the nodes again.");
        require(!isStepDown || waiting(cluster).stream().allMatch(node -> node.nodeId() == nodeId),
            "A rolling restart takes the leader last: restart the followers first, or end it.");
        final List<String> reach = List.of("All other nodes have caught up.", isStepDown ?
            "The others elect a leader. Answers pause meanwhile, and no order is lost." : "Trading goes on.",
            "Until it is back, the " + (cluster.shard == null ? "venue" : "shard") + " has " +
            (sample.nodes().size() - 1) + " nodes and needs " + sample.quorum() +
            ".");
        return new Plan("Node " + nodeId + of(cluster.shard) + (isStepDown ? " steps down by a restart: it" : "") +
            " ends gracefully, starts again and catches up.", reach, "node " + nodeId, () -> nodes.restart(nodeId));
    }

    private Plan beginRoll(final Call call)
    {
        final Cluster cluster = Cluster.of(call, overview.freshSample());
        final Sample sample = cluster.sample;
        restarts(cluster);
        require(!rollBeganMs.containsKey(cluster.id()), "A rolling restart is under way.");
        final Plan snapshot = snapshot(on(call, cluster), whole(sample));
        sample.nodes().forEach(node -> requireSafe(sample, node.nodeId()));
        return new Plan("The nodes" + of(cluster.shard) + " take a snapshot, so that they start fast. None is " +
            "restarted until you say so.", snapshot.reach(), null, () ->
            {
            final String result = snapshot.step().run();
            rollBeganMs.put(cluster.id(), sample.timeMs());
            return result + " Now restart the first follower.";
        });
    }

    private static Call on(final Call call, final Cluster cluster)
    {
        return cluster.shard == null ? call : call.on(cluster.shard);
    }

    private Plan endRoll(final Call call)
    {
        final Cluster cluster = Cluster.of(call, overview.freshSample());
        require(rollBeganMs.containsKey(cluster.id()), "No rolling restart is under way.");
        final List<String> left = waiting(cluster).stream()
            .map(node -> "Node " + node.nodeId() + " was not restarted.").toList();
        final Plan last = left.isEmpty() ? compare(on(call, cluster), whole(cluster.sample)) :
            new Plan("The rolling restart ends early.", left, null, () -> String.join(" ", left));
        return new Plan(last.sentence(), last.reach(), null, () ->
        {
            final String result = last.step().run();
            rollBeganMs.remove(cluster.id());
            return "The rolling restart is over. " + result;
        });
    }

    private static Sample whole(final Sample sample)
    {
        require(sample.nodes().stream().allMatch(sample::hasJoined),
            "This needs every node. " + sample.verdict().sentence());
        return sample;
    }

    private Restarts restarts(final Cluster cluster)
    {
        final boolean isFirst = cluster.id() == 0;
        require(isFirst ? settings.supervisor != null : settings.shardSupervisors != null,
            "This console can't start nodes" + (isFirst ? ": give it --start-command and --restart-command. " :
            " of further shards: give it --shard-start-command and --shard-restart-command. ") +
            "On the node's machine, use its supervisor or ./gavel node --config FILE.");
        return restarts.computeIfAbsent(cluster.sample.status().members(), members ->
            new Restarts(members, isFirst ? settings.supervisor : settings.shardSupervisors.apply(cluster.id())));
    }

    private static void requireSafe(final Sample sample, final int nodeId)
    {
        final Optional<String> objection = Restarts.objection(sample, nodeId);
        require(objection.isEmpty(), objection.orElse(""));
    }

    private static void require(final boolean isSo, final String otherwise)
    {
        if (!isSo)
        {
            throw new ApiException(409, "NOT_NOW", otherwise);
        }
    }

    private static boolean leads(final Sample sample, final int nodeId)
    {
        return sample.status().leader().equals(Optional.of(nodeId));
    }

    private static Action action(final String name, final String title, final Action.Planner planner)
    {
        return new Action(name, title, Role.OPERATOR, List.of(), planner);
    }
}
