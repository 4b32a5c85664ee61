package io.gavel.broker.store;

import io.gavel.broker.RefusedException;
import io.gavel.database.DatabaseException;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

/**
 * The database. Writers take turns, also those of different instances, so a piece of work sees no concurrent change.
 * One thread runs the work that has queued up in one transaction, and so shares the cost of the commit.
 *
 * <p>One instance leads. On PostgreSQL its lock belongs to the connection that writes, so an instance that has lost the
 * lock can't commit as the leader. An SQLite file has one instance.
 */
public final class Database implements AutoCloseable
{
    private static final System.Logger LOG = System.getLogger(Database.class.getName());
    private static final int QUEUE_MAX = 16_384;
    private static final int GROUP_MAX = 1024;
    private static final int READERS = 4;
    private static final long TICK_MS = 200;
    private static final long PATIENCE_SECONDS = 10;
    private static final long CHECKPOINT_SECONDS = 2;

    private final Dialect dialect;
    private final String instance = UUID.randomUUID().toString();
    private final BlockingQueue<Job<?>> queue = new LinkedBlockingQueue<>(QUEUE_MAX);
    private final Semaphore reading = new Semaphore(READERS);
    private final Queue<Tables> idleReaders = new ArrayBlockingQueue<>(READERS);
    private final Thread thread = new Thread(VitalThreads.loop(this::run), "broker-database");
    private final ScheduledExecutorService checkpoints =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "broker-checkpoint"));
    private final String name;
    private volatile long term;
    private volatile boolean isClosed;
    private volatile String warning;
    private Tables writer;
    private boolean hasLock;
    private long version = -1;
    private long committedVersion;
    private long lastTerm;
    private long lockTriedNs;

    /** The one row of the table broker. Each commit that writes raises the version. */
    private record Head(int format, String name, long version, String leader)
    {
    }

    private static final class Job<T> extends CompletableFuture<T>
    {
        private final Function<Tables, T> work;
        private final long term;
        private T result;
        private RuntimeException failure;

        Job(final Function<Tables, T> work, final long term)
        {
            this.work = work;
            this.term = term;
        }

        void runOn(final Tables tables)
        {
            failure = null;
            result = work.apply(tables);
        }

        boolean answer()
        {
            return failure == null ? complete(result) : completeExceptionally(failure);
        }
    }

    /**
     * Opens a database, and makes its tables where it has none.
     *
     * @param wrapper sees each new connection, so that a test can break it.
     * @throws IllegalStateException where it can't be opened, is in use or has a later format.
     */
    public Database(final String url, final UnaryOperator<Connection> wrapper)
    {
        dialect = new Dialect(url, wrapper);
        try
        {
            writer = dialect.connectWriter();
            dialect.begin(writer);
            dialect.createTablesIfNone(writer);
            final Head head = head();
            name = head.name;
            if (head.format < 2)
            {
                Migration.toFormat2(dialect, writer);
            }
            for (int next = Math.max(3, head.format + 1); next <= format(); next++)
            {
                dialect.run(writer, "format-" + next + ".sql");
            }
            writer.connection().commit();
        }
        catch (final SQLException | RuntimeException e)
        {
            Dialect.close(writer);
            dialect.close();
            throw new IllegalStateException("can't open the broker's database: " + e.getMessage(), e);
        }
        thread.start();
        if (dialect.isSqlite())
        {
            VitalThreads.repeat(checkpoints,
                this::checkpoint, CHECKPOINT_SECONDS, CHECKPOINT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** The version of the tables. A database of an earlier one is migrated, and one of a later one is refused. */
    public static int format()
    {
        return 6;
    }

    /** Eight random characters that tell this database from others. */
    public String name()
    {
        return name;
    }

    /** 0 while another instance leads. It changes whenever another has led in between. */
    public long term()
    {
        return term;
    }

    /**
     * Does work in a transaction. The work may be run again, so it must change nothing but the database. Where it
     * throws, it has no effect.
     *
     * @return completes after the commit, on the writer's thread. After UNAVAILABLE it may or may not be committed.
     */
    public <T> CompletableFuture<T> write(final Function<Tables, T> work)
    {
        return writeAsLeader(0, work);
    }

    /** As {@link #write}, but fails as UNAVAILABLE unless this instance leads in that term. */
    public <T> CompletableFuture<T> writeAsLeader(final long inTerm, final Function<Tables, T> work)
    {
        final Job<T> job = new Job<>(work, inTerm);
        if (!queue.offer(job))
        {
            job.completeExceptionally(unavailable("the broker has too much to do"));
        }
        if (isClosed && queue.remove(job))
        {
            job.completeExceptionally(unavailable("the broker is closing"));
        }
        return job;
    }

    /** Runs queries on the caller's thread. Each sees what is committed by then. */
    public <T> T read(final Function<Tables, T> queries)
    {
        try
        {
            if (isClosed || !reading.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS))
            {
                throw unavailable("the broker is closing, or has too much to read");
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw unavailable("the read was interrupted");
        }
        Tables tables = idleReaders.poll();
        try
        {
            tables = tables == null ? dialect.connect() : tables;
            return queries.apply(tables);
        }
        catch (final SQLException | DatabaseException e)
        {
            warn("can't read the database: " + e.getMessage());
            Dialect.close(tables);
            tables = null;
            closeReaders();
            throw unavailable("the broker can't read its database");
        }
        finally
        {
            if (tables != null && (isClosed || !idleReaders.offer(tables)))
            {
                Dialect.close(tables);
            }
            reading.release();
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        checkpoints.shutdown();
        write(tables -> null);
        Threads.await(() ->
        {
            thread.join();
            checkpoints.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
        });
    }

    // Copies SQLite's log into its file. The writer has only the last seconds left to copy when the log is full.
    private void checkpoint()
    {
        try
        {
            read(tables -> tables.list(Long.class, "PRAGMA wal_checkpoint(PASSIVE)"));
        }
        catch (final RefusedException e)
        {
            LOG.log(DEBUG, "the checkpoint is left to the writer", e);
        }
    }

    private void run()
    {
        final List<Job<?>> group = new ArrayList<>();
        try
        {
            while (!isClosed)
            {
                commitOrFail(group);
                group.clear();
                Optional.ofNullable(queue.poll(TICK_MS, TimeUnit.MILLISECONDS)).ifPresent(group::add);
                queue.drainTo(group, GROUP_MAX);
            }
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
        finally
        {
            isClosed = true;
            term = 0;
            queue.drainTo(group);
            group.forEach(job -> job.completeExceptionally(unavailable("the broker is closing")));
            Dialect.close(writer);
            closeReaders();
            dialect.close();
        }
    }

    private void commitOrFail(final List<Job<?>> group)
    {
        try
        {
            if (writer == null)
            {
                writer = dialect.connectWriter();
                closeReaders();
            }
            while (!commit(group))
            {
                writer.connection().rollback();
                version = -1;
            }
            group.forEach(Job::answer);
        }
        catch (final SQLException | RuntimeException e)
        {
            warn("can't write the database, and will connect again: " + e.getMessage());
            Dialect.close(writer);
            writer = null;
            hasLock = false;
            version = -1;
            group.forEach(job -> job.completeExceptionally(unavailable("the broker can't write its database")));
        }
    }

    /** False where a job failed half way. It has then left the group, and the others must run again. */
    private boolean commit(final List<Job<?>> group) throws SQLException
    {
        dialect.begin(writer);
        final long writesBefore = writer.writes();
        final Head head = head();
        if (head.version != version)
        {
            writer.forget();
        }
        lead(head);
        for (final Job<?> job : group)
        {
            if (!run(job))
            {
                group.remove(job);
                job.answer();
                return false;
            }
        }
        writer.flush();
        version = head.version;
        if (writer.writes() != writesBefore)
        {
            writer.update("UPDATE broker SET version = ?", ++version);
        }
        writer.connection().commit();
        committedVersion = version;
        warning = null;
        return true;
    }

    private boolean run(final Job<?> job) throws SQLException
    {
        final long writesBefore = writer.writes();
        try
        {
            if (job.term != 0 && (job.term != term || !hasLock))
            {
                throw unavailable("this instance no longer leads");
            }
            job.runOn(writer);
            return true;
        }
        catch (final RefusedException e)
        {
            job.failure = e;
            return writer.writes() == writesBefore;
        }
        catch (final RuntimeException e)
        {
            if (e instanceof DatabaseException failure && !Dialect.isFaultOfStatement(failure.getCause()))
            {
                throw failure.getCause();
            }
            job.failure = e;
            return false;
        }
    }

    // An instance that gets its lock back, as after a restart of the database, keeps its term and its sessions.
    private void lead(final Head head)
    {
        if (!hasLock && (lockTriedNs == 0 || System.nanoTime() - lockTriedNs > TimeUnit.MILLISECONDS.toNanos(TICK_MS)))
        {
            lockTriedNs = System.nanoTime();
            hasLock = dialect.tryToLead(writer);
        }
        // A server that has lost commits, as a promoted replica may, must be compared with the venues anew.
        if (!instance.equals(head.leader) || head.version < committedVersion)
        {
            term = hasLock ? ++lastTerm : 0;
            if (hasLock)
            {
                writer.update("UPDATE broker SET leader = ?", instance);
            }
        }
    }

    private Head head()
    {
        final Head head = writer.select(Head.class, "SELECT format, name, version, leader FROM broker", List.of())
            .get(0);
        if (head.format > format())
        {
            throw new IllegalStateException(
                "it has format " + head.format + ", and this release reads " + format() + ": use a later release");
        }
        return head;
    }

    private void warn(final String text)
    {
        if (!text.equals(warning))
        {
            LOG.log(WARNING, text);
        }
        warning = text;
    }

    private void closeReaders()
    {
        Stream.generate(idleReaders::poll).takeWhile(Objects::nonNull).forEach(Dialect::close);
    }

    private static RefusedException unavailable(final String why)
    {
        return new RefusedException(RefusedException.Code.UNAVAILABLE, why + ": repeat the request with its key");
    }
}
