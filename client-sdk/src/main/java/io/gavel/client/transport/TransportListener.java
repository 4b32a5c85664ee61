package io.gavel.client.transport;

import io.gavel.client.DisconnectCause;
import io.gavel.client.NodeAttempt;
import org.agrona.DirectBuffer;

/** Told by a {@link Transport} what happens, on the thread that polls it. */
public interface TransportListener
{
    /** A new session is open. */
    void onSessionOpened(int leaderNodeId);

    /** The session goes on with another leader; what was sent lately may be lost. */
    void onNewLeader(int leaderNodeId);

    /** The session is gone; the transport goes on to open another. */
    void onSessionLost(DisconnectCause cause, String reason);

    /** A node does not answer. */
    void onNodeUnreachable(NodeAttempt node);

    /** An attempt to open a session came to nothing; the transport goes on trying. */
    void onAttemptFailed(Throwable cause);

    /** The venue does not accept name and password. */
    void onLogonRefused(Throwable cause);

    /**
     * A message of the venue.
     *
     * @param buffer readable during the call only.
     */
    void onMessage(DirectBuffer buffer, int offset, int length);

    /** The venue is gone for good. */
    default void end(final Throwable cause)
    {
    }

    /** Whether commands were sent that have no answer yet. */
    default boolean awaitsAnswers()
    {
        return false;
    }
}
