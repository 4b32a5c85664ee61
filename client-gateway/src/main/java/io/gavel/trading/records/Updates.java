package io.gavel.trading.records;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.process.AgentThread;
import io.gavel.venue.Listing;
import io.gavel.venue.Sleeper;
import org.agrona.concurrent.Agent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * The source of all private streams and drop copies, and of the answers to commands. One thread follows the venue's
 * events by itself, makes the same rows of them as the records do, and hands those to the subscriptions. It never waits
 * for a database, nor for a thread that does.
 */
public final class Updates implements AutoCloseable
{
    /** In place of a participant whose keys have changed, where the rows are too many or are not kept. */
    public static final int ANYBODY = -1;

    private static final Logger LOGGER = System.getLogger(Updates.class.getName());

    private final Records records;
    private final IntConsumer onKeysChanged;
    private final Sleeper sleeper = new Sleeper();
    private final SeenIds seenIds = new SeenIds();
    private final LiveRows live;
    private final OrderTrails trails;
    private final Subscribers subscribers;
    private final LiveFeed feed;
    private final AgentThread runner;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    // Null while the feed has to begin, or to begin anew.
    private volatile Tail tail;

    /**
     * How much memory it may take.
     *
     * @param stateBytes  for open orders and balances.
     * @param rowsBytes   for the newest rows.
     * @param trailsBytes for the {@link OrderTrails}.
     */
    record Room(long stateBytes, long rowsBytes, long trailsBytes)
    {
        private static final long ROWS_BYTES_MAX = 16 << 20;

        static Room ofHeap()
        {
            final long heap = Runtime.getRuntime().maxMemory();
            return new Room(heap / 3, Math.min(ROWS_BYTES_MAX, heap / 48), heap / 16);
        }
    }

    /** How far the rows were made and delivered, and the newest event that may have changed what anybody reads. */
    private record Tail(int epoch, long eventSeq, long sharedSeq)
    {
    }

    /** Waits for the tail to reach an event. */
    private record Waiter(int epoch, long eventSeq, long untilNs, CompletableFuture<Boolean> isReached)
    {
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
         * It has all updates up to the newest event that was read, for the first time or after it was behind.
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

    /** Follows the same source of events as the records. Two threads must be able to use that. */
    Updates(final Records records, final IntConsumer onKeysChanged)
    {
        this(records, records.streams(), onKeysChanged);
    }

    /**
     * Starts the thread.
     *
     * @param streams       begins behind a place in the events.
     * @param onKeysChanged gets a participant's id after his keys, his FIX sessions or his right to have any changed;
     *                      must not block. It may get {@link #ANYBODY}.
     */
    public Updates(final Records records, final BiFunction<Checkpoint, EventListener, Projection.Stream> streams,
        final IntConsumer onKeysChanged)
    {
        this(records, streams, onKeysChanged, Room.ofHeap());
    }

    Updates(final Records records, final BiFunction<Checkpoint, EventListener, Projection.Stream> streams,
        final IntConsumer onKeysChanged, final Room room)
    {
        this.records = records;
        this.onKeysChanged = onKeysChanged;
        live = new LiveRows(room.rowsBytes);
        trails = new OrderTrails(room.trailsBytes);
        subscribers = new Subscribers(records, live, sleeper);
        final Tailer tailer = new Tailer();
        feed = new LiveFeed(records, streams, sleeper, room.stateBytes, tailer);
        runner = new AgentThread(sleeper, error -> LOGGER.log(Level.ERROR, "updates", error), tailer);
        records.advisedBy(this::neededSeq);
        runner.start();
    }

    /**
     * Any thread: delivers all updates of a participant behind an event, once and in order.
     *
     * @param afterSeq may be ahead of the events that were read.
     */
    public Subscription subscribe(final int participantId, final long afterSeq, final Listener listener)
    {
        return subscribe(participantId, records.epoch(), afterSeq, listener);
    }

