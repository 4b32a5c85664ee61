package io.gavel.trading.records;

import io.gavel.cache.RecentMap;
import io.gavel.client.ExecutionReport;
import io.gavel.process.AgentThread;
import io.gavel.trading.records.LiveRows.Page;
import io.gavel.trading.records.RecordsReader.Extent;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.Agent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * The source of all private streams and drop copies. One thread reads each row of the records once, and hands it to its
 * participant's subscriptions, so a subscription without news costs nothing. It takes the {@link LiveRows} where they
 * have the row, and else waits for its commit. Nothing is queued for a subscription that resumes or is slow: it gets
 * its rows a page at a time and in turn with others, until it has caught up.
 */
public final class Updates implements AutoCloseable
{
    /** In place of a participant whose keys have changed, where the rows are too many or are not kept. */
    public static final int ANYBODY = -1;

    private static final Logger LOGGER = System.getLogger(Updates.class.getName());
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int CLOSE_TIMEOUT_MS = 5_000;
    private static final int TAIL_ROWS = 2_000;
    private static final int PAGE_ROWS = 100;
    private static final int PAGES_PER_CYCLE = 32;
    // That an answer may be ahead of the streams: where they get the live rows, and where they wait for commits.
    private static final long LIVE_BEHIND_EVENTS_MAX = 200;
    private static final long BEHIND_EVENTS_MAX = 1_000;
    // An answer waits for the one that its participant got between one and two such strides earlier.
    private static final int LIVE_STRIDE_ANSWERS = 50;
    private static final int STRIDE_ANSWERS = 250;
    // News for more participants than this has piled up, because the senders leave the thread too little time.
    private static final int CROWD_PARTICIPANTS = 128;
    private static final long HOLD_MS_MAX = 100;
    private static final int PACES_MAX = 65_536;

    private final Records records;
    private final LiveRows live;
    private final IntConsumer onKeysChanged;
    private final AgentThread runner;
    private final SeenIds seenIds = new SeenIds();
    private final Sleeper sleeper = new Sleeper().alertedBy(() -> 0);
    private final Queue<Held> held = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Pace> paces = RecentMap.of(PACES_MAX);
    // Invariant: no set stays empty. Other threads read only the keys.
    private final Map<Integer, Set<Subscriber>> subscribers = new ConcurrentHashMap<>();
    // Subscriptions that were opened or closed. The fields below it are the thread's own.
    private final Queue<Subscriber> changed = new ConcurrentLinkedQueue<>();
    private final Queue<Subscriber> behind = new ArrayDeque<>();
    private final Set<Subscriber> caughtUp = new HashSet<>();
    // By event, those of the rows that are being delivered.
    private final Long2ObjectHashMap<Attributed> attributed = new Long2ObjectHashMap<>();
    private final Function<Execution, Attributed> attribution = execution -> attributed.get(execution.eventSeq());
    private volatile Connection connection;
    private RecordsReader reader;
    private Extent extent;
    // Invariant: a subscriber that is not behind has got all its updates up to this event.
    private volatile long tailSeq;
    // While the thread hands out the news of a crowd: their last event. Else 0.
    private volatile long crowdSeq;

    /** An answer that waits for the tail to reach an event. */
    private record Held(long untilSeq, CompletableFuture<Void> released)
    {
    }

    /** Marks every so many of a participant's answers. */
    private static final class Pace
    {
        private int answers;
        private long markedSeq;
        private long markedBeforeSeq;

        synchronized long awaitedSeq(final long eventSeq, final int stride)
        {
            if (++answers >= stride)
            {
                answers = 0;
                markedBeforeSeq = markedSeq;
                markedSeq = eventSeq;
            }
            // A restore may have lost the marked event.
            return Math.min(eventSeq, markedBeforeSeq);
        }
    }

    /** Is called by the one thread of all subscriptions, and must not block. */
    public interface Listener
    {
        /** The next updates, about 100 at most. Those of one event come in one call. */
        void onUpdates(List<Update> updates);

