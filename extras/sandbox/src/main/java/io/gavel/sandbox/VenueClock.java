package io.gavel.sandbox;

import io.gavel.threads.Daemons;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * The venue's time. It stands still until it is advanced or set running, and never goes back. It moves timer by timer,
 * so no auction is skipped. For any thread.
 */
public final class VenueClock implements InstantSource
{
    /** The greatest speed, as a multiple of real time. */
    public static final int SPEED_MAX = 1_000_000;

    private static final Instant EARLIEST = Instant.parse("1971-01-01T00:00:00Z");
    private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(2);
    // Clients page by time, so the commands between two ticks must not share one.
    private static final long COMMAND_GAP_NS = TimeUnit.MICROSECONDS.toNanos(1);
    // A clock that can't keep its speed falls behind, and does not make up for it.
    private static final long TICK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(100);
    // Followers must not get so far behind that the events which they need are forgotten.
    private static final long LAG_EVENTS_MAX = 20_000;

    private record Follower(String name, Shard shard)
    {
    }

    private record Turn(long timeNs, long number, Actor actor)
    {
    }

    private final ReentrantLock moving = new ReentrantLock(true);
    private final Queue<Turn> turns =
        new PriorityQueue<>(Comparator.comparingLong(Turn::timeNs).thenComparingLong(Turn::number));
    private final Map<LongSupplier, Follower> followers = new ConcurrentHashMap<>();
    private final Engine engine;
    private final Clients clients;
    private final Runnable merge;
    private long turnCount;
    private volatile double speed;
    private volatile Throwable failure;
    private Thread runner;

    /** @param merge begins to put all shards' events into the one sequence, which the client gateway reads. */
    VenueClock(final Engine engine, final Clients clients, final Runnable merge)
    {
        this.engine = engine;
        this.clients = clients;
        this.merge = merge;
    }

