package io.gavel.reporter.report;

import io.gavel.gateway.projection.DatabaseException;
import io.gavel.gateway.projection.Sql;
import io.gavel.trading.records.Statements;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sorts more rows than fit into the heap. They lie in a temporary database of SQLite, which has no name on the disk
 * and ends with its connection. That is opened for the first row. For one thread.
 */
public final class DiskSort implements AutoCloseable
{
    private static final String FAILURE = "cannot sort a large report in the directory of temporary files";

    private Connection connection;
    private Statements sql;

    /** The keys of one sort are all numbers, or all ASCII texts. */
    public void add(final Object key, final Object value)
    {
        if (isEmpty())
        {
            connection = Sql.call(FAILURE, () -> DriverManager.getConnection("jdbc:sqlite:"));
            Sql.run(FAILURE, () -> connection.setAutoCommit(false));
            sql = new Statements(connection, (what, cause) -> new DatabaseException(FAILURE, cause));
            sql.update("CREATE TABLE sorted (key, value)");
        }
        sql.update("INSERT INTO sorted VALUES (?, ?)", key, value);
    }

    public boolean isEmpty()
    {
        return null == connection;
    }

    /** The rows by key, and then as they were added. The mapper finds the key in column 1, and the value in 2. */
    public <T> Cursor<T> sorted(final Sql.Mapper<T> mapper)
    {
        return new Cursor<>(mapper, isEmpty() ? null : Sql.call(FAILURE,
            () -> connection.createStatement().executeQuery("SELECT key, value FROM sorted ORDER BY key, rowid")));
    }

    /** Forgets all rows. It can be used again. */
    @Override
    public void close()
    {
        CloseHelper.close(connection);
        connection = null;
    }

    /** Reads the rows once. */
    public static final class Cursor<T>
    {
        private final Sql.Mapper<T> mapper;
        private final ResultSet rows;
        private T head;

        private Cursor(final Sql.Mapper<T> mapper, final ResultSet rows)
        {
            this.mapper = mapper;
            this.rows = rows;
            advance();
        }

        /** The next row; null at the end. */
        public T peek()
        {
            return head;
        }

        public void takeWhile(final Predicate<T> condition, final Consumer<T> consumer)
        {
            while (null != head && condition.test(head))
            {
                consumer.accept(head);
                advance();
            }
        }

        private void advance()
        {
            if (Thread.currentThread().isInterrupted())
            {
                throw new CancellationException("nobody waits for the report any more");
            }
            head = Sql.call(FAILURE, () -> null != rows && rows.next() ? mapper.read(rows) : null);
        }
    }
}
