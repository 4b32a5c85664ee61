package io.gavel.engine.snapshot;

import io.gavel.engine.table.StateHash;
import org.agrona.DirectBuffer;

/** Counts and hashes the records of one snapshot on their way to a target. */
final class RecordChain implements SnapshotOutput
{
    private final SnapshotOutput target;
    private long count;
    private long hash;

    /** The target is null where only the hash is wanted. */
    RecordChain(final SnapshotOutput target)
    {
        this.target = target;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        hash = StateHash.hash(buffer, offset, length, hash);
        count++;
        if (null != target)
        {
            target.onRecord(buffer, offset, length);
        }
    }

    long count()
    {
        return count;
    }

    long hash()
    {
        return hash;
    }
}
