package io.gavel.cluster;

import io.gavel.cluster.config.LogClock;
import io.gavel.cluster.logon.FailedLogons;
import io.gavel.cluster.metrics.CapacityUse;
import io.gavel.cluster.metrics.CommandCounts;
import io.gavel.cluster.metrics.CommandTimes;
import io.gavel.cluster.metrics.EmergencyFigures;
import io.gavel.cluster.metrics.FundingFigures;
import io.gavel.cluster.metrics.Hops;
import io.gavel.cluster.metrics.KillFigures;
import io.gavel.cluster.metrics.RestoreFigures;
import io.gavel.cluster.metrics.ShardFigures;
import io.gavel.cluster.metrics.TableUse;
import io.gavel.cluster.throttle.Budgets;
import io.gavel.cluster.warmup.WarmUp;
import io.gavel.venue.Feature;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the service tells about itself, written by its one thread and read by any: each figure alone is current, all
 * together are not of one instant, save the state hash with its two positions.
 */
final class NodeStats
{
    /** A state hash, that of its business part, and where they were taken. */
    record StateHash(long hash, long businessHash, long logPosition, long eventSeq)
    {
        /** Whether the node is still computing it. */
        boolean isPending()
        {
            return 0 == (hash | businessHash);
        }
    }

    private final Hops hops = new Hops();
    private final FailedLogons failedLogons = new FailedLogons();
    private final AtomicLong sessionsEnded = new AtomicLong();
    private final AtomicLong egressDropped = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final SnapshotTimes snapshotTimes = new SnapshotTimes();
    private final CommandCounts results = new CommandCounts();
    private final TableUse tables = new TableUse();
    private final CapacityUse capacity = new CapacityUse();
    private final KillFigures kills = new KillFigures();
    private final Budgets budgets = new Budgets();
    private final ShardFigures shards = new ShardFigures();
    private final FundingFigures funding = new FundingFigures();
    private final RestoreFigures restore = new RestoreFigures();
    private final EmergencyFigures emergency = new EmergencyFigures();
    private final StartTimes startTimes;
    private final AtomicLong serviceLogPosition = new AtomicLong();
    private final AtomicLong servedLogPosition = new AtomicLong(-1);
    private final AtomicLong eventSeq = new AtomicLong();
    private final AtomicLong eventPosition = new AtomicLong();
    private final AtomicLong eventRecordedPosition = new AtomicLong();
    private final AtomicInteger behaviourVersion = new AtomicInteger();
    private volatile boolean hasCaughtUp;
    private volatile int sessions;
    private volatile long trades;
    private volatile CommandTimes commandTimes;
    private LogClock logClock;
    private volatile StateHash stateHash;
    private volatile boolean hidesOlderHashes;
    private volatile WarmUp.Result warmUp = WarmUp.Result.NONE;

    /** Figures of a node that is about to start. */
    NodeStats(final StartTimes startTimes)
    {
        this.startTimes = startTimes;
    }

    StartTimes startTimes()
    {
        return startTimes;
    }

    void eventStream(final long seq, final long position)
    {
        eventPosition.lazySet(position);
        eventSeq.lazySet(seq);
    }

    void eventRecordedPosition(final long position)
    {
        eventRecordedPosition.lazySet(position);
    }

    void serviceLogPosition(final long position)
    {
        serviceLogPosition.lazySet(position);
    }

    void servedLogPosition(final long position)
    {
        servedLogPosition.lazySet(position);
    }

    void hasCaughtUp(final boolean isSo)
    {
        hasCaughtUp = isSo;
    }

    /** Whether the figures are of a state that has all that the venue had committed when the node joined it. */
    boolean hasCaughtUp()
    {
        return hasCaughtUp;
    }

    void behaviourVersion(final int version)
    {
        if (Feature.ACTION_LOG.isIn(version) && !Feature.ACTION_LOG.isIn(behaviourVersion.get()))
        {
            hideOlderHashes();
        }
        behaviourVersion.lazySet(version);
    }

    /** The venue has come to behaviour 8. Hashes from before cover secrets, and are not shown, even during a replay. */
    void hideOlderHashes()
    {
        hidesOlderHashes = true;
        stateHash = null;
    }

    boolean hidesOlderHashes()
    {
        return hidesOlderHashes;
    }

    /** Which rules hold; 0 until the service has started. */
    int behaviourVersion()
    {
        return behaviourVersion.get();
    }

    /** More messages of a session were executed. */
    void commandsExecuted(final int count)
    {
        commands.lazySet(commands.get() + count);
    }

    long commandCount()
    {
        return commands.get();
    }

    CommandCounts results()
    {
        return results;
    }

    CapacityUse capacity()
    {
        return capacity;
    }

    Budgets budgets()
    {
        return budgets;
    }

    KillFigures kills()
    {
        return kills;
    }

    FundingFigures funding()
    {
        return funding;
    }

    RestoreFigures restore()
    {
        return restore;
    }

    EmergencyFigures emergency()
    {
        return emergency;
    }

    ShardFigures shards()
    {
        return shards;
    }

    TableUse tables()
    {
        return tables;
    }

    /** Gives the clock of the log, before status and service start. */
    void timeCommandsBy(final LogClock clock)
    {
        logClock = clock;
        hops().logLead(clock::leadNs);
        commandTimes = new CommandTimes(clock::timeNs);
    }

    LogClock logClock()
    {
        return logClock;
    }

    CommandTimes commandTimes()
    {
        return commandTimes;
    }

    void trades(final long sinceStart)
    {
        trades = sinceStart;
    }

    long trades()
    {
        return trades;
    }

    void warmUp(final WarmUp.Result result)
    {
        warmUp = result;
    }

    /** What was exercised before the node joined. */
    WarmUp.Result warmUp()
    {
        return warmUp;
    }

    SnapshotTimes snapshotTimes()
    {
        return snapshotTimes;
    }

    void sessions(final int count)
    {
        sessions = count;
    }

    /** Ends a pending hash, unless a newer one is shown by now. The result is null where it has failed. */
    synchronized void endHash(final StateHash pending, final StateHash result)
    {
        stateHash = pending == stateHash ? result : stateHash;
    }

    synchronized void stateHash(final StateHash hash)
    {
        stateHash = hidesOlderHashes && !Feature.ACTION_LOG.isIn(behaviourVersion.get()) ? null : hash;
    }

    void egressDropped()
    {
        egressDropped.lazySet(egressDropped.get() + 1);
    }

    void sessionEnded()
    {
        sessionsEnded.lazySet(sessionsEnded.get() + 1);
    }

    /** Sessions that the service closed, as they sent too much that can't be decoded. */
    long sessionsEndedCount()
    {
        return sessionsEnded.get();
    }

    FailedLogons failedLogons()
    {
        return failedLogons;
    }

    long egressDroppedCount()
    {
        return egressDropped.get();
    }

    long serviceLogPosition()
    {
        return serviceLogPosition.get();
    }

    /** Readers can replay the events of all entries up to this position; -1 until the node has caught up. */
    long servedLogPosition()
    {
        return servedLogPosition.get();
    }

    long eventSeq()
    {
        return eventSeq.get();
    }

    long eventPosition()
    {
        return eventPosition.get();
    }

    long eventRecordedPosition()
    {
        return eventRecordedPosition.get();
    }

    int sessions()
    {
        return sessions;
    }

    StateHash stateHash()
    {
        return stateHash;
    }

    Hops hops()
    {
        return hops;
    }
}
