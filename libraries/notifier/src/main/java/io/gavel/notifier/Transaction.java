package io.gavel.notifier;

import io.gavel.database.Sql;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Runs statements on a connection whose transaction somebody else ends. An array as a parameter needs PostgreSQL.
 *
 * @param isPostgres whether transactions run side by side, so that rows need locks. SQLite has one writer at a time.
 */
public record Transaction(Connection connection, boolean isPostgres)
{
    /** Makes something of each row. */
    public <T> List<T> list(final Sql.Mapper<T> mapper, final String sql, final Object... values) throws SQLException
    {
        return Sql.list(connection, mapper, sql, Arrays.asList(values));
    }

    /** The first column of the first row, where there is one. */
    public OptionalLong number(final String sql, final Object... values) throws SQLException
    {
        return list(row -> row.getLong(1), sql, values).stream().mapToLong(Long::longValue).findFirst();
    }

    /** Returns how many rows were changed. */
    public int update(final String sql, final Object... values) throws SQLException
    {
        return Sql.update(connection, sql, Arrays.asList(values));
    }

    /** Runs a statement once for each row of values. */
    public void batch(final String sql, final List<? extends List<?>> rows) throws SQLException
    {
        if (rows.isEmpty())
        {
            return;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql))
        {
            for (final List<?> values : rows)
            {
                Sql.bind(statement, values).addBatch();
            }
            statement.executeBatch();
        }
    }

    /** Runs a statement that ends with a column, for the rows that have one of some texts there. */
    void updateAmong(final String sql, final Collection<String> texts, final Object... values) throws SQLException
    {
        if (!texts.isEmpty())
        {
            update(sql + isAmong(), Stream.concat(Stream.of(values), Stream.of(texts(texts))).toArray());
        }
    }

    /** So many parameters, with commas between them. */
    static String marks(final int count)
    {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    /** Follows a column that must have one of some texts. It takes one parameter, which {@link #texts} gives. */
    String isAmong()
    {
        return isPostgres ? " = ANY (?)" : " IN (SELECT value FROM json_each(?))";
    }

    Object texts(final Collection<String> texts)
    {
        if (isPostgres)
        {
            return texts.toArray(String[]::new);
        }
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array.toString();
    }

    /** Ends a query so that it locks its rows, and leaves out those that another transaction has locked. */
    String skipLocked()
    {
        return isPostgres ? " FOR UPDATE SKIP LOCKED" : "";
    }
}
