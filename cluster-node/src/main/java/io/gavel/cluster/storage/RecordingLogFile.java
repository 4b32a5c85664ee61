package io.gavel.cluster.storage;

import io.aeron.Aeron;
import io.aeron.cluster.RecordingLog;
import io.aeron.logbuffer.FrameDescriptor;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The cluster's recording log: which leadership terms and which snapshots there are. It has no checksum of its own, so
 * each entry is held against the others.
 */
public final class RecordingLogFile
{
    private static final int ENTRY_LENGTH = 64;
    private static final int SERVICE_ID = 0;

    /**
     * One entry.
     *
     * @param termBaseLogPosition where the term was to begin as its leader was elected.
     * @param logPosition         where the term ended, or the snapshot was taken; -1 where it is not known.
     * @param serviceId           0 for the service's snapshot, -1 else.
     * @param isTerm              a term, or else a snapshot.
     * @param isValid             false where it is not to be used.
     */
    public record Entry(
        long recordingId,
        long leadershipTermId,
        long termBaseLogPosition,
        long logPosition,
        long timestampNs,
        int serviceId,
        boolean isTerm,
        boolean isValid,
        int offset)
    {
    }

    /** What belongs to one snapshot. */
    public record Snapshot(Entry consensusModule, Entry service)
    {
        /** The log position at which it was taken. */
        public long logPosition()
        {
            return consensusModule.logPosition();
        }
    }

    private final Path file;
    private final boolean isOfBackup;
    private final List<Entry> entries;
    private final List<Entry> terms = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();

    private RecordingLogFile(final Path file, final boolean isOfBackup, final List<Entry> entries)
    {
        this.file = file;
        this.isOfBackup = isOfBackup;
        this.entries = entries;
    }

    /**
     * Reads the recording log.
     *
     * @throws FaultException where it contradicts itself.
     */
    public static RecordingLogFile read(final NodeFiles files)
    {
        final List<Entry> entries = new ArrayList<>();
        try (MappedFile source = MappedFile.open(files.recordingLog()))
        {
            require(0 == source.size() % ENTRY_LENGTH, files.recordingLog(), source.size() & -ENTRY_LENGTH,
                "entries of " + ENTRY_LENGTH + " bytes", source.size() % ENTRY_LENGTH + " bytes left over");
            for (int offset = 0; offset < source.size(); offset += ENTRY_LENGTH)
            {
                final Entry entry = entry(files.recordingLog(), source.buffer(), offset);
                if (null != entry)
                {
                    entries.add(entry);
                }
            }
        }
        final RecordingLogFile log = new RecordingLogFile(files.recordingLog(), files.isBackup(), entries);
        log.order();
        log.checkTerms();
        log.checkSnapshots();
        return log;
    }

    private static Entry entry(final Path file, final DirectBuffer buffer, final int offset)
    {
        final int typeAt = offset + RecordingLog.ENTRY_TYPE_OFFSET;
        final int code = buffer.getInt(typeAt, ByteOrder.LITTLE_ENDIAN);
        if (Aeron.NULL_VALUE == code)
        {
            return null;
        }
        final int type = code & ~RecordingLog.ENTRY_TYPE_INVALID_FLAG;
        final boolean isTerm = RecordingLog.ENTRY_TYPE_TERM == type;
        require(isTerm || RecordingLog.ENTRY_TYPE_SNAPSHOT == type, file, typeAt, "entry type 0 or 1",
            Integer.toString(type));
        final int serviceAt = offset + RecordingLog.SERVICE_ID_OFFSET;
        final int serviceId = buffer.getInt(serviceAt, ByteOrder.LITTLE_ENDIAN);
        require(Aeron.NULL_VALUE == serviceId || !isTerm && SERVICE_ID == serviceId, file, serviceAt,
            isTerm ? "service -1 of a term" : "service -1 or 0 of a snapshot", Integer.toString(serviceId));
        final Entry entry = new Entry(
            longAt(buffer, offset + RecordingLog.RECORDING_ID_OFFSET),
            longAt(buffer, offset + RecordingLog.LEADERSHIP_TERM_ID_OFFSET),
            longAt(buffer, offset + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET),
            longAt(buffer, offset + RecordingLog.LOG_POSITION_OFFSET),
            longAt(buffer, offset + RecordingLog.TIMESTAMP_OFFSET),
            serviceId, isTerm, 0 == (code & RecordingLog.ENTRY_TYPE_INVALID_FLAG), offset);
        require(entry.recordingId >= 0 && entry.leadershipTermId >= 0, file, offset,
            "a recording and a leadership term", entry.recordingId + " and " + entry.leadershipTermId);
        require(isPosition(entry.termBaseLogPosition), file, offset + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET,
            "a position where a term begins", Long.toString(entry.termBaseLogPosition));
        require(isPosition(entry.logPosition) || isTerm && Aeron.NULL_VALUE == entry.logPosition, file,
            offset + RecordingLog.LOG_POSITION_OFFSET, "a position of the log", Long.toString(entry.logPosition));
        return entry;
    }

