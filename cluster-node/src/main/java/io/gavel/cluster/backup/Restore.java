package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.gavel.cluster.ClockMark;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.logon.LockedOut;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.LostHistoryMark;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RaftLog;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.cluster.storage.Replay;
import io.gavel.cluster.storage.StorageException;
import io.gavel.cluster.storage.TailRepair;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.shard.state.Shards;
import io.gavel.venue.Epochs;
import io.gavel.venue.Feature;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Makes the directories of nodes from those of a backup or of a stopped node. Everything is made in a work folder,
 * checked there (every frame by its checksum, the snapshot by its end record, the log by executing it), and put into
 * place at the end.
 */
public final class Restore
{
    private static final long END = Long.MAX_VALUE;

    private final Path from;
    private final long positionMax;
    private final long snapshotPositionMax;
    private final ReadingProgress progress;
    private final boolean closes;
    private final int lostInstruments;
    private final Function<Epochs, Set<Integer>> lockOuts;
    private Set<Integer> lockedOut = Set.of();
    private long logRecordingId;
    private long logPosition;
    private long logTimeNs;
    private int behaviourVersion;
    private int loggedNumber;
    // With this one; 0 where it begins no epoch.
    private int restores;
    // It counts the restores that the source's log lacks too; 0 before behaviour 13.
    private int number;

    /**
     * How far a restore goes, and how it leaves the venue.
     *
     * @param closes          whether nobody trades or withdraws until an operator opens the venue.
     * @param lostInstruments at least so many ids of instruments are skipped; 0 where nobody has counted them.
     * @param lockOuts        gives those who must not log on until the lost restrictions are repeated, for the epochs
     *                        that the restored venue will have.
     */
    public record Terms(long positionMax, long snapshotPositionMax, boolean closes, int lostInstruments,
        Function<Epochs, Set<Integer>> lockOuts)
    {
        /** With all of the log, and its newest snapshot. */
        public static Terms whole(final boolean closes)
        {
            return new Terms(END, END, closes, 0, (epochs) -> Set.of());
        }
    }

    private Restore(final Path from, final Terms terms, final ReadingProgress progress)
    {
        this.from = from;
        positionMax = terms.positionMax;
        snapshotPositionMax = terms.snapshotPositionMax;
        closes = terms.closes;
        lostInstruments = terms.lostInstruments;
        lockOuts = terms.lockOuts;
        this.progress = progress;
    }

    /**
     * Restores. The venue that starts on the directories begins a new epoch, if its rules have them.
     *
     * @param from                directory of a backup or a node, neither of which runs.
     * @param to                  directories to make; blank, or not there yet.
     * @param positionMax         log position to stop at, {@link Long#MAX_VALUE} for all of the log.
     * @param snapshotPositionMax log position of the newest snapshot to use, {@link Long#MAX_VALUE} for any.
     * @return what a venue will have that starts on them.
     * @throws BackupException  where it cannot be restored; nothing is changed then.
     * @throws StorageException where the files are damaged; nothing is changed then.
     */
    public static RestoreResult run(
        final Path from,
        final List<Path> to,
        final long positionMax,
        final long snapshotPositionMax,
        final ReadingProgress progress) throws IOException
    {
        return run(from, to, positionMax, snapshotPositionMax, progress, (result) -> {});
    }

    /** The same with a last check, which refuses the result by throwing. Nothing is changed then. */
    public static RestoreResult run(final Path from, final List<Path> to, final long positionMax,
        final long snapshotPositionMax, final ReadingProgress progress, final Consumer<RestoreResult> check)
        throws IOException
    {
        return run(from, to, positionMax, snapshotPositionMax, progress, check, List.of(from));
    }

    /** Makes the directory of one node that is to join a venue that goes on. That begins no epoch. */
    public static RestoreResult rebuild(final Path from, final Path to, final ReadingProgress progress)
        throws IOException
    {
        return rebuild(from, to, END, progress);
    }

    /** The same with the log up to a position. */
    static RestoreResult rebuild(final Path from, final Path to, final long positionMax, final ReadingProgress progress)
        throws IOException
    {
        return run(from, List.of(to), positionMax, END, progress, (result) -> {}, List.of());
    }

    /** The check may refuse the result by throwing. The copies get its note; without any, no epoch begins. */
    public static RestoreResult run(final Path from, final List<Path> to, final long positionMax,
        final long snapshotPositionMax, final ReadingProgress progress, final Consumer<RestoreResult> check,
        final List<Path> copies) throws IOException
    {
        final Terms open = new Terms(positionMax, snapshotPositionMax, false, 0, (epochs) -> Set.of());
        return run(from, to, open, progress, check, copies);
    }

