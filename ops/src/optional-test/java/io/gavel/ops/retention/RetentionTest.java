package io.gavel.ops.retention;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.StagedNode;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.ArchiveCatalog;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.events.PurgedEventsException;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.ops.Run;
import io.gavel.ops.venue.FreePorts;
import io.gavel.reporter.Reporter;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.DriverDirectory;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.regex.Pattern;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real nodes that fill more than one file. */
@Timeout(900)
class RetentionTest
{
    private static final long FILE = BusyVenue.FILE;

    @TempDir
    private Path dir;

    @Test
    @Tag("slow")
    void shouldServeOldEventsFromColdFilesToFollowersAndABackup() throws Exception
    {
        final Path cold = dir.resolve("cold");
        final Path file = cold.resolve("events-000000/000000000000000000.events.gz");
        try (BusyVenue venue = new BusyVenue(1, Map.of(NodeSetting.COLD_DIR, cold.toString())).open())
        {
            try (Backup backup = venue.backup(dir.resolve("backup"), "copy"))
            {
                venue.tradeUntil(0, "snapshotLogPosition", 1);
                venue.awaitCaughtUp(backup);
                venue.awaitFigure(0, "storedLog", 0);
                await().atMost(BusyVenue.PATIENCE).until(backup::isRetentionOn);
            }
            venue.tradeUntil(0, "snapshotLogPosition", FILE + FILE / 2);
            venue.awaitFigure(0, "eventsStart", FILE);
            assertEquals(0, venue.figure(0, "logStart"), "the backup holds the log");
            assertSays("copy .* HOLDING", venue.run("status"));
            assertSays("the backup has not got further", venue.run("purge --backup copy --dry-run"));

            assertEquals(venue.figure(0, "eventSeq"), venue.follow(feed -> feed).eventSeq());
            try (VenueEvents events = venue.events(); Backup backup = venue.backup(dir.resolve("backup"), "copy"))
            {
                assertEquals(0, events.before(1_000).position());
                venue.awaitCaughtUp(backup);
                venue.awaitFigure(0, "logStart", FILE);
            }
            assertSays("right", Run.of("verify", cold.toString()));

            final byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            Files.write(file, bytes);
            assertTrue(Run.of("verify", cold.toString()).out().contains(file + " at offset"));
            venue.follow(feed -> feed, feed -> venue.cluster.status(0).contains(file.toString()));

            venue.cluster.stop(0);
            Files.delete(file);
            assertSays("right", Run.of("verify", venue.cluster.dataDir(0).toString()));
            venue.start(0);
            assertThrows(PurgedEventsException.class, () -> venue.follow(EventFeed.Context::stopWhenPurged));
            venue.follow(EventFeed.Context::skipPurged);
            try (VenueEvents events = venue.events())
            {
                events.consumer("reports", () -> FILE);
                await().atMost(BusyVenue.PATIENCE).until(() -> venue.cluster.status(0).contains("reports"));
            }
            assertSays("(?s)copy.*reports", venue.run("consumer list"));
            checkWhoMayCall(venue);
            assertSays("forgotten by 1 of 1", venue.run("consumer forget copy"));
            assertEquals(1, venue.run("consumer forget copy").status());
        }
    }

    @Test
    @Tag("slow")
    @SuppressWarnings("try")
    void shouldWarnOfTheDiskOfAReporter() throws Exception
    {
        try (BusyVenue venue = new BusyVenue(1, Map.of()).open();
            Reporter reporter = Reporter.launch(new Reporter.Context().directory(dir).consumer("books")
                .venue(venue.cluster.members(), TestCluster.FOLLOWER).freeBytesMin(Long.MAX_VALUE)))
        {
            await().atMost(BusyVenue.PATIENCE)
                .until(() -> venue.run("status").out().contains("books says that its disk is nearly full"));
            assertTrue(venue.run("doctor").out().contains("that of books is nearly full"));
        }
    }

