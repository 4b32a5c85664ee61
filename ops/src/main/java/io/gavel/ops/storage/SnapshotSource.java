package io.gavel.ops.storage;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.cluster.storage.SnapshotReader;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.recorded.SnapshotRows;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** One snapshot in a stopped node's directory. */
final class SnapshotSource implements AutoCloseable
{
    private final NodeStorage storage;
    private RecordingLogFile.Snapshot snapshot;

    private SnapshotSource(final NodeStorage storage)
    {
        this.storage = storage;
    }

    /**
     * Opens a directory.
     *
     * @param position of the snapshot; null for the newest.
     * @return the snapshot, to be closed.
     */
    static SnapshotSource open(final Path directory, final Long position)
    {
        final NodeFiles files = NodeFiles.open(directory);
        try
        {
            final SnapshotSource source = new SnapshotSource(NodeStorage.read(files));
            source.choose(position);
            return source;
        }
        catch (final RuntimeException e)
        {
            files.close();
            throw e;
        }
    }

    /**
     * Takes another snapshot of the directory.
     *
     * @param position of it; null for the newest.
     */
    void choose(final Long position)
    {
        final List<RecordingLogFile.Snapshot> all = storage.recordingLog().snapshots();
        if (all.isEmpty())
        {
            throw new CommandFailure(
                directory() + " has no snapshot: take one by ./gavel snapshot while the venue runs");
        }
        snapshot = null == position ? storage.newestSnapshot() :
            all.stream().filter((each) -> each.logPosition() == position).findFirst().orElseThrow(
                () -> new CommandFailure(directory() + " has no snapshot at log position " + position +
                "; it has " + positions().stream().map(String::valueOf).collect(Collectors.joining(", "))));
    }

    List<Long> positions()
    {
        return storage.recordingLog().snapshots().stream().map(RecordingLogFile.Snapshot::logPosition).toList();
    }

    /** Reads it to its end: the reader, which tells its hash and size. */
    SnapshotReader read(final SnapshotRows.Consumer consumer)
    {
        final SnapshotReader reader = storage.snapshots();
        reader.read(snapshot, new SnapshotRows(consumer));
        return reader;
    }

    RecordingLogFile.Entry entry()
    {
        return snapshot.consensusModule();
    }

    Path directory()
    {
        return storage.files().dir();
    }

    @Override
    public void close()
    {
        storage.files().close();
    }
}
