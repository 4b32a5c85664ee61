package io.gavel.gateway.alerts;

import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeHistory;
import io.gavel.gateway.republish.ApiException;
import io.gavel.gateway.republish.ShardIds;
import io.gavel.gateway.republish.TradeListener;
import io.gavel.notifier.AlertCall;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.Listing;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Keeps the alerts, looks at each trade, and tells users of the conditions that it meets. All of that is done on a
 * thread of its own, which gets the trades from the feed's thread, and requests from any.
 *
 * <p>A trigger is stored before anybody is told of it. After a kill, the trade that was being looked at is looked at
 * again, and what it had triggered already isn't triggered twice.
 */
public final class AlertDesk implements Alerts, TradeListener
{
    /** Alerts that a user may have. */
    public static final int ALERTS_OF_USER_MAX = 10_000;

    /** Triggers that a client can have missed, and still be told of on its connection. */
    public static final int MISSED_MAX = 1_000;

    private static final Logger LOGGER = System.getLogger(AlertDesk.class.getName());
    private static final int TRADES_WAITING_MAX = 1 << 18;
    private static final int TASKS_MAX = 1 << 14;
    private static final int TASKS_AT_ONCE = 64;
    private static final int TRADES_AT_ONCE = 64;
    private static final int EXPIRIES_AT_ONCE = 64;
    private static final long IDLE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final OneToOneConcurrentArrayQueue<News> trades =
        new OneToOneConcurrentArrayQueue<>(TRADES_WAITING_MAX);
    private final ManyToOneConcurrentArrayQueue<Runnable> tasks = new ManyToOneConcurrentArrayQueue<>(TASKS_MAX);
    // Null where the notifier is the caller's.
    private final Notifier ownNotifier;
    private final int alertsMax;
    private final AgentRunner runner;
    private final Sleeper sleeper = new Sleeper();
    private final AlertStore store;
    private final TriggerRelay relay;
    private final AlertBook book = new AlertBook();
    // Of all of these the key is a time, or stands for a user; the id is an alert's or a trigger's.
    private final Timers ownTimers = new Timers(new SortedPairs(), new SortedPairs());
    private final Timers outsideTimers = new Timers(new SortedPairs(), new SortedPairs());
    private final SortedPairs alertsOfUsers = new SortedPairs();
    private final SortedPairs triggersOfUsers = new SortedPairs();
    private final SortedPairs deadOfUsers = new SortedPairs();
    private final Subscribers subscribers = new Subscribers();
    private final LongArrayList found = new LongArrayList();
    private final Long2LongHashMap outsideLastTicks = new Long2LongHashMap(0);
    // The instruments whose successors another shard has.
    private final IntHashSet movedIds = new IntHashSet();
    private long nextTriggerId;
    private volatile long newestTriggerId;
    private volatile int pending;
    private volatile long tradesLookedAt;
    private volatile boolean isClosed;

    /** When alerts go on, and when they end. Our own venue has the log's time, and other venues the gateway's. */
    private record Timers(SortedPairs resumes, SortedPairs expiries)
    {
    }

    /** What the feed's thread hands over, in the order of the events. */
    private interface News
    {
        long eventSeq();
    }

    /** A trade with what it needs to be told to people. */
    private record PublicTrade(Listing instrument, List<Listing> predecessors, Trade trade, long eventSeq)
        implements News
    {
    }

    private record Split(int instrumentId, long eventSeq) implements News
    {
    }

    /** Instruments that have moved to other shards, by their ids. */
    private record Moves(Map<Integer, Listing> instruments, boolean areAll, long eventSeq, long timeNs) implements News
    {
    }

    /**
     * Opens the alerts of a directory; they are loaded while it already takes trades and requests. Where they can't be,
     * it closes itself.
     *
     * @param directory that nobody else uses.
     * @param alertsMax that there is room for, the same each time for a directory.
     * @param webhook   closed with it.
     * @throws IOException where the directory can't be used, or was begun with room for another number.
     */
    public AlertDesk(final Path directory, final int alertsMax, final Webhook webhook) throws IOException
    {
        this(directory, alertsMax, webhook, 1_000, AlertStore.TRIGGER_ROOM);
    }

