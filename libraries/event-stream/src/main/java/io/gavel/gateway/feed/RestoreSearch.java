package io.gavel.gateway.feed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.gavel.events.LostEvents;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.Members;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;

/**
 * Finds the restore that has lost a follower's last event. All that the venue kept is no later than that event, and the
 * restore is. So the first later event of the recording is the restore's EpochBegan.
 */
final class RestoreSearch implements FragmentHandler
{
    private final PackedEvents batches = new PackedEvents();
    private final Checkpoint last;
    private long position;
    private boolean hasLaterEvent;
    private LostEvents lost;

    private RestoreSearch(final Checkpoint last, final long position)
    {
        this.last = last;
        this.position = position;
    }

    /** Looks for a node's first event that is later than the last one. */
    static RestoreSearch run(final ReplayConnector connector, final AeronArchive archive, final Members.Node node,
        final ReplayConnector.Recording recording, final Checkpoint last) throws SourceUnavailableException
    {
        if (recording.recordedPosition() == recording.startPosition())
        {
            return new RestoreSearch(last, recording.startPosition());
        }
        final long start =
            connector.search(archive, node, recording, first -> first.timeNs() <= Math.abs(last.timeNs()));
        final RestoreSearch search = new RestoreSearch(last, start);
        connector.replay(archive, node, recording.recordingId(), start, recording.recordedPosition() - start, search,
            search::hasLaterEvent);
        return search;
    }

    /** Any event is later than a place without a time. */
    boolean hasLaterEvent()
    {
        return hasLaterEvent;
    }

    /** Null where the node has no later event, or that event tells of no such restore. */
    LostEvents lost()
    {
        return lost;
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        batches.forEachEvent(buffer, offset, length, this::onEvent);
        position = frame.position();
    }

    private void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (hasLaterEvent || EventSearch.timeNs(buffer, offset) <= Math.abs(last.timeNs()))
        {
            return;
        }
        hasLaterEvent = true;
        if (EpochBeganDecoder.TEMPLATE_ID == templateId && 0 != last.timeNs() && eventSeq <= last.eventSeq())
        {
            final EpochBeganDecoder began =
                new EpochBeganDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (0 == last.venueId() || last.venueId() == began.venueId())
            {
                final boolean isOwnEpoch = 0 == last.venueId() || last.epoch() == began.previousEpoch();
                lost = new LostEvents(eventSeq - 1, last.eventSeq(), began.epoch(), !isOwnEpoch ? Checkpoint.BEGINNING :
                    new Checkpoint(eventSeq - 1, position, 0, began.venueId(), began.previousEpoch()));
            }
        }
    }
}
