package io.gavel.trading.binance;

import io.gavel.cache.RecentMap;
import io.gavel.client.ExecutionReport;
import io.gavel.http.ApiException;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.GivenIds;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.RecordsReader.Page;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.venue.Listing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Binance's questions about orders, trades and dividends. All are about the key's main account. */
final class OrderQueries
{
    private static final int PAGE_ENDS_MAX = 10_000;
    private static final int DIVIDENDS_DEFAULT = 20;
    private static final int MOVEMENTS_MAX = 100_000;
    private static final Comparator<OrderRecord> OPEN_OR_NEWER =
        Comparator.comparing(OrderRecord::isOpen).thenComparingLong(order -> order.last().eventSeq());

    private final Lookups lookups;
    private final Listings listings;
    private final Symbols symbols;
    private final TradingAnswers answers;
    /** The last order of recent pages, by the id that a client sends to go on behind them. */
    private final Map<NextId, Long> pageEnds = RecentMap.of(PAGE_ENDS_MAX);

    private record NextId(int participantId, int instrumentId, long id)
    {
    }

    OrderQueries(final Lookups lookups, final Listings listings, final Symbols symbols)
    {
        this.lookups = lookups;
        this.listings = listings;
        this.symbols = symbols;
        answers = new TradingAnswers(symbols);
    }

    CompletableFuture<?> order(final Key key, final Parameters request)
    {
        final OrderIds ids = OrderIds.of(request, "orderId", "origClientOrderId");
        return find(key, symbols.of(request), ids)
            .thenCompose(order -> asNamed(key, order.orElseThrow(OrderQueries::doesNotExist), ids));
    }

    /** An OCO is shown as the leg that the request names, or else as the leg that is in force. */
    CompletableFuture<Map<String, Object>> asNamed(final Key key, final OrderRecord order, final OrderIds ids)
    {
        return answersFor(order).thenCompose(named ->
        {
            final LegIds legIds = named.legIds(order.last());
            if (!legIds.has(ids.clOrdId()) || legIds.inForce(order.last()).equals(ids.clOrdId()))
            {
                return completedFuture(named.order(order));
            }
            return firstOfList(key, order)
                .thenApply(first -> named.legs(first, order).get(legIds.stop().equals(ids.clOrdId()) ? 0 : 1));
        });
    }

    CompletableFuture<?> list(final Key key, final Parameters request)
    {
        final var absence = lookups.absence(null);
        return find(key, null, OrderIds.of(request, "orderListId", "origClientOrderId"))
            .thenApply(order -> order.or(absence).orElseThrow(OrderQueries::doesNotExist))
            .thenCompose(order -> firstOfList(key, order)
                .thenCombine(answersFor(order), (first, named) -> named.orderList(first, order)));
    }

    CompletableFuture<?> openOrders(final Key key, final Parameters request)
    {
        return open(key, request).thenCompose(orders -> each(orders, TradingAnswers::order));
    }

    CompletableFuture<?> openLists(final Key key, final Parameters request)
    {
        return open(key, request).thenCompose(orders -> each(
            orders.stream().filter(order -> OrdType.ONE_CANCELS_OTHER == order.last().ordType()).toList(),
            (named, order) -> named.orderList(order.last(), order)));
    }

    /** Answers that know the ids of these orders' legs. */
    CompletableFuture<TradingAnswers> answersFor(final Stream<ExecutionReport> reports)
    {
        return lookups.givenIds().of(reports.filter(LegIds::mayBelongTo).map(LegIds::key).toList())
            .thenApply(entries -> new TradingAnswers(symbols, entries));
    }

    CompletableFuture<TradingAnswers> answersFor(final OrderRecord order)
    {
        return answersFor(Stream.of(order.last()));
    }

    CompletableFuture<List<Object>> each(
        final List<OrderRecord> orders, final BiFunction<TradingAnswers, OrderRecord, Object> form)
    {
        return answersFor(orders.stream().map(OrderRecord::last))
            .thenApply(named -> orders.stream().map(order -> form.apply(named, order)).toList());
    }

