package io.gavel.ops.carry;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SnapshotMarkerEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.backup.StagedNode;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.engine.Exchange;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.SnapshotEventPositionEncoder;
import io.gavel.venue.EventStream;
import org.agrona.BitUtil;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Records the new node's files with an archive. The snapshot keeps its log position and its term, so every node of a
 * venue gives the same result. The log has only the entry that asked for the snapshot.
 */
final class NewNode implements AutoCloseable
{
    private static final long STALL_MAX_SECONDS = 60;
    private static final int APP_VERSION = new NodeBuild("", 0, Behaviour.FIRST).appVersion();

    private final OldNode old;
    private final StagedNode node;
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private final ExpandableArrayBuffer scratch = new ExpandableArrayBuffer();
    private long eventPosition;

    NewNode(final Path dir, final OldNode old) throws IOException
    {
        this.old = old;
        Files.createDirectories(NodeFiles.ofLocked(dir).cluster());
        node = new StagedNode(dir, old.storage().log().segmentFileLength());
    }

    void writeEvents(final Consumer<SnapshotOutput> batches)
    {
        final ChannelUriStringBuilder channel = new ChannelUriStringBuilder().alias(EventStream.ALIAS)
            .mtu(EventStream.MTU_LENGTH).initialPosition(0, 0, EventStream.TERM_LENGTH);
        eventPosition = node.archive().getStopPosition(record(channel, EventStream.STREAM_ID, batches));
    }

    /** Writes the log and the snapshot, after the events. */
    void writeState(final Exchange exchange)
    {
        final RecordingLogFile.Entry module = old.storage().newestSnapshot().consensusModule();
        final RecordingLogFile.Entry service = old.storage().newestSnapshot().service();
        try (RecordingLog log = new RecordingLog(node.cluster(), true))
        {
            log.appendTerm(
                writeLog(module), module.leadershipTermId(), module.termBaseLogPosition(), module.timestampNs());
            writeSnapshot(log, service, output ->
            {
                copyAeronRecords(service, output);
                final Draft position = new Draft(SnapshotEventPositionEncoder.SCHEMA_ID)
                    .begin(SnapshotEventPositionEncoder.TEMPLATE_ID).int64(exchange.eventSeq()).int64(eventPosition);
                output.onRecord(position.buffer(), 0, position.length());
                exchange.writeSnapshot(output);
            });
            writeSnapshot(log, module, output -> copyAeronRecords(module, output));
        }
    }

    private long writeLog(final RecordingLogFile.Entry snapshot)
    {
        final int length = new ClusterActionRequestEncoder().wrapAndApplyHeader(scratch, 0, new MessageHeaderEncoder())
            .leadershipTermId(snapshot.leadershipTermId()).logPosition(snapshot.logPosition())
            .timestamp(snapshot.timestampNs()).action(ClusterAction.SNAPSHOT).flags(0).limit();
        final long start = snapshot.logPosition() -
            BitUtil.align(DataHeaderFlyweight.HEADER_LENGTH + length, FrameDescriptor.FRAME_ALIGNMENT);
        final Recording log = old.storage().log();
        return record(channelLike(log, start).alias("log"), log.streamId(),
            output -> output.onRecord(scratch, 0, length));
    }

    private void writeSnapshot(
        final RecordingLog log, final RecordingLogFile.Entry part, final Consumer<SnapshotOutput> records)
    {
        final Recording original = old.storage().catalog().find(part.recordingId());
        log.appendSnapshot(record(channelLike(original, 0).alias("snapshot"), original.streamId(), records),
            part.leadershipTermId(), part.termBaseLogPosition(), part.logPosition(), part.timestampNs(),
            part.serviceId());
    }

    /** Copies sessions and timers. The markers around them no longer name the old release. */
    private void copyAeronRecords(final RecordingLogFile.Entry part, final SnapshotOutput output)
    {
        old.forEachMessage(part.recordingId(), (buffer, offset, length) ->
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
            if (MessageHeaderDecoder.SCHEMA_ID == header.schemaId())
            {
                scratch.putBytes(0, buffer, offset, length);
                if (SnapshotMarkerEncoder.TEMPLATE_ID == header.templateId())
                {
                    new SnapshotMarkerEncoder().wrap(scratch, header.encodedLength()).appVersion(APP_VERSION);
                }
                output.onRecord(scratch, 0, length);
            }
        });
    }

    private static ChannelUriStringBuilder channelLike(final Recording original, final long position)
    {
        return new ChannelUriStringBuilder().mtu(original.mtuLength())
            .initialPosition(position, original.initialTermId(), original.termBufferLength());
    }

    /** Makes a whole recording, and gives its id. */
    private long record(
        final ChannelUriStringBuilder channel, final int streamId, final Consumer<SnapshotOutput> messages)
    {
        final AeronArchive archive = node.archive();
        final CountersReader counters = archive.context().aeron().countersReader();
        try (Publication publication = archive.addRecordedExclusivePublication(channel.media("ipc").build(), streamId))
        {
            final IntSupplier counter =
                () -> RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
            await(() -> CountersReader.NULL_COUNTER_ID != counter.getAsInt());
            final long recordingId = RecordingPos.getRecordingId(counters, counter.getAsInt());
            messages.accept((buffer, offset, length) -> await(() -> publication.offer(buffer, offset, length) > 0));
            await(() -> archive.getRecordingPosition(recordingId) == publication.position());
            archive.stopRecording(publication);
            await(() -> AeronArchive.NULL_POSITION != archive.getStopPosition(recordingId));
            return recordingId;
        }
    }

    private void await(final BooleanSupplier isDone)
    {
        final long startNs = System.nanoTime();
        idle.reset();
        while (!isDone.getAsBoolean())
        {
            node.archive().checkForErrorResponse();
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(STALL_MAX_SECONDS))
            {
                throw new CommandFailure("nothing was recorded in " + node.cluster().getParent() + " for " +
                    STALL_MAX_SECONDS + " s: check that the disk has room, and try again");
            }
            idle.idle();
        }
    }

    @Override
    public void close()
    {
        node.close();
    }
}
