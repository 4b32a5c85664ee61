package io.gavel.broker.venue;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.RefusedException;
import io.gavel.broker.books.Books;
import io.gavel.broker.books.Routing;
import io.gavel.broker.store.Database;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.OrderParties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

import static java.lang.System.Logger.Level.WARNING;

/** Holds a session with each venue while this instance leads, each on a thread of its own. */
public final class Dealer implements AutoCloseable
{
    private static final System.Logger LOG = System.getLogger(Dealer.class.getName());
    private static final String TRADING = "trading";
    private static final String STANDBY = "another instance leads";
    private static final Duration STANDBY_PAUSE = Duration.ofMillis(20);
    private static final Duration DATABASE_PAUSE = Duration.ofMillis(50);
    private static final Duration RETRY_MIN = Duration.ofMillis(50);
    private static final Duration RETRY_MAX = Duration.ofSeconds(2);

    final Database database;
    final BrokerSettings settings;

    private final Map<String, OrderParties> parties;
    private final Map<String, String> states = new ConcurrentHashMap<>();
    private final Set<String> toRefresh = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();

    /** The parties are by the venues' names. */
    public Dealer(final Database database, final BrokerSettings settings, final Map<String, OrderParties> parties)
    {
        this.parties = Map.copyOf(parties);
        this.database = database;
        this.settings = settings;
        for (final BrokerSettings.Venue venue : settings.venues())
        {
            states.put(venue.name(), "starting");
            threads.add(new Thread(VitalThreads.loop(() -> serve(venue)), "broker-venue-" + venue.name()));
        }
        threads.forEach(Thread::start);
    }

    /** For each venue "trading", or why no order goes there. */
    public Map<String, String> states()
    {
        return new TreeMap<>(states);
    }

    /** Has the sessions look for work now. They also look by themselves, for what other instances store. */
    public void wake()
    {
        threads.stream().filter(thread -> thread != Thread.currentThread()).forEach(LockSupport::unpark);
    }

    /** Has the sessions look at their venues' assets, actions and balances now. */
    public void refresh()
    {
        toRefresh.addAll(states.keySet());
        wake();
    }

    @Override
    public void close()
    {
        threads.forEach(Thread::interrupt);
        threads.forEach(thread -> Threads.await(thread::join));
    }

    boolean takeRefresh(final String venue)
    {
        return toRefresh.remove(venue);
    }

    boolean isTrading(final String venue)
    {
        return TRADING.equals(states.get(venue));
    }

    /** Notes why no order may go to a venue, or with null that they may. Returns whether that is news. */
    boolean setObstacle(final String venue, final String obstacle)
    {
        final String state = obstacle == null ? TRADING : obstacle;
        return !state.equals(states.put(venue, state));
    }

    /** Stores an incident without waiting. It is logged also where the database is away. */
    void incident(final String text)
    {
        database.write(tables ->
        {
            new Books(tables, settings).incident(text);
            return null;
        }).exceptionally(unstored ->
        {
            LOG.log(WARNING, text);
            return null;
        });
    }

    /** Commits work as the leader. It is tried until the database answers, so it must do no harm when done twice. */
    <T> T write(final long term, final Function<Books, T> work)
    {
        while (true)
        {
            try
            {
                return database.writeAsLeader(term, tables -> work.apply(new Books(tables, settings))).join();
            }
            catch (final CompletionException e)
            {
                if (!(e.getCause() instanceof RefusedException refusal) ||
                    refusal.code() != RefusedException.Code.UNAVAILABLE || database.term() != term ||
                    Thread.currentThread().isInterrupted())
                {
                    throw e;
                }
                pause(DATABASE_PAUSE);
            }
        }
    }

    /** Waits for the whole time, whoever wakes the thread, unless it is interrupted. */
    static void pause(final Duration time)
    {
        Threads.await(() -> Thread.sleep(time.toMillis()));
    }

    private void serve(final BrokerSettings.Venue venue)
    {
        final Thread thread = Thread.currentThread();
        final ClientOrderIds ids = new ClientOrderIds(database.name() + "-");
        Duration retry = RETRY_MIN;
        while (!thread.isInterrupted())
        {
            final long term = database.term();
            if (term == 0)
            {
                setObstacle(venue.name(), STANDBY);
                pause(STANDBY_PAUSE);
                continue;
            }
            final long beginNs = System.nanoTime();
            try
            {
                // Connecting fences the venue's other session, so an instance that only thinks that it leads must not.
                database.writeAsLeader(term, tables -> null).join();
                try (Link link =
                    new Link(venue, parties.get(venue.name()), ids, settings.clock(), () -> LockSupport.unpark(thread));
                    Session session = new Session(this, venue, term, link, ids))
                {
                    session.run();
                }
            }
            catch (final Link.Outdated e)
            {
                setObstacle(venue.name(), "its shards have changed");
            }
            catch (final RuntimeException e)
            {
                final Throwable cause = e instanceof CompletionException ? e.getCause() : e;
                final String why = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
                if (setObstacle(venue.name(), why) && !thread.isInterrupted() && database.term() == term)
                {
                    incident("no order goes to " + venue.name() + ": " + why);
                }
                // Orders expire also while no session runs. Where this fails, the next try repeats it.
                database.writeAsLeader(term,
                    tables -> new Routing(new Books(tables, settings), this::isTrading).routeDue());
                final boolean hasLasted = System.nanoTime() - beginNs > RETRY_MAX.toNanos();
                retry = hasLasted ? RETRY_MIN : Collections.min(List.of(retry.multipliedBy(2), RETRY_MAX));
                pause(retry);
            }
        }
    }
}
