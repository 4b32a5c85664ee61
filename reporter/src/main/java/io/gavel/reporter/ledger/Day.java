package io.gavel.reporter.ledger;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;

/**
 * A stretch of events that gets its own files. It ends where the venue's days roll, or by {@code close-day}. What
 * happens on the same date after that is the date's next part.
 *
 * @param id   counts from 1 without holes.
 * @param part counts from 1 on each date.
 */
public record Day(int id, LocalDate date, int part, long beginNs, long firstEntryId, long firstBlockId, boolean isOver)
{
    static final String SELECT = "SELECT id, date, part, begin_ns, first_entry_id, first_block_id, is_over " +
        "FROM report_days ";

    static Day of(final ResultSet row) throws SQLException
    {
        return new Day(row.getInt(1), LocalDate.parse(row.getString(2)), row.getInt(3), row.getLong(4),
            row.getLong(5), row.getLong(6), 1 == row.getInt(7));
    }

    /** As {@code 2026-03-02}, and {@code 2026-03-02.2} for a second part. */
    public String name()
    {
        return 1 == part ? date.toString() : date + "." + part;
    }
}
