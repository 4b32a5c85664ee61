package io.gavel.ops.cli;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardDesk;
import io.gavel.client.ShardStatus;
import io.gavel.ops.remote.Patience;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What several commands ask of a venue's shards. Each call takes a client of all shards. */
public final class ShardCalls
{
    private static final long STATUS_SECONDS = 3;
    private static final Duration COPY_WAIT = Duration.ofMillis(500);
    private static final long POLL_MS = 50;

    private ShardCalls()
    {
    }

    /** The status of each shard by its id, or nothing for one that does not answer within some seconds. */
    public static List<Optional<ShardStatus>> statuses(final GavelClient client)
    {
        final ShardDesk shards = client.shards();
        return IntStream.range(0, shards.placement().map().count())
            .mapToObj((id) -> !shards.isConnected(id) ?
            CompletableFuture.completedFuture(Optional.<ShardStatus>empty()) :
                shards.status(id).orTimeout(STATUS_SECONDS, TimeUnit.SECONDS)
                    .handle((status, failure) -> Optional.ofNullable(status)))
            .toList().stream().map(CompletableFuture::join).toList();
    }

    /** The shards with which the client has no session. */
    public static List<Integer> outOfReach(final GavelClient client)
    {
        return IntStream.range(0, client.shards().placement().map().count())
            .filter((id) -> !client.shards().isConnected(id)).boxed().toList();
    }

    /** Refuses to go on unless every shard has let the client in. */
    public static void requireAll(final GavelClient client)
    {
        final List<Integer> missing = outOfReach(client);
        if (!missing.isEmpty())
        {
            throw new CommandFailure("this needs every shard, and there is no answer from " + named(missing) +
                ": see ./gavel status");
        }
    }

    /** Says on standard error which shards lack changes of reference data, or may, and returns their ids. */
    public static List<Integer> tellLagging(final GavelClient client, final Output output) throws InterruptedException
    {
        final Optional<ShardStatus> first = client.isSharded() ? statuses(client).get(0) : Optional.empty();
        if (first.isEmpty())
        {
            return List.of();
        }
        // Somebody else's change may be on its way just now.
        final Predicate<Optional<ShardStatus>> lags =
            (shard) -> shard.filter((it) -> it.copyCursor() < first.get().copyCursor()).isPresent();
        final List<Optional<ShardStatus>> all =
            new Patience(COPY_WAIT, POLL_MS).poll(() -> statuses(client), (now) -> now.stream().noneMatch(lags));
        final List<Integer> ids = IntStream.range(1, all.size())
            .filter((id) -> all.get(id).isEmpty() || lags.test(all.get(id))).boxed().toList();
        ids.forEach((id) -> output.progress("shard " + id + (all.get(id).isEmpty() ?
            " does not answer: it gets changes of reference data when it is back" :
            " lacks changes of reference data: it gets them from ./gavel courier")));
        return ids;
    }

    /** Runs a courier until no shard is being filled, none lacks a change, and no asset moves. */
    public static void carry(final GavelClient client, final Output output, final Duration timeout)
        throws InterruptedException
    {
        final Courier courier = client.shards().courier((task, failure) ->
            output.progress(task + ": " + (failure == null ? "goes on" : Errors.describe(failure))));
        try (courier)
        {
            finish(client.shards().settled(), timeout);
        }
    }

    /** Waits for work that the same command takes up again. */
    public static <T> T finish(final CompletableFuture<T> work, final Duration timeout) throws InterruptedException
    {
        try
        {
            return work.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        catch (final ExecutionException e)
        {
            throw new CommandFailure(Errors.describe(e) + "; the same command goes on where this one stopped", e);
        }
        catch (final TimeoutException e)
        {
            throw new CommandFailure("not done in " + timeout.toSeconds() + " s: see ./gavel status; the same " +
                "command goes on where this one stopped", e);
        }
        finally
        {
            work.cancel(false);
        }
    }

    /** As "shard 1", or "shards 1, 2". */
    public static String named(final Collection<Integer> shardIds)
    {
        return shardIds.stream().map(String::valueOf)
            .collect(Collectors.joining(", ", shardIds.size() == 1 ? "shard " : "shards ", ""));
    }
}
