package io.gavel.trading.alpaca;

import io.gavel.trading.TradingService;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Whom a request has proved itself to be. Alpaca has one account for a key: here it is the participant's main one. */
record Caller(TradingService service, int participantId, long accountId, Instant deadline)
{
    static CompletableFuture<Caller> of(final TradingService service, final Key key)
    {
        final Instant deadline = service.deadline();
        return service.mainAccountId(key.participantId())
            .thenApply(accountId -> new Caller(service, key.participantId(), accountId, deadline));
    }

    CompletableFuture<List<OrderRecord>> cancelAll()
    {
        return service.cancelAll(participantId, accountId, null, deadline);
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
        return service.read(participantId(), records -> question.apply(new History(records, this, eventSeq)));
    }
}