    /** The same on any terms. A source that can't be left closed is refused where they ask for that. */
    public static RestoreResult run(final Path from, final List<Path> to, final Terms terms,
        final ReadingProgress progress, final Consumer<RestoreResult> check, final List<Path> copies)
        throws IOException
    {
        try (NodeFiles source = NodeFiles.open(from); RestoreDirectories directories = new RestoreDirectories(to))
        {
            refuseMixedHistories(source, progress);
            directories.prepare();
            final Restore restore = new Restore(source.dir(), terms, progress);
            final RestoreResult result = restore.make(directories, copies);
            check.accept(result);
            copies.forEach((copy) -> RestoreNote.raise(copy, restore.number));
            directories.publish("# Restored files that no node has started on yet.\nfrom=" + from.toAbsolutePath() +
                "\nlogPosition=" + result.logPosition() + "\nbusinessHash=" + result.businessHash() + "\n");
            return result;
        }
    }

    /** A node that had to cut its log before it could notice lost history has only the events of that history. */
    private static void refuseMixedHistories(final NodeFiles source, final ReadingProgress progress) throws IOException
    {
        if (LostHistoryMark.read(source.dir()).isPresent() && !LogAudit.run(List.of(source), progress).isClean())
        {
            throw new BackupException(source.dir() + " has events that its log does not make, so a restore would not " +
                "give the history that this node has published: restore from a copy that ./gavel verify finds right");
        }
    }

    private RestoreResult make(final RestoreDirectories directories, final List<Path> copies) throws IOException
    {
        final boolean beginsEpoch = !copies.isEmpty();
        final Path staged = directories.staged(0);
        RestoreDirectories.copy(from, staged, progress, "copying to " + directories.targets().get(0));
        repairAfterPowerCut(NodeFiles.ofLocked(staged));
        final RestoreResult result;
        try (StagedNode node = new StagedNode(staged))
        {
            final LogTerms terms = readLog(node);
            result = execute(node, NodeFiles.ofLocked(staged), directories.targets(), terms);
        }
        if (closes)
        {
            requireClosable();
        }
        removeTraces(staged);
        for (final Path copy : Feature.DISTINCT_EPOCHS.isIn(behaviourVersion) ? copies : List.<Path>of())
        {
            final int next = Math.max(loggedNumber, RestoreNote.read(copy)) + 1;
            number = Math.min(Math.max(number, next), Lineage.RESTORES_MAX);
        }
        if (lostInstruments > 0)
        {
            skipLostInstruments();
        }
        for (int i = 1; i < directories.targets().size(); i++)
        {
            RestoreDirectories.copy(
                staged, directories.staged(i), progress, "copying to " + directories.targets().get(i));
        }
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        for (int i = 0; i < directories.targets().size(); i++)
        {
            // An older build has to refuse the directory before it has replayed the log.
            final NodeFormat format = new NodeFormat(directories.staged(i), NodeBuild.newestBehaviour());
            format.mark(behaviourVersion);
            if (new NodeFormat(from, NodeBuild.newestBehaviour()).isNewVenue())
            {
                format.markNewVenue();
            }
            else if (!beginsEpoch)
            {
                format.openOrigin();
            }
            DataDirectory.restoresFile(directories.staged(i)).raiseTo(beginsEpoch ? restores : 0);
            DataDirectory.closedRestoreFile(directories.staged(i)).raiseTo(closes ? restores : 0);
            DataDirectory.restoreNumberFile(directories.staged(i)).raiseTo(number);
            LockedOut.write(directories.staged(i), lockedOut);
            // A copy has a mark too if its own machine's clock was behind, or if the log was cut before the jump.
            if (beginsEpoch && logTimeNs > nowNs)
            {
                ClockMark.carryOver(from, directories.staged(i), nowNs);
            }
        }
        return result;
    }

    /** Raises the restore's number, of which the first step is taken already. */
    private void skipLostInstruments()
    {
        final int skippedBefore = (number - 1) * Lineage.INSTRUMENT_IDS_PER_RESTORE;
        final int room = 0 == number ? 0 : Math.max(0, Lineage.SKIPPED_INSTRUMENT_IDS_MAX - skippedBefore);
        if (lostInstruments > room)
        {
            throw new BackupException("a restore from " + from + " can skip the ids of at most " + room +
                " lost instruments. Give no more than that, and tell the participants that other ids will come again");
        }
        number += (lostInstruments - 1) / Lineage.INSTRUMENT_IDS_PER_RESTORE;
    }

