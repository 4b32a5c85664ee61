package io.gavel.gateway.alerts;

import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.notifier.Transaction;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * How far a shard's alerts have looked at the trades. The instruments are in <em>parts</em>, each with a place of its
 * own. A <em>mark</em> for each minute says where a gateway that starts can begin to read the events.
 */
record Places(int shardId)
{
    /** Parts of our venue's instruments. The part behind them has the markets of all other venues. */
    static final int PARTS = 32;
    static final int OUTSIDE = PARTS;

    // The longest window of a condition.
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(Collections.max(Condition.WINDOWS_MINUTES));
    private static final String COLUMNS = "event_seq, position, time_ns, venue_id, epoch, last_ticks";

    /** A place in the events, with the price of each instrument's last trade up to there. */
    record Mark(Checkpoint checkpoint, Map<Long, Long> lastTicks)
    {
        /** Of books that are at a checkpoint. Before the first event they may be ahead of it. */
        static Mark of(final Checkpoint checkpoint, final Markets markets)
        {
            return new Mark(checkpoint,
                markets.all().stream().filter(market -> checkpoint.eventSeq() > 0 && null != market.lastTrade())
                .collect(Collectors.toMap(
                market -> (long)market.instrument().instrumentId(), market -> market.lastTrade().priceTicks())));
        }

        long minute()
        {
            return TimeUnit.NANOSECONDS.toMinutes(Math.abs(checkpoint.timeNs()));
        }
    }

    static int partOf(final int instrumentId)
    {
        return instrumentId % PARTS;
    }

    /** By part. */
    List<Alerts.Place> read(final Transaction sql) throws SQLException
    {
        final Alerts.Place[] places = new Alerts.Place[OUTSIDE + 1];
        Arrays.fill(places, Alerts.Place.NONE);
        sql.list(row -> places[row.getInt(1)] = new Alerts.Place(row.getLong(2), row.getLong(3)),
            "SELECT part, time_ns, event_seq FROM alert_places WHERE shard = ?", shardId);
        return List.of(places);
    }

    void write(final Transaction sql, final Map<Integer, Alerts.Place> places) throws SQLException
    {
        sql.batch("INSERT INTO alert_places VALUES (?, ?, ?, ?) ON CONFLICT (shard, part) DO UPDATE " +
            "SET time_ns = excluded.time_ns, event_seq = excluded.event_seq", places.entrySet().stream().map(each ->
            List.of(shardId, each.getKey(), each.getValue().timeNs(), each.getValue().eventSeq())).toList());
    }

    /** The time up to which all parts of our venue have looked. */
    static long reachedNs(final List<Alerts.Place> places)
    {
        return Collections.min(places.subList(0, PARTS)).timeNs();
    }

    /** The newest mark from which a gateway has the whole window of each trade that is still to be looked at. */
    Optional<Mark> start(final Transaction sql) throws SQLException
    {
        return sql.list(row ->
        {
            final Long[] pairs = (Long[])row.getArray(6).getArray();
            final Map<Long, Long> lastTicks = new HashMap<>();
            for (int i = 0; i < pairs.length; i += 2)
            {
                lastTicks.put(pairs[i], pairs[i + 1]);
            }
            return new Mark(new Checkpoint(
                row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5)), lastTicks);
        }, "SELECT " + COLUMNS + " FROM alert_marks WHERE shard = ? AND minute >= COALESCE((SELECT MAX(minute) " +
            "FROM alert_marks WHERE shard = ? AND abs(time_ns) <= ?), 0) ORDER BY minute LIMIT 1", shardId, shardId,
            reachedNs(read(sql)) - WINDOW_NS)
            .stream().findAny();
    }

    /**
     * Stores a mark unless its minute has one, deletes those that nobody begins with, and returns the first that is
     * left.
     */
    Mark mark(final Transaction sql, final Mark mark) throws SQLException
    {
        final Checkpoint at = mark.checkpoint();
        sql.update("INSERT INTO alert_marks (shard, minute, " + COLUMNS +
            ") VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
            shardId, mark.minute(), at.eventSeq(), at.position(), at.timeNs(), at.venueId(), at.epoch(),
            mark.lastTicks().entrySet().stream().flatMapToLong(each -> LongStream.of(each.getKey(), each.getValue()))
            .toArray());
        final Mark start = start(sql).orElseThrow();
        sql.update("DELETE FROM alert_marks WHERE shard = ? AND minute < ?", shardId, start.minute());
        return start;
    }
}