        /** The same with a function that adds an execution's parties and origin, during this call only. */
        default void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
        {
            onUpdates(updates);
        }

        /**
         * A payment has changed: one of the participant's, or for a custodian one of its assets. It comes in the same
         * order of events as the updates.
         */
        default void onPayment(final PaymentUpdate update)
        {
        }

        /** The participant has registered a destination. It comes in the same order too. */
        default void onNewDestination(final NewDestination added)
        {
        }

        /** The participant is near a worth limit. It comes in the same order too. */
        default void onLimitWarning(final LimitWarning warning)
        {
        }

        /** False while it can take no more. It is asked again, and misses nothing. */
        boolean isReady();

        /**
         * It has all updates up to the records' newest event, for the first time or after it was behind.
         *
         * @return false to be called again soon.
         */
        default boolean onCaughtUp(final long eventSeq)
        {
            return true;
        }

        /** The subscription has ended; with a {@link NotKeptException} where its next updates are not kept. */
        void onFailure(Throwable failure);
    }

    /** A listener that needs the parties or the origins of orders. */
    public interface PartiesListener extends Listener
    {
        @Override
        void onUpdates(List<Update> updates, Function<Execution, Attributed> attribution);

        @Override
        default void onUpdates(final List<Update> updates)
        {
            onUpdates(updates, Attributed::new);
        }
    }

    /** A listener that also hears what no {@link Update} tells, in the same order of events. */
    public interface Watcher extends Listener
    {
        /** The participant has got an API key. The time is log time, in nanoseconds since 1970. */
        void onNewKey(long eventSeq, long timeNs);

        /** An operator has cancelled an order. {@link #onUpdates} does not get that report. */
        void onCancelByOperator(Execution cancel);
    }

    /** A listener's place in the updates. */
    public interface Subscription extends AutoCloseable
    {
        /** Any thread: an event up to which the listener has got all updates; below 0 while that is not known. */
        default long deliveredSeq()
        {
            return -1;
        }

        /** Any thread: ends it. A call of the listener that is under way still completes. */
        @Override
        void close();
    }

    /**
     * Starts the thread.
     *
     * @param onKeysChanged gets a participant's id after his keys, or his right to have any, changed; must not block.
     *                      It may get {@link #ANYBODY}.
     */
    public Updates(final Records records, final IntConsumer onKeysChanged)
    {
        this.records = records;
        live = records.live();
        this.onKeysChanged = onKeysChanged;
        tailSeq = records.eventSeq();
        records.tailedBy(sleeper, () -> !held.isEmpty() || live.isWorthReading(tailSeq, this::isAwaited));
        runner = new AgentThread(sleeper, error -> LOGGER.log(Level.ERROR, "updates", error), new TailAgent());
        runner.start();
    }

    /**
     * Any thread: delivers all updates of a participant behind an event, once and in order.
     *
     * @param afterSeq may be ahead of the records.
     */
    public Subscription subscribe(final int participantId, final long afterSeq, final Listener listener)
    {
        return subscribe(participantId, records.epoch(), afterSeq, listener);
    }

    /** The same in an epoch that the records have reached. It ends with a {@link VenueRestoredException} after it. */
    public Subscription subscribe(
        final int participantId, final int epoch, final long afterSeq, final Listener listener)
    {
        records.coverage().require(participantId);
        final Subscriber subscriber = new Subscriber(participantId, epoch, afterSeq, listener);
        changed.add(subscriber);
        sleeper.wake();
        if (runner.isClosed())
        {
            subscriber.fail(closed());
        }
        return subscriber;
    }

    /**
     * Any thread: completes once the streams lack at most about a hundred of a participant's answers, and after 100 ms
     * at the latest. A sender whose answers wait for this keeps to the pace of streams and database, which would else
     * fall behind without bound. A quiet one waits only while news has piled up for many participants.
     *
     * @param eventSeq of his newest answer.
     */
    public CompletableFuture<Void> near(final int participantId, final long eventSeq)
    {
        final int stride = live.isOpen() ? LIVE_STRIDE_ANSWERS : STRIDE_ANSWERS;
        final long ownSeq = paces.computeIfAbsent(participantId, id -> new Pace()).awaitedSeq(eventSeq, stride);
        return hold(Math.max(ownSeq, crowdSeq));
    }

