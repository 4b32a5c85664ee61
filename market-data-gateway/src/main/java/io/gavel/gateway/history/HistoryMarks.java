package io.gavel.gateway.history;

import io.gavel.database.Sql;
import io.gavel.gateway.feed.Checkpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What a history needs to go back at a restore: the last commit of each second, and each trade as it was before a bust
 * or a correction. Both are kept for a week, and no longer than the trades. For the writer's thread.
 */
final class HistoryMarks
{
    private static final long KEPT_SECONDS = TimeUnit.DAYS.toSeconds(7);
    private static final long DELETED_SECONDS_MAX = 1_000;

    private final Connection connection;

    /** A commit, and the last trade that it had. */
    record Mark(Checkpoint place, long matchId)
    {
    }

    /** A trade whose candles are outdated. */
    record Undone(int instrumentId, long timeNs, long date)
    {
    }

    /** Drops the marks that are ahead of the rows: an earlier release writes a history anew, and leaves these. */
    HistoryMarks(final Connection connection, final long reachedSeq) throws SQLException
    {
        this.connection = connection;
        deleteBehind(reachedSeq);
    }

    private void deleteBehind(final long eventSeq) throws SQLException
    {
        Sql.update(connection, "DELETE FROM trade_mark WHERE event_seq > ?", eventSeq);
        Sql.update(connection, "DELETE FROM trade_before WHERE after_seq >= ?", eventSeq);
    }

    /** Notes a commit, and deletes some of the marks that are too old. */
    void add(final Mark mark, final long timeNs, final long completeNs) throws SQLException
    {
        final long second = TimeUnit.NANOSECONDS.toSeconds(timeNs);
        final Checkpoint place = mark.place();
        Sql.update(connection, "INSERT INTO trade_mark (second, event_seq, position, time_ns, venue_id, epoch, " +
            "match_id) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT (second) DO UPDATE SET " +
            "event_seq = excluded.event_seq, position = excluded.position, time_ns = excluded.time_ns, " +
            "venue_id = excluded.venue_id, epoch = excluded.epoch, match_id = excluded.match_id",
            second, place.eventSeq(), place.position(), place.timeNs(), place.venueId(), place.epoch(), mark.matchId());
        // The newest of the old ones stays: the venue may have been quiet since.
        final long oldest = Math.max(second - KEPT_SECONDS, TimeUnit.NANOSECONDS.toSeconds(completeNs));
        if (0 != Sql.update(connection, "DELETE FROM trade_mark WHERE second < (SELECT MAX(second) FROM " +
            "(SELECT second FROM trade_mark WHERE second < ? ORDER BY second LIMIT ?) AS aged)",
            oldest, DELETED_SECONDS_MAX))
        {
            Sql.update(connection, "DELETE FROM trade_before WHERE after_seq < " +
                "(SELECT event_seq FROM trade_mark ORDER BY second LIMIT 1)");
        }
    }

    /** Keeps a trade as the commit up to an event has it. */
    void beforeChange(final long committedSeq, final int instrumentId, final long matchId) throws SQLException
    {
        Sql.update(connection, "INSERT INTO trade_before (after_seq, instrument_id, match_id, price_ticks, lots, " +
            "busted, corrected) SELECT ?, instrument_id, match_id, price_ticks, lots, busted, corrected FROM trade " +
            "WHERE instrument_id = ? AND match_id = ? ON CONFLICT DO NOTHING", committedSeq, instrumentId, matchId);
    }

    /** The newest mark that has no event behind this one; null where there is none. */
    Mark upTo(final long eventSeq) throws SQLException
    {
        return Sql.first(connection, row -> new Mark(new Checkpoint(
            row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5)), row.getLong(6)),
            "SELECT event_seq, position, time_ns, venue_id, epoch, match_id FROM trade_mark WHERE event_seq <= ? " +
            "ORDER BY event_seq DESC LIMIT 1", eventSeq).orElse(null);
    }

    /** Takes back the busts and corrections behind a mark, and deletes the later marks. */
    List<Undone> undoChanges(final Mark mark) throws SQLException
    {
        final List<Undone> undone = new ArrayList<>();
        try (PreparedStatement query = Sql.bind(connection.prepareStatement("SELECT was.price_ticks, was.lots, " +
            "was.busted, was.corrected, instrument_id, match_id, time_ns, date FROM trade_before AS was " +
            "JOIN trade USING (instrument_id, match_id) WHERE after_seq >= ? ORDER BY after_seq DESC"),
            mark.place().eventSeq()); ResultSet was = query.executeQuery())
        {
            while (was.next())
            {
                Sql.update(connection, "UPDATE trade SET price_ticks = ?, lots = ?, busted = ?, corrected = ? " +
                    "WHERE instrument_id = ? AND match_id = ?",
                    was.getLong(1), was.getLong(2), was.getLong(3), was.getLong(4), was.getLong(5), was.getLong(6));
                undone.add(new Undone(was.getInt(5), was.getLong(7), was.getLong(8)));
            }
        }
        deleteBehind(mark.place().eventSeq());
        return undone;
    }
}
