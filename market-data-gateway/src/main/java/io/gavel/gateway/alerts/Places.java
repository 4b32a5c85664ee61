package io.gavel.gateway.alerts;

import io.gavel.database.Sql;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.Checkpoint;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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

    /**
     * A place in the events, with each instrument's last trade up to there, as {@link TradeWindows.Figures#after()} has
     * it.
     */
    record Mark(Checkpoint checkpoint, Map<Integer, long[]> lastTrades)
    {
        /** Of books that are at a checkpoint. Before the first event they may be ahead of it. */
        static Mark of(final Checkpoint checkpoint, final Markets markets)
        {
            final Map<Integer, long[]> lastTrades = new HashMap<>();
            for (final Market market : markets.all())
            {
                if (checkpoint.eventSeq() > 0 && null != market.lastTrade())
                {
                    lastTrades.put(market.instrument().instrumentId(),
                        TradeWindows.Figures.ofPrice(market.lastTrade().priceTicks()));
                }
            }
            return new Mark(checkpoint, lastTrades);
        }

        Alerts.Place place()
        {
            return new Alerts.Place(Math.abs(checkpoint.timeNs()), checkpoint.eventSeq());
        }

        long minute()
        {
            return TimeUnit.NANOSECONDS.toMinutes(place().timeNs());
        }
    }

    /**
     * Where a gateway begins.
     *
     * @param exact the newest mark that all parts have passed.
     * @param early a whole window before that. The trades from there on fill the windows.
     */
    record Start(Mark early, Mark exact)
    {
    }

    static int partOf(final int instrumentId)
    {
        return instrumentId % PARTS;
    }

    /** By part. */
    List<Alerts.Place> read(final Sql sql)
    {
        final Alerts.Place[] places = new Alerts.Place[OUTSIDE + 1];
        Arrays.fill(places, Alerts.Place.NONE);
        sql.list(row -> places[row.getInt(1)] = new Alerts.Place(row.getLong(2), row.getLong(3)),
            "SELECT part, time_ns, event_seq FROM alert_places WHERE shard = ?", shardId);
        return List.of(places);
    }

    void write(final Sql sql, final Map<Integer, Alerts.Place> places)
    {
        sql.updateEach("INSERT INTO alert_places VALUES (?, ?, ?, ?) ON CONFLICT (shard, part) DO UPDATE " +
            "SET time_ns = excluded.time_ns, event_seq = excluded.event_seq", places.entrySet().stream().map(each ->
            List.of(shardId, each.getKey(), each.getValue().timeNs(), each.getValue().eventSeq())).toList());
    }

    /** The time up to which all parts of our venue have looked. */
    static long reachedNs(final List<Alerts.Place> places)
    {
        return Collections.min(places.subList(0, PARTS)).timeNs();
    }

    /** Empty before the first mark. */
    Optional<Start> start(final Sql sql)
    {
        final Mark exact = markBefore(sql, reachedNs(read(sql)));
        return null == exact ? Optional.empty() :
            Optional.of(new Start(markBefore(sql, exact.place().timeNs() - WINDOW_NS), exact));
    }

    /** The newest before a time, or else the oldest; null where there is none. */
    private Mark markBefore(final Sql sql, final long timeNs)
    {
        return sql.list(Places::mark, "SELECT " + COLUMNS + " FROM alert_marks WHERE shard = ? AND minute >= " +
            "COALESCE((SELECT MAX(minute) FROM alert_marks WHERE shard = ? AND abs(time_ns) < ?), 0) " +
            "ORDER BY minute LIMIT 1", shardId, shardId, timeNs).stream().findAny().orElse(null);
    }

    // The array has each instrument's id, followed by its figures.
    private static Mark mark(final ResultSet row) throws SQLException
    {
        final long[] values = Stream.of((Long[])row.getArray(6).getArray()).mapToLong(Long::longValue).toArray();
        final int length = 1 + TradeWindows.Figures.NO_TRADE.length;
        final Map<Integer, long[]> lastTrades = new HashMap<>();
        for (int i = 0; i < values.length; i += length)
        {
            lastTrades.put((int)values[i], Arrays.copyOfRange(values, i + 1, i + length));
        }
        return new Mark(
            new Checkpoint(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getInt(5)), lastTrades);
    }

    /** Stores a mark unless its minute has one, and deletes those that nobody begins with. */
    Start mark(final Sql sql, final Mark mark)
    {
        final Checkpoint at = mark.checkpoint();
        final long[] values = mark.lastTrades().entrySet().stream()
            .flatMapToLong(each -> LongStream.concat(LongStream.of(each.getKey()), LongStream.of(each.getValue())))
            .toArray();
        sql.update("INSERT INTO alert_marks (shard, minute, " + COLUMNS + ") " +
            "VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
            shardId, mark.minute(), at.eventSeq(), at.position(), at.timeNs(), at.venueId(), at.epoch(), values);
        final Start start = start(sql).orElseThrow();
        sql.update("DELETE FROM alert_marks WHERE shard = ? AND minute < ?", shardId, start.early().minute());
        return start;
    }
}
