package io.gavel.gateway;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.TestCluster;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What a follower sees of a node: an archive that records a stream of events. Survives restarts by its directory.
 */
public final class EventNode implements AutoCloseable
{
    private static final ConditionFactory AWAIT =
        Awaitility.await().atMost(Duration.ofMinutes(1)).pollInSameThread().pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(1)).dontCatchUncaughtExceptions();

    private final Members.Node node;
    private final Path directory;
    private final long startPosition;
    private ArchivingMediaDriver driver;
    private AeronArchive archive;
    private Aeron aeron;
    private ExclusivePublication publication;
    private long recordingId = Aeron.NULL_VALUE;

    /**
     * A node that is not started yet.
     *
     * @param node      its ports.
     * @param directory of its archive.
     */
    public EventNode(final Members.Node node, final Path directory)
    {
        this(node, directory, 0);
    }

    /** A node whose events up to a position were purged. */
    public EventNode(final Members.Node node, final Path directory, final long startPosition)
    {
        this.node = node;
        this.directory = directory;
        this.startPosition = startPosition;
    }

    /**
     * Members on free ports of this machine.
     *
     * @param count of nodes.
     * @return with bases far enough from each other.
     * @throws IOException where there are no ports.
     */
    public static Members freeMembers(final int count) throws IOException
    {
        return TestCluster.freeMembers(count);
    }

    /**
     * Starts, or starts again; the recording goes on where it ended.
     *
     * @return this.
     */
    public EventNode start()
    {
        final String aeronDirectory = CommonContext.generateRandomDirName();
        driver = ArchivingMediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectory)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .termBufferSparseFile(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new SleepingMillisIdleStrategy(1)),
            new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .archiveDir(directory.toFile())
                .controlChannel("aeron:udp?endpoint=" + node.archiveEndpoint())
                .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
                .segmentFileLength(EventStream.TERM_LENGTH)
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(() -> new SleepingMillisIdleStrategy(1)));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory));
        archive = AeronArchive.connect(new AeronArchive.Context()
            .aeron(aeron)
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .controlRequestChannel("aeron:ipc?term-length=64k")
            .controlResponseChannel("aeron:ipc?term-length=64k"));
        final long[] found = {Aeron.NULL_VALUE, startPosition};
        archive.listRecordingsForUri(0, 10, "alias=events", EventStream.STREAM_ID,
            (c, r, recording, s, t, startPosition, stopPosition, i, g, b, m, n, d, stripped, original, source) ->
            {
                found[0] = recording;
                found[1] = stopPosition;
            });
        final ChannelUriStringBuilder channel = new ChannelUriStringBuilder().media("ipc").alias(EventStream.ALIAS)
            .mtu(EventStream.MTU_LENGTH).linger(0L);
        channel.initialPosition(found[1], 0, EventStream.TERM_LENGTH);
        publication = aeron.addExclusivePublication(channel.build(), EventStream.STREAM_ID);
        final String recorded = "aeron:ipc?alias=events|session-id=" + publication.sessionId();
        if (Aeron.NULL_VALUE == found[0])
        {
            archive.startRecording(recorded, EventStream.STREAM_ID, SourceLocation.LOCAL);
        }
        else
        {
            archive.extendRecording(found[0], recorded, EventStream.STREAM_ID, SourceLocation.LOCAL);
        }
        AWAIT.until(publication::isConnected);
        AWAIT.until(() ->
        {
            recordingId = archive.findLastMatchingRecording(
                0, "alias=events", EventStream.STREAM_ID, publication.sessionId());
            return Aeron.NULL_VALUE != recordingId || Aeron.NULL_VALUE != found[0];
        });
        if (Aeron.NULL_VALUE == recordingId)
        {
            recordingId = found[0];
        }
        return this;
    }

    /**
     * Publishes a batch, and waits until it is recorded.
     *
     * @param batch whole.
     * @return position behind it.
     */
    public long publish(final byte[] batch)
    {
        final long position = offer(batch);
        AWAIT.until(() -> archive.getRecordingPosition(recordingId) >= position);
        return position;
    }

    /** Publishes a batch, which is recorded a little later, and gives the position behind it. */
    public long offer(final byte[] batch)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(batch);
        final long[] position = {0};
        AWAIT.until(() -> (position[0] = publication.offer(buffer)) > 0);
        return position[0];
    }

    /** Records a snapshot as a node does; one that has no end record is that of a node that died meanwhile. */
    public void snapshot(final List<byte[]> records)
    {
        final int streamId = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
        try (ExclusivePublication snapshot =
            archive.addRecordedExclusivePublication("aeron:ipc?term-length=64k|alias=snapshot", streamId))
        {
            for (final byte[] record : records)
            {
                AWAIT.until(() -> snapshot.offer(new UnsafeBuffer(record)) > 0);
            }
            final long snapshotId = AWAIT.until(
                () -> archive.findLastMatchingRecording(0, "alias=snapshot", streamId, snapshot.sessionId()),
                (id) -> Aeron.NULL_VALUE != id);
            AWAIT.until(() -> archive.getRecordingPosition(snapshotId) >= snapshot.position());
            archive.stopRecording(snapshot);
            AWAIT.until(() -> AeronArchive.NULL_POSITION != archive.getStopPosition(snapshotId));
        }
    }

    /** Ends the recording; the archive lives on. */
    public void stopRecording()
    {
        archive.stopRecording("aeron:ipc?alias=events|session-id=" + publication.sessionId(), EventStream.STREAM_ID);
    }

    /** Stops the node; {@link #start()} starts it again. */
    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(archive, aeron, driver);
        driver = null;
    }
}