    private static boolean isPosition(final long value)
    {
        return value >= 0 && 0 == value % FrameDescriptor.FRAME_ALIGNMENT;
    }

    private static long longAt(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
    }

    // As the consensus module orders them, by which it finds the snapshot of the service.
    private void order()
    {
        entries.sort(Comparator.comparingLong(Entry::leadershipTermId)
            .thenComparingLong(Entry::termBaseLogPosition)
            .thenComparing(Entry::isTerm, Comparator.reverseOrder())
            .thenComparingLong((final Entry entry) -> entry.isTerm ? entry.offset : entry.logPosition)
            .thenComparing(Entry::serviceId, Comparator.reverseOrder()));
    }

    // Where a term begins and ends tells nothing. Aeron writes it down when it elects, before the log has the term, and
    // leaves it there when a later leader cuts the end of the log off. So a term can end before it began, the next can
    // begin before it, and the log can have it elsewhere, or not at all. What is in the log, the log says itself.
    private void checkTerms()
    {
        for (final Entry entry : entries)
        {
            if (entry.isTerm && entry.isValid)
            {
                if (!terms.isEmpty())
                {
                    final Entry last = terms.get(terms.size() - 1);
                    require(entry.leadershipTermId > last.leadershipTermId, file, entry.offset,
                        "a term behind term " + last.leadershipTermId, "term " + entry.leadershipTermId);
                    require(entry.recordingId == last.recordingId, file, entry.offset,
                        "the log in recording " + last.recordingId, "recording " + entry.recordingId);
                }
                terms.add(entry);
            }
        }
    }

    private void checkSnapshots()
    {
        for (int i = 0; i < entries.size(); i++)
        {
            final Entry entry = entries.get(i);
            if (entry.isTerm || !entry.isValid || Aeron.NULL_VALUE != entry.serviceId)
            {
                continue;
            }
            final Entry before = 0 == i ? null : entries.get(i - 1);
            final boolean isPair = null != before && !before.isTerm && SERVICE_ID == before.serviceId &&
                before.leadershipTermId == entry.leadershipTermId && before.logPosition == entry.logPosition;
            // The consensus module appends its own entry last.
            require(isPair, file, entry.offset, "a snapshot of the service of term " + entry.leadershipTermId +
                " at log position " + entry.logPosition, "none");
            snapshots.add(new Snapshot(entry, before));
        }
    }

    /** The terms that count: oldest first. */
    public List<Entry> terms()
    {
        return terms;
    }

    /** The snapshots that count: oldest first. */
    public List<Snapshot> snapshots()
    {
        return snapshots;
    }

    /** All entries: in the order in which the consensus module reads them. */
    public List<Entry> entries()
    {
        return entries;
    }

    /** The term with an id: null where there is none. */
    public Entry term(final long leadershipTermId)
    {
        return terms.stream().filter((term) -> term.leadershipTermId == leadershipTermId).findFirst().orElse(null);
    }

    /** The newest leadership term: -1 where none has begun. */
    public long lastTermId()
    {
        return terms.isEmpty() ? Aeron.NULL_VALUE : terms.get(terms.size() - 1).leadershipTermId;
    }

    /** Whether it may lack terms that the log has: a backup writes down only the newest, each time that it asks. */
    public boolean isOfBackup()
    {
        return isOfBackup;
    }

    /** The recording of the replicated log: its id; -1 where no term has begun. */
    public long logRecordingId()
    {
        return terms.isEmpty() ? Aeron.NULL_VALUE : terms.get(0).recordingId;
    }

    /** The recording log. */
    public Path file()
    {
        return file;
    }

    static void require(
        final boolean condition, final Path file, final long offset, final String expected, final String found)
    {
        if (!condition)
        {
            throw new FaultException(new Fault(file, offset, expected, found));
        }
    }
}
