package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.config.Membership;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.logon.FailedLogons;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.cluster.logon.Strictness;
import io.gavel.cluster.metrics.CommandTimes;
import io.gavel.cluster.metrics.TableUse;
import io.gavel.cluster.retention.Retention;
import io.gavel.monitoring.LogFormat;
import org.agrona.concurrent.status.CountersReader;

import java.io.File;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reads a node's status from the driver's counters, the recording log and the service's figures. Has to be closed
 * before the driver is: its counters are mapped memory.
 */
final class NodeStatus implements AutoCloseable
{
    private static final int NAMES_MAX = 8;
    private static final long ELECTION_CLOSED = ElectionState.CLOSED.code();

    private final NodeContext context;
    private final DataDirectory directory;
    private final NodeBuild build;
    private final NodeStats figures;
    private final OpenSessions sessions;
    private final Strictness strictness;
    private final NodeErrors errors;
    private final CountersReader counters;
    private final long archiveId;
    private final int mtuLength;
    private final SnapshotStats snapshots;
    private long snapshotLogPosition = Aeron.NULL_VALUE;
    private long snapshotCountSeen = Aeron.NULL_VALUE;
    private long logRecordingId = Aeron.NULL_VALUE;
    private boolean closed;
    private Retention retention;
    private BooleanSupplier logInDoubt;
    private NodeHost host;
    private MachineWatch machine;
    private Supplier<List<String>> stalledHosts;

    NodeStatus(
        final NodeContext context,
        final DataDirectory directory,
        final NodeBuild build,
        final ClusteredMediaDriver driver,
        final NodeStats figures,
        final OpenSessions sessions,
        final Strictness strictness,
        final NodeErrors errors)
    {
        this.context = context;
        this.directory = directory;
        this.build = build;
        this.figures = figures;
        this.sessions = sessions;
        this.strictness = strictness;
        this.errors = errors;
        final MediaDriver.Context driverContext = driver.mediaDriver().context();
        counters = new CountersReader(driverContext.countersMetaDataBuffer(), driverContext.countersValuesBuffer());
        mtuLength = driverContext.mtuLength();
        archiveId = driver.archive().context().archiveId();
        snapshots = new SnapshotStats(context.dataDir().toPath());
    }

    /** Once, before anybody asks. */
    void retention(final Retention ofNode)
    {
        retention = ofNode;
    }

    /** Once, before anybody asks. */
    void logInDoubt(final BooleanSupplier source)
    {
        logInDoubt = source;
    }

    /** Once, before anybody asks. */
    void network(final NodeHost ofNode, final Supplier<List<String>> stalled)
    {
        host = ofNode;
        stalledHosts = stalled;
    }

    /** Once, before anybody asks. */
    void machine(final MachineWatch watch)
    {
        machine = watch;
    }

    boolean hasBuffers()
    {
        return machine.hasBuffers();
    }

    List<String> stalledHosts()
    {
        return stalledHosts.get();
    }

    /** The fields of a seat, each after a comma. */
    static String json(final Seat seat)
    {
        return ",\"members\":" + LogFormat.quote(new Membership(0, seat.members()).members().toString()) +
            ",\"earlierMembers\":" + seat.earlier().stream().map((list) -> LogFormat.quote(list.toString())).toList() +
            ",\"standby\":" + LogFormat.quote(seat.standby().toString());
    }

    boolean isLogInDoubt()
    {
        return logInDoubt.getAsBoolean();
    }

    Retention retention()
    {
        return retention;
    }

    synchronized void onSnapshotsDropped()
    {
        snapshotCountSeen = Aeron.NULL_VALUE;
    }

