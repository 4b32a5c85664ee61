package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.schema.OrdStatus;
import io.gavel.trading.http.Errors;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.GivenIds;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.OrderRequest;
import io.gavel.trading.service.Trading;
import io.gavel.venue.Listing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** Binance's commands about orders, put to the trading service. All are about the key's main account. */
final class Orders
{
    private static final String NEW_ID = "newClientOrderId";
    private static final int UNKNOWN_ORDER = -2011;

    private final Trading trading;
    private final Lookups lookups;
    private final Symbols symbols;
    private final TradingAnswers answers;
    private final OrderQueries queries;
    private final Wallet wallet;

    Orders(final Trading trading, final Lookups lookups, final Symbols symbols, final OrderQueries queries,
        final Wallet wallet)
    {
        this.trading = trading;
        this.lookups = lookups;
        this.symbols = symbols;
        answers = new TradingAnswers(symbols);
        this.queries = queries;
        this.wallet = wallet;
    }

    CompletableFuture<?> place(final Key key, final Parameters request)
    {
        if (request.has(NEW_ID) && !symbols.has(request.text("symbol")))
        {
            return repeatOfRenamed(key, request);
        }
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        return place(key, form.single(), form.responseType);
    }

    // The symbol may have changed since the order's first try.
    private CompletableFuture<?> repeatOfRenamed(final Key key, final Parameters request)
    {
        return queries.find(key, null, new OrderIds(0, request.clientId(NEW_ID))).thenCompose(found ->
        {
            final OrderForm form = new OrderForm(key, request, found.orElseThrow(Symbols::invalid).last().instrument());
            final OrderRequest order = form.single();
            order.refuseUnlessRepeated(Symbols.invalid());
            return place(key, order, form.responseType);
        });
    }

    private CompletableFuture<Map<String, Object>> place(
        final Key key, final OrderRequest order, final String responseType)
    {
        if ("ACK".equals(responseType))
        {
            return trading.place(key.participantId(), order)
                .thenApply(placed -> answers.acknowledgement(placed.acceptance()));
        }
        return trading.placeAndFollow(key.participantId(), order).thenApply(outcome ->
        {
            final Map<String, Object> result = with(answers.order(outcome.get(outcome.size() - 1).order()),
                "transactTime", Wire.millis(outcome.get(0).report().timeNs()));
            return "RESULT".equals(responseType) ? result : with(result, "fills", TradingAnswers.fills(outcome));
        });
    }

    CompletableFuture<?> test(final Key key, final Parameters request)
    {
        final boolean wantsRates = request.flag("computeCommissionRates", false);
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        trading.check(form.single());
        return wantsRates ? wallet.commissionOfOrder(key, form.instrument) : completedFuture(object());
    }

    CompletableFuture<?> placeList(final Key key, final Parameters request)
    {
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        final OrderRequest order = request.has("aboveType") ? form.aboveAndBelow() : form.pair();
        lookups.keepTrails(key.participantId());
        final boolean hasOneId = form.legIds.equals(new LegIds(order.clOrdId, order.clOrdId));
        return (hasOneId ? trading.placeAndFollow(key.participantId(), order) : placeWithLegs(key, order, form.legIds))
            .thenCompose(outcome ->
            {
                final OrderRecord last = outcome.get(outcome.size() - 1).order();
                return queries.answersFor(last).thenApply(named -> named.orderList(outcome.get(0).report(), last));
            });
    }

    /**
     * Keeps the legs' ids twice. Before the order is sent, so that its first report has them, also after a crash. And
     * then under its orderId, as a later list may have the same client id.
     */
    private CompletableFuture<List<Execution>> placeWithLegs(final Key key, final OrderRequest order, final LegIds legs)
    {
        final GivenIds.Key unplaced = new GivenIds.Key(key.participantId(), order.clOrdId, 0);
        return CompletableFuture.allOf(isOpenWith(key, order, legs.limit()), isOpenWith(key, order, legs.stop()))
            .thenCombine(isOpenWith(key, order, order.clOrdId), (areFree, isOpen) -> isOpen)
            .thenCompose(isOpen -> isOpen ? trading.placeAndFollow(key.participantId(), order) :
                lookups.keep(legs.entry(unplaced)).thenCompose(kept -> placeOrForget(order, unplaced)))
            .thenCompose(outcome ->
                lookups.keep(legs.entry(LegIds.key(outcome.get(0).report()))).thenApply(kept -> outcome));
    }

