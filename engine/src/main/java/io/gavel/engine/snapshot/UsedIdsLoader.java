package io.gavel.engine.snapshot;

import io.gavel.engine.participant.FirstIds;
import io.gavel.engine.participant.IdSet;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.SnapshotClOrdIdsDecoder;
import io.gavel.schema.SnapshotEarlierIdsDecoder;
import io.gavel.schema.SnapshotIdTableDecoder;
import java.util.ArrayList;
import java.util.List;

/** Loads the tables of used client order ids: one record for each, and then the cells of all in that order. */
final class UsedIdsLoader
{
    /** Tables of a participant: two for each of two generations. */
    static final int TABLES = 4;
    /** The number of the one table that moves fill. */
    static final short MOVED = TABLES;

    /** @param table null where the cells are added as the owner's first ids. */
    private record Unfilled(Participant owner, IdTable table, int width, long cellCount)
    {
    }

    private final Participants participants;
    private List<Unfilled> unfilled = new ArrayList<>();
    private int next;
    private long filledCells;

    UsedIdsLoader(final Participants participants)
    {
        this.participants = participants;
    }

    void onTable(final SnapshotIdTableDecoder record)
    {
        final Participant owner = participants.get(record.participantId());
        final int generation = record.table() / 2;
        final IdTable table = 0 == generation && record.idCount() <= FirstIds.IDS_MAX ? null : restore(record, owner);
        if (record.cellCount() > 0)
        {
            final int width = null == table ? 1 + record.table() : table.width();
            unfilled.add(new Unfilled(owner, table, width, record.cellCount()));
        }
    }

    private IdTable restore(final SnapshotIdTableDecoder record, final Participant owner)
    {
        IdTable table = participants.movedIds().table();
        if (MOVED != record.table())
        {
            final IdSet set = participants.dayIds().obtain(owner).generation(record.table() / 2);
            set.restoreCount(record.idCount());
            table = set.table(record.table() % 2);
        }
        table.restoreBuckets(record.bucketCount());
        return table;
    }

    /** All tables so far were those of the earlier ids. */
    void onEndOfEarlier(final SnapshotEarlierIdsDecoder record)
    {
        if (!unfilled.isEmpty() || null != participants.earlierIds())
        {
            throw new InvariantViolation("snapshot: expected the earlier client order ids once, and whole");
        }
        participants.setIdsAside(record.heldBytes());
        participants.idBlocks().restorePeak(record.newerPeakBytes());
        unfilled = new ArrayList<>();
        next = 0;
    }

    /** False where every table is filled: then the ids are of behaviour 1 to 4, and it has read none. */
    boolean onCells(final SnapshotClOrdIdsDecoder record)
    {
        if (unfilled.isEmpty())
        {
            return false;
        }
        final Unfilled into = unfilled.get(next);
        for (final SnapshotClOrdIdsDecoder.IdsDecoder cells = record.ids(); cells.hasNext(); filledCells += into.width)
        {
            add(into, cells.next().hash(), 1 == into.width ? 0 : cells.next().hash());
        }
        if (filledCells >= into.cellCount)
        {
            filledCells = 0;
            next++;
        }
        if (next == unfilled.size())
        {
            unfilled = List.of();
        }
        return true;
    }

    private void add(final Unfilled into, final long key, final long bitmap)
    {
        if (null != into.table)
        {
            into.table.restoreEntry(key, bitmap);
            return;
        }
        // A single id has its place in its key already.
        for (long bits = 1 == into.width ? 1 : bitmap; 0 != bits; bits &= bits - 1)
        {
            participants.dayIds().addCell(into.owner, key | Long.numberOfTrailingZeros(bits));
        }
    }
}
