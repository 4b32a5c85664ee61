package io.gavel.trading.notices;

import io.gavel.gateway.projection.DatabaseException;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Topic;
import io.gavel.process.Threads;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.NewDestination;
import io.gavel.trading.records.NotKeptException;
import io.gavel.trading.records.PaymentUpdate;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.Custody;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Subscriptions;
import io.gavel.venue.Epochs;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Tells traders what the records have of them. A trader who has chosen a topic has a <em>cursor</em> in the notifier's
 * database: the id of the last event that was told. Every gateway that serves him follows his updates from there, and
 * the first to move the cursor stores the notices. One thread does all that waits for that database.
 */
public final class TraderNotices implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(TraderNotices.class.getName());
    private static final long POLL_SECONDS = 5;
    // Updates that are not told move a cursor only this often, as each move is a commit.
    private static final int POLLS_PER_QUIET_MOVE = 120;
    // Gathers a busy trader's notices, so that they share a commit.
    private static final long GATHER_MS = 20;
    private static final int UNSTORED_MAX = 500;
    private static final long CLOSE_SECONDS = 2;
    private static final long WARNING_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final CustodianNotices custodians;
    private final Outbox outbox;
    private final Subscriptions subscriptions;
    private final Lookups lookups;
    private final ParticipantSet served;
    private final SymbolChanges symbolChanges;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
        1, new DefaultThreadFactory("trader-notices", true), new ThreadPoolExecutor.DiscardPolicy());
    // The fields from here on are the thread's own.
    private final Map<String, Follower> followers = new HashMap<>();
    // A restore of one shard gives new ids to the other shards' later events. Their times show which were told.
    private final Map<String, Instant> toldBeforeRestore = new HashMap<>();
    private long polls;
    private long nextWarningNs = System.nanoTime();

    /** Begins to follow the served traders who have chosen a topic or do so later, and custodians with a webhook. */
    public TraderNotices(final Notifier notifier, final Subscriptions subscriptions, final Lookups lookups,
        final Custody custody, final ParticipantSet served)
    {
        outbox = notifier.outbox();
        custodians = new CustodianNotices(outbox, custody, lookups);
        this.subscriptions = subscriptions;
        this.lookups = lookups;
        this.served = served;
        notifier.api().onChoices(this::onChoices);
        thread.scheduleWithFixedDelay(() -> attempt(this::poll), 0, POLL_SECONDS, TimeUnit.SECONDS);
        symbolChanges = new SymbolChanges(outbox, lookups);
    }

    /** The name by which the notifier knows a trader. */
    public static String person(final int participantId, final String name)
    {
        return Notices.person(participantId, name);
    }

    private void onChoices(final String person, final Set<Topic> topics)
    {
        if (!needsCursor(topics))
        {
            outbox.end(person);
        }
        // He may have chosen again meanwhile, at another gateway.
        if (needsCursor(outbox.topics(person)) && outbox.cursor(person).isEmpty())
        {
            if (CustodianNotices.isCustodian(person))
            {
                // From the first payment on, so that it hears of the withdrawals that wait already.
                outbox.begin(person, 0);
                return;
            }
            final long newestSeq = subscriptions.eventSeq().join();
            final long cursor = outbox.begin(person, subscriptions.epochs().id(newestSeq));
            thread.execute(() -> attempt(() -> follow(person, cursor)));
        }
    }

    // The market data gateways tell of alerts.
    private static boolean needsCursor(final Set<Topic> topics)
    {
        return topics.stream().anyMatch(topic -> Topic.ALERT != topic);
    }

    private void poll()
    {
        final Map<String, Long> cursors = outbox.cursors(Notices.PERSON_PREFIX);
        final boolean movesQuietOnes = ++polls % POLLS_PER_QUIET_MOVE == 0;
        for (final Follower follower : List.copyOf(followers.values()))
        {
            if (!cursors.containsKey(follower.person))
            {
                follower.end();
            }
            else
            {
                attempt(() -> follower.tend(movesQuietOnes));
            }
        }
        cursors.forEach(this::follow);
    }

    private void follow(final String person, final long cursor)
    {
        if (served.has(Notices.participantId(person)) && !followers.containsKey(person))
        {
            new Follower(person, cursor).start(cursor);
        }
    }

    private void attempt(final Runnable work)
    {
        try
        {
            work.run();
        }
        catch (final DatabaseException e)
        {
            // The notifier has told the log. The next poll tries again.
            LOGGER.log(System.Logger.Level.DEBUG, "notices for traders wait for a database", e);
        }
        catch (final RuntimeException e)
        {
            warn("notices for traders wait: " + e);
        }
    }

    // One cause may hit every trader.
    private void warn(final String text)
    {
        final boolean isDue = System.nanoTime() - nextWarningNs >= 0 && !thread.isShutdown();
        nextWarningNs = isDue ? System.nanoTime() + WARNING_PAUSE_NS : nextWarningNs;
        LOGGER.log(isDue ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG, text);
    }

    /** One subscription to a trader's updates. A new one takes its place after a failure. */
    private final class Follower implements AccountListener, Updates.Watcher
    {
        private final int participantId;
        private final String person;
        private final Notices words;
        private final PaymentNotices payments;
        private CompletableFuture<Updates.Subscription> subscription;
        // As last seen. Another gateway may have moved it since.
        private long cursor;
        private Instant newestTold = Instant.EPOCH;
        private volatile Epochs epochs;
        private volatile Throwable failure;
        // Guarded by this. Invariant: it has the notices of all events behind the cursor, up to reachedId.
        private final List<Notices.OfEvent> unstored = new ArrayList<>();
        private long reachedId;

        Follower(final String person, final long cursor)
        {
            this.person = person;
            participantId = Notices.participantId(person);
            words = new Notices(person);
            this.cursor = cursor;
            payments = new PaymentNotices(person);
        }

        /** Of an event that a restore has lost, it goes on behind the last that was kept. Later ids are higher. */
        void start(final long afterId)
        {
            add(afterId, List.of());
            subscription = subscriptions.eventSeq().thenCompose(newest ->
            {
                final Epochs known = subscriptions.epochs();
                final boolean isRestoredSince =
                    !known.restores().isEmpty() && afterId < Epochs.id(known.current(), known.afterSeq());
                return (isRestoredSince ? requireSameName() : completedFuture(null))
                    .thenCompose(same -> subscriptions.follow(participantId, known.id(known.seq(afterId)), this));
            });
            followers.put(person, this);
            subscription.exceptionally(refusal ->
            {
                onFailure(refusal instanceof CompletionException ? refusal.getCause() : refusal);
                return null;
            });
        }

        private CompletableFuture<Void> requireSameName()
        {
            final CompletableFuture<Boolean> isKept = lookups.isLost(participantId).thenCompose(isLost -> isLost ?
                completedFuture(false) :
                lookups.identityNow(participantId).thenApply(now -> person.equals(person(participantId, now.name()))));
            return isKept.thenAccept(isSame ->
            {
                if (!isSame)
                {
                    thread.execute(() -> attempt(() -> outbox.end(person)));
                    throw new IllegalStateException("a restore has lost " + person);
                }
            });
        }

        @Override
        public void onBegin(final long afterSeq)
        {
            epochs = subscriptions.epochs();
        }

        @Override
        public void onUpdates(final List<Update> updates)
        {
            add(updates.get(updates.size() - 1).eventId(), payments.explain(updates, words.of(updates)));
        }

        @Override
        public void onPayment(final PaymentUpdate update)
        {
            add(update.eventId(), payments.of(update));
        }

        @Override
        public void onNewDestination(final NewDestination added)
        {
            add(added.eventId(), List.of(payments.of(added)));
        }

        @Override
        public void onNewKey(final long eventSeq, final long timeNs)
        {
            final long eventId = epochs.id(eventSeq);
            add(eventId, List.of(words.ofNewKey(eventId, Instant.EPOCH.plusNanos(timeNs), null)));
        }

        /** A new key's id is read here, as the thread of the updates must not wait for a commit. */
        private Notice completed(final Notices.OfEvent told)
        {
            final Notice notice = told.notice();
            return !"api_key.added".equals(notice.type()) ? notice : words.ofNewKey(told.eventId(), notice.time(),
                subscriptions.addedKeyId(epochs.seq(told.eventId())).join().orElse(null)).notice();
        }

        @Override
        public void onCancelByOperator(final Execution cancel)
        {
            add(cancel.eventId(), List.of(words.ofOperatorsCancel(cancel)));
        }

        private synchronized void add(final long eventId, final List<Notices.OfEvent> notices)
        {
            if (unstored.isEmpty() && !notices.isEmpty())
            {
                tendSoon();
            }
            unstored.addAll(notices);
            reachedId = Math.max(reachedId, eventId);
        }

        @Override
        public synchronized boolean isReady()
        {
            return unstored.size() < UNSTORED_MAX;
        }

        @Override
        public void onFailure(final Throwable cause)
        {
            failure = cause;
            if (cause instanceof NotKeptException)
            {
                tendSoon();
            }
        }

        private void tendSoon()
        {
            thread.schedule(() -> attempt(() -> tend(false)), GATHER_MS, TimeUnit.MILLISECONDS);
        }

        /** Stores what has come, and ends after a failure. The next poll then begins anew at the cursor. */
        void tend(final boolean movesQuietOne)
        {
            final Throwable cause = failure;
            if (followers.get(person) != this)
            {
                return;
            }
            if (cause instanceof VenueRestoredException)
            {
                toldBeforeRestore.merge(person, newestTold, BinaryOperator.maxBy(Comparator.naturalOrder()));
            }
            else
            {
                store(movesQuietOne);
            }
            if (cause instanceof NotKeptException)
            {
                skipWhatIsNotKept();
            }
            else if (null != cause)
            {
                warn("the notices of participant " + participantId + " begin anew behind event " + cursor + ": " +
                    cause);
                end();
            }
        }

        private void skipWhatIsNotKept()
        {
            final long keptId = epochs.id(subscriptions.keptAfter(participantId, epochs.seq(cursor)).join());
            if (keptId > cursor)
            {
                warn("the records do not keep all events from " + (cursor + 1) + " to " + keptId + ", so participant " +
                    participantId + " gets no notices of them. The same may hold for others");
            }
            end();
            final Follower next = new Follower(person, cursor);
            next.start(Math.max(cursor, keptId));
            next.store(true);
        }

        private void store(final boolean movesQuietOne)
        {
            final List<Notices.OfEvent> taken;
            final long toId;
            synchronized (this)
            {
                taken = List.copyOf(unstored);
                toId = reachedId;
            }
            final Instant toldUpTo = toldBeforeRestore.getOrDefault(person, Instant.EPOCH);
            while (cursor < toId && (movesQuietOne || !taken.isEmpty()))
            {
                final long fromId = cursor;
                final List<Notice> notices =
                    taken.stream().filter(each -> each.eventId() > fromId).map(this::completed)
                    .filter(notice -> notice.time().isAfter(toldUpTo)).toList();
                final OptionalLong now =
                    outbox.post(person, fromId, toId, notices) ? OptionalLong.of(toId) : outbox.cursor(person);
                if (now.isEmpty())
                {
                    end();
                    return;
                }
                cursor = now.getAsLong();
            }
            newestTold = taken.isEmpty() ? newestTold : taken.get(taken.size() - 1).notice().time();
            synchronized (this)
            {
                unstored.subList(0, taken.size()).clear();
                if (!unstored.isEmpty())
                {
                    tendSoon();
                }
            }
        }

        void end()
        {
            followers.remove(person, this);
            subscription.thenAccept(Updates.Subscription::close);
        }
    }

    /** What is not stored yet is told by another gateway, or after the next start. */
    @Override
    public void close()
    {
        symbolChanges.close();
        thread.shutdownNow();
        custodians.close();
        Threads.await(() -> thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS));
    }
}
