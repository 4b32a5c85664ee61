package io.gavel.cluster.storage;

import io.gavel.format.UncheckedIo;
import io.gavel.format.UnknownFormatException;
import io.gavel.format.VersionFile;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotEndDecoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.SchemaVersion;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The format version of a node's directory or a backup. It follows the behaviour version that is in force, and has the
 * numbers of {@link SchemaVersion}. The file {@code format} names it. A backup executes nothing, and releases
 * before it wrote no such file, so the newest snapshot and the first events are asked too.
 */
public final class NodeFormat
{
    private static final String STORE = "node directory";

    private final NodeFiles files;
    private final VersionFile mark;
    private final VersionFile origin;
    private final VersionFile openOrigin;
    private int markedBehaviour;

    /** For a build that executes rules up to a version. */
    public NodeFormat(final Path dir, final int behaviourVersionMax)
    {
        files = NodeFiles.ofLocked(dir);
        mark = new VersionFile(STORE, dir.resolve("format"), SchemaVersion.numberOf(behaviourVersionMax));
        origin = new VersionFile("mark of a new venue", dir.resolve("new-venue"), 1);
        openOrigin = new VersionFile("mark of an open origin", dir.resolve("origin-open"), 1);
    }

    /**
     * Only reads, and needs no lock. The directory may be missing or blank.
     *
     * @return the newest behaviour version that the directory shows.
     * @throws UnknownFormatException where this build cannot read the directory.
     */
    public int check()
    {
        FileSwap.requireFinished(files.dir());
        final int marked = UncheckedIo.call(mark::check,
            e -> new StorageException(mark.file() + " cannot be read: " + e, e));
        final int found = versionOfRecordings();
        if (SchemaVersion.RETIRED == found)
        {
            throw new UnknownFormatException(STORE, files.dir(), "release b0dbf227 wrote it (format version 2). " +
                "Carry the venue over with ./gavel upgrade --from OLD --to NEW");
        }
        if (found > mark.version())
        {
            throw new UnknownFormatException(STORE, files.dir(), found, mark.version());
        }
        return SchemaVersion.behaviourOf(Math.max(marked, found));
    }

    /** Notes the rules that are in force. Writes the file only where they are newer than at the last call. */
    public void mark(final int behaviourVersion)
    {
        if (behaviourVersion <= markedBehaviour)
        {
            return;
        }
        UncheckedIo.run(() -> mark.raiseTo(SchemaVersion.numberOf(behaviourVersion)),
            e -> new StorageException(mark.file() + " cannot be written: " + e, e));
        markedBehaviour = behaviourVersion;
    }

    /** Whether a release with retention began the venue. False for an upgraded one, and where it is not known yet. */
    public boolean isNewVenue()
    {
        return Files.exists(origin.file());
    }

    /** Notes that a release with retention began the venue. */
    public void markNewVenue()
    {
        write(origin);
        closeOrigin();
    }

    /**
     * Whether the directory may still learn from the nodes that its venue is new. Any other must not believe them: they
     * may have begun another venue, and it may be the only copy of the old one.
     */
    public boolean isOriginOpen()
    {
        return Files.exists(openOrigin.file());
    }

    /** Notes that the directory is yet to learn its origin, if it holds nothing. */
    public void openOriginIfBlank()
    {
        if (!Files.exists(files.catalog()) && !Files.exists(files.recordingLog()))
        {
            openOrigin();
        }
    }

    /** Notes that the directory is yet to learn its origin. */
    public void openOrigin()
    {
        write(openOrigin);
    }

    /** Notes that the origin is known. */
    public void closeOrigin()
    {
        delete(openOrigin);
    }

    private static void delete(final VersionFile note)
    {
        UncheckedIo.run(() -> Files.deleteIfExists(note.file()),
            e -> new StorageException(note.file() + " cannot be deleted: " + e, e));
    }

    private static void write(final VersionFile note)
    {
        UncheckedIo.run(note::mark, e -> new StorageException(note.file() + " cannot be written: " + e, e));
    }

    private int versionOfRecordings()
    {
        if (!MappedFile.exists(files.catalog()) || !MappedFile.exists(files.recordingLog()))
        {
            return SchemaVersion.FIRST.number();
        }
        try
        {
            final NodeStorage storage = NodeStorage.read(files);
            return hasRetiredEvents(storage.catalog().events()) ? SchemaVersion.RETIRED : versionOfSnapshot(storage);
        }
        catch (final FaultException e)
        {
            // Damage is no other format. Whoever goes on to read these files meets the fault, and names it.
            return SchemaVersion.FIRST.number();
        }
    }

    private boolean hasRetiredEvents(final Recording events)
    {
        if (null == events)
        {
            return false;
        }
        try (MessageReader batches = open(events))
        {
            return batches.next() &&
                EventStream.isOfRetiredSchema(batches.buffer(), batches.offset(), batches.length());
        }
    }

    private int versionOfSnapshot(final NodeStorage storage)
    {
        final RecordingLogFile.Snapshot snapshot = storage.newestSnapshot();
        final Recording recording = null == snapshot ? null : storage.catalog().find(snapshot.service().recordingId());
        if (null == recording)
        {
            return SchemaVersion.FIRST.number();
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        try (MessageReader records = open(recording))
        {
            // The cluster's own records come first.
            while (records.next() && records.length() >= MessageHeaderDecoder.ENCODED_LENGTH)
            {
                if (SnapshotEndDecoder.SCHEMA_ID == header.wrap(records.buffer(), records.offset()).schemaId())
                {
                    return header.version();
                }
            }
        }
        return SchemaVersion.FIRST.number();
    }

    private MessageReader open(final Recording recording)
    {
        return new MessageReader(files, recording, recording.startPosition(), Long.MAX_VALUE, FaultException::raise);
    }
}
