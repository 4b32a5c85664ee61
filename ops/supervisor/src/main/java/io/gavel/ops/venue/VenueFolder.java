package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.format.Directories;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The folder that {@code init} writes and {@code up} runs: a whole venue, or one machine's part of it. */
public record VenueFolder(Path path)
{
    static final String PROCESSES = "processes.yaml";
    static final String MARKET = "market.yaml";
    static final String SHARDS = "shards";
    static final String CERTIFICATES = VenueFile.CERTIFICATES_NAME;

    /** This folder and those in it, as far as they are a machine's. */
    List<VenueFolder> machines() throws IOException
    {
        return Stream.concat(Stream.of(path), Directories.entries(path).stream())
            .map(VenueFolder::new).filter(VenueFolder::exists).toList();
    }

    /** This machine's part of a further shard, which may not exist. */
    VenueFolder shard(final int shardId)
    {
        return new VenueFolder(path.resolve(SHARDS).resolve(Integer.toString(shardId)));
    }

    /** Where this machine keeps the data of a further shard. It is there once {@code up} has run that shard. */
    public Path dataOfShard(final int shardId)
    {
        return shard(shardId).data();
    }

    /** Those that exist, by id. */
    Map<Integer, VenueFolder> shards()
    {
        final Map<Integer, VenueFolder> shards = new TreeMap<>();
        IntStream.range(1, ShardMap.SHARDS_MAX).filter(id -> shard(id).exists())
            .forEach(id -> shards.put(id, shard(id)));
        return shards;
    }

    /** Lets commands and the console on this machine find its shards. What the file has of one stays. */
    void nameShards() throws IOException
    {
        final VenueFile own = VenueFile.read(venueFile());
        for (final Map.Entry<Integer, VenueFolder> shard : shards().entrySet())
        {
            final VenueFile named = VenueFile.read(shard.getValue().venueFile());
            if (!own.shards().containsKey(shard.getKey()))
            {
                rewrite(venueFile(), Map.of(NodeSetting.MEMBERS.key() + "." + shard.getKey(), named.members(),
                    "gavel.gateway.url." + shard.getKey(), Objects.toString(named.gateway(), "")));
            }
            final String place = named.reports();
            if (place != null && own.reports() != null && !own.shardReports().containsKey(shard.getKey()))
            {
                rewrite(venueFile(), Map.of("gavel.reports." + shard.getKey(), place.replace(path + "/", "")));
            }
        }
    }

    void setSdkPort(final int port) throws IOException
    {
        final Path file = path.resolve(PROCESSES);
        Files.writeString(file, Files.readString(file).replaceAll("(--sdk-port[\\s=,]+)\\d+", "$1" + port));
    }

    /** In the folder of shard 1. */
    Path courierPassword()
    {
        return secrets().resolve(NewShards.COURIER + ".password");
    }

    Path venueFile()
    {
        return path.resolve(VenueFile.NAME);
    }

    Path secrets()
    {
        return path.resolve("secrets");
    }

    Path data()
    {
        return path.resolve("data");
    }

    Path logs()
    {
        return path.resolve("logs");
    }

    /** Where {@code init} writes the configuration of a node or a market data gateway. */
    Path config(final String process)
    {
        return path.resolve(process + ".properties");
    }

    Path log(final String process)
    {
        return logs().resolve(process + ".log");
    }

    /** Whoever makes this file has {@code up} read the list of processes again. */
    Path reloadRequest()
    {
        return data().resolve("processes.reload");
    }

    /** Adds an item to the list of processes. */
    void addProcess(final String yaml) throws IOException
    {
        Files.writeString(path.resolve(PROCESSES), yaml, StandardOpenOption.APPEND);
    }

    /** Writes the list anew, without its comments. A process that the change makes null is left out. */
    void changeProcesses(final UnaryOperator<FolderProcess> change) throws IOException
    {
        Files.writeString(path.resolve(PROCESSES), processes().stream().map(change).filter(Objects::nonNull)
            .map(FolderProcess::yaml).collect(Collectors.joining("", "processes:\n", "")));
    }

    List<FolderProcess> processes() throws IOException
    {
        return FolderProcess.read(path.resolve(PROCESSES));
    }

    /** Where a process that is no node serves its metrics, as host:port; null if it does not. */
    String metricsAddress(final FolderProcess service) throws IOException
    {
        if (!service.is(FolderProcess.GATEWAY) || service.option("--config") == null)
        {
            return "0".equals(service.option("--metrics-port")) ? null : service.address("--metrics-port");
        }
        final Properties keys = TextFile.properties(path.resolve(service.option("--config")));
        final String port = keys.getProperty(GatewayContext.METRICS_PORT, "").strip();

        return port.matches("0?") ? null :
            keys.getProperty(GatewayContext.METRICS_HOST, NewVenue.LOOPBACK).strip() + ":" + port;
    }

