package io.gavel.trading.alpaca;

import io.gavel.schema.ExecType;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.RecordsReader.Page;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import static io.gavel.trading.alpaca.AlpacaJson.notFound;
import static io.gavel.trading.alpaca.AlpacaJson.unprocessable;

/** The records of one account, read for one request. It bounds how many rows that request may cost. */
final class History
{
    private static final int ROWS_MAX = 100_000;

    private final RecordsReader records;
    private final Caller caller;
    private final long untilSeq;
    private final Map<Long, OrderGroup> groups = new HashMap<>();
    private int rows;

    /** Orders are shown as they stood after the event {@code untilSeq}. */
    History(final RecordsReader records, final Caller caller, final long untilSeq)
    {
        this.records = records;
        this.caller = caller;
        this.untilSeq = untilSeq;
    }

    /** A group without orders where the id is unknown, or another account's. */
    OrderGroup group(final long rootId)
    {
        return groups.computeIfAbsent(rootId, id ->
        {
            final OrderGroup group = new OrderGroup();
            replay(id, id, group);
            if (group.orders().findAny().isEmpty() || group.orders().anyMatch(AlpacaOrder::awaitsEntry))
            {
                records.exitOf(caller.participantId(), id)
                    .or(() -> records.order(caller.participantId(), OrderGroup.EXIT_PREFIX + id))
                    .ifPresent(exit -> replay(id, exit.orderId(), group));
            }
            return group;
        });
    }

    /** A trade from before a gap in the records has outlived the other reports of its order. */
    OrderGroup.Fill fill(final Execution trade)
    {
        final OrderGroup.Fill known = group(OrderGroup.rootOf(trade.order())).fill(trade.eventSeq());
        if (null != known)
        {
            return known;
        }
        final OrderGroup alone = new OrderGroup();
        alone.apply(trade);
        final OrderGroup.Fill fill = alone.fill(trade.eventSeq());
        return new OrderGroup.Fill(
            fill.order(), fill.qty(), fill.value(), trade.report().cumQty(), fill.cash(), fill.cashChange());
    }

    AlpacaOrder order(final String id)
    {
        return AlpacaId.parse(id).map(known -> group(known.number()).order(known)).orElseThrow(History::orderNotFound);
    }

    static RuntimeException orderNotFound()
    {
        return notFound("order not found");
    }

    /** A leg that the client did not name has its own id as the client's. */
    AlpacaOrder orderOfClient(final String clientOrderId)
    {
        return records.order(caller.participantId(), clientOrderId).stream()
            .flatMap(record -> group(OrderGroup.rootOf(record)).orders())
            .filter(order -> clientOrderId.equals(order.clientOrderId))
            .reduce((older, newer) -> newer).orElseGet(() -> order(clientOrderId));
    }

    /** The orders that stand for one of the venue's, oldest first. */
    Stream<AlpacaOrder> ordersOf(final OrderRecord record)
    {
        return group(OrderGroup.rootOf(record)).orders().filter(order -> order.record.orderId() == record.orderId());
    }

    /** The orders that a report has made. */
    List<AlpacaOrder> madeBy(final Execution execution)
    {
        final ExecType type = execution.report().execType();
        return ExecType.NEW != type && ExecType.REJECTED != type && ExecType.REPLACED != type ||
            !caller.sees(execution) ? List.of() : group(OrderGroup.rootOf(execution.order())).orders()
            .filter(order -> order.createdSeq == execution.eventSeq()).toList();
    }

    ObjectNode json(final AlpacaOrder order, final boolean isNested)
    {
        return group(order.id.number()).json(order, isNested);
    }

    /** A query of the account, within Alpaca's exclusive bounds {@code after} and {@code until}. */
    RecordsQuery query(final Parameters url, final boolean isAscending)
    {
        return query(isAscending).between(url.timeNs("after", -1) + 1, url.timeNs("until", Long.MAX_VALUE));
    }

    void requireKept(final long fromNs)
    {
        records.requireKept(fromNs);
    }

    RecordsQuery query(final boolean isAscending)
    {
        final RecordsQuery query = new RecordsQuery(caller.participantId(), caller.accountId());
        return isAscending ? query.oldestFirst() : query;
    }

    /** All rows of a query; a page is read when the stream gets to it. */
    <T> Stream<T> scan(final BiFunction<RecordsReader, RecordsQuery, Page<T>> table, final RecordsQuery query)
    {
        return Stream.iterate(table.apply(records, query), Objects::nonNull,
            page -> null == page.next() ? null : table.apply(records, query.after(page.next())))
            .flatMap(page -> counted(page.rows()).stream());
    }

    private void replay(final long rootId, final long orderId, final OrderGroup group)
    {
        for (final Execution each : counted(records.executions(caller.participantId(), orderId, 0, ROWS_MAX + 1)))
        {
            if (each.eventSeq() <= untilSeq && caller.sees(each) && rootId == OrderGroup.rootOf(each.order()))
            {
                group.apply(each);
            }
        }
    }

    private <T> List<T> counted(final List<T> read)
    {
        rows += read.size();
        if (rows > ROWS_MAX)
        {
            throw unprocessable("this needs more than " + ROWS_MAX + " records: ask for less, or for a shorter time");
        }
        return read;
    }
}
