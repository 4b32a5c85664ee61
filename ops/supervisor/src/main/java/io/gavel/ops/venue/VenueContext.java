package io.gavel.ops.venue;

import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.ops.remote.VenueFile;
import io.gavel.process.Jvm;
import io.gavel.venue.ShardMap;
import org.agrona.SystemUtil;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** What a {@link LocalVenue} is started with. */
public final class VenueContext
{
    static final String SERVICE_HEAP = "256m";

    final Map<String, String> nodeProperties = new TreeMap<>();
    final Map<String, String> gatewayProperties = new TreeMap<>();
    final Map<String, Path> dataLinks = new TreeMap<>();
    private final Map<Integer, NodePlacement> placements = new TreeMap<>();
    private final NodePlacement gateway = new NodePlacement();
    private final NodePlacement clientGateway = new NodePlacement();
    private final NodePlacement courier = new NodePlacement();
    private Consumer<String> progress = line ->
    {
    };
    Preparation gatewayPreparation = directory ->
    {
    };
    Duration startTimeout = Duration.ofSeconds(60);
    String nodeHeap = "512m";
    String clientGatewayHeap = SERVICE_HEAP;
    // Null where there is no client gateway.
    List<String> clientGatewayOptions;
    String standbyForClients = "";
    boolean withFix;
    boolean withAuthority;
    boolean withReporter;
    boolean asksProcesses;
    // The lines of its settings; null where there is no notifier.
    List<String> notifierSettings;
    Path directoryParent = Path.of(System.getProperty("java.io.tmpdir"));
    private Path aotCache = Jvm.launcherCache();
    int nodes = 3;
    int shards = 1;
    int couriers = 1;
    private ObjIntConsumer<VenueContext> shardSetUp = (context, id) ->
    {
    };
    boolean withGateway = true;
    boolean keep;

    /** How many nodes there are: 1 or more, odd; the default is 3. */
    public VenueContext nodes(final int count)
    {
        nodes = count;
        return this;
    }

    /** How many clusters there are: 1 by default. Each has as many nodes, and a gateway and a reporter as the first. */
    public VenueContext shards(final int count)
    {
        if (count < 1 || count > ShardMap.SHARDS_MAX)
        {
            throw new IllegalArgumentException(count + " shards: expected 1 to " + ShardMap.SHARDS_MAX);
        }
        shards = count;
        return this;
    }

    /**
     * Changes the context of each further shard before it starts, also of one that is added later. That context has
     * this one's settings for every node and for the gateway, but none of its placements.
     */
    public VenueContext eachShard(final ObjIntConsumer<VenueContext> setUp)
    {
        shardSetUp = setUp;
        return this;
    }

    /** How many couriers start with the second shard: 1 to 4; the default is 1. */
    public VenueContext couriers(final int count)
    {
        if (count < 1 || count > LocalCourier.COUNT_MAX)
        {
            throw new IllegalArgumentException(count + " couriers: expected 1 to " + LocalCourier.COUNT_MAX);
        }
        couriers = count;
        return this;
    }

    /** How many clusters start: as set last. */
    public int shards()
    {
        return shards;
    }

    /** Those of {@code init}, with small heaps, and only the services that were asked for. */
    NewVenue.Settings settings(final VenueSecrets secrets)
    {
        final NewVenue.Settings settings = new NewVenue.Settings();
        settings.nodeHeap = inMebibytes(nodeHeap);
        settings.clientGatewayHeap = inMebibytes(clientGatewayHeap);
        settings.gatewayHeap = SERVICE_HEAP;
        settings.reporterHeap = SERVICE_HEAP;
        settings.services.removeIf(service -> !has(service));
        settings.node.putAll(secrets.nodeKeys());
        if (Boolean.getBoolean(Jvm.QUICK_START))
        {
            // It is for the optimizing compiler, and a third of a node's start.
            settings.node.put(NodeSetting.WARM_UP.key(), "0ms");
        }
        if (hasOtherBuild())
        {
            // Release 0.1.0 refuses these keys.
            settings.node.remove(NodeSetting.COLD_DIR.key());
            settings.node.remove(NodeSetting.COLD_KEEP_SIZE.key());
        }
        settings.node.putAll(nodeProperties);
        return settings;
    }