    /** The same in an epoch. It waits for that, and ends with a {@link VenueRestoredException} after it. */
    public Subscription subscribe(
        final int participantId, final int epoch, final long afterSeq, final Listener listener)
    {
        records.coverage().require(participantId);
        serve(participantId);
        final Subscriber subscriber = new Subscriber(subscribers, participantId, epoch, afterSeq, listener);
        subscribers.onChanged(subscriber);
        sleeper.wake();
        if (runner.isClosed())
        {
            subscriber.fail(closed());
        }
        return subscriber;
    }

    /** Any thread: keeps a participant's next rows in memory. Call it before the command that makes them. */
    public void serve(final int participantId)
    {
        live.serve(participantId);
    }

    /** Any thread: whether a subscription behind an event would find all its rows in memory, but for holes. */
    public boolean hasRowsBehind(final int participantId, final int epoch, final long afterSeq)
    {
        final Tail now = tail;
        return null != now && now.epoch == epoch && live.hasRowsBehind(participantId, afterSeq);
    }

    /** As {@link #serve}, and keeps all rows of each order that he places from now on. */
    public void serveTrails(final int participantId)
    {
        serve(participantId);
        trails.serve(participantId);
    }

    /**
     * Any thread: asks the rows in memory as of an event, once they have it.
     *
     * @param known gives the instruments that are known without asking the venue, and else null.
     * @return empty where the question's answer is, or the event has not come in time. It may complete on the thread
     *     of the updates, which must not block.
     */
    public <T> CompletableFuture<Optional<T>> read(final int epoch, final long eventSeq, final long maxWaitNs,
        final IntFunction<Listing> known, final Function<LiveReader, Optional<T>> question)
    {
        return reached(epoch, eventSeq, maxWaitNs).thenApply(isReached ->
            isReached ? question.apply(new LiveReader(live, trails, known, eventSeq)) : Optional.empty());
    }

    /** Any thread: whether the rows up to an event were read, as soon as they are or the time is up. */
    public CompletableFuture<Boolean> reached(final int epoch, final long eventSeq, final long maxWaitNs)
    {
        final Waiter waiter = new Waiter(epoch, eventSeq, System.nanoTime() + maxWaitNs, new CompletableFuture<>());
        if (!release(waiter, tail, false))
        {
            waiters.add(waiter);
            // The thread may have passed the event meanwhile. Otherwise that event wakes it.
            release(waiter, tail, runner.isClosed());
        }
        return waiter.isReached;
    }

    /** Completes a waiter if there is nothing more to wait for, and says so. */
    private static boolean release(final Waiter waiter, final Tail now, final boolean isHopeless)
    {
        final boolean isReached = null != now && now.epoch == waiter.epoch && now.eventSeq >= waiter.eventSeq;
        if (isReached || isHopeless || null != now && now.epoch > waiter.epoch)
        {
            waiter.isReached.complete(isReached);
        }
        return waiter.isReached.isDone();
    }

    /** As {@link Records.Adviser#neededSeq}. */
    private CompletableFuture<Long> neededSeq(
        final int participantId, final int epoch, final long wantedSeq, final long maxWaitNs)
    {
        final Tail before = tail;
        if (null == before || before.epoch != epoch)
        {
            return CompletableFuture.completedFuture(wantedSeq);
        }
        return reached(epoch, wantedSeq, maxWaitNs).thenApply(isReached ->
        {
            final Tail now = tail;
            return !isReached || null == now ? wantedSeq :
                Math.min(wantedSeq, Math.max(now.sharedSeq, live.lastSeqOf(participantId)));
        });
    }

    /** Gets the client order id of each row that the thread makes. */
    public SeenIds seenIds()
    {
        return seenIds;
    }

    /** Any thread: the event up to which the rows were read. */
    public long tailSeq()
    {
        return subscribers.tailSeq();
    }

    /** Any thread: false while it waits for a commit of the records to begin with. */
    public boolean isFollowing()
    {
        return null != tail;
    }

    /** Of its thread, which new events have to wake. */
    public Sleeper sleeper()
    {
        return sleeper;
    }