    private void requireClosable()
    {
        final String mend = ". Go on with --open, and keep clients away until you have halted the market";
        if (!Feature.CLOSED_RESTORES.isIn(behaviourVersion))
        {
            throw new BackupException(from + " follows behaviour " + behaviourVersion + ", and a venue can come back " +
                "closed only from behaviour " + Feature.CLOSED_RESTORES.behaviour() + mend);
        }
        if (0 == restores || restores > NodeBuild.CLOSED_RESTORE_MAX)
        {
            throw new BackupException(from + " has had " + NodeBuild.CLOSED_RESTORE_MAX + " restores or more, so " +
                "the venue can't come back closed" + mend);
        }
    }

    private void repairAfterPowerCut(final NodeFiles staged) throws IOException
    {
        if (!BootMark.read(from).isAfterPowerCut())
        {
            return;
        }
        if (NodeFiles.ofLocked(from).isBackup())
        {
            TailRepair.ofBackup(staged);
        }
        else
        {
            TailRepair.afterPowerCut(staged);
        }
    }

    private LogTerms readLog(final StagedNode node)
    {
        final List<RecordingLog.Entry> snapshots = new ArrayList<>();
        try (RecordingLog log = new RecordingLog(node.cluster(), false))
        {
            final List<RecordingLog.Entry> valid = log.entries().stream().filter((entry) -> entry.isValid).toList();
            valid.stream().filter((entry) -> RecordingLog.ENTRY_TYPE_SNAPSHOT == entry.type).forEach(snapshots::add);
            logRecordingId = valid.stream().filter((entry) -> RecordingLog.ENTRY_TYPE_TERM == entry.type).findFirst()
                .orElseThrow(() -> new BackupException(from + " has no log yet: let the backup follow the venue first"))
                .recordingId;
        }
        final AeronArchive archive = node.archive();
        final long start = archive.getStartPosition(logRecordingId);
        final long stop = archive.getStopPosition(logRecordingId);
        final LogTerms terms = LogTerms.read(
            archive, logRecordingId, start, stop, positionMax, StagedNode.idle(), progress);
        logPosition = terms.position();
        if (logPosition < stop)
        {
            node.truncate(logRecordingId, logPosition);
        }
        snapshots.removeIf((entry) -> entry.logPosition > Math.min(logPosition, snapshotPositionMax));
        writeRecordingLog(node, terms, snapshots);
        return terms;
    }

    /**
     * Writes the recording log anew: with every term of the log, which a copy's own does not have, and with the
     * snapshots that are to be used.
     */
    private void writeRecordingLog(
        final StagedNode node, final LogTerms terms, final List<RecordingLog.Entry> snapshots)
    {
        final File file = new File(node.cluster(), RecordingLog.RECORDING_LOG_FILE_NAME);
        if (!file.delete())
        {
            throw new BackupException(file + " cannot be written anew");
        }
        final TreeMap<Long, LogTerms.Term> all = new TreeMap<>();
        // Where the log was purged, the terms of snapshots may have begun before it.
        snapshots.forEach((snapshot) -> all.put(snapshot.leadershipTermId, new LogTerms.Term(
            snapshot.leadershipTermId, snapshot.termBaseLogPosition, snapshot.timestamp)));
        terms.terms().forEach((term) -> all.put(term.leadershipTermId(), term));
        try (RecordingLog log = new RecordingLog(node.cluster(), true))
        {
            long termId = all.isEmpty() ? 0 : all.firstKey();
            for (final LogTerms.Term term : all.values())
            {
                // A leader finds in the term behind a follower's where to cut that follower's log: none may be missing,
                // though an election came to nothing.
                for (; termId < term.leadershipTermId(); termId++)
                {
                    log.appendTerm(logRecordingId, termId, term.termBaseLogPosition(), term.timestampNs());
                }
                termId++;
                log.appendTerm(logRecordingId, term.leadershipTermId(), term.termBaseLogPosition(), term.timestampNs());
            }
            for (final RecordingLog.Entry snapshot : snapshots)
            {
                // The copy may have had the term elsewhere than it began in the log.
                log.appendSnapshot(snapshot.recordingId, snapshot.leadershipTermId,
                    log.getTermEntry(snapshot.leadershipTermId).termBaseLogPosition, snapshot.logPosition,
                    snapshot.timestamp, snapshot.serviceId);
            }
            log.force(2);
        }
    }

