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
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.FailedLogons;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.cluster.metrics.CommandTimes;
import io.gavel.cluster.metrics.TableUse;
import io.gavel.cluster.retention.Retention;
import io.gavel.priority.Priorities;
import io.gavel.priority.ThreadPriorities;
import org.agrona.concurrent.status.CountersReader;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.io.File;
import java.util.List;
import java.util.Objects;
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
    private final CallerNotes notes;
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
    private NodeUpgrade upgrade;
    private Supplier<List<String>> stalledHosts;

    NodeStatus(
        final NodeContext context,
        final DataDirectory directory,
        final NodeBuild build,
        final ClusteredMediaDriver driver,
        final NodeStats figures,
        final OpenSessions sessions,
        final CallerNotes notes,
        final NodeErrors errors)
    {
        this.context = context;
        this.directory = directory;
        this.build = build;
        this.figures = figures;
        this.sessions = sessions;
        this.notes = notes;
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

    /** Once, before anybody asks. */
    void upgrade(final NodeUpgrade ofNode)
    {
        upgrade = ofNode;
    }

    boolean hasBuffers()
    {
        return machine.hasBuffers();
    }

    long diskSyncMs()
    {
        return machine.diskSyncMs();
    }

    List<String> stalledHosts()
    {
        return stalledHosts.get();
    }

    /** The fields with which every status begins, also that of a node which only copies the venue. */
    static ObjectNode json(final int nodeId, final Seat seat)
    {
        return JsonNodeFactory.instance.objectNode().put("nodeId", nodeId)
            .put("members", new Membership(0, seat.members()).members().toString())
            .putPOJO("earlierMembers", seat.earlier().stream().map(Object::toString).toList())
            .put("standby", seat.standby().toString());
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
    String json()
    {
        // Outside the lock, as Jackson takes a moment to load.
        return Objects.toString(fields(), null);
    }

    private synchronized ObjectNode fields()
    {
        if (closed)
        {
            return null;
        }
        final long snapshotCount = counter(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, 0);
        readRecordingLog(snapshotCount);
        final long commitPosition = counter(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, 0);
        final NodeStats.StateHash stateHash = figures.stateHash();
        final boolean lacksHash = null == stateHash || stateHash.isPending();
        final long logPosition = Math.max(logRecorded(), commitPosition);
        final ObjectNode json = json(context.node().nodeId(), host.seat())
            .put("standbyLagMs", host.standbyLagMs())
            .put("mtu", mtuLength)
            .putPOJO("stalledHosts", stalledHosts())
            .put("role", role())
            .put("leadershipTermId", counter(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, -1))
            .put("logPosition", logPosition)
            .put("commitPosition", commitPosition)
            .put("snapshotLogPosition", snapshotLogPosition)
            .put("snapshotCount", snapshotCount)
            .putPOJO("snapshots", snapshots.json(figures.hidesOlderHashes()))
            .put("logRecordingId", logRecordingId)
            .put("commands", figures.commandCount())
            .put("openOrders", figures.tables().rows(TableUse.Table.ORDERS))
            .put("accounts", figures.tables().rows(TableUse.Table.ACCOUNTS))
            .put("eventSeq", figures.eventSeq())
            .put("eventPosition", figures.eventPosition())
            .put("eventRecordedPosition", figures.eventRecordedPosition())
            .put("sessions", figures.sessions())
            .put("stateHash", lacksHash ? "" : String.format("%016x", stateHash.hash()))
            .put("businessHash", lacksHash ? "" : String.format("%016x", stateHash.businessHash()))
            .put("stateHashLogPosition", null == stateHash ? -1 : stateHash.logPosition())
            .put("stateHashEventSeq", null == stateHash ? -1 : stateHash.eventSeq())
            .put("build", build.id())
            .put("behaviourVersion", figures.behaviourVersion())
            .put("behaviourVersionMax", build.behaviourVersionMax())
            .put("activationWaitsFor", upgrade.waitsFor())
            .put("durability", context.sizes().durability().text());
        appendCondition(json);
        figures.snapshotTimes().appendTo(json);
        figures.startTimes().appendTo(json);
        figures.warmUp().appendTo(json);
        figures.kills().appendTo(json);
        json.set("throttled", JsonNodeFactory.instance.objectNode()
            .put("count", figures.budgets().throttledCount()).putPOJO("names", figures.budgets().throttledNames()));
        json.put("closedAfterRestore", figures.restore().isClosed());
        json.put("restoreAwaitsReview", figures.restore().awaitsReview());
        figures.shards().appendTo(json);
        json.put("emergencyLogon", figures.emergency().isInUse(figures.logClock().timeNs()));
        json.put("staffLogonLoosened", figures.emergency().wasLoosened(figures.logClock().timeNs()));
        figures.funding().appendTo(json);
        json.set("withdrawalWaitSeconds", figures.funding().waitSeconds(figures.logClock().timeNs()));
        return json
            .set("logon", logon())
            // Without it, the status command of release 0.5.0 warns.
            .put("strict", true)
            .putPOJO("refusedFollowers", notes.refusedFollowers())
            .put("errors", errors.count())
            .put("pid", ProcessHandle.current().pid())
            .put("uptimeMs", figures.startTimes().uptimeMs())
            .set("retention", retention.jsonObject());
    }

    private void appendCondition(final ObjectNode json)
    {
        final CommandTimes.Durations answers = figures.commandTimes().durations(CommandTimes.Stage.ANSWER);
        json.put("electionState", ElectionState.get(counter(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, 0)).name())
            .put("logInDoubt", isLogInDoubt())
            .put("machineTimeMs", System.currentTimeMillis())
            .put("clockAheadMs", figures.logClock().aheadMs())
            .put("elections", counter(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, 0))
            .put("snapshotAgeMs", snapshots.ageMs(figures.logClock().timeMs()))
            .put("diskFreeBytes", context.dataDisk().getUsableSpace())
            .put("diskTotalBytes", context.dataDisk().getTotalSpace())
            .put("diskSyncMs", diskSyncMs())
            .put("priorities", ThreadPriorities.inForce().map(Priorities::text).orElse(""))
            .set("capacity",
                figures.capacity().jsonObject(NodeHeap.capacityMaxBytes(Runtime.getRuntime().maxMemory()))
                    .putPOJO("bounds", figures.tables().json()))
            .put("version", NodeBuild.version())
            .put("lastError", errors.lastError())
            .put("orders", figures.results().orders())
            .put("trades", figures.trades())
            .put("rejects", figures.results().rejects())
            .set("answerUs", JsonNodeFactory.instance.objectNode().put("p50", answers.quantileUs(0.5))
            .put("p99", answers.quantileUs(0.99))
            .put("p999", answers.quantileUs(0.999)).put("max", answers.quantileUs(1)));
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

    private ObjectNode logon()
    {
        final FailedLogons failedLogons = figures.failedLogons();
        final ObjectNode names = JsonNodeFactory.instance.objectNode();
        failedLogons.most(NAMES_MAX).forEach((count) -> names.put(count.name(), count.failures()));
        return JsonNodeFactory.instance.objectNode()
            .put("failedLogons", failedLogons.count()).set("failedLogonsByName", names)
            .put("framesRefused", notes.refusedFrames()).put("logonsWithoutPlace", sessions.refused())
            .put("sessionsEnded", figures.sessionsEndedCount()).put("egressDropped", figures.egressDroppedCount());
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
