package io.gavel.gateway.projection;

import io.aeron.Aeron;
import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.events.LostEventsException;
import io.gavel.events.RestorePolicy;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedPace;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.monitoring.Meters;
import io.gavel.process.AgentThread;
import io.gavel.process.Threads;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What a database keeps of the venue's events. It follows the event stream by itself, on a thread of its own: nobody
 * waits for the database, and where that is slow, full or away, it is behind for a while and loses nothing. Rows are
 * committed together with the place in the stream that they reach, and it goes on from there after any end. Of
 * processes that share a database one writes; when it ends, or stands still until its lease is over, another goes on.
 *
 * @param <R> reads from it.
 */
public abstract class Projection<R> implements AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(Projection.class.getName());
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LEASE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long AWAITED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);
    // A failure that lasts comes again sooner, also where each new connection works at first.
    private static final long MENDED_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int CLOSE_TIMEOUT_MS = 5_000;
    private static final int READERS = 4;
    private static final int QUESTIONS_MAX = 1_024;

    private final String name;
    private final Database database;
    private final Progress progress;
    private final long commitIntervalNs;
    private final BiFunction<Checkpoint, EventListener, Stream> streams;
    private final Follower follower = new Follower();
    private final AgentThread runner;
    private final Sleeper sleeper = new Sleeper();
    private final Queue<Question<?, R>> questions = new ConcurrentLinkedQueue<>();
    private final Queue<Reading<R>> readings = new ConcurrentLinkedQueue<>();
    private final ExecutorService readers;
    private final Set<String> toldFailures = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<UnknownFormatException> refusal = new CompletableFuture<>();
    private volatile long eventSeq;
    private volatile long position = -1;
    private volatile MergedPlace merged;
    private volatile int epoch;
    private volatile long advancedNs = System.nanoTime();
    private final AtomicInteger venueEpoch = new AtomicInteger();
    private volatile boolean isForgotten;
    private volatile boolean isFailing;
    private volatile boolean isStandingBy;

    /** The venue's events from a place on, delivered by the thread that polls. */
    public interface Stream extends AutoCloseable
    {
        /** Delivers what has come; returns how much it was. */
        int poll();

        /** Behind the last whole batch that was delivered. */
        Checkpoint reached();

        @Override
        void close();

        /** Begins streams from a venue's recordings, one node at a time. */
        static BiFunction<Checkpoint, EventListener, Stream> of(
            final Aeron aeron, final Members members, final ArchiveCredentials credentials)
        {
            return of(aeron, members, credentials, FeedPace.USUAL);
        }

        /** The same at another pace. */
        static BiFunction<Checkpoint, EventListener, Stream> of(
            final Aeron aeron, final Members members, final ArchiveCredentials credentials, final FeedPace pace)
        {
            return (from, listener) -> of(new EventFeed(new EventFeed.Context().credentials(credentials)
                .aeron(aeron).members(members).listener(listener).from(from).skipPurged().stopWhenPurged().nodesMax(1)
                .onRestore(RestorePolicy.STOP).pace(pace)));
        }

        /**
         * The same, where a blank writer that takes a snapshot gets one in place of more than so many bytes. A writer
         * that bridges a purge gets one in place of purged events.
         */
        static BiFunction<Checkpoint, EventListener, Stream> of(
            final Aeron aeron, final Members members, final ArchiveCredentials credentials, final long replayMaxBytes)
        {
            return (from, listener) -> !listener.takesSnapshot() && !listener.bridgesPurge() ?
                of(aeron, members, credentials).apply(from, listener) :
                of(new EventFeed(new EventFeed.Context().credentials(credentials).aeron(aeron).members(members)
                    .beginWithPrivateSnapshot(listener.takesSnapshot() ? replayMaxBytes : Long.MAX_VALUE)
                    .listener(listener).from(from).stopWhenPurged().nodesMax(1)
                    .onRestore(RestorePolicy.STOP)));
        }

        /** What a feed delivers; it is run by the projection from here on, and stops where the listener fails. */
        static Stream of(final EventFeed feed)
        {
            feed.stopOnFailure();
            feed.onStart();
            return new Stream()
            {
                @Override
                public int poll()
                {
                    return feed.doWork();
                }

                @Override
                public Checkpoint reached()
                {
                    return feed.checkpoint();
                }

                @Override
                public void close()
                {
                    feed.onClose();
                }
            };
        }
    }

    /** Something to read once an event is committed, or when the time is up. */
    private record Question<T, R>(
        long eventSeq, CompletableFuture<Void> due, Function<R, T> question, CompletableFuture<T> answer)
    {
    }

    /** A commit that is under way. */
    private record Commit(Checkpoint reached, CompletableFuture<Void> done)
    {
    }

    /** A connection that is kept between questions, with its reader. */
    private record Reading<R>(Connection connection, R reader)
    {
    }

    /**
     * Follows nothing before {@link #start()}.
     *
     * @param name             for people.
     * @param commitIntervalNs at the longest, while events come; shorter where somebody waits for one.
     * @param streams          begins behind a place in the events.
     */
    protected Projection(final String name, final Database database, final Progress progress,
        final long commitIntervalNs, final BiFunction<Checkpoint, EventListener, Stream> streams)
    {
        this.name = name;
        this.database = database;
        this.progress = progress;
        this.commitIntervalNs = commitIntervalNs;
        this.streams = streams;
        readers = new ThreadPoolExecutor(READERS, READERS, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUESTIONS_MAX), Threads.daemons(name + "-reader"));
        runner = new AgentThread(sleeper, error -> LOGGER.log(Level.ERROR, name, error), follower);
    }

    /** Migrates the tables, and takes the right to write; false where another process has it. */
    protected abstract boolean claim(Connection connection) throws SQLException;

    /** Comes before each read of a shared database, which another build may have migrated: {@link Schema#check}. */
    protected void checkFormat(final Connection connection) throws SQLException
    {
    }

    /** Goes on with what is there, over a connection that has the right to write. */
    protected abstract ProjectionWriter writer(Connection connection) throws SQLException;

    /** Reads over a connection, for one question after the other. */
    protected abstract R reader(Connection connection);

    /** Begins to follow the venue. */
    protected final void start()
    {
        runner.start();
    }

    /** Completes once a newer build has locked this one out of the database. The process should end then. */
    public final CompletionStage<UnknownFormatException> refusal()
    {
        return refusal;
    }

    /** Any thread: a clause for an operator, while it fails or its thread is blocked. */
    public Optional<String> problem()
    {
        return runner.problem()
            .or(() -> Optional.of("it can't write its " + name + ", and its log says why").filter(_ -> isFailing));
    }

    /** Whether another process writes the database, so that this one follows no events. */
    public boolean isStandingBy()
    {
        return isStandingBy;
    }

    /** Of the thread that follows and writes. */
    public Sleeper sleeper()
    {
        return sleeper;
    }

    /** Where it would go on in the stream after a crash; -1 until the database has said so. */
    public final long position()
    {
        return position;
    }

    /** The same in the events of another shard than the first. */
    public final long position(final int shardId)
    {
        final MergedPlace place = merged;

        return position < 0 ? -1 : null == place ? 0 : place.part(shardId).place().position();
    }

    /** Whether what is committed can't grow without a further shard's events. A blank database needs every shard. */
    protected final boolean needsEventsOf(final int shardId)
    {
        final MergedPlace place = merged;

        return null == place ? 0 == eventSeq :
            place.part(shardId).place().eventSeq() < place.part(shardId).coveredSeq();
    }

    /** For how long no event was committed. */
    protected final long standstillNs()
    {
        return System.nanoTime() - advancedNs;
    }

    /** Of the last event that is committed. */
    public final long eventSeq()
    {
        return eventSeq;
    }

    /** Of the last event that is committed. */
    public final int epoch()
    {
        return epoch;
    }

    /** Any thread: the venue has reached an epoch. Questions wait until the database has, as its rows may be lost. */
    public final void expectEpoch(final int newest)
    {
        venueEpoch.accumulateAndGet(newest, Math::max);
    }

    /** The newest epoch that was expected. */
    protected final int expectedEpoch()
    {
        return venueEpoch.get();
    }

    // The epoch is written last and read first.
    private boolean has(final long wantedSeq)
    {
        return epoch >= venueEpoch.get() && wantedSeq <= eventSeq;
    }

    public final void register(final Meters meters)
    {
        meters.gauge("gavel_database_event_seq", "The last event that the database has.", this::eventSeq);
    }

    /** Any thread: has everything written anew, as the venue has other events than before. */
    public final void forget()
    {
        venueEpoch.set(0);
        isForgotten = true;
        sleeper.wake();
    }

    /**
     * Any thread: reads once an event is committed.
     *
     * @param wantedSeq the event.
     * @param maxWaitNs after which it reads what there is.
     * @return completed on a thread of its own; exceptionally with a {@link RejectedExecutionException} where too
     *     many are waiting, or this is closed.
     */
    public final <T> CompletableFuture<T> ask(
        final long wantedSeq, final long maxWaitNs, final Function<R, T> question)
    {
        final Question<T, R> asked =
            new Question<>(wantedSeq, new CompletableFuture<>(), question, new CompletableFuture<>());
        if (has(wantedSeq) && !isForgotten)
        {
            read(asked);
        }
        else
        {
            questions.add(asked);
            // The time runs out also while the database holds up the thread that follows.
            asked.due().completeOnTimeout(null, maxWaitNs, TimeUnit.NANOSECONDS).thenRun(() ->
            {
                questions.remove(asked);
                read(asked);
            });
            sleeper.alert();
            if (runner.isClosed())
            {
                reject(asked);
            }
        }
        return asked.answer();
    }

    private void reject(final Question<?, R> question)
    {
        question.due().cancel(false);
        question.answer().completeExceptionally(new RejectedExecutionException("the " + name + " is closed"));
    }

    private <T> void read(final Question<T, R> question)
    {
        try
        {
            readers.execute(() ->
            {
                try
                {
                    question.answer().complete(read(question.question()));
                }
                catch (final UnknownFormatException e)
                {
                    tell(e);
                    reject(question);
                }
                catch (final SQLException | DatabaseException e)
                {
                    tell(e);
                    question.answer().completeExceptionally(e);
                }
                catch (final RuntimeException e)
                {
                    question.answer().completeExceptionally(e);
                }
                catch (final Error e)
                {
                    question.answer().completeExceptionally(e);
                    throw e;
                }
            });
        }
        catch (final RejectedExecutionException e)
        {
            question.answer().completeExceptionally(e);
        }
    }

    private <T> T read(final Function<R, T> question) throws SQLException
    {
        final Reading<R> reading = openReading();
        final T answer;
        try
        {
            answer = question.apply(reading.reader());
        }
        catch (final DatabaseException | Error e)
        {
            CloseHelper.quietClose(reading.connection());
            throw e;
        }
        catch (final RuntimeException e)
        {
            // The question refuses, and nothing is wrong with the database.
            keep(reading);
            throw e;
        }
        keep(reading);
        return answer;
    }

    /** A connection that was kept may have died with its server. Then the next one is tried, and at last a new one. */
    private Reading<R> openReading() throws SQLException
    {
        final Reading<R> kept = readings.poll();
        final Connection connection = null == kept ? database.connect() : kept.connection();
        try
        {
            if (database.isShared())
            {
                checkFormat(connection);
            }
            return null == kept ? new Reading<>(connection, reader(connection)) : kept;
        }
        catch (final SQLException | RuntimeException e)
        {
            CloseHelper.quietClose(connection);
            if (null == kept || e instanceof UnknownFormatException)
            {
                throw e;
            }
            return openReading();
        }
    }

    private void keep(final Reading<R> reading) throws SQLException
    {
        try
        {
            reading.connection().rollback();
            readings.add(reading);
        }
        catch (final SQLException e)
        {
            CloseHelper.quietClose(reading.connection());
            throw e;
        }
    }

    /** Tells of a failure once, however often it comes again before the next commit. */
    private void tell(final Exception failure)
    {
        if (failure instanceof CompletionException && failure.getCause() instanceof DatabaseException ofCommit)
        {
            tell(ofCommit);
            return;
        }
        if (failure instanceof UnknownFormatException unknown)
        {
            refusal.complete(unknown);
            return;
        }
        if (failure instanceof CancellationException)
        {
            // The writer gives up, and its process says why.
            return;
        }
        final String message = String.valueOf(failure.getMessage()).replaceAll("\\s+", " ");
        if (toldFailures.add(message))
        {
            LOGGER.log(Level.ERROR,
                name + " in " + database + ": " + message + "; it goes on behind event " + eventSeq);
        }
    }

    /** Follows the stream, and writes. */
    private final class Follower implements Agent, EventListener
    {
        private volatile Connection connection;
        private ProjectionWriter writer;
        private Stream stream;
        // Null while there is none. Invariant: only it uses the connection.
        private Commit commit;
        private long deliveredSeq;
        private long committedNs;
        private long triedNs = System.nanoTime() - RETRY_NS;
        private long leaseTendedNs = System.nanoTime();
        private long failedNs;
        // What the log says of this process; null before the first claim.
        private Boolean wasWriter;

        @Override
        public int doWork()
        {
            answer();
            try
            {
                if (isForgotten)
                {
                    beginAnew();
                }
                endCommitWhereDone();
                tendLease();
                if (null == stream)
                {
                    return open();
                }
                if (isFailing && System.nanoTime() - failedNs > MENDED_NS)
                {
                    isFailing = false;
                }
                final int work = null != commit && writer.isBatchFull() ? 0 : poll();
                return null == stream ? 1 : work + commitWhereDue(0 == work);
            }
            catch (final SQLException | RuntimeException e)
            {
                tell(e);
                release();
                triedNs = System.nanoTime();
                failedNs = triedNs;
                isFailing = true;
                return 0;
            }
        }

        private int poll() throws SQLException
        {
            try
            {
                return stream.poll();
            }
            catch (final LostEventsException e)
            {
                final Checkpoint kept = e.lost().kept();
                awaitCommit();
                writer.onRelease();
                connection.rollback();
                writer = writer(connection);
                if (eventSeq > kept.eventSeq() && (0 == kept.eventSeq() || !writer.goBack(kept)))
                {
                    clear();
                    LOGGER.log(Level.WARNING, name + ": written anew from the events that the venue has");
                }
                release();
                triedNs = System.nanoTime() - RETRY_NS;
                return 1;
            }
        }

        /** The writer shows that it runs, however quiet the venue is. The others see to it that it does. */
        private void tendLease() throws SQLException
        {
            if (null == connection || null != commit || System.nanoTime() - leaseTendedNs < LEASE_INTERVAL_NS)
            {
                return;
            }
            leaseTendedNs = System.nanoTime();
            if (null == stream)
            {
                database.endExpiredLeases(connection);
            }
            else
            {
                database.renewLease(connection);
            }
        }

        private void tellRole(final boolean isWriter)
        {
            if (database.isShared() && !Boolean.valueOf(isWriter).equals(wasWriter))
            {
                LOGGER.log(null == wasWriter ? Level.INFO : Level.WARNING, name + " in " + database + ": " +
                    (isWriter ? "this process writes" : "another process writes, and this one reads") +
                    (null == wasWriter ? "" : " now") + ", behind event " + eventSeq);
                wasWriter = isWriter;
            }
        }

        private void beginAnew()
        {
            // Where another process writes, that one notices by itself.
            if (null != stream)
            {
                clear();
                release();
            }
            triedNs = System.nanoTime() - RETRY_NS;
            isForgotten = false;
        }

        private void clear()
        {
            awaitCommit();
            writer.clear();
            deliveredSeq = 0;
            epoch = 0;
            eventSeq = 0;
        }

        /** Begins to write; where another process does, looks how far that is. */
        private int open() throws SQLException
        {
            // It looks as often as another one commits, and more often where somebody waits for that.
            final long intervalNs = null == connection ? RETRY_NS :
                questions.isEmpty() ? Math.min(commitIntervalNs, LEASE_INTERVAL_NS) : AWAITED_INTERVAL_NS;
            if (System.nanoTime() - triedNs < intervalNs)
            {
                return 0;
            }
            triedNs = System.nanoTime();
            if (null == connection)
            {
                connection = database.connectWithLease();
            }
            final boolean isWriter = claim(connection);
            final Checkpoint from = progress.read(connection);
            connection.rollback();
            onCommitted(from);
            tellRole(isWriter);
            isStandingBy = !isWriter;
            if (isWriter)
            {
                writer = writer(connection);
                deliveredSeq = from.eventSeq();
                stream = streams.apply(from, this);
            }
            else
            {
                toldFailures.clear();
                isFailing = false;
            }
            return 1;
        }

        /** Begins a commit where one is due. */
        private int commitWhereDue(final boolean isDrained)
        {
            final Checkpoint reached = stream.reached();
            // A batch that broke off is not committed: the stream's position is that of whole ones.
            if (reached.eventSeq() != deliveredSeq || deliveredSeq <= eventSeq)
            {
                return 0;
            }
            if (null != commit || !isCommitDue(System.nanoTime(), isDrained))
            {
                return 0;
            }
            commit = new Commit(reached, writer.commitBehind(reached));
            commit.done().whenComplete((done, failure) -> sleeper.wake());
            endCommitWhereDone();
            return 1;
        }

        /** Where somebody waits, it first takes the events that are there already: a commit costs more than they. */
        private boolean isCommitDue(final long nowNs, final boolean isDrained)
        {
            return nowNs - committedNs > commitIntervalNs || writer.isBatchRipe() ||
                (isDrained || nowNs - committedNs > AWAITED_INTERVAL_NS) && isAwaited(deliveredSeq);
        }

        private void endCommitWhereDone()
        {
            if (null != commit && commit.done().isDone())
            {
                awaitCommit();
            }
        }

        private void awaitCommit()
        {
            if (null != commit)
            {
                commit.done().join();
                database.onCommitted();
                onCommitted(commit.reached());
                committedNs = System.nanoTime();
                commit = null;
                toldFailures.clear();
                isFailing = false;
                answer();
            }
        }

        private void onCommitted(final Checkpoint reached)
        {
            if (eventSeq != reached.eventSeq())
            {
                advancedNs = System.nanoTime();
            }
            eventSeq = reached.eventSeq();
            merged = reached.merged();
            position = reached.position();
            epoch = reached.epoch();
        }

        private void answer()
        {
            if (isForgotten)
            {
                return;
            }
            for (final Question<?, R> question : questions)
            {
                if (has(question.eventSeq()))
                {
                    question.due().complete(null);
                }
            }
        }

        private boolean isAwaited(final long reachedSeq)
        {
            for (final Question<?, R> question : questions)
            {
                if (question.eventSeq() <= reachedSeq)
                {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
        {
            writer.onEvent(templateId, buffer, offset, length);
            deliveredSeq = seq;
        }

        @Override
        public boolean takesSnapshot()
        {
            return writer.takesSnapshot();
        }

        @Override
        public boolean bridgesPurge()
        {
            return writer.bridgesPurge();
        }

        @Override
        public void onSnapshot(final VenueSnapshot snapshot)
        {
            if (!snapshot.records().isEmpty() && (writer.takesSnapshot() || writer.bridgesPurge()))
            {
                awaitCommit();
                Sql.run("cannot extend the lease", () -> database.extendLease(connection));
                writer.onSnapshot(snapshot);
                deliveredSeq = snapshot.place().eventSeq();
                LOGGER.log(Level.WARNING, name + ": beginning with the snapshot behind event " + deliveredSeq +
                    ": what ended before it may be missing in " + database);
            }
        }

        @Override
        public void onBegin(final Checkpoint from)
        {
            if (0 == from.eventSeq() && deliveredSeq > 0)
            {
                // The venue was restored.
                clear();
            }
            else if (from.eventSeq() > deliveredSeq)
            {
                LOGGER.log(Level.WARNING, name + ": events " + (deliveredSeq + 1) + " to " + from.eventSeq() +
                    " are not recorded any more: what they say is missing in " + database);
                deliveredSeq = from.eventSeq();
            }
        }

        /** Any thread: ends what the database is asked. */
        private void abort() throws SQLException
        {
            final Connection asked = connection;
            if (null != asked)
            {
                asked.abort(Runnable::run);
            }
        }

        /** Lets go of stream and database: what was not committed comes again. */
        private void release()
        {
            CloseHelper.quietCloseAll(stream, null == writer ? null : writer::onRelease, connection);
            writer = null;
            commit = null;
            stream = null;
            connection = null;
        }

        @Override
        public void onClose()
        {
            try
            {
                awaitCommit();
                if (null != stream && deliveredSeq > eventSeq &&
                    stream.reached().eventSeq() == deliveredSeq)
                {
                    writer.commit(stream.reached());
                    eventSeq = deliveredSeq;
                }
            }
            catch (final DatabaseException | CompletionException e)
            {
                tell(e);
            }
            release();
            questions.forEach(Projection.this::reject);
        }

        @Override
        public String roleName()
        {
            return name;
        }
    }

    /** Commits what has come, and lets go of the database. */
    @Override
    public final void close()
    {
        sleeper.alert();
        // A server that does not answer is not waited for.
        runner.close(CLOSE_TIMEOUT_MS, thread -> CloseHelper.quietClose(follower::abort));
        readers.shutdownNow();
        CloseHelper.quietCloseAll(readings.stream().map(Reading::connection).toList());
    }
}