    /** The configurations of its nodes. */
    List<Path> nodeFiles() throws IOException
    {
        return processes().stream().filter(each -> each.is(FolderProcess.NODE))
            .map(node -> path.resolve(node.option("--config"))).toList();
    }

    /** Those of the consoles and backups of its machines, which may know what a restore has lost. */
    public List<Path> witnessDirectories() throws IOException
    {
        final List<Path> found = new ArrayList<>();
        // A venue's file may also lie in any other folder, beside the folders of other venues.
        final boolean isOfInit = exists() || Files.isDirectory(path.resolve(NewVenue.AUTHORITY));
        for (final VenueFolder machine : isOfInit ? machines() : List.<VenueFolder>of())
        {
            found.addAll(machine.directories(FolderProcess.CONSOLE, "--data"));
            found.addAll(machine.directories(FolderProcess.BACKUP, "--dir"));
        }
        return found;
    }

    /** What an option names in each process that runs a command. */
    List<Path> directories(final String commandName, final String option) throws IOException
    {
        return processes().stream().filter(each -> each.is(commandName) && each.option(option) != null)
            .map(each -> path.resolve(each.option(option))).distinct().toList();
    }

    /** On the first of several hosts, until the first start or until its shard is added: the operator's password. */
    Path firstPassword()
    {
        return secrets().resolve(VenueFile.OPERATOR + ".password");
    }

    /** In the operator's folder, and on the first of several hosts until the first start. */
    Path emergencyPassword()
    {
        return secrets().resolve(VenueSecrets.EMERGENCY + ".password");
    }

    /** In a later shard's folder on the first host, until that shard is added: the password that fills it. */
    Path fillPassword()
    {
        return secrets().resolve("fill.password");
    }

    /** Deletes the passwords that only the first start needs. The operator's folder has them. */
    void forgetFirstStart() throws IOException
    {
        if (Files.exists(firstPassword()))
        {
            Files.deleteIfExists(secrets().resolve(VenueSecrets.TRADER + ".password"));
            Files.deleteIfExists(secrets().resolve(VenueSecrets.OTHER_TRADER + ".password"));
            Files.deleteIfExists(emergencyPassword());
            Files.delete(firstPassword());
        }
    }

    /** Writes a node's place into its configuration, and the members into the files of the other processes. */
    void setMembers(final Path nodeFile, final int nodeId, final Members members, final Members standby)
        throws IOException
    {
        setMembers(members);
        rewrite(nodeFile, Map.of(NodeSetting.MEMBERS.key(), members.toString(),
            NodeSetting.NODE_ID.key(), Integer.toString(nodeId), NodeSetting.STANDBY.key(), standby.toString(),
            NodeSetting.COPIES_FROM.key(), ""));
    }

    /** Writes the members into the files of commands and services. */
    void setMembers(final Members members) throws IOException
    {
        final Map<String, String> list = Map.of(NodeSetting.MEMBERS.key(), members.toString());
        rewrite(venueFile(), list);
        if (Files.exists(config(FolderProcess.GATEWAY)))
        {
            rewrite(config(FolderProcess.GATEWAY), list);
        }
    }

    /** Sets keys of a properties file, and leaves its other lines as they are. An empty value removes its key. */
    static void rewrite(final Path file, final Map<String, String> keys) throws IOException
    {
        final Properties before = TextFile.properties(file);
        final StringWriter text = new StringWriter();
        try (Reader in = TextFile.open(file))
        {
            in.transferTo(text);
        }
        String lines = text.toString().stripTrailing() + "\n";
        boolean isChanged = false;
        for (final Map.Entry<String, String> key : new TreeMap<>(keys).entrySet())
        {
            if (!key.getValue().equals(before.getProperty(key.getKey(), "").strip()))
            {
                isChanged = true;
                // With the lines that continue it.
                lines = lines.replaceAll("(?m)^\\h*" + Pattern.quote(key.getKey()) + "[\\h=:](.*\\\\\\R)*.*\\R", "") +
                    (key.getValue().isEmpty() ? "" : key.getKey() + "=" + key.getValue() + "\n");
            }
        }
        if (isChanged)
        {
            final Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            Secrets.write(file, lines);
            Files.setPosixFilePermissions(file, mode);
        }
    }

    /** Whether {@code init} has written it. */
    public boolean exists()
    {
        return Files.exists(path.resolve(PROCESSES));
    }

    Path lockFile()
    {
        return data().resolve("up.lock");
    }

    /** Keeps a second {@code up} away until the channel is closed; null where one runs. */
    FileChannel lock() throws IOException
    {
        Secrets.directory(data());
        final FileChannel channel = FileChannel.open(lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isHeld = false;
        try
        {
            isHeld = channel.tryLock() != null;
            return isHeld ? channel : null;
        }
        catch (final OverlappingFileLockException heldByThisProcess)
        {
            return null;
        }
        finally
        {
            if (!isHeld)
            {
                channel.close();
            }
        }
    }

    boolean isUp() throws IOException
    {
        try (FileChannel lock = lock())
        {
            return lock == null;
        }
    }
}
