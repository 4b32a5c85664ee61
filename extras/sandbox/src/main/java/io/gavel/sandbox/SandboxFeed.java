package io.gavel.sandbox;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.itch.ItchPublisher;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.gateway.projection.Projection;

import java.util.Properties;

/**
 * The real ITCH feed of a sandbox, from its first event on. It has no thread, no retransmission and no snapshots: open
 * the receiver first, and poll the two in turns. Heartbeats follow the sandbox's clock.
 */
public final class SandboxFeed implements AutoCloseable
{
    private final ItchPublisher publisher;
    private final Projection.Stream events;

    /** Sends to a UDP port of 127.0.0.1. */
    public SandboxFeed(final Sandbox sandbox, final int port)
    {
        this(sandbox, 0, port);
    }

    /** The same with the feed of one shard. */
    public SandboxFeed(final Sandbox sandbox, final int shardId, final int port)
    {
        final Properties settings = new Properties();
        settings.setProperty(ItchSettings.DESTINATIONS, "127.0.0.1:" + port);
        settings.setProperty(ItchSettings.RATE, "0");
        publisher = new ItchPublisher(ItchSettings.of(settings), sandbox.clock()::nowNs);
        events = sandbox.events(shardId).apply(Checkpoint.BEGINNING, publisher);
        publisher.onStateChange(FeedState.LIVE, 0);
    }

    /**
     * Sends what the venue's next command has caused, or a heartbeat that is due.
     *
     * @return 0 where the feed has caught up.
     */
    public int doWork()
    {
        return (publisher.hasUnsent() ? 0 : events.poll()) + publisher.doWork();
    }

    @Override
    public void close()
    {
        events.close();
        publisher.close();
    }
}
