package io.gavel.trading;

import io.gavel.client.GavelClient;
import io.gavel.client.Report;
import io.gavel.events.EventSource;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.sandbox.Sandbox;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/**
 * A sandbox behind a {@link TradedVenue}. Its clock runs from the present, because other venues' clients ask by the
 * time of day. On a busy machine it falls behind.
 */
public final class SandboxCore implements TradedVenue.Core, EmbeddedVenue
{
    private final Path directory = assertDoesNotThrow(() -> Files.createTempDirectory("gavel-traded-"));
    private final Sandbox sandbox =
        Integer.getInteger("tests.shards", 1) > 1 ? Sandbox.startWithShards(Instant.now(), 0, 2) :
        Sandbox.start(Instant.now(), 0);

    public SandboxCore()
    {
        sandbox.clock().run(1);
    }

    public Sandbox sandbox()
    {
        return sandbox;
    }

    @Override
    public char[] password()
    {
        return Sandbox.PASSWORD.toCharArray();
    }

    @Override
    public GavelClient.Context context(final String participant)
    {
        return sandbox.context(participant);
    }

    @Override
    public GatewayContext feed(final GatewayContext marketData)
    {
        return marketData.events(events());
    }

    @Override
    public EmbeddedVenue embedded()
    {
        return this;
    }

    @Override
    public Path directory()
    {
        return directory;
    }

    @Override
    public EventSource events()
    {
        return events(0);
    }

    @Override
    public EventSource events(final int shardId)
    {
        return new EventSource()
        {
            @Override
            public Projection.Stream apply(final Checkpoint from, final EventListener listener)
            {
                return sandbox.events(shardId).apply(from, listener);
            }

            @Override
            public void wakes(final Sleeper follower)
            {
                sandbox.onEvents(follower::wake);
            }
        };
    }

    @Override
    public Clock clock()
    {
        return Clock.systemUTC();
    }

    @Override
    public <T extends Report> CompletableFuture<T> onAnswer(final T answer)
    {
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public List<Dialect> dialects(final Requests requests)
    {
        return List.of();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(sandbox, () -> IoUtil.delete(directory.toFile(), false));
    }
}
