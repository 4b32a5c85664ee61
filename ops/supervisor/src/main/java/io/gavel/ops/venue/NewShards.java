package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.AddShardEncoder;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;
import org.agrona.IoUtil;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes further shards into a venue's folders. A shard's part of a machine is a folder like the machine's own, in
 * {@code shards/ID}. Each machine of shard 0 follows every shard by a gateway and a reporter, and runs a courier. So
 * its client gateways find all they need on that machine, wherever the shard's nodes are.
 */
final class NewShards
{
    /** The couriers' participant, and their process. */
    static final String COURIER = StaffLogons.COURIER;

    private static final Set<String> KEPT_GATEWAY_KEYS =
        Set.of(GatewayContext.HISTORY_DAYS, GatewayContext.HISTORY_SIZE, GatewayContext.ALERTS_URL);
    private static final int SDK_PORTS = 2 * Members.PORTS_PER_NODE;

    private final Path directory;
    // Those of the standby region come last.
    private final List<VenueFolder> machines = new ArrayList<>();
    private final List<VenueFolder> standbyMachines = new ArrayList<>();
    private final List<Path> written = new ArrayList<>();
    private boolean hasFillPasswords;

    /** A shard's first node's base, the port of its market data, and the first of three for metrics. */
    record Ports(int node, int gateway, int metrics)
    {
        /** Those that the manual and the firewall's rules name. */
        static Ports usual(final int shardId)
        {
            return new Ports(10_010 + 100 * shardId, 10_000 + 100 * shardId, 9_148 + 3 * shardId);
        }

        static Ports from(final int first)
        {
            return new Ports(first + Members.PORTS_PER_NODE, first, first + 1);
        }

        boolean areFree(final int nodes)
        {
            return FreePorts.isFree(node, nodes * Members.PORTS_PER_NODE) && FreePorts.isFree(gateway, 1) &&
                FreePorts.isFree(metrics, 3);
        }
    }

    private record Shard(
        int shardId, Members members, Members standby, Ports ports, NewVenue.Settings settings, String courierPassword)
    {
        /** As the files of the standby region have it. */
        Shard promoted()
        {
            return new Shard(shardId, standby, Members.NONE, ports, settings, courierPassword);
        }
    }

    /** Of the folder that {@code init} wrote. */
    NewShards(final Path directory) throws IOException
    {
        this.directory = directory;
        for (final VenueFolder machine : new VenueFolder(directory).machines())
        {
            (nodesOf(machine).stream().anyMatch(node -> !node.copiesFrom().nodes().isEmpty()) ? standbyMachines :
                machines)
                .add(machine);
        }
        machines.addAll(standbyMachines);
    }

    private static List<NodeContext> nodesOf(final VenueFolder machine) throws IOException
    {
        return machine.nodeFiles().stream().map(file -> NodeContext.load(file).concludeSettings()).toList();
    }

    /** For a venue that may have staff by now: none of their passwords works on a new shard until it is filled. */
    NewShards withFillPasswords()
    {
        hasFillPasswords = true;
        return this;
    }

    /** How many the venue has: 1 without shards. */
    int count() throws IOException
    {
        return 1 + machines.get(0).shards().size();
    }

    /** How many ports so many shards take where they don't have the usual ones. */
    static int portCount(final int shards, final int nodesOfAMachine)
    {
        return shards == 0 ? 0 : SDK_PORTS + shards * (nodesOfAMachine + 1) * Members.PORTS_PER_NODE;
    }

