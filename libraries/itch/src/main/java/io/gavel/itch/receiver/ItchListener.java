package io.gavel.itch.receiver;

import io.gavel.itch.ItchDecoder;
import io.gavel.schema.Side;

/**
 * Port of an {@link ItchReceiver}, called from its {@code poll}. Prices and shares are in the units of the messages,
 * which {@link ItchBook#stock()} explains. A receiver whose listener has thrown must be closed.
 */
public interface ItchListener
{
    /** All books are dropped, as a session or a snapshot begins. The directory and the resting orders follow. */
    default void onReset(final String session)
    {
    }

    /**
     * The next message, after the books have taken it and after the calls that it caused.
     *
     * @param sequence 0 for a message of a snapshot.
     * @param message  valid during this call.
     * @param book     null if the message is about no known stock.
     */
    default void onMessage(final long sequence, final ItchDecoder message, final ItchBook book)
    {
    }

    /** A price level now has so many shares; 0 if it is gone. */
    default void onLevel(final ItchBook book, final Side side, final long price, final long shares)
    {
    }

    /**
     * A trade. An auction is one trade.
     *
     * @param aggressorSide null in an auction, and for a trade that no order of the book was in.
     */
    default void onTrade(
        final ItchBook book, final long matchNumber, final long price, final long shares, final Side aggressorSide)
    {
    }

    /** A trade or an auction's execution is void. Its order does not return to the book. */
    default void onBrokenTrade(final ItchBook book, final long matchNumber)
    {
    }

    /** A book's phase has changed. A message about the whole market may change every book's. */
    default void onPhase(final ItchBook book)
    {
    }

    /**
     * A line's packet has been taken, and no later one has been read. This is the earliest time to act on it: a replace
     * is two messages, which nearly always share a packet.
     */
    default void onPacketEnd()
    {
    }

    /** The state has changed. A receiver begins stale. */
    default void onState(final ItchReceiver.State state)
    {
    }
}
