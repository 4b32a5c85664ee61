package io.gavel.ops.doctor;

import io.gavel.cluster.NodeException;
import io.gavel.cluster.NodePorts;
import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.CpuPinning;
import io.gavel.cluster.config.Membership;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeProfile;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks a node's configuration, and holds it against the machine. */
record NodeChecks(MachineChecks machine, Path file)
{
    List<Finding> findings() throws IOException, InterruptedException
    {
        final List<Finding> findings = new ArrayList<>();
        final String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        findings.add(Finding.ok("permissions", file + " has " + mode).warnIf(!mode.endsWith("---"),
            "every user can try passwords against the operator's verifier", "chmod o= " + file));
        final NodeContext node;
        try
        {
            node = conclude(findings);
        }
        catch (final ConfigurationException e)
        {
            findings.add(Finding.ofRefusal("configuration", Finding.Level.PROBLEM, e.getMessage()));
            findings.add(Finding.unknown("node", "its ports, disk and CPUs are checked once that is mended"));
            return findings;
        }
        final Path data = node.dataDisk().toPath();
        final int bufferBytes = node.network().socketBufferLength();
        findings.addAll(List.of(ports(node), MachineChecks.disk(data, node.dataSpaceMinBytes()),
            MachineChecks.fileSystem(data), machine.sharedMemory(node.aeronDir()),
            machine.socketBuffers("receive buffers", "rmem_max", bufferBytes),
            machine.socketBuffers("send buffers", "wmem_max", bufferBytes), cpus(node), pinning(node.pinning())));
        findings.add(membership(node));
        findings.addAll(VenueChecks.nodes(node.copiesFrom().nodes().isEmpty() ? node.members() : node.copiesFrom()));
        final boolean isRandom = node.followerKeys().isRandom();
        findings.add(Finding.ok("follower key", isRandom ? "is random" : "is derived from the operator's password")
            .warnIf(!isRandom, "whoever has it can try passwords offline",
                "change it as docs/operating/access.md says"));
        if (node.profile() == NodeProfile.PRODUCTION)
        {
            findings.addAll(List.of(members(node.members()), machine.governor(), machine.swap()));
        }
        return findings;
    }

    // A node stops at the first wrong setting. Here its default takes its place, so that one run finds all.
    private NodeContext conclude(final List<Finding> findings)
    {
        final NodeContext node = NodeContext.load(file);
        final Set<NodeSetting> wrong = EnumSet.noneOf(NodeSetting.class);
        while (true)
        {
            try
            {
                return node.concludeSettings();
            }
            catch (final ConfigurationException e)
            {
                final NodeSetting setting = NodeSetting.byKey(e.getMessage().split("[= :]")[0]);
                if (setting == null || setting.defaultValue(node.profile()) == null || !wrong.add(setting))
                {
                    throw e;
                }
                findings.add(Finding.ofRefusal(setting.key(), Finding.Level.PROBLEM, e.getMessage()));
                node.set(setting, setting.defaultValue(node.profile()));
            }
        }
    }

    private static Finding ports(final NodeContext context) throws InterruptedException
    {
        final Members.Node node = context.node();
        try
        {
            NodePorts.check(node);
            return Finding.ok("ports", node.basePort() + " to " + node.statusPort() + " are free on " + node.host());
        }
        catch (final NodeException e)
        {
            return NodeStatus.of(node)
                .filter(status -> status.document().path("nodeId").asInt(-1) == node.nodeId())
                .filter(status -> context.dataDir().exists())
                .map(status -> Finding.ok("ports", "node " + node.nodeId() + " has them, as process " + status.pid()))
                .orElseGet(() -> Finding.ofRefusal("ports", Finding.Level.PROBLEM, e.getMessage()));
        }
    }

    private static Finding membership(final NodeContext node)
    {
        try
        {
            Membership.check(node);
            return Finding.ok("membership", "it may start as " + Membership.of(node));
        }
        catch (final ConfigurationException e)
        {
            return Finding.ofRefusal("membership", Finding.Level.PROBLEM, e.getMessage());
        }
    }

    private static Finding cpus(final NodeContext node)
    {
        // Isolated CPUs are not among the JVM's, but threads can be pinned to them.
        final int cpus = Math.max(Runtime.getRuntime().availableProcessors(),
            node.pinning().cpus().size() + node.pinning().otherCpus().size());
        final int spinning = node.threads().spinning();
        return Finding.ok("CPUs", cpus + " for " + spinning + " threads that never sleep").failIf(cpus <= spinning,
            "they hold each other up", "set gavel.idle=backoff, or give the node " + (spinning + 2) + " CPUs");
    }

    private static Finding pinning(final CpuPinning pinning)
    {
        if (!pinning.warning().isEmpty())
        {
            return Finding.ofRefusal("pinning", Finding.Level.WARNING, pinning.warning());
        }
        if (pinning.cpus().isEmpty())
        {
            return Finding.ok("pinning", "none is asked for");
        }
        return Finding.ok("pinning", pinning.threads() + " on CPUs " + pinning.cpus()).failIf(
            Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
            .noneMatch(directory -> Files.isExecutable(Path.of(directory, "taskset"))),
            "taskset is missing", "install it (Debian: util-linux), or set gavel.cpu.pin=none");
    }

    private static Finding members(final Members members)
    {
        final int nodes = members.nodes().size();
        final long together = Collections.max(members.nodes().stream()
            .collect(Collectors.groupingBy(Members.Node::host, Collectors.counting())).values());
        return Finding.ok("members", together + " of " + nodes + " on one host").warnIf(nodes - together <= nodes / 2,
            "the venue stops when that host does", "name three nodes on three hosts in gavel.members");
    }
}