    /**
     * Adds shards, or none if it fails.
     *
     * @param hosts     for each new shard, those of its nodes; none for the machines of shard 0.
     * @param firstPort of {@link #portCount} ports; null for the usual ones, or on one machine for free ones.
     * @return the folders of the machines that have changed.
     */
    List<Path> add(final List<List<String>> hosts, final Integer firstPort, final Consumer<String> progress)
        throws IOException
    {
        final int firstId = count();
        final int nodesHere = machines.get(0).nodeFiles().size();
        final Integer first = firstPort != null ? firstPort : findPorts(firstId, hosts.size(), nodesHere);
        final VenueHosts known = new VenueHosts(directory);
        try
        {
            for (int i = 0; i < hosts.size(); i++)
            {
                add(firstId + i, hosts.get(i), known, first == null ? Ports.usual(firstId + i) :
                    Ports.from(first + SDK_PORTS + i * (nodesHere + 1) * Members.PORTS_PER_NODE));
            }
            known.connect();
            for (int id = firstId; id < firstId + hosts.size() && !new VenueFolder(directory).exists(); id++)
            {
                VenueFile.addShard(directory.resolve(VenueFile.NAME), id,
                    VenueFile.read(machines.get(0).shard(id).venueFile()).members());
            }
        }
        catch (final IOException | RuntimeException e)
        {
            written.forEach(path -> IoUtil.delete(path.toFile(), true));
            throw e;
        }
        if (firstId == 1 && !hasUsualPorts())
        {
            for (final VenueFolder machine : machines)
            {
                machine.setSdkPort(first);
            }
            progress.accept("The SDK over TLS needs a port for each shard. They begin at " + first + ".");
        }
        return Stream.concat(machines.stream().map(VenueFolder::path),
            hosts.stream().flatMap(List::stream).map(directory::resolve)).distinct().toList();
    }

    private boolean hasUsualPorts() throws IOException
    {
        final URI gateway = VenueFile.read(machines.get(0).venueFile()).gateway();
        return gateway == null || gateway.getPort() == NewVenue.Ports.USUAL.gateway();
    }

    private Integer findPorts(final int firstId, final int count, final int nodesHere) throws IOException
    {
        final boolean isHere = isOneMachine();
        if (hasUsualPorts() &&
            (!isHere || IntStream.range(firstId, firstId + count).allMatch(id -> Ports.usual(id).areFree(nodesHere))))
        {
            return null;
        }
        if (!isHere)
        {
            throw new CommandFailure("the venue does not have the usual ports: give --port, the first of " +
                portCount(count, nodesHere) + " that are free on all its machines", Errors.WRONG_ARGUMENT, null);
        }
        return FreePorts.blocks(portCount(count, nodesHere) / Members.PORTS_PER_NODE);
    }

    boolean isOneMachine()
    {
        return machines.equals(List.of(new VenueFolder(directory)));
    }

    private void add(final int shardId, final List<String> hosts, final VenueHosts known, final Ports ports)
        throws IOException
    {
        checkRegions(hosts);
        final List<Members.Node> nodes = new ArrayList<>();
        final List<Members.Node> standby = new ArrayList<>();
        final Map<VenueFolder, List<Members.Node>> places = new LinkedHashMap<>();
        for (final VenueFolder machine : machines)
        {
            final List<Members.Node> own = places.computeIfAbsent(machine, any -> new ArrayList<>());
            final List<Members.Node> region = standbyMachines.contains(machine) ? standby : nodes;
            for (final NodeContext node : hosts.isEmpty() || region == standby ? nodesOf(machine) :
                List.<NodeContext>of())
            {
                own.add(new Members.Node(
                    region.size(), node.node().host(), ports.node + own.size() * Members.PORTS_PER_NODE));
                region.add(own.get(own.size() - 1));
            }
        }
        for (final String host : hosts)
        {
            nodes.add(new Members.Node(nodes.size(), known.addressOf(host), ports.node));
            places.put(new VenueFolder(directory.resolve(host)), List.of(nodes.get(nodes.size() - 1)));
        }
        final String password = operatorPassword();
        final Shard shard = new Shard(
            shardId, members(shardId, nodes), standby.isEmpty() ? Members.NONE : members(shardId, standby), ports,
            settings(machines.get(0), shardId, password), Secrets.random());
        final String fillPassword = Secrets.random();
        if (hasFillPasswords)
        {
            shard.settings.node.put(
                NodeSetting.FILL_VERIFIER.key(), Secrets.verifier(fillPassword.toCharArray()).format());
        }
        for (final Map.Entry<VenueFolder, List<Members.Node>> place : places.entrySet())
        {
            final VenueFolder machine = place.getKey();
            written.add(Files.exists(machine.path()) ? machine.shard(shardId).path() : machine.path());
            final boolean isStandby = standbyMachines.contains(machine);
            write(machine, isStandby ? shard.promoted() : shard, place.getValue(), isStandby ? shard.members :
                Members.NONE);
        }
        final VenueFolder adder = machines.stream().filter(
            machine -> Files.exists(machine.firstPassword())).findFirst().orElse(machines.get(0));
        Secrets.write(adder.shard(shardId).firstPassword(), password + "\n");
        if (hasFillPasswords)
        {
            Secrets.write(adder.shard(shardId).fillPassword(), fillPassword + "\n");
        }
    }

