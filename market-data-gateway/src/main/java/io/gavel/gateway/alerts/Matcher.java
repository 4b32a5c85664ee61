package io.gavel.gateway.alerts;

import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.republish.Republisher;
import io.gavel.notifier.Outbox;
import io.gavel.notifier.Store;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The thread of a gateway that matches shared alerts: it loads them, keeps its leases, and makes the rounds. */
final class Matcher implements Agent
{
    private static final Logger LOGGER = System.getLogger(Matcher.class.getName());
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final int LOADED_AT_ONCE = 20_000;
    private static final int OUTSIDE_WAITING_MAX = 1 << 16;
    // Between rounds while trades come, so that they share a commit.
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long TEND_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long OUTSIDE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SharedAlerts.Venue venue;
    private final Republisher republisher;
    private final Store store;
    private final Database database;
    private final Outbox outbox;
    private final int alertsMax;
    private final Instruments instruments;
    private final OneToOneConcurrentArrayQueue<Consumer<Backlog>> outsideTrades =
        new OneToOneConcurrentArrayQueue<>(OUTSIDE_WAITING_MAX);
    private final AtomicLong droppedTrades = new AtomicLong();
    private volatile AlertTables tables;
    private volatile Map<Integer, Cause> moves = Map.of();
    private volatile long position = -1;
    private volatile int parts;
    private volatile int waitingTrades;
    private volatile Connection connection;
    // Until then it counts as having other venues' trades.
    private long outsideUntilNs = System.nanoTime();
    private CompletableFuture<Origin> origin;
    private AlertCopy copy;
    private long loadedId;
    private AlertTables.Stamp loadedChange;
    private Backlog backlog;
    private Matching matching;
    private Leases leases;
    private long markedMinute;
    private long roundNs = System.nanoTime();
    private long tendNs = System.nanoTime();
    private long retryNs = System.nanoTime();
    private String toldFailure = "";

    /** What the gateway's books say. The mark is null until they are live. */
    private record Origin(int shardId, Places.Mark mark)
    {
    }

    Matcher(final SharedAlerts.Venue venue, final Republisher republisher, final Store store, final Database database,
        final Outbox outbox, final int alertsMax)
    {
        this.venue = venue;
        this.republisher = republisher;
        this.store = store;
        this.database = database;
        this.outbox = outbox;
        this.alertsMax = alertsMax;
        instruments = new Instruments(republisher);
    }

    /** Any thread: null until the gateway knows its shard, and the database has that. */
    AlertTables tables()
    {
        return tables;
    }

    /** Any thread: the position in the events from which a gateway that starts would read; -1 while it is not known. */
    long position()
    {
        return position;
    }

    int parts()
    {
        return parts;
    }

    int waitingTrades()
    {
        return waitingTrades;
    }

    long droppedTrades()
    {
        return droppedTrades.get();
    }

    Map<Integer, Cause> moves()
    {
        return moves;
    }

    /** Feed's thread. */
    void moves(final Map<Integer, Cause> all)
    {
        moves = Map.copyOf(all);
    }

    /** Feed's thread, which never waits for the database. */
    void onOutsideTrade(final Instruments.Instrument market, final Trade trade, final long eventSeq)
    {
        if (!outsideTrades.offer(to -> droppedTrades.addAndGet(to.onOutsideTrade(market, trade, eventSeq) ? 0 : 1)))
        {
            droppedTrades.incrementAndGet();
        }
    }

    @Override
    public int doWork()
    {
        int work = null == backlog ? 0 : outsideTrades.drain(trade -> trade.accept(backlog));
        if (work > 0 || null != backlog && !backlog.trades(Places.OUTSIDE).isEmpty())
        {
            outsideUntilNs = System.nanoTime() + OUTSIDE_NS;
        }
        work += null == backlog ? 0 : backlog.poll();
        if (System.nanoTime() - retryNs < 0)
        {
            return work;
        }
        try
        {
            return work + (null == copy ? begin() : null == matching ? load() : match());
        }
        catch (final Matching.OutOfStepException e)
        {
            LOGGER.log(Level.WARNING, "alerts are loaded again: " + e.getMessage());
            onClose();
        }
        catch (final SQLException | RuntimeException e)
        {
            final boolean isOfDatabase = e instanceof SQLException || e instanceof DatabaseException;
            // The store, through which the alerts are loaded, logs its own failures.
            final boolean isLogged = null == matching && e instanceof DatabaseException;
            if (!isLogged && !toldFailure.equals(e.toString()))
            {
                toldFailure = e.toString();
                LOGGER.log(Level.ERROR, "alerts in " + database + ": " + e + "; their triggers come late",
                    isOfDatabase ? null : e);
            }
            disconnect();
        }
        retryNs = System.nanoTime() + RETRY_NS;
        return work;
    }

    /** Feed's thread. A cluster without an instrument may still become another shard. */
    private Origin origin(final Republisher books)
    {
        if (null == venue.streams())
        {
            return new Origin(0, null);
        }
        if (books.markets().all().isEmpty() && books.markets().elsewhere().isEmpty())
        {
            return null;
        }
        return new Origin(
            books.markets().shardId(), books.isLive() ? Places.Mark.of(venue.place().get(), books.markets()) : null);
    }

