package io.gavel.ops.members;

import io.gavel.cluster.backup.BackupException;
import io.gavel.cluster.backup.NodeArchives;
import io.gavel.cluster.backup.NodeCopy;
import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.Seat;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.venue.VenueHosts;
import io.gavel.ops.watch.Consumers;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A command that changes a venue's machines. It proves itself by the nodes' configuration, and needs no leader. */
abstract class MachinesCommand extends GavelCommand
{
    @Option(names = "--venue", paramLabel = "DIR",
        description = "The folder that init wrote. New hosts get their folders in it (default: $GAVEL_VENUE).")
    private Path directory;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Any node's configuration, for a venue without such a folder. No file is written then.")
    private Path config;

    @Option(names = "--timeout", defaultValue = "1h", paramLabel = "DURATION",
        description = "How long to wait for one step, such as a new host's start (default: ${DEFAULT-VALUE}).")
    private Duration timeout;

    /** Null with {@code --config}. */
    VenueHosts hosts;
    /** A member's, if there is one among those that are known here. */
    NodeContext configured;
    Nodes nodes;

    @Override
    public final Integer call() throws IOException, InterruptedException
    {
        final List<NodeContext> all = new ArrayList<>();
        for (final Path file : nodeFiles())
        {
            try
            {
                all.add(NodeContext.load(file).concludeSettings());
            }
            catch (final ConfigurationException e)
            {
                throw output.wrongArgument(file + ": " + e.getMessage());
            }
        }
        configured = all.stream().min(Comparator.comparing(node -> !node.copiesFrom().nodes().isEmpty())).orElseThrow(
            () -> output.wrongArgument("--venue " + directory + " has no node: name the folder that init wrote"));
        nodes = nodesOf(configured);
        return run();
    }

    /** Each shard may have a node key of its own. */
    Nodes nodesOf(final NodeContext cluster)
    {
        return new Nodes(cluster.nodeKeys(), timeout, output::progress);
    }

    abstract int run() throws IOException, InterruptedException;

    private List<Path> nodeFiles() throws IOException
    {
        output.refuseIf(config != null && directory != null, "--venue and --config both name a venue: leave one out");
        if (config != null)
        {
            output.checkReadable("--config " + config, config);
            return List.of(config);
        }
        directory = directory != null ? directory : output.caller().variable("GAVEL_VENUE").map(Path::of)
            .orElseThrow(() -> output.wrongArgument("name the venue by --venue DIR, or by a node's --config FILE"));
        directory = Files.isRegularFile(directory) ? directory.toAbsolutePath().getParent() : directory;
        output.refuseIf(!Files.isDirectory(directory), "--venue " + directory + ": no such folder");
        hosts = new VenueHosts(directory);
        return hosts.nodeFiles();
    }

    /** The venue's list as it was configured, for a node that copies too. */
    Members configuredMembers()
    {
        return membersOf(configured);
    }

    static Members membersOf(final NodeContext node)
    {
        return node.copiesFrom().nodes().isEmpty() ? node.members() : node.copiesFrom();
    }

    /** The standby region as it was configured, for one of its own nodes too. */
    static Members standbyOf(final NodeContext node)
    {
        return node.copiesFrom().nodes().isEmpty() ? node.standby() : node.members();
    }

    /** The venue's list as its nodes have it now. */
    Seat seat()
    {
        return Nodes.newestSeat(configuredMembers()).or(() -> Nodes.newestSeat(standbyOf(configured)))
            .orElseThrow(() -> new CommandFailure("no node of " + configuredMembers() + " answers as one of this " +
            "release: see ./gavel status, and upgrade all nodes before you change them"));
    }

    /** Writes the lists into the operator's folder, if there is one. Returns whether tunnels have been dropped. */
    boolean writeLists(final Members members, final Members standby) throws IOException
    {
        return hosts != null && hosts.setMembers(members, standby, true);
    }

    /** The nodes would keep their log for the copy of a node that has joined. */
    void forgetCopies(final Members members) throws InterruptedException
    {
        final Consumers known = Consumers.of(VenueStatus.askOnly(members));
        final List<String> names = members.nodes().stream().map(node -> NodeCopy.consumerName(node.address()))
            .filter(name -> known.find(name).isPresent()).toList();
        if (names.isEmpty())
        {
            return;
        }
        try (NodeArchives archives =
            new NodeArchives(members, configured.nodeKeys().credentials()))
        {
            names.forEach(name -> members.nodes().forEach(node -> archives.forgetConsumer(node, name)));
        }
        catch (final BackupException e)
        {
            output.progress("run ./gavel consumer forget for " + String.join(", ", names) + ": " + e.getMessage());
        }
    }
}
