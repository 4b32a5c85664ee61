package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.tls.Authority;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The operator's folder of a venue, with a folder for each host in it. The folder of a venue that began on one machine
 * is both. It writes the folders of new hosts like those that are there, and keeps the lists of members in them.
 */
public final class VenueHosts
{
    private static final Set<String> OWN_NODE_KEYS = Set.of(NodeSetting.NODE_ID.key(), NodeSetting.MEMBERS.key(),
        NodeSetting.MEMBERS_PREVIOUS.key(), NodeSetting.DATA_DIR.key(), NodeSetting.COPIES_FROM.key(),
        NodeSetting.STANDBY.key());
    private static final Set<String> OWN_GATEWAY_KEYS = Set.of(GatewayContext.MEMBERS, GatewayContext.HTTP_HOST,
        GatewayContext.HTTP_PORT, GatewayContext.METRICS_HOST, GatewayContext.METRICS_PORT, GatewayContext.DATA_DIR);
    private static final String KEPT_OPTIONS = "--(records|events|fix)-(days|size)|--requests|--connections|--patience";

    private final Path directory;
    // Null where the hosts reach each other directly.
    private final Tunnels tunnels;

    public VenueHosts(final Path directory) throws IOException
    {
        this.directory = directory;
        tunnels = new VenueFolder(directory).exists() ? null : Tunnels.read(directory);
    }

    /** Whether a text can name a machine, and so a folder. */
    public static boolean isHostName(final String host)
    {
        return host.matches("\\p{Alnum}[\\p{Alnum}.-]{0,252}") && URI.create("http://" + host).getHost() != null &&
            !Set.of(NewVenue.AUTHORITY, "secrets", "data", "logs", VenueFolder.SHARDS, HostLists.MONITORING)
            .contains(host);
    }

    private List<VenueFolder> folders() throws IOException
    {
        return new VenueFolder(directory).machines();
    }

    /** The configurations of all nodes. */
    public List<Path> nodeFiles() throws IOException
    {
        final List<Path> files = new ArrayList<>();
        for (final VenueFolder folder : folders())
        {
            files.addAll(folder.nodeFiles());
        }
        return files;
    }

    /** The configuration of one standby node of each further shard that has any, by the shard's id. */
    public Map<Integer, Path> standbyFilesOfShards() throws IOException
    {
        final Map<Integer, Path> files = new TreeMap<>();
        for (final VenueFolder folder : folders())
        {
            for (final Map.Entry<Integer, VenueFolder> shard : folder.shards().entrySet())
            {
                shard.getValue().nodeFiles().stream().filter(file -> !settings(file).copiesFrom().nodes().isEmpty())
                    .forEach(file -> files.putIfAbsent(shard.getKey(), file));
            }
        }
        return files;
    }

    /** Makes a further shard's standby nodes its members, in their folders and in the operator's file. */
    public void setPromoted(final int shardId, final Members members) throws IOException
    {
        for (final VenueFolder folder : folders())
        {
            final VenueFolder shard = folder.shard(shardId);
            for (final Path file : shard.exists() ? shard.nodeFiles() : List.<Path>of())
            {
                final int nodeId = members.idOf(settings(file).node());
                if (nodeId >= 0)
                {
                    shard.setMembers(file, nodeId, members, Members.NONE);
                }
            }
        }
        if (Files.exists(directory.resolve(VenueFile.NAME)))
        {
            VenueFile.addShard(directory.resolve(VenueFile.NAME), shardId, members.toString());
        }
    }

    /** The client gateways of all hosts. Their addresses say http, also where they serve only TLS. */
    public List<URI> clientGateways() throws IOException
    {
        final List<URI> urls = new ArrayList<>();
        for (final VenueFolder folder : folders())
        {
            Optional.ofNullable(VenueFile.read(folder.venueFile()).clientGateway()).ifPresent(urls::add);
        }
        return urls;
    }

    /** Those by which the hosts' gateways are trusted; null for a folder without any. */
    public Path certificates()
    {
        final Path file = directory.resolve(VenueFolder.CERTIFICATES);

        return Files.exists(file) ? file : null;
    }

    /** By what nodes reach a host: its name, or its address in the tunnels. */
    public String addressOf(final String host)
    {
        return tunnels == null || tunnels.has(host) ? host : tunnels.addressOf(host);
    }

    public boolean hasTunnels()
    {
        return tunnels != null;
    }

