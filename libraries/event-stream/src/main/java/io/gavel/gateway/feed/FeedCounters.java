package io.gavel.gateway.feed;

import io.gavel.monitoring.Meters;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * What a feed has been through, for other threads to read. Written by the feed's own threads only.
 */
public final class FeedCounters
{
    private static final long QUIET_MS = 1_000;
    // Longer than a change of node takes.
    private static final long NOT_LIVE_NS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long LAG_SECONDS_MAX = 30;

    final AtomicLong switches = new AtomicLong();
    final AtomicLong gaps = new AtomicLong();
    final AtomicLong duplicates = new AtomicLong();
    final AtomicLong mismatches = new AtomicLong();
    final AtomicLong listenerErrors = new AtomicLong();
    volatile Checkpoint reached = Checkpoint.BEGINNING;
    // Whether a node has the events of before, so that what is known is the venue's.
    volatile boolean isProven;
    volatile int node = -1;
    volatile int nodes;
    volatile FeedState state = FeedState.CATCHING_UP;
    private volatile long notLiveSinceNs = System.nanoTime();
    private volatile long lagMs;
    private volatile long deliveredAtMs;

    /** Nothing yet. */
    public FeedCounters()
    {
    }

    /** Adds the metrics of a process's live feed. */
    public static void register(final Meters meters, final Supplier<FeedCounters> feed)
    {
        meters.gauge("gavel_feed_event_seq", "The last event that was delivered.", () -> feed.get().eventSeq());
        meters.gauge("gavel_feed_lag_seconds", "Age of the last event at its delivery; 0 once none is left to come.",
            () -> feed.get().lagSeconds());
        meters.gauge("gavel_feed_nodes", "Nodes that are followed.", () -> feed.get().nodes());
        meters.counter("gavel_feed_switches_total", "Changes of node.", () -> feed.get().switches());
        meters.counter("gavel_feed_gaps_total", "Times that a node left events out.", () -> feed.get().gaps());
        meters.counter("gavel_feed_mismatches_total", "Times that nodes had different events.",
            () -> feed.get().mismatches());
        meters.counter("gavel_feed_errors_total", "Events that could not be handled.",
            () -> feed.get().listenerErrors());
    }

    // The first events after a start may be days old, and a quiet venue sends no newer ones.
    private double lagSeconds()
    {
        final boolean isQuiet = FeedState.LIVE == state && System.currentTimeMillis() - deliveredAtMs > QUIET_MS;
        return isQuiet ? 0 : lagMs / 1e3;
    }

    /** A clause for an operator, if the feed has not been live for ten seconds, or gets its events 30 s late. */
    public Optional<String> problem()
    {
        return problem(System.nanoTime());
    }

    Optional<String> problem(final long nowNs)
    {
        final FeedState now = state;
        if (FeedState.LIVE == now)
        {
            final long seconds = (long)lagSeconds();

            return Optional.of("it is " + seconds + " s behind the venue").filter(_ -> seconds >= LAG_SECONDS_MAX);
        }

        return Optional.of(FeedState.DISCONNECTED == now ? "no node gives it events" : "it is behind the venue")
            .filter(_ -> nowNs - notLiveSinceNs > NOT_LIVE_NS_MAX);
    }

    void onState(final FeedState next)
    {
        if (FeedState.LIVE == state)
        {
            notLiveSinceNs = System.nanoTime();
        }
        state = next;
    }

    /** Events were delivered, the last of them with this log time. */
    void onDelivered(final long eventTimeNs)
    {
        deliveredAtMs = System.currentTimeMillis();
        lagMs = Math.max(0, deliveredAtMs - TimeUnit.NANOSECONDS.toMillis(eventTimeNs));
    }

    /** How often the feed went on with another node, or with the same one anew, after its first: from 0. */
    public long switches()
    {
        return switches.get();
    }

    /**
     * How often a node's stream left events out. Such a node is left, and the events are taken from another one.
     *
     * @return from 0.
     */
    public long gaps()
    {
        return gaps.get();
    }

    /** Events that came again and were dropped: from 0. */
    public long duplicates()
    {
        return duplicates.get();
    }

    /**
     * How often a node had other bytes at a position than the one followed before: a broken invariant of the venue.
     *
     * @return from 0.
     */
    public long mismatches()
    {
        return mismatches.get();
    }

    /** Exceptions that the listener threw: from 0. */
    public long listenerErrors()
    {
        return listenerErrors.get();
    }

    /** Of the last event that was delivered: from 1; 0 before the first. */
    public long eventSeq()
    {
        return reached.eventSeq();
    }

    /** The node that has been followed for longest: its id, or -1. */
    public int node()
    {
        return node;
    }

    /** How many nodes are followed: from 0. */
    public int nodes()
    {
        return nodes;
    }

    /** How close the feed is to the venue: the state. */
    public FeedState state()
    {
        return state;
    }
}
