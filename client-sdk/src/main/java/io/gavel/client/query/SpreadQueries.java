package io.gavel.client.query;

import io.gavel.client.Account;
import io.gavel.client.CorporateAction;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.OpenOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingStates;
import io.gavel.client.WorthUse;
import io.gavel.schema.Scope;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The questions whose answers are spread over the shards. */
public interface SpreadQueries
{
    <T> CompletableFuture<T> ask(int shardId, int onBehalfOf, Query<?, ?, T> query);

    /** The answers of the shards, that of shard 0 first. */
    default <T> CompletableFuture<List<T>> askAll(final int onBehalfOf, final Supplier<Query<?, ?, T>> query)
    {
        return ask(0, onBehalfOf, query.get()).thenApply(List::of);
    }

    /** Each shard counts what it has sent and not what it has received, so funds in transit change no sum. */
    CompletableFuture<Account> account(int onBehalfOf, long accountId);

    CompletableFuture<Boolean> isKilled(int onBehalfOf);

    CompletableFuture<List<OpenOrder>> openOrders(int onBehalfOf, long accountId);

    CompletableFuture<OpenOrder> order(int onBehalfOf, long orderId, String clOrdId);

    /** Shard 0 has those that name no instrument. */
    CompletableFuture<List<RiskLimit>> limits(int onBehalfOf, Scope scope, long ownerId);

    /** The use on a shard that is out of reach stays unknown. */
    default CompletableFuture<List<WorthUse>> worthLimits(final int onBehalfOf, final int participantId)
    {
        return ask(0, onBehalfOf, WorthQueries.of(participantId));
    }

    /** A group without a calendar is known only to the shards of its instruments. */
    default CompletableFuture<List<InstrumentGroup>> groups(final int onBehalfOf)
    {
        return ask(0, onBehalfOf, Queries.groups());
    }

    /** The instruments of a shard that is out of reach show as halted. */
    CompletableFuture<TradingStates> tradingStates(int onBehalfOf);

    /** One that is under way on any shard; else the one that began last. */
    CompletableFuture<Optional<CorporateAction>> corporateAction();
}
