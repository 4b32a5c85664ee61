package io.gavel.client.transport;

import io.gavel.client.NodeAttempt;
import org.agrona.DirectBuffer;

import java.nio.channels.Selector;
import java.util.List;

/** The way to the venue's leader. Used by the client's thread only, which it never blocks. */
public interface Transport extends AutoCloseable
{
    /**
     * Moves the connection on and gives what came in to the listener.
     *
     * @return 0 where there was nothing to do.
     */
    int poll(long nowNs, TransportListener listener);

    /**
     * Sends a message. That it was taken does not mean that it arrives.
     *
     * @return false where it was not taken, and is to be sent again later.
     */
    boolean send(DirectBuffer buffer, int offset, int length);

    /** The cycle has no more to send: what was gathered leaves. */
    default void flush()
    {
    }

    /**
     * What came of each node when it was last looked which of them answer.
     *
     * @return by node id; empty where that is not known.
     */
    default List<NodeAttempt> nodes(final long nowNs)
    {
        return List.of();
    }

    /** The open session owns the connection, for the first time or after an interruption. */
    default void onResumed(final long nowNs)
    {
    }

    /** Whether the open session is in the leader's shared memory. Any thread. */
    default boolean isOverIpc()
    {
        return false;
    }

    /** The endpoints of all nodes, for a person. */
    default String endpoints()
    {
        return "the venue";
    }

    /** The sockets at which the venue's messages arrive; null where they can't be waited for. */
    default Selector sockets()
    {
        return null;
    }

    /** Whether it unparks the thread that polls it when a message arrives, so that this may park for long. */
    default boolean wakesPoller()
    {
        return false;
    }

    /** While there are sockets: a number that changes when the transport has to be polled although nothing comes. */
    default long activity()
    {
        return 0;
    }

    /** The time by which the session finds messages lost. It stands still where a transport loses none unnoticed. */
    default long sessionTimeNs(final long nowNs)
    {
        return nowNs;
    }

    /** Logs off and frees everything. */
    @Override
    void close();
}
