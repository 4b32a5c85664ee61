package io.gavel.client;

import io.gavel.client.query.Shards;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Where the calls of a client go: to one cluster, or by a router to all shards or to one of them.
 *
 * @param core   of shard 0, or of the one shard.
 * @param router null for a client that has not asked for all shards.
 */
record Route(ClientCore core, Shards<ClientCore> router, int shardId)
{
    static Route of(final ClientCore core)
    {
        return new Route(core, null, Shards.ANY);
    }

    /** Whether questions need all shards. */
    boolean isSpread()
    {
        return isSharded() && shardId == Shards.ANY;
    }

    boolean isSharded()
    {
        return router != null && router.cores().isSharded();
    }

    /** Whether the venue has shards that the caller neither sees nor has chosen to leave out. */
    boolean missesShards()
    {
        return router == null && shardId == Shards.ANY && core.session().hasShards();
    }

    /** Whether events are counted in the one sequence of all shards. */
    boolean isMerged()
    {
        return isSpread() && router.isMerged();
    }

    Route to(final int id)
    {
        AdminChecks.check(
            id == 0 || router != null, "shard " + id + " needs a client that was connected with allShards()");

        return new Route(router == null ? core : router.cores().core(id), router, id);
    }

    <T extends Report> CommandFuture<T> submit(
        final UnsafeBuffer message, final Listing instrument, final int onBehalfOf, final CommandFuture<T> future)
    {
        return isSharded() ? router.submit(message, instrument, onBehalfOf, shardId, future) :
            core.submit(message, instrument, future);
    }

    /** The venue may get a shard, even its first, before the command arrives. */
    CommandFuture<CommandReport> setTimer(final UnsafeBuffer message, final int onBehalfOf)
    {
        final CommandFuture<CommandReport> answer = core.newCommandFuture();
        if (router != null && shardId == Shards.ANY)
        {
            router.watchTimer(message, onBehalfOf, answer);
        }

        return submit(message, null, onBehalfOf, answer);
    }

    /** For a halt or a kill switch that goes to all shards, each of which gets its copy too. Else 0. */
    long newStopKey()
    {
        return isSpread() ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : 0;
    }

    /** What an open order trades; null where this client has not seen it. */
    Listing instrumentOfOrder(final long orderId)
    {
        final int id = isSpread() ? router.cores().placement().map().shardOfOrder(orderId) : 0;

        return id == 0 ? core.instrumentOfOrder(orderId) :
            router.cores().isConnected(id) ? router.cores().core(id).instrumentOfOrder(orderId) : null;
    }
}