    private CompletableFuture<List<OrderRecord>> open(final Key key, final Parameters request)
    {
        return read(key, request.has("symbol") ? symbols.of(request) : null, (records, query) ->
            rows(query.open(true).oldestFirst(), RecordsQuery.LIMIT_MAX, records::orders).toList());
    }

    /** The venue's ids do not ascend, so "from an orderId" means: from the place of that order. */
    CompletableFuture<?> allOrders(final Key key, final Parameters request)
    {
        final long fromId = request.has("orderId") ? request.number("orderId", 0, Long.MAX_VALUE) : 0;
        final boolean isForward = request.has("orderId") || request.has("startTime");
        final int limit = request.limit(500);
        final Listing instrument = symbols.of(request);
        final int instrumentId = instrument.instrumentId();
        return read(key, instrument, (records, query) ->
        {
            if (fromId > 1)
            {
                query.after(place(records, new NextId(key.participantId(), instrumentId, fromId)));
            }
            final List<OrderRecord> page = page(request, isForward, OrderRecord::placedNs,
                rows(during(request, query, isForward), limit, records::orders).filter(each -> each.orderId() > 0));
            if (!page.isEmpty())
            {
                final long lastId = page.get(page.size() - 1).orderId();
                final long highest = page.stream().mapToLong(each -> Wire.foldOrderId(each.orderId())).max().orElse(0);
                pageEnds.put(new NextId(key.participantId(), instrumentId, highest + 1), lastId);
                pageEnds.put(new NextId(key.participantId(), instrumentId, Wire.foldOrderId(lastId) + 1), lastId);
            }
            return page;
        }).thenCompose(page -> each(page, TradingAnswers::order));
    }

    /**
     * Clients go on with the last id that they have, plus one, which may be the id of any other order. Where this
     * gateway has not served the page before, the earlier of the two places loses no order.
     */
    private Cursor place(final RecordsReader records, final NextId from)
    {
        final Long pageEnd = pageEnds.get(from);
        final long named = null == pageEnd ? Wire.foldOrderId(from.id) : 0;
        return Stream.of(named, null == pageEnd ? Wire.foldOrderId(from.id - 1) : pageEnd)
            .flatMap(id -> records.executions(from.participantId, id, 0, 1).stream()).map(Execution::report)
            .min(Comparator.comparingLong(ExecutionReport::eventSeq))
            .map(first -> Cursor.behind(first.timeNs(), first.eventSeq() - (named == first.orderId() ? 1 : 0)))
            .orElseThrow(OrderQueries::doesNotExist);
    }

    /** Binance has no busts or corrections, so each trade is shown as it stands. */
    CompletableFuture<?> myTrades(final Key key, final Parameters request)
    {
        final long orderId = request.has("orderId") ? OrderIds.orderId(request, "orderId") : 0;
        final long fromId = request.has("fromId") ? request.number("fromId", 0, Long.MAX_VALUE) : 0;
        final boolean isForward = request.has("fromId") || request.has("startTime");
        final int limit = request.limit(500);
        return read(key, symbols.of(request), (records, query) -> page(request, isForward,
            trade -> trade.getKey().timeNs(),
            rows(during(request, query, isForward).order(orderId).fromMatchId(fromId), limit, records::trades)
                .map(Execution::report).filter(made -> ExecType.TRADE == made.execType())
                .flatMap(made -> records.standing(made).map(now -> Map.entry(made, now)).stream()))
            .stream().map(trade -> answers.trade(trade.getKey(), trade.getValue())).toList());
    }

