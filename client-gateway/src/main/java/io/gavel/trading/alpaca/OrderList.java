package io.gavel.trading.alpaca;

import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.venue.Listing;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import static io.gavel.http.ApiException.check;

/** A page of {@code GET /v2/orders}. Orders follow each other by {@code submitted_at}. */
final class OrderList
{
    /** The most by which two orders' {@code submitted_at} can be against the order of the log. */
    private static final long DISORDER_NS = 3_000;
    private static final Comparator<AlpacaOrder> OLDEST_FIRST = Comparator.comparingLong(AlpacaOrder::submittedNs)
        .thenComparingLong(order -> order.createdSeq).thenComparing(order -> order.id.kind());

    private final History history;
    private final boolean isOpenOnly;
    private final boolean isNested;
    private final boolean isAscending;
    private final boolean isForwards;
    private final int limit;
    private final int[] instrumentIds;
    private final Comparator<AlpacaOrder> direction;
    private final Predicate<AlpacaOrder> fits;
    private final long afterNs;
    private final long untilNs;
    /** The order that the page before ended with, or null. */
    private final AlpacaOrder from;

    private OrderList(final Caller caller, final History history, final Parameters url)
    {
        this.history = history;
        final String status = url.choice("status", "open", "closed", "all");
        final String side = url.choice("side", "all", "buy", "sell");
        final List<String> classes = url.list("asset_class");
        final List<Listing> instruments = url.list("symbols").stream().distinct()
            .flatMap(symbol -> Assets.find(caller.listings(), symbol).stream()).toList();
        final List<String> symbols = instruments.stream().map(Listing::symbol).toList();
        fits = order ->
            ("all".equals(status) || "open".equals(status) == order.isOpen()) &&
            ("all".equals(side) || side.equals(order.side())) &&
            (!url.has("symbols") || symbols.contains(order.record.last().symbol())) &&
            (classes.isEmpty() || classes.contains("all") ||
                classes.contains(Assets.classOf(order.record.last().instrument())));
        instrumentIds = 1 == instruments.size() ? caller.listings().idsOf(instruments.get(0)) : new int[0];
        isOpenOnly = "open".equals(status);
        isNested = url.flag("nested");
        limit = url.count("limit", 50, 500);
        isAscending = "asc".equals(url.choice("direction", "desc", "asc"));
        check(!url.has("after_order_id") || !url.has("before_order_id"), "give after_order_id or before_order_id");
        isForwards = url.has("after_order_id") || isAscending && !url.has("before_order_id");
        direction = isForwards ? OLDEST_FIRST : OLDEST_FIRST.reversed();
        afterNs = url.timeNs("after", -1);
        untilNs = url.timeNs("until", Long.MAX_VALUE - DISORDER_NS);
        final String fromId = url.text(isForwards ? "after_order_id" : "before_order_id");
        from = null == fromId ? null : history.order(fromId);
    }

    static CompletableFuture<List<ObjectNode>> of(final Caller caller, final Parameters url)
    {
        return caller.read(history -> new OrderList(caller, history, url).page());
    }

    private List<ObjectNode> page()
    {
        history.requireKept(isOpenOnly ? 0 : afterNs >= 0 ? afterNs + 1 : untilNs - 1);
        final List<AlpacaOrder> found = new ArrayList<>();
        final List<OrderRecord> open = !isOpenOnly ? null : history.scan(RecordsReader::orders,
            query().open(true).limit(RecordsQuery.LIMIT_MAX)).limit(RecordsQuery.LIMIT_MAX).toList();
        if (null != open && open.size() < RecordsQuery.LIMIT_MAX)
        {
            open.stream().flatMap(history::ordersOf).filter(this::isWanted).forEach(found::add);
        }
        else
        {
            scan(found);
        }
        found.sort(direction);
        // Who goes on from the last submitted_at would lose the others of that microsecond.
        int size = Math.min(limit, found.size());
        while (size < found.size() && found.get(size).submittedNs() == found.get(size - 1).submittedNs())
        {
            size++;
        }
        final List<AlpacaOrder> page = found.subList(0, size);
        if (isForwards != isAscending)
        {
            Collections.reverse(page);
        }
        return page.stream().map(order -> history.json(order, isNested)).toList();
    }

    /** Reads the account's reports until no further one can make an order of the page. */
    private void scan(final List<AlpacaOrder> found)
    {
        final long beginNs = null != from && isForwards ? Math.max(afterNs, from.submittedNs()) : afterNs;
        final long endNs = null != from && !isForwards ? Math.min(untilNs, from.submittedNs()) : untilNs;
        final Iterator<Execution> reports = history.scan(RecordsReader::changes,
            query().between(Math.max(0, beginNs - DISORDER_NS), endNs + DISORDER_NS)).iterator();
        while (reports.hasNext())
        {
            final Execution next = reports.next();
            final long timeNs = next.report().timeNs();
            if (found.size() >= limit && Math.abs(timeNs - found.get(limit - 1).createdNs) > DISORDER_NS)
            {
                return;
            }
            history.madeBy(next).stream().filter(this::isWanted).forEach(found::add);
        }
    }

    private RecordsQuery query()
    {
        return history.query(isForwards).instruments(instrumentIds);
    }

    private boolean isWanted(final AlpacaOrder order)
    {
        final OrderGroup group = history.group(order.id.number());
        return fits.test(order) && order.submittedNs() > afterNs && order.submittedNs() < untilNs &&
            (null == from || direction.compare(order, from) > 0) &&
            !(isNested && group.isLeg(order) && fits.test(group.parent()));
    }
}