    /**
     * With another pause behind the first attempt to tell a webhook; each one after that is four times as long. Less
     * room for triggers makes the files quicker to open.
     */
    AlertDesk(
        final Path directory, final int alertsMax, final Webhook webhook, final long firstPauseMs,
        final int triggerRoom)
        throws IOException
    {
        this(directory, alertsMax,
            Notifier.open(ownNotifier(directory, Map.of("retry.ms", Long.toString(firstPauseMs))))
            .start(Webhooks.asPost(webhook)), true, triggerRoom);
    }

    /** The same with a notifier that the caller closes afterwards. */
    public AlertDesk(final Path directory, final int alertsMax, final Notifier notifier) throws IOException
    {
        this(directory, alertsMax, notifier, false, AlertStore.TRIGGER_ROOM);
    }

    private AlertDesk(final Path directory, final int alertsMax, final Notifier notifier, final boolean isOwn,
        final int triggerRoom) throws IOException
    {
        this.alertsMax = alertsMax;
        ownNotifier = isOwn ? notifier : null;
        try
        {
            AlertMigration.noteNotifier(directory, notifier.settings());
            relay = new TriggerRelay(this, notifier.outbox(), directory);
            store = new AlertStore(directory, alertsMax, triggerRoom);
        }
        catch (final IOException | RuntimeException e)
        {
            CloseHelper.quietClose(ownNotifier);
            throw e;
        }
        runner = new AgentRunner(sleeper,
            error -> LOGGER.log(Level.ERROR, "alerts: " + error.getMessage(), error), null, new Loop());
        AgentRunner.startOnThread(runner);
    }

    /** The notifier that a directory has where no other one is named, with more of its settings. */
    public static NotifierSettings ownNotifier(final Path directory, final Map<String, String> more)
    {
        final Map<String, String> values = new HashMap<>(more);
        values.put("database", directory.resolve("notifier.db").toString());
        return NotifierSettings.of(values);
    }

    /** Refuses the alerts of a directory where their format version is unknown. Writes nothing. */
    public static void inspect(final Path directory) throws IOException
    {
        AlertStore.versionFile(directory).check();
    }

    /** The thread's work. */
    private final class Loop implements Agent
    {
        @Override
        public void onStart()
        {
            try
            {
                store.open();
                load();
            }
            catch (final IOException | RuntimeException e)
            {
                throw new IllegalStateException("they can't be loaded, and the gateway goes on without them: " +
                    e.getMessage(), e);
            }
        }

        @Override
        public int doWork()
        {
            final int work = trades.drain(AlertDesk.this::look, TRADES_AT_ONCE);
            return work + tasks.drain(Runnable::run, TASKS_AT_ONCE);
        }

        /** Also where the alerts could not be loaded: the feed goes on without them. */
        @Override
        public void onClose()
        {
            isClosed = true;
            tasks.drain(Runnable::run);
        }

        @Override
        public String roleName()
        {
            return "alerts";
        }
    }

    private void load() throws IOException
    {
        final List<Long> pendingIds = new ArrayList<>();
        nextTriggerId = store.recover(trigger ->
        {
            index(trigger);
            if (Trigger.State.PENDING == trigger.state())
            {
                pendingIds.add(trigger.id());
            }
        });
        store.forEachAlert(this::index);
        // A power cut may have lost the step to a shard's ids.
        nextTriggerId = Math.max(nextTriggerId, store.triggerIdMin() - store.triggerIdMin() % ShardIds.PER_SHARD);
        // Each id that is left out ends an old trigger's time, as if it had been given out.
        for (; nextTriggerId < store.triggerIdMin(); nextTriggerId++)
        {
            forget(nextTriggerId - AlertStore.TRIGGERS_MAX);
        }
        store.begin(nextTriggerId);
        newestTriggerId = nextTriggerId - 1;
        Collections.sort(pendingIds);
        relay.start(newestTriggerId, pendingIds);
    }

