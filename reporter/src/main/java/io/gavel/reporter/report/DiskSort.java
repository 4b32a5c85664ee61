package io.gavel.reporter.report;

import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import org.agrona.CloseHelper;

import java.io.File;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Sorts more rows than fit into the heap. They lie in a temporary database of SQLite, which has no name on the disk
 * and ends with its connection. That is opened for the first row. A sort takes about half of the disk's free room at
 * most, as a node may need the rest. For one thread.
 */
public final class DiskSort implements AutoCloseable
{
    private static final String FAILURE = "cannot sort a large report in the directory of temporary files";
    private static final int CHECK_INTERVAL_ROWS = 10_000;
    // The rows are written once more to sort them, and as much room as both copies take stays free.
    private static final int FREE_PER_WRITTEN_BYTE = 3;

    private final ToLongFunction<File> freeBytes;
    private Connection connection;
    private Sql sql;
    private long added;

    public DiskSort()
    {
        this(File::getUsableSpace);
    }

    DiskSort(final ToLongFunction<File> freeBytes)
    {
        this.freeBytes = freeBytes;
    }

    /**
     * The keys of one sort are all numbers, or all ASCII texts.
     *
     * @throws IllegalStateException where the disk has too little room.
     */
    public void add(final Object key, final Object value)
    {
        if (isEmpty())
        {
            connection =
                Sql.call(FAILURE, () -> DriverManager.getConnection("jdbc:sqlite:?jdbc.get_generated_keys=false"));
            Sql.run(FAILURE, () -> connection.setAutoCommit(false));
            sql = Sql.caching(connection).failingWith(FAILURE);
            sql.update("CREATE TABLE sorted (key, value)");
        }
        sql.update("INSERT INTO sorted VALUES (?, ?)", key, value);
        if (0 == ++added % CHECK_INTERVAL_ROWS)
        {
            checkRoom();
        }
    }

    private void checkRoom()
    {
        // SQLite chooses its directory in this order.
        final File directory =
            Stream.of(System.getenv("SQLITE_TMPDIR"), System.getenv("TMPDIR"), "/var/tmp", "/usr/tmp", "/tmp")
                .filter(Objects::nonNull).map(File::new).filter(each -> each.isDirectory() && each.canWrite())
                .findFirst().orElse(new File("."));
        if (FREE_PER_WRITTEN_BYTE * sql.number(SqliteDatabase.USED_BYTES) > freeBytes.applyAsLong(directory))
        {
            throw new IllegalStateException("sorting this report needs more than half of the free room in " +
                directory + ": make room, or name a larger disk's directory in the variable SQLITE_TMPDIR");
        }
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
