package io.gavel.cluster;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.cluster.storage.SnapshotSummary;
import io.gavel.cluster.storage.StorageException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The snapshots that a running node has, each read once to its end. Used by the status's thread. */
final class SnapshotStats
{
    private static final int SHOWN_MAX = 16;

    private final Map<Long, SnapshotSummary> byRecording = new HashMap<>();
    private final NodeFiles files;
    private List<SnapshotSummary> shown = List.of();
    private long newestMs;

    /**
     * Nothing read yet.
     *
     * @param dir of the node, which it has locked.
     */
    SnapshotStats(final Path dir)
    {
        files = NodeFiles.ofLocked(dir);
    }

    /** Looks for new ones; false where the files can't be read at this moment, as the archive writes to them. */
    boolean read()
    {
        final NodeStorage storage;
        try
        {
            storage = NodeStorage.read(files);
        }
        catch (final StorageException e)
        {
            return false;
        }
        final List<SnapshotSummary> newest = new ArrayList<>();
        final List<RecordingLogFile.Snapshot> snapshots = storage.recordingLog().snapshots();
        byRecording.keySet().retainAll(snapshots.stream().map((each) -> each.consensusModule().recordingId()).toList());
        for (int i = snapshots.size() - 1; i >= Math.max(0, snapshots.size() - SHOWN_MAX); i--)
        {
            final RecordingLogFile.Snapshot snapshot = snapshots.get(i);
            final SnapshotSummary summary = byRecording.computeIfAbsent(
                snapshot.consensusModule().recordingId(), (id) -> SnapshotSummary.of(storage, snapshot));
            newestMs = Math.max(newestMs, TimeUnit.NANOSECONDS.toMillis(summary.timestampNs()));
            newest.add(summary);
        }
        shown = newest;
        return true;
    }

    /** Of the newest one; -1 where there is none. */
    long ageMs(final long logTimeMs)
    {
        return 0 == newestMs ? -1 : Math.max(0, logTimeMs - newestMs);
    }

    /** The newest ones, newest first. Hashes that cover secrets may be left empty. */
    List<ObjectNode> json(final boolean hidesOlderHashes)
    {
        return shown.stream().map((summary) -> json(summary, hidesOlderHashes && summary.coversSecrets())).toList();
    }

    private static ObjectNode json(final SnapshotSummary summary, final boolean isHidden)
    {
        return JsonNodeFactory.instance.objectNode().put("logPosition", summary.logPosition())
            .put("leadershipTermId", summary.leadershipTermId()).put("timeNs", summary.timestampNs())
            .put("bytes", summary.bytes()).put("recordingId", summary.recordingId())
            .put("hash", isHidden ? "" : summary.hash()).put("businessHash", isHidden ? "" : summary.businessHash())
            .put("whole", summary.isWhole());
    }
}
