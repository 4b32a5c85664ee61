package io.gavel.database;

import io.gavel.names.JvmNames;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;

/**
 * A PostgreSQL database that several processes share. The one that writes holds an advisory lock, which the server
 * releases with the connection: whoever has lost it cannot commit either. A lease is a connection that ends after three
 * seconds of silence, so that a process that stands still loses the lock too.
 */
public class PostgresDatabase implements Database
{
    private static final long TABLES_LOCK = 0x676176656CL;
    // Held, shared, by each session with a lease. A released build has none: it is silent while the venue is.
    private static final int LEASE_LOCK_CLASS = 0x6C656173;
    private static final int LEASE_MS = 3_000;
    private static final int STEP_TIMEOUT_MS = 3_600_000;
    // Other gateways queue behind a step that waits for a table. It gives way before the server looks for a deadlock.
    private static final int STEP_LOCK_TIMEOUT_MS = 500;
    private static final String CHECKS_VERSION = "gavel.checks_format_version";

    private final String url;

    /**
     * Opens nothing yet.
     *
     * @param url of JDBC, without a password. What it says of a connection's settings wins.
     */
    public PostgresDatabase(final String url)
    {
        this.url = url;
        JvmNames.expect(url);
    }

    @Override
    public Connection connect() throws SQLException
    {
        final Connection connection = PostgresConnections.open(url,
            // Rows come as they are read, like from a file.
            Map.of("ApplicationName", "gavel-gateway", "connectTimeout", "5", "socketTimeout", "30",
                "reWriteBatchedInserts", "true", "defaultRowFetchSize", "1000"),
            // The server ends what nobody waits for any more, and the session of a machine that is gone.
            Map.of("statement_timeout", "25s", "tcp_keepalives_idle", "10", "tcp_keepalives_interval", "5",
                "tcp_keepalives_count", "3", "client_min_messages", "warning", CHECKS_VERSION, "on"));
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        connection.setAutoCommit(false);
        return connection;
    }

