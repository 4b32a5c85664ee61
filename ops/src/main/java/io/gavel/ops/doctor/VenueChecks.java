package io.gavel.ops.doctor;

import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.Consumers;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.ops.watch.Verdict;
import io.gavel.packet.Packets;
import io.gavel.packet.PathProbe;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the parts of a venue that run. One that does not answer gives no finding: the status command tells of it. */
final class VenueChecks
{
    private static final int ARCHIVE_PORT_OFFSET = 4;
    // By what a client gateway's health may warn of.
    private static final Map<String, String> WARNING_MENDS =
        new TreeMap<>(Map.of("certificate", Verdict.CERTIFICATE_MEND, "notifier", Verdict.NOTIFIER_MEND));

    private VenueChecks()
    {
    }

    static List<Finding> nodes(final Members members) throws InterruptedException
    {
        final VenueStatus asked = VenueStatus.ask(members, null);
        // On a standby host, the paths that count lead to the venue.
        final Optional<String> copied = asked.answers().stream().anyMatch(NodeStatus::isRunning) ? Optional.empty() :
            asked.answers().stream().map(node -> node.document().path("copiesFrom").asString())
            .filter(list -> !list.isEmpty()).findFirst();
        final VenueStatus status = copied.isEmpty() ? asked : VenueStatus.ask(Members.parse(copied.get()), null);
        final List<Finding> findings = new ArrayList<>(bounds(status, "bounds"));
        findings.addAll(reporterDisks(status));
        final ShardMap map = status.shardMap().orElse(ShardMap.NONE);
        for (final ShardMap.Shard shard : map.shards())
        {
            if (shard.shardId() != map.ownId())
            {
                final VenueStatus other = VenueStatus.ask(Members.parse(shard.members()), null);
                findings.addAll(bounds(other, "bounds of shard " + shard.shardId()));
                findings.addAll(reporterDisks(other));
            }
        }
        status.differingMembers().ifPresent(lists -> findings.add(new Finding("member lists", Finding.Level.PROBLEM,
            lists + ": two leaders could be elected", Verdict.MEMBERS_MEND)));
        status.refusedFollowers().ifPresent(seen -> findings.add(new Finding("followers", Finding.Level.WARNING,
            seen + " in the last minute", Verdict.FOLLOWER_KEY_MEND)));
        status.stalls().ifPresent(paths -> findings.add(new Finding("stalls", Finding.Level.PROBLEM,
            "data makes no progress between " + paths, Verdict.PACKETS_MEND)));
        for (final Members.Node node : status.members().nodes())
        {
            final Optional<NodeStatus> answer = status.nodes().get(node.nodeId()).filter(NodeStatus::isRunning);
            if (!status.answers().isEmpty() || copied.isPresent())
            {
                findings.add(answer.isPresent() ? path(node, answer.get().document().path("mtu").asInt()) :
                    Finding.unknown("path to node " + node.nodeId(), node.host() + " is down, or out of reach"));
            }
            answer.ifPresent(running ->
                findings.add(PriorityChecks.ofNode(node.nodeId(), running.document().path("priorities").asString())));
        }
        return findings;
    }

    private static List<Finding> reporterDisks(final VenueStatus status)
    {
        return Consumers.withLowDisk(status).stream().map(name -> new Finding("reporter's disk", Finding.Level.WARNING,
            "that of " + name + " is nearly full", Verdict.REPORTER_DISK_MEND)).toList();
    }

    private static List<Finding> bounds(final VenueStatus status, final String check)
    {
        final NodeCapacity capacity =
            status.answers().stream().filter(NodeStatus::isLeader).map(NodeCapacity::of).findFirst().orElse(null);
        if (capacity == null)
        {
            return List.of();
        }
        final List<Finding> near = capacity.nearBounds().stream()
            .map(bound -> new Finding(check, Finding.Level.WARNING, bound.summary(), bound.nextStep())).toList();
        return !near.isEmpty() ? near : List.of(capacity.bounds().isEmpty() ?
            Finding.unknown(check, "the leader runs an earlier release, which does not list them") :
            Finding.ok(check, "none is near"));
    }

    /** Tries the way to a node and back: with a small packet, with its longest, and with one that needs fragments. */
    private static Finding path(final Members.Node node, final int mtu)
    {
        final String check = "path to node " + node.nodeId();
        final InetSocketAddress port = new InetSocketAddress(node.host(), node.basePort() + ARCHIVE_PORT_OFFSET);
        try
        {
            if (mtu == 0)
            {
                return Finding.unknown(check, node.host() + " runs an earlier release, which answers no probe");
            }
            if (!PathProbe.passes(port, PathProbe.SMALL_LENGTH))
            {
                return new Finding(check, Finding.Level.PROBLEM, node.host() + " answers by TCP, but not by UDP",
                    "open UDP port " + port.getPort() + " in the firewalls, in both directions");
            }
            if (!PathProbe.passes(port, mtu))
            {
                return new Finding(check, Finding.Level.PROBLEM, "small packets reach " + node.host() + ", but not " +
                    "those of its " + mtu + " bytes", mendOfPath(port, mtu));
            }
            return Finding.ok(check, "packets of " + mtu + " bytes pass to " + node.host() + " and back" +
                (PathProbe.passes(port, EventStream.MTU_LENGTH) ? ", and so do fragments" :
                "; fragments don't, which only readers and clients of earlier releases need"));
        }
        catch (final IOException e)
        {
            return new Finding(check, Finding.Level.PROBLEM, "no packet can be sent to " + node.host() + ": " + e,
                "check this machine's routes and firewall");
        }
    }

    private static String mendOfPath(final InetSocketAddress port, final int mtu) throws IOException
    {
        for (final int length : List.of(1_408, 1_376, Packets.NETWORK_LENGTH, 1_152, Packets.LENGTH_MIN))
        {
            if (length < mtu && PathProbe.passes(port, length))
            {
                return "set gavel.mtu=" + length + " on all nodes, and restart them one by one";
            }
        }
        return "mend the network: not even packets of " + Packets.LENGTH_MIN + " bytes pass";
    }

    static List<Finding> warnings(final URI clientGateway, final Path certificates) throws InterruptedException
    {
        final List<Finding> findings = new ArrayList<>();
        health(clientGateway, certificates).ifPresent(health -> WARNING_MENDS.forEach((check, mend) ->
        {
            final String warning = health.path(check + "Warning").asString();
            if (!warning.isEmpty())
            {
                findings.add(new Finding(check, Finding.Level.WARNING, clientGateway + " says that " + warning, mend));
            }
        }));
        return findings;
    }

    private static Optional<JsonNode> health(final URI clientGateway, final Path certificates)
        throws InterruptedException
    {
        return NodeStatus.jsonOfGateway(clientGateway.resolve("/v1/health"), certificates);
    }

    static List<Finding> masterKey(final URI clientGateway, final Path certificates) throws InterruptedException
    {
        return health(clientGateway, certificates).filter(health -> health.has("unopenedKeys"))
            .map(health -> health.path("unopenedKeys").asLong()).map(unopened -> Finding
                .ok("master key", "that of " + clientGateway + " opens all HMAC keys" +
                    (unopened == 0 ? "" : " but " + unopened))
                .failIf(unopened > 0, "their holders are refused", Verdict.MASTER_KEY_MEND)).stream().toList();
    }
}