    /**
     * Any thread: the execution that an answer of the venue reports, without waiting for a commit.
     *
     * @return empty where it is not in memory within 100 ms. Then the records have to be asked.
     */
    public CompletableFuture<Optional<Attributed>> attributedOf(final ExecutionReport answer)
    {
        return executionsFrom(answer, answer.eventSeq()).thenApply(found -> found.stream().findFirst());
    }

    /** The same with the order's later executions, up to an event. There are all of them, or none. */
    public CompletableFuture<List<Attributed>> executionsFrom(final ExecutionReport answer, final long toSeq)
    {
        // The records' own catalog may wait for the venue, whose thread this may be.
        final Catalog catalog = new Catalog(id -> answer.instrument(), id -> null);
        return hold(live.isOpen() ? toSeq : 0).thenApply(reached ->
        {
            final List<Attributed> found = null == answer.instrument() ? List.of() :
                live.ofOrder(answer.orderId(), answer.eventSeq(), toSeq).stream()
                .map(row -> ExecutionBody.of(row.body()).attributed(catalog)).toList();
            // The rows may be of another epoch.
            return found.isEmpty() || found.getFirst().execution().eventId() != answer.execId() ? List.of() : found;
        });
    }

    /** Any thread: completes once the rows up to an event were read, and after 100 ms at the latest. */
    public CompletableFuture<Void> reached(final long eventSeq)
    {
        return hold(eventSeq);
    }

    /** Gets the client order id of each row that the thread reads. */
    public SeenIds seenIds()
    {
        return seenIds;
    }

    /** Any thread: the event up to which the rows were read. */
    public long tailSeq()
    {
        return tailSeq;
    }

    private CompletableFuture<Void> hold(final long untilSeq)
    {
        if (untilSeq <= tailSeq)
        {
            return CompletableFuture.completedFuture(null);
        }
        final Held answer = new Held(untilSeq, new CompletableFuture<>());
        held.add(answer);
        sleeper.wake();
        return answer.released.completeOnTimeout(null, HOLD_MS_MAX, TimeUnit.MILLISECONDS);
    }

    private void release()
    {
        held.removeIf(each -> each.untilSeq <= tailSeq && each.released.complete(null) || each.released.isDone());
    }

    private boolean isAwaited(final Row row)
    {
        return subscribers.containsKey(row.participantId()) || row.isPayment() || row.isKeyChange() ||
            seenIds.wants(row);
    }

    private static RuntimeException closed()
    {
        return new RejectedExecutionException("the gateway is stopping");
    }

    private void admit()
    {
        for (Subscriber next = changed.poll(); null != next; next = changed.poll())
        {
            final Set<Subscriber> own = subscribers.computeIfAbsent(next.participantId, id -> new HashSet<>(2));
            if (next.isClosed.get())
            {
                own.remove(next);
                subscribers.remove(next.participantId, Set.of());
            }
            else if (own.add(next) && next.afterSeq < tailSeq)
            {
                next.fallBehind();
            }
            caughtUp.add(next);
            next.failUnless(null == extent || next.epoch >= extent.epoch());
        }
    }

    private void forAll(final Consumer<Subscriber> action)
    {
        subscribers.values().forEach(own -> own.forEach(action));
    }