    /** New ones, for a venue that has no traders yet. */
    VenueSecrets newSecrets()
    {
        final VenueSecrets all = VenueSecrets.random(1);
        final Map<String, String> nodeKeys = new TreeMap<>(all.nodeKeys());
        if (hasOtherBuild())
        {
            // Earlier releases refuse these keys. Without them, nodes of every build derive the same ones.
            nodeKeys.remove(NodeSetting.NODE_KEY.key());
            nodeKeys.remove(NodeSetting.FOLLOWER_KEY.key());
        }
        return new VenueSecrets(
            Map.of(VenueFile.OPERATOR, all.passwords().get(VenueFile.OPERATOR)), nodeKeys, all.files());
    }

    private boolean hasOtherBuild()
    {
        return placements.values().stream().anyMatch(node -> !node.build.isEmpty());
    }

    private boolean has(final NewVenue.Service service)
    {
        return switch (service)
        {
            case GATEWAY -> withGateway;
            case CLIENT_GATEWAY -> clientGatewayOptions != null;
            case FIX -> withFix && clientGatewayOptions != null;
            case REPORTER -> withReporter;
            case CONSOLE -> false;
        };
    }

    private static String inMebibytes(final String heap)
    {
        return (SystemUtil.parseSize("heap", heap) >> 20) + "m";
    }

    VenueContext ofShard(final int shardId)
    {
        final VenueContext shard = new VenueContext().nodes(nodes).nodeHeap(nodeHeap).withGateway(withGateway)
            .startTimeout(startTimeout).aotCache(aotCache).progress(line -> progress("shard " + shardId + ": " + line));
        shard.withReporter = withReporter;
        shard.asksProcesses = asksProcesses;
        // Its market data is reached through the same client gateway.
        shard.clientGatewayOptions = clientGatewayOptions;
        shard.nodeProperties.putAll(nodeProperties);
        shard.gatewayProperties.putAll(gatewayProperties);
        if (gatewayProperties.containsKey(ItchSettings.DESTINATIONS))
        {
            shard.withItch();
        }
        shardSetUp.accept(shard, shardId);
        return shard;
    }

    /** Whether there is a gateway: the default is true. */
    public VenueContext withGateway(final boolean isWanted)
    {
        withGateway = isWanted;
        return this;
    }

    /** Adds a client gateway, with further options of {@code client-gateway serve}: by default there is none. */
    public VenueContext withClientGateway(final String... options)
    {
        clientGatewayOptions = List.of(options);
        return this;
    }

    /** The nodes of a standby region, which {@link LocalVenue#clientMembers()} names after the members. */
    public VenueContext standbyForClients(final String nodes)
    {
        standbyForClients = nodes;
        return this;
    }

    /** Has the client gateway accept FIX sessions too. */
    public VenueContext withFix()
    {
        withFix = true;
        return this;
    }

    /** Gives the client gateway TLS with a certificate of an authority, as {@code init} does. */
    public VenueContext withAuthority()
    {
        withAuthority = true;
        return this;
    }

    /** Adds a reporter, which the venue's file names: by default there is none. */
    public VenueContext withReporter()
    {
        withReporter = true;
        return this;
    }

    /** Gives all gateways one notifier, with settings beyond its database and address, such as "mailbox=EMAIL". */
    public VenueContext withNotifier(final String... settings)
    {
        notifierSettings = List.of(settings);
        return this;
    }

    /** The largest heap of the client gateway: as {@code -Xmx} takes it; the default is 256m. */
    public VenueContext clientGatewayHeap(final String size)
    {
        clientGatewayHeap = size;
        return this;
    }

    /** Whether the directory stays when the venue is closed: the default is false. */
    public VenueContext keep(final boolean isKept)
    {
        keep = isKept;
        return this;
    }

    /** Whether the directory stays when the venue is closed: as set last. */
    public boolean isKept()
    {
        return keep;
    }