    private void index(final Alert alert)
    {
        alertsOfUsers.add(key(alert.user()), alert.id());
        if (Alert.NEVER != alert.expiresNs())
        {
            timers(alert).expiries().add(alert.expiresNs(), alert.id());
        }
        book.arm(alert, alert.condition(), timers(alert).resumes());
    }

    private void index(final Trigger trigger)
    {
        final long user = key(trigger.user());
        triggersOfUsers.add(user, trigger.id());
        if (Trigger.State.PENDING == trigger.state())
        {
            pending++;
        }
        else if (Trigger.State.DEAD == trigger.state())
        {
            deadOfUsers.add(user, trigger.id());
        }
    }

    /** Stands for a user. Others may have the same one, so who asks for a user's looks at the name too. */
    private static long key(final String user)
    {
        return UUID.nameUUIDFromBytes(user.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }

    /** Before the feed's thread begins: fills the windows with a checkpoint's trades since the last splits. */
    public void remember(final Markets markets)
    {
        final Map<Integer, Long> splitsNs = markets.splitsNs();
        for (final Market market : markets.all())
        {
            final long splitNs = splitsNs.getOrDefault(market.instrument().base().assetId(), Long.MIN_VALUE);
            final List<Trade> newestFirst = market.trades().newest(TradeHistory.CAPACITY);
            for (int i = newestFirst.size() - 1; i >= 0; i--)
            {
                if (newestFirst.get(i).timeNs() > splitNs)
                {
                    onTrade(market, newestFirst.get(i), 0);
                }
            }
        }
    }

    /** Any thread: whether no trade is looked at any more. */
    public boolean isClosed()
    {
        return isClosed;
    }

    /** Feed's thread: whether there are trades that were not looked at yet, and would be lost by a kill. */
    public boolean isBehind()
    {
        return trades.addedCount() != tradesLookedAt;
    }

    /** {@inheritDoc} Waits where far too many are waiting. */
    @Override
    public void onTrade(final Listing instrument, final Trade trade, final long eventSeq)
    {
        offer(new PublicTrade(instrument, List.of(), trade, eventSeq));
    }

    /** {@inheritDoc} The alerts of its predecessors look at it too. */
    @Override
    public void onTrade(final Market market, final Trade trade, final long eventSeq)
    {
        offer(new PublicTrade(market.instrument(), market.predecessors(), trade, eventSeq));
    }

    /** {@inheritDoc} The alerts of their predecessors end, since no trade here will meet them. */
    @Override
    public void onElsewhere(final List<Market> markets, final boolean areAll, final long eventSeq)
    {
        final Map<Integer, Listing> moved = new HashMap<>();
        markets.forEach(market -> market.predecessors().forEach(each -> moved.put(each.instrumentId(), each)));
        offer(new Moves(moved, areAll, eventSeq, markets.stream().mapToLong(Market::timeNs).max().orElse(0)));
    }

    /** Feed's thread: looks at any event of the venue, for splits. */
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (InstrumentAdjustedDecoder.TEMPLATE_ID == templateId)
        {
            final InstrumentAdjustedDecoder event =
                new InstrumentAdjustedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (event.newShares() != event.oldShares())
            {
                offer(new Split(event.instrumentId(), eventSeq));
            }
        }
    }

    private void offer(final News next)
    {
        while (!trades.offer(next) && !isClosed)
        {
            LockSupport.parkNanos(IDLE_MAX_NS);
        }
        sleeper.wake();
    }

    private void look(final News next)
    {
        try
        {
            if (next instanceof final PublicTrade trade)
            {
                lookAt(trade);
            }
            else if (next instanceof Split split)
            {
                book.onSplit(split.instrumentId());
            }
            else
            {
                endAlertsOf((Moves)next);
            }
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(Level.ERROR, "alerts: event " + next.eventSeq() + " was not looked at", e);
        }
        finally
        {
            tradesLookedAt = trades.removedCount();
        }
    }

