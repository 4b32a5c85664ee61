package io.gavel.gateway.feed;

import io.aeron.Image;
import io.aeron.ImageControlledFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.ControlledFragmentHandler;
import org.agrona.CloseHelper;

/**
 * The recording of one node, replayed from a position and followed as it grows. Opened and closed on the selector's
 * thread, polled on the feed's.
 */
final class ReplaySource implements AutoCloseable
{
    /** Of the last event that came from here. */
    long eventSeq;
    /** When it last reached {@link #duePosition}, or brought something to prove itself by. */
    long currentNs = System.nanoTime();
    /** Whether the next event from here is not the feed's next one, but a later one. */
    boolean isAhead;
    boolean isDifferent;
    /** Whether it has brought the event again that the feed had last when it began. */
    boolean isProven;
    /** Whether it has other events than the feed had. */
    boolean isOther;
    /** Behind the last batch that came from here. */
    long position;
    /** Where the feed was at {@link #currentNs}. A node that sends batches may never be level with a busy feed. */
    long duePosition;

    private final int nodeId;
    private final AeronArchive archive;
    private final Subscription subscription;
    private final Image image;
    private final long recordedPosition;
    private final Checkpoint from;
    private final VenueSnapshot snapshot;
    private ControlledFragmentHandler assembler;

    ReplaySource(
        final int nodeId,
        final AeronArchive archive,
        final Subscription subscription,
        final Image image,
        final long recordedPosition,
        final Checkpoint from,
        final VenueSnapshot snapshot)
    {
        this.nodeId = nodeId;
        this.archive = archive;
        this.subscription = subscription;
        this.image = image;
        this.recordedPosition = recordedPosition;
        this.from = from;
        this.snapshot = snapshot;
        isProven = from.timeNs() <= 0;
        position = image.position();
        duePosition = recordedPosition;
    }

    int nodeId()
    {
        return nodeId;
    }

    /** What the feed has to begin anew with, to follow this one; or null. */
    VenueSnapshot snapshot()
    {
        return snapshot;
    }

    /** Has whole messages handled from here on. */
    void handler(final ControlledFragmentHandler handler)
    {
        assembler = new ImageControlledFragmentAssembler(handler);
    }

    int poll(final int fragmentLimit)
    {
        return isOther ? 0 : image.controlledPoll(assembler, fragmentLimit);
    }

    /** Whether it was opened behind events that the feed does not have any more. */
    boolean isOfBefore(final long feedSeq)
    {
        return from.eventSeq() > feedSeq;
    }

    /** Whether an event is later than the snapshot that the feed began with, though its number is in it. */
    boolean isAgainstSnapshot(final long seq, final long timeNs)
    {
        return from.timeNs() < 0 && seq <= from.eventSeq() && timeNs > -from.timeNs();
    }

    /** Compares an event with the last one that the feed had: log time never goes back. */
    void prove(final long seq, final long timeNs)
    {
        currentNs = System.nanoTime();
        isOther = seq < from.eventSeq() ? timeNs > from.timeNs() : seq > from.eventSeq() || timeNs != from.timeNs();
        isProven = !isOther && seq == from.eventSeq();
    }

    /** Whether it has brought all that a feed at this position has, and all that the node had when it was asked. */
    boolean isCurrent(final long position)
    {
        return isProven && !isAhead && image.position() >= position && position >= recordedPosition;
    }

    /** True where nothing will come any more: the node died, stopped recording, or was silent for too long. */
    boolean isEnded()
    {
        return image.isClosed() || image.isEndOfStream();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(subscription);
        CloseHelper.quietClose(archive);
    }
}