    /** Finds the shard's row and mark. The first gateway makes them, from where its books are. */
    private int begin()
    {
        origin = null == origin ? republisher.ask(this::origin).exceptionally(refusal -> null) : origin;
        if (!origin.isDone())
        {
            return 0;
        }
        final Origin known = origin.join();
        origin = null;
        retryNs = System.nanoTime() + ROUND_NS;
        if (null == known)
        {
            return 0;
        }

        final AlertTables own = new AlertTables(known.shardId());
        final Places places = new Places(known.shardId());
        final Places.Start from = store.transact(sql ->
        {
            own.begin(sql);
            own.lock(sql);
            final Places.Start stored = places.start(sql).orElse(null);
            return null != stored || null == known.mark() ? stored : places.mark(sql, known.mark());
        });
        if (null != from || null == venue.streams())
        {
            final AlertTables.Head head = store.run(own::head).orElseThrow();
            final AlertTables.Stamp stamp = store.run(sql -> AlertTables.stamp(sql, head.change()));
            position = null == from ? -1 : from.early().checkpoint().position();
            markedMinute = null == from ? 0 : from.exact().minute();
            // Requests need not wait for the copy.
            tables = own;
            backlog = new Backlog(venue.streams(), from, instruments);
            copy = new AlertCopy(Math.max(alertsMax, head.alerts()));
            loadedId = own.baseId();
            loadedChange = stamp;
        }
        return 1;
    }

    /** Loads a page. What changes meanwhile comes again with the changes. */
    private int load()
    {
        final List<AlertTables.Armed> page = store.run(sql ->
        {
            readPlaces(sql, part -> true);
            return tables.page(sql, loadedId, LOADED_AT_ONCE);
        });
        page.forEach(copy::put);
        if (page.size() < LOADED_AT_ONCE)
        {
            matching = new Matching(tables, copy, loadedChange, backlog, instruments, outbox);
        }
        else
        {
            loadedId = page.get(page.size() - 1).alert().id();
        }
        return 1;
    }

    private void readPlaces(final Sql sql, final IntPredicate isWanted)
    {
        final List<Alerts.Place> places = new Places(tables.shardId()).read(sql);
        IntStream.range(0, places.size()).filter(isWanted).forEach(part -> backlog.onDone(part, places.get(part)));
    }

    private int match() throws SQLException
    {
        final long nowNs = System.nanoTime();
        final boolean isTime = nowNs - tendNs >= 0;
        if (!isTime && (nowNs - roundNs < 0 || null == leases ||
            IntStream.rangeClosed(0, Places.OUTSIDE)
            .noneMatch(part -> leases.has(part) && !backlog.trades(part).isEmpty())))
        {
            return 0;
        }

        final Sql sql = Sql.on(null == connection ? connect() : connection);
        if (isTime)
        {
            tendNs = nowNs + TEND_NS;
            tend(sql);
        }
        try
        {
            roundNs = nowNs + (matching.round(sql, leases, isTime) ? 0 : ROUND_NS);
            toldFailure = "";
        }
        catch (final DatabaseException e)
        {
            if (!LOCK_NOT_AVAILABLE.equals(e.getCause().getSQLState()))
            {
                throw e;
            }
            // Another gateway stands still in its turn. The leases stay, and the next tending ends its session.
            connection.rollback();
        }
        waitingTrades = backlog.size();
        return 1;
    }

    private Connection connect() throws SQLException
    {
        connection = database.connectWithLease();
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        Sql.execute(connection, "SET lock_timeout = '1s'; " + Store.PLANNER_SETTINGS);
        matching.check(Sql.on(connection));
        connection.commit();
        leases = new Leases(tables.shardId());
        return connection;
    }

    private void tend(final Sql sql) throws SQLException
    {
        database.endExpiredLeases(connection);
        final BitSet before = new BitSet();
        IntStream.rangeClosed(0, Places.OUTSIDE).filter(leases::has).forEach(before::set);
        leases.tend(sql, backlog.isFit(), System.nanoTime() - outsideUntilNs < 0);
        // After the locks, so that it sees all that a part's last gateway has stored.
        readPlaces(sql, part -> !before.get(part));
        if (parts != leases.count())
        {
            parts = leases.count();
            LOGGER.log(Level.INFO, "alerts: this gateway has " + parts + " of " + Places.PARTS + " parts");
        }
        matching.onMoves(moves);

        final Optional<Places.Mark> mark = backlog.isFit() ? backlog.markAfter(markedMinute) : Optional.empty();
        if (mark.isPresent())
        {
            position = new Places(tables.shardId()).mark(sql, mark.get()).early().checkpoint().position();
            connection.commit();
            markedMinute = mark.get().minute();
        }
    }

    /** Any thread: ends what the database is asked. */
    void abort() throws SQLException
    {
        final Connection asked = connection;
        if (null != asked)
        {
            asked.abort(Runnable::run);
        }
    }

    private void disconnect()
    {
        CloseHelper.quietClose(connection);
        connection = null;
        leases = null;
        parts = 0;
        tendNs = System.nanoTime();
    }

    @Override
    public void onClose()
    {
        disconnect();
        CloseHelper.quietCloseAll(backlog, copy);
        backlog = null;
        copy = null;
        matching = null;
    }

    @Override
    public String roleName()
    {
        return "alerts";
    }
}
