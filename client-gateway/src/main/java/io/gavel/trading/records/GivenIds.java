package io.gavel.trading.records;

import io.gavel.cache.RecentMap;
import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.process.Threads;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The ids that clients have given and the venue has no room for. No event has them, so they are a store of their own,
 * which outlives records that are written anew. It is opened at its first use. For any thread, and no call blocks.
 */
public final class GivenIds implements AutoCloseable
{
    public static final String FILE_NAME = "given-ids.db";

    private static final System.Logger LOGGER = System.getLogger(GivenIds.class.getName());
    private static final int WAITING_MAX = 16_384;
    private static final long COMMIT_WAIT_MS = 50;
    private static final int HOLDERS_MAX = 16;
    private static final int ADDED_PER_TRIM = 32;
    private static final long CHECK_INTERVAL_MS = TimeUnit.DAYS.toMillis(1);
    private static final String SELECT =
        "SELECT participant_id, cl_ord_id, order_id, first_id, second_id FROM given_ids";
    private static final String BY_NAME = " WHERE participant_id = ? AND cl_ord_id = ?";
    private static final String BY_KEY = BY_NAME + " AND order_id = ?";
    private static final List<Migration> STEPS = List.of(Migration.additive(
        "CREATE TABLE given_ids (participant_id INTEGER, cl_ord_id TEXT, order_id BIGINT, first_id TEXT NOT NULL, " +
            "second_id TEXT, added_ms BIGINT NOT NULL, checked_ms BIGINT NOT NULL, " +
            "PRIMARY KEY (participant_id, cl_ord_id, order_id))",
        "CREATE INDEX given_ids_first ON given_ids (participant_id, first_id)",
        "CREATE INDEX given_ids_second ON given_ids (participant_id, second_id)",
        "CREATE INDEX given_ids_checked ON given_ids (checked_ms)"));

