package io.gavel.client;

import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.Shards;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.shard.ShardCores;
import io.gavel.client.shard.ShardRouter;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Message;
import io.gavel.venue.ShardMap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The SDK's client of all shards, with its router, but without threads, sockets and a clock. See {@link DrivenClient}.
 */
public final class DrivenShardsClient
{
    private final List<ClientCore> driven = new ArrayList<>();
    private final ClientSettings settings;
    private final ShardCores<ClientCore> cores;
    private final GavelClient client;

    /**
     * A client that nobody has driven yet.
     *
     * @param clusters by venue id, and shard 0 by 0.
     * @param timer    gives a future that completes after a time.
     */
    public DrivenShardsClient(
        final GavelClient.Context context, final boolean isMerged, final LongFunction<InProcessVenue> clusters,
        final Function<Duration, CompletableFuture<Void>> timer)
    {
        settings = context.idleMode(IdleMode.DRIVEN).conclude();
        final ClientCore first = newCore(clusters.apply(0));
        cores = new ShardCores<>(first, null, settings.errorHandler())
        {
            @Override
            protected void open(final ShardMap.Shard shard, final CompletableFuture<ClientCore> link)
            {
                final ClientCore core = newCore(clusters.apply(shard.venueId()));
                core.useAllShards(settings, () -> {});
                core.session().connected().thenRun(() -> link.complete(core));
                link.exceptionally((removed) ->
                {
                    core.close();

                    return null;
                });
            }

            @Override
            public CompletableFuture<Void> after(final Duration time)
            {
                return timer.apply(time);
            }
        };
        first.useAllShards(settings, cores::onShardsChanged);
        client = new GavelClient(new Route(first, new ShardRouter<>(cores, isMerged), Shards.ANY),
            new ClOrdIds(1, settings.connectionId()), Message.ONESELF, 0, false);
    }

    private ClientCore newCore(final InProcessVenue cluster)
    {
        driven.add(ClientCore.of(settings, cluster));

        return driven.get(driven.size() - 1);
    }

    /** What an application calls. It must not wait for a future. */
    public GavelClient client()
    {
        return client;
    }

    public ShardLinks links()
    {
        return cores;
    }

    /** One turn of each shard's duty cycle; 0 where there was nothing to do. */
    public int doWork(final long nowNs)
    {
        int work = 0;
        for (int i = 0; i < driven.size(); i++)
        {
            work += null == driven.get(i).session().terminalCause() ? driven.get(i).session().doWork(nowNs) : 0;
        }

        return work;
    }

    /** Completes once shard 0 has let it in. */
    public CompletableFuture<Integer> connected()
    {
        return driven.get(0).session().connected();
    }

    /** Why the conversation with one of the venue's shards has ended; null where none has. */
    public Throwable endedBy()
    {
        return Stream.concat(Stream.of(driven.get(0)), cores.others().stream())
            .map((core) -> core.session().terminalCause()).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
