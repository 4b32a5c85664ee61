package io.gavel.trading.records;

import io.gavel.client.OutOfReachException;
import io.gavel.database.Database;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;
import io.gavel.trading.groups.NotServedException;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Every order and execution of each account, open or closed, as the venue reported them. They are in an SQLite file,
 * or in a PostgreSQL database that several gateways share. Each event is in them once, whatever dies on the way.
 */
public final class Records extends Projection<RecordsReader>
{
    /** The file's name in the data directory. */
    public static final String FILE_NAME = "records.db";

    /** Longer than an election, and than the time between two commits. */
    static final long STALL_NS = TimeUnit.SECONDS.toNanos(3);

    private static final String REPORTS_FILE_NAME = "drop-copy.db";
    // A file's commit costs by the page, so large ones are cheap. Other gateways read only what is committed.
    private static final long FILE_COMMIT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SHARED_COMMIT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int QUESTIONS_OF_ONE_MAX = 256;

    private final Database database;
    private final Schema schema;
    private final Retention retention;
    private final Coverage coverage;
    private final Catalog catalog;
    private final boolean keepsReportsOnly;
    private final GivenIds givenIds;
    private final BiFunction<Checkpoint, EventListener, Stream> streams;
    // The questions of each participant who has one under way, which is the first. Guarded by itself.
    private final Map<Integer, Queue<CompletableFuture<Void>>> turns = new HashMap<>();
    private volatile Supplier<List<Integer>> missingShards = List::of;
    private volatile Adviser adviser = (id, epoch, wantedSeq, waitNs) -> CompletableFuture.completedFuture(wantedSeq);

    /** Knows of rows before the records do. */
    interface Adviser
    {
        /** The event that must be committed for a participant to read all his own up to a wanted one. */
        CompletableFuture<Long> neededSeq(int participantId, int epoch, long wantedSeq, long maxWaitNs);
    }

    private Records(final Database database, final Retention retention, final Coverage coverage, final Catalog catalog,
        final boolean keepsReportsOnly, final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        super("records", database, Tables.REACHED,
            database.isShared() ? SHARED_COMMIT_INTERVAL_NS : FILE_COMMIT_INTERVAL_NS, streams);
        this.database = database;
        schema = Tables.schema(database);
        givenIds = new GivenIds(database instanceof SqliteDatabase file ? file.beside(GivenIds.FILE_NAME) : database);
        this.retention = retention;
        this.coverage = coverage;
        this.catalog = catalog;
        this.keepsReportsOnly = keepsReportsOnly;
        this.streams = streams;
        start();
    }

    /** Refuses the file of a directory where its format version is unknown. Writes nothing. */
    public static void inspect(final Path directory)
    {
        Tables.schema(new SqliteDatabase(directory.resolve(FILE_NAME))).inspect();
        GivenIds.schema(new SqliteDatabase(directory.resolve(GivenIds.FILE_NAME))).inspect();
    }

    /** The same for a PostgreSQL database, as far as it answers. */
    public static void inspect(final String url)
    {
        Tables.schema(new PostgresDatabase(url)).inspect();
        GivenIds.schema(new PostgresDatabase(url)).inspect();
    }

    /**
     * Opens the file of a directory, or begins one, and follows the venue.
     *
     * @param retentionDays that an order is kept for after its end; 0 for ever.
     * @param instruments   by their ids; null only where the venue has none such. It may wait, or fail.
     * @param assets        likewise.
     * @param streams       begins behind a place in the events.
     * @throws IOException where the file cannot be used.
     */
    public static Records launch(final Path directory, final int retentionDays,
        final IntFunction<Listing> instruments, final IntFunction<Asset> assets,
        final BiFunction<Checkpoint, EventListener, Stream> streams) throws IOException
    {
        return launch(directory, Retention.ofDays(retentionDays), instruments, assets, streams);
    }

    /** The same with limits of age and size. */
    public static Records launch(final Path directory, final Retention retention,
        final IntFunction<Listing> instruments, final IntFunction<Asset> assets,
        final BiFunction<Checkpoint, EventListener, Stream> streams) throws IOException
    {
        return launch(directory, retention, Coverage.ALL, instruments, assets, streams);
    }