    /**
     * Writes the folder of a host whose node is to copy the venue, unless an earlier call has.
     *
     * @param node its place in the list that it is going to have.
     */
    public Path add(final String host, final Members.Node node, final Members members, final Members copiesFrom)
        throws IOException
    {
        final VenueFolder folder = new VenueFolder(directory.resolve(host));
        if (isWritten(host, node, members, copiesFrom))
        {
            return folder.path();
        }
        final VenueFolder model = folders().get(0);
        final List<FolderProcess> processes = model.processes();
        final URI gateway = VenueFile.read(model.venueFile()).gateway();
        final NewVenue.Ports ports = gateway == null || gateway.getPort() == NewVenue.Ports.USUAL.gateway() ?
            NewVenue.Ports.USUAL : NewVenue.Ports.from(gateway.getPort(), model.nodeFiles().size());
        final NewVenue venue =
            new NewVenue(settingsOf(model, processes), ports, VenueSecrets.of(model), authority(model));
        // The model may be the folder that is written anew.
        final List<Path> backups = BackupSetup.backupsOf(model);
        final int connection = freeConnection();
        final String certificates = Files.readString(directory.resolve(VenueFolder.CERTIFICATES));
        for (int id = 0; id <= NewVenue.CONNECTION_MAX; id++)
        {
            Files.deleteIfExists(folder.path().resolve("node" + id + ".properties"));
        }
        folder.forgetFirstStart();
        Files.deleteIfExists(folder.path().resolve(VenueFolder.MARKET));
        venue.write(folder, new NewVenue.Machine(host, List.of(node), connection, members, copiesFrom, Members.NONE),
            List.of(host));
        Files.writeString(folder.path().resolve(VenueFolder.CERTIFICATES), certificates);
        FolderNotifier.copy(model, folder);
        NewShards.follow(folder, model);
        if (tunnels != null)
        {
            tunnels.renewKey(host);
        }
        if (!backups.isEmpty())
        {
            BackupSetup.follow(
                directory, folder, backups.get(0), Files.readString(model.path().resolve(BackupSetup.PUBLIC_KEY)));
        }
        return folder.path();
    }

    /**
     * The same as {@link #add} for a host that takes a member's place. It gets the settings of that member's host.
     *
     * @param notes is told which settings were not carried over, or may not suit the new host.
     */
    public Path replace(final String host, final Members.Node node, final Members members, final Members copiesFrom,
        final Consumer<String> notes) throws IOException
    {
        if (isWritten(host, node, members, copiesFrom))
        {
            return directory.resolve(host);
        }
        final Members.Node leaving = copiesFrom.nodes().get(node.nodeId());
        ReplacedHost old = null;
        for (final VenueFolder folder : folders())
        {
            final List<Path> files = folder.nodeFiles();
            if (files.size() == 1 && copiesFrom.idOf(settings(files.get(0)).node()) == leaving.nodeId())
            {
                old = new ReplacedHost(directory, folder, leaving);
            }
        }
        final int connection = freeConnection();
        final Path added = add(host, node, members, copiesFrom);
        if (old == null)
        {
            notes.accept("Not carried over: the settings of " + leaving.address() + ", as " + directory + " has no " +
                "folder for that node alone. Check the files in " + added + ".");
        }
        else
        {
            old.carryTo(new VenueFolder(added), node, connection, notes);
        }
        return added;
    }

    private boolean isWritten(final String host, final Members.Node node, final Members members, final Members venue)
    {
        final VenueFolder folder = new VenueFolder(directory.resolve(host));
        final Path file = folder.path().resolve("node" + node.nodeId() + ".properties");
        return folder.exists() && Files.exists(file) && isCopying(settings(file), node, members, venue);
    }

    /** For a venue on one machine, whose node 0 has moved to the host's address and whose others have left. */
    public void leaveLoopback(final String host, final Members before) throws IOException
    {
        final VenueFolder own = new VenueFolder(directory);
        if (own.exists())
        {
            new LoopbackExit(own, host).run(before.nodes().subList(1, before.nodes().size()));
        }
    }

    /** After the last {@link #add}: lets all hosts know the new ones. */
    public void connect() throws IOException
    {
        if (tunnels != null)
        {
            tunnels.write();
        }
        HostLists.write(directory);
    }

    private static boolean isCopying(
        final NodeContext settings, final Members.Node node, final Members members, final Members venue)
    {
        return settings.copiesFrom().hasSameNodes(venue) && settings.members().equals(members) &&
            settings.node().equals(node);
    }

    private static NodeContext settings(final Path file)
    {
        return NodeContext.load(file).concludeSettings();
    }

