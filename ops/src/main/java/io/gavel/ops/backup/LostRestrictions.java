package io.gavel.ops.backup;

import io.gavel.cluster.storage.MessageReader;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.StorageException;
import io.gavel.format.Directories;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.lost.Restriction;
import io.gavel.ops.lost.RestrictionAdapter;
import io.gavel.ops.lost.RestrictionTable;
import io.gavel.venue.Epochs;
import io.gavel.venue.EventStream;
import io.gavel.venue.PackedEvents;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Collects the restrictions that a venue's last restore has lost, from whatever has outlived it. */
final class LostRestrictions
{
    // A venue is closed until its review. So it makes few events between a restore without one and the next restore.
    private static final long CLOSED_EVENTS_MAX = 10_000_000;

    private final PackedEvents packed = new PackedEvents();
    private final Map<Long, Epochs> epochsByVenueId = new HashMap<>();
    private final Map<String, Restriction> newestBySubject = new HashMap<>();
    private final List<Path> read = new ArrayList<>();
    private final Consumer<String> warnings;
    // No restore that may lack its review has lost an event up to this number.
    private final long keptSeq;
    private long reviewedNs;

    /** For the epochs of each shard. */
    LostRestrictions(final List<Epochs> shards, final Consumer<String> warnings)
    {
        this.warnings = warnings;
        shards.forEach(epochs -> epochsByVenueId.put(epochs.venueId(), epochs));
        keptSeq = shards.stream().mapToLong(LostRestrictions::keptSeq).min().orElse(Long.MAX_VALUE);
    }

    private static long keptSeq(final Epochs epochs)
    {
        return epochs.restores().stream().mapToLong(Epochs.Restore::afterSeq)
            .filter(afterSeq -> epochs.afterSeq() - afterSeq < CLOSED_EVENTS_MAX).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Reads a console's directory, a node's, or a backup's with its shards and the copies that it has set aside.
     *
     * @return false where it is none of those.
     */
    boolean read(final Path dir) throws IOException
    {
        final int before = read.size();
        readTrail(dir.resolve(RestrictionTable.AUDIT_FILE_NAME));
        for (int shardId = 0; shardId < ShardMap.SHARDS_MAX; shardId++)
        {
            // In this order, a copy that is set aside meanwhile is not missed.
            readCopy(BackupCommand.dirOf(dir, shardId));
            final Path setAside = BackupCommand.dirOf(dir, shardId).resolve(RestoreCommand.SET_ASIDE);
            for (final Path copy : Files.isDirectory(setAside) ? Directories.entries(setAside) : List.<Path>of())
            {
                readCopy(copy);
            }
        }
        return read.size() > before;
    }

    private void readTrail(final Path file)
    {
        if (Files.exists(file))
        {
            try
            {
                RestrictionTable.read(file).forEach(this::add);
                read.add(file);
            }
            catch (final SQLException e)
            {
                throw new CommandFailure(file + " can't be read as an audit trail: " + e.getMessage(), e);
            }
        }
    }

    // Without the lock, as a backup that runs may have yet to set its lost events aside.
    private void readCopy(final Path dir)
    {
        final NodeFiles files = NodeFiles.ofLocked(dir);
        if (!Files.exists(files.catalog()) || !Files.exists(files.recordingLog()))
        {
            return;
        }
        try
        {
            final Recording events = NodeStorage.read(files).catalog().events();
            if (events != null)
            {
                readEvents(files, events);
            }
            read.add(dir);
        }
        catch (final StorageException e)
        {
            throw new CommandFailure(Errors.describe(e) + "; name the other sources by --from", e);
        }
    }

    private void readEvents(final NodeFiles files, final Recording events)
    {
        final RestrictionAdapter adapter = new RestrictionAdapter();
        try (MessageReader batches = open(files, events, startOf(files, events)))
        {
            while (batches.next())
            {
                packed.forEachEvent(batches.buffer(), batches.offset(), batches.length(), adapter);
                adapter.take().forEach(this::add);
            }
        }
    }

    /** Skips the terms that have only kept events. No batch spans two terms. */
    private long startOf(final NodeFiles files, final Recording events)
    {
        long start = events.startPosition();
        long next = start - start % EventStream.TERM_LENGTH + EventStream.TERM_LENGTH;
        for (; beginsWithKeptEvent(files, events, next); next += EventStream.TERM_LENGTH)
        {
            start = next;
        }
        return start;
    }

    private boolean beginsWithKeptEvent(final NodeFiles files, final Recording events, final long position)
    {
        final long[] firstSeq = {Long.MAX_VALUE};
        // The reading that follows tells of any fault.
        try (MessageReader batches = new MessageReader(files, events, position, Long.MAX_VALUE, fault -> {}))
        {
            if (batches.next())
            {
                packed.forEachEvent(batches.buffer(), batches.offset(), batches.length(),
                    (templateId, buffer, offset, length, eventSeq) -> firstSeq[0] = Math.min(firstSeq[0], eventSeq));
            }
        }
        return firstSeq[0] < keptSeq;
    }

    private MessageReader open(final NodeFiles files, final Recording events, final long position)
    {
        return new MessageReader(files, events, position, Long.MAX_VALUE,
            fault -> warnings.accept("some events can't be read: " + fault.sentence()));
    }

    private void add(final Restriction restriction)
    {
        if (epochsByVenueId.containsKey(restriction.venueId()))
        {
            if (restriction.kind() == Restriction.Kind.REVIEW)
            {
                reviewedNs = Math.max(reviewedNs, restriction.timeNs());
            }
            newestBySubject.merge(
                restriction.subject(), restriction, (known, next) -> next.timeNs() < known.timeNs() ? known : next);
        }
    }

    /** The files and directories that it has read. */
    List<Path> sources()
    {
        return read;
    }

    /** Those that were not ended or imposed again since, oldest first. */
    List<Restriction> list()
    {
        return newestBySubject.values().stream().filter(each -> each.isImposed() && isLost(each))
            .sorted(Comparator.comparingLong(Restriction::timeNs).thenComparing(Restriction::subject)).toList();
    }

    /** The participants who must not use the venue until those are repeated. */
    Set<Integer> lockedOut()
    {
        return list().stream().flatMapToInt(each -> each.lockedOutId().stream()).boxed().collect(Collectors.toSet());
    }

    // An earlier restore's loss ends before the last one's begins.
    private boolean isLost(final Restriction restriction)
    {
        final Epochs epochs = epochsByVenueId.get(restriction.venueId());
        final long lostAfterSeq = epochs.seq(restriction.eventId());
        final boolean isUnreviewed = lostAfterSeq >= keptSeq(epochs) && restriction.timeNs() > reviewedNs;

        return epochs.isLost(restriction.eventId()) && (lostAfterSeq >= epochs.afterSeq() || isUnreviewed);
    }
}