    private static void checkWhoMayCall(final BusyVenue venue) throws IOException
    {
        try (FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test"))
        {
            final Function<ArchiveCredentials, AeronArchive> connect = credentials -> AeronArchive.connect(
                ConsumerCalls.context(driver.aeron(), venue.cluster.members().nodes().get(0), "127.0.0.1", credentials,
                BusyVenue.PATIENCE.toNanos()));
            try (AeronArchive follower = connect.apply(TestCluster.FOLLOWER))
            {
                assertTrue(assertThrows(ArchiveException.class, () ->
                    ConsumerCalls.forget(follower, "copy")).getMessage().contains("only an operator"));
            }
        }
    }

    @Test
    @Tag("long")
    void shouldHoldForADeadNodeUpToTheBoundAndThenRebuildIt() throws Exception
    {
        try (BusyVenue venue = new BusyVenue(3, Map.of(NodeSetting.HOLD_SIZE, "32m")).open())
        {
            final int leader = venue.cluster.awaitLeader();
            final int dead = (leader + 1) % 3;
            venue.register("reports");
            venue.cluster.stop(dead);
            venue.tradeUntil(leader, "snapshotLogPosition", FILE + FILE / 2);
            assertEquals(0, venue.figure(leader, "logStart"));
            venue.start(dead);
            venue.awaitFigure(dead, "commitPosition", venue.figure(leader, "commitPosition"));
            venue.tradeUntil(leader, "logStart", FILE);
            assertEquals(0, venue.figure(leader, "eventsStart"), "the consumer holds the events");

            venue.cluster.stop(dead);
            final long end = venue.figure(leader, "commitPosition");
            venue.tradeUntil(leader, "logStart", end + 1);
            venue.awaitFigure(3 - leader - dead, "eventsStart", FILE);
            assertSays("reports .* LOST", venue.run("status"));
            assertSays("2 of 3", venue.run("consumer forget reports"));
            venue.start(dead);
            await().atMost(BusyVenue.PATIENCE)
                .until(() -> venue.run("status").out(), text -> text.contains("rebuild-node"));
            await().atMost(BusyVenue.PATIENCE)
                .until(() -> venue.run("consumer list").out(), text -> text.contains("no consumers"));

            venue.cluster.stop(dead);
            assertSays("rebuilt", venue.run("rebuild-node --config " + config(venue, dead)));
            venue.start(dead);
            venue.awaitFigure(dead, "eventSeq", venue.figure(leader, "eventSeq"));
            await().atMost(BusyVenue.PATIENCE).until(() -> venue.cluster.statusText(dead, "on"), "true"::equals);
            venue.tradeUntil(dead, "logStart", venue.figure(dead, "logStart") + 1);
            assertSays("IOC", venue.run("why --account 1 --from 2020-01-01T00:00:00Z"));

            loseEvents(venue, dead);
            venue.start(dead);
            venue.awaitFigure(dead, "eventSeq", venue.figure(leader, "eventSeq"));
            venue.cluster.stopAll();
            assertSays("", Run.of("audit", venue.cluster.dataDir(0).toString(), venue.cluster.dataDir(1).toString(),
                venue.cluster.dataDir(2).toString()));
        }
    }

    private static void loseEvents(final BusyVenue venue, final int nodeId)
    {
        venue.cluster.stop(nodeId);
        final Path data = venue.cluster.dataDir(nodeId);
        final long id = ArchiveCatalog.read(NodeFiles.ofLocked(data)).events().recordingId();
        try (StagedNode node = new StagedNode(data, (int)FILE))
        {
            node.archive().purgeRecording(id);
        }
    }

    @Test
    @Tag("long")
    void shouldRestoreFromABackupThatHasPurgedItself() throws Exception
    {
        final Path copy = dir.resolve("backup");
        try (BusyVenue venue = new BusyVenue(1, Map.of()).open())
        {
            try (Backup backup = venue.backup(copy, null))
            {
                // A backup's log has files of 128 MiB.
                venue.tradeUntil(0, "logStart", 9 * FILE);
                venue.awaitCaughtUp(backup);
                await().atMost(BusyVenue.PATIENCE).until(() -> backup.status().snapshotPositions().size() == 2);
            }
            final long eventSeq = venue.figure(0, "eventSeq");
            venue.cluster.stop(0);
            final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(copy));
            assertTrue(storage.log().startPosition() > 0 && storage.catalog().events().startPosition() > 0);
            assertSays("right", Run.of("verify", copy.toString()));
            IoUtil.delete(venue.cluster.dataDir(0).toFile(), false);

            assertSays("",
                Run.of("restore", "--open", "--from", copy.toString(), "--to", venue.cluster.dataDir(0).toString()));
            venue.start(0);

            venue.awaitFigure(0, "eventSeq", eventSeq);
            venue.tradeUntil(0, "eventsStart", venue.figure(0, "eventsStart") + 1);
            venue.follow(feed -> feed.beginWithSnapshot(0));
        }
    }

