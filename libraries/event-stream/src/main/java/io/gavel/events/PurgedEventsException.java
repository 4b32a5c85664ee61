package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;

/** The events that a follower needs next have happened, and the nodes' retention has deleted them. */
public final class PurgedEventsException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final transient Checkpoint place;
    private final long firstPosition;

    public PurgedEventsException(final Checkpoint place, final long firstPosition)
    {
        super("the events after eventSeq " + place.eventSeq() + " are purged: expected them from position " +
            place.position() + " on, and the nodes have them from " + firstPosition + " on");
        this.place = place;
        this.firstPosition = firstPosition;
    }

    /** Behind the last event that the follower has. */
    public Checkpoint place()
    {
        return place;
    }

    /** Where the oldest events begin that a node still has. */
    public long firstPosition()
    {
        return firstPosition;
    }
}
