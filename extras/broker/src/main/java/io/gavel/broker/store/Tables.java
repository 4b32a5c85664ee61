package io.gavel.broker.store;

import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The broker's records as one connection sees them, for one thread at a time. Arguments and columns are longs, ints,
 * booleans, strings, decimals, instants, enums, or records of them. Each method fails with a {@link DatabaseException}.
 */
public final class Tables
{
    private final Sql sql;
    private final Map<Table<?>, Rows<?>> kept = new LinkedHashMap<>();
    private long writes;

    Tables(final Connection connection)
    {
        sql = Sql.caching(connection);
    }

    /** The rows of a query. It sees what this transaction has put into {@link #rows}. */
    public <T> List<T> list(final Class<T> type, final String query, final Object... arguments)
    {
        flush();
        return select(type, query, Columns.of(arguments));
    }

    public <T> Optional<T> first(final Class<T> type, final String query, final Object... arguments)
    {
        return list(type, query, arguments).stream().findFirst();
    }

    /** Returns how many rows were changed. It must not change a table that is used through {@link #rows}. */
    public int update(final String statement, final Object... arguments)
    {
        writes++;
        return sql.update(statement, Columns.of(arguments).toArray());
    }

    /** A table's rows by their keys. Only for use inside {@link Database#write}. */
    @SuppressWarnings("unchecked")
    public <R extends Record> Rows<R> rows(final Table<R> table)
    {
        return (Rows<R>)kept.computeIfAbsent(table, key -> new Rows<>(this, table));
    }

    <T> List<T> select(final Class<T> type, final String query, final List<Object> values)
    {
        return sql.list(row -> Columns.read(row, type), query, values.toArray());
    }

    void batch(final String statement, final Collection<? extends Record> rows)
    {
        sql.updateEach(statement, rows, row -> Columns.of(row).toArray());
    }

    List<String> columnsOf(final String table)
    {
        return Sql.call("cannot read the columns of " + table, () ->
        {
            try (PreparedStatement none = connection().prepareStatement("SELECT * FROM " + table))
            {
                final ResultSetMetaData columns = none.getMetaData();
                final List<String> names = new ArrayList<>();
                for (int i = 1; i <= columns.getColumnCount(); i++)
                {
                    names.add(columns.getColumnName(i));
                }
                return names;
            }
        });
    }

    void flush()
    {
        kept.values().forEach(Rows::flush);
    }

    /** Drops the rows that are kept in memory, with those that were not written. */
    void forget()
    {
        kept.values().forEach(Rows::forget);
    }

    void onWrite()
    {
        writes++;
    }

    long writes()
    {
        return writes;
    }

    Connection connection()
    {
        return sql.connection();
    }
}
