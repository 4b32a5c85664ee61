package io.gavel.cluster.storage;

import io.aeron.Aeron;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Cuts the files of a stopped node back to a state that the node once had.
 *
 * <p>A power cut can drop any of the pages that were not synced, also earlier ones than it keeps. But a node syncs its
 * catalog, its recording log and its votes at each change, and lists a snapshot only once all before it is synced. So
 * only what follows the newest snapshot can have holes. The log is kept up to its first hole. The events are cut back
 * to the snapshot, because executing the log makes them again. A repair that is interrupted can be repeated.
 */
public final class TailRepair
{
    private static final int ENTRY_LENGTH = 64;

    private final NodeFiles files;
    private final NodeStorage storage;
    // Those that stay, oldest first.
    private final List<RecordingLogFile.Snapshot> snapshots;
    private long logEnd;
    private long lastTermId = Aeron.NULL_VALUE;
    private boolean hasHole;

    /**
     * What a repair has left.
     *
     * @param logPosition where the log ends now.
     * @param hadHole     whether something that was not whole followed there.
     */
    public record Result(long logPosition, boolean hadHole)
    {
    }

    private TailRepair(final NodeFiles files)
    {
        this.files = files;
        storage = NodeStorage.read(files);
        snapshots = new ArrayList<>(storage.recordingLog().snapshots());
    }

    /**
     * Keeps the log as far as it is whole.
     *
     * @throws FaultException if something is damaged that was synced, which no power cut explains.
     */
    public static Result afterPowerCut(final NodeFiles files) throws IOException
    {
        if (!MappedFile.exists(files.catalog()))
        {
            return new Result(0, false);
        }
        if (!MappedFile.exists(files.recordingLog()))
        {
            Directories.create(files.cluster());
            Files.createFile(files.recordingLog());
        }
        final boolean hadEntriesBehindHole = dropUnwrittenEntries(files);
        final TailRepair repair = new TailRepair(files);
        repair.hasHole = hadEntriesBehindHole;
        repair.beginAtSnapshot();
        repair.readWholeEntries();
        repair.keepPartBeforeLastTerm();
        return repair.cut();
    }

    /**
     * Goes back to the newest snapshot at or before a log position, or to the log's beginning.
     *
     * @throws StorageException if the node has deleted both.
     */
    public static Result goBack(final NodeFiles files, final long logPosition) throws IOException
    {
        final TailRepair repair = new TailRepair(files);
        repair.snapshots.removeIf((snapshot) -> snapshot.logPosition() > logPosition);
        repair.beginAtSnapshot();
        return repair.cut();
    }

    /**
     * The same as {@link #afterPowerCut} for a backup. It syncs each write, so only the last one to each open recording
     * can have holes. It executes nothing, so its events stay as far as they are whole.
     */
    public static void ofBackup(final NodeFiles files) throws IOException
    {
        if (!MappedFile.exists(files.catalog()) || !MappedFile.exists(files.recordingLog()))
        {
            return;
        }
        dropUnwrittenEntries(files);
        final TailRepair repair = new TailRepair(files);
        for (final Recording recording : repair.storage.catalog().recordings())
        {
            if (!recording.isStopped())
            {
                repair.truncate(recording,
                    repair.firstHole(recording, NodeStorage.lastFileOf(files, recording), Long.MAX_VALUE));
            }
        }
        SyncedFiles.sync(files.archive());
    }

    /** Takes the snapshots that a backup's log does not reach out of its recording log. */
    public static void dropUnreachedSnapshots(final NodeFiles files) throws IOException
    {
        final TailRepair repair = new TailRepair(files);
        repair.logEnd = repair.storage.endOf(repair.storage.log(), FaultException::raise);
        repair.writeRecordingLog(Files.readAllBytes(files.recordingLog()), repair.unreachedSnapshots());
    }

    /**
     * Cuts the recording log off at its first entry of zeros. A power cut between an append and its sync can keep the
     * file's new length without the new bytes. The node has not relied on such an entry yet.
     *
     * @return true if entries followed, which the disk may have written out of order, or which were synced after all.
     */
    private static boolean dropUnwrittenEntries(final NodeFiles files) throws IOException
    {
        final byte[] entries = Files.readAllBytes(files.recordingLog());
        for (int offset = 0; offset + ENTRY_LENGTH <= entries.length; offset += ENTRY_LENGTH)
        {
            if (isZero(entries, offset, offset + ENTRY_LENGTH))
            {
                SyncedFiles.replace(files.recordingLog(), Arrays.copyOf(entries, offset));
                return !isZero(entries, offset, entries.length);
            }
        }
        return false;
    }

    private static boolean isZero(final byte[] bytes, final int from, final int to)
    {
        return IntStream.range(from, to).allMatch((index) -> 0 == bytes[index]);
    }

    private long firstHole(final Recording recording, final long from, final long to)
    {
        long end = from;
        try (FrameReader frames = new FrameReader(files.archive(), recording, from, to, FaultException::raise))
        {
            while (frames.next())
            {
                end = frames.position();
            }
            return end;
        }
        catch (final FaultException hole)
        {
            return end;
        }
    }

    private RecordingLogFile.Snapshot newestSnapshot()
    {
        return snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
    }

    private void beginAtSnapshot()
    {
        if (null != newestSnapshot())
        {
            logEnd = newestSnapshot().logPosition();
            lastTermId = newestSnapshot().consensusModule().leadershipTermId();
        }
        if (null != storage.log() && storage.log().startPosition() > logEnd)
        {
            throw new StorageException(files.dir() + " has no snapshot that is old enough to go back to: " +
                "move it away, and rebuild the node by ./gavel rebuild-node --config FILE");
        }
    }