    private void lookAt(final PublicTrade next)
    {
        final int instrumentId = next.instrument().instrumentId();
        book.follow(next.instrument(), next.predecessors(), id -> store.alert(id).condition());
        final Trade trade = next.trade();
        if (OutsideMarkets.isOutside(next.instrument().symbol()))
        {
            // Such a trade never comes again, so there is no place to go on from.
            meet(next, outsideLastTicks.put(instrumentId, trade.priceTicks()), outsideTimers);
            store.finish(nextTriggerId);
            return;
        }
        if (next.eventSeq() > 0 && next.eventSeq() <= store.eventSeq() && trade.timeNs() > store.timeNs())
        {
            LOGGER.log(Level.WARNING, "alerts have looked at trades up to event " + store.eventSeq() +
                ", and event " + next.eventSeq() + " is newer: the venue was restored from a backup, or is another " +
                "one. They look at its trades from here on");
            store.restartBehind(next.eventSeq() - 1);
            book.forgetSuccessors(id -> store.alert(id).condition());
            book.follow(next.instrument(), next.predecessors(), id -> store.alert(id).condition());
        }
        if (next.eventSeq() <= store.eventSeq())
        {
            book.onOldTrade(instrumentId, trade);
            return;
        }
        meet(next, store.lastTicks(instrumentId), ownTimers);
        store.finish(next.eventSeq(), trade.timeNs(), instrumentId, trade.priceTicks(), nextTriggerId);
    }

    private void endAlertsOf(final Moves moves)
    {
        final boolean hasNews = !movedIds.containsAll(moves.instruments().keySet());
        if (moves.areAll())
        {
            // A restore may have lost a move.
            movedIds.clear();
        }
        movedIds.addAll(moves.instruments().keySet());
        if (!hasNews)
        {
            return;
        }
        found.clear();
        store.forEachAlert(alert ->
        {
            if (moves.instruments().containsKey(alert.condition().instrumentId()) && !alert.isExpiredAt(moves.timeNs()))
            {
                found.addLong(alert.id());
            }
        });
        for (final long id : LongStream.of(found.toLongArray()).sorted().toArray())
        {
            final Alert alert = store.alert(id);
            final Listing instrument = moves.instruments().get(alert.condition().instrumentId());
            tellUser(alert, new Cause(instrument, null, moves.eventSeq(), moves.timeNs()));
            store.finish(nextTriggerId);
        }
    }

    /** Triggers the alerts whose conditions a trade meets. */
    private void meet(final PublicTrade next, final long lastTicks, final Timers timers)
    {
        final int instrumentId = next.instrument().instrumentId();
        final Trade trade = next.trade();
        passTime(timers, trade.timeNs());
        found.clear();
        book.onTrade(instrumentId, lastTicks, trade, found);
        for (int i = 0; i < found.size(); i++)
        {
            final Alert alert = store.alert(found.getLong(i));
            if (!alert.isExpiredAt(trade.timeNs()))
            {
                tellUser(alert, new Cause(next.instrument(), trade, next.eventSeq()));
            }
        }
    }

    private Timers timers(final Alert alert)
    {
        return OutsideMarkets.isOutside(alert.condition().symbol()) ? outsideTimers : ownTimers;
    }

    private void passTime(final Timers timers, final long timeNs)
    {
        book.resume(timers.resumes(), timeNs, id -> store.alert(id).condition());
        found.clear();
        timers.expiries().take(Long.MIN_VALUE, timeNs, EXPIRIES_AT_ONCE, found);
        for (int i = 0; i < found.size(); i++)
        {
            remove(store.alert(found.getLong(i)));
        }
    }

    private void tellUser(final Alert alert, final Cause cause)
    {
        final Trigger made = cause.trigger(nextTriggerId++, alert);
        final boolean hasNoRoom = Trigger.State.PENDING == made.state() && pending >= AlertStore.PENDING_MAX;
        final Trigger trigger = hasNoRoom ? made.with(Trigger.State.DEAD, 0) : made;
        store.put(trigger);
        onTold(alert, trigger);
        index(trigger);
        forget(trigger.id() - AlertStore.TRIGGERS_MAX);
        subscribers.tell(trigger);
        newestTriggerId = trigger.id();
        relay.wake();
    }

    /** The trigger is stored: the alert pauses, or is over. */
    private void onTold(final Alert alert, final Trigger trigger)
    {
        final Alert next = store.onTrigger(alert, trigger);
        if (null == next)
        {
            forget(alert);
        }
        else
        {
            book.arm(next, next.condition(), timers(next).resumes());
        }
    }

