package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.status.RecordingPos;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.gavel.cluster.storage.LastMessage;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/** Holds the log and the events of a running backup against those of one node, where the shorter of the two ends. */
final class CopyComparison
{
    /** What the node has, from the best to the worst. */
    enum Verdict
    {
        SAME,
        BEHIND,
        /** Its log ends before the copy's begins, so there is nothing to compare. */
        BEFORE,
        DIFFERENT
    }

    private static final int REPLAY_STREAM_ID = 1;
    // The copy may be following another node, which is a moment ahead of this one.
    private static final long LAG_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final NodeStorage copy;
    private final AeronArchive node;
    private final Aeron aeron;
    private final String host;

    /** The node's session is on the backup's own driver, and the host is the backup's. */
    CopyComparison(final NodeStorage copy, final AeronArchive node, final String host)
    {
        this.copy = copy;
        this.node = node;
        this.host = host;
        aeron = node.context().aeron();
    }

    /**
     * Compares both streams.
     *
     * @throws AeronException   if the node does not answer.
     * @throws StorageException if the copy is damaged, or its archive is just changing it.
     */
    Verdict run()
    {
        final Verdict log = compare(copy.log());
        final Verdict events = Verdict.DIFFERENT == log ? log : compare(copy.catalog().events());
        return log.compareTo(events) > 0 ? log : events;
    }

    /** Whether the copy lists a snapshot that its log does not reach, for which the comparison says nothing. */
    boolean hasUnreachedSnapshot()
    {
        return null != copy.newestSnapshot() && copy.newestSnapshot().logPosition() > endOf(copy.log());
    }

    private Verdict compare(final Recording ours)
    {
        final long ourEnd = null == ours ? 0 : endOf(ours);
        if (null == ours || ourEnd == ours.startPosition())
        {
            return Verdict.SAME;
        }
        final long theirs = newestOfNode(ours.streamId());
        if (Aeron.NULL_VALUE == theirs)
        {
            return Verdict.BEHIND;
        }
        await(() -> node.getMaxRecordedPosition(theirs) >= ourEnd, LAG_NS);
        final long theirEnd = node.getMaxRecordedPosition(theirs);
        final long end = Math.min(ourEnd, theirEnd);
        // A node that has purged up to there has nothing to compare. If it has purged more, it can't extend the copy.
        if (end > Math.max(ours.startPosition(), node.getStartPosition(theirs)) &&
            !hasMessage(theirs, theirEnd, LastMessage.before(copy.files(), ours, end), end))
        {
            return Verdict.DIFFERENT;
        }
        if (theirEnd <= ours.startPosition() && ours.recordingId() == copy.recordingLog().logRecordingId())
        {
            return Verdict.BEFORE;
        }
        return theirEnd < ourEnd ? Verdict.BEHIND : Verdict.SAME;
    }

    private long endOf(final Recording ours)
    {
        if (ours.isStopped())
        {
            return ours.stopPosition();
        }
        final CountersReader counters = aeron.countersReader();
        final int counterId = RecordingPos.findCounterIdByRecording(counters, ours.recordingId(), Aeron.NULL_VALUE);
        if (CountersReader.NULL_COUNTER_ID == counterId)
        {
            throw new StorageException("recording " + ours.recordingId() + " of the copy is just starting or stopping");
        }
        return counters.getCounterValue(counterId);
    }

    private long newestOfNode(final int streamId)
    {
        final long[] newest = {Aeron.NULL_VALUE};
        node.listRecordingsForUri(0, Integer.MAX_VALUE, "aeron:", streamId, (controlSessionId, correlationId, id,
            startTimestamp, stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength,
            termBufferLength, mtuLength, sessionId, stream, strippedChannel, originalChannel, sourceIdentity) ->
            newest[0] = id);
        return newest[0];
    }

    private boolean hasMessage(final long recordingId, final long theirEnd, final LastMessage ours, final long end)
    {
        try (Subscription replay = aeron.addSubscription("aeron:udp?endpoint=" + host + ":0", REPLAY_STREAM_ID))
        {
            require(() -> null != replay.tryResolveChannelEndpointPort());
            // In another history the position where our message ends may lie amid a frame, so the replay goes further.
            final long replayId = node.startReplay(recordingId, ours.position(), theirEnd - ours.position(),
                replay.tryResolveChannelEndpointPort() + "|sparse=true|linger=0", REPLAY_STREAM_ID);
            require(() -> replay.imageCount() > 0);
            final boolean isSame = ours.fragments().equals(read(replay.imageAtIndex(0), end));
            node.stopReplay(replayId);
            return isSame;
        }
        catch (final ArchiveException e)
        {
            if (ArchiveException.INVALID_POSITION == e.errorCode())
            {
                // No frame of the node begins there.
                return false;
            }
            throw e;
        }
    }

    private List<LastMessage.Fragment> read(final Image image, final long end)
    {
        final List<LastMessage.Fragment> fragments = new ArrayList<>();
        final FragmentHandler handler = (buffer, offset, length, header) ->
            fragments.add(LastMessage.Fragment.of(header.position(), buffer, offset, length));
        while (image.position() < end)
        {
            final long before = image.position();
            require(() -> image.boundedPoll(handler, before + 1, 1) > 0 || image.position() > before);
        }
        return fragments;
    }

    private void require(final BooleanSupplier isDone)
    {
        if (!await(isDone, node.context().messageTimeoutNs()))
        {
            throw new AeronException("its replay does not arrive");
        }
    }

    private static boolean await(final BooleanSupplier isDone, final long timeoutNs)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        final long startNs = System.nanoTime();
        while (!isDone.getAsBoolean())
        {
            if (System.nanoTime() - startNs > timeoutNs)
            {
                return false;
            }
            idle.idle();
        }
        return true;
    }
}
