package io.gavel.ops.doctor;

import io.gavel.ops.capacity.NodeBound;
import io.gavel.ops.capacity.NodeCapacity;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.Consumers;
import io.gavel.ops.watch.Sample;
import io.gavel.trading.keys.Networks;
import io.gavel.venue.Members;
import tools.jackson.databind.JsonNode;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the nodes of every shard must show before a venue goes live. */
record GoLiveNodes(Sample venue)
{
    private static final long DISK_FREE_BYTES_MIN = 10L << 30;
    private static final int DISK_FREE_PERCENT_MIN = 15;
    private static final String START = "start them by ./gavel up FOLDER on their machines, and see ./gavel status";

    List<Finding> findings()
    {
        final List<Finding> findings = new ArrayList<>(List.of(machines()));
        final List<String> silent =
            venue.clusters().stream().flatMap(cluster -> cluster.status().unreachable().stream()).toList();
        if (!silent.isEmpty() || venue.clusters().stream().anyMatch(cluster -> cluster.leader().isEmpty()))
        {
            final String seen = silent.isEmpty() ? "no node leads" : "no answer from " + String.join(", ", silent);
            findings.add(new Finding("nodes", Finding.Level.PROBLEM, seen, START));
            Stream.of("network", "rules", "sync", "disks", "heaps", "lease")
                .forEach(check -> findings.add(Finding.unseen(check, "this needs every node, and a leader", "")));
            return findings;
        }
        findings.addAll(List.of(Finding.ok("nodes", "all answer, and one leads"), network(), rules(), sync(), disks(),
            heaps(), lease()));
        return findings;
    }

    private Finding machines()
    {
        final String mend = "write a venue for three machines by ./gavel init DIR --hosts HOST1,HOST2,HOST3 --backup " +
            "DIR, or move this one to them by ./gavel members, as docs/operating/members.md says";
        for (final Sample cluster : venue.clusters())
        {
            final List<Members.Node> nodes = cluster.status().members().nodes();
            final Set<InetAddress> addresses = new HashSet<>();
            for (final Members.Node node : nodes)
            {
                final InetAddress address = new InetSocketAddress(node.host(), 0).getAddress();
                if (address == null)
                {
                    return Finding.unseen("machines", "the name " + node.host() + " is not known here",
                        "add it to DNS, or to /etc/hosts on this machine and on every host");
                }
                // All addresses of the loopback network are one machine.
                addresses.add(address.isLoopbackAddress() ? InetAddress.getLoopbackAddress() : address);
            }
            if (nodes.size() < 3 || addresses.size() < nodes.size())
            {
                return new Finding("machines", Finding.Level.PROBLEM, "the nodes " + cluster.status().members() +
                    " are not on three or more machines, one on each", mend);
            }
        }
        return Finding.ok("machines", "each node has an address of its own, and none is on loopback");
    }

    private Finding network()
    {
        final List<String> open = venue.clusters().stream()
            .flatMap(cluster -> cluster.status().members().nodes().stream()).map(Members.Node::host)
            .filter(host -> !isPrivate(new InetSocketAddress(host, 0).getAddress())).distinct().toList();

        return open.isEmpty() ? Finding.ok("network", "the nodes listen only on addresses of a private network") :
            new Finding("network", Finding.Level.PROBLEM, "nodes listen on the public addresses of " +
            String.join(", ", open) + ", and obey whoever reaches them", "move them into a private network or into " +
            "tunnels by ./gavel members replace, or write a new venue by ./gavel init --hosts, which has tunnels");
    }

    /** Of RFC 1918, or of RFC 6598, from which overlay networks take theirs. */
    static boolean isPrivate(final InetAddress address)
    {
        return address != null && (address.isLoopbackAddress() || address.isSiteLocalAddress() ||
            new Networks(List.of("100.64.0.0/10", "fc00::/7")).test(address));
    }

    private Finding rules()
    {
        for (final Sample cluster : venue.clusters())
        {
            final NodeStatus leader = cluster.leader().orElseThrow();
            if (leader.behaviourVersion() < leader.behaviourVersionMax())
            {
                return new Finding("rules", Finding.Level.PROBLEM, "the venue follows behaviour " +
                    leader.behaviourVersion(), "./gavel activate " + leader.behaviourVersionMax());
            }
        }
        return Finding.ok("rules", "the newest are in force");
    }

