package io.gavel.gateway.feed;

/**
 * Where a follower stands in the event stream. The position is a function of the events, so it names the same place in
 * the recording of every node.
 *
 * @param eventSeq of the last event that was delivered; 0 before the first.
 * @param position in the recording, bytes: where the batch of that event begins, or where it ends if timeNs is below 1.
 * @param timeNs   log time of that event, by which a node proves that it has the same one; 0 where it is not known.
 *                 Behind a snapshot it is the snapshot's time, negated: that proves nothing, but finds a restore.
 * @param venueId  0 until an event or a snapshot has told it.
 * @param epoch    of that event, where the venue is known.
 * @param merged   null unless the events are those of all shards in one sequence. The position is then shard 0's.
 */
public record Checkpoint(long eventSeq, long position, long timeNs, long venueId, int epoch, MergedPlace merged)
{
    /** Before the first event. */
    public static final Checkpoint BEGINNING = new Checkpoint(0, 0);

    /** A place in the events of one cluster. */
    public Checkpoint(final long eventSeq, final long position, final long timeNs, final long venueId, final int epoch)
    {
        this(eventSeq, position, timeNs, venueId, epoch, null);
    }

    /** A place that names no venue. */
    public Checkpoint(final long eventSeq, final long position, final long timeNs)
    {
        this(eventSeq, position, timeNs, 0, 0);
    }

    /** A place in the stream of a venue that is known to be the right one. */
    public Checkpoint(final long eventSeq, final long position)
    {
        this(eventSeq, position, 0);
    }
}
