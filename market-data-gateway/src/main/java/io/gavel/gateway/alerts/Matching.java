package io.gavel.gateway.alerts;

import io.gavel.database.Sql;
import io.gavel.gateway.alerts.AlertCopy.Hit;
import io.gavel.notifier.Outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Looks at the trades of this gateway's parts. One transaction stores their triggers, what those do to the alerts, the
 * notifier's messages and the parts' places. So each trade triggers its alerts once, whoever dies. For one thread.
 */
final class Matching
{
    private static final int HITS_MAX = 2_000;
    // Far below the lease.
    private static final long ROUND_MAX_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int CHANGES_AT_ONCE = 10_000;

    private final AlertTables tables;
    private final AlertCopy copy;
    private final Backlog backlog;
    private final Instruments instruments;
    private final Outbox outbox;
    // The alerts of instruments that have moved to other shards, by instrument.
    private final Map<Integer, Set<Long>> stranded = new HashMap<>();
    private Map<Integer, Cause> moves = Map.of();
    // The last change that the copy has from the database, and the last that this gateway has committed.
    private AlertTables.Stamp read;
    private AlertTables.Stamp written;
    private int restores;
    private long roundEndNs;
    private int firstPart;

    /** The changes of one round: the number before them, and the last one. */
    private record Turn(long changeBefore, AlertTables.Stamp last)
    {
    }

