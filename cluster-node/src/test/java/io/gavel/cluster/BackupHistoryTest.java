package io.gavel.cluster;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.ArchiveCheck;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.StorageException;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A backup holds one history, whether the venue goes back or the backup's own machine loses power. */
@Tag("slow")
@Timeout(180)
class BackupHistoryTest
{
    private static final Duration BOUND = Duration.ofSeconds(40);
    private static final int ORDERS = 100;

    private final TestCluster cluster = TestCluster.launch(1);
    private int instrumentId;
    private long account;

    @TempDir
    private Path temporary;
    private Path dir;

    @BeforeEach
    void open()
    {
        dir = temporary.resolve("backup");
        try (VenueClient operator = operator())
        {
            instrumentId = (int)operator.addInstrument("AAPL");
            account = operator.addAccount((int)operator.addParticipant("trader", "trader-secret"));
            operator.adjustCash(account, 1L << 40);
        }
    }

    @AfterEach
    void close()
    {
        cluster.close();
    }

    @Test
    void shouldSetItsCopyAsideWhenTheVenueHasGoneBackAndPassedIt() throws IOException
    {
        final long kept = trade(1);
        trade(1);
        final long lost = copy();
        loseFrom(kept);
        trade(3);

        final long now = copy();

        assertWhole(dir, now);
        assertEquals(1, setAside().size());
        assertWhole(setAside().get(0), lost);
    }

    @Test
    @Tag("long")
    void shouldBeginAnewUnderAVenueThatIsRestoredAndStaysBehind() throws IOException
    {
        final long kept = trade(1);
        final long lost;
        final long now;
        try (Backup backup = launch())
        {
            trade(2);
            snapshot();
            await().atMost(BOUND).until(() -> !backup.status().snapshotPositions().isEmpty());
            lost = awaitCaughtUp(backup);
            cluster.stop(0);
            final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
            Restore.run(old, List.of(cluster.dataDir(0)), kept, Long.MAX_VALUE, ReadingProgress.NONE);
            cluster.start(0);
            cluster.awaitLeader();

            now = awaitCaughtUp(backup);
            assertEquals(List.of(), backup.status().snapshotPositions());
            assertEquals(setAside(), backup.status().setAside());
        }
        assertWhole(dir, now);
        assertEquals(1, setAside().size());
        assertWhole(setAside().get(0), lost);
    }

