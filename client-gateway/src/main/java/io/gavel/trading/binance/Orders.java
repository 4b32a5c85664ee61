package io.gavel.trading.binance;

import io.gavel.client.ExecutionReport;
import io.gavel.gateway.republish.ApiException;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.trading.OrderId;
import io.gavel.trading.OrderRequest;
import io.gavel.trading.TradingService;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.RecordsReader.Page;
import io.gavel.venue.Listing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Binance's requests about orders and trades, put to the trading service. All are about the key's main account. */
final class Orders
{
    private final TradingService service;
    private final Symbols symbols;

    Orders(final TradingService service, final Symbols symbols)
    {
        this.service = service;
        this.symbols = symbols;
    }

    CompletableFuture<?> place(final Key key, final Parameters request)
    {
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        return place(key, form.single(), form.responseType);
    }

    private CompletableFuture<Map<String, Object>> place(
        final Key key, final OrderRequest order, final String responseType)
    {
        final CompletableFuture<ExecutionReport> placed = service.place(key.participantId(), order);
        if ("ACK".equals(responseType))
        {
            return placed.thenApply(TradingAnswers::acknowledgement);
        }
        return placed.thenCompose(report -> service.outcome(key.participantId(), report)).thenApply(outcome ->
        {
            final Map<String, Object> result = TradingAnswers.order(outcome.get(outcome.size() - 1).order());
            return "RESULT".equals(responseType) ? result : with(result, "fills",
                outcome.stream().filter(Orders::isTrade).map(each -> TradingAnswers.fill(each.report())).toList());
        });
    }

    CompletableFuture<?> test(final Key key, final Parameters request)
    {
        request.option("computeCommissionRates", "false");
        service.check(new OrderForm(key, request, symbols.of(request)).single());
        return completedFuture(object());
    }

    CompletableFuture<?> placeList(final Key key, final Parameters request)
    {
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        return service.place(key.participantId(), request.has("aboveType") ? form.aboveAndBelow() : form.pair())
            .thenCompose(first -> service.outcome(key.participantId(), first)
            .thenApply(outcome -> TradingAnswers.orderList(first, outcome.get(outcome.size() - 1).order())));
    }

    CompletableFuture<?> order(final Key key, final Parameters request)
    {
        return find(key, symbols.of(request), id(request, "orderId", "origClientOrderId"))
            .thenApply(order -> TradingAnswers.order(order.orElseThrow(Orders::doesNotExist)));
    }

    CompletableFuture<?> list(final Key key, final Parameters request)
    {
        return find(key, null, id(request, "orderListId", "origClientOrderId"))
            .thenApply(order -> order.orElseThrow(Orders::doesNotExist))
            .thenCompose(order -> firstOfList(key, order).thenApply(first -> TradingAnswers.orderList(first, order)));
    }

    CompletableFuture<?> cancel(final Key key, final Parameters request)
    {
        return toCancel(key, request, id(request, "orderId", "origClientOrderId"))
            .thenCompose(order -> cancel(key, order)).thenApply(TradingAnswers::cancelled);
    }

    CompletableFuture<?> cancelList(final Key key, final Parameters request)
    {
        return toCancel(key, request, id(request, "orderListId", "listClientOrderId"))
            .thenCompose(order -> firstOfList(key, order)
            .thenCompose(first -> cancel(key, order).thenApply(last -> TradingAnswers.orderList(first, last))));
    }

    CompletableFuture<?> cancelAll(final Key key, final Parameters request)
    {
        final Listing instrument = symbols.of(request);
        request.requireAllRead();
        return service.mainAccountId(key.participantId())
            .thenCompose(accountId -> service.cancelAll(key.participantId(), accountId, instrument.symbol()))
            .thenApply(orders -> orders.stream().map(TradingAnswers::cancelled).toList());
    }