    @Test
    @Tag("long")
    void shouldDeleteNothingInAnUpgradedVenueUntilItsOperatorSaysSoAndThenByAge() throws Exception
    {
        try (BusyVenue venue = new BusyVenue(1, Map.of()).open())
        {
            venue.cluster.stop(0);
            // As an earlier release leaves it.
            Files.delete(venue.cluster.dataDir(0).resolve("new-venue"));
            venue.start(0);
            venue.tradeUntil(0, "snapshotLogPosition", FILE + FILE / 2);
            assertEquals(0, venue.figure(0, "logStart") + venue.figure(0, "eventsStart"));
            assertSays("nothing is deleted on node 0", venue.run("status"));

            venue.cluster.stop(0);
            final Path restored = dir.resolve("restored");
            assertSays("", Run.of("restore", "--from", venue.cluster.dataDir(0).toString(), "--to", "" + restored));
            assertFalse(Files.exists(restored.resolve("new-venue")));
            Map.of(NodeSetting.RETENTION, "on", NodeSetting.LOG_KEEP_SIZE, "unlimited", NodeSetting.LOG_KEEP_AGE, "1s",
                NodeSetting.EVENTS_KEEP_SIZE, "unlimited", NodeSetting.EVENTS_KEEP_AGE, "1s").forEach(venue::set);
            venue.start(0);

            venue.awaitFigure(0, "logStart", FILE);
            venue.awaitFigure(0, "eventsStart", FILE);
        }
    }

    @Test
    @Tag("slow")
    void shouldPurgeByTheUrlOfABackup() throws Exception
    {
        final int port = FreePorts.blocks(1);
        try (BusyVenue venue = new BusyVenue(1, Map.of()).open())
        {
            final String backup = "backup --dir " + dir + " --metrics-port " + port;
            assertTrue(venue.run(backup + " --keep-age 30").err().contains("expected an age such as"));
            assertTrue(venue.run(backup + " --consumer a/b").err().contains("no consumer's name"));
            final Thread thread = new Thread(new FutureTask<>(() -> venue.run(backup)));
            thread.start();
            try
            {
                await().atMost(BusyVenue.PATIENCE).until(
                    () -> venue.run("purge --dry-run --backup http://127.0.0.1:" + port), run -> 0 == run.status());
            }
            finally
            {
                thread.interrupt();
                thread.join();
            }
            assertEquals(2, venue.run("purge --dry-run --backup nobody").status());
            assertEquals(2, venue.run("purge --dry-run --backup http://127.0.0.1:" +
                venue.cluster.members().nodes().get(0).statusPort()).status());
        }
    }

    private Path config(final BusyVenue venue, final int nodeId) throws IOException
    {
        return Files.write(dir.resolve("node.properties"), List.of("gavel.node.id=" + nodeId,
            "gavel.members=" + venue.cluster.membersText(), "gavel.data.dir=" + venue.cluster.dataDir(nodeId),
            "gavel.operator.verifier=" + venue.cluster.operatorVerifier()));
    }

    private static void assertSays(final String pattern, final Run run)
    {
        assertTrue(0 == run.status() && Pattern.compile(pattern).matcher(run.out()).find(), run::toString);
    }
}
