package io.gavel.cluster;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Members;
import org.awaitility.Awaitility;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;

/** The directories of nodes that traded, took snapshots, and were stopped or killed: made by Aeron, for readers. */
public final class StoppedVenue
{
    private static final int ORDERS = 600;
    private static final int SNAPSHOTS = 2;
    private static final long CASH = 1_000_000_000_000L;

    private StoppedVenue()
    {
    }

    /**
     * Runs one node, and leaves its files as a kill does.
     *
     * @param dir  where its directory is made.
     * @param seed of the orders.
     * @return the node's directory, as it was left.
     * @throws IOException where it cannot be run.
     */
    public static Path kill(final Path dir, final long seed) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            trade(cluster.members(), cluster.statusClient(), seed);
            cluster.stopAsIfKilled(0);
            copy(cluster.dataDir(0), dir.resolve("node0"));
            return dir.resolve("node0");
        }
    }

    /**
     * Runs one node in this process, stops it, and takes its directory as often as is wanted, as nodes have the same.
     *
     * @param target where they go, by node id.
     * @param size   how many.
     * @param seed   of the orders.
     * @throws IOException where they cannot be copied.
     */
    public static void run(final Path target, final int size, final long seed) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            trade(cluster.members(), cluster.statusClient(), seed);
            cluster.stopAll();
            for (int i = 0; i < size; i++)
            {
                copy(cluster.dataDir(0), target.resolve("node" + i));
            }
        }
    }

    /**
     * Runs one node that is started again and again, and takes a backup of it that was begun late: its recording log
     * has neither all leadership terms nor all snapshots.
     *
     * @param target where the backup is made.
     * @param seed   of the orders.
     * @return the business hash that the venue showed at the end.
     */
    public static String backUp(final Path target, final long seed)
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            trade(cluster.members(), cluster.statusClient(), seed);
            restart(cluster);
            restart(cluster);
            takeSnapshot(cluster.members(), cluster.statusClient());
            restart(cluster);
            restart(cluster);
            try (Backup backup = Backup.launch(new BackupContext()
                .members(cluster.members())
                .dir(target.toFile())
                .operatorPassword(cluster.operatorPassword())
                .followsAnyNode(true)
                .queryInterval(Duration.ofMillis(500))))
            {
                awaitCopy(cluster, backup);
                takeSnapshot(cluster.members(), cluster.statusClient());
                try (VenueClient operator = operator(cluster.members()))
                {
                    cluster.statusClient().awaitStateHashes(operator.hashState());
                }
                Awaitility.await().atMost(Duration.ofSeconds(60)).until(
                    () -> backup.status().snapshotPositions().size() > 1);
                awaitCopy(cluster, backup);
            }
            return cluster.statusText(0, "businessHash");
        }
    }

    private static void restart(final TestCluster cluster)
    {
        cluster.stop(0);
        cluster.start(0);
        cluster.awaitLeader();
    }

    private static void awaitCopy(final TestCluster cluster, final Backup backup)
    {
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(backup::status, status ->
            status.logPosition() >= cluster.statusLong(0, "commitPosition") &&
            status.eventPosition() >= cluster.statusLong(0, "eventPosition") &&
            !status.snapshotPositions().isEmpty());
    }

    /**
     * Copies a directory.
     *
     * @param from a directory.
     * @param to   that is made.
     * @throws IOException where it cannot.
     */
    public static void copy(final Path from, final Path to) throws IOException
    {
        try (Stream<Path> files = Files.walk(from))
        {
            for (final Path file : (Iterable<Path>)files::iterator)
            {
                final Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file))
                {
                    Files.createDirectories(copy);
                }
                else
                {
                    copySparsely(file, copy);
                }
            }
        }
    }

    // Most of a segment is zeros, which would take far longer to write than the rest.
    private static void copySparsely(final Path from, final Path to) throws IOException
    {
        final byte[] zeros = new byte[64 << 10];
        final byte[] block = new byte[zeros.length];
        try (RandomAccessFile in = new RandomAccessFile(from.toFile(), "r");
            RandomAccessFile out = new RandomAccessFile(Files.createFile(to).toFile(), "rw"))
        {
            out.setLength(in.length());
            for (int length = in.read(block); length > 0; length = in.read(block))
            {
                if (!Arrays.equals(block, 0, length, zeros, 0, length))
                {
                    out.seek(in.getFilePointer() - length);
                    out.write(block, 0, length);
                }
            }
        }
    }

    // Sessions are short: on a busy machine one that nobody polls would time out.
    private static void trade(final Members members, final StatusClient status, final long seed)
    {
        final long account;
        try (VenueClient operator = operator(members))
        {
            operator.addInstrument("AAPL");
            operator.addInstrument("MSFT");
            account = operator.addAccount((int)operator.addParticipant("alice", "secret"));
            operator.adjustCash(account, CASH);
            operator.adjustHolding(account, 1, 1_000_000);
            operator.adjustHolding(account, 2, 1_000_000);
        }
        final Random random = new Random(seed);
        for (int i = 0; i < SNAPSHOTS; i++)
        {
            orders(members, account, random);
            takeSnapshot(members, status);
        }
        orders(members, account, random);
        try (VenueClient operator = operator(members))
        {
            operator.hashState();
        }
    }

    private static void takeSnapshot(final Members members, final StatusClient status)
    {
        final long before = status.number(0, "snapshotCount");
        try (VenueClient operator = operator(members))
        {
            if (RejectReason.NONE != operator.takeSnapshot())
            {
                throw new IllegalStateException("no snapshot");
            }
            // The session stays open, so that every snapshot holds one.
            Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> isTakenByAll(members, status, before));
        }
    }

    private static VenueClient operator(final Members members)
    {
        return new VenueClient(members, "operator", TestCluster.OPERATOR_PASSWORD);
    }

    private static boolean isTakenByAll(final Members members, final StatusClient status, final long before)
    {
        for (int i = 0; i < members.nodes().size(); i++)
        {
            if (status.number(i, "snapshotCount") <= before)
            {
                return false;
            }
        }
        return true;
    }

    private static void orders(final Members members, final long account, final Random random)
    {
        try (VenueClient client = new VenueClient(members, "alice", "secret"))
        {
            for (int i = 0; i < ORDERS; i++)
            {
                client.sendOrder(account, 1 + random.nextInt(2), random.nextBoolean() ? Side.BUY : Side.SELL,
                    1_000 + random.nextInt(20), 1 + random.nextInt(9));
                client.awaitAnswers(100);
            }
            client.awaitAnswers(0);
        }
    }
}
