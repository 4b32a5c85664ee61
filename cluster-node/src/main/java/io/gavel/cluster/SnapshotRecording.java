package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.gavel.cluster.duty.MappedClient;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.snapshot.SnapshotOutput;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * The recording of the service's part of a snapshot. Aeron begins it, and stops it when the service goes on. Another
 * thread then extends it by the engine's records, so that it ends up as if the service had written them.
 */
final class SnapshotRecording implements IdleStrategy
{
    private static final long STUCK_MAX_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ClusteredServiceContainer.Context service;
    private final BooleanSupplier isGivenUp;
    private final long recordingId;
    private final long startPosition;
    private final String channel;
    private AeronArchive archive;
    private long waitingSinceNs;

    /** On the service's thread, when that has written its last record to Aeron's publication. */
    SnapshotRecording(final Cluster cluster, final ExclusivePublication begun, final BooleanSupplier isGivenUp)
    {
        this.isGivenUp = isGivenUp;
        service = cluster.context();
        final CountersReader counters = cluster.aeron().countersReader();
        recordingId = RecordingPos.getRecordingId(
            counters, RecordingPos.findCounterIdBySession(counters, begun.sessionId(), Aeron.NULL_VALUE));
        startPosition = begun.position();
        channel = new ChannelUriStringBuilder(service.snapshotChannel())
            .initialPosition(startPosition, begun.initialTermId(), begun.termBufferLength()).build();
    }

    long recordingId()
    {
        return recordingId;
    }

    /**
     * Writes the engine's records, and gives the recording's length once the archive has stopped it there.
     *
     * @param isPaced whether to leave the disk to the log between steps; asked at each step.
     */
    long append(final FrozenSnapshot snapshot, final BooleanSupplier isPaced, final ErrorHandler errors)
    {
        checkWanted();
        // A client of its own: that of the service waits by a strategy that belongs to the service's thread.
        // Without a handler, the archive's client throws its errors.
        try (MappedClient client = new MappedClient(new Aeron.Context().aeronDirectoryName(service.aeronDirectoryName())
                .clientName("snapshot").epochClock(service.epochClock()), errors);
            AeronArchive connected = AeronArchive.connect(service.archiveContext().clone().errorHandler(null)
                .aeron(client.aeron()).ownsAeronClient(false).idleStrategy(new SleepingMillisIdleStrategy(1))))
        {
            archive = connected;
            awaitStop(startPosition);
            final long length = extend(client.aeron(), snapshot, isPaced);
            awaitStop(length);
            return length;
        }
    }

    private long extend(final Aeron aeron, final FrozenSnapshot snapshot, final BooleanSupplier isPaced)
    {
        try (ExclusivePublication publication = aeron.addExclusivePublication(channel, service.snapshotStreamId()))
        {
            final String recorded = ChannelUri.addSessionId(service.snapshotChannel(), publication.sessionId());
            archive.extendRecording(recordingId, recorded, service.snapshotStreamId(), SourceLocation.LOCAL, true);
            await(() -> publication.isConnected() && AeronArchive.NULL_POSITION != recordedPosition());
            final Runnable awaitRecorded = () -> await(() -> recordedPosition() == publication.position());
            final SnapshotOutput output = new SteadySnapshot(
                new SnapshotStream(this).to(publication), publication::position, awaitRecorded, isPaced);
            snapshot.write((buffer, offset, length) ->
            {
                checkWanted();
                reset();
                output.onRecord(buffer, offset, length);
            });
            awaitRecorded.run();
            return publication.position();
        }
    }

    private long recordedPosition()
    {
        return archive.getRecordingPosition(recordingId);
    }

    private void awaitStop(final long expected)
    {
        await(() -> AeronArchive.NULL_POSITION != archive.getStopPosition(recordingId));
        final long actual = archive.getStopPosition(recordingId);
        if (expected != actual)
        {
            throw new IllegalStateException(
                "recording " + recordingId + " stopped at " + actual + ", expected " + expected);
        }
    }

    private void await(final BooleanSupplier condition)
    {
        reset();
        while (!condition.getAsBoolean())
        {
            idle();
        }
    }

    private void checkWanted()
    {
        if (isGivenUp.getAsBoolean())
        {
            throw new IllegalStateException("the node stops");
        }
    }

    /** Waits a moment for the archive; throws where that has failed, or has not moved for long. */
    @Override
    public void idle()
    {
        checkWanted();
        archive.checkForErrorResponse();
        waitingSinceNs = 0 == waitingSinceNs ? System.nanoTime() : waitingSinceNs;
        if (System.nanoTime() - waitingSinceNs > STUCK_MAX_NS)
        {
            throw new IllegalStateException("the archive did not go on with recording " + recordingId + " for " +
                TimeUnit.NANOSECONDS.toSeconds(STUCK_MAX_NS) + " s");
        }
        LockSupport.parkNanos(PAUSE_NS);
    }

    @Override
    public void idle(final int workCount)
    {
        if (0 == workCount)
        {
            idle();
        }
    }

    @Override
    public void reset()
    {
        waitingSinceNs = 0;
    }
}