    private void readWholeEntries()
    {
        if (null == storage.log())
        {
            return;
        }
        try (RaftLog entries = storage.openLog(logEnd, Long.MAX_VALUE, FaultException::raise))
        {
            while (entries.next(NoConsumer.NONE))
            {
                logEnd = entries.position();
                lastTermId = entries.leadershipTermId();
            }
        }
        catch (final FaultException e)
        {
            hasHole = true;
        }
    }

    // A term begins after a part of a long message if the leader before it died amid that message.
    private void keepPartBeforeLastTerm()
    {
        final RecordingLogFile.Entry term = storage.recordingLog().term(storage.recordingLog().lastTermId());
        if (null != term && term.leadershipTermId() > lastTermId && term.termBaseLogPosition() > logEnd &&
            term.termBaseLogPosition() == firstHole(storage.log(), logEnd, term.termBaseLogPosition()))
        {
            logEnd = term.termBaseLogPosition();
        }
    }

    // Nothing may name what is gone, so the recording log changes first, then the catalog, and then the recordings.
    private Result cut() throws IOException
    {
        final long eventsEnd = null == newestSnapshot() ? 0 : storage.snapshots().eventPosition(newestSnapshot());
        final boolean hasTerm = rewriteRecordingLog();
        final Set<Long> snapshotRecordings = new HashSet<>();
        for (final RecordingLogFile.Snapshot snapshot : snapshots)
        {
            snapshotRecordings.add(snapshot.service().recordingId());
            snapshotRecordings.add(snapshot.consensusModule().recordingId());
        }
        for (final Recording recording : storage.catalog().recordings())
        {
            if (recording.equals(storage.log()) && hasTerm)
            {
                truncate(recording, logEnd);
            }
            else if (recording.equals(storage.catalog().events()) && eventsEnd > recording.startPosition())
            {
                truncate(recording, recording.isStopped() ? Math.min(eventsEnd, recording.stopPosition()) : eventsEnd);
            }
            else if (!snapshotRecordings.contains(recording.recordingId()))
            {
                storage.catalog().delete(recording);
                deleteSegments(recording, 0);
            }
        }
        SyncedFiles.sync(files.archive());
        return new Result(logEnd, hasHole);
    }

    /** Takes out the terms and snapshots that the log does not reach. Returns whether a term is left. */
    private boolean rewriteRecordingLog() throws IOException
    {
        final List<RecordingLogFile.Entry> terms = new ArrayList<>(storage.recordingLog().terms());
        final Set<Integer> droppedOffsets = unreachedSnapshots();
        while (!terms.isEmpty() && isBeyondLog(terms.get(terms.size() - 1)))
        {
            droppedOffsets.add(terms.remove(terms.size() - 1).offset());
            // A leader may have counted on this term being stored.
            hasHole = true;
        }

        final ByteBuffer entries =
            ByteBuffer.wrap(Files.readAllBytes(files.recordingLog())).order(ByteOrder.LITTLE_ENDIAN);
        if (!terms.isEmpty())
        {
            // Aeron would begin the next term where this one is said to have ended.
            entries.putLong(terms.get(terms.size() - 1).offset() + RecordingLog.LOG_POSITION_OFFSET, Aeron.NULL_VALUE);
        }
        rememberLastTerm();
        writeRecordingLog(entries.array(), droppedOffsets);
        return !terms.isEmpty();
    }

    /** The offsets of their entries. */
    private Set<Integer> unreachedSnapshots()
    {
        final Set<Integer> offsets = new HashSet<>();
        storage.recordingLog().entries().stream().filter((entry) -> !entry.isTerm() && entry.logPosition() > logEnd)
            .forEach((entry) -> offsets.add(entry.offset()));
        return offsets;
    }

    private void writeRecordingLog(final byte[] entries, final Set<Integer> droppedOffsets) throws IOException
    {
        final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        for (int offset = 0; offset < entries.length; offset += ENTRY_LENGTH)
        {
            if (!droppedOffsets.contains(offset))
            {
                kept.write(entries, offset, ENTRY_LENGTH);
            }
        }
        SyncedFiles.replace(files.recordingLog(), kept.toByteArray());
    }

    // A term that begins right at the log's end has had no entry yet.
    private boolean isBeyondLog(final RecordingLogFile.Entry term)
    {
        return term.leadershipTermId() > lastTermId && term.termBaseLogPosition() != logEnd;
    }

    // The node may never again vote in, or follow a leader of, a term before the last one that it was in.
    private void rememberLastTerm() throws IOException
    {
        try (NodeStateFile votes = new NodeStateFile(files.cluster().toFile(), true, 1))
        {
            votes.proposeMaxCandidateTermId(storage.recordingLog().lastTermId(), logEnd, System.currentTimeMillis());
        }
    }

    private void truncate(final Recording recording, final long position) throws IOException
    {
        storage.catalog().setStopPosition(recording, position);
        if (position > recording.segmentBase(position) &&
            Files.exists(files.archive().resolve(recording.segmentFile(position))))
        {
            OpenRecordings.eraseFrom(files, recording, position);
        }
        deleteSegments(recording, position);
    }

    /** Deletes the files that begin at a position or behind it. */
    private void deleteSegments(final Recording recording, final long from) throws IOException
    {
        final String prefix = recording.recordingId() + "-";
        for (final Path file : Directories.entries(files.archive()))
        {
            final String name = file.getFileName().toString();
            if (name.matches(prefix + "\\d{1,18}\\.rec") &&
                Long.parseLong(name.substring(prefix.length(), name.indexOf('.'))) >= from)
            {
                Files.delete(file);
            }
        }
    }
}
