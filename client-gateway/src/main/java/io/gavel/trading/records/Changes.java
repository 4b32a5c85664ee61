package io.gavel.trading.records;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;

/** The rows of one transaction. Once it is being written, nothing is added. */
final class Changes
{
    final List<Row> rows = new ArrayList<>();
    /** The newest row of each order that it changes. */
    final Long2ObjectHashMap<Row> orders = new Long2ObjectHashMap<>(8, 0.65f, false);

    private int takenRows;

    void add(final Row row)
    {
        rows.add(row);
        if (0 != row.firstId() && !row.isDetached())
        {
            orders.put(row.orderId(), row);
        }
    }

    /** The rows that were added since the last call. */
    List<Row> takeNewRows()
    {
        final List<Row> taken = new ArrayList<>(rows.subList(takenRows, rows.size()));
        takenRows = rows.size();
        return taken;
    }
}