    private void remove(final Alert alert)
    {
        store.removeAlert(alert.id());
        forget(alert);
    }

    private void forget(final Alert alert)
    {
        book.remove(alert.condition(), alert.id());
        alertsOfUsers.remove(key(alert.user()), alert.id());
        timers(alert).expiries().remove(alert.expiresNs(), alert.id());
        timers(alert).resumes().remove(alert.pausedUntilNs(), alert.id());
    }

    /** Where it is one of the oldest; one whose webhook is still to be told is kept until then. */
    private void forget(final long triggerId)
    {
        final Trigger trigger = triggerId > 0 ? store.trigger(triggerId) : null;
        if (null != trigger && Trigger.State.PENDING != trigger.state())
        {
            store.removeTrigger(triggerId);
            triggersOfUsers.remove(key(trigger.user()), triggerId);
            deadOfUsers.remove(key(trigger.user()), triggerId);
        }
    }

    long newestTriggerId()
    {
        return newestTriggerId;
    }

    /** Any thread: whether a webhook is still to be told. */
    boolean hasPending()
    {
        return pending > 0;
    }

    /** Those of some ids that are still kept. */
    CompletableFuture<List<Trigger>> triggers(final List<Long> ids)
    {
        return ask(() -> ids.stream().map(store::trigger).filter(Objects::nonNull).toList());
    }

    /** Notes how webhooks have answered. */
    CompletableFuture<Void> onOutcomes(final List<AlertCall.Outcome> outcomes)
    {
        return ask(() ->
        {
            outcomes.forEach(this::onOutcome);
            return null;
        });
    }

    private void onOutcome(final AlertCall.Outcome outcome)
    {
        final Trigger before = store.trigger(outcome.triggerId());
        if (null != before && Trigger.State.NO_WEBHOOK != before.state())
        {
            pending -= Trigger.State.PENDING == before.state() ? 1 : 0;
            deadOfUsers.remove(key(before.user()), before.id());
            final Trigger trigger = before.with(TriggerNotices.state(outcome), outcome.attempts());
            store.put(trigger);
            index(trigger);
            if (trigger.id() < nextTriggerId - AlertStore.TRIGGERS_MAX)
            {
                forget(trigger.id());
            }
        }
    }

    private <T> CompletableFuture<T> ask(final Supplier<T> question)
    {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        final long tradesBefore = trades.addedCount();
        final boolean isTaken = tasks.offer(() ->
        {
            // An alert looks at no trade that came before it.
            while (!isClosed && trades.removedCount() < tradesBefore)
            {
                trades.drain(this::look, TRADES_AT_ONCE);
            }
            try
            {
                if (isClosed)
                {
                    throw unavailable();
                }
                answer.complete(question.get());
            }
            catch (final RuntimeException e)
            {
                answer.completeExceptionally(e);
            }
        });
        sleeper.wake();
        if (isClosed)
        {
            answer.completeExceptionally(unavailable());
        }
        else if (!isTaken)
        {
            answer.completeExceptionally(Refusals.overloaded());
        }
        return answer;
    }

    private static ApiException unavailable()
    {
        return new ApiException(503, Refusals.UNAVAILABLE,
            "this gateway can't use its alerts: its operator finds the reason in its log");
    }

    /**
     * Makes an alert, which looks at the trades from here on.
     *
     * @param pauseSeconds 0 for an alert that is over after the first time.
     * @param expiresNs    log time, or {@link Alert#NEVER}.
     * @param url          of a webhook, or empty.
     * @return stored; exceptionally an {@link ApiException} where there is no room.
     */
    public CompletableFuture<Alert> add(
        final String user,
        final Condition condition,
        final int pauseSeconds,
        final long expiresNs,
        final String url)
    {
        return ask(() ->
        {
            if (movedIds.contains(condition.instrumentId()))
            {
                throw Refusals.moved(condition);
            }
            if (alertsOfUsers.size(key(user)) >= ALERTS_OF_USER_MAX)
            {
                throw Refusals.userHasTooMany();
            }
            if (alertsOfUsers.size() >= alertsMax)
            {
                throw Refusals.gatewayHasTooMany(alertsMax);
            }
            final Alert alert = new Alert(store.newAlertId(), user, condition, pauseSeconds, 0, expiresNs, url);
            store.put(alert);
            index(alert);
            return alert;
        });
    }