    /** The changes that the copy would need next are deleted, or the database has gone back. */
    static final class OutOfStepException extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        OutOfStepException()
        {
            super("the database's changes do not go on from those that this gateway has");
        }
    }

    /** Goes on with a copy that has all changes up to one. */
    Matching(final AlertTables tables, final AlertCopy copy, final AlertTables.Stamp read, final Backlog backlog,
        final Instruments instruments, final Outbox outbox)
    {
        this.tables = tables;
        this.copy = copy;
        this.read = read;
        written = read;
        restores = backlog.restores();
        this.backlog = backlog;
        this.instruments = instruments;
        this.outbox = outbox;
    }

    /**
     * For a new connection: a database that has lost commits, as a promoted replica may, has other alerts than the
     * copy.
     */
    void check(final Sql sql)
    {
        if (tables.head(sql).isEmpty() || !read.equals(AlertTables.stamp(sql, read.number())) ||
            written.number() > read.number() && !written.equals(AlertTables.stamp(sql, written.number())))
        {
            throw new OutOfStepException();
        }
    }

    /** These are all instruments that have moved, by their ids here. */
    void onMoves(final Map<Integer, Cause> all)
    {
        final boolean hasNews = !moves.keySet().containsAll(all.keySet());
        moves = all;
        stranded.keySet().retainAll(all.keySet());
        if (hasNews)
        {
            copy.forEach(this::noteIfStranded);
        }
    }

    private void noteIfStranded(final Alert alert)
    {
        final Cause move = moves.get(alert.condition().instrumentId());
        if (null != move && alert.condition().isFor(move.instrument()) && !alert.isExpiredAt(move.timeNs()))
        {
            stranded.computeIfAbsent(alert.condition().instrumentId(), id -> new TreeSet<>()).add(alert.id());
        }
    }

    /**
     * Makes one round, and commits it. Every alert that was stored before a trade came is in the copy by then.
     *
     * @param storesPlaces whether to store the places also where nothing has triggered.
     * @return whether there is more to do at once.
     */
    boolean round(final Sql sql, final Leases leases, final boolean storesPlaces) throws SQLException
    {
        if (!followChanges(sql))
        {
            sql.connection().commit();
            return true;
        }

        if (restores != backlog.restores())
        {
            restores = backlog.restores();
            copy.onRestore();
        }
        final List<Hit> hits = new ArrayList<>();
        final int[] looked = new int[Places.OUTSIDE + 1];
        final Map<Integer, Alerts.Place> places = new HashMap<>();
        roundEndNs = System.nanoTime() + ROUND_MAX_NS;
        // In turns, so that one part's flood does not hold up the others.
        firstPart = (firstPart + 1) % looked.length;
        try
        {
            for (int i = 0; i < looked.length; i++)
            {
                final int part = (firstPart + i) % looked.length;
                looked[part] = leases.has(part) ? look(part, hits, places) : 0;
            }
            endStranded(leases, hits);
            if (!storesPlaces && hits.isEmpty())
            {
                places.clear();
            }
            final Turn turn = hits.isEmpty() ? null : store(sql, hits);
            new Places(tables.shardId()).write(sql, places);
            sql.connection().commit();
            if (null != turn)
            {
                onStored(turn);
            }
        }
        catch (final SQLException | RuntimeException e)
        {
            copy.undo(hits);
            throw e;
        }

        for (int part = 0; part < looked.length; part++)
        {
            for (int i = 0; i < looked[part]; i++)
            {
                backlog.trades(part).remove();
            }
        }
        places.forEach(backlog::onStored);
        if (!hits.isEmpty())
        {
            outbox.wake();
        }
        return isOver(hits);
    }

    /**
     * Where nobody else has changed an alert meanwhile, the copy has these changes, and need not read them. Stranded
     * alerts are crossed off only by reading.
     */
    private void onStored(final Turn turn)
    {
        written = turn.last();
        if (turn.changeBefore() == read.number() && stranded.isEmpty())
        {
            read = written;
        }
    }

    /** Returns false where there are more. */
    private boolean followChanges(final Sql sql)
    {
        final List<AlertTables.Change> changes = tables.changes(sql, read.number(), CHANGES_AT_ONCE);
        for (final AlertTables.Change change : changes)
        {
            if (change.stamp().number() != read.number() + 1)
            {
                throw new OutOfStepException();
            }
            if (null == change.armed())
            {
                copy.remove(change.alertId());
                stranded.values().forEach(ids -> ids.remove(change.alertId()));
            }
            else
            {
                copy.put(change.armed());
                noteIfStranded(change.armed().alert());
            }
            read = change.stamp();
        }
        return changes.size() < CHANGES_AT_ONCE;
    }

    /** Returns how many of a part's trades it has finished, and notes the part's place where that has moved. */
    private int look(final int part, final List<Hit> hits, final Map<Integer, Alerts.Place> places)
    {
        Alerts.Place place = backlog.done(part);
        int looked = 0;
        for (final SeenTrade seen : backlog.trades(part))
        {
            final Instruments.Instrument instrument =
                null != seen.outside() ? seen.outside() : instruments.find(seen.instrumentId(), seen.eventSeq());
            if (null == instrument || isOver(hits) || waitsForPredecessor(instrument) ||
                Instruments.UNKNOWN != instrument && !copy.meet(seen, instrument, hits, HITS_MAX))
            {
                break;
            }
            place = place.max(seen.place());
            looked++;
        }
        if (Places.OUTSIDE == part)
        {
            place = backlog.lookedOutside(place);
        }
        else if (looked == backlog.trades(part).size())
        {
            place = place.max(backlog.read());
        }
        if (place.isAfter(backlog.done(part)))
        {
            places.put(part, place);
        }
        return looked;
    }

    private boolean isOver(final List<Hit> hits)
    {
        return hits.size() >= HITS_MAX || System.nanoTime() - roundEndNs > 0;
    }

    /** A successor takes the alerts over, which must first have seen the trades before it, in whichever part. */
    private boolean waitsForPredecessor(final Instruments.Instrument instrument)
    {
        return instrument.predecessors().stream().anyMatch(each -> backlog.hasTradeOf(each.instrumentId()));
    }

    /** An instrument's alerts end once its last trade has been looked at. */
    private void endStranded(final Leases leases, final List<Hit> hits)
    {
        stranded.forEach((instrumentId, ids) ->
        {
            final int part = Places.partOf(instrumentId);
            final Cause move = moves.get(instrumentId);
            if (leases.has(part) && backlog.done(part).timeNs() >= move.timeNs() && !backlog.hasTradeOf(instrumentId))
            {
                ids.stream().map(copy::get).filter(Objects::nonNull).limit(Math.max(0, HITS_MAX - hits.size())).toList()
                    .forEach(armed -> hits.add(copy.apply(new Hit(armed, move))));
            }
        });
    }

    /** The database decides: an alert that its user has just deleted does not trigger. Null for no change. */
    private Turn store(final Sql sql, final List<Hit> hits)
    {
        final Map<Long, Alert> before = new LinkedHashMap<>();
        final Map<Long, Alert> after = new HashMap<>();
        for (final Hit hit : hits)
        {
            before.putIfAbsent(hit.armed().alert().id(), hit.armed().alert());
            after.put(hit.armed().alert().id(), hit.next());
        }
        final List<Alert> paused = before.values().stream().filter(alert -> null != after.get(alert.id())).toList();
        final AlertTables.Head head = tables.lock(sql);
        final Map<Long, String> changed = new HashMap<>(
            AlertTables.delete(sql, before.keySet().stream().filter(id -> null == after.get(id)).toList()));
        final long alerts = head.alerts() - changed.size();
        changed.putAll(AlertTables.pause(
            sql, paused, paused.stream().map(alert -> after.get(alert.id()).pausedUntilNs()).toList()));

        final List<Trigger> triggers = new ArrayList<>();
        for (final Hit hit : hits)
        {
            final String webhook = changed.get(hit.armed().alert().id());
            if (null != webhook)
            {
                triggers.add(hit.cause()
                    .trigger(head.triggerId() + triggers.size() + 1, hit.armed().alert().withWebhook(webhook)));
            }
        }
        AlertTables.insertTriggers(sql, triggers);
        outbox.add(sql, TriggerNotices.notices(triggers), TriggerNotices.calls(triggers));
        return changed.isEmpty() ? null : new Turn(head.change(), tables.finish(sql,
            new AlertTables.Head(head.alertId(), head.triggerId() + triggers.size(), head.change(), alerts),
            changed.keySet()));
    }
}
