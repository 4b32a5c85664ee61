package io.gavel.gateway.feed;

import io.gavel.events.LostEvents;
import io.gavel.events.PurgedEventsException;
import org.agrona.DirectBuffer;

/**
 * Port of an {@link EventFeed}. Called on the feed's thread only.
 */
public interface EventListener
{
    /**
     * The next event: eventSeq is one more than that of the call before. An exception thrown from here ends a feed
     * that stops on failures. Any other feed logs it, and goes on with the next event.
     *
     * @param buffer that holds the event, for the time of this call.
     * @param length header and body, bytes.
     */
    void onEvent(int templateId, DirectBuffer buffer, int offset, int length, long eventSeq);

    /**
     * The feed begins behind an event. Again with an earlier one after {@link #onLost},
     * and with a later event where those of before are not recorded any more.
     */
    default void onBegin(final Checkpoint from)
    {
    }

    /** Events that were delivered, also to an earlier process, have not happened. The feed's policy says what next. */
    default void onLost(final LostEvents lost)
    {
    }

    /** A majority of the nodes has purged the next events, and no other one has them. The feed waits, or stops. */
    default void onPurged(final PurgedEventsException purged)
    {
    }

    /** Whether it could begin with a snapshot now. A projection's stream asks before it begins. */
    default boolean takesSnapshot()
    {
        return false;
    }

    /** Whether it wants a snapshot where its next events are purged. A projection's stream asks before it begins. */
    default boolean bridgesPurge()
    {
        return false;
    }

    /** What the listener has of the venue is replaced; {@link #onBegin} with the snapshot's place follows. */
    default void onSnapshot(final VenueSnapshot snapshot)
    {
    }

    /**
     * The feed's state changed.
     *
     * @param node that has been followed for longest, or -1.
     */
    default void onStateChange(final FeedState state, final int node)
    {
    }
}
