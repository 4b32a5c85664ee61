package io.gavel.trading.records;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The rows of one transaction. Once it is being written, nothing is added. */
final class Changes
{
    final List<Row> rows = new ArrayList<>();
    /** The event and the id of each new API key. */
    final List<Object[]> addedKeys = new ArrayList<>();
    /** The newest row of each order that it changes, unless that is young. */
    final Long2ObjectHashMap<Row> orders = new Long2ObjectHashMap<>(8, 0.65f, false);

    /** Whether a row may be older than the one before it. */
    boolean hasShards;

    void add(final Row row, final YoungOrders young)
    {
        rows.add(row);
        if (!young.add(row))
        {
            orders.put(row.orderId(), row);
        }
    }

    /** Its newest row of an order that is wanted. It looks at all rows. */
    Optional<Row> newest(final long orderId, final Predicate<Row> isWanted)
    {
        return rows.stream().filter(row -> orderId == row.orderId() && isWanted.test(row))
            .reduce((older, newer) -> newer);
    }
}
