package io.gavel.cluster.storage;

import io.aeron.cluster.ConsensusModule;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** What one node's files hold: its catalog, its recording log, and by them its log, events and snapshots. */
public final class NodeStorage
{
    private static final int LOG_STREAM_ID = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;

    private final NodeFiles files;
    private final ArchiveCatalog catalog;
    private final RecordingLogFile recordingLog;

    private NodeStorage(final NodeFiles files, final ArchiveCatalog catalog, final RecordingLogFile recordingLog)
    {
        this.files = files;
        this.catalog = catalog;
        this.recordingLog = recordingLog;
    }

    /**
     * Reads the catalog and the recording log, and holds one against the other.
     *
     * @throws FaultException where they are corrupt.
     */
    public static NodeStorage read(final NodeFiles files)
    {
        final NodeStorage storage =
            new NodeStorage(files, ArchiveCatalog.read(files), RecordingLogFile.read(files));
        storage.checkLog();
        return storage;
    }

    private void checkLog()
    {
        for (final RecordingLogFile.Entry term : recordingLog.terms())
        {
            final Recording recording = catalog.find(term.recordingId());
            RecordingLogFile.require(null != recording && LOG_STREAM_ID == recording.streamId(),
                recordingLog.file(), term.offset(), "a recording of the log that the archive has",
                "recording " + term.recordingId() + (null == recording ? ", which it has not" :
                " of stream " + recording.streamId()));
        }
    }

    /** The files. */
    public NodeFiles files()
    {
        return files;
    }

    /** The archive's catalog. */
    public ArchiveCatalog catalog()
    {
        return catalog;
    }

    /** The cluster's recording log. */
    public RecordingLogFile recordingLog()
    {
        return recordingLog;
    }

    /** The recording of the replicated log: null where no term has begun. */
    public Recording log()
    {
        return catalog.find(recordingLog.logRecordingId());
    }

    /** The newest snapshot, which a node would load: null where there is none. */
    public RecordingLogFile.Snapshot newestSnapshot()
    {
        final List<RecordingLogFile.Snapshot> snapshots = recordingLog.snapshots();
        return snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    }

    /**
     * Where a recording ends, as its archive would find it: worked out where its process was killed.
     *
     * @param faults takes what is wrong in its last file.
     */
    public long endOf(final Recording recording, final Consumer<Fault> faults)
    {
        if (recording.isStopped())
        {
            return recording.stopPosition();
        }
        final long from = lastFileOf(files, recording);
        long end = from;
        try (FrameReader frames =
            new FrameReader(files.archive(), recording, from, Long.MAX_VALUE, faults))
        {
            while (frames.next())
            {
                end = frames.position();
            }
        }
        return end;
    }

    /** The position of the first frame in a recording's last file. */
    static long lastFileOf(final NodeFiles files, final Recording recording)
    {
        long base = recording.segmentBase(recording.startPosition());
        while (MappedFile.exists(files.archive().resolve(
            recording.segmentFile(base + recording.segmentFileLength()))))
        {
            base += recording.segmentFileLength();
        }
        return Math.max(base, recording.startPosition());
    }

    /**
     * Opens the replicated log.
     *
     * @param to     position to stop at; {@link Long#MAX_VALUE} for the end.
     * @param faults takes what is wrong, and may throw.
     * @return the log, to be closed.
     */
    public RaftLog openLog(final long from, final long to, final Consumer<Fault> faults)
    {
        return new RaftLog(files, log(), recordingLog, from, to, faults);
    }

    /**
     * A frame's place on disk.
     *
     * @param offset of its header, which is 32 bytes long.
     * @param length of the frame, header included, bytes.
     */
    public record Place(Path file, long offset, int length)
    {
    }

    /**
     * Where the frames of a recording are.
     *
     * @throws FaultException where one is corrupt.
     */
    public List<Place> places(final Recording recording, final long from)
    {
        final List<Place> places = new ArrayList<>();
        try (FrameReader frames =
            new FrameReader(files.archive(), recording, from, Long.MAX_VALUE, FaultException::raise))
        {
            while (frames.next())
            {
                if (!frames.isPadding())
                {
                    places.add(new Place(frames.file(), frames.frameOffset(), frames.frameLength()));
                }
            }
        }
        return places;
    }

    /** A reader of snapshots. */
    public SnapshotReader snapshots()
    {
        return new SnapshotReader(files, catalog, recordingLog);
    }
}
