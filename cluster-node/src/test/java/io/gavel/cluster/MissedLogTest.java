package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.LogBuffers;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.format.Directories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower's stream of the log is revoked while its service is behind its consensus module. */
@Tag("slow")
@Timeout(120)
class MissedLogTest
{
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final int FOLLOWER = 2;

    private volatile CompletableFuture<Void> serviceGoesOn = CompletableFuture.completedFuture(null);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExecuteWhatItHasMissedAndFollowAgain(final boolean missesSnapshot) throws IOException
    {
        try (TestCluster cluster = TestCluster.stopped(3))
        {
            cluster.start(0);
            cluster.start(1);
            await().atMost(BOUND).until(() -> cluster.node(0).isElected() && cluster.node(1).isElected());
            cluster.start(cluster.context(FOLLOWER).conclude(), () -> serviceGoesOn.join());
            await().atMost(BOUND).until(() -> cluster.node(FOLLOWER).isElected());

            serviceGoesOn = new CompletableFuture<>();
            try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
            {
                operator.addInstrument("AAPL");
                if (missesSnapshot)
                {
                    assertTrue(cluster.node(cluster.awaitLeader()).requestSnapshot());
                    await().atMost(BOUND).until(() -> cluster.statusLong(0, "snapshotCount") > 0);
                }
                final long committed = cluster.statusLong(cluster.awaitLeader(), "commitPosition");
                await().atMost(BOUND).until(() -> cluster.statusLong(FOLLOWER, "commitPosition") >= committed);
                revokeLog(cluster);
                serviceGoesOn.complete(null);

                operator.addInstrument("MSFT");
            }
            finally
            {
                serviceGoesOn.complete(null);
            }

            final long eventSeq = cluster.statusLong(cluster.awaitLeader(), "eventSeq");
            await().atMost(BOUND).until(() -> cluster.statusLong(FOLLOWER, "eventSeq") >= eventSeq);
            await().atMost(BOUND).until(() -> cluster.statusLong(FOLLOWER, "snapshotCount") > 0 == missesSnapshot);
            assertEquals(0, cluster.statusLong(FOLLOWER, "errors"));
        }
    }

    /** Does what the driver does when the leader stops a follower's catch-up early. */
    private static void revokeLog(final TestCluster cluster) throws IOException
    {
        final String aeronDir = cluster.node(FOLLOWER).context().aeronDir();
        final long recordingId = cluster.statusLong(FOLLOWER, "logRecordingId");
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir)))
        {
            final CountersReader counters = aeron.countersReader();
            final int counterId = RecordingPos.findCounterIdByRecording(counters, recordingId, Aeron.NULL_VALUE);
            for (final Path file : Directories.entries(Path.of(aeronDir, "images")))
            {
                revokeIfLog(file);
            }
            await().atMost(BOUND).until(() -> !RecordingPos.isActive(counters, counterId, recordingId));
        }
    }

    private static void revokeIfLog(final Path file)
    {
        try (LogBuffers image = new LogBuffers(file.toString()))
        {
            final DataHeaderFlyweight header =
                new DataHeaderFlyweight(LogBufferDescriptor.defaultFrameHeader(image.metaDataBuffer()));
            if (ConsensusModule.Configuration.logStreamId() == header.streamId())
            {
                LogBufferDescriptor.isPublicationRevoked(image.metaDataBuffer(), true);
            }
        }
    }
}
