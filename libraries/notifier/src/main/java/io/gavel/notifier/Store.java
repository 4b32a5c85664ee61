package io.gavel.notifier;

import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.http.ApiException;
import io.gavel.process.Threads;
import org.agrona.CloseHelper;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * A store's tables, with a few connections for any thread. It migrates them as soon as the database answers, and
 * tells the log once of each time that it doesn't.
 */
public final class Store implements AutoCloseable
{
    /**
     * Every frequent statement on a large table has an index. A queue is nearly empty when its statistics are taken,
     * so the planner would read its whole table or a bitmap, and with that all rows deleted since the last vacuum.
     */
    public static final String PLANNER_SETTINGS =
        "SET jit = off; SET enable_seqscan = off; SET enable_bitmapscan = off";

    private static final Logger LOGGER = System.getLogger(Store.class.getName());
    private static final String NAME = "gavel-notifier";
    private static final String POSTGRES_SETTINGS = PLANNER_SETTINGS + "; SET application_name = '" + NAME + "'; " +
        "SET idle_in_transaction_session_timeout = '3s'; SET lock_timeout = '8s'";
    private static final int THREADS = 4;
    private static final int REQUESTS_MAX = 4_096;
    private static final int IDLE_MAX = 8;
    private static final long TRUSTED_NS = TimeUnit.SECONDS.toNanos(1);

    private final Schema schema;
    private final Database database;
    private final BlockingDeque<Idle> idle = new LinkedBlockingDeque<>(IDLE_MAX);
    private final ThreadPoolExecutor requests;
    private final AtomicBoolean isUp = new AtomicBoolean(true);

    private record Idle(Connection connection, long sinceNs)
    {
    }

    /** Opens nothing yet. */
    public Store(final Schema schema)
    {
        this.schema = schema;
        database = schema.database();
        requests = new ThreadPoolExecutor(THREADS, THREADS, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(REQUESTS_MAX),
            Threads.daemons(schema.name() + "-requests"));
        requests.allowCoreThreadTimeOut(true);
    }

    /**
     * Runs statements of which each is a transaction of its own.
     *
     * @throws DatabaseException where the database fails. What was asked may then be done or not.
     */
    public <T> T run(final Function<Sql, T> work)
    {
        Connection connection = null;
        try
        {
            connection = take();
            final T result = work.apply(Sql.on(connection));
            if (!isUp.getAndSet(true))
            {
                LOGGER.log(Level.INFO, schema.name() + " in " + database + ": the database works again");
            }
            connection = keep(connection);
            return result;
        }
        catch (final SQLException e)
        {
            throw onFailure(e);
        }
        catch (final DatabaseException e)
        {
            throw onFailure(e.getCause());
        }
        catch (final ApiException e)
        {
            // The work refuses, and nothing is wrong with the connection.
            connection = keep(connection);
            throw e;
        }
        finally
        {
            CloseHelper.quietClose(connection);
        }
    }

    private DatabaseException onFailure(final SQLException cause)
    {
        if (isUp.getAndSet(false) && !requests.isShutdown())
        {
            LOGGER.log(Level.ERROR, schema.name() + " in " + database + ": " + Texts.line(cause.toString(), 500));
        }
        closeIdle();
        return new DatabaseException("cannot use the " + schema.name() + " in " + database, cause);
    }

    /** As {@link #run}, in one transaction. Each statement sees what others have committed before it. */
    public <T> T transact(final Function<Sql, T> work)
    {
        return transact("BEGIN", work);
    }

    /**
     * The same for work that is done again if a crash of PostgreSQL loses it. Its commit does not wait for the disk.
     */
    public <T> T transactUnsynced(final Function<Sql, T> work)
    {
        return transact("BEGIN; SET LOCAL synchronous_commit = off", work);
    }

    private <T> T transact(final String begin, final Function<Sql, T> work)
    {
        return run(sql ->
        {
            sql.execute(sql.isPostgres() ? begin : "BEGIN IMMEDIATE");
            try
            {
                final T result = work.apply(sql);
                sql.execute("COMMIT");
                return result;
            }
            catch (final ApiException e)
            {
                sql.execute("ROLLBACK");
                throw e;
            }
        });
    }

    /**
     * Answers a request on another thread.
     *
     * @param code of the {@link ApiException} with which it fails while the database is away.
     */
    public <T> CompletableFuture<T> ask(final String code, final Supplier<T> request)
    {
        try
        {
            return CompletableFuture.supplyAsync(() ->
            {
                try
                {
                    return request.get();
                }
                catch (final DatabaseException e)
                {
                    throw new ApiException(503, code,
                        "the database does not answer: try again later. A change may have been made all the same");
                }
            }, requests);
        }
        catch (final RejectedExecutionException e)
        {
            return failedFuture(
                new ApiException(503, "OVERLOADED", "too many requests wait for the database: try again later"));
        }
    }

    /**
     * Ends the sessions of processes that stand still halfway through a batch, which no timeout of the server covers.
     */
    static void endStalledSessions(final Sql sql)
    {
        if (sql.isPostgres())
        {
            sql.list(row -> 0, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity " +
                "WHERE datname = current_database() AND application_name = ? AND state = 'active' " +
                "AND wait_event_type = 'Client' AND state_change < now() - INTERVAL '3 s'", NAME);
        }
    }

    /** Whether the last use of the database worked. */
    public boolean isUp()
    {
        return isUp.get();
    }

    private Connection take() throws SQLException
    {
        for (Idle kept = idle.pollFirst(); null != kept; kept = idle.pollFirst())
        {
            if (System.nanoTime() - kept.sinceNs() < TRUSTED_NS || kept.connection().isValid(2))
            {
                return kept.connection();
            }
            CloseHelper.quietClose(kept.connection());
        }

        final Connection connection = database.connect();
        try
        {
            schema.migrate(connection);
            connection.setAutoCommit(true);
            if (database.isShared())
            {
                connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            }
            // A process that stands still must not keep its locks, and a power cut must not lose a commit.
            Sql.execute(connection, database.isShared() ?
                POSTGRES_SETTINGS : "PRAGMA synchronous = FULL");
            return connection;
        }
        catch (final SQLException | RuntimeException e)
        {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    /** Returns the connection where it is not kept. */
    private Connection keep(final Connection connection)
    {
        return !requests.isShutdown() && idle.offerFirst(new Idle(connection, System.nanoTime())) ? null : connection;
    }

    private void closeIdle()
    {
        for (Idle kept = idle.poll(); null != kept; kept = idle.poll())
        {
            CloseHelper.quietClose(kept.connection());
        }
    }

    @Override
    public void close()
    {
        requests.shutdown();
        closeIdle();
    }
}
