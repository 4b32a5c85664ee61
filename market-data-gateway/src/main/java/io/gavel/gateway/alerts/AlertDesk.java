package io.gavel.gateway.alerts;

import io.gavel.format.Disks;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeHistory;
import io.gavel.gateway.republish.TradeListener;
import io.gavel.http.ApiException;
import io.gavel.http.ShardIds;
import io.gavel.notifier.AlertCall;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.process.AgentThread;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.Listing;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the alerts, looks at each trade, and tells users of the conditions that it meets. All of that is done on a
 * thread of its own, which gets the trades from the feed's thread, and requests from any.
 *
 * <p>This class has the thread and its queues. {@link KeptAlerts} and {@link KeptTriggers} do the work.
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
    private static final long IDLE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final OneToOneConcurrentArrayQueue<News> trades =
        new OneToOneConcurrentArrayQueue<>(TRADES_WAITING_MAX);
    private final ManyToOneConcurrentArrayQueue<Runnable> tasks = new ManyToOneConcurrentArrayQueue<>(TASKS_MAX);
    // Null where the notifier is the caller's.
    private final Notifier ownNotifier;
    private final AgentThread runner;
    // The thread has no deadlines, so its work does not shorten its sleeps.
    private final Sleeper sleeper = new Sleeper().alertedBy(() -> 0);
    private final Path directory;
    private final AlertStore store;
    private final TriggerRelay relay;
    private final KeptTriggers triggers;
    private final KeptAlerts alerts;
    private final Subscribers subscribers = new Subscribers();
    private volatile long newestTriggerId;
    private volatile long tradesLookedAt;
    private volatile boolean isClosed;

    /** What the feed's thread hands over, in the order of the events. */
    private record News(long eventSeq, Runnable work)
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
        this.directory = directory;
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
        triggers = new KeptTriggers(store);
        alerts = new KeptAlerts(store, alertsMax, triggers, this::onTrigger);
        runner = new AgentThread(sleeper,
            error -> LOGGER.log(Level.ERROR, "alerts: " + error.getMessage(), error), new Loop());
        runner.start();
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
                final List<Long> pendingIds = triggers.load();
                alerts.load();
                newestTriggerId = triggers.nextId() - 1;
                relay.start(newestTriggerId, pendingIds);
            }
            catch (final IOException | RuntimeException e)
            {
                if (Disks.isFull(directory))
                {
                    throw new IllegalStateException("they can't be loaded on a full disk: " + e.getMessage(), e);
                }
                // A new start would go on without what is damaged, and that is for a person to decide.
                isClosed = true;
                LOGGER.log(Level.ERROR,
                    "alerts: they can't be loaded, and the gateway goes on without them: " + e.getMessage(), e);
            }
        }

        @Override
        public int doWork()
        {
            final int work = isClosed ? 0 : trades.drain(AlertDesk.this::look, TRADES_AT_ONCE);
            return work + tasks.drain(Runnable::run, TASKS_AT_ONCE);
        }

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

    /** Any thread: a clause for an operator, if no trade is looked at. */
    public Optional<String> problem()
    {
        return isClosed ? Optional.of("it can't use its alerts, and its log says why") : runner.problem();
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
        offer(eventSeq, () -> alerts.onTrade(instrument, List.of(), trade, eventSeq));
    }

    /** {@inheritDoc} The alerts of its predecessors look at it too. */
    @Override
    public void onTrade(final Market market, final Trade trade, final long eventSeq)
    {
        final Listing instrument = market.instrument();
        final List<Listing> predecessors = market.predecessors();
        offer(eventSeq, () -> alerts.onTrade(instrument, predecessors, trade, eventSeq));
    }

    /** {@inheritDoc} The alerts of their predecessors end, since no trade here will meet them. */
    @Override
    public void onElsewhere(final List<Market> markets, final boolean areAll, final long eventSeq)
    {
        final Map<Integer, Listing> moved = new HashMap<>();
        markets.forEach(market -> market.predecessors().forEach(each -> moved.put(each.instrumentId(), each)));
        final long timeNs = markets.stream().mapToLong(Market::timeNs).max().orElse(0);
        offer(eventSeq, () -> alerts.onMoves(moved, areAll, eventSeq, timeNs));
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
                final int instrumentId = event.instrumentId();
                offer(eventSeq, () -> alerts.onSplit(instrumentId));
            }
        }
    }

    private void offer(final long eventSeq, final Runnable work)
    {
        final News next = new News(eventSeq, work);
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
            next.work().run();
        }
        catch (final UncheckedIOException e)
        {
            // The next start looks at the trade again.
            VitalThreads.fail(e);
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

    private void onTrigger(final Trigger trigger)
    {
        subscribers.tell(trigger);
        newestTriggerId = trigger.id();
        relay.wake();
    }

    long newestTriggerId()
    {
        return newestTriggerId;
    }

    /** Any thread: whether a webhook is still to be told. */
    boolean hasPending()
    {
        return triggers.hasPending();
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
            outcomes.forEach(triggers::onOutcome);
            return null;
        });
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
            if (Disks.isFull(directory))
            {
                throw new ApiException(503, Refusals.UNAVAILABLE, "this gateway's disk is full: try again later");
            }

            return alerts.add(new Alert(0, user, condition, pauseSeconds, 0, expiresNs, url));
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
            triggers.raiseNextId(ShardIds.of(shardId, 1));
            store.finish(triggers.nextId());
            return null;
        });
    }

    @Override
    public CompletableFuture<Alert> remove(final String user, final long id)
    {
        return ask(() -> alerts.remove(user, id));
    }

    @Override
    public CompletableFuture<List<Alert>> alerts(final String user, final long afterId, final int max)
    {
        return ask(() -> alerts.of(user, afterId, max));
    }

    @Override
    public CompletableFuture<List<Trigger>> triggers(
        final String user, final long afterId, final int max, final boolean isDead)
    {
        return ask(() -> isDead ? triggers.dead(user, afterId, max) : triggers.told(user, afterId, max, false));
    }

    @Override
    public CompletableFuture<List<Trigger>> ends(final String user, final long afterId, final int max)
    {
        return ask(() -> triggers.told(user, afterId, max, true));
    }

    @Override
    public CompletableFuture<Void> subscribe(final String user, final long afterId, final Consumer<byte[]> client)
    {
        return ask(() ->
        {
            subscribers.add(user, client, afterId, afterId < 0 ? List.of() :
                triggers.all(user, afterId, MISSED_MAX + 1), triggers.nextId() - 1);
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
        sleeper.wake();
    }

    /** Stops looking at trades. What was stored stays, and the next start goes on behind the last trade. */
    @Override
    public void close()
    {
        isClosed = true;
        sleeper.alert();
        CloseHelper.quietCloseAll(runner, relay, ownNotifier, store);
    }
}