    /** The same for some participants. An {@link UnknownFormatException} refuses a file that has others. */
    public static Records launch(final Path directory, final Retention retention, final Coverage coverage,
        final IntFunction<Listing> instruments, final IntFunction<Asset> assets,
        final BiFunction<Checkpoint, EventListener, Stream> streams) throws IOException
    {
        final Catalog catalog = new Catalog(instruments, assets);
        return new Records(open(directory.resolve(FILE_NAME), coverage), retention, coverage, catalog, false, streams);
    }

    /**
     * The same for records that have every ExecutionReport and nothing else, to be read by {@link Updates}. They have a
     * file of their own, so that no reader of orders meets a row that is of no order.
     */
    public static Records launchReports(final Path directory, final Retention retention,
        final IntFunction<Listing> instruments, final BiFunction<Checkpoint, EventListener, Stream> streams)
        throws IOException
    {
        return launchReports(directory, retention, Coverage.ALL, instruments, streams);
    }

    /** The same for some participants. */
    public static Records launchReports(final Path directory, final Retention retention, final Coverage coverage,
        final IntFunction<Listing> instruments, final BiFunction<Checkpoint, EventListener, Stream> streams)
        throws IOException
    {
        final Database database = open(directory.resolve(REPORTS_FILE_NAME), coverage);
        return new Records(database, retention, coverage, new Catalog(instruments, assetId -> null), true, streams);
    }

    private static Database open(final Path file, final Coverage coverage) throws IOException
    {
        final Database database = new SqliteDatabase(file);
        Tables.schema(database).inspect();
        try (Connection connection = database.connect())
        {
            Tables.schema(database).migrate(connection);
            coverage.check(database, Sql.caching(connection));
        }
        catch (final SQLException e)
        {
            throw new IOException(database + " cannot be opened as records (" + e.getMessage() +
                "): move it away, and it is written anew from the venue's events", e);
        }
        return database;
    }

    /**
     * Follows the venue, and writes to a PostgreSQL database as soon as that answers and no other gateway does.
     *
     * @param url of JDBC, without a password.
     */
    public static Records launch(final String url, final Retention retention, final IntFunction<Listing> instruments,
        final IntFunction<Asset> assets, final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        return launch(url, retention, Coverage.ALL, instruments, assets, streams);
    }

    /** The same for some participants. Where the database has others, it ends with a {@link #refusal()}. */
    public static Records launch(final String url, final Retention retention, final Coverage coverage,
        final IntFunction<Listing> instruments, final IntFunction<Asset> assets,
        final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        return launch(new PostgresDatabase(url), retention, coverage, new Catalog(instruments, assets), streams);
    }

    static Records launch(final Database database, final Retention retention, final IntFunction<Listing> instruments,
        final IntFunction<Asset> assets, final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        return launch(database, retention, Coverage.ALL, new Catalog(instruments, assets), streams);
    }

    static Records launch(final Database database, final Retention retention, final Coverage coverage,
        final Catalog catalog, final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        Tables.schema(database).tryMigrate();
        return new Records(database, retention, coverage, catalog, false, streams);
    }

    /** The store beside them. Whoever uses it closes it. */
    public GivenIds givenIds()
    {
        return givenIds;
    }

    /** Whose orders they have. */
    public Coverage coverage()
    {
        return coverage;
    }

    /** Says who knows the further shards that are out of reach. Any thread may ask it. */
    public void missingShards(final Supplier<List<Integer>> ids)
    {
        missingShards = ids;
    }

    /**
     * Any thread: present while the records stand still, because their next event is on a shard that is out of reach.
     * No question waits for an event then.
     */
    public Optional<OutOfReachException> stall()
    {
        return standstillNs() < STALL_NS ? Optional.empty() :
            missingShards.get().stream().filter(this::needsEventsOf).findFirst()
            .map(id -> OutOfReachException.ofUnreadEvents(id, () -> !missingShards.get().contains(id)));
    }