    /** Any thread: a clause for an operator, while its thread is blocked. */
    public Optional<String> problem()
    {
        return runner.problem();
    }

    private static RuntimeException closed()
    {
        return new RejectedExecutionException("the gateway is stopping");
    }

    /** The thread: it takes the feed's rows to all who need them. */
    private final class Tailer implements Agent, LiveFeed.Follower
    {
        private long advancedNs = System.nanoTime();
        // Whether the next event has its place already, and has yet to come from a further shard.
        private boolean awaitsShard;

        @Override
        public int doWork()
        {
            final int work = feed.poll();
            if (!waiters.isEmpty())
            {
                final long nowNs = System.nanoTime();
                final Tail now = tail;
                final boolean standsStill = null == now || awaitsShard && nowNs - advancedNs > Records.STALL_NS;
                final boolean isStalled = standsStill && records.stall().isPresent();
                waiters.removeIf(each -> release(each, now, isStalled || nowNs - each.untilNs > 0));
            }
            subscribers.admit();
            return work + subscribers.catchUp();
        }

        @Override
        public void onBegin(final Checkpoint place, final List<Integer> keyChanges)
        {
            keyChanges.forEach(onKeysChanged::accept);
            seenIds.onGap();
            awaitsShard = awaitsShard(place);
            jumpTo(place.epoch(), place.eventSeq());
        }

        private static boolean awaitsShard(final Checkpoint place)
        {
            return null != place.merged() &&
                place.merged().parts().stream().anyMatch(part -> part.place().eventSeq() < part.coveredSeq());
        }

        private void jumpTo(final int epoch, final long eventSeq)
        {
            live.begin(eventSeq);
            trails.clear();
            subscribers.open(epoch, eventSeq);
            tail = new Tail(epoch, eventSeq, eventSeq);
        }

        @Override
        public boolean needsReport(final int participantId, final long eventSeq)
        {
            if (live.serves(participantId) || seenIds.isInUse())
            {
                return true;
            }
            live.skip(participantId, eventSeq);
            return false;
        }

        @Override
        public void onRow(final Row row, final boolean isHole)
        {
            final int addressee = PaymentRows.addressee(row);
            seenIds.onRow(row);
            if (row.isKeyChange())
            {
                onKeysChanged.accept(row.participantId());
            }
            if (live.serves(addressee))
            {
                live.add(addressee, row, isHole);
                trails.onRow(row, isHole);
                subscribers.onRow(addressee, row, isHole);
            }
            else
            {
                live.skip(addressee, row.eventSeq());
            }
        }

        @Override
        public void onReached(final Checkpoint place, final long sharedSeq)
        {
            final Tail before = tail;
            awaitsShard = awaitsShard(place);
            if (place.epoch() != before.epoch)
            {
                onKeysChanged.accept(ANYBODY);
                subscribers.onRestore();
                // Those of the new epoch find its first rows in memory.
                subscribers.open(place.epoch(), before.eventSeq);
            }
            if (null != place.merged() && place.merged().exactAfterSeq() > before.eventSeq)
            {
                // Other gateways have other numbers for some of these events. The records refuse to begin among them.
                jumpTo(place.epoch(), place.eventSeq());
                return;
            }
            subscribers.deliverUpTo(place.eventSeq());
            advancedNs = place.eventSeq() > before.eventSeq ? System.nanoTime() : advancedNs;
            tail = new Tail(place.epoch(), place.eventSeq(), sharedSeq);
        }

        @Override
        public void onEnd(final boolean isRestored)
        {
            tail = null;
            live.begin(Long.MAX_VALUE);
            trails.clear();
            subscribers.close();
            if (isRestored)
            {
                onKeysChanged.accept(ANYBODY);
                subscribers.onRestore();
            }
        }

        @Override
        public void onClose()
        {
            feed.close();
            tail = null;
            waiters.removeIf(each -> release(each, null, true));
            subscribers.admit();
            subscribers.forAll(each -> each.fail(closed()));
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
        sleeper.alert();
        runner.close();
    }
}