    private void checkRegions(final List<String> hosts) throws IOException
    {
        final List<Members.Node> copying = new ArrayList<>();
        for (final VenueFolder machine : standbyMachines)
        {
            nodesOf(machine).forEach(node -> copying.add(node.node()));
        }
        final Members standby = nodesOf(machines.get(0)).get(0).standby();
        if (copying.size() != standby.nodes().size() || copying.stream().anyMatch(node -> standby.idOf(node) < 0))
        {
            throw new CommandFailure("the venue has a node that is no member yet, or a standby node without a folder " +
                "in " + directory + ": finish that change first", Errors.WRONG_ARGUMENT, null);
        }
        if (hosts.stream().anyMatch(host -> standbyMachines.contains(new VenueFolder(directory.resolve(host)))))
        {
            throw new CommandFailure("--shard-hosts names a machine of the standby region, which gets a standby node " +
                "of each shard: name others", Errors.WRONG_ARGUMENT, null);
        }
    }

    private static Members members(final int shardId, final List<Members.Node> nodes)
    {
        final Members members = new Members(nodes);
        if (members.toString().length() > AddShardEncoder.membersLength())
        {
            throw new CommandFailure("the nodes of shard " + shardId + " take " + members.toString().length() +
                " characters to name: expected at most " + AddShardEncoder.membersLength(), Errors.WRONG_ARGUMENT,
                null);
        }
        return members;
    }

    private String operatorPassword() throws IOException
    {
        final Path file = directory.resolve(VenueFile.NAME);
        return Optional.ofNullable(VenueFile.read(file).passwords().get(VenueFile.OPERATOR))
            .orElseThrow(() -> new CommandFailure(
            file + " has no gavel.operator.password: name the operator's folder, which init wrote",
            Errors.WRONG_ARGUMENT, null));
    }

    /** Those of shard 0, without what two processes can't share. */
    private static NewVenue.Settings settings(final VenueFolder model, final int shardId, final String operatorPassword)
        throws IOException
    {
        final NewVenue.Settings settings = VenueHosts.settingsOf(model, model.processes());
        settings.gateway.keySet().retainAll(KEPT_GATEWAY_KEYS);
        for (final NodeSetting place : List.of(NodeSetting.AERON_DIR, NodeSetting.COLD_DIR))
        {
            settings.node.computeIfPresent(
                place.key(), (key, path) -> path.startsWith("/") ? Path.of(path.strip()) + "-shard" + shardId : path);
        }
        // An empty cluster knows the operator by this setting, and shard 0 may have been given another password since.
        final NodeContext node = NodeContext.load(model.nodeFiles().get(0)).concludeSettings();
        final ScramSha256.Verifier first = node.operatorVerifier();
        if (!ScramSha256.verifier(operatorPassword.toCharArray(), first.salt(), first.iterations()).format()
            .equals(first.format()))
        {
            settings.node.put(
                NodeSetting.OPERATOR_VERIFIER.key(), Secrets.verifier(operatorPassword.toCharArray()).format());
            settings.node.put(NodeSetting.FOLLOWER_KEY.key(), node.followerKeys().current());
        }
        return settings;
    }

