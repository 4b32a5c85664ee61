package io.gavel.client.shard;

import io.gavel.client.BackPressureException;
import io.gavel.client.GavelException;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.Placement;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardConnections;
import io.gavel.client.query.ShardCore;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.SharedQuestion;
import io.gavel.venue.ShardMap;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Connects to each shard of the map, and follows the map as shard 0 changes it. For any thread. */
public class ShardCores<C extends ShardCore> implements ShardConnections<C>
{
    private static final long RETRY_MS = 500;
    private static final Duration START_WAIT = Duration.ofSeconds(3);

    private final C first;
    private final Function<ShardMap.Shard, C> connector;
    private final Consumer<Throwable> errorHandler;
    private final Map<Integer, Link> links = new ConcurrentHashMap<>();
    private final SharedQuestion<Placement> question = new SharedQuestion<>(this::askPlacement);
    private final List<Consumer<ShardMap>> watchers = new CopyOnWriteArrayList<>();
    private volatile Placement placement = Placement.NONE;
    private volatile CompletableFuture<Placement> fresh = CompletableFuture.completedFuture(Placement.NONE);
    private volatile boolean isClosed;
    // For shard 0, which is always waited for, and for an id that no shard has.
    private final Presence neverAway = new Presence(0, () -> true);

    /** The way to a shard. Its thread tries until the shard lets it in, and ends then. */
    private final class Link
    {
        private final long venueId;
        private final CompletableFuture<C> core = new CompletableFuture<>();
        private final Thread thread;
        private final Presence presence;
        private String problem = "";

        Link(final ShardMap.Shard shard)
        {
            venueId = shard.venueId();
            thread = new Thread(() -> connect(shard.shardId()), "gavel-client-shard-" + shard.shardId());
            thread.setDaemon(true);
            presence = new Presence(shard.shardId(), () -> hasEnded() || core.isDone() && core.join().isOpen());
        }

        // Calls then fail with the reason of the end.
        private boolean hasEnded()
        {
            return core.isDone() && (core.isCompletedExceptionally() || core.join().hasEnded());
        }

        void checkPresence(final int shardId)
        {
            if (filled().anyMatch((id) -> id == shardId))
            {
                presence.check();
            }
            if (!hasEnded())
            {
                after(Presence.CHECK_INTERVAL).thenRun(() -> checkPresence(shardId));
            }
        }

        private void connect(final int shardId)
        {
            while (!core.isDone())
            {
                final boolean isJoining = filled().noneMatch((id) -> id == shardId);
                try
                {
                    final C connected = connector.apply(placement.map().shards().get(shardId));
                    if (!core.complete(connected))
                    {
                        connected.close();
                    }
                }
                catch (final RuntimeException e)
                {
                    // Until it is filled, it knows nobody but the first operator.
                    final boolean isExpected = isJoining && e instanceof LogonRefusedException;
                    if (!core.isDone() && !isExpected && !problem.equals(e.getClass().getSimpleName()))
                    {
                        problem = e.getClass().getSimpleName();
                        errorHandler.accept(new GavelException("shard " + shardId + ": " + e.getMessage(), e));
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
                }
            }
        }

        void close()
        {
            if (core.completeExceptionally(new GavelException("the shard is gone, or the client is closed")))
            {
                thread.interrupt();
            }
            else if (!core.isCompletedExceptionally())
            {
                core.join().close();
            }
        }
    }

    /** @param connector connects to a shard, or throws. */
    public ShardCores(final C first, final Function<ShardMap.Shard, C> connector,
        final Consumer<Throwable> errorHandler)
    {
        this.first = first;
        this.connector = connector;
        this.errorHandler = errorHandler;
    }

    @Override
    public void onShardsChanged()
    {
        fresh = question.ask();
    }

    @Override
    public CompletableFuture<Placement> refresh()
    {
        onShardsChanged();

        return fresh;
    }

    @Override
    public void awaitStart()
    {
        first.await(fresh);
        CompletableFuture.anyOf(after(START_WAIT), connected()).handle((done, failure) -> null).join();
    }

    @Override
    public CompletableFuture<Void> connected()
    {
        return fresh.thenCompose((known) ->
            CompletableFuture.allOf(
            links.values().stream().map((each) -> each.core.exceptionally((removed) -> null))
                .toArray(CompletableFuture[]::new)));
    }

