package io.gavel.ops.venue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.format.SyncedFiles;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.capacity.Demand;
import io.gavel.ops.capacity.DemandOptions;
import io.gavel.ops.capacity.GatewayPlan;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.capacity.ReporterPlan;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.venue.Members;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a new venue into a folder. */
@Command(name = "init", description = "Write a new venue into a folder, with its secrets and certificates.")
public final class InitCommand extends GavelCommand
{
    private static final List<Integer> NODE_COUNTS = List.of(1, 3, 5, 7);
    private static final int GROUPS_MAX = 32;

    @Parameters(index = "0", paramLabel = "DIR", description = "A folder that is empty, or not there yet.")
    private Path directory;

    @Option(names = "--hosts", split = ",", paramLabel = "HOST",
        description = "Names or IPv4 addresses of 1, 3, 5 or 7 machines. Each gets a folder in DIR, with one node " +
        "(default: all on this machine's loopback address).")
    private List<String> hosts = List.of();

    @Option(names = "--nodes", paramLabel = "N", description = "Without --hosts: 1, 3, 5 or 7 (default: 3).")
    private Integer nodes;

    @Option(names = "--port", paramLabel = "PORT",
        description = "The first of the ports that it takes: ten, ten for each node of a machine, and three for each " +
        "further group (default: the usual ones, or on this machine free ones where those are taken).")
    private Integer port;

    @Option(names = "--groups", paramLabel = "N",
        description = "Groups of client gateways, which divide the participants among them. Each machine runs a " +
        "gateway of each (default: as many as ./gavel plan says for these flags).")
    private Integer groups;

    @Mixin
    private DemandOptions demandOptions;

    @Override
    public Integer call() throws IOException
    {
        check();
        final NewVenue.Settings settings = settings();
        final NewVenue venue = new NewVenue(settings, ports(settings.groups), hosts);
        final boolean wasThere = Files.exists(directory);
        Files.createDirectories(directory);
        try
        {
            final List<Path> folders =
                hosts.isEmpty() ? venue.writeOneMachine(directory, nodesHere()) : venue.writeMachines(directory);
            SyncedFiles.syncTree(directory);
            print(folders);
            return 0;
        }
        catch (final IOException | RuntimeException e)
        {
            for (final Path written : wasThere ? contents() : List.of(directory))
            {
                IoUtil.delete(written.toFile(), true);
            }
            throw e;
        }
    }

    /** The heap and the further settings of each process. */
    private NewVenue.Settings settings()
    {
        final NewVenue.Settings settings = new NewVenue.Settings();
        settings.groups = groups == null ? 1 : groups;
        if (demandOptions.isGiven())
        {
            final Demand demand = demandOptions.demand(output);
            final NodePlan node = new NodePlan(demand);
            final GatewayPlan gateways = new GatewayPlan(demand);
            settings.groups = groups == null ? Math.min(GROUPS_MAX, gateways.groups()) : groups;
            settings.nodeHeap = NodePlan.setting(node.heapBytes());
            settings.gatewayHeap = NodePlan.setting(gateways.heapBytes());
            node.settings().forEach((setting, value) -> settings.node.put(setting.key(), value));
            // The age is what was asked for. The sizes are a guard, well above what is expected.
            final String days = Long.toString((demand.keep().toHours() + 23) / 24);
            settings.gateway.put(GatewayContext.HISTORY_DAYS, days);
            settings.gateway.put(GatewayContext.HISTORY_SIZE, NodePlan.setting(2 * gateways.historyBytes()));
            settings.clientGateway.put("--records-days", days);
            settings.clientGateway.put(
                "--records-size", NodePlan.setting(2 * gateways.recordsBytes(settings.groups)));
            settings.reporter.put("--events-days", days);
            settings.reporter.put("--events-size", NodePlan.setting(2 * new ReporterPlan(demand).eventBytes()));
            gateways.warnings().forEach(output::progress);
        }
        return settings;
    }

    private void check() throws IOException
    {
        if (groups != null)
        {
            output.checkRange("--groups", groups, 1, GROUPS_MAX);
        }
        if (nodes != null && !hosts.isEmpty())
        {
            throw output.wrongArgument("--hosts gives each machine one node: leave out --nodes");
        }
        final int count = hosts.isEmpty() ? nodesHere() : hosts.size();
        if (!NODE_COUNTS.contains(count))
        {
            throw output.wrongArgument(count + " nodes: expected 1, 3, 5 or 7, as a majority of them has to agree");
        }
        for (final String host : hosts)
        {
            if (!host.matches("\\p{Alnum}[\\p{Alnum}.-]{0,252}") || URI.create("http://" + host).getHost() == null)
            {
                throw output.wrongArgument(
                    "--hosts '" + host + "': expected a machine's name or IPv4 address, without a port");
            }
        }
        if (hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).distinct().count() < hosts.size())
        {
            throw output.wrongArgument("--hosts names a machine twice: for several nodes on one, give --nodes");
        }
        if (Files.exists(directory) && (!Files.isDirectory(directory) || !contents().isEmpty()))
        {
            throw output.wrongArgument(new VenueFolder(directory).exists() ?
                directory + " is a venue already: run it by ./gavel up " + directory :
                directory + " is not an empty folder: name a new one");
        }
    }

    private List<Path> contents() throws IOException
    {
        try (Stream<Path> files = Files.list(directory))
        {
            return files.toList();
        }
    }

    private int nodesHere()
    {
        return !hosts.isEmpty() ? 1 : nodes == null ? 3 : nodes;
    }

    private NewVenue.Ports ports(final int groupCount)
    {
        final int count = NewVenue.Ports.count(nodesHere(), groupCount);
        if (port != null)
        {
            output.checkRange("--port", port, 1_024, 65_536 - count);
            return NewVenue.Ports.from(port, nodesHere());
        }
        return !hosts.isEmpty() || NewVenue.Ports.USUAL.areFree(nodesHere(), groupCount) ? NewVenue.Ports.USUAL :
            NewVenue.Ports.from(
                FreePorts.blocks((count + Members.PORTS_PER_NODE - 1) / Members.PORTS_PER_NODE), nodesHere());
    }

    private void print(final List<Path> folders)
    {
        final ObjectNode document = Output.object().put("directory", directory.toString());
        folders.stream().map(Path::toString).forEach(document.putArray("folders")::add);
        final String market = "The first start applies " + folders.get(0).resolve(VenueFolder.MARKET) +
            ", which has two instruments and two traders.\n";
        output.print(document, hosts.isEmpty() ?
            "Wrote a venue into " + directory + ".\n" + market + "Start it:\n  ./gavel up " + directory :
            "Wrote a folder for each machine. They hold the venue's secrets.\n" + market +
            "Copy each folder to its machine, and start it there:\n" +
            folders.stream().map(folder -> "  ./gavel up " + folder).collect(Collectors.joining("\n")));
    }
}
