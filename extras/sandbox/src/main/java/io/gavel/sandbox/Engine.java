package io.gavel.sandbox;

import io.gavel.cluster.NodeBuild;
import io.gavel.engine.Venue;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.id.Restores;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The state machine with what a node gives it: sessions, timers and a record of events. Its monitor stands in for the
 * log: whoever holds it has the next entry, and executes that on its own thread. Shards share the monitor and the time.
 */
final class Engine
{
    private static final long NO_SESSION = -1;
    private static final long CAPACITY_BYTES_MIN = 16L << 20;
    private static final long CAPACITY_BYTES_MAX = 128L << 20;
    // What the heap holds beside the state: the events, the gateways, and the trades that can be busted.
    private static final long BASE_BYTES = 136L << 20;
    private static final long EVENT_BYTES_MAX = 32L << 20;

    private final List<Shard> shards = new ArrayList<>();
    private final List<Runnable> eventListeners = new CopyOnWriteArrayList<>();
    private long lastSessionId;
    private volatile long nowNs;
    private volatile long commandGapNs;
    private volatile long messageCount;
    private volatile RuntimeException end;

    Engine(final long startNs, final int behaviour, final int shardCount)
    {
        nowNs = startNs;
        final long heapBytes = Runtime.getRuntime().maxMemory();
        for (int id = 0; id < shardCount; id++)
        {
            final Shard shard = new Shard(id, EVENT_BYTES_MAX / shardCount);
            shards.add(shard);
            // A cluster's id is the millisecond of its first leader, and no two shards may have the same.
            shard.exchange.onNewLeadershipTerm(nowNs - TimeUnit.MILLISECONDS.toNanos(id), behaviour, Restores.NONE);
            // As after an upgrade, a later leader lets the operator activate what this build knows.
            shard.exchange.onNewLeadershipTerm(nowNs, NodeBuild.newestBehaviour(), Restores.NONE);
            execute(shard, NO_SESSION,
                new NodeNotice(heapBytes, capacityBytes(heapBytes, shardCount), false, NodeNotice.NO_RESTORE).encode());
        }
    }

    // Half of what is left: the rest is for garbage, and for the copy of an array that grows.
    private static long capacityBytes(final long heapBytes, final int shardCount)
    {
        return Math.max(CAPACITY_BYTES_MIN, Math.min(CAPACITY_BYTES_MAX, (heapBytes - BASE_BYTES) / 2) / shardCount);
    }

    synchronized long open(
        final Shard shard, final int participantId, final long passId, final Consumer<byte[]> receiver)
    {
        final long sessionId = ++lastSessionId;
        shard.sessions.put(sessionId, receiver);
        enter(shard, () -> shard.exchange.onSessionOpened(sessionId, participantId, passId, nowNs));
        return sessionId;
    }

    synchronized void close(final Shard shard, final long sessionId)
    {
        if (shard.sessions.remove(sessionId) != null && end == null)
        {
            enter(shard, () -> shard.exchange.onSessionClosed(sessionId, nowNs));
        }
    }

    synchronized void execute(final Shard shard, final long sessionId, final DirectBuffer message)
    {
        nowNs += commandGapNs;
        messageCount++;
        enter(shard, () -> shard.exchange.onMessage(sessionId, message, 0, message.capacity(), nowNs));
    }

    /** Sets the time that passes before each message. */
    void commandGapNs(final long gapNs)
    {
        commandGapNs = gapNs;
    }

    /** Moves the time to the next timer or to the limit, whichever is first, and fires what is due then. */
    synchronized void advance(final long limitNs)
    {
        long nextNs = limitNs;
        for (final Shard shard : shards)
        {
            nextNs = Math.min(nextNs, shard.nextTimerNs());
        }
        nowNs = Math.max(nowNs, nextNs);
        shards.forEach((shard) -> enter(shard, () -> {}));
    }

    // As on a node, nothing is executed after an entry that failed halfway.
    private void enter(final Shard shard, final Runnable entry)
    {
        checkRunning();
        try
        {
            entry.run();
            boolean isWorkLeft = true;
            while (isWorkLeft)
            {
                isWorkLeft = shard.fireTimers(nowNs);
            }
        }
        catch (final RuntimeException e)
        {
            end = new IllegalStateException("the sandbox's engine has failed: " + e, e);
            throw end;
        }
        while (!shard.refused.isEmpty())
        {
            close(shard, shard.refused.remove(0));
        }
        if (shard.eventSeq != shard.exchange.eventSeq())
        {
            shard.eventSeq = shard.exchange.eventSeq();
            eventListeners.forEach(Runnable::run);
        }
    }

    /** Why it executes nothing any more; null while it does. */
    RuntimeException end()
    {
        return end;
    }

    void checkRunning()
    {
        if (end != null)
        {
            throw new IllegalStateException(end.getMessage(), end.getCause());
        }
    }

    synchronized void stop()
    {
        end = end != null ? end : new IllegalStateException("the sandbox is closed");
    }

    /** The state of shard 0, to read while holding the monitor. It has all reference data. */
    Venue venue()
    {
        return shard(0).venue();
    }

    Shard shard(final int shardId)
    {
        if (shardId < 0 || shardId >= shards.size())
        {
            throw new IllegalArgumentException("shard " + shardId + ": expected 0 to " + (shards.size() - 1));
        }
        return shards.get(shardId);
    }

    synchronized long venueId(final int shardId)
    {
        return shard(shardId).venue().lineage().venueId();
    }

    int shardCount()
    {
        return shards.size();
    }

    /** The shard that takes an asset's deposits, and lists the instruments that trade it. */
    synchronized Shard home(final int assetId)
    {
        return shard(venue().shards().homeOf(assetId));
    }

    synchronized boolean canDeposit(final int assetId, final long amountMinor)
    {
        return home(assetId).venue().accounts().balances().canDeposit(assetId, amountMinor);
    }

    synchronized long businessHash()
    {
        return shards.stream().mapToLong((shard) -> shard.exchange.businessHash()).sum();
    }

    long nowNs()
    {
        return nowNs;
    }

    long messageCount()
    {
        return messageCount;
    }

    void onEvents(final Runnable listener)
    {
        eventListeners.add(listener);
    }
}
