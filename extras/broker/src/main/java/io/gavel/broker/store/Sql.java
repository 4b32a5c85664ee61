package io.gavel.broker.store;

import io.gavel.database.Statements;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A connection, for one thread at a time. Arguments and columns are longs, ints, booleans, strings, decimals, instants,
 * enums, or records of them. Each method fails with a {@link Failure}.
 */
public final class Sql
{
    private final Connection connection;
    private final Statements statements;
    private final Map<Table<?>, Rows<?>> tables = new LinkedHashMap<>();
    private long writes;

    /** The database refused a statement, or is away. */
    public static final class Failure extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        Failure(final SQLException cause)
        {
            super(cause.getMessage(), cause);
        }
    }

    Sql(final Connection connection)
    {
        this.connection = connection;
        statements = new Statements(connection, (what, cause) -> new Failure(cause));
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
        return statements.updateAndCount(statement, Columns.of(arguments).toArray());
    }

    /** A table's rows by their keys. Only for use inside {@link Database#write}. */
    @SuppressWarnings("unchecked")
    public <R extends Record> Rows<R> rows(final Table<R> table)
    {
        return (Rows<R>)tables.computeIfAbsent(table, key -> new Rows<>(this, table));
    }

    <T> List<T> select(final Class<T> type, final String query, final List<Object> values)
    {
        return statements.list(row -> Columns.read(row, type), query, values.toArray());
    }

    void batch(final String statement, final Collection<? extends Record> rows)
    {
        statements.updateEach(statement, rows, row -> Columns.of(row).toArray());
    }

    List<String> columnsOf(final String table)
    {
        try (Statement statement = connection.createStatement();
            ResultSet none = statement.executeQuery("SELECT * FROM " + table + " LIMIT 0"))
        {
            final List<String> names = new ArrayList<>();
            for (int i = 1; i <= none.getMetaData().getColumnCount(); i++)
            {
                names.add(none.getMetaData().getColumnName(i));
            }
            return names;
        }
        catch (final SQLException e)
        {
            throw new Failure(e);
        }
    }

    void flush()
    {
        tables.values().forEach(Rows::flush);
    }

    /** Drops the rows that are kept in memory, with those that were not written. */
    void forget()
    {
        tables.values().forEach(Rows::forget);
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
        return connection;
    }
}
