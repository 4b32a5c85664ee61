package io.gavel.gateway.projection;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.MergedPlace;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The place in the event stream that the rows of other tables reach. It is written in one transaction with them.
 *
 * @param table    that has it, in one row.
 * @param hasEpoch whether the table's schema has the step {@link #epochStep()}.
 * @param hasShards whether it has the step {@link #shardsStep()}.
 */
public record Progress(String table, boolean hasEpoch, boolean hasShards)
{
    /** A place in the events of one cluster. */
    public Progress(final String table, final boolean hasEpoch)
    {
        this(table, hasEpoch, false);
    }

    /** Adds the place in each shard's events, which has a row only on a venue with shards. */
    public Migration shardsStep()
    {
        return Migration.additive(
            "CREATE TABLE IF NOT EXISTS " + table + "_shards (event_seq BIGINT NOT NULL, places TEXT NOT NULL)");
    }

    /** A place that names no venue and no epoch. */
    public Progress(final String table)
    {
        this(table, false);
    }

    /** Adds venue and epoch, in a table of their own: release 113992e2 inserts its row without naming the columns. */
    public Migration epochStep()
    {
        return Migration.additive("CREATE TABLE " + table + "_epoch (venue_id BIGINT NOT NULL, epoch INTEGER NOT NULL)",
            "INSERT INTO " + table + "_epoch (venue_id, epoch) VALUES (0, 0)");
    }

    /** What follows FROM in a query for the place. */
    public String tables()
    {
        return hasEpoch ? table + " CROSS JOIN " + table + "_epoch" : table;
    }

    /** The statement that makes the table where it is missing. */
    public String definition()
    {
        return "CREATE TABLE IF NOT EXISTS " + table +
            " (event_seq BIGINT NOT NULL, position BIGINT NOT NULL, time_ns BIGINT NOT NULL)";
    }

    /** Where the events stand that were committed. */
    public Checkpoint read(final Connection connection) throws SQLException
    {
        final Checkpoint place = Sql.first(connection,
            row -> new Checkpoint(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5)),
            "SELECT event_seq, position, time_ns, " + (hasEpoch ? "venue_id, epoch" : "0, 0") + " FROM " + tables())
            .orElse(Checkpoint.BEGINNING);

        // A build without shards, or a store that was cleared, leaves the row of another event behind.
        return !hasShards ? place : Sql.first(connection, row -> new Checkpoint(place.eventSeq(), place.position(),
            place.timeNs(), place.venueId(), place.epoch(), MergedPlace.parse(row.getString(1))),
            "SELECT places FROM " + table + "_shards WHERE event_seq = ?", place.eventSeq()).orElse(place);
    }

    /** Writes it, and commits all that was written with it. */
    public void commit(final Connection connection, final Checkpoint reached) throws SQLException
    {
        Sql.update(connection, "DELETE FROM " + table);
        Sql.update(connection, "INSERT INTO " + table + " (event_seq, position, time_ns) VALUES (?, ?, ?)",
            reached.eventSeq(), reached.position(), reached.timeNs());
        if (hasEpoch)
        {
            Sql.update(connection,
                "UPDATE " + table + "_epoch SET venue_id = ?, epoch = ? WHERE venue_id <> ? OR epoch <> ?",
                reached.venueId(), reached.epoch(), reached.venueId(), reached.epoch());
        }
        if (hasShards && null != reached.merged())
        {
            Sql.update(connection, "DELETE FROM " + table + "_shards");
            Sql.update(connection, "INSERT INTO " + table + "_shards VALUES (?, ?)",
                List.of(reached.eventSeq(), reached.merged().text()));
        }
        connection.commit();
    }
}
