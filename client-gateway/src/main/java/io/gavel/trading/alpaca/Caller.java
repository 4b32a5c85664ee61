package io.gavel.trading.alpaca;

import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Whom a request has proved itself to be. Alpaca has one account for a key: here it is the participant's main one. */
record Caller(Trading trading, Lookups lookups, Listings listings, int participantId, long accountId, Instant deadline)
{
    static CompletableFuture<Caller> of(final TradingService service, final Key key)
    {
        final Instant deadline = service.trading().deadline();
        service.lookups().keepTrails(key.participantId());
        return service.lookups().mainAccountId(key.participantId()).thenApply(accountId -> new Caller(
            service.trading(), service.lookups(), service.listings(), key.participantId(), accountId, deadline));
    }

    CompletableFuture<List<OrderRecord>> cancelAll()
    {
        return trading.cancelAll(participantId, accountId, null, deadline);
    }

    boolean sees(final Execution execution)
    {
        return accountId == execution.report().accountId() && null != execution.order() &&
            OrderGroup.isShown(execution.order());
    }

    /** An order's group as it stood after an event. It has no orders where the id is unknown, or another account's. */
    CompletableFuture<OrderGroup> group(final long rootId, final long eventSeq)
    {
        return groups(Set.of(rootId), eventSeq).thenApply(found -> found.get(rootId));
    }

    /** The same for several. Only those that are not in memory are read from the records. */
    CompletableFuture<Map<Long, OrderGroup>> groups(final Set<Long> rootIds, final long eventSeq)
    {
        return lookups.trails(participantId, rootIds, eventSeq).thenCompose(trails ->
        {
            final Map<Long, OrderGroup> groups = new HashMap<>();
            trails.forEach((rootId, trail) ->
            {
                final OrderGroup group = new OrderGroup();
                trail.stream().filter(this::sees).forEach(group::apply);
                groups.put(rootId, group);
            });
            return groups.size() == rootIds.size() ? CompletableFuture.completedFuture(groups) :
                readAsOf(eventSeq, history ->
                {
                    rootIds.forEach(rootId -> groups.computeIfAbsent(rootId, history::group));
                    return groups;
                });
        });
    }

    <T> CompletableFuture<T> read(final Function<History, T> question)
    {
        return readAsOf(Lookups.NOW, question);
    }

    private <T> CompletableFuture<T> readAsOf(final long eventSeq, final Function<History, T> question)
    {
        return lookups.read(participantId(), records -> question.apply(new History(records, this, eventSeq)));
    }
}