    /** Begins to read a commit, and notices where the rows do not go on from those that were read. */
    private void look() throws SQLException
    {
        if (null == connection)
        {
            connection = records.connect();
            reader = records.reader(connection);
        }
        final Extent now = reader.extent();
        records.checkCoverage(reader.sql);
        final boolean isRewritten = null != extent && now.rewrites() != extent.rewrites();
        // A restore may have lost live rows that were never committed.
        final boolean isOtherHistory = isRewritten || null == extent || now.epoch() != extent.epoch();
        if (isOtherHistory)
        {
            // One that began in the newest epoch has had nothing that is lost.
            forAll(each -> each.failUnless(each.epoch == now.epoch() && (0 != each.epoch || !isRewritten)));
        }
        if (isOtherHistory || tailSeq < now.forgottenSeq())
        {
            // Another epoch uses numbers again that the tail has passed.
            final boolean isOtherEpoch = null != extent && now.epoch() != extent.epoch();
            reader.keyChanges(isOtherEpoch ? 0 : Math.min(tailSeq, now.reachedSeq())).forEach(onKeysChanged::accept);
            forAll(Subscriber::fallBehind);
            seenIds.onGap();
            tailSeq = now.reachedSeq();
        }
        extent = now;
    }

    private int tail() throws SQLException
    {
        final Page page = nextRows();
        if (null == page)
        {
            return 0;
        }
        final List<Row> rows = page.rows();
        final long endSeq = cutToWholeEvents(page, TAIL_ROWS);
        final Map<Integer, List<Update>> news = new LinkedHashMap<>();
        attributed.clear();
        for (final Row row : rows)
        {
            seenIds.onRow(row);
            if (row.isMarked())
            {
                subscribers.getOrDefault(row.participantId(), Set.of()).forEach(Subscriber::onMarkedRow);
            }
            if (row.isPayment())
            {
                subscribers.getOrDefault(PaymentRows.addressee(row), Set.of()).forEach(Subscriber::readByPages);
            }
            else if (row.isKeyChange())
            {
                onKeysChanged.accept(row.participantId());
            }
            else if (subscribers.containsKey(row.participantId()))
            {
                news.computeIfAbsent(row.participantId(), id -> new ArrayList<>(2)).add(update(row));
            }
        }
        crowdSeq = news.size() > CROWD_PARTICIPANTS ? endSeq : 0;
        news.forEach((participantId, updates) -> subscribers.get(participantId).forEach(each -> each.onNews(updates)));
        crowdSeq = 0;
        // The live rows may have been ahead of the database.
        tailSeq = Math.max(tailSeq, endSeq);
        return rows.size();
    }

    private Update update(final Row row)
    {
        if (row.isMovement())
        {
            return reader.update(row);
        }
        final Attributed read = reader.attributed(row);
        attributed.put(row.eventSeq(), read);
        return read.execution();
    }

    /** Everybody's rows behind the tail; null where nothing has changed. */
    private Page nextRows() throws SQLException
    {
        final boolean isSameEpoch = null == extent || records.epoch() == extent.epoch();
        final Page newest = isSameEpoch ? live.page(extent, tailSeq, row -> true, TAIL_ROWS) : null;
        if (null != newest || isSameEpoch && records.eventSeq() == tailSeq && !live.isOpen())
        {
            return newest;
        }
        look();
        final Page page = new Page(reader.rows(tailSeq, TAIL_ROWS), extent.reachedSeq());
        connection.rollback();
        return page;
    }

    /** Drops the last event of a full page, which may lack a row. Returns the event up to which nothing is missing. */
    private static long cutToWholeEvents(final Page page, final int limit)
    {
        final List<Row> rows = page.rows();
        if (rows.size() < limit)
        {
            return page.reachedSeq();
        }
        final long lastSeq = rows.get(limit - 1).eventSeq();
        rows.removeIf(row -> lastSeq == row.eventSeq());
        return lastSeq - 1;
    }

    private int catchUp() throws SQLException
    {
        int pages = 0;
        int work = 0;
        for (int turns = behind.size(); turns > 0 && pages < PAGES_PER_CYCLE; turns--)
        {
            // It stays in the queue while the database may fail.
            final Subscriber next = behind.element();
            if (next.isReady())
            {
                // One that waits for a commit is no reason to stay awake.
                work += next.readOn() ? 1 : 0;
                pages++;
            }
            behind.remove().isBehind = false;
            caughtUp.add(next);
            if (!next.isClosed.get() && next.afterSeq < tailSeq)
            {
                next.fallBehind();
            }
        }
        return work;
    }

