package io.gavel.chaos.fault;

import io.gavel.chaos.fault.election.ElectionTraps;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Startup;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * All makers of faults of one venue, as far as this machine has them: each node gets a network, a clock and a disk of
 * its own, syncs that can be slow, and endpoints that can lose packets. Nothing is wrong until somebody makes it so.
 */
public final class FaultMakers implements AutoCloseable
{
    private static final long DISK_BYTES = 2L << 30;
    // A reporter wants gigabytes to be free. Only what is written takes memory.
    private static final long SERVICE_DISK_BYTES = 16L << 30;

    private final BridgedNetwork network;
    private final PacketFaults packets;
    private final List<WallClock> clocks = new ArrayList<>();
    private final List<SlowSyncs> syncs = new ArrayList<>();
    private final List<SmallDisk> disks = new ArrayList<>();
    private final Map<String, SmallDisk> serviceDisks = new TreeMap<>();
    private final List<PoweredDisk> poweredDisks = new ArrayList<>();
    private Perimeter perimeter;
    private TestHosts hosts;
    private PostgresServer database;
    private ElectionTraps elections;

    private FaultMakers(final BridgedNetwork network, final int nodes)
    {
        this.network = network;
        packets = new PacketFaults(nodes);
    }

    /**
     * Makes what this machine has, and places a venue's nodes in it.
     *
     * @param context of a venue that is not started.
     */
    public static FaultMakers equip(final VenueContext context, final int nodes, final long seed)
    {
        return Startup.orClose(withNetworkIfAvailable(nodes), makers ->
        {
            makers.place(context, nodes, seed);
            if (SmallDisk.unavailable().isEmpty())
            {
                makers.placeOnSmallDisks(context, nodes);
            }
        });
    }

    /** As {@link #equip}, but with disks that can lose power in place of the small ones. */
    public static FaultMakers combined(final VenueContext context, final int nodes, final long seed) throws IOException
    {
        return Startup.orClose(withNetworkIfAvailable(nodes), makers ->
        {
            makers.place(context, nodes, seed);
            if (PoweredDisk.unavailable().isEmpty())
            {
                makers.placeOnPoweredDisks(context, nodes);
            }
        });
    }

    private static FaultMakers withNetworkIfAvailable(final int nodes)
    {
        return new FaultMakers(BridgedNetwork.unavailable().isEmpty() ? BridgedNetwork.create(nodes) : null, nodes);
    }

    /** Places a venue that is not started behind its firewall, and makes nothing else. */
    public static FaultMakers behindFirewall(final VenueContext context)
    {
        return Startup.orClose(new FaultMakers(BridgedNetwork.create(Perimeter.MACHINES), 0), makers ->
        {
            makers.perimeter = new Perimeter(makers.network);
            makers.perimeter.place(context);
        });
    }

    /** Prepares a venue that is not started for so many {@link TestHosts}, and makes nothing else. */
    public static FaultMakers onHosts(final VenueContext context, final int count, final TestHosts.Layout layout)
        throws IOException
    {
        final TestHosts hosts = new TestHosts(count);
        return Startup.orClose(new FaultMakers(hosts.network(), 0), makers ->
        {
            makers.hosts = hosts;
            layout.arrange(hosts, context);
        });
    }

    /** The hosts of a venue that is {@linkplain #onHosts on some}. */
    public TestHosts hosts()
    {
        return Objects.requireNonNull(hosts, "the venue is not on test hosts");
    }

    /** Starts a PostgreSQL server for the records of a venue's client gateways, and makes nothing else. */
    public static FaultMakers withDatabase(final VenueContext context) throws IOException
    {
        final FaultMakers makers = new FaultMakers(null, 0);
        makers.database = new PostgresServer();
        context.withClientGateway("--records=" + makers.database.urlWithoutPassword()).clientGateway()
            .environment("PGPASSFILE", makers.database.passwordFile().toString());
        return makers;
    }

    /** Gives each node of a venue that is not started a disk that can lose power, and makes nothing else. */
    public static FaultMakers withPoweredDisks(final VenueContext context, final int nodes) throws IOException
    {
        return Startup.orClose(new FaultMakers(null, 0), makers -> makers.placeOnPoweredDisks(context, nodes));
    }

    /** Gives each node of a venue that is not started a trap for its elections, and endpoints that lose packets. */
    public static FaultMakers withElectionTraps(final VenueContext context, final int nodes, final long seed)
        throws IOException
    {
        return Startup.orClose(new FaultMakers(null, nodes), makers ->
        {
            makers.elections = new ElectionTraps();
            for (int nodeId = 0; nodeId < nodes; nodeId++)
            {
                makers.elections.place(context.node(nodeId));
                makers.packets.place(nodeId, context.node(nodeId), seed + nodeId);
            }
        });
    }

    /** The traps of a venue {@linkplain #withElectionTraps that has some}. */
    public ElectionTraps elections()
    {
        return Objects.requireNonNull(elections, "the venue's nodes have no traps");
    }

