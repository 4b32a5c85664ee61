package io.gavel.ops.watch;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What every part of a venue told about itself.
 *
 * @param nodes   by node id, nothing where a node does not answer.
 * @param gateway what the gateway told, or nothing.
 */
public record VenueStatus(
    Members members, List<Optional<NodeStatus>> nodes, Optional<JsonNode> gateway, boolean hasGateway)
{
    /**
     * Asks every node and the gateway. If the members have changed, it asks the new ones, and has their list.
     *
     * @param gateway address, or null.
     */
    public static VenueStatus ask(final Members members, final URI gateway) throws InterruptedException
    {
        final VenueStatus status = askOnce(members, gateway);
        final Optional<Members> next = status.answers().stream().flatMap(node -> node.successorOf(members).stream())
            .findFirst();
        return next.isEmpty() ? status : askOnce(next.get(), gateway);
    }

    /** Asks just these nodes, even if they tell of newer members. */
    public static VenueStatus askOnly(final Members members) throws InterruptedException
    {
        return askOnce(members, null);
    }

    private static VenueStatus askOnce(final Members members, final URI gateway) throws InterruptedException
    {
        final Question ofGateway = new Question(gateway, "/v1/status");
        final List<Question> ofNodes = members.nodes().stream()
            .map(node -> new Question(URI.create("http://" + node.host() + ":" + node.statusPort()), "/status"))
            .toList();
        final List<Optional<NodeStatus>> nodes = new ArrayList<>();
        for (final Question question : ofNodes)
        {
            nodes.add(question.answer().map(NodeStatus::new));
        }
        return new VenueStatus(members, nodes, ofGateway.answer(), gateway != null);
    }

    /** Who leads: the leader of the newest term, as the nodes say. */
    public Optional<Integer> leader()
    {
        Integer leader = null;
        long term = -1;
        for (int i = 0; i < nodes.size(); i++)
        {
            final Optional<NodeStatus> node = nodes.get(i);
            if (node.isPresent() && node.get().isLeader() && node.get().leadershipTermId() > term)
            {
                leader = i;
                term = node.get().leadershipTermId();
            }
        }
        return Optional.ofNullable(leader);
    }

    /** The map as the leader has it, or else the one with most shards. Nothing where no node tells of shards. */
    public Optional<ShardMap> shardMap()
    {
        return leader().map(id -> nodes.get(id).stream()).orElseGet(() -> answers().stream())
            .filter(node -> node.document().has("shard"))
            .map(node -> ShardMap.parse(node.document().at("/shard/map").asString()))
            .max(Comparator.comparingInt(ShardMap::count));
    }

    /** What the nodes said that answered, by node id. */
    public List<NodeStatus> answers()
    {
        return nodes.stream().flatMap(Optional::stream).toList();
    }

    /** Fails the command unless every node answered. The message names those that did not, and then the harm. */
    public void requireEveryNode(final String harm)
    {
        if (!unreachable().isEmpty())
        {
            throw new CommandFailure("there is no answer from " + String.join(", ", unreachable()) + ", " + harm);
        }
    }

    /** The most that any node tells of a figure; -1 where none answers. */
    public long highest(final ToLongFunction<NodeStatus> figure)
    {
        return nodes.stream().flatMap(Optional::stream).mapToLong(figure).max().orElse(-1);
    }

    /** Says which node has which list of members, where they differ. Nodes of older releases don't tell theirs. */
    public Optional<String> differingMembers()
    {
        final Map<String, List<String>> nodesByList = new LinkedHashMap<>();
        for (int i = 0; i < nodes.size(); i++)
        {
            final String list = nodes.get(i).map(node -> node.document().path("members").asString()).orElse("");
            if (!list.isEmpty())
            {
                nodesByList.computeIfAbsent(list, first -> new ArrayList<>()).add("node " + i);
            }
        }
        return nodesByList.size() < 2 ? Optional.empty() : Optional.of(nodesByList.entrySet().stream()
            .map(each -> each.getKey() + " on " + String.join(" and ", each.getValue()))
            .collect(Collectors.joining("; ")));
    }

    /** Says from where the nodes got a wrong follower key in the last minute, if they did. */
    public Optional<String> refusedFollowers()
    {
        final Set<String> hosts = new TreeSet<>();
        nodes.stream().flatMap(Optional::stream)
            .forEach(node -> node.document().path("refusedFollowers").forEach(host -> hosts.add(host.asString())));
        return hosts.isEmpty() ? Optional.empty() :
            Optional.of("a wrong follower key came from " + String.join(", ", hosts));
    }

    /** Says which nodes have a stream that makes no progress, and with which hosts. */
    public Optional<String> stalls()
    {
        final List<String> found = new ArrayList<>();
        answers().forEach(node -> node.document().path("stalledHosts").forEach(
            host -> found.add("node " + node.document().path("nodeId").asString() + " and " + host.asString())));
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", found));
    }

    /** The nodes that do not answer. */
    public List<String> unreachable()
    {
        return IntStream.range(0, nodes.size()).filter(i -> nodes.get(i).isEmpty())
            .mapToObj(i -> "node " + i + " (" + members.nodes().get(i).host() + ":" +
                members.nodes().get(i).basePort() + ")")
            .collect(Collectors.toList());
    }

    /**
     * All of it.
     *
     * @return for {@code --json}.
     */
    public ObjectNode document()
    {
        final ObjectNode document = Output.object().put("members", members.toString());
        leader().ifPresentOrElse(leader -> document.put("leader", leader), () -> document.putNull("leader"));
        final ArrayNode rows = document.putArray("nodes");
        for (int i = 0; i < nodes.size(); i++)
        {
            final ObjectNode row = rows.addObject().put("nodeId", i)
                .put("address", members.nodes().get(i).host() + ":" + members.nodes().get(i).basePort())
                .put("reachable", nodes.get(i).isPresent());
            nodes.get(i).ifPresent(status -> status.document().properties()
                .forEach(field -> row.set(field.getKey(), field.getValue())));
        }
        if (hasGateway)
        {
            document.set("gateway", gateway.orElseGet(() -> Output.object().put("state", "UNREACHABLE")));
        }
        else
        {
            document.putNull("gateway");
        }
        return document;
    }

    /** A line for each node, and one for the gateway. */
    public String text()
    {
        final Table table = new Table(">NODE", ">PID", "ADDRESS", "ROLE", ">TERM", ">LOG", ">COMMIT", ">SNAPSHOT",
            ">EVENTS", ">SESSIONS", "STATE HASH", "BUILD", ">BEHAVIOUR", ">ERRORS");
        for (int i = 0; i < nodes.size(); i++)
        {
            final String address = members.nodes().get(i).host() + ":" + members.nodes().get(i).basePort();
            if (nodes.get(i).isEmpty())
            {
                table.row(i, null, address, "UNREACHABLE", null, null, null, null, null, null, null, null, null, null);
                continue;
            }
            final NodeStatus status = nodes.get(i).get();
            if (!status.isRunning())
            {
                table.row(i, status.pid(), address, status.role(), null, null, null, null, null, null, null, null, null,
                    null);
                continue;
            }
            table.row(i, status.pid(), address, status.role(), status.leadershipTermId(), status.logPosition(),
                status.commitPosition(), status.snapshotLogPosition() < 0 ? null : status.snapshotLogPosition(),
                status.eventSeq(), status.sessions(), status.stateHash().isEmpty() ? null :
                status.stateHash() + "@" + status.stateHashLogPosition(), status.build(),
                status.behaviourVersion() + " of " + status.behaviourVersionMax(), status.errors());
        }
        return table + (hasGateway ? "\n" + gatewayLine() : "");
    }

    /** What follows the nodes: whether they delete, and for whom they don't. Empty where there is nothing to say. */
    public String retentionText()
    {
        final Consumers consumers = Consumers.of(this);
        final List<String> off = nodes.stream().flatMap(Optional::stream)
            .filter(node -> !node.retention().path("on").asBoolean(true) && !"CANDIDATE".equals(node.role()))
            .map(node -> node.document().path("nodeId").asString()).toList();
        return (off.isEmpty() ? "" : "\nnothing is deleted on node " + String.join(", ", off) +
            ": see gavel.retention") + (consumers.rows().isEmpty() ? "" : "\n\n" + consumers.text());
    }

    private String gatewayLine()
    {
        return gateway.map(status -> "gateway " + status.path("state").asString() + ", node " +
            status.path("node").asString() + ", events " + status.path("eventSeq").asString() + ", gaps " +
            status.path("gaps").asString() + ", duplicates " + status.path("duplicates").asString() + ", switches " +
            status.path("switches").asString()).orElse("gateway UNREACHABLE");
    }
}
