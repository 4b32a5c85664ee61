package io.gavel.ops.security;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.TimeoutException;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.backup.BackupException;
import io.gavel.cluster.backup.NodeArchives;
import io.gavel.cluster.config.NodeProfile;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.ops.Run;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.EventStream;
import io.gavel.venue.ScramSha256;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What each kind of caller gets of a node's archive. Each participant is named after its role. */
@Tag("slow")
class ArchiveAccessTest
{
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final String ANY_PORT = "aeron:udp?endpoint=127.0.0.1:0";
    private static final int REPLAY_STREAM_ID = 7;
    private static final int LOG_STREAM_ID = 100;
    private static final int FEEDS_MAX = Integer.parseInt(NodeSetting.FEEDS_MAX.defaultValue(NodeProfile.SMALL));
    private static final int SNAPSHOT_STREAM_ID = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
    private static final ConditionFactory AWAIT =
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).pollInSameThread();

    private static TestCluster cluster;
    private static GavelClient client;
    private static GavelOperator operator;
    private static FeedDriver driver;

    @BeforeAll
    static void start() throws InterruptedException
    {
        cluster = TestCluster.launch(1);
        client = GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant("operator")
            .password(cluster.operatorPassword()));
        operator = client.operator().because("test");
        for (final Role role : List.of(
            Role.OPERATOR, Role.RISK_OFFICER, Role.GATEWAY, Role.TRADER, Role.MARKET_DATA_READER))
        {
            VenueOptions.done(operator.addParticipant("a-" + role, PASSWORD, role));
        }
        VenueOptions.done(operator.takeSnapshot());
        AWAIT.until(() -> cluster.statusLong(0, "snapshotLogPosition") > 0);
        driver = new FeedDriver(DriverDirectory.create(), "test");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(driver, client, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = { "none", "TRADER", "MARKET_DATA_READER", "nobody", "wrong password", "wrong key",
        "other node" })
    void shouldRefuse(final String who)
    {
        assertFails(ArchiveException.AUTHENTICATION_REJECTED, () -> connect(who).close());
    }

    @Test
    void shouldTellTheOperatorOfAWrongFollowerKey()
    {
        shouldRefuse("wrong key");
        for (final String command : List.of("status", "doctor"))
        {
            final Run run = Run.of(command, "--members", cluster.membersText());
            assertTrue(run.out().contains("a wrong follower key came from 127.0.0.1"), run::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "key", "RISK_OFFICER", "GATEWAY" })
    void shouldLetAFollowerReadEventsAndSnapshotsOnly(final String who)
    {
        try (AeronArchive archive = connect(who))
        {
            final long events = recording(archive, EventStream.STREAM_ID);
            final long snapshot = recording(archive, SNAPSHOT_STREAM_ID);
            final long log = recording(archive, LOG_STREAM_ID);
            replay(archive, events).subscription().close();
            replay(archive, snapshot).subscription().close();

            for (final Executable forbidden : List.<Executable>of(
                () -> replay(archive, log),
                () -> archive.startBoundedReplay(log, 0, Long.MAX_VALUE, 0, ANY_PORT, REPLAY_STREAM_ID),
                () -> archive.truncateRecording(snapshot, 0),
                () -> archive.purgeRecording(snapshot),
                () -> archive.tryStopRecordingByIdentity(events),
                () -> archive.stopAllReplays(events),
                () -> archive.startRecording(ANY_PORT, 1, SourceLocation.REMOTE)))
            {
                assertFails(ArchiveException.UNAUTHORISED_ACTION, forbidden);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = { "OPERATOR", "node" })
    void shouldGiveTheLogTo(final String who)
    {
        try (AeronArchive archive = connect(who))
        {
            replay(archive, recording(archive, LOG_STREAM_ID)).subscription().close();
        }
    }

    /** A follower is a feed on any stream; another caller only on that of feeds. */
    @ParameterizedTest
    @CsvSource({ "key, 7", "OPERATOR, 301" })
    void shouldRefuseFeedsPastTheirBoundAndStillServeNodesAndBackups(final String who, final int streamId)
    {
        try (AeronArchive feeds = connect(who); AeronArchive node = connect("node");
            Subscription replays = driver.aeron().addSubscription(ANY_PORT, streamId))
        {
            final long events = recording(node, EventStream.STREAM_ID);
            try
            {
                final List<String> refusals = replayAtOnce(feeds, events, replays, FEEDS_MAX + 30);

                assertTrue(refusals.size() >= 30, refusals::toString);
                refusals.forEach(why -> assertTrue(why.contains("feeds already: follow another one"), why));
                for (final String other : List.of("node", "OPERATOR"))
                {
                    try (AeronArchive archive = connect(other))
                    {
                        replay(archive, recording(archive, LOG_STREAM_ID)).subscription().close();
                        replay(archive, events).subscription().close();
                    }
                }
            }
            finally
            {
                node.stopAllReplays(Aeron.NULL_VALUE);
            }
        }
        try (AeronArchive feed = connect("key"))
        {
            AWAIT.ignoreException(ArchiveException.class)
                .until(() -> replay(feed, recording(feed, EventStream.STREAM_ID)), (image) -> true)
                .subscription().close();
        }
    }

    /** Asks for all before it reads an answer, as feeds do that have lost their node. Returns the refusals. */
    private static List<String> replayAtOnce(
        final AeronArchive archive, final long recordingId, final Subscription to, final int count)
    {
        final String channel = AWAIT.until(to::tryResolveChannelEndpointPort, (resolved) -> null != resolved);
        for (int i = 0; i < count; i++)
        {
            final long correlationId = driver.aeron().nextCorrelationId();
            AWAIT.pollDelay(Duration.ZERO).until(() -> archive.archiveProxy().replay(
                recordingId, 0, Long.MAX_VALUE, channel, to.streamId(), correlationId, archive.controlSessionId()));
        }
        final ControlResponsePoller answers = archive.controlResponsePoller();
        final List<String> refusals = new ArrayList<>();
        for (int i = 0; i < count; i++)
        {
            AWAIT.pollDelay(Duration.ZERO).until(() ->
                answers.poll() > 0 && answers.isPollComplete() && Aeron.NULL_VALUE != answers.correlationId());
            if (ControlResponseCode.OK != answers.code())
            {
                assertEquals(ArchiveException.MAX_REPLAYS, answers.relevantId());
                refusals.add(answers.errorMessage());
            }
        }
        return refusals;
    }

    @Test
    void shouldDropARequestThatNamesAnotherCallersSession()
    {
        try (AeronArchive owner = connect("OPERATOR"); AeronArchive follower = connect("key"))
        {
            final long events = recording(follower, EventStream.STREAM_ID);
            assertTrue(follower.archiveProxy().stopRecordingByIdentity(events, 1, owner.controlSessionId()));
            assertTrue(follower.archiveProxy().closeSession(owner.controlSessionId()));

            // The archive reads the requests of one stream in order.
            follower.getStartPosition(events);
            assertNotEquals(AeronArchive.NULL_POSITION, owner.getRecordingPosition(events));
        }
    }

    @Test
    void shouldNotLetAFollowerStopAnothersReplay()
    {
        try (AeronArchive owner = connect("OPERATOR"); AeronArchive follower = connect("key");
            Subscription replay = driver.aeron().addSubscription(ANY_PORT, REPLAY_STREAM_ID))
        {
            final long replayId = startReplay(owner, recording(owner, EventStream.STREAM_ID), replay);

            assertFails(ArchiveException.UNAUTHORISED_ACTION, () -> follower.stopReplay(replayId));
        }
    }

    @Test
    void shouldAnswerInBuffersOfItsOwnSize()
    {
        try (AeronArchive archive = AeronArchive.connect(
            context("key").controlResponseChannel(ANY_PORT + "|term-length=64m|sparse=false")))
        {
            assertEquals(64 * 1024, archive.controlResponsePoller().subscription().imageAtIndex(0).termBufferLength());
        }
    }

    @Test
    void shouldNotReplayIntoTheNodesOwnStreams()
    {
        try (AeronArchive archive = AeronArchive.connect(context("key").messageTimeoutNs(2_000_000_000L)))
        {
            final long events = recording(archive, EventStream.STREAM_ID);

            assertThrows(TimeoutException.class,
                () -> archive.startReplay(events, 0, Long.MAX_VALUE, "aeron:ipc", REPLAY_STREAM_ID));
        }
    }

    @Test
    void shouldSlowDownGuesses()
    {
        for (int i = 0; i < 4; i++)
        {
            shouldRefuse("guessed");
        }
        final long startMs = System.currentTimeMillis();
        shouldRefuse("guessed");

        assertTrue(System.currentTimeMillis() - startMs >= 750);
    }

    @Test
    void shouldBeCopiedByASecondOperator(@TempDir final Path dir)
    {
        try (Backup backup = Backup.launch(new BackupContext().members(cluster.members()).dir(dir.toFile())
            .operator("a-OPERATOR").operatorPassword(PASSWORD)))
        {
            AWAIT.until(backup::status, (status) ->
                status.logPosition() > 0 && status.eventPosition() > 0 && !status.snapshotPositions().isEmpty());
        }
    }

    @Test
    void shouldTellAToolWhatIsMissing()
    {
        try (NodeArchives archives = new NodeArchives(cluster.members(), ArchiveCredentials.NONE))
        {
            final String message = assertThrows(BackupException.class,
                () -> archives.extent(cluster.members().nodes().get(0), 0, 0)).getMessage();

            assertTrue(message.contains("refuses a caller without credentials"), message);
        }
    }

    private static void assertFails(final int errorCode, final Executable call)
    {
        assertEquals(errorCode, assertThrows(ArchiveException.class, call).errorCode());
    }

    private static AeronArchive connect(final String who)
    {
        return AeronArchive.connect(context(who));
    }

    private static AeronArchive.Context context(final String who)
    {
        final ArchiveCredentials credentials = switch (who)
        {
            case "none" -> ArchiveCredentials.NONE;
            case "key" -> TestCluster.FOLLOWER;
            case "wrong key" -> ArchiveCredentials.ofFollower("0".repeat(64));
            case "node" -> ArchiveCredentials.ofNode(ScramSha256.Verifier.parse(cluster.operatorVerifier()));
            case "other node" -> ArchiveCredentials.ofNode(
                ScramSha256.verifier(PASSWORD, new byte[ScramSha256.SALT_LENGTH], ScramSha256.ITERATIONS));
            case "wrong password" -> ArchiveCredentials.ofParticipant("operator", PASSWORD);
            default -> ArchiveCredentials.ofParticipant("a-" + who, PASSWORD);
        };
        return new AeronArchive.Context().aeron(driver.aeron()).credentialsSupplier(credentials)
            .controlRequestChannel("aeron:udp?endpoint=" + cluster.members().nodes().get(0).archiveEndpoint())
            .controlResponseChannel(ANY_PORT);
    }

    private static long recording(final AeronArchive archive, final int streamId)
    {
        final long[] found = { Aeron.NULL_VALUE };
        assertEquals(1, archive.listRecordingsForUri(0, 1, "aeron", streamId,
            (a, b, recordingId, d, e, f, g, h, i, j, k, l, m, n, o, p) -> found[0] = recordingId));
        return found[0];
    }

    private static long startReplay(final AeronArchive archive, final long recordingId, final Subscription to)
    {
        return archive.startReplay(recordingId, 0, Long.MAX_VALUE,
            AWAIT.until(to::tryResolveChannelEndpointPort, (channel) -> null != channel), REPLAY_STREAM_ID);
    }

    /** Returns once some of the recording has come. */
    private static Image replay(final AeronArchive archive, final long recordingId)
    {
        final Image[] image = new Image[1];
        final Subscription subscription = driver.aeron().addSubscription(ANY_PORT, REPLAY_STREAM_ID);
        startReplay(archive, recordingId, subscription);
        AWAIT.until(() -> 0 < subscription.poll((buffer, at, length, header) -> image[0] = (Image)header.context(), 1));
        return image[0];
    }
}