    private CompletableFuture<List<Execution>> placeOrForget(final OrderRequest order, final GivenIds.Key unplaced)
    {
        return trading.placeAndFollow(unplaced.participantId(), order).exceptionallyCompose(failure ->
            Errors.leavesOpen(Errors.of(failure)) ? failedFuture(failure) :
            lookups.givenIds().remove(unplaced).thenCompose(removed -> failedFuture(failure)));
    }

    /** Whether an earlier try of this list is open with an id. It fails where another open order has the id. */
    private CompletableFuture<Boolean> isOpenWith(final Key key, final OrderRequest list, final String id)
    {
        // Only an id that somebody has used needs the records.
        return lookups.openOrderId(key.participantId(), id).thenCompose(holder ->
            holder.isEmpty() ? queries.withLeg(key, null, id) : queries.find(key, null, new OrderIds(0, id)))
            .thenApply(found ->
            {
                final boolean isOpen = found.isPresent() && found.get().isOpen();
                if (isOpen && !list.clOrdId.equals(found.get().last().clOrdId()))
                {
                    throw Refusal.error(-2010, "Duplicate order sent.");
                }
                return isOpen;
            });
    }

    CompletableFuture<?> cancel(final Key key, final Parameters request)
    {
        final String cancelId = cancelId(request, "newClientOrderId");
        final OrderIds ids = OrderIds.of(request, "orderId", "origClientOrderId");
        final Listing instrument = symbols.of(request);
        request.requireAllRead();
        return cancel(key, request, instrument, ids).thenCompose(order -> queries.asNamed(key, order, ids))
            .thenApply(order -> TradingAnswers.cancelled(order, cancelId));
    }

    CompletableFuture<?> cancelList(final Key key, final Parameters request)
    {
        final String cancelId = cancelId(request, "newClientOrderId");
        return listToCancel(key, request, OrderIds.of(request, "orderListId", "listClientOrderId"))
            .thenCompose(order -> queries.firstOfList(key, order).thenCompose(first ->
            cancel(key, request, order)
            .thenCombine(queries.answersFor(order), (last, named) -> named.orderList(first, last, cancelId))));
    }

    CompletableFuture<?> cancelAll(final Key key, final Parameters request)
    {
        final String symbol = symbols.of(request).symbol();
        request.requireAllRead();
        return lookups.mainAccountId(key.participantId())
            .thenCompose(accountId -> trading.cancelAll(key.participantId(), accountId, symbol, request.deadline))
            .thenCompose(orders -> queries.each(orders, (named, order) -> named.cancelled(order, null)));
    }

    /** Two commands, as at Binance. Sent again after both were executed, it places no further order. */
    CompletableFuture<?> cancelReplace(final Key key, final Parameters request)
    {
        final boolean stopsOnFailure =
            "STOP_ON_FAILURE".equals(request.choice("cancelReplaceMode", -1130, "STOP_ON_FAILURE", "ALLOW_FAILURE"));
        // It is about Binance's limit on the count of unfilled orders, which the venue does not have.
        request.option("orderRateLimitExceededMode", "DO_NOTHING", "CANCEL_ONLY");
        final OrderIds oldIds = OrderIds.of(request, "cancelOrderId", "cancelOrigClientOrderId");
        final String cancelId = cancelId(request, "cancelNewClientOrderId");
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        final OrderRequest order = form.single();
        trading.check(order);
        return cancel(key, request, form.instrument, oldIds)
            .exceptionallyCompose(failure -> isUnknown(failure) ?
            replacedBefore(key, form.instrument, oldIds, order.clOrdId) : failedFuture(failure))
            .thenCompose(old -> queries.asNamed(key, old, oldIds))
            .thenApply(old -> TradingAnswers.cancelled(old, cancelId)).handle(Step::of)
            .thenCompose(cancel -> !cancel.isSuccess() && stopsOnFailure ?
            completedFuture(Step.both(cancel, Step.NOT_ATTEMPTED)) :
            place(key, order, form.responseType).handle(Step::of).thenApply(placed -> Step.both(cancel, placed)));
    }

