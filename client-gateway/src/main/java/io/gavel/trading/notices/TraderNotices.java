package io.gavel.trading.notices;

import io.gavel.cache.RecentMap;
import io.gavel.client.QueryRejectedException;
import io.gavel.database.DatabaseException;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Topic;
import io.gavel.process.Threads;
import io.gavel.schema.RejectReason;
import io.gavel.threads.VitalThreads;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.LimitWarning;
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

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Tells traders what the records have of them. A trader who has chosen a topic has a <em>cursor</em> in the notifier's
 * database: the id of the last event that was told. Every gateway that serves him follows his updates while he is
 * among the {@link ActiveTraders}, and the first to move the cursor stores the notices. One thread does all that waits
 * for that database.
 */
public final class TraderNotices implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(TraderNotices.class.getName());
    private static final long POLL_SECONDS = 5;
    private static final long WALK_MS = 250;
    private static final int WALKED_PAGES_MAX = 16;
    // A quiet trader is followed for so many polls, unless others need the room.
    private static final int QUIET_POLLS = 12;
    private static final int FOLLOWERS_MAX = 10_000;
    private static final int LAST_TOLD_MAX = 65_536;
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
    private final Map<String, Told> lastTold = RecentMap.of(LAST_TOLD_MAX);
    private final ActiveTraders active;
    private long polls;
    private long nextWarningNs = System.nanoTime();

    private record Told(int epoch, Instant time)
    {
    }

    /** Begins to follow the served traders who have chosen a topic or do so later, and custodians with a webhook. */
    public TraderNotices(final Notifier notifier, final Subscriptions subscriptions, final Lookups lookups,
        final Custody custody, final ParticipantSet served)
    {
        outbox = notifier.outbox();
        custodians = new CustodianNotices(outbox, custody, lookups);
        this.subscriptions = subscriptions;
        this.lookups = lookups;
        this.served = served;
        active = new ActiveTraders(outbox, subscriptions, served, this::follow);
        notifier.api().onChoices(this::onChoices);
        VitalThreads.repeat(thread, () -> attempt(this::walk), 0, WALK_MS, TimeUnit.MILLISECONDS);
        VitalThreads.repeat(thread, () -> attempt(this::poll), 0, POLL_SECONDS, TimeUnit.SECONDS);
        symbolChanges = new SymbolChanges(outbox, lookups, served);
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
            thread.execute(() -> attempt(() -> follow(person, cursor, cursor)));
        }
    }

    // The market data gateways tell of alerts.
    private static boolean needsCursor(final Set<Topic> topics)
    {
        return topics.stream().anyMatch(topic -> Topic.ALERT != topic);
    }

    private void walk()
    {
        if (followers.size() >= FOLLOWERS_MAX)
        {
            List.copyOf(followers.values()).forEach(follower -> attempt(() -> follower.leaveIfTold(0)));
        }
        boolean hasMore = true;
        for (int i = 0; i < WALKED_PAGES_MAX && hasMore && followers.size() < FOLLOWERS_MAX; i++)
        {
            hasMore = active.walk(lookups.recordsEventSeq());
        }
    }

    private void poll()
    {
        polls++;
        for (final Follower follower : List.copyOf(followers.values()))
        {
            attempt(null == follower.failure ? () -> follower.leaveIfTold(QUIET_POLLS) : follower::beginAnew);
        }
        active.onTold(followers.values().stream().mapToLong(each -> each.toldId).min().orElse(Long.MAX_VALUE));
    }

    private void follow(final String person, final long cursor, final long toldId)
    {
        if (served.has(Notices.participantId(person)) && !followers.containsKey(person))
        {
            new Follower(person, cursor).start(toldId);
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
        // He has nothing untold up to this event. The cursor moves only with a notice, as each move is a commit.
        private long toldId;
        private long toldAtPoll = polls;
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
            toldId = afterId;
            add(afterId, List.of());
            final long namedId = Math.min(cursor, afterId);
            subscription = subscriptions.eventSeq().thenCompose(newest ->
            {
                final Epochs known = subscriptions.epochs();
                final boolean isRestoredSince =
                    !known.restores().isEmpty() && namedId < Epochs.id(known.current(), known.afterSeq());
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
            // The venue has a trader who is disabled, but does not tell his name.
            return isKept.exceptionallyCompose(refusal -> refusal.getCause() instanceof QueryRejectedException e &&
                RejectReason.NOT_PERMITTED == e.reason() ? completedFuture(true) : isKept).thenAccept(isSame ->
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
        public void onLimitWarning(final LimitWarning warning)
        {
            add(warning.eventId(), List.of(words.of(warning)));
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
            thread.schedule(() -> attempt(this::tend), GATHER_MS, TimeUnit.MILLISECONDS);
        }

        private void tend()
        {
            if (followers.get(person) == this && failure instanceof NotKeptException)
            {
                beginAnew();
            }
            else if (followers.get(person) == this && null == failure)
            {
                store();
            }
        }

        /** Stores what has come, and ends if he has been quiet for so many polls. */
        void leaveIfTold(final int quietPolls)
        {
            if (null == failure && subscription.isDone() && !subscription.isCompletedExceptionally())
            {
                final long deliveredSeq = subscription.join().deliveredSeq();
                store();
                toldId = Math.max(toldId, deliveredSeq < 0 ? 0 : epochs.id(deliveredSeq));
                if (toldId >= active.walkedId() && polls - toldAtPoll >= quietPolls)
                {
                    end();
                }
            }
        }

        /** Has another take its place after a failure. */
        void beginAnew()
        {
            if (!(failure instanceof VenueRestoredException))
            {
                store();
            }
            if (failure instanceof NotKeptException)
            {
                skipWhatIsNotKept();
            }
            else
            {
                warn("the notices of participant " + participantId + " begin anew behind event " + toldId + ": " +
                    failure);
            }
            final OptionalLong now = outbox.cursor(person);
            end();
            now.ifPresent(place -> follow(person, place, Math.max(place, toldId)));
        }

        private void skipWhatIsNotKept()
        {
            final long keptId = epochs.id(subscriptions.keptAfter(participantId, epochs.seq(toldId)).join());
            if (keptId > toldId)
            {
                warn("the records do not keep all events from " + (toldId + 1) + " to " + keptId + ", so participant " +
                    participantId + " gets no notices of them. The same may hold for others");
                toldId = keptId;
            }
        }

        private void store()
        {
            final List<Notices.OfEvent> taken;
            final long toId;
            synchronized (this)
            {
                taken = List.copyOf(unstored);
                toId = reachedId;
            }
            while (cursor < toId && !taken.isEmpty())
            {
                final long fromId = cursor;
                final List<Notice> notices =
                    taken.stream().filter(each -> each.eventId() > fromId).map(this::completed)
                    .filter(notice -> notice.time().isAfter(toldBeforeRestore())).toList();
                final OptionalLong now =
                    outbox.post(person, fromId, toId, notices) ? OptionalLong.of(toId) : outbox.cursor(person);
                if (now.isEmpty())
                {
                    end();
                    return;
                }
                cursor = now.getAsLong();
            }
            toldId = Math.max(toldId, toId);
            toldAtPoll = taken.isEmpty() ? toldAtPoll : polls;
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

        private Instant toldBeforeRestore()
        {
            final Told told = lastTold.get(person);
            return null != told && told.epoch < epochs.current() ? told.time : Instant.EPOCH;
        }

        void end()
        {
            if (null != epochs && newestTold.isAfter(toldBeforeRestore()))
            {
                lastTold.put(person, new Told(epochs.current(), newestTold));
            }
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