    /** Newest first. The asset is the one that was paid. */
    CompletableFuture<?> dividends(final Key key, final Parameters request)
    {
        final String asset = request.has("asset") ? request.text("asset") : null;
        final int limit = request.limit(DIVIDENDS_DEFAULT);
        return read(key, null, (records, query) ->
        {
            final List<Object> found = new ArrayList<>();
            final Iterator<Movement> all = rows(during(request, query, false), limit, records::movements).iterator();
            for (int count = 0; found.size() < limit && all.hasNext(); count++)
            {
                if (count == MOVEMENTS_MAX)
                {
                    throw Refusal.error(-1127, "The history is too long: give a later startTime.");
                }
                final Movement each = all.next();
                if (CorporateActionType.CASH_DIVIDEND == each.entitlement() && each.amount().signum() > 0 &&
                    (null == asset || asset.equals(each.asset().symbol())))
                {
                    found.add(TradingAnswers.dividend(each));
                }
            }
            return Wire.object("rows", found, "total", found.size());
        });
    }

    private static RecordsQuery during(final Parameters request, final RecordsQuery query, final boolean isForward)
    {
        return (isForward ? query.oldestFirst() : query)
            .between(request.startTimeMs() * 1_000_000, (request.endTimeMs() + 1) * 1_000_000);
    }

    private <T> CompletableFuture<T> read(
        final Key key, final Listing instrument, final BiFunction<RecordsReader, RecordsQuery, T> question)
    {
        final int participantId = key.participantId();
        return lookups.mainAccountId(participantId).thenCompose(accountId -> lookups.read(participantId, records ->
            question.apply(records, new RecordsQuery(participantId, accountId)
            .instruments(null == instrument ? new int[0] : listings.idsOf(instrument)))));
    }

    /** All rows of a query. Behind the first so many, a page is read when the stream gets to it. */
    private static <T> Stream<T> rows(
        final RecordsQuery query, final int first, final Function<RecordsQuery, Page<T>> pages)
    {
        return Stream.iterate(pages.apply(query.limit(first)), Objects::nonNull,
            page -> null == page.next() ? null : pages.apply(query.after(page.next()).limit(RecordsQuery.LIMIT_MAX)))
            .flatMap(page -> page.rows().stream());
    }

    /** The oldest or the newest rows that are asked for. Binance lists both oldest first. */
    private static <T> List<T> page(
        final Parameters request, final boolean isForward, final ToLongFunction<T> timeNs, final Stream<T> rows)
    {
        final List<T> page =
            Wire.page(rows, request.limit(500), request.isTimed(), row -> Wire.millis(timeNs.applyAsLong(row)));
        if (!isForward)
        {
            Collections.reverse(page);
        }
        return page;
    }

    /** An order that was accepted: Binance keeps no others. A null instrument is any. */
    CompletableFuture<Optional<OrderRecord>> find(final Key key, final Listing instrument, final OrderIds ids)
    {
        final GivenIds.Key own = new GivenIds.Key(key.participantId(), ids.clOrdId(), ids.orderId());
        return newest(key, instrument, List.of(own)).thenCompose(found ->
        {
            if (0 == ids.orderId())
            {
                return found.filter(OrderRecord::isOpen).isPresent() ? completedFuture(found) :
                    withLeg(key, instrument, ids.clOrdId())
                    .thenApply(list -> Stream.concat(found.stream(), list.stream()).max(OPEN_OR_NEWER));
            }
            return found.isEmpty() || null == ids.clOrdId() ? completedFuture(found) : answersFor(found.get())
                .thenApply(named -> found.map(each -> ids.check(each, named.legIds(each.last()))));
        });
    }

    /** The open or else the newest list of which a leg has an id. */
    CompletableFuture<Optional<OrderRecord>> withLeg(final Key key, final Listing instrument, final String id)
    {
        return lookups.givenIds().withLeg(key.participantId(), id)
            .thenCompose(entries -> newestOfLists(key, instrument, entries.stream().map(GivenIds.Entry::key).toList()))
            // An entry may be of a try that placed nothing.
            .thenCompose(found -> answersFor(found.stream().map(OrderRecord::last))
                .thenApply(named -> found.filter(order -> named.legIds(order.last()).has(id))));
    }

