package io.gavel.database;

import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Runs statements on a connection, for one thread at a time. Its owner ends the transactions, and closes it. A failure
 * is a {@link DatabaseException}.
 *
 * <p>The static methods are for code that is handed a connection and throws {@link SQLException}, as a migration does.
 */
public final class Sql
{
    private final Connection connection;
    private final boolean caches;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();
    private String cannotRead = "cannot read the database";
    private String cannotWrite = "cannot write the database";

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

    private interface Use<T>
    {
        T of(PreparedStatement statement) throws SQLException;
    }

    private Sql(final Connection connection, final boolean caches)
    {
        this.connection = connection;
        this.caches = caches;
    }

    /** Closes each statement after its use. */
    public static Sql on(final Connection connection)
    {
        return new Sql(connection, false);
    }

    /** Prepares each statement once, and keeps it as long as the connection. So no statement may contain a value. */
    public static Sql caching(final Connection connection)
    {
        return new Sql(connection, true);
    }

    /** Has the message of each failure begin with other words. */
    public Sql failingWith(final String words)
    {
        cannotRead = words;
        cannotWrite = words;
        return this;
    }

    public Connection connection()
    {
        return connection;
    }

    public boolean isPostgres()
    {
        return "PostgreSQL".equals(call(cannotRead, () -> connection.getMetaData().getDatabaseProductName()));
    }

    /** Makes something of each row. */
    public <T> List<T> list(final Mapper<T> mapper, final String sql, final Object... values)
    {
        return use(cannotRead, sql, query -> list(bind(query, Arrays.asList(values)), mapper));
    }

    public <T> Optional<T> first(final Mapper<T> mapper, final String sql, final Object... values)
    {
        return list(mapper, sql, values).stream().findFirst();
    }

    /** The first column of the first row; 0 where there is none. */
    public long number(final String sql, final Object... values)
    {
        return first(row -> row.getLong(1), sql, values).orElse(0L);
    }

    /** Whether a query has a row. */
    public boolean exists(final String sql, final Object... values)
    {
        return first(row -> row, sql, values).isPresent();
    }

    /** Returns how many rows were changed. */
    public int update(final String sql, final Object... values)
    {
        return use(cannotWrite, sql, statement -> bind(statement, Arrays.asList(values)).executeUpdate());
    }

    /** Executes a statement for each row of values, as one batch. */
    public void updateEach(final String sql, final Collection<? extends List<?>> rows)
    {
        updateEach(sql, rows, List::toArray);
    }

    /** Executes a statement for each of some things, as one batch. */
    public <T> void updateEach(final String sql, final Collection<T> things, final Function<T, Object[]> values)
    {
        if (things.isEmpty())
        {
            return;
        }
        use(cannotWrite, sql, statement ->
        {
            for (final T thing : things)
            {
                bind(statement, Arrays.asList(values.apply(thing))).addBatch();
            }
            return statement.executeBatch();
        });
    }

    /** Executes statements without parameters, one after the other. */
    public void execute(final String... statements)
    {
        run(cannotWrite, () -> execute(connection, statements));
    }

    private <T> T use(final String failure, final String sql, final Use<T> use)
    {
        PreparedStatement statement = prepared.remove(sql);
        try
        {
            statement = null == statement ? connection.prepareStatement(sql) : statement;
            final T result = use.of(statement);
            // Only after a success, as a statement that has failed may hold half a batch.
            statement = caches ? prepared.put(sql, statement) : statement;
            return result;
        }
        catch (final SQLException e)
        {
            throw new DatabaseException(failure, e);
        }
        finally
        {
            CloseHelper.quietClose(statement);
        }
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