    private Finding sync()
    {
        final List<String> without = nodesThat(node -> !"sync".equals(node.document().path("durability").asString()));

        return without.isEmpty() ? Finding.ok("sync", "every node writes a command to its disk before it is answered") :
            new Finding("sync", Finding.Level.PROBLEM, "a power cut can lose answered orders, as these nodes don't " +
            "sync: " + String.join(", ", without), "set gavel.durability=sync in each one's node*.properties, and " +
            "restart them one at a time: touch data/NODE.restart in the machine's folder");
    }

    private Finding disks()
    {
        final String room = NodeCapacity.text(DISK_FREE_BYTES_MIN) + " and " + DISK_FREE_PERCENT_MIN + "%";
        final List<String> full = new ArrayList<>(nodesThat(node -> !hasRoom(
            node.document().path("diskFreeBytes").asLong(), node.document().path("diskTotalBytes").asLong())));
        venue.clusters().forEach(cluster -> full.addAll(Consumers.withLowDisk(cluster.status())));

        return full.isEmpty() ? Finding.ok("disks", "every node has at least " + room + " of its disk free") :
            new Finding("disks", Finding.Level.PROBLEM, "expected at least " + room + " free on the disks of " +
            String.join(", ", full), "make room, or mount a larger disk at data; ./gavel plan says how large");
    }

    static boolean hasRoom(final long freeBytes, final long totalBytes)
    {
        return freeBytes >= DISK_FREE_BYTES_MIN && freeBytes >= totalBytes / 100 * DISK_FREE_PERCENT_MIN;
    }

    private Finding heaps()
    {
        final List<String> small =
            nodesThat(node -> NodeCapacity.of(node).bytes() > NodeCapacity.of(node).nodeMaxBytes());
        if (!small.isEmpty())
        {
            return new Finding("heaps", Finding.Level.PROBLEM, "the heap is too small for the venue's capacity on " +
                String.join(", ", small), "raise heap in processes.yaml there; ./gavel capacity show says how far");
        }
        long percent = 0;
        for (final Sample cluster : venue.clusters())
        {
            final NodeCapacity capacity = NodeCapacity.of(cluster.leader().orElseThrow());
            if (capacity.bytes() == 0)
            {
                return Finding.unseen("heaps", "the venue has no capacity yet", "./gavel capacity set auto");
            }
            if (capacity.isTight())
            {
                return new Finding("heaps", Finding.Level.PROBLEM, "the venue is " + capacity.percent() + "% full",
                    "raise heap in each node's processes.yaml, restart them, and run ./gavel capacity set auto");
            }
            if (!capacity.nearBounds().isEmpty())
            {
                final NodeBound bound = capacity.nearBounds().get(0);
                return new Finding("heaps", Finding.Level.PROBLEM, bound.summary(), bound.nextStep());
            }
            percent = Math.max(percent, capacity.percent());
        }
        return Finding.ok("heaps", "the venue uses " + percent + "% of its capacity, which every node's heap holds");
    }

    private Finding lease()
    {
        if (venue.shards().isEmpty())
        {
            return Finding.ok("lease", "a venue without shards needs none");
        }
        final List<String> without = nodesThat(node -> node.isLeader() && !holdsLease(node.document().path("shard")));

        return without.isEmpty() ? Finding.ok("lease", "a shard that is cut off stops trading") :
            new Finding("lease", Finding.Level.PROBLEM, "a shard that is cut off trades on, and can miss a halt or a " +
            "kill switch", "./gavel shard lease 15s --why \"going live\"");
    }

    private static boolean holdsLease(final JsonNode shard)
    {
        return shard.path("leaseMs").asLong() > 0 && !"LIFTED".equals(shard.path("lease").asString());
    }

    /** Their addresses. */
    private List<String> nodesThat(final Predicate<NodeStatus> condition)
    {
        final List<String> found = new ArrayList<>();
        for (final Sample cluster : venue.clusters())
        {
            for (final Members.Node node : cluster.status().members().nodes())
            {
                if (cluster.status().nodes().get(node.nodeId()).filter(condition).isPresent())
                {
                    found.add(node.host() + ":" + node.basePort());
                }
            }
        }
        return found;
    }
}
