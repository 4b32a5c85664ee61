package io.gavel.trading.records;

import io.gavel.database.Sql;
import io.gavel.trading.records.Blocks.Batches;
import io.gavel.trading.records.Blocks.Choice;
import io.gavel.trading.records.Blocks.Span;
import io.gavel.trading.records.YoungOrders.OpenOrder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Keeps the {@link Blocks}, their {@link OrderIndex} and the table of open orders in step. For one thread. */
final class RowStore
{
    /** Of one batch. */
    static final int ROWS_MAX = 20_000;

    final Sql sql;
    final Blocks blocks;
    final OrderIndex index;

    RowStore(final Sql sql)
    {
        this.sql = sql;
        blocks = new Blocks(sql);
        index = new OrderIndex(sql, blocks);
    }

    /** The newest row of an open order; empty where it is not open, or young. */
    static Optional<Row> newestOfOpen(final Sql sql, final long orderId)
    {
        return sql.first(row -> new Row(row.getLong(1), row.getInt(2), 0, orderId, row.getBytes(3)),
            "SELECT last_id, participant_id, body FROM record_aged WHERE order_id = ?", orderId);
    }

    /** The newest rows of the next open orders, by ascending id. The young ones are not among them. */
    List<Row> openBehind(final long orderId, final int limit)
    {
        return sql.list(row -> new Row(row.getLong(1), row.getInt(2), 0, row.getLong(3), row.getBytes(4)),
            "SELECT last_id, participant_id, order_id, body FROM record_aged WHERE order_id > ? ORDER BY order_id " +
            "LIMIT ?", orderId, limit);
    }

    /** The newest row of a participant's order. */
    Optional<Row> newest(final int participantId, final long orderId)
    {
        return newestOfOpen(sql, orderId).filter(row -> participantId == row.participantId())
            .or(() -> newest(participantId, OrderIndex.ofOrder(orderId), row -> orderId == row.orderId()));
    }

    /** A participant's newest row that has a key, and is wanted. */
    Optional<Row> newest(final int participantId, final long key, final Predicate<Row> isWanted)
    {
        final List<Row> found = new ArrayList<>(1);
        index.scan(participantId, Set.of(key), Span.NEWEST_FIRST, row -> !(isWanted.test(row) && found.add(row)));
        return found.stream().findFirst();
    }

    /**
     * Adds rows behind all others.
     *
     * @param aged    orders that the table of open orders gets now.
     * @param youngId from which that table lacks the orders; 0 where it has all.
     */
    void append(final Changes changes, final List<OpenOrder> aged, final long youngId)
    {
        if (changes.hasShards)
        {
            Lateness.note(sql, changes.rows);
        }
        appendBlocks(changes.rows);
        // A row with a body and no order is a movement, so a key's id has a table of its own.
        sql.updateEach("INSERT INTO record_keys VALUES (?, ?) ON CONFLICT (event_seq) DO UPDATE SET " +
            "key_id = excluded.key_id", changes.addedKeys, key -> key);
        update(List.copyOf(changes.orders.values()));
        open(aged);
        sql.update("UPDATE record_young SET first_id = ? WHERE first_id <> ?", youngId, youngId);
    }

    /**
     * A participant's open orders that the table lacks, oldest first. It may leave out those behind a span.
     *
     * @param orderId the only one that is wanted; 0 for all.
     */
    List<OpenOrder> young(final int participantId, final Span span, final long orderId)
    {
        final YoungOrders young = new YoungOrders();
        final long youngId = youngId();
        if (0 == youngId || youngId > span.toId())
        {
            return List.of();
        }
        if (0 == orderId)
        {
            blocks.scan(participantId, Span.from(youngId), Choice.ALL, young::visit);
        }
        else
        {
            index.scan(participantId, Set.of(OrderIndex.ofOrder(orderId)), Span.from(youngId),
                row -> orderId != row.orderId() || young.visit(row));
        }
        return young.takeAll();
    }

