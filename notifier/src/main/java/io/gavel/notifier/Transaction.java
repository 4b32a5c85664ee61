package io.gavel.notifier;

import io.gavel.gateway.projection.Sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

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
        try (PreparedStatement query = connection.prepareStatement(sql))
        {
            return Sql.list(bind(query, Arrays.asList(values)), mapper);
        }
    }

    /** The first column of the first row, where there is one. */
    public OptionalLong number(final String sql, final Object... values) throws SQLException
    {
        return list(row -> row.getLong(1), sql, values).stream().mapToLong(Long::longValue).findFirst();
    }

    /** Returns how many rows were changed. */
    public int update(final String sql, final Object... values) throws SQLException
    {
        try (PreparedStatement statement = connection.prepareStatement(sql))
        {
            return bind(statement, Arrays.asList(values)).executeUpdate();
        }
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
                bind(statement, values).addBatch();
            }
            statement.executeBatch();
        }
    }

    /** So many parameters, with commas between them. */
    static String marks(final int count)
    {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    /** Ends a query so that it locks its rows, and leaves out those that another transaction has locked. */
    String skipLocked()
    {
        return isPostgres ? " FOR UPDATE SKIP LOCKED" : "";
    }

    private static PreparedStatement bind(final PreparedStatement statement, final List<?> values) throws SQLException
    {
        for (int i = 0; i < values.size(); i++)
        {
            statement.setObject(i + 1, values.get(i));
        }
        return statement;
    }
}