    /** The status as one JSON object: null once closed. */
    synchronized String json()
    {
        if (closed)
        {
            return null;
        }
        final long snapshotCount = counter(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, 0);
        readRecordingLog(snapshotCount);
        final long commitPosition = counter(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, 0);
        final NodeStats.StateHash stateHash = figures.stateHash();
        final long logPosition = Math.max(logRecorded(), commitPosition);
        final StringBuilder json = new StringBuilder(768)
            .append("{\"nodeId\":").append(context.node().nodeId())
            .append(json(host.seat()))
            .append(",\"standbyLagMs\":").append(host.standbyLagMs())
            .append(",\"mtu\":").append(mtuLength)
            .append(",\"stalledHosts\":").append(stalledHosts().stream().map(LogFormat::quote).toList())
            .append(",\"role\":\"").append(role()).append('"')
            .append(",\"leadershipTermId\":").append(counter(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, -1))
            .append(",\"logPosition\":").append(logPosition)
            .append(",\"commitPosition\":").append(commitPosition)
            .append(",\"snapshotLogPosition\":").append(snapshotLogPosition)
            .append(",\"snapshotCount\":").append(snapshotCount)
            .append(",\"snapshots\":").append(snapshots.json(figures.hidesOlderHashes()))
            .append(",\"logRecordingId\":").append(logRecordingId)
            .append(",\"commands\":").append(figures.commandCount())
            .append(",\"openOrders\":").append(figures.tables().rows(TableUse.Table.ORDERS))
            .append(",\"accounts\":").append(figures.tables().rows(TableUse.Table.ACCOUNTS))
            .append(",\"eventSeq\":").append(figures.eventSeq())
            .append(",\"eventPosition\":").append(figures.eventPosition())
            .append(",\"eventRecordedPosition\":").append(figures.eventRecordedPosition())
            .append(",\"sessions\":").append(figures.sessions())
            .append(",\"stateHash\":\"")
            .append(null == stateHash ? "" : String.format("%016x", stateHash.hash())).append('"')
            .append(",\"businessHash\":\"")
            .append(null == stateHash ? "" : String.format("%016x", stateHash.businessHash())).append('"')
            .append(",\"stateHashLogPosition\":").append(null == stateHash ? -1 : stateHash.logPosition())
            .append(",\"stateHashEventSeq\":").append(null == stateHash ? -1 : stateHash.eventSeq())
            .append(",\"build\":\"").append(build.id()).append('"')
            .append(",\"behaviourVersion\":").append(figures.behaviourVersion())
            .append(",\"behaviourVersionMax\":").append(build.behaviourVersionMax())
            .append(",\"durability\":\"").append(context.sizes().durability().text()).append('"');
        appendCondition(json);
        figures.snapshotTimes().appendTo(json);
        figures.startTimes().appendTo(json);
        figures.warmUp().appendTo(json);
        figures.shards().appendTo(json);
        figures.funding().appendTo(json);
        return json
            .append(",\"logon\":").append(logon())
            .append(",\"strict\":").append(strictness.isStrict())
            .append(",\"oldCallers\":").append(strictness.oldCallers().stream().map(LogFormat::quote).toList())
            .append(",\"refusedFollowers\":")
            .append(strictness.refusedFollowers().stream().map(LogFormat::quote).toList())
            .append(",\"errors\":").append(errors.count())
            .append(",\"pid\":").append(ProcessHandle.current().pid())
            .append(",\"uptimeMs\":").append(figures.startTimes().uptimeMs())
            .append(",\"retention\":").append(retention.json())
            .append('}').toString();
    }

    private void appendCondition(final StringBuilder json)
    {
        final CommandTimes.Durations answers = figures.commandTimes().durations(CommandTimes.Stage.ANSWER);
        json.append(",\"electionState\":\"")
            .append(ElectionState.get(counter(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, 0))).append('"')
            .append(",\"logInDoubt\":").append(isLogInDoubt())
            .append(",\"machineTimeMs\":").append(System.currentTimeMillis())
            .append(",\"clockAheadMs\":").append(figures.logClock().aheadMs())
            .append(",\"elections\":").append(counter(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, 0))
            .append(",\"snapshotAgeMs\":").append(snapshots.ageMs(figures.logClock().timeMs()))
            .append(",\"diskFreeBytes\":").append(context.dataDisk().getUsableSpace())
            .append(",\"diskTotalBytes\":").append(context.dataDisk().getTotalSpace())
            .append(",\"capacity\":")
            .append(figures.capacity().json(NodeHeap.capacityMaxBytes(Runtime.getRuntime().maxMemory())))
            .append(",\"version\":").append(LogFormat.quote(NodeBuild.version()))
            .append(",\"lastError\":").append(LogFormat.quote(errors.lastError()))
            .append(",\"orders\":").append(figures.results().orders())
            .append(",\"trades\":").append(figures.trades())
            .append(",\"rejects\":").append(figures.results().rejects())
            .append(",\"answerUs\":{\"p50\":").append(answers.quantileUs(0.5))
            .append(",\"p99\":").append(answers.quantileUs(0.99))
            .append(",\"p999\":").append(answers.quantileUs(0.999))
            .append(",\"max\":").append(answers.quantileUs(1)).append('}');
    }

