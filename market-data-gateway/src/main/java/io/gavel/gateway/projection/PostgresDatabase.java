package io.gavel.gateway.projection;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

/**
 * A PostgreSQL database that several processes share. The one that writes holds an advisory lock, which the server
 * releases with the connection: whoever has lost it cannot commit either.
 */
public class PostgresDatabase implements Database
{
    private static final long TABLES_LOCK = 0x676176656CL;

    private final String url;
    private Connection prepared;

    /**
     * Opens nothing yet.
     *
     * @param url of JDBC, without a password. What it says of a connection's settings wins.
     */
    public PostgresDatabase(final String url)
    {
        this.url = url;
    }

    @Override
    public final Connection connect() throws SQLException
    {
        final Properties settings = new Properties();
        settings.setProperty("ApplicationName", "gavel-gateway");
        settings.setProperty("connectTimeout", "5");
        settings.setProperty("socketTimeout", "30");
        settings.setProperty("reWriteBatchedInserts", "true");
        // Rows come as they are read, like from a file.
        settings.setProperty("defaultRowFetchSize", "1000");
        // The server ends what nobody waits for any more, and the session of a machine that is gone.
        settings.setProperty("options", "-c statement_timeout=25s -c tcp_keepalives_idle=10 " +
            "-c tcp_keepalives_interval=5 -c tcp_keepalives_count=3 -c client_min_messages=warning");
        final Connection connection = DriverManager.getConnection(url, settings);
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        return connection;
    }

    @Override
    public final boolean claim(final Connection connection, final String table, final String... tables)
        throws SQLException
    {
        if (connection != prepared)
        {
            // Two processes that make the same table at the same time would disturb each other.
            execute(connection, "SELECT pg_advisory_lock(" + TABLES_LOCK + ")");
            // A new transaction sees the rows of the one that had the lock before.
            connection.commit();
            execute(connection, tables);
            connection.commit();
            execute(connection, "SELECT pg_advisory_unlock(" + TABLES_LOCK + ")");
            prepared = connection;
        }
        // Every schema of a database has a lock of its own.
        final boolean isWriter = 1 == Sql.numbers(connection, "SELECT CAST(pg_try_advisory_lock(CAST(CAST('" + table +
            "' AS regclass) AS bigint)) AS int)").get(0);
        // What comes next sees what the last writer committed.
        connection.commit();
        return isWriter;
    }

    /** Executes statements, one after the other. */
    protected static void execute(final Connection connection, final String... statements) throws SQLException
    {
        try (Statement statement = connection.createStatement())
        {
            for (final String sql : statements)
            {
                statement.execute(sql);
            }
        }
    }

    @Override
    public final String keyType()
    {
        return "BIGINT";
    }

    @Override
    public final void clear(final Connection connection, final String... tables) throws SQLException
    {
        execute(connection, "TRUNCATE " + String.join(", ", tables));
    }

    @Override
    public final String toString()
    {
        // Without what follows the address: it may say more than a log should.
        return url.replaceFirst("\\?.*", "");
    }
}
