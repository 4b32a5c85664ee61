package io.gavel.trading.records;

import io.gavel.gateway.projection.DatabaseException;
import io.gavel.gateway.projection.Sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The SQL of one connection. Each statement is prepared once; a failure is a {@link DatabaseException}. */
public final class Statements
{
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    /** Makes something of a row. */
    public interface Mapper<T> extends Sql.Mapper<T>
    {
        @Override
        T read(ResultSet row) throws SQLException;
    }

    public Statements(final Connection connection)
    {
        this.connection = connection;
    }

    public <T> List<T> list(final Mapper<T> mapper, final String sql, final Object... values)
    {
        return Sql.call("cannot read the records", () -> Sql.list(bind(sql, values), mapper));
    }

    public <T> Optional<T> first(final Mapper<T> mapper, final String sql, final Object... values)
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

    /** Executes a statement for each of some things, as one batch. */
    public <T> void updateEach(final String sql, final Collection<T> things, final Function<T, Object[]> values)
    {
        try
        {
            for (final T thing : things)
            {
                bind(sql, values.apply(thing)).addBatch();
            }
            if (!things.isEmpty())
            {
                prepared.get(sql).executeBatch();
            }
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot write the records", e);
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
        for (int i = 0; i < values.length; i++)
        {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }
}
