package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.IdSet;
import io.gavel.engine.participant.IdTable;
import io.gavel.schema.SnapshotClOrdIdsDecoder;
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

    private record Unfilled(IdTable table, long cellCount)
    {
    }

    private final List<Unfilled> unfilled = new ArrayList<>();
    private int next;

    void onTable(final SnapshotIdTableDecoder record, final Venue venue)
    {
        final IdSet set = venue.participants().get(record.participantId()).usedIds().generation(record.table() / 2);
        final boolean isMoved = MOVED == record.table();
        set.restoreCount(isMoved ? set.count() : record.idCount());
        final IdTable table = isMoved ? venue.participants().movedIds().table() : set.table(record.table() % 2);
        table.restoreBuckets(record.bucketCount());
        if (record.cellCount() > 0)
        {
            unfilled.add(new Unfilled(table, record.cellCount()));
        }
    }

    /** False where every table is filled: then the ids are of behaviour 1 to 4, and it has read none. */
    boolean onCells(final SnapshotClOrdIdsDecoder record)
    {
        if (next == unfilled.size())
        {
            return false;
        }
        final IdTable table = unfilled.get(next).table;
        final SnapshotClOrdIdsDecoder.IdsDecoder cells = record.ids();
        while (cells.hasNext())
        {
            table.restoreEntry(cells.next().hash(), 1 == table.width() ? 0 : cells.next().hash());
        }
        if (table.cellCount() >= unfilled.get(next).cellCount)
        {
            next++;
        }
        return true;
    }
}