    @Test
    @Tag("long")
    void shouldBeginAnewUnderAVenueThatIsRestoredToBeforeAllThatItKeeps() throws IOException
    {
        final long kept = trade(1);
        copy();
        final Path early = Files.move(dir, temporary.resolve("early"));
        purgeNode();
        final long lost = copy();
        assertTrue(NodeStorage.read(NodeFiles.ofLocked(dir)).log().startPosition() > kept);
        cluster.stop(0);
        IoUtil.delete(cluster.dataDir(0).toFile(), false);
        Restore.run(early, List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
        cluster.start(0);
        trade(1);

        assertWhole(dir, copy());
        assertEquals(1, setAside().size());
        assertEquals(lost, restore(setAside().get(0)).logPosition());
    }

    @Test
    void shouldDropASnapshotOfLostTradesThatItsLogHadNotReached() throws IOException
    {
        final long kept = trade(1);
        final long keptEvents = cluster.statusLong(0, "eventPosition");
        trade(1);
        snapshot();
        copyAndTear(kept, keptEvents);
        cluster.stop(0);
        final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
        Restore.run(old, List.of(cluster.dataDir(0)), kept, Long.MAX_VALUE, ReadingProgress.NONE);
        cluster.start(0);
        trade(3);

        assertWhole(dir, copy());
        assertEquals(List.of(), setAside());
    }

    @Test
    void shouldComeBackFromItsOwnPowerCut() throws IOException
    {
        snapshot();
        final long kept = trade(1);
        final long keptEvents = cluster.statusLong(0, "eventPosition");
        trade(1);
        copyAndTear(kept, keptEvents);
        assertEquals(kept, restore(dir).logPosition());
        trade(1);

        assertWhole(dir, copy());
        assertEquals(List.of(), setAside());
        assertFalse(Files.exists(dir.resolve("boot")), "a clean stop leaves no mark");
    }

    @Test
    void shouldRestoreANodeUpToItsFirstHoleAndLeaveItAsItIs() throws IOException
    {
        snapshot();
        final long kept = trade(1);
        trade(1);
        cluster.stop(0);
        LostWrites.drop(cluster.dataDir(0), kept, 1);
        final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
        final ArchiveCheck.Result before = check(old);

        assertEquals(kept, Restore.run(
            old, List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE).logPosition());

        assertFalse(before.faults().isEmpty());
        assertEquals(before, check(old));
        cluster.start(0);
        assertTrue(trade(1) > kept);
    }

    @Test
    void shouldGiveOtherIdsAfterEachRestoreOfOneCopy() throws IOException
    {
        trade(1);
        cluster.stop(0);
        final Path old = Files.move(cluster.dataDir(0), cluster.dir().resolve("old"));
        final long[] ids = new long[2];
        for (int i = 0; i < ids.length; i++)
        {
            IoUtil.delete(cluster.dataDir(0).toFile(), false);
            Restore.run(old, List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
            cluster.start(0);
            try (VenueClient operator = operator())
            {
                ids[i] = operator.addInstrument("NEW");
            }
            cluster.stop(0);
        }

        assertEquals(256, ids[1] - ids[0]);
    }

    private VenueClient operator()
    {
        cluster.awaitLeader();
        return new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD);
    }

    private void snapshot()
    {
        try (VenueClient operator = operator())
        {
            assertEquals(RejectReason.NONE, operator.takeSnapshot());
        }
        await().atMost(BOUND).until(() -> cluster.statusLong(0, "snapshotCount") > 0);
    }

    /** Rests orders, and returns a log position behind them. */
    private long trade(final int rounds)
    {
        cluster.awaitLeader();
        try (VenueClient trader = new VenueClient(cluster.members(), "trader", "trader-secret"))
        {
            IntStream.range(0, rounds * ORDERS)
                .forEach((i) -> trader.sendOrder(account, instrumentId, Side.BUY, 1 + i, 1));
            trader.awaitAnswers(0);
        }
        return cluster.statusLong(0, "commitPosition");
    }

    /** Trades until the node has deleted the first file of its log and of its events. */
    private void purgeNode()
    {
        cluster.stop(0);
        cluster.start(cluster.context(0).set(NodeSetting.RETENTION, "on").set(NodeSetting.LOG_KEEP_SIZE, "1m")
            .set(NodeSetting.EVENTS_KEEP_SIZE, "1m").conclude());
        // The node is running, so a reading of its files may catch them in the middle of a change.
        final Predicate<Throwable> isMidWrite = (e) -> e instanceof StorageException || e instanceof FaultException;
        await().atMost(Duration.ofMinutes(2)).pollInSameThread().ignoreExceptionsMatching(isMidWrite).until(() ->
        {
            trade(100);
            snapshot();
            final NodeStorage node = NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(0)));
            return node.log().startPosition() > 0 && node.catalog().events().startPosition() > 0;
        });
    }

    private void loseFrom(final long logPosition) throws IOException
    {
        cluster.stop(0);
        LostWrites.drop(cluster.dataDir(0), logPosition, 1);
        cluster.start(0);
    }

    private Backup launch()
    {
        return Backup.launch(new BackupContext().members(cluster.members()).dir(dir.toFile())
            .operatorPassword(cluster.operatorPassword()).queryInterval(Duration.ofMillis(500)));
    }

    /** Runs the backup until it has all, and returns where its log ends. */
    private long copy()
    {
        try (Backup backup = launch())
        {
            return awaitCaughtUp(backup);
        }
    }

    /** Leaves the backup as if its machine had lost power while it wrote what follows two positions. */
    private void copyAndTear(final long logPosition, final long eventPosition) throws IOException
    {
        final Path catalog = NodeFiles.ofLocked(dir).catalog();
        final byte[] withOpenRecordings;
        try (Backup backup = launch())
        {
            awaitCaughtUp(backup);
            withOpenRecordings = Files.readAllBytes(catalog);
        }
        Files.write(catalog, withOpenRecordings);
        LostWrites.tearBackup(dir, logPosition, eventPosition);
    }

    private long awaitCaughtUp(final Backup backup)
    {
        return await().atMost(BOUND).until(backup::status, (status) -> "BACKING_UP".equals(status.state()) &&
            status.logPosition() == cluster.statusLong(0, "commitPosition") &&
            status.eventPosition() == cluster.statusLong(0, "eventPosition")).logPosition();
    }

    private List<Path> setAside() throws IOException
    {
        if (!Files.exists(dir.resolve("set-aside")))
        {
            return List.of();
        }
        try (Stream<Path> copies = Files.list(dir.resolve("set-aside")))
        {
            return copies.toList();
        }
    }

    private static ArchiveCheck.Result check(final Path copy)
    {
        try (NodeFiles files = NodeFiles.open(copy))
        {
            return ArchiveCheck.run(files, ReadingProgress.NONE);
        }
    }

    private RestoreResult restore(final Path copy) throws IOException
    {
        final Path target = temporary.resolve("restored");
        IoUtil.delete(target.toFile(), false);
        return Restore.run(copy, List.of(target), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
    }

    private void assertWhole(final Path copy, final long logPosition) throws IOException
    {
        assertEquals(List.of(), check(copy).faults());
        assertEquals(List.of(), LogAudit.runOn(List.of(copy), ReadingProgress.NONE).faults());
        assertEquals(logPosition, restore(copy).logPosition());
    }
}