    @Override
    public CompletableFuture<Alert> add(final Alert wanted, final int shardId, final Place after)
    {
        return useIdsOf(shardId).thenCompose(done ->
            add(wanted.user(), wanted.condition(), wanted.pauseSeconds(), wanted.expiresNs(), wanted.webhook()));
    }

    /** Gives later alerts and triggers ids from a shard's range, which no other shard's gateway uses. */
    public CompletableFuture<Void> useIdsOf(final int shardId)
    {
        return 0 == shardId ? CompletableFuture.completedFuture(null) : ask(() ->
        {
            store.raiseAlertId(ShardIds.of(shardId, 0));
            nextTriggerId = Math.max(nextTriggerId, ShardIds.of(shardId, 1));
            store.finish(nextTriggerId);
            return null;
        });
    }

    @Override
    public CompletableFuture<Alert> remove(final String user, final long id)
    {
        return ask(() ->
        {
            final Alert alert = store.alert(id);
            if (null == alert || !alert.user().equals(user))
            {
                return null;
            }
            remove(alert);
            return alert;
        });
    }

    @Override
    public CompletableFuture<List<Alert>> alerts(final String user, final long afterId, final int max)
    {
        return ask(() ->
        {
            found.clear();
            alertsOfUsers.ids(key(user), afterId, max, found);
            return found.stream().map(store::alert).filter(alert -> alert.user().equals(user)).toList();
        });
    }

    @Override
    public CompletableFuture<List<Trigger>> triggers(
        final String user, final long afterId, final int max, final boolean isDead)
    {
        return isDead ? ask(() -> triggersOf(deadOfUsers, user, afterId, max)) : told(user, afterId, max, false);
    }

    @Override
    public CompletableFuture<List<Trigger>> ends(final String user, final long afterId, final int max)
    {
        return told(user, afterId, max, true);
    }

    private CompletableFuture<List<Trigger>> told(
        final String user, final long afterId, final int max, final boolean areEnds)
    {
        return ask(() ->
        {
            final List<Trigger> wanted = new ArrayList<>();
            List<Trigger> page = triggersOf(triggersOfUsers, user, afterId, max);
            while (!page.isEmpty())
            {
                page.stream().filter(each -> each.isEnd() == areEnds).limit(max - wanted.size()).forEach(wanted::add);
                page = wanted.size() == max ? List.of() :
                    triggersOf(triggersOfUsers, user, page.get(page.size() - 1).id(), max);
            }
            return wanted;
        });
    }

    private List<Trigger> triggersOf(final SortedPairs ids, final String user, final long afterId, final int max)
    {
        found.clear();
        ids.ids(key(user), afterId, max, found);
        return found.stream().map(store::trigger).filter(trigger -> trigger.user().equals(user)).toList();
    }

    @Override
    public CompletableFuture<Void> subscribe(final String user, final long afterId, final Consumer<byte[]> client)
    {
        return ask(() ->
        {
            subscribers.add(user, client, afterId, afterId < 0 ? List.of() :
                triggersOf(triggersOfUsers, user, afterId, MISSED_MAX + 1), nextTriggerId - 1);
            return null;
        });
    }

    @Override
    public void unsubscribe(final String user, final Consumer<byte[]> client)
    {
        tell(() -> subscribers.remove(user, client));
    }

    /** Has something done that can't be refused. */
    private void tell(final Runnable task)
    {
        while (!isClosed && !tasks.offer(task))
        {
            LockSupport.parkNanos(IDLE_MAX_NS);
        }
    }

    /** Stops looking at trades. What was stored stays, and the next start goes on behind the last trade. */
    @Override
    public void close()
    {
        isClosed = true;
        CloseHelper.quietCloseAll(runner, relay, ownNotifier, store);
    }
}
