package io.gavel.ops.venue;

import io.gavel.cluster.logon.FollowerKeys;
import io.gavel.ops.cli.Secrets;
import io.gavel.process.Jvm;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Writes the configuration files of a local venue's processes, and the file by which commands find it. */
final class VenueConfigurations
{
    private final VenueContext context;
    private final Path directory;
    private Members members;
    private final URI gateway;
    private final LocalClientGateway clientGateway;
    private final Map<String, String> passwords = new TreeMap<>();
    private final String operatorVerifier;
    // Empty where the nodes derive it.
    private final String randomFollowerKey;
    private String defaultParticipant;
    private final Map<Integer, String> shardReports = new TreeMap<>();
    private final Map<Integer, VenueFile.Shard> shards = new TreeMap<>();
    // Before the names of its processes.
    private final String prefix;

    /**
     * Makes up the operator's password.
     *
     * @param directory     where the files go.
     * @param gateway       where its gateway answers.
     * @param clientGateway null where it has none.
     */
    VenueConfigurations(
        final VenueContext context,
        final Path directory,
        final Members members,
        final URI gateway,
        final LocalClientGateway clientGateway)
    {
        this.context = context;
        this.directory = directory;
        this.members = members;
        this.gateway = gateway;
        this.clientGateway = clientGateway;
        prefix = "";
        final String password = Secrets.random();
        passwords.put(VenueFile.OPERATOR, password);
        operatorVerifier = Secrets.verifier(password.toCharArray()).format();
        // A node of an older build refuses a file with that key.
        final boolean isOfThisBuild =
            members.nodes().stream().allMatch(node -> context.node(node.nodeId()).build.isEmpty());
        randomFollowerKey = isOfThisBuild ? ArchiveCredentials.newFollowerKey() : "";
    }

    /** Of a further shard, which has the secrets of the first. */
    VenueConfigurations(final VenueContext context, final Path directory, final Members members, final URI gateway,
        final VenueConfigurations first, final int shardId)
    {
        this.context = context;
        this.directory = directory;
        this.members = members;
        this.gateway = gateway;
        clientGateway = null;
        prefix = "shard " + shardId + " ";
        passwords.put(VenueFile.OPERATOR, new String(first.operatorPassword()));
        operatorVerifier = first.operatorVerifier;
        randomFollowerKey = first.randomFollowerKey;
    }

    /** A process of this shard, as a person knows it. */
    String nameOf(final String process)
    {
        return prefix + process;
    }

    /** The operator's secret: a copy. */
    synchronized char[] operatorPassword()
    {
        return passwords.get(VenueFile.OPERATOR).toCharArray();
    }

    String followerKey()
    {
        return new FollowerKeys(ScramSha256.Verifier.parse(operatorVerifier), randomFollowerKey, "").current();
    }

    /** Writes a node's configuration: its process, not started. */
    ChildProcess node(final String name, final Members.Node node, final Members list, final NodePlacement placement)
        throws IOException
    {
        final Properties properties = new Properties();
        properties.setProperty("gavel.profile", "small");
        properties.setProperty("gavel.node.id", Integer.toString(node.nodeId()));
        properties.setProperty("gavel.members", list.toString());
        properties.setProperty("gavel.data.dir",
            placement.dataDirOr(directory.resolve(name)).toString());
        properties.setProperty("gavel.operator.verifier", operatorVerifier);
        if (!randomFollowerKey.isEmpty())
        {
            properties.setProperty("gavel.follower.key", randomFollowerKey);
        }
        if (Boolean.getBoolean(Jvm.QUICK_START))
        {
            // It is for the optimizing compiler, and a third of a node's start.
            properties.setProperty("gavel.warm.up", "0ms");
        }
        context.nodeProperties.forEach(properties::setProperty);
        placement.properties.forEach(properties::setProperty);
        final Path config = directory.resolve(name + ".properties");
        VenueFile.store(properties, config, "Node " + node.nodeId());
        return new ChildProcess(nameOf("node " + node.nodeId()), context.nodeHeap, VenueChild.NODE, config,
            directory.resolve(name + ".log"), placement, context.aotCache());
    }

    /** Writes the gateway's configuration: its process, not started. */
    ChildProcess gateway() throws IOException
    {
        final Properties properties = new Properties();
        properties.setProperty("gavel.members", members.toString());
        properties.setProperty("gavel.gateway.http.host", gateway.getHost());
        properties.setProperty("gavel.gateway.http.port", Integer.toString(gateway.getPort()));
        properties.setProperty("gavel.gateway.data.dir", directory.resolve("gateway").toString());
        if (clientGateway != null)
        {
            // All clients come from the client gateway's address, and it has limited them already.
            properties.setProperty("gavel.gateway.limit.connections", "0");
            properties.setProperty("gavel.gateway.limit.requests", "0");
            properties.setProperty("gavel.gateway.limit.messages", "0");
        }
        context.gatewayProperties.forEach(properties::setProperty);
        final Path config = directory.resolve("gateway.properties");
        VenueFile.store(properties, config, "Gateway");
        // Not in the file, as a gateway of an older build refuses keys that it does not know.
        context.gateway().environment.put(ArchiveCredentials.FOLLOWER_KEY_VARIABLE, followerKey());
        return new ChildProcess(nameOf("gateway"), "256m", FolderProcess.GATEWAY,
            Files.writeString(directory.resolve("gateway.arguments"), "gateway\n--config=" + config),
            directory.resolve("gateway.log"), context.gateway(), context.aotCache());
    }

    /**
     * Adds a password to the venue's file.
     *
     * @param isDefault true where commands that name nobody should be this participant's.
     */
    synchronized void putPassword(final String name, final char[] password, final boolean isDefault)
        throws IOException
    {
        passwords.put(name, new String(password));
        if (isDefault)
        {
            defaultParticipant = name;
        }
        writeVenueFile();
    }

    /** Writes another list into the files of the gateways and of commands. */
    synchronized void setMembers(final Members list) throws IOException
    {
        if (context.withGateway)
        {
            VenueFolder.rewrite(
                directory.resolve("gateway.properties"), Map.of("gavel.members", list.toString()));
        }
        if (clientGateway != null)
        {
            clientGateway.setMembers(list);
        }
        members = list;
        writeVenueFile();
    }

    /** Names a further shard in the venue's file. */
    synchronized void addShard(final int shardId, final VenueConfigurations shard) throws IOException
    {
        shards.put(shardId, new VenueFile.Shard(shard.members.toString(), context.withGateway ? shard.gateway : null));
        if (context.withReporter)
        {
            shardReports.put(shardId, shard.directory.getFileName().resolve(LocalReporter.NAME).toString());
        }
        writeVenueFile();
    }

    /** Writes the file by which commands find the venue. */
    synchronized void writeVenueFile() throws IOException
    {
        new VenueFile(members.toString(), context.withGateway ? gateway : null,
            clientGateway == null ? null : URI.create(clientGateway.url()), passwords, defaultParticipant,
            clientGateway != null && clientGateway.hasFix() ? clientGateway.fixDirectory() : null,
            context.withReporter ? LocalReporter.NAME : null).withShardReports(shardReports)
            .withShards(shards).write(venueFile());
    }

    /** The file by which commands find the venue: absolute path. */
    Path venueFile()
    {
        return directory.resolve(VenueFile.NAME);
    }
}
