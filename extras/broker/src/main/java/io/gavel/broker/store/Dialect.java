package io.gavel.broker.store;

import io.gavel.database.PostgresConnections;
import io.gavel.names.JvmNames;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.function.UnaryOperator;

import static java.lang.System.Logger.Level.WARNING;

/** What differs between SQLite and PostgreSQL. */
final class Dialect implements AutoCloseable
{
    private static final System.Logger LOG = System.getLogger(Dialect.class.getName());
    private static final String SQLITE = "jdbc:sqlite:";
    private static final int SQLITE_ERROR = 1;
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_CONSTRAINT = 19;
    // Each order changes pages all over the file. So pages are small, and a long log gathers their changes.
    private static final String SQLITE_WRITER =
        "PRAGMA page_size = 2048; PRAGMA journal_mode = WAL; PRAGMA wal_autocheckpoint = 150000; " +
        "PRAGMA cache_size = -131072";
    // Whatever the server's defaults are, a writer must see all that was committed while it waited for its turn, and
    // a commit must be on disk. A setting that also waits for replicas is kept.
    private static final String POSTGRESQL_WRITER = """
        SET idle_session_timeout = '10s';
        SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED;
        SELECT set_config('synchronous_commit',
            CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, false)""";
    // PostgreSQL's advisory locks, one pair for each schema.
    private static final String WRITE_LOCK = "hashtext('gavel broker writer'), hashtext(current_schema())";
    private static final String LEADER_LOCK = "hashtext('gavel broker leader'), hashtext(current_schema())";

    private final String url;
    private final UnaryOperator<Connection> wrapper;
    private final boolean isSqlite;
    private Connection fileLock;

    Dialect(final String url, final UnaryOperator<Connection> wrapper)
    {
        this.url = url;
        JvmNames.expect(url);
        this.wrapper = wrapper;
        isSqlite = url.startsWith(SQLITE);
    }

    /** Whether the statement was wrong, as against the database being away, full or slow. */
    static boolean isFaultOfStatement(final SQLException e)
    {
        return e.getSQLState() == null ? e.getErrorCode() == SQLITE_ERROR || e.getErrorCode() == SQLITE_CONSTRAINT :
            e.getSQLState().matches("(22|23|42)...");
    }

    static void close(final Tables tables)
    {
        if (tables != null)
        {
            close(tables.connection());
        }
    }

    boolean isSqlite()
    {
        return isSqlite;
    }

    Tables connect() throws SQLException
    {
        if (isSqlite)
        {
            final Properties properties = new Properties();
            properties.putAll(Map.of("synchronous", "FULL", "busy_timeout", "10000", "cache_size", "-32768",
                "jdbc.get_generated_keys", "false"));
            return new Tables(wrapper.apply(DriverManager.getConnection(url, properties)));
        }
        return new Tables(wrapper.apply(PostgresConnections.open(url,
            // An error's detail would bring rows into the log.
            Map.of("ApplicationName", "gavel-broker", "reWriteBatchedInserts", "true", "socketTimeout", "60",
                "logServerErrorDetail", "false"),
            // The server ends the session of an instance that hangs, which frees its locks. Every query has an index.
            Map.of("idle_in_transaction_session_timeout", "10s", "enable_seqscan", "off", "jit", "off"))));
    }

    Tables connectWriter() throws SQLException
    {
        if (isSqlite && fileLock == null)
        {
            lockFile();
        }
        final Tables tables = connect();
        try (Statement statement = tables.connection().createStatement())
        {
            if (isSqlite)
            {
                statement.executeUpdate(SQLITE_WRITER);
            }
            else
            {
                statement.execute(POSTGRESQL_WRITER);
            }
            tables.connection().setAutoCommit(false);
            return tables;
        }
        catch (final SQLException e)
        {
            close(tables);
            throw e;
        }
    }

    /** Waits for the turn to write. */
    void begin(final Tables tables)
    {
        if (!isSqlite)
        {
            tables.select(String.class, "SELECT pg_advisory_xact_lock(" + WRITE_LOCK + ")", List.of());
        }
    }

    boolean tryToLead(final Tables tables)
    {
        return isSqlite ||
            tables.select(Long.class, "SELECT pg_try_advisory_lock(" + LEADER_LOCK + ")::int", List.of()).get(0) == 1;
    }

    void createTablesIfNone(final Tables tables) throws SQLException
    {
        final List<String> names = tables.list(String.class, isSqlite ? "SELECT name FROM sqlite_master" :
            "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()");
        if (names.contains("broker"))
        {
            return;
        }
        if (!names.isEmpty())
        {
            throw new IllegalStateException("it has the tables of something else, such as " + names.get(0));
        }
        run(tables, "schema.sql");
        tables.update("INSERT INTO broker VALUES (1, ?, 0, '')", UUID.randomUUID().toString().substring(0, 8));
    }

    /** Runs the statements of a resource. */
    void run(final Tables tables, final String script) throws SQLException
    {
        try (InputStream in = Dialect.class.getResourceAsStream(script);
            Statement statement = tables.connection().createStatement())
        {
            statement.executeUpdate(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                .replace(" ID ", isSqlite ? " INTEGER " : " BIGINT ")
                .replace(" CLUSTERED", isSqlite ? " WITHOUT ROWID" : ""));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close()
    {
        if (fileLock != null)
        {
            close(fileLock);
        }
    }

    // An open transaction on an empty database beside the real one: SQLite's locks hold between threads and processes.
    private void lockFile() throws SQLException
    {
        final String file = url.substring(SQLITE.length());
        if (file.isEmpty() || file.contains(":memory:") || file.contains("?"))
        {
            throw new IllegalStateException("expected a file's name after " + SQLITE);
        }
        createPrivately(Path.of(file));
        try
        {
            fileLock = DriverManager.getConnection(url + ".lock?busy_timeout=0&journal_mode=OFF");
            try (Statement statement = fileLock.createStatement())
            {
                statement.execute("BEGIN EXCLUSIVE");
            }
        }
        catch (final SQLException e)
        {
            throw e.getErrorCode() != SQLITE_BUSY ? e :
                new SQLException("another broker uses " + file + ": several instances need PostgreSQL", e);
        }
    }

    // It will hold the hashes of passwords. SQLite gives the files beside it the same permissions.
    private static void createPrivately(final Path file) throws SQLException
    {
        try
        {
            if (Files.notExists(file) && file.getFileSystem().supportedFileAttributeViews().contains("posix"))
            {
                Files.createFile(
                    file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
        }
        catch (final IOException e)
        {
            throw new SQLException("can't create " + file + ": expected a directory that may be written", e);
        }
    }

    private static void close(final Connection connection)
    {
        try
        {
            connection.close();
        }
        catch (final SQLException e)
        {
            LOG.log(WARNING, "can't close a connection to the database: " + e.getMessage());
        }
    }
}