    private final class Subscriber implements Subscription
    {
        private final int participantId;
        private final int epoch;
        private final Listener listener;
        private final AtomicBoolean isClosed = new AtomicBoolean();
        private long afterSeq;
        private boolean isBehind;
        private volatile boolean isCaughtUp;

        private Subscriber(final int participantId, final int epoch, final long afterSeq, final Listener listener)
        {
            this.epoch = epoch;
            this.participantId = participantId;
            this.afterSeq = afterSeq;
            this.listener = listener;
        }

        private void onNews(final List<Update> updates)
        {
            if (isBehind)
            {
                return;
            }
            afterSeq = Math.max(afterSeq, tailSeq);
            int from = 0;
            while (from < updates.size() && updates.get(from).eventSeq() > afterSeq && isReady())
            {
                // Room stays for the second half of a transfer.
                final long endSeq = updates.get(Math.min(from + PAGE_ROWS - 1, updates.size()) - 1).eventSeq();
                final int first = from;
                while (from < updates.size() && updates.get(from).eventSeq() <= endSeq)
                {
                    from++;
                }
                deliver(Collections.unmodifiableList(updates.subList(first, from)), endSeq);
            }
            if (from < updates.size())
            {
                fallBehind();
            }
        }

        private boolean onCaughtUp()
        {
            isCaughtUp = true;
            return listener.onCaughtUp(tailSeq);
        }

        @Override
        public long deliveredSeq()
        {
            // It falls behind, or ends, before the tail passes a row that it lacks.
            final long seq = isCaughtUp ? tailSeq : -1;
            return isCaughtUp && !isClosed.get() ? seq : -1;
        }

        private void onMarkedRow()
        {
            if (listener instanceof Watcher)
            {
                readByPages();
            }
        }

        /** Marked rows and payments are rare, so they are delivered only by pages. */
        private void readByPages()
        {
            if (!isBehind)
            {
                afterSeq = Math.max(afterSeq, tailSeq);
                fallBehind();
            }
        }

        private void fallBehind()
        {
            if (!isBehind)
            {
                isBehind = true;
                isCaughtUp = false;
                behind.add(this);
            }
        }

        /** Memory follows the database in the same turn: by the next one, it may have let go of those rows. */
        private boolean readOn() throws SQLException
        {
            final boolean hasRead = readPage();
            if (hasRead && afterSeq < tailSeq && afterSeq >= extent.reachedSeq() && isReady())
            {
                readPage();
            }
            return hasRead;
        }

        /** False where it has to wait for its next rows. */
        private boolean readPage() throws SQLException
        {
            Page page = live.page(extent, afterSeq, row -> PaymentRows.addressee(row) == participantId, PAGE_ROWS);
            if (null == page)
            {
                look();
                page = new Page(reader.rowsWithPayments(participantId, afterSeq, PAGE_ROWS), extent.reachedSeq());
                connection.rollback();
            }
            if (afterSeq < extent.forgottenSeq())
            {
                fail(new NotKeptException(afterSeq, extent.forgottenSeq()));
                return true;
            }
            // It stops at the tail, so that the revocation of a key is known before anything that came after it.
            final long endSeq = Math.min(tailSeq, cutToWholeEvents(page, PAGE_ROWS));
            final boolean isWaiting = endSeq <= afterSeq && afterSeq < tailSeq;
            deliverRows(page.rows().stream().filter(row -> row.eventSeq() <= endSeq).toList(), endSeq);
            return !isWaiting;
        }

