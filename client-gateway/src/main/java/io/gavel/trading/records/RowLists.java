package io.gavel.trading.records;

import io.gavel.trading.records.Blocks.Choice;
import io.gavel.trading.records.Blocks.Span;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.trading.records.RecordsReader.Page;
import io.gavel.trading.records.YoungOrders.OpenOrder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the page of a list that one {@link RecordsQuery} asks for. */
final class RowLists
{
    private final RowStore store;
    private final RecordsQuery wanted;
    private final long beginNs;
    private final long endNs;
    private final Span span;

    RowLists(final RowStore store, final RecordsQuery wanted)
    {
        this.store = store;
        this.wanted = wanted;
        final long lateNs = null == wanted.after ? 0 : Lateness.ns(store.sql);
        beginNs = wanted.beginNs(lateNs);
        endNs = wanted.endNs(lateNs);
        final Span during = store.blocks.during(beginNs, endNs, wanted.isOldestFirst);
        final long cursorId = null == wanted.after ? 0 : Math.min(wanted.after.id(), Long.MAX_VALUE - 1);
        span = 0 == cursorId ? during : wanted.isOldestFirst ?
            during.within(cursorId + 1, Long.MAX_VALUE) : during.within(0, Math.max(0, cursorId) - 1);
    }

    /** The rows of a kind, from the blocks that meet a condition. */
    <T> Page<T> page(final String condition, final Predicate<Row> isOfKind, final Function<Row, T> decoder)
    {
        return page(find(condition, isOfKind), decoder);
    }

    /** The decoder gets each order's newest row. */
    <T> Page<T> orders(final Function<Row, T> decoder)
    {
        if (Boolean.TRUE.equals(wanted.isOpen))
        {
            return page(findOpen(), decoder);
        }
        // Only a list that leaves the open ones out has to know them all. Else the index finds those of the page.
        final Map<Long, Row> young = null == wanted.isOpen ? Map.of() :
            young().map(OpenOrder::newest).collect(Collectors.toMap(Row::orderId, row -> row));
        final Function<Row, Row> ofOpen = first -> young.containsKey(first.orderId()) ?
            young.get(first.orderId()) : RowStore.newestOfOpen(store.sql, first.orderId()).orElse(null);
        final List<Row> firstRows =
            find(Blocks.ANY, row -> row.isFirst() && (null == wanted.isOpen || null == ofOpen.apply(row)));
        final Map<Long, Row> newest = newest(firstRows, ofOpen);
        return page(firstRows, row -> decoder.apply(newest.get(row.orderId())));
    }

    private Stream<OpenOrder> young()
    {
        return store.young(wanted.participantId, span, wanted.orderId).stream();
    }

    private <T> Page<T> page(final List<Row> rows, final Function<Row, T> decoder)
    {
        final Row last = rows.size() <= wanted.limit ? null : rows.get(wanted.limit - 1);
        return new Page<>(rows.stream().limit(wanted.limit).map(decoder).toList(),
            null == last ? null : new Cursor(last.timeNs(), last.id()));
    }

    /** One more than a page, where there are so many. */
    private List<Row> find(final String condition, final Predicate<Row> isOfKind)
    {
        final List<Row> rows = new ArrayList<>();
        final Predicate<Row> visitor =
            RecordsReader.collect(rows, row -> isWanted(row) && isOfKind.test(row), wanted.limit + 1);
        if (0 != wanted.orderId)
        {
            store.index.scan(wanted.participantId, Set.of(OrderIndex.ofOrder(wanted.orderId)), span, visitor);
            return rows;
        }
        final String masks = condition + " AND (instruments & ?) <> 0 AND (accounts & ?) <> 0";
        final long instruments =
            IntStream.of(wanted.instrumentIds).mapToLong(Blocks::bit).reduce((a, b) -> a | b).orElse(-1);
        final long accounts = 0 == wanted.accountId ? -1 : Blocks.bit(wanted.accountId);
        store.blocks.scan(wanted.participantId, span, 0 == wanted.fromMatchId ?
            new Choice(masks, instruments, accounts) :
            new Choice(masks + " AND last_match_id >= ?", instruments, accounts, wanted.fromMatchId), visitor);
        return rows;
    }

