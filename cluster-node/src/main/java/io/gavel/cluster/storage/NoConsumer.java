package io.gavel.cluster.storage;

import org.agrona.DirectBuffer;

/** Takes nothing, for a caller that only wants a snapshot or a log checked. */
enum NoConsumer implements SnapshotConsumer, LogConsumer
{
    NONE;

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        // The reader has checked it.
    }
}