    /** The old order, if an earlier try has cancelled it and placed the new one. */
    private CompletableFuture<OrderRecord> replacedBefore(
        final Key key, final Listing instrument, final OrderIds oldIds, final String newId)
    {
        return queries.find(key, instrument, oldIds).thenCombine(queries.find(key, instrument, new OrderIds(0, newId)),
            (old, holder) -> old.filter(each -> isReplacedBy(each, holder.orElse(null))).orElseThrow(Orders::unknown));
    }

    /** Whether an earlier try did both halves. The holder is the order that has the new client id, or null. */
    private boolean isReplacedBy(final OrderRecord old, final OrderRecord holder)
    {
        return null != holder && holder.orderId() != old.orderId() && !holder.isWithdrawn() &&
            OrdStatus.CANCELED == old.last().ordStatus() && old.last().timeNs() <= holder.placedNs();
    }

    /** What came of one half of a cancel-replace. */
    private record Step(String result, Object response)
    {
        static final Step NOT_ATTEMPTED = new Step("NOT_ATTEMPTED", null);

        static Step of(final Object response, final Throwable failure)
        {
            if (null == failure)
            {
                return new Step("SUCCESS", response);
            }
            final Refusal refusal = Refusal.ofCommand(failure);
            if (refusal.status() >= 500)
            {
                // It may still be executed: that is no failure.
                throw refusal.exception();
            }
            return new Step("FAILURE", refusal.json());
        }

        static Object both(final Step cancel, final Step placed)
        {
            final Object data = object("cancelResult", cancel.result, "newOrderResult", placed.result,
                "cancelResponse", cancel.response, "newOrderResponse", placed.response);
            if (cancel.isSuccess() != placed.isSuccess())
            {
                throw new Refusal(409, -2021, "Order cancel-replace partially failed.", data).exception();
            }
            if (!cancel.isSuccess())
            {
                throw new Refusal(400, -2022, "Order cancel-replace failed.", data).exception();
            }
            return data;
        }

        boolean isSuccess()
        {
            return "SUCCESS".equals(result);
        }
    }

    /** Leaves it to the venue to find the order. Only where that fails may the client's id be a leg's. */
    private CompletableFuture<OrderRecord> cancel(
        final Key key, final Parameters request, final Listing instrument, final OrderIds ids)
    {
        // The order may still be on its way.
        final CompletableFuture<?> placed =
            0 == ids.orderId() ? trading.answered(key.participantId()) : completedFuture(null);
        return placed.thenCompose(done ->
            trading.cancelDescribed(key.participantId(), ids.toCancel().symbol(instrument.symbol()), request.deadline))
            .thenApply(Execution::order)
            .exceptionallyCompose(failure -> !isUnknown(failure) ? failedFuture(failure) :
            ofLeg(key, instrument, ids).thenCompose(list -> cancel(key, request, list.orElseThrow(Orders::unknown))));
    }

    private CompletableFuture<Optional<OrderRecord>> ofLeg(final Key key, final Listing instrument, final OrderIds ids)
    {
        if (null == ids.clOrdId())
        {
            return completedFuture(Optional.empty());
        }
        return 0 == ids.orderId() ?
            queries.withLeg(key, instrument, ids.clOrdId()) : queries.find(key, instrument, ids);
    }

    private static boolean isUnknown(final Throwable failure)
    {
        return "ORDER_MISMATCH".equals(Errors.of(failure).code()) || UNKNOWN_ORDER == Refusal.of(failure).code();
    }

    private CompletableFuture<OrderRecord> listToCancel(final Key key, final Parameters request, final OrderIds ids)
    {
        final Listing instrument = symbols.of(request);
        request.requireAllRead();
        // The answer needs the records all the same, so it is "unknown" while they stall.
        return trading
            .cancelIfStalled(key.participantId(), () -> ids.toCancel().symbol(instrument.symbol()), request.deadline)
            .thenCompose(isCancelled -> queries.findList(key, instrument, ids))
            .thenApply(order -> order.orElseThrow(Orders::unknown));
    }

    private CompletableFuture<OrderRecord> cancel(final Key key, final Parameters request, final OrderRecord order)
    {
        return trading.cancel(key.participantId(), OrderId.of(order.orderId()), request.deadline)
            .thenApply(Execution::order);
    }

    /** The answer repeats the id of a cancel; null where it has none. */
    private static String cancelId(final Parameters request, final String name)
    {
        return request.has(name) ? request.clientId(name) : null;
    }

    private static ApiException unknown()
    {
        return Refusal.error(UNKNOWN_ORDER, "Unknown order sent.");
    }
}
