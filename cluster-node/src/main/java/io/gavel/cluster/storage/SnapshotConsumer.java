package io.gavel.cluster.storage;

import org.agrona.DirectBuffer;

/** Takes what a snapshot of the service holds, in order. */
public interface SnapshotConsumer
{
    /** A session that was open. */
    default void onSession(final long sessionId, final byte[] principal)
    {
    }

    /** Where the event stream stood; first of the node's own records. */
    default void onEventPosition(final long eventSeq, final long eventPosition)
    {
    }

    /**
     * A record of the engine, from its header to its end record.
     *
     * @param buffer readable during the call only.
     * @param length of the record, bytes.
     */
    void onRecord(DirectBuffer buffer, int offset, int length);
}