    private final Schema schema;
    private final AtomicInteger added = new AtomicInteger();
    // The newest entries that can't change, so that their orders' answers need no database.
    private final Map<Key, Entry> recent = RecentMap.of(WAITING_MAX);
    // How many of their commits have taken too long, and are still under way.
    private final AtomicInteger lateCommits = new AtomicInteger();
    private final ExecutorService thread = new ThreadPoolExecutor(
        1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), Threads.daemons("given-ids"));
    private volatile Connection connection;
    private Sql statements;

    /** An order by the ids that the venue has. The orderId 0 stands for any order that has no entry of its own. */
    public record Key(int participantId, String clOrdId, long orderId)
    {
        public Optional<OrderRecord> orderIn(final RecordsReader records)
        {
            return 0 == orderId ? records.order(participantId, clOrdId) : records.order(participantId, orderId);
        }
    }

    /** A long id and null, or the ids of a limit and of its stop. */
    public record Entry(Key key, String first, String second)
    {
    }

    GivenIds(final Database database)
    {
        schema = schema(database);
    }

    static Schema schema(final Database database)
    {
        return new Schema(database, "given ids", "given_ids", "given_ids", STEPS);
    }

    /** Commits an entry. One with an orderId never changes, and takes the place of that without. */
    public CompletableFuture<Void> add(final Entry entry, final long nowMs)
    {
        final Key key = entry.key;
        return write(sql ->
        {
            delete(sql, new Key(key.participantId, key.clOrdId, 0));
            sql.update("INSERT INTO given_ids VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                key.participantId, key.clOrdId, key.orderId, entry.first, entry.second, nowMs, nowMs);
        });
    }

    /**
     * Adds an entry that follows from its key, as a long id does from its alias. While the disk hangs, it does not wait
     * for the commit: this gateway knows the entry meanwhile, and a crash loses it.
     */
    public CompletableFuture<Void> addAlias(final Entry entry, final long nowMs)
    {
        recent.put(entry.key, entry);
        final CompletableFuture<Void> committed = add(entry, nowMs);
        if (lateCommits.get() > 0 && !committed.isDone())
        {
            // The commit logs its own failure.
            return completedFuture(null);
        }
        return committed.copy().completeOnTimeout(null, COMMIT_WAIT_MS, TimeUnit.MILLISECONDS).thenRun(() ->
        {
            if (!committed.isDone())
            {
                lateCommits.incrementAndGet();
                committed.whenComplete((done, failure) -> lateCommits.decrementAndGet());
            }
        });
    }

    public CompletableFuture<Void> remove(final Key key)
    {
        return write(sql -> delete(sql, key));
    }

    /** The entries of those keys that have one. Without keys, or with recent aliases, it is complete at once. */
    public CompletableFuture<Map<Key, Entry>> of(final List<Key> keys)
    {
        final Map<Key, Entry> found = new HashMap<>();
        keys.forEach(key -> found.compute(key, (same, before) -> recent.get(key)));
        final List<Key> others = keys.stream().filter(key -> !found.containsKey(key)).toList();
        return others.isEmpty() ? completedFuture(found) : run(sql ->
        {
            for (final Key key : others)
            {
                sql.first(GivenIds::entry, SELECT + BY_NAME + " AND order_id IN (0, ?) ORDER BY order_id DESC",
                    key.participantId, key.clOrdId, key.orderId).ifPresent(entry -> found.put(key, entry));
            }
            return found;
        });
    }

    /** The newest entries of which a limit or a stop has this id. */
    public CompletableFuture<List<Entry>> withLeg(final int participantId, final String id)
    {
        return run(sql -> sql.list(GivenIds::entry, SELECT +
            " WHERE participant_id = ? AND first_id = ? AND second_id IS NOT NULL" +
            " OR participant_id = ? AND second_id = ? ORDER BY added_ms DESC LIMIT " + HOLDERS_MAX,
            participantId, id, participantId, id));
    }

    /**
     * Goes with each {@link #add}. Now and then it checks twice as many old entries as came, and deletes those whose
     * orders are gone. A failure is logged, and they are checked again the next time.
     */
    public CompletableFuture<Void> trim(final long nowMs, final Function<List<Key>, CompletableFuture<List<Key>>> gone)
    {
        if (0 != added.getAndIncrement() % ADDED_PER_TRIM)
        {
            return completedFuture(null);
        }
        final long dueMs = nowMs - CHECK_INTERVAL_MS;
        return run(sql -> sql.list(row -> entry(row).key,
            SELECT + " WHERE checked_ms < ? ORDER BY checked_ms LIMIT " + 2 * ADDED_PER_TRIM, dueMs))
            .thenCompose(due -> gone.apply(due).thenCompose(ended -> write(sql ->
            {
                ended.forEach(recent::remove);
                // An entry that was added anew in the meantime stays.
                sql.updateEach("DELETE FROM given_ids" + BY_KEY + " AND checked_ms < ?", ended,
                    key -> new Object[] {key.participantId, key.clOrdId, key.orderId, dueMs});
                sql.updateEach("UPDATE given_ids SET checked_ms = ?" + BY_KEY, due,
                    key -> new Object[] {nowMs, key.participantId, key.clOrdId, key.orderId});
            })))
            .exceptionally(failure ->
            {
                LOGGER.log(System.Logger.Level.WARNING, "old client ids are deleted later: " + failure.getMessage());
                return null;
            });
    }

    private static void delete(final Sql sql, final Key key)
    {
        sql.update("DELETE FROM given_ids" + BY_KEY, key.participantId, key.clOrdId, key.orderId);
    }

    private static Entry entry(final ResultSet row) throws SQLException
    {
        return new Entry(new Key(row.getInt(1), row.getString(2), row.getLong(3)), row.getString(4), row.getString(5));
    }

    private CompletableFuture<Void> write(final Consumer<Sql> change)
    {
        return run(sql ->
        {
            change.accept(sql);
            return null;
        });
    }

    /** Tries twice: a kept connection may have died with its server, or another gateway may write the same entry. */
    private <T> CompletableFuture<T> run(final Function<Sql, T> work)
    {
        return completedFuture(work).thenApplyAsync(this::commit, thread)
            .exceptionallyAsync(firstFailure -> commit(work), thread);
    }

    private <T> T commit(final Function<Sql, T> work)
    {
        try
        {
            if (null == statements)
            {
                connection = schema.database().connect();
                schema.migrate(connection);
                // No event could bring back an id that a power cut took.
                connection.setAutoCommit(true);
                Sql.execute(connection,
                    schema.database().isShared() ? "SET synchronous_commit = on" : "PRAGMA synchronous = FULL");
                connection.setAutoCommit(false);
                statements = Sql.caching(connection);
            }
            final T result = work.apply(statements);
            connection.commit();
            return result;
        }
        catch (final SQLException | RuntimeException e)
        {
            LOGGER.log(System.Logger.Level.WARNING, "client ids in " + schema.database() + ": " + e.getMessage());
            CloseHelper.quietClose(connection);
            statements = null;
            throw new CompletionException(e);
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
        CloseHelper.quietClose(connection);
    }
}
