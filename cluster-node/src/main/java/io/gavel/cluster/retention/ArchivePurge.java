package io.gavel.cluster.retention;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.gavel.cluster.config.RetentionLimits;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.cluster.storage.StorageException;
import io.gavel.format.Directories;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Deletes old snapshots, log and events from the directory of a node or a backup that runs. For one thread. */
public final class ArchivePurge
{
    private static final long REREAD_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long READER_PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int RESPONSE_STREAM_ID = 398;
    private static final long DAMAGED = -1;
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})\\.rec");
    // Read from its start only, as the message goes on with the channel that the reader has named.
    private static final Pattern READER = Pattern.compile("ERROR - response for correlationId=\\d+, error: " +
        "invalid detach: replay in progress - +state=\\w+ newStartPosition=\\d+ upperBound=(\\d+)");
    private static final Set<Integer> SNAPSHOT_STREAMS = Set.of(
        ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT,
        ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);

    private final NodeFiles files;
    private final RetentionLimits limits;
    private final Supplier<Aeron> aeron;
    private final Consumer<String> warnings;
    // By the recording of a snapshot's service part.
    private final Map<Long, Long> eventPositions = new HashMap<>();
    // By recording: since when a replay holds more of it than it may.
    private final Map<Long, Long> overheldNs = new HashMap<>();
    private NodeStorage storage;
    private long readNs;
    private long readLength = -1;
    private boolean isSwept;

    /** For a directory whose archive runs on the client's driver. The client is asked for only to delete. */
    public ArchivePurge(
        final Path dir, final RetentionLimits limits, final Supplier<Aeron> aeron, final Consumer<String> warnings)
    {
        files = NodeFiles.ofLocked(dir);
        this.limits = limits;
        this.aeron = aeron;
        this.warnings = warnings;
    }

    /**
     * Applies the limits to a directory that nobody reads from.
     *
     * @return the log position of the oldest snapshot that stays.
     */
    public long run(final long logEnd, final long eventsEnd) throws IOException
    {
        if (null == read())
        {
            return 0;
        }
        final RetentionPlan plan = plan(logEnd, eventsEnd);
        apply(plan, plan.logFrom(), plan.eventsFrom());
        return plan.snapshotsFrom();
    }

    /** What the directory has, read again where it may have changed. Null until it has a log and events. */
    NodeStorage read()
    {
        final long length = files.recordingLog().toFile().length();
        if (length > 0 && (null == storage || length != readLength || System.nanoTime() - readNs > REREAD_NS))
        {
            final NodeStorage found = NodeStorage.read(files);
            storage = null == found.log() || null == found.catalog().events() ? null : found;
            readLength = length;
            readNs = System.nanoTime();
        }
        return storage;
    }

    /** The same, and null while the archive is changing the files. */
    NodeStorage readIfPossible()
    {
        try
        {
            return read();
        }
        catch (final StorageException e)
        {
            return null;
        }
    }

    /** Of what was read last. */
    RetentionPlan plan(final long logEnd, final long eventsEnd)
    {
        final RetentionPlan.Extent log = new RetentionPlan.Extent(storage.log(), logEnd);
        final RetentionPlan.Extent events = new RetentionPlan.Extent(storage.catalog().events(), eventsEnd);
        final List<RetentionPlan.Snapshot> usable = new ArrayList<>();
        for (final RecordingLogFile.Snapshot snapshot : storage.recordingLog().snapshots())
        {
            final long position = eventPositions.computeIfAbsent(
                snapshot.service().recordingId(), (id) -> eventPosition(snapshot));
            // A backup fetches a snapshot before it has the log and the events up to there.
            if (position >= events.start() && position <= eventsEnd &&
                snapshot.logPosition() >= log.start() && snapshot.logPosition() <= logEnd)
            {
                usable.add(new RetentionPlan.Snapshot(snapshot.logPosition(), position, timeMs(snapshot),
                    bytes(snapshot.service()) + bytes(snapshot.consensusModule())));
            }
        }
        final long nowMs = System.currentTimeMillis();
        return RetentionPlan.of(limits, usable, log, events, aged(events, nowMs), nowMs);
    }

    static long timeMs(final RecordingLogFile.Snapshot snapshot)
    {
        return TimeUnit.NANOSECONDS.toMillis(snapshot.consensusModule().timestampNs());
    }

    private long eventPosition(final RecordingLogFile.Snapshot snapshot)
    {
        try
        {
            return storage.snapshots().eventPosition(snapshot);
        }
        catch (final FaultException e)
        {
            warnings.accept("retention does not count the snapshot at log position " + snapshot.logPosition() + ": " +
                e.getMessage());
            return DAMAGED;
        }
    }

    private long bytes(final RecordingLogFile.Entry part)
    {
        final Recording recording = storage.catalog().find(part.recordingId());
        return null == recording ? 0 : Math.max(0, recording.stopPosition() - recording.startPosition());
    }

    // A file is as old as the last event that was written into it.
    private long aged(final RetentionPlan.Extent events, final long nowMs)
    {
        long position = events.start();
        while (position < events.fileOf(events.end()) && nowMs - files.archive()
            .resolve(events.recording().segmentFile(position)).toFile().lastModified() > limits.events().ageMs())
        {
            position = events.recording().segmentBase(position) + events.recording().segmentFileLength();
        }
        return position;
    }

    /**
     * Deletes. A long stretch of log or events takes several calls.
     *
     * @param logFrom    that of the plan, or an earlier position that somebody holds.
     * @param eventsFrom likewise.
     * @return whether a snapshot went.
     */
    boolean apply(final RetentionPlan plan, final long logFrom, final long eventsFrom) throws IOException
    {
        final List<RecordingLogFile.Snapshot> dropped = new ArrayList<>();
        long firstKeptId = Long.MAX_VALUE;
        for (final RecordingLogFile.Snapshot snapshot : storage.recordingLog().snapshots())
        {
            if (snapshot.logPosition() < plan.snapshotsFrom())
            {
                dropped.add(snapshot);
            }
            else
            {
                firstKeptId = Math.min(firstKeptId,
                    Math.min(snapshot.service().recordingId(), snapshot.consensusModule().recordingId()));
            }
        }
        // With those of snapshots that were never finished, and of a purge that was killed.
        final long keptId = Long.MAX_VALUE == firstKeptId || 0 == plan.snapshotsFrom() ? 0 : firstKeptId;
        final List<Recording> unused = storage.catalog().recordings().stream().filter((recording) ->
            SNAPSHOT_STREAMS.contains(recording.streamId()) && recording.isStopped() &&
            recording.recordingId() < keptId).toList();
        final Recording log = storage.log();
        final Recording events = storage.catalog().events();
        if (dropped.isEmpty() && unused.isEmpty() && !isCut(log, logFrom) && !isCut(events, eventsFrom))
        {
            return false;
        }

        readLength = -1;
        sweep(keptId);
        invalidate(dropped);
        try (AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
            .aeron(aeron.get()).ownsAeronClient(false).idleStrategy(new SleepingMillisIdleStrategy(1))
            .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
            .controlResponseChannel(AeronArchive.Configuration.localControlChannel())
            .controlResponseStreamId(RESPONSE_STREAM_ID)))
        {
            unused.forEach((recording) -> purge(archive, recording));
            cut(archive, log, RetentionPlan.nextCut(log, logFrom), plan.logFrom());
            cut(archive, events, RetentionPlan.nextCut(events, eventsFrom), plan.eventsFrom());
        }
        return !dropped.isEmpty();
    }

    private static boolean isCut(final Recording recording, final long from)
    {
        return from > recording.startPosition() && recording.segmentBase(from) > recording.startPosition();
    }

    // Aeron's own validator takes an entry's place in the file for its place in memory, and may strike out another.
    // The consensus module never writes these entries again, and uses only the newest snapshot.
    private void invalidate(final List<RecordingLogFile.Snapshot> snapshots) throws IOException
    {
        try (FileChannel file = FileChannel.open(files.recordingLog(), StandardOpenOption.WRITE))
        {
            for (final RecordingLogFile.Snapshot snapshot : snapshots)
            {
                for (final RecordingLogFile.Entry part : List.of(snapshot.consensusModule(), snapshot.service()))
                {
                    file.write(ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(0, RecordingLog.ENTRY_TYPE_SNAPSHOT | RecordingLog.ENTRY_TYPE_INVALID_FLAG),
                        part.offset() + RecordingLog.ENTRY_TYPE_OFFSET);
                }
                eventPositions.remove(snapshot.service().recordingId());
            }
            // Also if none is dropped: the newest may not be synced yet, and the log before it is about to go.
            file.force(false);
        }
    }

    private void purge(final AeronArchive archive, final Recording snapshot)
    {
        try
        {
            archive.purgeRecording(snapshot.recordingId());
            overheldNs.remove(snapshot.recordingId());
        }
        catch (final ArchiveException e)
        {
            if (ArchiveException.ACTIVE_RECORDING != e.errorCode())
            {
                throw e;
            }
            endReplaysInTime(archive, snapshot);
        }
    }

    // Aeron deletes nothing that a replay has yet to read. That reader may hold as much as a named one.
    private void cut(final AeronArchive archive, final Recording recording, final long from, final long wanted)
    {
        try
        {
            if (isCut(recording, from))
            {
                archive.purgeSegments(recording.recordingId(), recording.segmentBase(from));
            }
            overheldNs.remove(recording.recordingId());
        }
        catch (final ArchiveException e)
        {
            final Matcher reader = READER.matcher(e.getMessage());
            if (!reader.lookingAt())
            {
                throw e;
            }
            final long position = Long.parseLong(reader.group(1));
            if (wanted - position > limits.holdBytes())
            {
                endReplaysInTime(archive, recording);
            }
            else
            {
                overheldNs.remove(recording.recordingId());
            }
            if (isCut(recording, position))
            {
                archive.purgeSegments(recording.recordingId(), position);
            }
        }
    }

    private void endReplaysInTime(final AeronArchive archive, final Recording recording)
    {
        final long id = recording.recordingId();
        if (System.nanoTime() - overheldNs.computeIfAbsent(id, (key) -> System.nanoTime()) > READER_PATIENCE_NS)
        {
            warnings.accept("a reader of recording " + id + " is too far behind for retention: ending its replays");
            archive.stopAllReplays(id);
            overheldNs.remove(id);
        }
    }

    // The archive changes its catalog first, and deletes the files afterwards: a kill may have come in between.
    private void sweep(final long keptId) throws IOException
    {
        if (isSwept)
        {
            return;
        }
        for (final Path file : Directories.entries(files.archive()))
        {
            final Matcher name = SEGMENT.matcher(file.getFileName().toString());
            if (name.matches() && isLeftOver(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), keptId))
            {
                Files.deleteIfExists(file);
            }
        }
        isSwept = true;
    }

    private boolean isLeftOver(final long recordingId, final long position, final long keptId)
    {
        final Recording recording = storage.catalog().find(recordingId);
        return null == recording ? recordingId < keptId : position < recording.segmentBase(recording.startPosition());
    }
}
