package io.gavel.trading.records;

import io.gavel.database.Sql;
import io.gavel.schema.ExecType;
import io.gavel.trading.records.Blocks.Batches;
import io.gavel.trading.records.Blocks.Span;
import io.gavel.trading.records.YoungOrders.OpenOrder;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Takes the rows of lost events out of the records, newest first, and undoes what they did to orders and holdings. */
final class Rewind
{
    private Rewind()
    {
    }

    /** Commits nothing. Gives false, and changes nothing, where one of the events can't be taken back. */
    static boolean to(final long keptSeq, final RowStore store, final Catalog catalog, final Holdings holdings)
    {
        final Sql sql = store.sql;
        if (0 == sql.number(
            "SELECT COUNT(*) FROM record_state WHERE settled_seq <= ? AND forgotten_seq <= ?", keptSeq, keptSeq))
        {
            return false;
        }
        store.listYoung();
        final long keptId = Tables.lastId(keptSeq);
        // By participant: the older orders that lost rows, and the id of each one's first row.
        final Map<Integer, Map<Long, Long>> changed = new HashMap<>();
        for (long lastId = store.blocks.lastId(); lastId > keptId; lastId = store.blocks.lastId())
        {
            final long beginId = store.blocks.batchEndBefore(lastId);
            final Batches batch = store.blocks.batches(Math.max(beginId, keptId), Blocks.ANY);
            final List<Row> rows = null == batch ? List.of() : batch.rows();
            for (int i = rows.size() - 1; i >= 0 && rows.get(i).id() > keptId; i--)
            {
                final Row row = rows.get(i);
                undo(row, catalog, holdings);
                final Map<Long, Long> own = changed.computeIfAbsent(row.participantId(), id -> new HashMap<>());
                if (0 != row.firstId() && row.firstId() <= keptId)
                {
                    own.put(row.orderId(), row.firstId());
                }
            }
            holdings.flush();
            store.blocks.filter(null == batch ? List.of() : batch.blocks(), row -> row.id() <= keptId);
            sql.update("UPDATE record_batches SET last_id = ? WHERE last_id = ? AND ? > ?",
                keptId, lastId, keptId, beginId);
            store.blocks.joinBatches(lastId, lastId);
        }
        holdings.forgetFeesOfOthers();
        sql.update(DayStarts.FORGET);
        sql.update("DELETE FROM record_aged WHERE first_id > ?", keptId);
        changed.forEach((participantId, orders) ->
        {
            store.index.cut(participantId, keptId);
            reopen(store, participantId, orders);
        });
        sql.update("UPDATE record_state SET rewrites = rewrites + 1, next_terms = NULL");
        return true;
    }

    private static void undo(final Row row, final Catalog catalog, final Holdings holdings)
    {
        if (row.isMovement() && !row.isPayment())
        {
            final MovementBody moved = MovementBody.of(row.body());
            holdings.onBalance(moved.accountId(), moved.assetId(), moved.balanceMinor() - moved.amountMinor());
        }
        else if (0 != row.firstId() && row.is(ExecType.TRADE))
        {
            holdings.undo(ExecutionBody.of(row.body()).execution(catalog).report());
        }
    }

    /** Has orders stand as their kept rows say. */
    private static void reopen(final RowStore store, final int participantId, final Map<Long, Long> firstIds)
    {
        final Set<Row> firstRows = new HashSet<>();
        final Map<Long, Row> newest = new HashMap<>();
        store.index.scan(participantId, firstIds.keySet().stream().map(OrderIndex::ofOrder).collect(Collectors.toSet()),
            Span.from(firstIds.values().stream().min(Long::compare).orElse(Long.MAX_VALUE)), row ->
            {
                if (firstIds.containsKey(row.orderId()))
                {
                    newest.put(row.orderId(), row);
                    if (row.isFirst())
                    {
                        firstRows.add(row);
                    }
                }
                return true;
            });
        store.open(firstRows.stream().map(first -> new OpenOrder(first, newest.get(first.orderId())))
            .filter(order -> order.newest().leavesOpen()).toList());
    }
}