    /** Two commands, as at Binance. Sent again after both were executed, it gets the same answer. */
    CompletableFuture<?> cancelReplace(final Key key, final Parameters request)
    {
        final boolean stopsOnFailure =
            "STOP_ON_FAILURE".equals(request.choice("cancelReplaceMode", -1130, "STOP_ON_FAILURE", "ALLOW_FAILURE"));
        final OrderId oldId = id(request, "cancelOrderId", "cancelOrigClientOrderId");
        skipCancelId(request, "cancelNewClientOrderId");
        final OrderForm form = new OrderForm(key, request, symbols.of(request));
        final OrderRequest order = form.single();
        service.check(order);
        return find(key, form.instrument, OrderId.ofClient(order.clOrdId))
            .thenCompose(successor -> find(key, form.instrument, oldId)
            .thenApply(old -> old.orElseThrow(Orders::unknown))
            .thenCompose(old -> successor.isPresent() && OrdStatus.CANCELED == old.last().ordStatus() &&
            old.last().timeNs() <= successor.get().placedNs() ? completedFuture(old) : cancel(key, old)))
            .thenApply(TradingAnswers::cancelled).handle(Step::of)
            .thenCompose(cancel -> !cancel.isSuccess() && stopsOnFailure ?
            completedFuture(Step.both(cancel, Step.NOT_ATTEMPTED)) :
            place(key, order, form.responseType).handle(Step::of).thenApply(placed -> Step.both(cancel, placed)));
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
            final Refusal refusal = Refusal.of(failure);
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

    CompletableFuture<?> openOrders(final Key key, final Parameters request)
    {
        return open(key, request).thenApply(orders -> orders.stream().map(TradingAnswers::order).toList());
    }

    CompletableFuture<?> openLists(final Key key, final Parameters request)
    {
        return open(key, request).thenApply(orders -> orders.stream()
            .filter(order -> OrdType.ONE_CANCELS_OTHER == order.last().ordType())
            .map(order -> TradingAnswers.orderList(order.last(), order)).toList());
    }

    private CompletableFuture<List<OrderRecord>> open(final Key key, final Parameters request)
    {
        final int instrumentId = request.has("symbol") ? symbols.of(request).instrumentId() : 0;
        return read(key, instrumentId,
            (records, query) -> collect(query.open(true), records::orders, order -> true, Integer.MAX_VALUE, true));
    }

    /** The venue's ids do not ascend, so "from an orderId" means: from the place of that order. */
    CompletableFuture<?> allOrders(final Key key, final Parameters request)
    {
        final long fromId = request.has("orderId") ? request.number("orderId", 0, Long.MAX_VALUE) : 0;
        final boolean isForward = request.has("orderId") || request.has("startTime");
        final int limit = request.limit(500);
        return read(key, symbols.of(request).instrumentId(), (records, query) ->
        {
            if (fromId > 1)
            {
                // Clients go on with the last id that they have, plus one.
                final long id = Wire.foldOrderId(fromId);
                final ExecutionReport first = Stream.of(id, id - 1)
                    .flatMap(each -> records.executions(key.participantId(), each, 0, 1).stream())
                    .findFirst().orElseThrow(Orders::doesNotExist).report();
                final long afterSeq = id == first.orderId() ? first.eventSeq() - 1 : first.eventSeq();
                query.after(RecordsQuery.Cursor.behind(first.timeNs(), afterSeq));
            }
            return collect(during(request, query), records::orders, order -> order.orderId() > 0, limit, isForward)
                .stream().map(TradingAnswers::order).toList();
        });
    }

    CompletableFuture<?> myTrades(final Key key, final Parameters request)
    {
        final long orderId = request.has("orderId") ? orderId(request, "orderId") : 0;
        final long fromId = request.has("fromId") ? request.number("fromId", 0, Long.MAX_VALUE) : 0;
        final boolean isForward = request.has("fromId") || request.has("startTime");
        final int limit = request.limit(500);
        return read(key, symbols.of(request).instrumentId(), (records, query) -> collect(
            during(request, query).order(orderId).fromMatchId(fromId), records::trades, Orders::isTrade, limit,
            isForward).stream().map(each -> TradingAnswers.trade(each.report())).toList());
    }

    private static RecordsQuery during(final Parameters request, final RecordsQuery query)
    {
        return query.between(request.startTimeMs() * 1_000_000, (request.endTimeMs() + 1) * 1_000_000);
    }

    private <T> CompletableFuture<T> read(
        final Key key, final int instrumentId, final BiFunction<RecordsReader, RecordsQuery, T> question)
    {
        final int participantId = key.participantId();
        return service.mainAccountId(participantId).thenCompose(accountId -> service.read(participantId, records ->
            question.apply(records, new RecordsQuery(participantId, accountId).instrument(instrumentId))));
    }

    /** The oldest or the newest rows that are wanted. Binance lists both oldest first. */
    private static <T> List<T> collect(final RecordsQuery query, final Function<RecordsQuery, Page<T>> pages,
        final Predicate<T> isWanted, final int limit, final boolean isForward)
    {
        final List<T> found = new ArrayList<>();
        (isForward ? query.oldestFirst() : query).limit(Math.min(limit, RecordsQuery.LIMIT_MAX));
        Page<T> page;
        do
        {
            page = pages.apply(query);
            page.rows().stream().filter(isWanted).limit(limit - found.size()).forEach(found::add);
            query.after(page.next()).limit(RecordsQuery.LIMIT_MAX);
        }
        while (null != page.next() && found.size() < limit);
        if (!isForward)
        {
            Collections.reverse(found);
        }
        return found;
    }

    /** An order that was accepted: Binance keeps no others. A null instrument is any. */
    private CompletableFuture<Optional<OrderRecord>> find(final Key key, final Listing instrument, final OrderId id)
    {
        final int participantId = key.participantId();
        return service.mainAccountId(participantId).thenCompose(accountId -> service.read(participantId, records ->
            (null == id.clOrdId() ?
            records.order(participantId, id.orderId()) : records.order(participantId, id.clOrdId()))
            .filter(order -> order.orderId() > 0 && order.last().accountId() == accountId &&
            (null == instrument || instrument.equals(order.last().instrument())))));
    }

    private CompletableFuture<ExecutionReport> firstOfList(final Key key, final OrderRecord order)
    {
        return service.read(records -> records.executions(key.participantId(), order.orderId(), 0, 1))
            .thenApply(first -> first.stream().map(Execution::report)
            .filter(report -> OrdType.ONE_CANCELS_OTHER == report.ordType()).findFirst()
            .orElseThrow(() -> Refusal.error(-2011, "Order list does not exist.")));
    }

    private CompletableFuture<OrderRecord> toCancel(final Key key, final Parameters request, final OrderId id)
    {
        final Listing instrument = symbols.of(request);
        skipCancelId(request, "newClientOrderId");
        request.requireAllRead();
        return find(key, instrument, id).thenApply(order -> order.orElseThrow(Orders::unknown));
    }

    private CompletableFuture<OrderRecord> cancel(final Key key, final OrderRecord order)
    {
        return service.cancel(key.participantId(), OrderId.of(order.orderId())).thenApply(Execution::order);
    }

    /** A cancel has no id of its own at the venue. */
    private static void skipCancelId(final Parameters request, final String name)
    {
        if (request.has(name))
        {
            request.clientId(name);
        }
    }

    private static OrderId id(final Parameters request, final String venuesName, final String clientsName)
    {
        final String clOrdId = request.has(clientsName) ? request.clientId(clientsName) : null;
        return null == clOrdId || request.has(venuesName) ?
            OrderId.of(orderId(request, venuesName)) : OrderId.ofClient(clOrdId);
    }

    private static long orderId(final Parameters request, final String name)
    {
        return Wire.foldOrderId(request.number(name, 1, Long.MAX_VALUE));
    }

    private static boolean isTrade(final Execution execution)
    {
        return ExecType.TRADE == execution.report().execType();
    }

    private static ApiException doesNotExist()
    {
        return Refusal.error(-2013, "Order does not exist.");
    }

    private static ApiException unknown()
    {
        return Refusal.error(-2011, "Unknown order sent.");
    }
}
