package io.gavel.trading.alpaca;

import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Whom a request has proved itself to be. Alpaca has one account for a key: here it is the participant's main one. */
record Caller(Trading trading, Lookups lookups, Listings listings, int participantId, long accountId, Instant deadline)
{
    static CompletableFuture<Caller> of(final TradingService service, final Key key)
    {
        final Instant deadline = service.trading().deadline();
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

    <T> CompletableFuture<T> read(final Function<History, T> question)
    {
        return readAsOf(Long.MAX_VALUE, question);
    }

    <T> CompletableFuture<T> readAsOf(final long eventSeq, final Function<History, T> question)
    {
        return lookups.read(participantId(), records -> question.apply(new History(records, this, eventSeq)));
    }
}
