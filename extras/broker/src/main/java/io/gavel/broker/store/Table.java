package io.gavel.broker.store;

import java.util.List;
import java.util.function.Function;

/** A table whose columns are a record's components. Those that are named here are its primary key. */
public final class Table<R extends Record>
{
    final String name;
    final Class<R> type;
    final List<String> keyColumns;
    final Function<R, List<?>> key;

    public Table(final String name, final Class<R> type, final String keyColumns, final Function<R, List<?>> key)
    {
        this.name = name;
        this.type = type;
        this.keyColumns = List.of(keyColumns.split(", "));
        this.key = key;
    }
}
