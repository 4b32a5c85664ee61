package io.gavel.broker.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rows of a table, as the writing transaction sees them. Changes are written in one batch, before the next query or
 * the commit. Rows stay in memory until another instance writes, or a transaction fails.
 */
public final class Rows<R extends Record>
{
    private static final int KEPT_MAX = 60_000;

    private final Tables tables;
    private final Table<R> table;
    private final String select;
    private final String upsert;
    // Invariant: every row that is changed is also kept.
    private final Map<List<?>, Optional<R>> kept = new HashMap<>();
    private final Map<List<?>, R> changed = new LinkedHashMap<>();
    private final List<R> appended = new ArrayList<>();
    private long lastId = -1;

    Rows(final Tables tables, final Table<R> table)
    {
        this.tables = tables;
        this.table = table;
        final List<String> columns = tables.columnsOf(table.name);
        select = "SELECT * FROM " + table.name + " WHERE " + String.join(" = ? AND ", table.keyColumns) + " = ?";
        // No row changes its customer. SQLite would write the index of that column again even for the same value.
        upsert = "INSERT INTO " + table.name + " VALUES (?" + ", ?".repeat(columns.size() - 1) + ") ON CONFLICT (" +
            String.join(", ", table.keyColumns) + ") DO UPDATE SET " + columns.stream()
            .filter(column -> !table.keyColumns.contains(column) && !"customer_id".equals(column))
            .map(column -> column + " = excluded." + column).collect(Collectors.joining(", "));
    }

    public Optional<R> find(final Object... key)
    {
        return kept.computeIfAbsent(
            List.of(key), absent -> tables.select(table.type, select, Columns.of(key)).stream().findFirst());
    }

    /** The row of a key that must be there. */
    public R get(final Object... key)
    {
        return find(key).orElseThrow(() -> new IllegalStateException(table.name + " lacks " + List.of(key)));
    }

    /** Adds or replaces a row, and returns it. */
    public R put(final R row)
    {
        changed.put(table.key.apply(row), keep(row));
        tables.onWrite();
        return row;
    }

    /** Adds a row with a new id that only queries will read, and returns it. */
    public R append(final R row)
    {
        appended.add(row);
        tables.onWrite();
        return row;
    }

    /** Lets {@link #find} see a row that was appended, and returns it. */
    public R keep(final R row)
    {
        kept.put(table.key.apply(row), Optional.of(row));
        return row;
    }

    /** The id for a new row, where the key is one number. Writers take turns, so ids ascend in the order of commits. */
    public long nextId()
    {
        lastId = lastId() + 1;
        return lastId;
    }

    /** The highest id so far; 0 in an empty table. */
    public long lastId()
    {
        if (lastId < 0)
        {
            lastId =
                tables.select(Long.class, "SELECT MAX(" + table.keyColumns.get(0) + ") FROM " + table.name, List.of())
                .get(0);
        }
        return lastId;
    }

    void flush()
    {
        if (!changed.isEmpty() || !appended.isEmpty())
        {
            appended.addAll(changed.values());
            tables.batch(upsert, appended);
            appended.clear();
            changed.clear();
        }
        if (kept.size() > KEPT_MAX)
        {
            kept.clear();
        }
    }

    void forget()
    {
        kept.clear();
        changed.clear();
        appended.clear();
        lastId = -1;
    }
}
