package io.gavel.database;

import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** {@link Sql} for a connection that lives long: each statement is prepared once, and a failure is unchecked. */
public final class Statements
{
    private static final String CANNOT_READ = "cannot read the records";
    private static final String CANNOT_WRITE = "cannot write the records";

    private final Connection connection;
    private final BiFunction<String, SQLException, RuntimeException> failure;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    /** A failure is a {@link DatabaseException}. */
    public Statements(final Connection connection)
    {
        this(connection, DatabaseException::new);
    }

    /** The function makes the exception of a failure, from what could not be done and why. */
    public Statements(final Connection connection, final BiFunction<String, SQLException, RuntimeException> failure)
    {
        this.connection = connection;
        this.failure = failure;
    }

    public <T> List<T> list(final Sql.Mapper<T> mapper, final String sql, final Object... values)
    {
        return call(CANNOT_READ, sql, () -> Sql.list(bind(sql, values), mapper));
    }

    public <T> Optional<T> first(final Sql.Mapper<T> mapper, final String sql, final Object... values)
    {
        final List<T> rows = list(mapper, sql, values);
        return rows.isEmpty() ? Optional.empty() : Optional.of(rows.get(0));
    }

    /** The first column of the first row; 0 where there is none. */
    public long number(final String sql, final Object... values)
    {
        return first(row -> row.getLong(1), sql, values).orElse(0L);
    }

    public void update(final String sql, final Object... values)
    {
        updateEach(sql, Collections.singleton(values), Function.identity());
    }

    /** As {@link #update}, and returns how many rows were changed. */
    public int updateAndCount(final String sql, final Object... values)
    {
        return call(CANNOT_WRITE, sql, () -> bind(sql, values).executeUpdate());
    }

    /** Executes a statement for each of some things, as one batch. */
    public <T> void updateEach(final String sql, final Collection<T> things, final Function<T, Object[]> values)
    {
        call(CANNOT_WRITE, sql, () ->
        {
            for (final T thing : things)
            {
                bind(sql, values.apply(thing)).addBatch();
            }
            return things.isEmpty() ? null : prepared.get(sql).executeBatch();
        });
    }

    private <T> T call(final String what, final String sql, final Sql.Query<T> query)
    {
        try
        {
            return query.call();
        }
        catch (final SQLException e)
        {
            // The statement may hold half a batch, so the next use prepares it anew.
            CloseHelper.close(e::addSuppressed, prepared.remove(sql));
            throw failure.apply(what, e);
        }
    }

    private PreparedStatement bind(final String sql, final Object[] values) throws SQLException
    {
        PreparedStatement statement = prepared.get(sql);
        if (null == statement)
        {
            statement = connection.prepareStatement(sql);
            prepared.put(sql, statement);
        }
        return Sql.bind(statement, Arrays.asList(values));
    }
}