    private boolean isWanted(final Row row)
    {
        return row.timeNs() >= beginNs && row.timeNs() < endNs &&
            (0 == wanted.accountId || wanted.accountId == row.accountId()) &&
            (0 == wanted.orderId || wanted.orderId == row.ofOrderId()) &&
            (null == wanted.side || wanted.side.value() == row.side()) &&
            row.matchId() >= wanted.fromMatchId && isOfWantedInstrument(row.instrumentId());
    }

    private boolean isOfWantedInstrument(final int instrumentId)
    {
        boolean isWanted = 0 == wanted.instrumentIds.length;
        for (final int id : wanted.instrumentIds)
        {
            isWanted |= id == instrumentId;
        }
        return isWanted;
    }

    /** Each has the id and the time of its order's first row, and the body of its newest. */
    private List<Row> findOpen()
    {
        final Stream<Row> young = young()
            .filter(order -> order.first().id() >= span.fromId() && order.first().id() <= span.toId() &&
            0 == wanted.fromMatchId && isWanted(order.first()))
            .map(order -> new Row(order.first().id(), wanted.participantId, order.first().timeNs(),
            order.first().orderId(), order.newest().body()));
        final Comparator<Row> byId = Comparator.comparingLong(Row::id);
        return Stream.concat(findListed().stream(), young).sorted(wanted.isOldestFirst ? byId : byId.reversed())
            .limit(wanted.limit + 1L).toList();
    }

    private List<Row> findListed()
    {
        final String instruments = 0 == wanted.instrumentIds.length ? "" : IntStream.of(wanted.instrumentIds)
            .mapToObj(Integer::toString).collect(Collectors.joining(", ", " AND instrument_id IN (", ")"));
        return wanted.fromMatchId > 0 ? List.of() : store.sql.list(
            row -> new Row(row.getLong(1), wanted.participantId, row.getLong(2), row.getLong(3), row.getBytes(4)),
            "SELECT first_id, time_ns, order_id, body FROM record_aged WHERE participant_id = ? AND first_id >= ? " +
            "AND first_id <= ? AND time_ns >= ? AND time_ns < ? AND ? IN (0, account_id) AND ? IN (0, order_id)" +
            instruments + (null == wanted.side ? "" : " AND side = " + wanted.side.value()) +
            (wanted.isOldestFirst ? " ORDER BY first_id LIMIT ?" : " ORDER BY first_id DESC LIMIT ?"),
            wanted.participantId, span.fromId(), span.toId(), beginNs, endNs, wanted.accountId,
            wanted.orderId, wanted.limit + 1);
    }

    /** An order's newest row is its last up to its end, unless a bust or a correction came later. */
    private Map<Long, Row> newest(final List<Row> firstRows, final Function<Row, Row> ofOpen)
    {
        final Map<Long, Row> newest = new HashMap<>();
        final Set<Long> unended = new HashSet<>();
        for (final Row first : firstRows)
        {
            final Row open = first.leavesOpen() ? ofOpen.apply(first) : null;
            newest.put(first.orderId(), null == open ? first : open);
            if (null == open && first.leavesOpen())
            {
                unended.add(OrderIndex.ofOrder(first.orderId()));
            }
        }
        final Span later = Span.from(firstRows.stream().mapToLong(Row::id).min().orElse(Long.MAX_VALUE));
        final Predicate<Row> isNewer = row -> newest.containsKey(row.orderId()) &&
            row.id() > newest.get(row.orderId()).id() && null != newest.put(row.orderId(), row);
        if (!unended.isEmpty())
        {
            store.index.scan(wanted.participantId, unended, later, row ->
                !(isNewer.test(row) && !row.leavesOpen() && unended.remove(OrderIndex.ofOrder(row.orderId()))) ||
                !unended.isEmpty());
        }
        store.blocks.scan(wanted.participantId, later, new Choice(Blocks.HAS_REVERSAL), row ->
        {
            isNewer.test(row);
            return true;
        });
        return newest;
    }
}
