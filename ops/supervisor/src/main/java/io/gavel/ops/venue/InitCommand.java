package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.capacity.Demand;
import io.gavel.ops.capacity.DemandOptions;
import io.gavel.ops.capacity.GatewayPlan;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.capacity.ReporterPlan;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.tls.Authority;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes a new venue into a folder. */
@Command(name = "init",
    description = "Create the folder of a new venue (an exchange), with its secrets and certificates.")
public final class InitCommand extends GavelCommand
{
    private static final List<Integer> NODE_COUNTS = List.of(1, 3, 5, 7);
    private static final int GROUPS_MAX = 32;

    @Parameters(index = "0", paramLabel = "DIR", description =
        "A folder that is empty, or not there yet. With --shards it may be the folder of an existing venue, which " +
        "then gets the shards that it lacks.")
    private Path directory;

    @Option(names = "--hosts", split = ",", paramLabel = "HOST",
        description = "Names, or else IPv4 addresses, of 1, 3, 5 or 7 machines. Each gets a folder in DIR, with one " +
        "node (default: all on this machine's loopback address).")
    private List<String> hosts = List.of();

    @Option(names = "--standby", split = ",", paramLabel = "HOST",
        description = "With --hosts: 1, 3 or 5 machines of another region. They copy the venue, and take over at " +
        "./gavel promote.")
    private List<String> standby = List.of();

    @Option(names = "--wireguard", arity = "0..1", fallbackValue = Tunnels.USUAL_NETWORK, paramLabel = "NETWORK",
        description = "With --hosts: the network of the WireGuard tunnels, in which the nodes' traffic goes " +
        "(default: ${FALLBACK-VALUE}).")
    private String tunnelNetwork;

    @Option(names = "--private-network",
        description = "With --hosts: write no tunnels, as nobody else can reach or overhear the hosts' network.")
    private boolean isNetworkPrivate;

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

    @Option(names = "--shards", paramLabel = "N",
        description = "Clusters that divide the instruments among them, 1 to 16 (default: 1).")
    private Integer shards;

    @Option(names = "--shard-hosts", paramLabel = "HOST,...",
        description = "Once for each new shard: the 1, 3, 5 or 7 machines of its nodes (default: those of shard 0).")
    private List<String> shardHosts = List.of();

    @Option(names = "--backup", paramLabel = "DIR",
        description = "Where up keeps a backup of all that a new machine needs: a disk of another machine, mounted " +
        "on each host. --hosts needs it, or --no-backup. It is also for a venue that has none yet.")
    private Path backup;

    @Option(names = "--no-backup", description = "With --hosts: keep no backup. Losing their disks loses the venue.")
    private boolean wantsNoBackup;

    @Mixin
    private DemandOptions demandOptions;

