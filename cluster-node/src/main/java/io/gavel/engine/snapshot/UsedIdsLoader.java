package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.IdSet;
import io.gavel.engine.participant.IdTable;
import io.gavel.schema.SnapshotIdCellsDecoder;
import io.gavel.schema.SnapshotIdTableDecoder;

/** Loads the tables of used client order ids: each is one record, and then the records of its cells. */
final class UsedIdsLoader
{
    /** Tables of a participant: two for each of two generations. */
    static final int TABLES = 4;

    private IdTable table;

    void onTable(final SnapshotIdTableDecoder record, final Venue venue)
    {
        final IdSet set = venue.participants().get(record.participantId()).usedIds().generation(record.table() / 2);
        set.restoreCount(record.idCount());
        table = set.table(record.table() % 2);
        table.restoreBuckets(record.bucketCount());
    }

    void onCells(final SnapshotIdCellsDecoder record)
    {
        final SnapshotIdCellsDecoder.CellsDecoder cells = record.cells();
        while (cells.hasNext())
        {
            table.restoreEntry(cells.next().cell(), 1 == table.width() ? 0 : cells.next().cell());
        }
    }
}
