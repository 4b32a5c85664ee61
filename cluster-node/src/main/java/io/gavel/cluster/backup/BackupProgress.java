package io.gavel.cluster.backup;

import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupEventsListener;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What the copying of the log and the snapshots tells. Any thread may use it. */
final class BackupProgress implements ClusterBackupEventsListener
{
    private final AtomicLong logPosition = new AtomicLong();
    private final CompletableFuture<HistoryGuard> guard = new CompletableFuture<>();
    private final Supplier<ClusterBackup.State> state;
    // On Aeron's thread only: whether the next response has it start a replay of the log.
    private boolean isResuming = true;
    private volatile int followedNode = -1;
    private volatile List<Long> snapshotPositions = List.of();
    private volatile String lastFailure = "";

    BackupProgress(final Supplier<ClusterBackup.State> state)
    {
        this.state = state;
    }

    /** Aeron's thread waits for this before it copies anything. Null refuses it, for a launch that has failed. */
    void guardBy(final HistoryGuard historyGuard)
    {
        guard.complete(historyGuard);
    }

    @Override
    public void onBackupQuery()
    {
        // The state is still the one that it comes from. It also asks while it copies, for new snapshots.
        isResuming |= ClusterBackup.State.BACKING_UP != state.get();
    }

    @Override
    public void onPossibleFailure(final Exception ex)
    {
        fail(ex.getMessage());
        followedNode = -1;
    }

    @Override
    public void onBackupResponse(
        final ClusterMember[] clusterMembers,
        final ClusterMember logSourceMember,
        final List<RecordingLog.Snapshot> snapshotsToRetrieve)
    {
        if (isResuming)
        {
            // An exception resets Aeron's backup, which then asks the next node.
            Objects.requireNonNull(guard.join(), "the backup has not started")
                .admit(logSourceMember.archiveEndpoint(), true);
            isResuming = false;
        }
        followedNode = logSourceMember.id();
    }

    @Override
    public void onUpdatedRecordingLog(
        final RecordingLog recordingLog, final List<RecordingLog.Snapshot> snapshotsRetrieved)
    {
        read(recordingLog);
    }

    @Override
    public void onLiveLogProgress(final long recordingId, final long recordingPosCounterId, final long logPosition)
    {
        logPosition(logPosition);
    }

    /**
     * Learns which snapshots are held.
     *
     * @param recordingLog of the copy.
     */
    void read(final RecordingLog recordingLog)
    {
        final TreeSet<Long> positions = recordingLog.entries().stream()
            .filter(entry -> RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type && entry.isValid)
            .filter(entry -> ConsensusModule.Configuration.SERVICE_ID == entry.serviceId)
            .map(entry -> entry.logPosition).collect(Collectors.toCollection(TreeSet::new));
        snapshotPositions = List.copyOf(positions);
    }

    void logPosition(final long position)
    {
        logPosition.accumulateAndGet(position, Math::max);
    }

    void fail(final String what)
    {
        lastFailure = null == what ? "" : what.replaceAll("\\s*\\R\\s*", "; ");
    }

    int followedNode()
    {
        return followedNode;
    }

    long logPosition()
    {
        return logPosition.get();
    }

    List<Long> snapshotPositions()
    {
        return snapshotPositions;
    }

    String lastFailure()
    {
        return lastFailure;
    }
}