        private void deliverRows(final List<Row> rows, final long endSeq)
        {
            final List<Update> updates = new ArrayList<>();
            attributed.clear();
            for (final Row row : rows)
            {
                if (PaymentRows.isWarning(row))
                {
                    deliver(List.copyOf(updates), row.eventSeq());
                    updates.clear();
                    call(() -> listener.onLimitWarning(PaymentRows.warning(row)));
                }
                else if (PaymentRows.isDestination(row))
                {
                    final NewDestination added = PaymentRows.destination(row, reader.catalog);
                    deliver(List.copyOf(updates), row.eventSeq());
                    updates.clear();
                    call(() -> listener.onNewDestination(added));
                }
                else if (row.isPayment())
                {
                    final PaymentUpdate payment = PaymentRows.update(row, reader.catalog);
                    deliver(List.copyOf(updates), row.eventSeq());
                    updates.clear();
                    call(() -> listener.onPayment(payment));
                }
                else if (row.isMarked() && listener instanceof Watcher watcher)
                {
                    final Execution cancel = row.isKeyChange() ? null : (Execution)reader.update(row);
                    deliver(List.copyOf(updates), row.eventSeq());
                    updates.clear();
                    call(null == cancel ? () -> watcher.onNewKey(row.eventSeq(), row.timeNs()) :
                        () -> watcher.onCancelByOperator(cancel));
                }
                else if (!row.isKeyChange())
                {
                    updates.add(update(row));
                }
            }
            deliver(Collections.unmodifiableList(updates), endSeq);
        }

        private boolean isReady()
        {
            try
            {
                return !isClosed.get() && listener.isReady();
            }
            catch (final RuntimeException e)
            {
                fail(e);
                return false;
            }
        }

        private void deliver(final List<Update> updates, final long endSeq)
        {
            afterSeq = Math.max(afterSeq, endSeq);
            if (!updates.isEmpty())
            {
                call(() -> listener.onUpdates(updates, attribution));
            }
        }

        private void call(final Runnable ofListener)
        {
            try
            {
                if (!isClosed.get())
                {
                    ofListener.run();
                }
            }
            catch (final RuntimeException e)
            {
                fail(e);
            }
        }

        private void failUnless(final boolean isOfThisEpoch)
        {
            if (!isOfThisEpoch)
            {
                fail(new VenueRestoredException());
            }
        }

        private void fail(final RuntimeException failure)
        {
            if (!isClosed.getAndSet(true))
            {
                changed.add(this);
                listener.onFailure(failure);
            }
        }

        @Override
        public void close()
        {
            isClosed.set(true);
            changed.add(this);
        }
    }

    private final class TailAgent implements Agent
    {
        private long retryNs = System.nanoTime();
        private boolean isFailing;

        @Override
        public int doWork()
        {
            admit();
            release();
            if (System.nanoTime() - retryNs < 0)
            {
                return 0;
            }
            try
            {
                final int work = tail() + catchUp();
                caughtUp.removeIf(each -> each.isClosed.get() || each.isBehind || each.onCaughtUp());
                release();
                if (work > 0 && !(behind.isEmpty() && caughtUp.isEmpty()))
                {
                    // Nobody wakes it when a listener gets ready, so only then are its sleeps short.
                    sleeper.alert();
                }
                isFailing = false;
                return work;
            }
            catch (final SQLException | RuntimeException e)
            {
                if (!isFailing)
                {
                    LOGGER.log(Level.ERROR, "private streams wait behind event " + tailSeq + ": " + e);
                }
                isFailing = true;
                retryNs = System.nanoTime() + RETRY_NS;
                CloseHelper.quietClose(connection);
                connection = null;
                return 0;
            }
        }

        @Override
        public void onClose()
        {
            CloseHelper.quietClose(connection);
            admit();
            forAll(each -> each.fail(closed()));
        }

        @Override
        public String roleName()
        {
            return "updates";
        }
    }

    /** Ends all subscriptions with a failure. */
    @Override
    public void close()
    {
        // A server that does not answer is not waited for.
        runner.close(CLOSE_TIMEOUT_MS, thread -> CloseHelper.quietClose(() -> connection.abort(Runnable::run)));
    }
}
