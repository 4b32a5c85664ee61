package io.gavel.trading.records;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one transaction does to the table {@code updates}. Once it is being written, nothing is added. */
final class Changes
{
    private static final String INSERT = "INSERT INTO updates (id, participant_id, account_id, time_ns, " +
        "order_id, instrument_id, side, match_id, parent_id, is_open, cl_ord_id, body) " +
        "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    final List<Row> rows = new ArrayList<>();
    /** The newest update of each order that it changes. */
    final Map<Long, ExecutionBody> orders = new HashMap<>();
    /** The orders that it ends. */
    final List<Long> endedOrderIds = new ArrayList<>();
    /** The first rows of those. */
    final Set<Long> endedFirstIds = new HashSet<>();

    private int takenRows;

    /** A new row. */
    static final class Row
    {
        long id;
        int participantId;
        long accountId;
        long timeNs;
        long orderId;
        int instrumentId;
        int side;
        long matchId;
        long parentId;
        boolean isFirst;
        byte[] clOrdId;
        byte[] body;
    }

    /** The rows that were added since the last call, as a reader would get them. */
    List<RecordsReader.Row> takeNewRows()
    {
        final List<RecordsReader.Row> taken = new ArrayList<>(rows.size() - takenRows);
        while (takenRows < rows.size())
        {
            final Row row = rows.get(takenRows++);
            taken.add(new RecordsReader.Row(Tables.eventSeq(row.id), row.participantId, row.orderId, row.body));
        }
        return taken;
    }

    void write(final Statements sql)
    {
        // An order that begins and ends in one transaction is never written as open.
        sql.updateEach(INSERT, rows, row -> new Object[]{
            row.id, row.participantId, row.accountId, row.timeNs, row.orderId, row.instrumentId, row.side, row.matchId,
            row.parentId, !row.isFirst ? null : endedFirstIds.remove(row.id) ? 0 : 1, row.clOrdId, row.body});
        sql.updateEach("UPDATE updates SET is_open = 0 WHERE id = ?", endedFirstIds, id -> new Object[]{id});
    }
}