    /**
     * The ahead-of-time cache that the processes start with: classes that are loaded, and profiles by which they are
     * compiled. A JVM that the cache is not for leaves it alone.
     *
     * @param file that the launcher made, or null for none; the default is the one that this process has.
     */
    public VenueContext aotCache(final Path file)
    {
        aotCache = file;
        return this;
    }

    /** The ahead-of-time cache that the processes start with: null for none. */
    public Path aotCache()
    {
        return aotCache;
    }

    /**
     * Where the venue's directory is made: by it, on which disk its nodes write.
     *
     * @param parent an existing directory; the default is that for temporary files.
     */
    public VenueContext directoryIn(final Path parent)
    {
        directoryParent = parent;
        return this;
    }

    /** How long the leader, and then the gateway, may take to answer: the default is 60 s. */
    public VenueContext startTimeout(final Duration timeout)
    {
        startTimeout = timeout;
        return this;
    }

    /** Receives a line about how far the start is. */
    public VenueContext progress(final Consumer<String> listener)
    {
        progress = listener;
        return this;
    }

    void progress(final String line)
    {
        progress.accept(line);
    }

    /** The largest heap of a node: as {@code -Xmx} takes it; the default is 512m. */
    public VenueContext nodeHeap(final String size)
    {
        nodeHeap = size;
        return this;
    }

    /** Sets a configuration key of the gateway: as in its configuration file. */
    public VenueContext gatewayProperty(final String key, final String value)
    {
        gatewayProperties.put(key, value);
        return this;
    }

    /** Has the gateway send its ITCH feed to a port of the loopback address, with retransmission and snapshots. */
    public VenueContext withItch()
    {
        final int base = FreePorts.blocks(1);
        return gatewayProperty(ItchSettings.DESTINATIONS, "127.0.0.1:" + base)
            .gatewayProperty(ItchSettings.REQUEST_PORT, Integer.toString(base + 1))
            .gatewayProperty(ItchSettings.SNAPSHOT_PORT, Integer.toString(base + 2));
    }

    /** What {@link #gatewayProperty(String, String)} has set, or null. */
    public String gatewayProperty(final String key)
    {
        return gatewayProperties.get(key);
    }

    /** Prepares the data directory of the gateway, while the nodes start and before the gateway does. */
    public VenueContext gatewayPreparation(final Preparation task)
    {
        gatewayPreparation = task;
        return this;
    }

    /** What is done once with a directory. */
    @FunctionalInterface
    public interface Preparation
    {
        void prepare(Path directory) throws IOException;
    }

    /** When the nodes count an entry as written: the default is {@code sync}, as {@code init} sets it. */
    public VenueContext durability(final Durability mode)
    {
        return nodeProperty(NodeSetting.DURABILITY.key(), mode.text());
    }

    /** Sets a configuration key of every node: as in a node's configuration file. */
    public VenueContext nodeProperty(final String key, final String value)
    {
        nodeProperties.put(key, value);
        return this;
    }

    /**
     * Where and how one node runs: its JVM's flags, settings of its own, its address.
     *
     * @return to be set; as every other node where nothing is.
     */
    public NodePlacement node(final int nodeId)
    {
        return placements.computeIfAbsent(nodeId, id -> new NodePlacement());
    }

    /** How the process of the market data gateway is started. */
    public NodePlacement gateway()
    {
        return gateway;
    }

    /** In the context of shard 1: how the process of the first courier is started. */
    public NodePlacement courier()
    {
        return courier;
    }

    /** How the process of the client gateway is started. */
    public NodePlacement clientGateway()
    {
        return clientGateway;
    }

    /** Has the nodes tell the health of all other processes, as under {@code up}. No node may have its own network. */
    public VenueContext askingProcesses()
    {
        asksProcesses = true;
        return this;
    }

    /** Makes a directory of the venue's data, such as {@code reporter}, a link to a new one elsewhere. */
    public VenueContext linkData(final String name, final Path target)
    {
        dataLinks.put(name, target);
        return this;
    }
}