    static long nanos(final Instant time)
    {
        if (time.isBefore(EARLIEST) || time.isAfter(LATEST))
        {
            throw new IllegalArgumentException("time " + time + ": expected " + EARLIEST + " to " + LATEST);
        }
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    public Instant now()
    {
        return Instant.EPOCH.plusNanos(nowNs());
    }

    @Override
    public Instant instant()
    {
        return now();
    }

    /** Nanoseconds since 1970. */
    public long nowNs()
    {
        return engine.nowNs();
    }

    /** As {@link #advanceTo}, by a duration. */
    public void advance(final Duration duration)
    {
        if (duration.isNegative() || duration.compareTo(Duration.between(now(), LATEST)) > 0)
        {
            throw new IllegalArgumentException("duration " + duration + ": expected zero or more, up to " + LATEST);
        }
        move(() -> catchUpTo(nanos(now().plus(duration))));
    }

    /**
     * Executes what clients have submitted, and then every timer and actor up to this time. It returns when the
     * clients' listeners and the gateways have seen all of it.
     *
     * @throws IllegalArgumentException where the time has passed.
     */
    public void advanceTo(final Instant time)
    {
        final long timeNs = nanos(time);
        move(() ->
        {
            if (timeNs < nowNs())
            {
                throw new IllegalArgumentException("the clock shows " + now() + ", and can't go back to " + time);
            }
            catchUpTo(timeNs);
        });
    }

    private void catchUpTo(final long timeNs)
    {
        checkFailure();
        clients.flush();
        stepTo(timeNs, false);
        catchUp();
    }

    /** Waits as {@link #advanceTo} does, and leaves the time as it is. */
    public void catchUp()
    {
        checkFailure();
        clients.flush();
        if (engine.shardCount() > 1)
        {
            merge.run();
            clients.flush();
        }
        awaitFollowers(0);
    }

    private void move(final Runnable movement)
    {
        moving.lock();
        try
        {
            movement.run();
        }
        finally
        {
            moving.unlock();
        }
    }

    private void stepTo(final long timeNs, final boolean isRunning)
    {
        do
        {
            final long turnNs = turns.isEmpty() ? Actor.NEVER : turns.peek().timeNs();
            engine.advance(Math.min(timeNs, Math.min(turnNs, clients.nextReleaseNs())));
            clients.awaitIdle();
            while (!turns.isEmpty() && turns.peek().timeNs() <= nowNs())
            {
                act(turns.remove().actor(), isRunning ? nowNs() : timeNs);
                clients.awaitIdle();
            }
            awaitFollowers(LAG_EVENTS_MAX);
        }
        while (nowNs() < timeNs && !(isRunning && isRunInterrupted()));
    }

    private boolean isRunInterrupted()
    {
        return speed == 0 || moving.hasQueuedThreads();
    }

    private void act(final Actor actor, final long untilNs)
    {
        // An actor does the same under a running clock as under a held one.
        engine.commandGapNs(0);
        try
        {
            final long nextNs = actor.step(nowNs(), untilNs);
            if (nextNs != Actor.NEVER)
            {
                turns.add(new Turn(Math.max(nextNs, nowNs() + 1), turnCount++, actor));
            }
        }
        catch (final RuntimeException | AssertionError e)
        {
            // It gets no more turns, and the market must not go on without it unnoticed.
            failure = e;
            speed = 0;
            throw e;
        }
        finally
        {
            spaceCommands();
        }
    }

    private void spaceCommands()
    {
        engine.commandGapNs(speed > 0 ? COMMAND_GAP_NS : 0);
    }

    private void awaitFollowers(final long lagEvents)
    {
        followers.forEach((reached, follower) ->
        {
            final long eventSeq = follower.shard.eventSeq - lagEvents;
            Waiting.until(() -> !followers.containsKey(reached) || reached.getAsLong() >= eventSeq ? null :
                follower.name + ", which is at event " + reached.getAsLong() + " of " + eventSeq);
        });
    }

    /** Gives an actor its first turn now, and the others when it asks for them. */
    public void schedule(final Actor actor)
    {
        move(() -> act(actor, nowNs()));
    }

    /**
     * Makes the clock wait for a follower of the events.
     *
     * @param eventSeq the last event whose effects the follower shows.
     * @return what ends the waiting for it.
     */
    public Runnable waitFor(final String name, final LongSupplier eventSeq)
    {
        return waitFor(name, 0, eventSeq);
    }

    Runnable waitFor(final String name, final int shardId, final LongSupplier eventSeq)
    {
        followers.put(eventSeq, new Follower(name, engine.shard(shardId)));
        return () -> followers.remove(eventSeq);
    }

    /** Lets the time pass by itself, at a multiple of real time. 0 holds it again. */
    public synchronized void run(final double newSpeed)
    {
        if (!(newSpeed >= 0 && newSpeed <= SPEED_MAX))
        {
            throw new IllegalArgumentException("speed " + newSpeed + ": expected 0 to " + SPEED_MAX);
        }
        speed = 0;
        Waiting.until(() -> runner == null || !runner.isAlive() ? null : "the clock to stop");
        spaceCommands();
        if (newSpeed > 0)
        {
            checkFailure();
            speed = newSpeed;
            spaceCommands();
            runner = Daemons.named("gavel-sandbox-clock").newThread(this::keepTime);
            runner.start();
        }
    }

    /** 0 while the clock is held. */
    public double speed()
    {
        return speed;
    }

    private void keepTime()
    {
        try
        {
            for (long lastNs = System.nanoTime(); speed > 0; LockSupport.parkNanos(TICK_NS))
            {
                final long tickNs = System.nanoTime();
                final long passedNs = (long)(Math.min(tickNs - lastNs, TICK_MAX_NS) * speed);
                lastNs = tickNs;
                move(() -> stepTo(nanos(now().plusNanos(passedNs)), true));
            }
        }
        catch (final RuntimeException e)
        {
            failure = e;
            speed = 0;
            throw e;
        }
    }

    /** Throws what has stopped the clock, if anything has: an actor's failure, for example. */
    public void checkFailure()
    {
        engine.checkRunning();
        if (failure != null)
        {
            throw new IllegalStateException("the sandbox's clock has stopped: " + failure.getMessage(), failure);
        }
    }
}
