package io.gavel.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Runs statements. Their parameters are numbers, or a list of any values that the driver takes. */
public final class Sql
{
    /** Statements that give a result. */
    public interface Query<T>
    {
        T call() throws SQLException;
    }

    /** Makes something of a row. */
    public interface Mapper<T>
    {
        T read(ResultSet row) throws SQLException;
    }

    /** Statements that give none. */
    public interface Work
    {
        void run() throws SQLException;
    }

    private Sql()
    {
    }

    /** A failure becomes a {@link DatabaseException} that begins with the given words. */
    public static <T> T call(final String failure, final Query<T> query)
    {
        try
        {
            return query.call();
        }
        catch (final SQLException e)
        {
            throw new DatabaseException(failure, e);
        }
    }

    /** As {@link #call}, without a result. */
    public static void run(final String failure, final Work work)
    {
        call(failure, () ->
        {
            work.run();
            return null;
        });
    }

    /** Sets the parameters, the first one first. */
    public static PreparedStatement bind(final PreparedStatement statement, final long... values) throws SQLException
    {
        for (int i = 0; i < values.length; i++)
        {
            statement.setLong(i + 1, values[i]);
        }
        return statement;
    }

    /** The same for values of any type. */
    public static PreparedStatement bind(final PreparedStatement statement, final List<?> values) throws SQLException
    {
        for (int i = 0; i < values.size(); i++)
        {
            statement.setObject(i + 1, values.get(i));
        }
        return statement;
    }

    /** Executes statements, one after the other. */
    public static void execute(final Connection connection, final String... statements) throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            for (final String sql : statements)
            {
                statement.execute(sql);
            }
        }
    }

    /** Returns how many rows were changed. */
    public static int update(final Connection connection, final String sql, final long... values) throws SQLException
    {
        return update(connection, sql, LongStream.of(values).boxed().toList());
    }

    /** The same for values of any type. */
    public static int update(final Connection connection, final String sql, final List<?> values) throws SQLException
    {
        try (PreparedStatement statement = connection.prepareStatement(sql))
        {
            return bind(statement, values).executeUpdate();
        }
    }

    /** The first column of all rows; 0 for NULL. */
    public static List<Long> numbers(final Connection connection, final String sql, final long... values)
        throws SQLException
    {
        return list(connection, row -> row.getLong(1), sql, values);
    }

    /** Makes something of each row. */
    public static <T> List<T> list(final Connection connection, final Mapper<T> mapper, final String sql,
        final long... values) throws SQLException
    {
        return list(connection, mapper, sql, LongStream.of(values).boxed().toList());
    }

    /** The same for values of any type. */
    public static <T> List<T> list(final Connection connection, final Mapper<T> mapper, final String sql,
        final List<?> values) throws SQLException
    {
        try (PreparedStatement query = connection.prepareStatement(sql))
        {
            return list(bind(query, values), mapper);
        }
    }

    /** Makes something of each row. The query stays open. */
    public static <T> List<T> list(final PreparedStatement query, final Mapper<T> mapper)
        throws SQLException
    {
        try (ResultSet rows = query.executeQuery())
        {
            final List<T> result = new ArrayList<>();
            while (rows.next())
            {
                result.add(mapper.read(rows));
            }
            return result;
        }
    }

    /** What is made of the first row, for a query that has one at most. */
    public static <T> Optional<T> first(final Connection connection, final Mapper<T> mapper,
        final String sql, final long... values) throws SQLException
    {
        return list(connection, mapper, sql, values).stream().findFirst();
    }
}