    @Override
    public final Connection connectWithLease() throws SQLException
    {
        final Connection connection = connect();
        try
        {
            // Servers before version 14 have only the second setting.
            execute(connection, """
                SELECT pg_advisory_lock_shared(%s, 0), set_config(name, '%s', false) FROM pg_settings
                WHERE name IN ('idle_session_timeout', 'idle_in_transaction_session_timeout')
                """.formatted(LEASE_LOCK_CLASS, LEASE_MS));
            connection.commit();
            return connection;
        }
        catch (final SQLException e)
        {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    @Override
    public final void renewLease(final Connection connection) throws SQLException
    {
        // An empty query. Any other one would begin a transaction, which a quiet venue would leave open.
        if (!connection.isValid(0))
        {
            throw new SQLException("the writer's connection has ended, and its lease with it");
        }
    }

    @Override
    public final void extendLease(final Connection connection) throws SQLException
    {
        execute(connection, "SET LOCAL idle_in_transaction_session_timeout = '60s'");
    }

    /**
     * The server's timeouts miss a client that stops halfway through a batch of statements, or through reading rows.
     * A session that works, or waits for a lock, does not wait for its client. Only sessions of this role are seen.
     */
    @Override
    public final void endExpiredLeases(final Connection connection) throws SQLException
    {
        execute(connection, """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND state IN ('active', 'idle') AND wait_event_type = 'Client'
                AND state_change < now() - INTERVAL '%s ms'
                AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = %s)
            """.formatted(LEASE_MS, LEASE_LOCK_CLASS));
        connection.rollback();
    }

    @Override
    public final Connection connectToInspect() throws SQLException
    {
        return connect();
    }

    @Override
    public final boolean hasTable(final Connection connection, final String table) throws SQLException
    {
        return !Sql.numbers(connection,
            "SELECT 1 FROM pg_tables WHERE schemaname = current_schema() AND tablename = '" + table + "'").isEmpty();
    }

    @Override
    public final void changeTables(final Connection connection, final Migration.Change change) throws SQLException
    {
        connection.rollback();
        // With a snapshot from before the lock, it would miss what the last holder committed.
        execute(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED",
            "SELECT pg_advisory_xact_lock(" + TABLES_LOCK + ")", "SET LOCAL idle_in_transaction_session_timeout = 0",
            "SET LOCAL lock_timeout = " + STEP_LOCK_TIMEOUT_MS, "SET LOCAL statement_timeout = " + STEP_TIMEOUT_MS);
        final int timeoutMs = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, STEP_TIMEOUT_MS);
        change.apply(connection);
        connection.commit();
        connection.setNetworkTimeout(Runnable::run, timeoutMs);
    }

    /**
     * Ends the writer's session, so that it checks the version before it writes again. Release 113992e2 checks no
     * version: a trigger fails its transactions.
     */
    @Override
    public final void lockOutOlderWriters(final Connection connection, final Schema schema, final int version)
        throws SQLException
    {
        execute(connection, """
            SELECT pg_terminate_backend(pid) FROM pg_locks
            WHERE locktype = 'advisory' AND classid = 0 AND objid = %1$s AND objsubid = 1 AND pid <> pg_backend_pid()
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database());
            SELECT pg_advisory_xact_lock(%1$s);
            CREATE OR REPLACE FUNCTION refuse_older_build() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                RAISE 'found format version %%, and this build knows version 1. Run a newer build', TG_ARGV[0];
            END $$;
            DROP TRIGGER IF EXISTS refuse_older_build ON %2$s;
            CREATE TRIGGER refuse_older_build BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %2$s
                WHEN (current_setting('%3$s', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION refuse_older_build(%4$s)
            """.formatted(writerLock(schema.mainTable()), schema.commitTable(), CHECKS_VERSION, version));
    }

    /** Every schema of a database has a lock of its own. */
    private static String writerLock(final String table)
    {
        return "CAST(CAST('" + table + "' AS regclass) AS bigint)";
    }

    @Override
    public final boolean isShared()
    {
        return true;
    }

    @Override
    public final boolean claim(final Connection connection, final String table) throws SQLException
    {
        final boolean isWriter =
            1 == Sql.numbers(connection, "SELECT CAST(pg_try_advisory_lock(" + writerLock(table) + ") AS int)").get(0);
        // What comes next sees what the last writer committed.
        connection.commit();
        return isWriter;
    }

    /** Executes statements, one after the other. */
    protected static void execute(final Connection connection, final String... statements) throws SQLException
    {
        Sql.execute(connection, statements);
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

    /** A table's files don't tell their free space. The statistics count its rows, and what is not yet in them. */
    @Override
    public final long usedBytes(final Connection connection, final String table, final int rowBytes)
        throws SQLException
    {
        final String parts = """
            FROM pg_class WHERE relkind = 'r' AND oid IN
                (SELECT %1$s UNION ALL SELECT inhrelid FROM pg_inherits WHERE inhparent = %1$s)
            """.formatted("CAST('" + table + "' AS regclass)");
        // A crash of the server sets the counts to zero, and forgets when they were last put right.
        if (!Sql.numbers(connection, "SELECT 1 " + parts +
            "AND COALESCE(pg_stat_get_last_analyze_time(oid), pg_stat_get_last_autoanalyze_time(oid)) IS NULL")
            .isEmpty())
        {
            Sql.execute(connection, "ANALYZE " + table, "SELECT pg_stat_clear_snapshot()");
        }
        return rowBytes * Sql.numbers(connection, """
            SELECT SUM(pg_stat_get_live_tuples(oid) + pg_stat_get_xact_tuples_inserted(oid) -
                pg_stat_get_xact_tuples_deleted(oid))
            """ + parts).get(0);
    }

    @Override
    public final String toString()
    {
        // Without what follows the address: it may say more than a log should.
        return url.replaceFirst("\\?.*", "");
    }
}
