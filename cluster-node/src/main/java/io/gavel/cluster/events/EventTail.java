package io.gavel.cluster.events;

/**
 * The last whole message of a recording of events.
 *
 * @param eventSeq of its last event; 0 where the stream is empty.
 * @param position after it, which is a frame boundary.
 * @param timeNs   log time of that event.
 */
public record EventTail(long eventSeq, long position, long timeNs)
{
    /** Of a stream that holds nothing. */
    public static final EventTail EMPTY = new EventTail(0, 0, 0);
}
