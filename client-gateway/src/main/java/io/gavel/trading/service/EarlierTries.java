package io.gavel.trading.service;

import io.gavel.client.UnknownSymbolException;
import io.gavel.client.query.Futures;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.RecordsReader;
import io.gavel.venue.Retries;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Finds an order's first try in the records, where the venue would not tell of it. For any thread. */
final class EarlierTries
{
    private final VenueLink link;
    private final Lookups lookups;
    private final Records records;
    private final IdHolders holders;
    private volatile Look lookAtDayEnd = Look.NONE;

    /** All orders up to an event, which has this log time. */
    record Look(long timeNs, long eventSeq)
    {
        static final Look NONE = new Look(0, 0);
    }

    EarlierTries(final VenueLink link, final Lookups lookups, final Records records, final IdHolders holders)
    {
        this.link = link;
        this.lookups = lookups;
        this.records = records;
        this.holders = holders;
    }

    /** Where a first try has to be looked for now. That is nowhere, except just after a day's end. */
    Look look()
    {
        final Look last = lookAtDayEnd;
        final boolean isRecent = link.logTimeNs(link.clock().instant()) - last.timeNs < Retries.AFTER_DAY_END_NS;
        return isRecent ? last : Look.NONE;
    }

    /** The venue has handed an order back, as a day has ended since the gateway's last look. */
    CompletableFuture<Look> onDayEnded()
    {
        return link.self().thenApply(now -> lookAtDayEnd = new Look(now.timeNs(), now.eventSeq()));
    }

    /** The same order, if it was accepted just now, and the day's end may have freed its id since. */
    CompletableFuture<Optional<Placed>> ofEndedDay(final int participantId, final OrderRequest request, final Look look)
    {
        return look == Look.NONE ? completedFuture(Optional.empty()) : newest(participantId, request, look.eventSeq)
            .thenCompose(seen -> seen.isEmpty() ? completedFuture(seen) : recent(participantId, request));
    }

    // The records may lack a cancel. Only this rare case asks the venue, by a question that waits for no order.
    private CompletableFuture<Optional<Placed>> recent(final int participantId, final OrderRequest request)
    {
        return link.self().thenCompose(now -> newest(participantId, request, now.eventSeq()).thenApply(found ->
            found.filter(first -> now.timeNs() - first.acceptance().timeNs() < Retries.AFTER_DAY_END_NS)));
    }

    // Who has cancelled an order knows that it was placed, so he means a new one.
    private CompletableFuture<Optional<Placed>> newest(
        final int participantId, final OrderRequest request, final long eventSeq)
    {
        return records.askOwn(participantId, eventSeq, link.patience().toNanos(), reader ->
            reader.order(participantId, request.clOrdId).filter(order -> order.orderId() > 0 && !order.isWithdrawn())
            .flatMap(order -> repeatOf(reader, participantId, request, order, false)));
    }

    /** The acceptance of the same order, if it has the request's id. Otherwise it fails with the refusal. */
    CompletableFuture<Placed> first(final int participantId, final OrderRequest request, final Throwable refusal)
    {
        final boolean mayReuseId = request.follows(Convention.ID_FREE_WHEN_CLOSED);
        // The records show an order with its instrument's newest symbol.
        final boolean mayBeRenamed = Futures.cause(refusal) instanceof UnknownSymbolException;

        return holders.update()
            .thenCompose(updated -> lookups.readAtOnce(participantId, reader ->
                holders.find(reader, participantId, request.clOrdId)
                .filter(order -> !(mayReuseId && order.isWithdrawn()))
                .flatMap(order -> repeatOf(reader, participantId, request, order, mayBeRenamed))))
            .thenCompose(first -> first.map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(refusal)));
    }

    private static Optional<Placed> repeatOf(final RecordsReader reader, final int participantId,
        final OrderRequest request, final OrderRecord order, final boolean mayBeRenamed)
    {
        return reader.firstAfter(participantId, order.orderId(), 0)
            .filter(first -> request.isRepeatOf(first, mayBeRenamed))
            .map(same -> new Placed(same.order().last(), true));
    }
}