    /** Lets a new machine of shard 0 follow the shards that another follows. What it has of a shard stays. */
    static void follow(final VenueFolder machine, final VenueFolder model) throws IOException
    {
        for (final Map.Entry<Integer, VenueFolder> each : model.shards().entrySet())
        {
            final VenueFolder shard = each.getValue();
            final VenueFile file = VenueFile.read(shard.venueFile());
            final Ports usual = Ports.usual(each.getKey());
            final NewVenue.Settings settings = VenueHosts.settingsOf(model, model.processes());
            settings.gateway.keySet().retainAll(KEPT_GATEWAY_KEYS);
            if (!machine.shard(each.getKey()).exists() ||
                VenueFile.read(machine.shard(each.getKey()).venueFile()).gateway() == null)
            {
                // The files of a standby machine name the standby nodes.
                final Members members = nodesOf(shard).stream().map(NodeContext::copiesFrom)
                    .filter(list -> !list.nodes().isEmpty()).findAny().orElse(Members.parse(file.members()));
                write(machine, new Shard(each.getKey(), members, Members.NONE,
                    file.gateway().getPort() == usual.gateway ? usual : Ports.from(file.gateway().getPort()), settings,
                    new String(Secrets.fromFile(model.shard(1).courierPassword()))), List.of(), Members.NONE);
            }
        }
        for (final FolderProcess process : model.processes())
        {
            if (!model.shards().isEmpty() && process.option("--sdk-port") != null)
            {
                machine.setSdkPort(Integer.parseInt(process.option("--sdk-port")));
            }
        }
    }

    /** Writes a shard with settings of its own, whose nodes are all in one machine's folder. */
    static void writeAlone(final VenueFolder machine, final int shardId, final Members members, final Ports ports,
        final NewVenue.Settings settings) throws IOException
    {
        write(machine, new Shard(shardId, members, Members.NONE, ports, settings, Secrets.random()), members.nodes(),
            Members.NONE);
    }

    private static void write(final VenueFolder machine, final Shard shard, final List<Members.Node> nodes,
        final Members copiesFrom)
        throws IOException
    {
        final VenueFolder folder = machine.shard(shard.shardId);
        Files.createDirectories(folder.path());
        Secrets.directory(folder.secrets());
        final Path processes = folder.path().resolve(VenueFolder.PROCESSES);
        final StringBuilder text = new StringBuilder(folder.exists() ? Files.readString(processes) : "# What " +
            "\"./gavel up\" runs of shard " + shard.shardId +
            " on this machine. Paths start at this folder.\nprocesses:\n");
        text.append(NewVenue.writeNodes(
            folder, nodes, new NewVenue.Lists(shard.members, copiesFrom, shard.standby), shard.settings));
        if (machine.exists())
        {
            text.append(followers(machine, shard));
        }
        else
        {
            new VenueFile(shard.members.toString(), null, null, Map.of(), null).write(folder.venueFile());
        }
        Files.writeString(processes, text);
    }

    /** Writes their files, and gives their processes. */
    private static String followers(final VenueFolder machine, final Shard shard) throws IOException
    {
        final VenueFolder folder = machine.shard(shard.shardId);
        final String local = Optional.ofNullable(VenueFile.read(machine.venueFile()).gateway()).map(URI::getHost)
            .filter(host -> host.startsWith("127.")).orElse(NewVenue.LOOPBACK);
        final String inner = machine.processes().stream().filter(each -> each.is(FolderProcess.REPORTER))
            .map(each -> each.option("--metrics-host")).filter(Objects::nonNull).findFirst().orElse(local);
        final Ports ports = shard.ports;
        final URI gateway = shard.settings.has(NewVenue.Service.GATEWAY) ? NewVenue.url(local, ports.gateway) : null;
        final boolean hasReporter = shard.settings.has(NewVenue.Service.REPORTER);
        new VenueFile(shard.members.toString(), gateway, null, Map.of(), null,
            hasReporter ? NewVenue.REPORTS : null).write(folder.venueFile());
        final String text =
            NewVenue.writeGateway(folder, shard.members, local, ports.gateway, inner, ports.metrics, shard.settings) +
            (hasReporter ? NewVenue.reporter("reporter", inner, ports.metrics + 1, shard.settings) : "");
        if (shard.shardId > 1)
        {
            return text;
        }
        Secrets.write(folder.courierPassword(), shard.courierPassword + "\n");
        // No two machines' client gateways have the same connection.
        final String connection = machine.processes().stream().filter(each -> each.is(FolderProcess.CLIENT_GATEWAY))
            .map(each -> each.option("--connection")).filter(Objects::nonNull).findFirst().orElse("0");
        return text + NewVenue.process(COURIER, "256m", List.of(COURIER + " --venue ../../" + VenueFile.NAME,
            "--participant " + COURIER + " --password-file secrets/" + COURIER + ".password --connection " + connection,
            NewVenue.metrics(inner, ports.metrics + 2)));
    }
}
