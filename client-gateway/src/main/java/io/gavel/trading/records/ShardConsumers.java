package io.gavel.trading.records;

import io.aeron.Aeron;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.NamedConsumer;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;

import java.util.HashMap;
import java.util.Map;

/** Has each shard but the first keep the events that the records have not stored. For any thread. */
public final class ShardConsumers implements AutoCloseable
{
    private final Map<Integer, NamedConsumer> consumers = new HashMap<>();
    private final Aeron aeron;
    private final ArchiveCredentials credentials;
    private final String name;
    private final Records records;
    private boolean isClosed;

    /** With null for a name, no shard keeps anything. */
    public ShardConsumers(
        final Aeron aeron, final ArchiveCredentials credentials, final String name, final Records records)
    {
        this.aeron = aeron;
        this.credentials = credentials;
        this.name = name;
        this.records = records;
    }

    public synchronized void follow(final ShardMap map)
    {
        for (final ShardMap.Shard shard : map.shards())
        {
            if (shard.shardId() > 0 && !shard.isJoining() && null != name && !isClosed)
            {
                consumers.computeIfAbsent(shard.shardId(), (id) -> NamedConsumer.ofEvents(
                    aeron, Members.parse(shard.members()), credentials, name, () -> records.position(id)));
            }
        }
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        CloseHelper.closeAll(consumers.values());
    }
}
