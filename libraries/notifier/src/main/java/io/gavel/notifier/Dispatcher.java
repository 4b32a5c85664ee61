package io.gavel.notifier;

import io.gavel.database.DatabaseException;
import io.gavel.monitoring.Meters;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/** The thread that works the queues. It waits for the database alone, never for a receiver. */
final class Dispatcher implements AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(Dispatcher.class.getName());
    // For what other processes have stored. What this one stores wakes the thread.
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    // The polls get rarer while there is no work.
    private static final long POLL_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int CALM_PER_POLL = 32;
    // Gathers answers, so that they share a commit. A large round has gathered them already.
    private static final long REST_MS = 20;
    private static final long RETRY_MS = 500;
    private static final long COUNT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LATE_SECONDS = 30;
    private static final long CLOSE_MS = 2_000;

    private final Store store;
    private final Queues queues;
    private final Keys keys;
    private final Clock clock;
    private final List<Lane> lanes = new CopyOnWriteArrayList<>();
    private final Thread thread = Threads.daemons("notifier").newThread(VitalThreads.loop(this::run));
    private volatile List<DeadLetters.Count> counts = List.of();
    private volatile boolean isClosed;
    private volatile long wokenNs = System.nanoTime();
    private long nextCountNs = System.nanoTime();
    private String toldFailure = "";

    Dispatcher(final Store store, final Queues queues, final Keys keys, final Clock clock)
    {
        this.store = store;
        this.queues = queues;
        this.keys = keys;
        this.clock = clock;
    }

    void start(final Map<Channel, Carrier> carriers, final NotifierSettings settings)
    {
        carriers.forEach((channel, carrier) -> lanes.add(new Lane(channel, carrier, settings, queues, this::wake)));
        thread.start();
    }

    void wake()
    {
        wokenNs = System.nanoTime();
        LockSupport.unpark(thread);
    }

    private void run()
    {
        while (!isClosed)
        {
            int work = 0;
            boolean hasFailed = !attempt(this::tend);
            for (final Lane lane : hasFailed ? List.<Lane>of() : lanes)
            {
                final AtomicInteger done = new AtomicInteger();
                hasFailed |= !attempt(() -> done.set(lane.doWork(store, clock.millis(), true)));
                work += done.get();
            }
            final long restMs = hasFailed ? RETRY_MS : work < Lane.AT_ONCE ? REST_MS : 0;
            Threads.await(() -> Thread.sleep(restMs));
            if (0 == work)
            {
                final long calmNs = System.nanoTime() - wokenNs;
                LockSupport.parkNanos(Math.max(POLL_NS, Math.min(POLL_MAX_NS, calmNs / CALM_PER_POLL)));
            }
        }
        lanes.forEach(lane -> attempt(() ->
        {
            lane.giveUpLease(store);
            lane.doWork(store, clock.millis(), false);
        }));
    }

    private boolean attempt(final Runnable work)
    {
        try
        {
            work.run();
            return true;
        }
        catch (final DatabaseException e)
        {
            // The store has told the log.
            counts = List.of();
        }
        catch (final RuntimeException e)
        {
            if (!toldFailure.equals(e.toString()))
            {
                toldFailure = e.toString();
                LOGGER.log(Level.ERROR, "notifier: " + e.getMessage(), e);
            }
        }
        return false;
    }

    private void tend()
    {
        keys.load(store);
        final long beginNs = System.nanoTime();
        if (beginNs - nextCountNs >= 0)
        {
            counts = store.run(queues::tend);
            // Long queues take a twentieth of the time at most to count.
            nextCountNs = beginNs + Math.max(COUNT_NS, 20 * (System.nanoTime() - beginNs));
        }
    }

    void register(final Meters meters)
    {
        for (final Channel channel : Channel.values())
        {
            final String label = Meters.label(channel);
            meters.gauge("gavel_notifier_waiting", "Messages in a channel's queue, of all processes.",
                () -> count(channel, DeadLetters.Count::waiting), "channel", label);
            meters.gauge(
                "gavel_notifier_overdue_seconds", "How long the oldest message has been due without an attempt.",
                () -> count(channel, DeadLetters.Count::overdueSeconds), "channel", label);
            meters.gauge("gavel_notifier_dead_letters", "Messages that were given up, of all processes.",
                () -> count(channel, DeadLetters.Count::dead), "channel", label);
            meters.counter("gavel_notifier_delivered_total", "Messages that this process has handed over.",
                () -> sum(channel, lane -> lane.delivered.get()), "channel", label);
            meters.counter("gavel_notifier_failed_attempts_total", "Attempts of this process that have failed.",
                () -> sum(channel, lane -> lane.failed.get()), "channel", label);
        }
        meters.counter(
            "gavel_notifier_forgotten_total", "Dead letters that were deleted to make room.", queues::forgotten);
        meters.flag("gavel_notifier_database_up", "1 while the notifier's database works.", store::isUp);
    }

    String warning()
    {
        return !store.isUp() ? "the notifier's database does not answer" : counts.stream()
            .filter(count -> count.overdueSeconds() >= LATE_SECONDS).findFirst()
            .map(count -> "messages by " + count.channel() + " have been waiting for " + count.overdueSeconds() +
            " seconds").orElse("");
    }

    private double count(final Channel channel, final ToDoubleFunction<DeadLetters.Count> figure)
    {
        return counts.stream().filter(count -> count.channel() == channel).mapToDouble(figure).findAny()
            .orElse(Double.NaN);
    }

    private double sum(final Channel channel, final ToDoubleFunction<Lane> figure)
    {
        return lanes.stream().filter(lane -> lane.channel == channel).mapToDouble(figure).sum();
    }

    /** What is under way is tried again by the next sender. */
    @Override
    public void close()
    {
        isClosed = true;
        wake();
        Threads.await(() -> thread.join(CLOSE_MS));
        lanes.forEach(Lane::close);
    }
}
