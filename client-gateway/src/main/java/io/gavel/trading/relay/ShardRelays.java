package io.gavel.trading.relay;

import io.gavel.trading.http.WebServer;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Serves the SDK for each shard but the first, on the port of shard 0 plus the shard's id. */
public final class ShardRelays implements AutoCloseable
{
    private final Map<Integer, SdkRelay> relays = new HashMap<>();
    private final WebServer.Settings settings;
    private final int firstPort;
    private boolean isClosed;

    public ShardRelays(final WebServer.Settings settings, final int firstPort)
    {
        this.settings = settings;
        this.firstPort = firstPort;
    }

    /** Opens the ports that are missing. One that can't be had is logged, and tried again at the next change. */
    public synchronized void follow(final ShardMap map)
    {
        for (final ShardMap.Shard shard : map.shards())
        {
            final int id = shard.shardId();
            if (id > 0 && !shard.isJoining() && !isClosed && !relays.containsKey(id))
            {
                try
                {
                    relays.put(id, new SdkRelay(settings, firstPort + id, Members.parse(shard.members())));
                }
                catch (final IOException | IllegalArgumentException e)
                {
                    SdkRelay.LOGGER.log(System.Logger.Level.ERROR, "shard " + id + ": " + e.getMessage());
                }
            }
        }
    }

    /** As {@link SdkRelay#disconnect()}. */
    public synchronized void disconnect()
    {
        isClosed = true;
        relays.values().forEach(SdkRelay::disconnect);
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        CloseHelper.closeAll(relays.values());
    }
}
