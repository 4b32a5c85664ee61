package io.gavel.database;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteOpenMode;

/** A file that one process has for itself. */
public class SqliteDatabase implements Database
{
    /** A query for the bytes of the pages that are in use. */
    public static final String USED_BYTES = "SELECT (page_count - freelist_count) * page_size " +
        "FROM pragma_page_count(), pragma_freelist_count(), pragma_page_size()";

    private static final int BUSY_TIMEOUT_MS = 10_000;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int CACHE_KIB = 32 * 1024;
    private static final int LOG_PAGES = 1_000;
    // Well above the usual size, as a log that is cut often has to grow again.
    private static final int IDLE_LOG_BYTES_MAX = 32 << 20;

    private final Path file;
    private final LogWriteBack writeBack;

    /** Opens nothing yet; the file is made by the first connection. */
    public SqliteDatabase(final Path file)
    {
        this.file = file;
        writeBack = new LogWriteBack(file);
    }

    /** Another file of the same directory. */
    public final SqliteDatabase beside(final String name)
    {
        return new SqliteDatabase(file.resolveSibling(name));
    }

    @Override
    public final Connection connect() throws SQLException
    {
        final SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.WAL);
        // After a loss of power the last commits may be missing: they are taken from the stream again.
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL);
        config.setBusyTimeout(BUSY_TIMEOUT_MS);
        config.setCacheSize(-CACHE_KIB);
        // The driver would ask for the new key after each insert.
        config.setGetGeneratedKeys(false);
        // The log grows while a backup or a report reads, and SQLite would keep its file at that size.
        config.setJournalSizeLimit(IDLE_LOG_BYTES_MAX);
        final Connection connection = open(config);
        connection.setAutoCommit(false);
        return connection;
    }

    /** SQLite does not wait for another writer when it switches a new file to WAL mode. */
    private Connection open(final SQLiteConfig config) throws SQLException
    {
        final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BUSY_TIMEOUT_MS);
        while (true)
        {
            try
            {
                return config.createConnection("jdbc:sqlite:" + file);
            }
            catch (final SQLException e)
            {
                if (SQLiteErrorCode.SQLITE_BUSY.code != e.getErrorCode() || System.nanoTime() - untilNs > 0)
                {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    @Override
    public final Connection connectToInspect() throws SQLException
    {
        final SQLiteConfig config = new SQLiteConfig();
        // A connection that may write merges a killed process's log into the file when it closes. A read-only one
        // leaves a new log behind where there was none.
        config.setReadOnly(Files.exists(Path.of(file + "-wal")));
        config.resetOpenMode(SQLiteOpenMode.CREATE);
        config.setBusyTimeout(0);
        // Given a plain path, the driver makes and deletes a missing file.
        return config.createConnection("jdbc:sqlite:" + file.toUri());
    }

    @Override
    public final boolean hasTable(final Connection connection, final String table) throws SQLException
    {
        return !Sql.numbers(connection, "SELECT 1 FROM sqlite_schema WHERE name = '" + table + "'").isEmpty();
    }

    @Override
    public final void changeTables(final Connection connection, final Migration.Change change) throws SQLException
    {
        // The driver's own transaction would take the lock only at its first write, and then not wait for it.
        Sql.execute(connection, "ROLLBACK", "BEGIN IMMEDIATE");
        change.apply(connection);
        connection.commit();
    }

    @Override
    public final void lockOutOlderWriters(final Connection connection, final Schema schema, final int version)
    {
        // No other build runs on this file.
    }

    @Override
    public final boolean isShared()
    {
        return false;
    }

    @Override
    public final boolean claim(final Connection connection, final String table) throws SQLException
    {
        // A checkpoint writes the log's pages all at once, and a node's sync of an order may wait behind that.
        Sql.execute(connection, "PRAGMA wal_autocheckpoint = " + LOG_PAGES);
        connection.commit();
        return true;
    }

    @Override
    public final void onCommitted()
    {
        writeBack.onCommitted();
    }

    @Override
    public final String keyType()
    {
        // Any other one would have an index beside the table.
        return "INTEGER";
    }

    @Override
    public final void clear(final Connection connection, final String... tables) throws SQLException
    {
        for (final String table : tables)
        {
            Sql.update(connection, "DELETE FROM " + table);
        }
    }

    @Override
    public final long usedBytes(final Connection connection, final String table, final int rowBytes)
        throws SQLException
    {
        return Sql.numbers(connection, USED_BYTES).get(0);
    }

    @Override
    public final String toString()
    {
        return file.toString();
    }
}