    private RestoreResult execute(
        final StagedNode node, final NodeFiles files, final List<Path> targets, final LogTerms terms)
    {
        NodeStorage storage = NodeStorage.read(files);
        final Recording events = storage.catalog().events();
        final long eventsStop = null == events ? 0 : node.archive().getStopPosition(events.recordingId());
        RecordingLogFile.Snapshot snapshot = storage.newestSnapshot();
        Replay replay = load(storage, snapshot);
        while (null != snapshot && replay.eventPosition() > eventsStop)
        {
            // The node would look in vain for the events before it: an older snapshot makes them again.
            dropNewestSnapshot(node);
            storage = NodeStorage.read(files);
            snapshot = storage.newestSnapshot();
            replay = load(storage, snapshot);
        }
        final long begin = null == snapshot ? storage.log().startPosition() : snapshot.logPosition();
        if (null == snapshot && begin > 0)
        {
            throw new BackupException(from + " has a log from position " + begin +
                " on and no snapshot to begin with that its events reach: restore from another copy");
        }
        if (begin < storage.log().startPosition())
        {
            throw new BackupException(from + " has a log from position " + storage.log().startPosition() +
                " on, and its snapshot is of position " + begin + ": choose a later one, or another copy");
        }
        executeLog(storage, replay, begin);
        if (null != events && events.startPosition() > 0 && replay.eventPosition() <= events.startPosition())
        {
            throw new BackupException("the events of log position " + logPosition + " are purged from " + from +
                ": restore to a later position, or from another copy");
        }
        logTimeNs = replay.exchange().venue().timeNs();
        behaviourVersion = replay.exchange().venue().behaviour().version();
        loggedNumber = replay.exchange().venue().lineage().restoreNumber();
        final Epochs epochs = replay.exchange().venue().lineage().events();
        final int before = epochs.restores().size();
        restores = 0 == epochs.venueId() || before == Lineage.RESTORES_MAX ? 0 : before + 1;
        if (restores > 0 && Feature.CLOSED_RESTORES.isIn(behaviourVersion))
        {
            // The new epoch's number is not known yet, but it is above all others.
            lockedOut = lockOuts.apply(epochs.then(Integer.MAX_VALUE, replay.eventSeq()));
        }
        if (null != events && eventsStop > replay.eventPosition())
        {
            // Events of what is not in the log: a node refuses to lead that has events which its log did not make.
            node.truncate(events.recordingId(), replay.eventPosition());
        }
        final Shards shards = replay.exchange().venue().shards();
        return new RestoreResult(targets, logPosition,
            terms.terms().isEmpty() ? storage.recordingLog().lastTermId() :
            terms.terms().get(terms.terms().size() - 1).leadershipTermId(),
            null == snapshot ? Aeron.NULL_VALUE : snapshot.logPosition(), replay.eventSeq(), replay.eventPosition(),
            String.format("%016x", replay.exchange().publicHashes().state()),
            String.format("%016x", replay.exchange().businessHash()),
            shards.isSharded() ? OptionalInt.of(shards.ownId) : OptionalInt.empty());
    }

    private static Replay load(final NodeStorage storage, final RecordingLogFile.Snapshot snapshot)
    {
        final Replay replay = new Replay((firstEventSeq, lastEventSeq, position, buffer, offset, length) ->
        {
        }, NodeBuild.newestBehaviour());
        if (null != snapshot)
        {
            storage.snapshots().read(snapshot, replay);
            replay.begin(snapshot.logPosition());
        }
        return replay;
    }

    private void executeLog(final NodeStorage storage, final Replay replay, final long begin)
    {
        try (RaftLog log = storage.openLog(begin, END, Restore::refuse))
        {
            while (log.next(replay))
            {
                progress.onProgress("executing the log", log.position() - begin, logPosition - begin);
            }
        }
        if (replay.position() != logPosition && logPosition > begin)
        {
            throw new BackupException("the log was executed up to position " + replay.position() + ", expected " +
                logPosition + ": ./gavel verify says what is wrong with it");
        }
    }

    private static void refuse(final Fault fault)
    {
        throw new StorageException(fault.sentence());
    }

    private static void dropNewestSnapshot(final StagedNode node)
    {
        try (RecordingLog log = new RecordingLog(node.cluster(), false))
        {
            log.invalidateLatestSnapshot();
            log.force(2);
        }
    }

    // What the archive, the repair and the lock of this run left is no part of a node's files.
    private static void removeTraces(final Path dir) throws IOException
    {
        for (final String name : List.of(
            "archive/archive-mark.dat", "archive/archive-mark.lnk", "cluster/node-state.dat", "node.lock"))
        {
            Files.deleteIfExists(dir.resolve(name));
        }
    }
}