    private CompletableFuture<Optional<OrderRecord>> newestOfLists(
        final Key key, final Listing instrument, final List<GivenIds.Key> lists)
    {
        if (lists.isEmpty())
        {
            return completedFuture(Optional.empty());
        }
        // The newest is nearly always the one that is meant.
        return trail(key, lists.getFirst().orderId(), Lookups.NOW)
            .thenCombine(lookups.mainAccountId(key.participantId()), (trail, accountId) ->
                last(trail).filter(order -> order.isOpen() && isOf(order, accountId, instrument)))
            .thenCompose(open -> open.isPresent() ? completedFuture(open) : newest(key, instrument, lists));
    }

    private static Optional<OrderRecord> last(final List<Execution> trail)
    {
        return trail.isEmpty() ? Optional.empty() : Optional.of(trail.getLast().order());
    }

    private CompletableFuture<Optional<OrderRecord>> newest(
        final Key key, final Listing instrument, final List<GivenIds.Key> candidates)
    {
        final int participantId = key.participantId();
        final var absence = lookups.absence(null == instrument ? null : instrument.symbol());
        return lookups.mainAccountId(participantId).thenCompose(accountId -> lookups.read(participantId, records ->
            candidates.stream().flatMap(each -> each.orderIn(records).stream())
            .filter(order -> isOf(order, accountId, instrument))
            .max(OPEN_OR_NEWER).or(null == instrument ? Optional::empty : absence)));
    }

    /** As {@link #find}. An open list that was placed through this gateway is found without the records. */
    CompletableFuture<Optional<OrderRecord>> findList(final Key key, final Listing instrument, final OrderIds ids)
    {
        final int participantId = key.participantId();
        final CompletableFuture<Optional<Long>> orderId = 0 == ids.orderId() ?
            lookups.openOrderId(participantId, ids.clOrdId()) : completedFuture(Optional.of(ids.orderId()));
        return orderId.thenCompose(id -> id.isEmpty() ? completedFuture(List.of()) : trail(key, id.get(), Lookups.NOW))
            .thenCombine(lookups.mainAccountId(participantId), (trail, accountId) -> last(trail)
                .filter(order -> isOf(order, accountId, instrument))
                .filter(order -> null == ids.clOrdId() || ids.clOrdId().equals(order.last().clOrdId())))
            .thenCompose(found -> found.isPresent() ? completedFuture(found) : find(key, instrument, ids));
    }

    private static boolean isOf(final OrderRecord order, final long accountId, final Listing instrument)
    {
        return order.orderId() > 0 && order.last().accountId() == accountId &&
            (null == instrument || instrument.symbol().equals(order.last().symbol()));
    }

    /** An order's executions up to an event; none where they are not in memory. */
    private CompletableFuture<List<Execution>> trail(final Key key, final long orderId, final long untilSeq)
    {
        return lookups.trails(key.participantId(), List.of(orderId), untilSeq).thenApply(trails -> trails
            .getOrDefault(orderId, List.of()).stream().filter(each -> orderId == each.order().orderId()).toList());
    }

    CompletableFuture<ExecutionReport> firstOfList(final Key key, final OrderRecord order)
    {
        return trail(key, order.orderId(), order.last().eventSeq())
            .thenCompose(trail -> !trail.isEmpty() ? completedFuture(trail) : lookups.readAtOnce(key.participantId(),
                records -> records.executions(key.participantId(), order.orderId(), 0, 1)))
            .thenApply(all -> all.stream().findFirst().map(Execution::report)
            .filter(report -> OrdType.ONE_CANCELS_OTHER == report.ordType())
            .orElseThrow(() -> Refusal.error(-2011, "Order list does not exist.")));
    }

    private static ApiException doesNotExist()
    {
        return Refusal.error(-2013, "Order does not exist.");
    }
}
