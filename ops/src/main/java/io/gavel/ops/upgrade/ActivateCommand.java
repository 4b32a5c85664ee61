package io.gavel.ops.upgrade;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.engine.capacity.Capacity;
import io.gavel.ops.action.SmallLimits;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Feature;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Puts the rules of a newer build into force, once every node runs one that has them. */
@Command(name = "activate",
    description = "Switch the venue to a newer release's rules now, if every node runs that release.",
    footer = {"",
        "The nodes do this by themselves once all nodes and servers run the release, after gavel.activation.wait.",
        "This cannot be undone. On a venue with shards it switches all of them, unless --shard names one."})
public final class ActivateCommand extends OperatorCommand
{
    private static final long POLL_MS = 100;

    @Mixin
    private ShardOption shard;

    @Parameters(index = "0", paramLabel = "VERSION",
        description = "The number of the new behaviour (a set of rules). It must be above the one that ./gavel " +
        "status shows.")
    private int version;

    @Option(names = "--timeout", defaultValue = "30s", paramLabel = "DURATION",
        description = "How long to wait until every node follows the new rules (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    // By their ids, where there are several.
    private final List<Members> clusters = new ArrayList<>();
    private int knownUpTo = Integer.MAX_VALUE;
    private int shardCount;

    @Override
    protected void check() throws IOException, InterruptedException
    {
        output.checkValue("VERSION", version, version >= 2, "2 or more, as every venue begins with 1");
        clusters.add(venue.members(output));
        final List<String> all = venue.shardMembers(output);
        shardCount = all.size();
        for (int id = 1; id < all.size(); id++)
        {
            final Members other = Members.parse(all.get(id));
            if (!shard.isGiven())
            {
                clusters.add(other);
            }
            else if (VenueStatus.ask(other, null).answers().stream().noneMatch(is -> is.behaviourVersion() >= version))
            {
                throw new CommandFailure("shard " + id + " does not show behaviour " + version + ", and could not " +
                    "take shard 0's changes: leave out --shard, or activate shard 0 last; nothing was changed");
            }
        }
        for (int id = 0; id < clusters.size(); id++)
        {
            try
            {
                knownUpTo = Math.min(knownUpTo, knownUpTo(VenueStatus.ask(clusters.get(id), null)));
            }
            catch (final CommandFailure e)
            {
                throw clusters.size() == 1 ? e : new CommandFailure("shard " + id + ": " + e.getMessage(), e);
            }
        }
    }

    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        if (shardCount > 1 && !Feature.STRICT_SHARES.isIn(client.behaviourVersion()) &&
            Feature.SHARED_LIMITS.isIn(version))
        {
            new SmallLimits(shardCount).tell(client, output);
        }
        // The other shards copy the commands of shard 0, so they must know the new ones before it takes any.
        for (int id = clusters.size() - 1; id > 0; id--)
        {
            if (client.shard(id).behaviourVersion() < version)
            {
                activate(client.shard(id));
            }
            awaitNodes(clusters.get(id));
        }
        if (!Feature.DEFAULT_LEASE.isIn(client.behaviourVersion()) && Feature.DEFAULT_LEASE.isIn(version) &&
            lacksLease())
        {
            activateUpTo(client, Feature.DEFAULT_LEASE.behaviour() - 1);
            AdminReports.accepted(operator.shards().setLease(ShardMap.DEFAULT_LEASE));
        }
        activate(client);
        awaitNodes(clusters.get(0));
        final int nodes = clusters.stream().mapToInt(members -> members.nodes().size()).sum();
        done(Output.object().put("behaviourVersion", version).put("nodes", nodes),
            "behaviour " + version + " holds on all " + nodes + " nodes");
    }

    private boolean lacksLease() throws InterruptedException
    {
        return shardCount > 1 && VenueStatus.ask(clusters.get(0), null).answers().stream()
            .noneMatch(node -> node.document().path("shard").path("leaseMs").asLong(0) > 0);
    }

    private void activate(final GavelClient cluster) throws InterruptedException
    {
        activateUpTo(cluster, version - 1);
        AdminReports.accepted(operator(cluster).activateBehaviour(version, knownUpTo));
    }

    // A cluster takes one step at a time.
    private void activateUpTo(final GavelClient cluster, final int last) throws InterruptedException
    {
        for (int next = cluster.behaviourVersion() + 1; next <= last; next++)
        {
            AdminReports.accepted(operator(cluster).activateBehaviour(next, knownUpTo));
        }
    }

    // A node that does not answer may run any build, and would stop where that is too old.
    private int knownUpTo(final VenueStatus status)
    {
        status.requireEveryNode(
            "whose build may be too old for behaviour " + version + ": start it first, nothing was changed");
        int known = Integer.MAX_VALUE;
        for (int i = 0; i < status.nodes().size(); i++)
        {
            final NodeStatus node = status.nodes().get(i).orElseThrow();
            if (node.behaviourVersionMax() < version)
            {
                throw new CommandFailure("node " + i + " runs build " +
                    (node.build().isEmpty() ? "of an older kind" : node.build()) + ", which knows behaviour up to " +
                    Math.max(1, node.behaviourVersionMax()) + ", not " + version +
                    ": restart it with a newer build first, nothing was changed");
            }
            checkHeap(i, node);
            known = Math.min(known, node.behaviourVersionMax());
        }
        return known;
    }

    // Capacity comes from the leader's heap, and any node may lead by then.
    private void checkHeap(final int nodeId, final NodeStatus node)
    {
        final NodeCapacity capacity = NodeCapacity.of(node);
        final long wantedBytes = capacity.neededBytes() / Capacity.TIGHT_PERCENT * 100;
        if (Feature.CAPACITY.isIn(version) && !Feature.CAPACITY.isIn(node.behaviourVersion()) &&
            wantedBytes > NodeHeap.withMargin(capacity.nodeMaxBytes()))
        {
            throw new CommandFailure("the new rules bring a capacity, and with the heap of node " +
                nodeId + " the venue would refuse orders at once: restart the nodes one by one with at least " +
                "GAVEL_JAVA_OPTS=" + NodeHeap.flagFor(wantedBytes) + " first, nothing was changed");
        }
    }

    private void awaitNodes(final Members members) throws InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS);
        for (final Members.Node node : members.nodes())
        {
            patience.await(() -> NodeStatus.of(node).filter(is -> is.behaviourVersion() >= version).isPresent(), () ->
                new CommandFailure("behaviour " + version + " is activated in the log, but node " + node.nodeId() +
                    " did not follow within " + timeout.toSeconds() + " s: its log says why"));
        }
    }
}
