package io.gavel.ops.watch;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One look at a venue, with what follows from the looks before it.
 *
 * @param timeMs   since the epoch.
 * @param status   as the nodes and the market data gateway told it.
 * @param nodes    by node id.
 * @param gateways those that the venue's file names.
 * @param shards   the looks at the shards from 1 on. All else is about the first cluster.
 * @param between  what further questions have found wrong between the shards, in the order of its urgency.
 * @param processes the venue's other processes, as far as the nodes know of them.
 */
public record Sample(long timeMs, VenueStatus status, List<Node> nodes, List<Gateway> gateways, Rates rates,
    List<Sample> shards, List<Verdict> between, List<ProcessHealth> processes)
{
    private static final long LAG_MS_MAX = 3_000;

    // A first look can't tell the age of a lag. These are more than a busy venue makes while it is asked.
    private static final long LAG_BYTES_MAX = 64L << 20;
    private static final long LAG_EVENTS_MAX = 1_000_000;

    /**
     * A node.
     *
     * @param status       null where it does not answer.
     * @param lagBytes     of the committed log that it lacks.
     * @param lagMs        for how long, at least, another node has had something that it lacks.
     * @param diskFullInMs at the rate of the last minutes; -1 where the disk is not seen to fill.
     * @param newErrors    of the last five minutes, or since the first look; at the first look, all.
     */
    public record Node(int nodeId, NodeStatus status, long lagBytes, long lagMs, long diskFullInMs, long newErrors)
    {
        /** Whether it answered. */
        public boolean isReachable()
        {
            return status != null;
        }

        /** Whether it answered, from a process that is younger than this. */
        public boolean hasStartedWithin(final long spanMs)
        {
            return isReachable() && status.document().path("uptimeMs").asLong() < spanMs;
        }

        /** Whether it lacks more than what is on its way. */
        public boolean isBehind()
        {
            return lagMs > LAG_MS_MAX || lagBytes > LAG_BYTES_MAX;
        }
    }

    /**
     * A gateway.
     *
     * @param name  such as "market data gateway" or "client gateway".
     * @param state LIVE, UNREACHABLE, STALLED, or what else it says of itself.
     * @param lagMs for how long, at least, a node has had an event that it lacks.
     */
    public record Gateway(
        String name, String state, long eventSeq, long lagEvents, long lagMs, long unopenedKeys,
        String groupsProblem, String certificateWarning, String notifierWarning)
    {
        /** The state of one that follows the events. */
        public static final String LIVE = "LIVE";

        /** The state of one that does not answer. */
        public static final String UNREACHABLE = "UNREACHABLE";

        /** The state of a client gateway that runs, but waits for the venue or for its own records. */
        public static final String STALLED = "STALLED";

        /** One whose notifier is in order. */
        @SuppressWarnings("checkstyle:ParameterNumber")
        public Gateway(final String name, final String state, final long eventSeq, final long lagEvents,
            final long lagMs, final long unopenedKeys, final String groupsProblem, final String certificateWarning)
        {
            this(name, state, eventSeq, lagEvents, lagMs, unopenedKeys, groupsProblem, certificateWarning, "");
        }

        /** One whose certificate is in order. */
        public Gateway(final String name, final String state, final long eventSeq, final long lagEvents,
            final long lagMs, final long unopenedKeys, final String groupsProblem)
        {
            this(name, state, eventSeq, lagEvents, lagMs, unopenedKeys, groupsProblem, "");
        }

        /** One that has no problem with its group. */
        public Gateway(final String name, final String state, final long eventSeq, final long lagEvents,
            final long lagMs, final long unopenedKeys)
        {
            this(name, state, eventSeq, lagEvents, lagMs, unopenedKeys, "NONE");
        }

        /** Whether it told its newest event. Otherwise its figures are 0. */
        public boolean isLagKnown()
        {
            return !UNREACHABLE.equals(state) && !STALLED.equals(state);
        }

        /** Whether what it serves is out of date. */
        public boolean isStale()
        {
            return !LIVE.equals(state) || lagMs > LAG_MS_MAX || lagEvents > LAG_EVENTS_MAX;
        }
    }

    /** What the leader executed a second since the look before; 0 at the first look, and without a leader. */
    public record Rates(double commands, double orders, double trades, double rejects)
    {
    }

    /** Of one cluster. */
    public Sample(final long timeMs, final VenueStatus status, final List<Node> nodes, final List<Gateway> gateways,
        final Rates rates)
    {
        this(timeMs, status, nodes, gateways, rates, List.of(), List.of(), List.of());
    }

    Sample withProcesses(final List<ProcessHealth> asked)
    {
        return new Sample(timeMs, status, nodes, gateways, rates, shards, between, asked);
    }

    /** This look, and those at the further shards: by their ids. */
    public List<Sample> clusters()
    {
        return Stream.concat(Stream.of(this), shards.stream()).toList();
    }

    /** What it all means. */
    public Verdict verdict()
    {
        return Verdict.of(this);
    }

    /** The leader of the newest term. */
    public Optional<NodeStatus> leader()
    {
        return status.leader().map(nodeId -> nodes.get(nodeId).status());
    }

    /** How many nodes the venue needs. */
    public int quorum()
    {
        return nodes.size() / 2 + 1;
    }

    /** Whether a node leads or follows in the leader's term. */
    public boolean hasJoined(final Node node)
    {
        return node.isReachable() && !"CANDIDATE".equals(node.status().role()) &&
            leader().filter(leader -> leader.leadershipTermId() == node.status().leadershipTermId()).isPresent();
    }

    /** Whether a node has joined and is not behind. */
    public boolean hasCaughtUp(final Node node)
    {
        return hasJoined(node) && !node.isBehind();
    }

    /** {@link VenueStatus#document()} with the verdict, the rates and the lags. */
    public ObjectNode document()
    {
        final ObjectNode document = status.document().put("timeMs", timeMs);
        document.set("verdict", Output.JSON.valueToTree(verdict()));
        document.set("rates", Output.JSON.valueToTree(rates));
        document.set("gateways", Output.JSON.valueToTree(gateways));
        document.set("processes", Output.JSON.valueToTree(processes));
        for (final Node node : nodes)
        {
            ((ObjectNode)document.get("nodes").get(node.nodeId())).put("caughtUp", hasCaughtUp(node))
                .put("lagBytes", node.lagBytes()).put("lagMs", node.lagMs())
                .put("diskFullInMs", node.diskFullInMs()).put("newErrors", node.newErrors());
        }
        for (int id = 1; id <= shards.size(); id++)
        {
            document.withArrayProperty("shards").add(shards.get(id - 1).document().put("shardId", id));
        }
        return document;
    }
}