    private CompletableFuture<Placement> askPlacement()
    {
        return ask(0, ShardQueries.placement()).thenApply((told) ->
        {
            // A client that is given the members of another shard is a client of that one alone.
            follow(told.map().ownId() == 0 ? told : Placement.NONE);
            watchers.forEach((each) -> each.accept(placement.map()));

            return placement;
        }).exceptionallyCompose((failure) -> Futures.cause(failure) instanceof BackPressureException && !isClosed ?
            // Every command waits for the map, and would fail with it.
            after(Duration.ofMillis(RETRY_MS)).thenCompose((over) -> askPlacement()) :
            CompletableFuture.failedFuture(failure));
    }

    private synchronized void follow(final Placement next)
    {
        placement = next;
        final List<ShardMap.Shard> shards = next.map().shards();
        for (int id = 1; id < ShardMap.SHARDS_MAX && !isClosed; id++)
        {
            if (links.containsKey(id) && (id >= shards.size() || links.get(id).venueId != shards.get(id).venueId()))
            {
                links.remove(id).close();
            }
            if (id < shards.size() && !links.containsKey(id))
            {
                links.put(id, new Link(shards.get(id)));
                open(shards.get(id), links.get(id).core);
                links.get(id).checkPresence(id);
            }
        }
    }

    @Override
    public void watch(final Consumer<ShardMap> watcher)
    {
        watchers.add(watcher);
        watcher.accept(placement.map());
    }

    /** Begins to connect to a shard. The simulation does that without a thread. */
    protected void open(final ShardMap.Shard shard, final CompletableFuture<C> core)
    {
        links.get(shard.shardId()).thread.start();
    }

    @Override
    public Placement placement()
    {
        return placement;
    }

    /** The ids of the shards but one that is still being filled, which has no orders and may let nobody in. */
    IntStream filled()
    {
        final List<ShardMap.Shard> shards = placement.map().shards();

        return IntStream.range(0, Math.max(1, shards.size())).filter((id) -> id == 0 || !shards.get(id).isJoining());
    }

    @Override
    public CompletableFuture<Placement> fresh()
    {
        return fresh;
    }

    @Override
    public boolean isSharded()
    {
        return !fresh.isDone() || placement.map().isSharded();
    }

    @Override
    public C core(final int shardId)
    {
        final Link link = links.get(shardId);
        if (shardId == 0 || link != null && link.core.isDone() && !link.core.isCompletedExceptionally())
        {
            return shardId == 0 ? first : link.core.join();
        }

        throw link == null ? new GavelException("the venue has no shard " + shardId) : link.presence.failure(false);
    }

    /** The same once it has, for a shard that was added a moment ago. It fails after some seconds. */
    CompletableFuture<C> coreSoon(final int shardId)
    {
        final Link link = links.get(shardId);

        return link == null || link.core.isDone() ? Futures.attempt(() -> completedFuture(core(shardId))) :
            CompletableFuture.anyOf(link.core, after(START_WAIT)).thenApply((over) -> core(shardId));
    }

    @Override
    public List<C> others()
    {
        return links.values().stream().map((each) -> each.core)
            .filter((each) -> each.isDone() && !each.isCompletedExceptionally())
            .map(CompletableFuture::join).toList();
    }

    Presence presence(final int shardId)
    {
        final Link link = links.get(shardId);

        return link == null ? neverAway : link.presence;
    }

    @Override
    public int count()
    {
        return placement.map().count();
    }

    @Override
    public boolean isConnected(final int shardId)
    {
        final Link link = links.get(shardId);

        return (shardId == 0 || link != null && link.core.isDone() && !link.core.isCompletedExceptionally()) &&
            core(shardId).isOpen() && !presence(shardId).isAway();
    }

    @Override
    public <T> CompletableFuture<T> ask(final int shardId, final Query<?, ?, T> query)
    {
        final Link link = links.get(shardId);
        final CompletableFuture<T> answer = coreSoon(shardId).thenCompose((core) -> core.ask(query));

        // The session with a shard that has left is closed. The asker must not take that for the whole client's end.
        return link == null ? answer : answer.exceptionallyCompose((failure) -> CompletableFuture.failedFuture(
            link == links.get(shardId) ? failure :
            new GavelException("shard " + shardId + " is no longer part of the venue", failure)));
    }

    @Override
    public CompletableFuture<Void> after(final Duration time)
    {
        return new CompletableFuture<Void>().completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close()
    {
        final List<Link> open;
        synchronized (this)
        {
            isClosed = true;
            open = List.copyOf(links.values());
        }
        open.forEach(Link::close);
    }
}