    /**
     * Any thread: reads what an event has changed. Behind the answer to a command, its eventSeq is the one to wait for.
     *
     * @param wantedSeq the event; 0 to read what there is.
     * @param maxWaitNs to wait for it.
     * @return completed on a thread of its own; exceptionally with a {@link RecordsBehindException} where the time is
     *     up, and else as {@link #ask} is.
     */
    public <T> CompletableFuture<T> askBehind(
        final long wantedSeq, final long maxWaitNs, final Function<RecordsReader, T> question)
    {
        return ask(wantedSeq, stall().isPresent() ? 0 : maxWaitNs, reader ->
        {
            final RecordsReader.Extent extent = reader.extent();
            if (extent.reachedSeq() < wantedSeq || extent.epoch() < expectedEpoch())
            {
                throw stall().map(RecordsBehindException::new)
                    .orElseGet(() -> new RecordsBehindException(wantedSeq, extent.reachedSeq()));
            }
            return question.apply(reader);
        });
    }

    /**
     * The same for a question about one participant's rows and positions. It waits for no commit of others' rows.
     */
    public <T> CompletableFuture<T> askOwn(
        final int participantId, final long wantedSeq, final long maxWaitNs, final Function<RecordsReader, T> question)
    {
        if (!coverage.participants().has(participantId))
        {
            return CompletableFuture.failedFuture(new NotServedException(participantId));
        }
        final long untilNs = System.nanoTime() + maxWaitNs;
        final int epoch = Math.max(epoch(), expectedEpoch());
        return wantedSeq <= eventSeq() ? askBehind(wantedSeq, maxWaitNs, question) :
            adviser.neededSeq(participantId, epoch, wantedSeq, maxWaitNs)
            .thenCompose(neededSeq -> askBehind(neededSeq, untilNs - System.nanoTime(), question));
    }

    /**
     * The same in turn: a participant's questions are answered one after the other, so that he takes only one of the
     * reading threads, whatever he asks. Where 256 of them wait, the next fails with a RejectedExecutionException.
     */
    public <T> CompletableFuture<T> askBehind(
        final int participantId, final long wantedSeq, final long maxWaitNs, final Function<RecordsReader, T> question)
    {
        final long untilNs = System.nanoTime() + maxWaitNs;
        return takeTurn(participantId).thenCompose(turn ->
            askOwn(participantId, wantedSeq, untilNs - System.nanoTime(), question)
            .whenComplete((answer, failure) -> endTurn(participantId)));
    }

    private CompletableFuture<Void> takeTurn(final int participantId)
    {
        synchronized (turns)
        {
            final Queue<CompletableFuture<Void>> own = turns.computeIfAbsent(participantId, id -> new ArrayDeque<>());
            if (own.size() >= QUESTIONS_OF_ONE_MAX)
            {
                return CompletableFuture.failedFuture(new RejectedExecutionException(
                    own.size() + " of your questions to the records are waiting: ask again when they are answered"));
            }
            final CompletableFuture<Void> turn =
                own.isEmpty() ? CompletableFuture.completedFuture(null) : new CompletableFuture<>();
            own.add(turn);
            return turn;
        }
    }

    private void endTurn(final int participantId)
    {
        final CompletableFuture<Void> next;
        synchronized (turns)
        {
            final Queue<CompletableFuture<Void>> own = turns.get(participantId);
            own.remove();
            next = own.peek();
            if (null == next)
            {
                turns.remove(participantId);
                return;
            }
        }
        next.complete(null);
    }

    @Override
    protected boolean claim(final Connection connection) throws SQLException
    {
        final boolean isWriter = schema.claim(connection);
        coverage.check(database, Sql.caching(connection));
        return isWriter;
    }

    @Override
    protected void checkFormat(final Connection connection) throws SQLException
    {
        schema.check(connection);
        coverage.check(database, Sql.caching(connection));
    }

    @Override
    protected ProjectionWriter writer(final Connection connection) throws SQLException
    {
        return new RecordsWriter(database, connection, catalog, retention, coverage, keepsReportsOnly);
    }

    @Override
    protected RecordsReader reader(final Connection connection)
    {
        return new RecordsReader(connection, catalog);
    }

    void advisedBy(final Adviser newAdviser)
    {
        adviser = newAdviser;
    }

    Catalog catalog()
    {
        return catalog;
    }

    boolean keepsReportsOnly()
    {
        return keepsReportsOnly;
    }

    BiFunction<Checkpoint, EventListener, Stream> streams()
    {
        return streams;
    }
}
