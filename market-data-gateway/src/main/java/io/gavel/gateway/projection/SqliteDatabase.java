package io.gavel.gateway.projection;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.sqlite.SQLiteConfig;

/** A file that one process has for itself. */
public class SqliteDatabase implements Database
{
    private static final int BUSY_TIMEOUT_MS = 10_000;
    private static final int CACHE_KIB = 32 * 1024;
    private static final int LOG_PAGES = 16_000;

    private final Path file;

    /** Opens nothing yet; the file is made by the first connection. */
    public SqliteDatabase(final Path file)
    {
        this.file = file;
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
        final Connection connection = config.createConnection("jdbc:sqlite:" + file);
        connection.setAutoCommit(false);
        return connection;
    }

    @Override
    public final boolean claim(final Connection connection, final String table, final String... tables)
        throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            for (final String sql : tables)
            {
                statement.execute(sql);
            }
            // A page that many commits change is copied from the log to the file once for all of them.
            statement.execute("PRAGMA wal_autocheckpoint = " + LOG_PAGES);
        }
        connection.commit();
        return true;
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
    public final String toString()
    {
        return file.toString();
    }
}