    /** Bytes of log that the node has, committed or not. */
    synchronized long logPosition()
    {
        readRecordingLog(counter(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, 0));
        return Math.max(logRecorded(), counter(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, 0));
    }

    /** Of the newest snapshot; -1 where there is none. */
    synchronized long snapshotAgeMs()
    {
        readRecordingLog(counter(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, 0));
        return snapshots.ageMs(figures.logClock().timeMs());
    }

    private String logon()
    {
        final FailedLogons failedLogons = figures.failedLogons();
        final StringBuilder names = new StringBuilder();
        for (final FailedLogons.Count count : failedLogons.most(NAMES_MAX))
        {
            // A participant's name has no letter that JSON would want escaped.
            names.append(names.isEmpty() ? "" : ",")
                .append('"').append(count.name()).append("\":").append(count.failures());
        }
        return "{\"failedLogons\":" + failedLogons.count() + ",\"failedLogonsByName\":{" + names +
            "},\"framesRefused\":" + strictness.refusedFrames() +
            ",\"logonsWithoutPlace\":" + sessions.refused() + ",\"sessionsEnded\":" + figures.sessionsEndedCount() +
            ",\"egressDropped\":" + figures.egressDroppedCount() + "}";
    }

    /** Whether the node takes part in a cluster that has a leader. */
    boolean isElected()
    {
        return ELECTION_CLOSED == counter(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, Aeron.NULL_VALUE);
    }

    String role()
    {
        if (!isElected())
        {
            return "CANDIDATE";
        }
        final Cluster.Role role = Cluster.Role.get((int)counter(AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID, 0));
        return role.name();
    }

    /** Reads how far the log is written, without a lock, for a thread that ends before the driver; or null. */
    synchronized LongSupplier logRecording()
    {
        final int id = 0 == logPosition() || closed ? CountersReader.NULL_COUNTER_ID :
            RecordingPos.findCounterIdByRecording(counters, logRecordingId, archiveId);
        return CountersReader.NULL_COUNTER_ID == id ? null : () -> counters.getCounterValue(id);
    }

    private long logRecorded()
    {
        if (closed || Aeron.NULL_VALUE == logRecordingId)
        {
            return 0;
        }
        final int id = RecordingPos.findCounterIdByRecording(counters, logRecordingId, archiveId);
        return CountersReader.NULL_COUNTER_ID == id ? 0 : counters.getCounterValue(id);
    }

    private void readRecordingLog(final long snapshotCount)
    {
        if (closed || snapshotCount == snapshotCountSeen && Aeron.NULL_VALUE != logRecordingId)
        {
            return;
        }
        if (!new File(directory.cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).exists())
        {
            return;
        }
        try (RecordingLog log = new RecordingLog(directory.cluster(), false))
        {
            logRecordingId = log.findLastTermRecordingId();
            if (snapshots.read())
            {
                final RecordingLog.Entry entry = log.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
                snapshotLogPosition = null == entry ? Aeron.NULL_VALUE : entry.logPosition;
                snapshotCountSeen = snapshotCount;
            }
        }
    }

    /** The first counter of a type. Has a lock of its own, so that no probe waits while a snapshot is read. */
    long counter(final int typeId, final long absent)
    {
        synchronized (counters)
        {
            final int id = closed ? CountersReader.NULL_COUNTER_ID : find(typeId);
            return CountersReader.NULL_COUNTER_ID == id ? absent : counters.getCounterValue(id);
        }
    }

    private int find(final int typeId)
    {
        for (int id = 0; id <= counters.maxCounterId(); id++)
        {
            final int state = counters.getCounterState(id);
            if (CountersReader.RECORD_ALLOCATED == state && counters.getCounterTypeId(id) == typeId)
            {
                return id;
            }
            if (CountersReader.RECORD_UNUSED == state)
            {
                break;
            }
        }
        return CountersReader.NULL_COUNTER_ID;
    }

    @Override
    public synchronized void close()
    {
        synchronized (counters)
        {
            closed = true;
        }
    }
}
