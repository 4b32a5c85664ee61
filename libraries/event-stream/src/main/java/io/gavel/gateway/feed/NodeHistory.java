package io.gavel.gateway.feed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.gavel.events.LostEvents;
import io.gavel.gateway.feed.ReplayConnector.Recording;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.LogProgress;
import io.gavel.venue.Members;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Holds one node's events against a feed's last event. A node may lack that event only because it is behind, or still
 * has events that the venue has given up. So the lack counts only if the node has caught up. Either of two things shows
 * that, and neither depends on how long anybody has waited:
 *
 * <ul>
 * <li>The node has a later event. Log time never goes back, so the node has passed the feed's event.</li>
 * <li>The node has recorded the events of its whole log. A majority had the event's entry in its log before the feed
 * got the event. So in every majority of such nodes, one has the event unless the venue has lost it.</li>
 * </ul>
 */
final class NodeHistory
{
    private static final int PROGRESS_CALLS_MAX = 6;
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** What a node's events say of the feed's last event. */
    enum Verdict
    {
        /** The node has it, or has purged that part of its events. */
        AGREES,
        /** The node lacks it, but has not caught up. */
        UNDECIDED,
        /** The node has caught up, and lacks it. */
        DIFFERS,
        /** An epoch has given it up. */
        RESTORED
    }

    /** A verdict, and what was lost if that is {@link Verdict#RESTORED}; else null. */
    record Finding(Verdict verdict, LostEvents lost)
    {
    }

    private final ReplayConnector connector;
    private final AeronArchive archive;
    private final Members.Node node;
    private final Checkpoint last;
    // A place with a time lies before the batch of its event. Any other lies before the next event.
    private final long wantedSeq;
    private boolean isCompared;
    private boolean isSame;

    private NodeHistory(
        final ReplayConnector connector, final AeronArchive archive, final Members.Node node, final Checkpoint last)
    {
        this.connector = connector;
        this.archive = archive;
        this.node = node;
        this.last = last;
        wantedSeq = last.timeNs() > 0 ? last.eventSeq() : last.eventSeq() + 1;
    }

    /** Asks a node. It blocks as the connector does, and is undecided where that was told to stop. */
    static Finding compare(final ReplayConnector connector, final Members.Node node, final Checkpoint last)
        throws SourceUnavailableException
    {
        try (AeronArchive archive = connector.connect(node))
        {
            return null == archive ?
                new Finding(Verdict.UNDECIDED, null) : new NodeHistory(connector, archive, node, last).compare();
        }
    }

    private Finding compare() throws SourceUnavailableException
    {
        // First, as the answer says nothing of the recording as it was before.
        final boolean servesWholeLog = servesWholeLog();
        final Recording recording = connector.find(archive, node.nodeId());
        final RestoreSearch search = RestoreSearch.run(connector, archive, node, recording, last);
        if (null != search.lost())
        {
            return new Finding(Verdict.RESTORED, search.lost());
        }
        if (last.position() < recording.startPosition() || hasPlace(recording))
        {
            return new Finding(Verdict.AGREES, null);
        }
        return new Finding(servesWholeLog || search.hasLaterEvent() ? Verdict.DIFFERS : Verdict.UNDECIDED, null);
    }

    // The log of a busy node keeps growing, so what counts is where it ended at the first call.
    private boolean servesWholeLog()
    {
        final Optional<LogProgress> first = ConsumerCalls.progress(archive);
        Optional<LogProgress> now = first;
        for (int calls = 1; calls < PROGRESS_CALLS_MAX && now.isPresent(); calls++)
        {
            if (now.get().servedPosition() >= first.get().endPosition())
            {
                return true;
            }
            LockSupport.parkNanos(PROGRESS_INTERVAL_NS);
            now = ConsumerCalls.progress(archive);
        }
        return false;
    }

    private boolean hasPlace(final Recording recording) throws SourceUnavailableException
    {
        final long length = recording.recordedPosition() - last.position();
        if (length <= 0)
        {
            return 0 == length && last.timeNs() <= 0;
        }
        final PackedEvents batches = new PackedEvents();
        try
        {
            connector.replay(archive, node, recording.recordingId(), last.position(), length,
                (buffer, offset, bytes, frame) -> batches.forEachEvent(buffer, offset, bytes, this::onEvent),
                () -> isCompared);
            return isSame;
        }
        catch (final ArchiveException e)
        {
            if (ArchiveException.INVALID_POSITION == e.errorCode())
            {
                // None of the node's batches begins there.
                return false;
            }
            throw e;
        }
    }

    private void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        final long timeNs = EventSearch.timeNs(buffer, offset);
        final boolean isLater = 0 != last.timeNs() && timeNs > Math.abs(last.timeNs());
        if (!isCompared && (eventSeq >= wantedSeq || isLater))
        {
            isCompared = true;
            isSame = eventSeq == wantedSeq && (last.timeNs() <= 0 || timeNs == last.timeNs());
        }
    }
}