    private void place(final VenueContext context, final int nodes, final long seed)
    {
        if (network != null)
        {
            network.place(context);
        }
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            packets.place(nodeId, context.node(nodeId), seed + nodeId);
            final List<PreloadedLibrary> libraries = new ArrayList<>();
            if (WallClock.unavailable().isEmpty())
            {
                clocks.add(new WallClock());
                libraries.add(clock(nodeId).library);
            }
            if (SlowSyncs.unavailable().isEmpty())
            {
                syncs.add(new SlowSyncs());
                libraries.add(syncs(nodeId).library);
            }
            PreloadedLibrary.environment(libraries).forEach(context.node(nodeId)::environment);
        }
    }

    /** Puts the nodes, and some directories of the venue's data, each on a disk of its own. */
    public static FaultMakers withSmallDisks(
        final VenueContext context, final int nodes, final List<String> directories)
    {
        return Startup.orClose(new FaultMakers(null, 0), makers ->
        {
            makers.placeOnSmallDisks(context, nodes);
            for (final String name : directories)
            {
                makers.serviceDisks.put(name, SmallDisk.mount(name, SERVICE_DISK_BYTES));
                context.linkData(name, makers.disk(name).directory().resolve("data"));
            }
        });
    }

    /** That of a directory which {@link #withSmallDisks} was given. */
    public SmallDisk disk(final String directory)
    {
        return Objects.requireNonNull(serviceDisks.get(directory), () -> directory + " has no disk of its own");
    }

    private void placeOnSmallDisks(final VenueContext context, final int nodes)
    {
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            disks.add(SmallDisk.mount("node" + nodeId, DISK_BYTES));
            context.node(nodeId).dataDir(disk(nodeId).directory().resolve("data"));
        }
    }

    private void placeOnPoweredDisks(final VenueContext context, final int nodes) throws IOException
    {
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            poweredDisks.add(PoweredDisk.make("node" + nodeId));
            context.node(nodeId).dataDir(poweredDisk(nodeId).dataDir());
        }
    }

    /** The nodes' links. */
    public BridgedNetwork network()
    {
        if (network == null)
        {
            throw new FaultException(BridgedNetwork.unavailable().orElse("there is no network"));
        }
        return network;
    }

    /** The firewall of a venue that is {@linkplain #behindFirewall behind one}. */
    public Perimeter perimeter()
    {
        return Objects.requireNonNull(perimeter, "the venue has no firewall");
    }

    /** The nodes' packets: of all nodes. */
    public PacketFaults packets()
    {
        return packets;
    }

    /** A node's clock. */
    public WallClock clock(final int nodeId)
    {
        return of(clocks, nodeId, () -> WallClock.unavailable().orElse("there is no clock"));
    }

    /** A node's syncs. */
    public SlowSyncs syncs(final int nodeId)
    {
        return of(syncs, nodeId, () -> SlowSyncs.unavailable().orElse("the node's syncs can't be delayed"));
    }

    /** A node's disk. */
    public SmallDisk disk(final int nodeId)
    {
        return of(disks, nodeId, () -> SmallDisk.unavailable().orElse("there is no disk"));
    }

    /** A node's disk, in a venue {@linkplain #withPoweredDisks whose disks can lose power}. */
    public PoweredDisk poweredDisk(final int nodeId)
    {
        return of(poweredDisks, nodeId, () -> "the venue's disks can't lose power");
    }

    private static <T> T of(final List<T> makers, final int nodeId, final Supplier<String> unavailable)
    {
        if (makers.isEmpty())
        {
            throw new FaultException(unavailable.get());
        }
        return makers.get(nodeId);
    }

    /** Ends all faults: links carry, packets arrive in time, clocks show the true time, disks are fast and free. */
    public void heal()
    {
        if (network != null)
        {
            network.heal();
        }
        packets.heal();
        clocks.forEach(clock -> clock.shift(Duration.ZERO));
        syncs.forEach(each -> each.delay(Duration.ZERO));
        disks.forEach(SmallDisk::free);
        serviceDisks.values().forEach(SmallDisk::free);
        poweredDisks.forEach(PoweredDisk::free);
    }

    /**
     * Copies the nodes' data from their disks, before those are removed. The nodes have to be dead.
     *
     * @param directory where {@code node0} and so on are made.
     */
    public void keepData(final Path directory)
    {
        final List<Path> dataDirs = new ArrayList<>();
        disks.forEach(disk -> dataDirs.add(disk.directory().resolve("data")));
        poweredDisks.forEach(disk -> dataDirs.add(disk.dataDir()));
        for (int nodeId = 0; nodeId < dataDirs.size(); nodeId++)
        {
            SystemCommand.run("cp", "-a", "--sparse=always", dataDirs.get(nodeId).toString(),
                directory.resolve("node" + nodeId).toString());
        }
        serviceDisks.forEach((name, disk) ->
        {
            SystemCommand.run("rm", "-f", directory.resolve(name).toString());
            SystemCommand.run("cp", "-a", "--sparse=always", disk.directory().resolve("data").toString(),
                directory.resolve(name).toString());
        });
    }

    /** Removes everything; the venue has to be closed. Goes on to the end where something can't be removed. */
    @Override
    public void close()
    {
        final List<AutoCloseable> all = new ArrayList<>(clocks);
        all.addAll(syncs);
        all.addAll(disks);
        all.addAll(serviceDisks.values());
        all.addAll(poweredDisks);
        all.add(packets);
        all.add(elections);
        all.add(hosts);
        all.add(network);
        all.add(database);
        CloseHelper.closeAll(all);
    }
}
