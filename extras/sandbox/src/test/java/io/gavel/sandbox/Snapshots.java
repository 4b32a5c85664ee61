package io.gavel.sandbox;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/** Takes the snapshots that a sandbox's nodes would write. */
public final class Snapshots
{
    private Snapshots()
    {
    }

    public static VenueSnapshot of(final Sandbox sandbox, final int shardId)
    {
        final List<DirectBuffer> records = new ArrayList<>();
        synchronized (sandbox.engine)
        {
            final Shard shard = sandbox.engine.shard(shardId);
            shard.exchange.writeSnapshot((buffer, offset, length) ->
            {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                records.add(new UnsafeBuffer(bytes));
            });
            return new VenueSnapshot(new Checkpoint(shard.eventSeq, 0), records);
        }
    }
}