    // A venue of an earlier release has only self-signed certificates.
    private Authority authority(final VenueFolder model) throws IOException
    {
        final Path folder = directory.resolve(NewVenue.AUTHORITY);
        if (Files.isDirectory(folder))
        {
            return Authority.open(folder);
        }
        if (Files.exists(model.secrets().resolve(Authority.SERVER_KEY_FILE_NAME)))
        {
            throw new CommandFailure(directory + " has no " + NewVenue.AUTHORITY + ", so it can't give a new host a " +
                "certificate: name the folder that ./gavel init has written, which has those of all hosts");
        }
        final Authority authority = Authority.create(folder);
        final Path trusted = directory.resolve(VenueFolder.CERTIFICATES);
        Files.writeString(trusted, (Files.exists(trusted) ? "" :
            Files.readString(model.path().resolve(VenueFolder.CERTIFICATES))) + authority.certificatePem(),
            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return authority;
    }

    static NewVenue.Settings settingsOf(final VenueFolder model, final List<FolderProcess> processes)
        throws IOException
    {
        final NewVenue.Settings settings = new NewVenue.Settings();
        settings.node.clear();
        copy(TextFile.properties(model.nodeFiles().get(0)), OWN_NODE_KEYS, settings.node);
        copy(TextFile.properties(model.path().resolve("gateway.properties")), OWN_GATEWAY_KEYS, settings.gateway);
        settings.gateway.keySet().removeIf(key -> key.startsWith("gavel.gateway.limit."));
        settings.groups =
            Math.max(1, (int)processes.stream().filter(each -> each.is(FolderProcess.CLIENT_GATEWAY)).count());
        for (final FolderProcess process : processes)
        {
            switch (process.command().get(0))
            {
                case FolderProcess.NODE -> settings.nodeHeap = process.heap();
                case FolderProcess.GATEWAY -> settings.gatewayHeap = process.heap();
                case FolderProcess.CONSOLE -> settings.consoleHeap = process.heap();
                case FolderProcess.CLIENT_GATEWAY -> settings.clientGatewayHeap = keep(process, settings.clientGateway);
                case FolderProcess.REPORTER -> settings.reporterHeap = keep(process, settings.reporter);
                default ->
                {
                    // What an operator has added to one host is not for all.
                }
            }
        }
        return settings;
    }

    /** Takes over a process's limits, and returns its heap. */
    private static String keep(final FolderProcess process, final Map<String, String> options)
    {
        process.command().stream().map(word -> word.split("=")[0]).filter(word -> word.matches(KEPT_OPTIONS))
            .forEach(option -> options.put(option, process.option(option)));
        return process.heap();
    }

    private static void copy(final Properties from, final Set<String> without, final Map<String, String> to)
    {
        from.stringPropertyNames().stream().filter(key -> !without.contains(key))
            .forEach(key -> to.put(key, from.getProperty(key)));
    }

    // Two client gateways with one connection would end each other's sessions.
    private int freeConnection() throws IOException
    {
        final List<String> taken = new ArrayList<>();
        for (final VenueFolder folder : folders())
        {
            folder.processes().forEach(process -> taken.add(process.option("--connection")));
            if (folder.shard(1).exists())
            {
                folder.shard(1).processes().forEach(process -> taken.add(process.option("--connection")));
            }
        }
        return IntStream.rangeClosed(0, NewVenue.CONNECTION_MAX).filter(id -> !taken.contains(Integer.toString(id)))
            .findFirst().orElseThrow(() -> new CommandFailure("a venue has room for the client gateways of " +
            (NewVenue.CONNECTION_MAX + 1) + " hosts: remove the folder of one that is gone from " + directory));
    }

    /**
     * Writes the lists into all folders. The {@code processes.yaml} of a host that is in neither is renamed, so that
     * nothing takes it for a host any more.
     *
     * @param shutsOut whether such a host also loses its tunnels.
     * @return whether one has.
     */
    public boolean setMembers(final Members members, final Members standby, final boolean shutsOut) throws IOException
    {
        boolean hasShutOut = false;
        for (final VenueFolder folder : folders())
        {
            boolean isUsed = folder.path().equals(directory);
            for (final Path file : folder.nodeFiles())
            {
                final Members.Node node = settings(file).node();
                if (members.idOf(node) >= 0)
                {
                    folder.setMembers(file, members.idOf(node), members, standby);
                }
                else if (standby.idOf(node) >= 0)
                {
                    VenueFolder.rewrite(file, Map.of(NodeSetting.COPIES_FROM.key(), members.toString()));
                }
                isUsed |= members.idOf(node) >= 0 || standby.idOf(node) >= 0;
            }
            if (!isUsed)
            {
                final Path processes = folder.path().resolve(VenueFolder.PROCESSES);
                Files.move(processes, Path.of(processes + ".removed"), StandardCopyOption.REPLACE_EXISTING);
                if (tunnels != null && shutsOut && !hasShardNode(folder))
                {
                    tunnels.remove(folder.path().getFileName().toString());
                    hasShutOut = true;
                }
            }
        }
        final Path operators = directory.resolve(VenueFile.NAME);
        if (!new VenueFolder(directory).exists() && Files.exists(operators))
        {
            setOperatorsFile(operators, members);
        }
        connect();
        return hasShutOut;
    }

    private static boolean hasShardNode(final VenueFolder folder) throws IOException
    {
        for (final VenueFolder shard : folder.shards().values())
        {
            if (!shard.nodeFiles().isEmpty())
            {
                return true;
            }
        }
        return false;
    }

    private void setOperatorsFile(final Path file, final Members members) throws IOException
    {
        final VenueFile old = VenueFile.read(file);
        VenueFile first = old;
        for (final VenueFolder folder : folders())
        {
            first = members.idOf(settings(folder.nodeFiles().get(0)).node()) == 0 ?
                VenueFile.read(folder.venueFile()) : first;
        }
        final String trust = TextFile.properties(file).getProperty(VenueOptions.TRUST, "");
        new VenueFile(members.toString(), old.gateway(), first.clientGateway(), old.passwords(),
            old.defaultParticipant(), old.reports(), first.otherGroups())
            .withShardReports(old.shardReports()).withShards(old.shards()).write(file);
        VenueFolder.rewrite(file, Map.of(VenueOptions.TRUST, trust));
    }
}