    /** Has the table of open orders take the young ones too. */
    void listYoung()
    {
        final long youngId = youngId();
        if (0 != youngId)
        {
            final YoungOrders young = new YoungOrders();
            blocks.scanAll(youngId - 1, Blocks.ANY, young::visit);
            append(new Changes(), young.takeAll(), 0);
        }
    }

    long youngId()
    {
        return sql.number("SELECT first_id FROM record_young");
    }

    private void appendBlocks(final List<Row> rows)
    {
        for (int from = 0; from < rows.size(); from += ROWS_MAX)
        {
            final List<Row> batch = rows.subList(from, Math.min(rows.size(), from + ROWS_MAX));
            final Row last = batch.get(batch.size() - 1);
            index.onAppended(blocks.write(batch, last.id(), last.timeNs()), batch);
        }
    }

    /** Lists orders as open. */
    void open(final List<OpenOrder> orders)
    {
        sql.updateEach("INSERT INTO record_aged (order_id, participant_id, first_id, time_ns, account_id, " +
            "instrument_id, side, last_id, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (order_id) " +
            "DO UPDATE SET last_id = excluded.last_id, body = excluded.body", orders, order ->
            {
                final Row first = order.first();
                return new Object[]{first.orderId(), first.participantId(), first.id(), first.timeNs(),
                    first.accountId(), first.instrumentId(), first.side(), order.newest().id(), order.newest().body()};
            });
    }

    private void update(final List<Row> newest)
    {
        sql.updateEach("UPDATE record_aged SET last_id = ?, body = ? WHERE order_id = ?",
            newest.stream().filter(Row::leavesOpen).toList(), row -> new Object[]{row.id(), row.body(), row.orderId()});
        sql.updateEach("DELETE FROM record_aged WHERE order_id = ?",
            newest.stream().filter(row -> !row.leavesOpen()).toList(), row -> new Object[]{row.orderId()});
    }

    /**
     * Puts a snapshot's orders in place of the open ones, of which only the trades stay.
     *
     * @param imported a row for each order. It replaces a row with its id, as a snapshot may be wrong by one event.
     */
    void replaceOpenOrders(final List<Row> imported)
    {
        listYoung();
        final Set<Long> open = new HashSet<>(sql.list(row -> row.getLong(1), "SELECT order_id FROM record_aged"));
        final NavigableMap<Long, Row> rest = new TreeMap<>();
        imported.forEach(row -> rest.put(row.id(), row));
        final long fromId = Math.min(rest.isEmpty() ? Long.MAX_VALUE : rest.firstKey(),
            open.isEmpty() ? Long.MAX_VALUE : sql.number("SELECT MIN(first_id) FROM record_aged"));
        long afterId = blocks.batchEndBefore(fromId);
        for (Batches old; null != (old = blocks.batches(afterId, Blocks.ANY)); afterId = old.lastId())
        {
            final Map<Long, Row> rows = new TreeMap<>();
            old.rows().stream().filter(row -> !open.contains(row.orderId()) || row.matchId() > 0)
                .forEach(row -> rows.put(row.id(), open.contains(row.orderId()) ? row.detached() : row));
            rows.putAll(rest.headMap(old.lastId(), true));
            rest.headMap(old.lastId(), true).clear();
            if (!old.rows().equals(List.copyOf(rows.values())))
            {
                final long lastNs = sql.number("SELECT last_ns FROM record_batches WHERE last_id = ?", old.lastId());
                blocks.delete(old.blocks());
                blocks.joinBatches(afterId + 1, old.lastId());
                blocks.write(List.copyOf(rows.values()), old.lastId(), lastNs);
            }
        }
        index.onChanged(imported, Long.MAX_VALUE);
        blocks.joinBatches(afterId + 1, Long.MAX_VALUE);
        appendBlocks(List.copyOf(rest.values()));
        sql.update("DELETE FROM record_aged");
        open(imported.stream().filter(Row::leavesOpen).map(row -> new OpenOrder(row, row)).toList());
    }
}
