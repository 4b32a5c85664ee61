package io.gavel.gateway.alerts;

import io.gavel.database.DatabaseException;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.TradeListener;
import io.gavel.http.ApiException;
import io.gavel.monitoring.Meters;
import io.gavel.notifier.AlertCall;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Store;
import io.gavel.process.AgentThread;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.Listing;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * Alerts in PostgreSQL, which several gateways share. Any of them takes any request. They share the instruments by
 * leases, and take over a dead gateway's instruments from its place in the events.
 */
public final class SharedAlerts implements Alerts, TradeListener
{
    private static final Logger LOGGER = System.getLogger(SharedAlerts.class.getName());
    private static final int CLOSE_TIMEOUT_MS = 3_000;
    private static final long OUTCOMES_MS = 250;
    private static final long TRIM_MS = 2_000;
    private static final int OUTCOMES_AT_ONCE = 2_000;

    private final Store store;
    private final Outbox outbox;
    private final int alertsMax;
    private final Matcher matcher;
    private final Sleeper sleeper = new Sleeper().sleepMaxNs(TimeUnit.MILLISECONDS.toNanos(10));
    private final AgentThread runner;
    private final TriggerFeed feed;
    private final ScheduledExecutorService upkeep =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("alerts-upkeep"));

    /**
     * Where the trades come from.
     *
     * @param streams    begins behind a place in our venue's events, and tells its listener when it is live. Null
     *                   where the gateway has other venues alone.
     * @param place      that the gateway's books have reached, or an earlier one. It is asked on the feed's thread.
     */
    public record Venue(BiFunction<Checkpoint, EventListener, Projection.Stream> streams, Supplier<Checkpoint> place)
    {
    }

    private interface Request<T>
    {
        T run(AlertTables tables, Sql sql);
    }

    /**
     * Begins to load and to match, as soon as the database answers. The caller adds it to the republisher's listeners.
     *
     * @param notifier on PostgreSQL. The alerts are in its database.
     * @throws UnknownFormatException where they have a format version that this build does not read.
     */
    public SharedAlerts(final Notifier notifier, final int alertsMax, final Republisher republisher, final Venue venue)
    {
        final Schema schema = AlertTables.schema(notifier.settings().database());
        schema.inspect();
        this.alertsMax = alertsMax;
        store = new Store(schema);
        outbox = notifier.outbox();
        matcher = new Matcher(venue, republisher, store, schema.database(), outbox, alertsMax);
        feed = new TriggerFeed(store);
        runner = new AgentThread(sleeper, error -> LOGGER.log(Level.ERROR, "alerts", error), matcher);
        runner.start();
        repeat(OUTCOMES_MS, this::bringBack);
        repeat(TRIM_MS, this::trim);
    }

    /** Of the thread that reads the events. */
    public Sleeper sleeper()
    {
        return sleeper;
    }

    /** The position in the events that the nodes must keep for the alerts; -1 until the database has said so. */
    public long position()
    {
        return matcher.position();
    }

    /** How many of the 32 parts of our venue's instruments this gateway looks after. */
    public int parts()
    {
        return matcher.parts();
    }

    /** Any thread: a clause for an operator, if its database fails, or its thread has ended or is blocked. */
    public Optional<String> problem()
    {
        return runner.problem().or(() -> Optional.of("its database of alerts fails").filter(_ -> !store.isUp()));
    }

    /** Adds its metrics. */
    public void register(final Meters meters)
    {
        meters.gauge("gavel_alerts_parts",
            "Of the 32 parts of the instruments, those whose alerts this gateway matches.", this::parts);
        meters.gauge("gavel_alerts_waiting_trades",
            "Trades that no gateway has looked at yet, as far as this one knows.", matcher::waitingTrades);
        meters.counter("gavel_alerts_dropped_trades_total", "Trades of other venues for which there was no room.",
            matcher::droppedTrades);
        meters.flag("gavel_alerts_database_up", "1 while the alerts' database works.", store::isUp);
    }

    private void repeat(final long intervalMs, final Consumer<AlertTables> task)
    {
        VitalThreads.repeat(upkeep, () ->
        {
            try
            {
                Optional.ofNullable(matcher.tables()).ifPresent(task);
            }
            catch (final RuntimeException e)
            {
                // The store tells of its database.
                LOGGER.log(e instanceof DatabaseException ? Level.DEBUG : Level.ERROR, "alerts: upkeep failed", e);
            }
        }, intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** Notes in the triggers how their webhooks have answered. */
    private void bringBack(final AlertTables tables)
    {
        int count;
        do
        {
            count = outbox.store().transactUnsynced(sql ->
            {
                final List<AlertCall.Outcome> outcomes =
                    outbox.outcomes(sql, tables.baseId(), tables.lastId(), OUTCOMES_AT_ONCE);
                AlertTables.noteOutcomes(sql, outcomes);
                outbox.acknowledge(sql, outcomes);
                return outcomes.size();
            });
        }
        while (OUTCOMES_AT_ONCE == count);
    }

    private void trim(final AlertTables tables)
    {
        store.transact(sql ->
        {
            final List<Place> places = new Places(tables.shardId()).read(sql);
            tables.trim(sql);
            tables.expire(sql, Places.reachedNs(places), false);
            tables.expire(sql, places.get(Places.OUTSIDE).timeNs(), true);
            return null;
        });
    }

    @Override
    public void onTrade(final Listing instrument, final Trade trade, final long eventSeq)
    {
        if (OutsideMarkets.isOutside(instrument.symbol()))
        {
            matcher.onOutsideTrade(new Instruments.Instrument(instrument, List.of()), trade, eventSeq);
        }
    }

    /** {@inheritDoc} Only those of other venues count, as it reads our venue's events by itself. */
    @Override
    public void onTrade(final Market market, final Trade trade, final long eventSeq)
    {
        if (market.isOutside())
        {
            matcher.onOutsideTrade(Instruments.Instrument.of(market), trade, eventSeq);
        }
    }

    @Override
    public void onElsewhere(final List<Market> markets, final boolean areAll, final long eventSeq)
    {
        // A restore may have lost a move.
        final Map<Integer, Cause> moves = new HashMap<>(areAll ? Map.of() : matcher.moves());
        markets.forEach(market -> market.predecessors().forEach(each ->
            moves.put(each.instrumentId(), new Cause(each, null, eventSeq, market.timeNs()))));
        matcher.moves(moves);
    }

    private <T> CompletableFuture<T> ask(final boolean changes, final Request<T> request)
    {
        final AlertTables tables = matcher.tables();
        return null == tables ? failedFuture(notReady()) : store.ask(Refusals.UNAVAILABLE,
            () -> changes ? store.transact(sql -> request.run(tables, sql)) :
            store.run(sql -> request.run(tables, sql)));
    }

    private static ApiException notReady()
    {
        return new ApiException(503, Refusals.UNAVAILABLE,
            "the gateway has not yet reached both the database of the alerts and a venue with an instrument: try " +
            "again later");
    }

    @Override
    public CompletableFuture<Alert> add(final Alert wanted, final int shardId, final Place after)
    {
        return matcher.moves().containsKey(wanted.condition().instrumentId()) ?
            failedFuture(Refusals.moved(wanted.condition())) :
            ask(true, (tables, sql) ->
            tables.add(sql, wanted, after, alertsMax));
    }

    @Override
    public CompletableFuture<Alert> remove(final String user, final long id)
    {
        return ask(true, (tables, sql) -> tables.remove(sql, user, id));
    }

    @Override
    public CompletableFuture<List<Alert>> alerts(final String user, final long afterId, final int max)
    {
        return ask(false, (tables, sql) -> tables.alertsOf(sql, user, afterId, max));
    }

    @Override
    public CompletableFuture<List<Trigger>> triggers(
        final String user, final long afterId, final int max, final boolean isDead)
    {
        return ask(false, (tables, sql) ->
            tables.triggersOf(sql, user, afterId, max, isDead ? "state = 'DEAD'" : "NOT is_end"));
    }

    @Override
    public CompletableFuture<List<Trigger>> ends(final String user, final long afterId, final int max)
    {
        return ask(false, (tables, sql) -> tables.triggersOf(sql, user, afterId, max, "is_end"));
    }

    @Override
    public CompletableFuture<Void> subscribe(final String user, final long afterId, final Consumer<byte[]> client)
    {
        final AlertTables tables = matcher.tables();
        return null == tables ? failedFuture(notReady()) : feed.subscribe(tables, user, afterId, client);
    }

    @Override
    public void unsubscribe(final String user, final Consumer<byte[]> client)
    {
        feed.unsubscribe(user, client);
    }

    /** Its parts are free for the other gateways at once. */
    @Override
    public void close()
    {
        upkeep.shutdownNow();
        // A server that does not answer is not waited for.
        runner.close(CLOSE_TIMEOUT_MS, thread -> CloseHelper.quietClose(matcher::abort));
        CloseHelper.quietCloseAll(feed, store);
    }
}