    @Override
    public Integer call() throws IOException
    {
        if (backup != null)
        {
            output.refuseIf(wantsNoBackup, "expected --backup or --no-backup, and not both");
            BackupSetup.check(directory, backup);
            if (Files.isDirectory(directory) && !new VenueFolder(directory).machines().isEmpty())
            {
                return addBackup();
            }
        }
        if (shards != null)
        {
            output.checkRange("--shards", shards, 1, ShardMap.SHARDS_MAX);
            if (Files.isDirectory(directory) && !new VenueFolder(directory).machines().isEmpty())
            {
                return extend();
            }
        }
        check();
        final List<List<String>> ofShards = shardHosts(shardCount() - 1, hosts.isEmpty());
        output.refuseIf(!hosts.isEmpty() && backup == null && !wantsNoBackup, "a venue of several hosts needs a " +
            "backup: give --backup DIR, a disk of another machine that each host mounts, or else --no-backup");
        final NewVenue.Settings settings = settings();
        final NewVenue.Ports ports = ports(settings.groups);
        final boolean wasThere = Files.exists(directory);
        Directories.create(directory);
        try
        {
            final NewVenue venue = new NewVenue(settings, ports,
                hosts.isEmpty() ? VenueSecrets.random(settings.groups) : VenueSecrets.ofHosts(settings.groups),
                Authority.create(directory.resolve(NewVenue.AUTHORITY)));
            final List<Path> first =
                hosts.isEmpty() ? venue.writeOneMachine(directory, nodesHere()) : writeMachines(venue);
            final List<Path> folders = ofShards.isEmpty() ? first : Stream.concat(first.stream(),
                new NewShards(directory).add(ofShards,
                port == null ? null : port + NewVenue.Ports.count(nodesHere(), settings.groups), output::progress)
                .stream()).distinct().toList();
            if (backup != null)
            {
                BackupSetup.add(directory, backup);
            }
            HostLists.write(directory);
            SyncedFiles.syncTree(directory);
            print(folders, fixAddresses(ports, settings.groups));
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

    private int addBackup() throws IOException
    {
        output.refuseIf(shapesVenue() || shards != null || !shardHosts.isEmpty() || port != null,
            directory + " is a venue already: give --backup without other options");
        BackupSetup.add(directory, backup);
        HostLists.write(directory);

        output.print(Output.object().put("directory", directory.toString()).put("backupKey", backupKey().toString()),
            directory + " has a backup from its next start on. With several hosts, first copy " +
            VenueFolder.PROCESSES + ", " + BackupSetup.PUBLIC_KEY + " and " + BackupSetup.OPERATORS_FOLDER +
            " from each host's folder here to that host. If you have edited a host's own " +
            VenueFolder.PROCESSES + ", add only the last item of the new one to it. To start the backup now, run " +
            "touch data/processes.reload in each folder that up runs.\n" + keyAdvice().strip());
        return 0;
    }

    private boolean shapesVenue()
    {
        return !hosts.isEmpty() || hasOptionsOfHosts() || nodes != null || groups != null || demandOptions.isGiven();
    }

    private boolean hasOptionsOfHosts()
    {
        return !standby.isEmpty() || tunnelNetwork != null || isNetworkPrivate || wantsNoBackup;
    }

    /** Hosts on loopback are one machine, whose traffic nobody else sees. */
    private boolean hasTunnels()
    {
        final boolean isOneMachine = Stream.of(hosts, standby, shardHosts).flatMap(List::stream)
            .allMatch(host -> host.matches("(127(\\.\\d+){3},?)+"));

        return tunnelNetwork != null || !isNetworkPrivate && !isOneMachine;
    }

    private Path backupKey()
    {
        return directory.resolve(BackupSetup.PRIVATE_KEY);
    }

    private String keyAdvice()
    {
        return backup == null ? "" : "Move " + backupKey() + " to a safe place, apart from this machine and from " +
            "the backup. Without it, ./gavel recover can't open the backup.\n";
    }

    private int shardCount()
    {
        return shards == null ? 1 : shards;
    }

    private int extend() throws IOException
    {
        if (shapesVenue())
        {
            throw output.wrongArgument(
                directory + " is a venue already: only --shards, --shard-hosts and --port can add to it");
        }
        final NewShards venue = new NewShards(directory).withFillPasswords();
        if (shards <= venue.count())
        {
            throw output.wrongArgument(
                "--shards " + shards + ": expected more than the " + venue.count() + " that " + directory + " has");
        }
        final List<List<String>> added = shardHosts(shards - venue.count(), venue.isOneMachine());
        if (port != null)
        {
            output.checkRange(
                "--port", port, 1_024, 65_536 - NewShards.portCount(added.size(), Collections.max(NODE_COUNTS)));
        }
        final List<Path> folders = venue.add(added, port, output::progress);
        for (final Path folder : folders)
        {
            SyncedFiles.syncTree(folder.resolve(VenueFolder.SHARDS));
        }
        final ObjectNode document = Output.object().put("directory", directory.toString()).put("shards", shards);
        folders.stream().map(Path::toString).forEach(document.putArray("folders")::add);
        output.print(document, directory + " has " + shards + " shards now. The venue takes in the new ones at its " +
            "next start.\n" + (venue.isOneMachine() ? "End it if it runs, and start it again:\n" :
            "Copy what has changed in each folder to its machine, and start it again there, one at a time:\n") +
            folders.stream().map(folder -> "  ./gavel up " + folder + "\n").collect(Collectors.joining()) +
            "Then give them instruments by ./gavel shard move.");
        return 0;
    }

    /** For each new shard its machines; none for those of shard 0. */
    private List<List<String>> shardHosts(final int count, final boolean isOneMachine)
    {
        if (shardHosts.isEmpty())
        {
            return Collections.nCopies(count, List.of());
        }
        if (isOneMachine || shardHosts.size() != count)
        {
            throw output.wrongArgument(
                isOneMachine ? "--shard-hosts is for a venue on several machines, as --hosts writes it" :
                "expected --shard-hosts once for each new shard, which is " + count + " times");
        }
        final List<List<String>> all = shardHosts.stream().map(list -> List.of(list.split(",", -1))).toList();
        for (final List<String> list : all)
        {
            if (!NODE_COUNTS.contains(list.size()) || !list.stream().allMatch(VenueHosts::isHostName) ||
                list.stream().map(host -> host.toLowerCase(Locale.ROOT)).distinct().count() < list.size())
            {
                throw output.wrongArgument("--shard-hosts " + String.join(",", list) +
                    ": expected the names or IPv4 addresses of 1, 3, 5 or 7 different machines, without ports");
            }
        }
        return all;
    }

    private List<Path> writeMachines(final NewVenue venue) throws IOException
    {
        Secrets.directory(directory.resolve(HostLists.MONITORING));
        if (!hasTunnels())
        {
            if (hosts.stream().anyMatch(host -> host.matches("(?!127\\.)[\\d.]+")))
            {
                output.progress("Names are better than addresses: a host that is replaced under its name needs no " +
                    "change to the lists of clients and firewalls that go by names.");
            }
            return venue.writeMachines(directory, hosts, standby, host -> host);
        }
        final Tunnels tunnels =
            Tunnels.create(directory, Objects.requireNonNullElse(tunnelNetwork, Tunnels.USUAL_NETWORK));
        final List<Path> folders = venue.writeMachines(directory, hosts, standby, tunnels::addressOf);
        tunnels.write();
        return folders;
    }

    /** The heap and the further settings of each process. */
    private NewVenue.Settings settings()
    {
        final NewVenue.Settings settings = new NewVenue.Settings();
        settings.groups = groups == null ? 1 : groups;
        settings.isSharded = shardCount() > 1;
        if (demandOptions.isGiven())
        {
            final Demand demand = demandOptions.demand(output);
            final Demand ofShard = demand.ofShard(shardCount());
            final NodePlan node = new NodePlan(ofShard);
            final GatewayPlan gateways = new GatewayPlan(demand);
            settings.groups = groups == null ? Math.min(GROUPS_MAX, gateways.groups()) : groups;
            settings.nodeHeap = NodePlan.setting(node.heapBytes());
            settings.gatewayHeap = NodePlan.setting(new GatewayPlan(ofShard).heapBytes());
            settings.clientGatewayHeap = NodePlan.setting(gateways.clientHeapBytes());
            settings.reporterHeap = NodePlan.setting(gateways.reportsHeapBytes());
            settings.consoleHeap = settings.reporterHeap;
            node.settings().forEach((setting, value) -> settings.node.put(setting.key(), value));
            // The age is what was asked for. The sizes are a guard, well above what is expected.
            final String days = Long.toString((demand.keep().toHours() + 23) / 24);
            settings.gateway.put(GatewayContext.HISTORY_DAYS, days);
            settings.gateway.put(
                GatewayContext.HISTORY_SIZE, NodePlan.setting(2 * new GatewayPlan(ofShard).historyBytes()));
            settings.clientGateway.put("--records-days", days);
            settings.clientGateway.put(
                "--records-size", NodePlan.setting(2 * gateways.recordsBytes(settings.groups)));
            settings.reporter.put("--events-days", days);
            settings.reporter.put("--events-size", NodePlan.setting(2 * new ReporterPlan(ofShard).eventBytes()));
            gateways.warnings(shardCount()).forEach(output::progress);
        }
        return settings;
    }

    private void check() throws IOException
    {
        if (groups != null)
        {
            output.checkRange("--groups", groups, 1, GROUPS_MAX);
        }
        output.refuseIf(nodes != null && !hosts.isEmpty(), "--hosts gives each machine one node: leave out --nodes");
        final int count = hosts.isEmpty() ? nodesHere() : hosts.size();
        output.refuseIf(!NODE_COUNTS.contains(count),
            count + " nodes: expected 1, 3, 5 or 7, as a majority of them has to agree");
        checkHosts();
        if (Files.exists(directory) && (!Files.isDirectory(directory) || !contents().isEmpty()))
        {
            throw output.wrongArgument(new VenueFolder(directory).exists() ?
                directory + " is a venue already: run it by ./gavel up " + directory :
                directory + " is not an empty folder: name a new one");
        }
    }

    private void checkHosts()
    {
        output.refuseIf(hosts.isEmpty() && hasOptionsOfHosts(),
            "expected --standby, --wireguard, --private-network and --no-backup together with --hosts");
        output.refuseIf(isNetworkPrivate && tunnelNetwork != null,
            "expected --wireguard or --private-network, and not both");
        if (!List.of(0, 1, 3, 5).contains(standby.size()))
        {
            throw output.wrongArgument("--standby names " + standby.size() + " machines: expected 1, 3 or 5");
        }
        if (tunnelNetwork != null && !tunnelNetwork.matches("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}0/24"))
        {
            throw output.wrongArgument(
                "--wireguard " + tunnelNetwork + ": expected a network such as " + Tunnels.USUAL_NETWORK);
        }
        final List<String> all = Stream.concat(hosts.stream(), standby.stream()).toList();
        for (final String host : all)
        {
            if (!VenueHosts.isHostName(host))
            {
                throw output.wrongArgument((hosts.contains(host) ? "--hosts '" : "--standby '") + host +
                    "': expected a machine's name or IPv4 address, without a port");
            }
        }
        if (all.stream().map(host -> host.toLowerCase(Locale.ROOT)).distinct().count() < all.size())
        {
            throw output.wrongArgument("a machine is named twice: for several nodes on one, give --nodes");
        }
    }

    /** Without an empty disk that waits for the venue's data or logs. */
    private List<Path> contents() throws IOException
    {
        final VenueFolder folder = new VenueFolder(directory);
        final List<Path> contents = new ArrayList<>(Directories.entries(directory));
        for (final Path disk : List.of(folder.data(), folder.logs()))
        {
            if (Directories.isOwnDisk(disk) && Directories.entries(disk).isEmpty())
            {
                contents.remove(disk);
            }
        }
        return contents;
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
            output.checkRange(
                "--port", port, 1_024, 65_536 - count - NewShards.portCount(shardCount() - 1, nodesHere()));
            return NewVenue.Ports.from(port, nodesHere());
        }
        return !hosts.isEmpty() || NewVenue.Ports.USUAL.areFree(nodesHere(), groupCount) ? NewVenue.Ports.USUAL :
            NewVenue.Ports.from(
                FreePorts.blocks((count + Members.PORTS_PER_NODE - 1) / Members.PORTS_PER_NODE), nodesHere());
    }

    /** For each group of client gateways, the addresses that its members list in their FIX engines. */
    private List<String> fixAddresses(final NewVenue.Ports ports, final int groupCount)
    {
        return IntStream.range(0, groupCount).mapToObj(group -> (groupCount > 1 ? "group " + group + ": " : "") +
            hosts.stream().map(host -> host + ":" + ports.fix(group)).collect(Collectors.joining(" "))).toList();
    }

    private void print(final List<Path> folders, final List<String> fix)
    {
        final ObjectNode document = Output.object().put("directory", directory.toString());
        folders.stream().map(Path::toString).forEach(document.putArray("folders")::add);
        if (backup != null)
        {
            document.put("backupKey", backupKey().toString());
        }
        final Path market = directory.resolve(VenueFolder.MARKET);
        output.print(document, !hosts.isEmpty() ? stepsOfHosts(folders, market, fix) :
            "Wrote a venue into " + directory + ".\nThe first start applies " + market +
            ", which has two instruments and two traders.\n" + keyAdvice() + "Start it:\n  ./gavel up " + directory);
    }

    private String stepsOfHosts(final List<Path> folders, final Path market, final List<String> fix)
    {
        final String tunnels = !hasTunnels() ? "" : "Each folder, and yours, has its WireGuard tunnels in " +
            Tunnels.FILE_NAME + ". Start them first, on each machine as root:\n  " + Tunnels.START + "\n";

        return "Wrote a folder for each machine. Keep " + directory + " on your own machine: it has the operator's " +
            "password and the certificate authority, and commands take it as --venue.\n" + keyAdvice() +
            "Lock away " + new VenueFolder(directory).emergencyPassword() + ", the password of the emergency logon.\n" +
            tunnels + "Copy each machine's folder to it, and start it there:\n" +
            folders.stream().map(folder -> "  ./gavel up " + folder + "\n").collect(Collectors.joining()) +
            "Describe your market and your operators in " + market + ", and apply it from your own machine:\n" +
            "  ./gavel apply " + market + " --venue " + directory + "\n" +
            "A FIX member lists these addresses in its engine. Each takes its session over from another:\n" +
            fix.stream().map(line -> "  " + line + "\n").collect(Collectors.joining()) +
            "Last, see what the venue still needs before it takes real money:\n" +
            "  ./gavel doctor --go-live --venue " + directory;
    }
}
