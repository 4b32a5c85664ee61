package io.gavel.gateway.alerts;

import io.gavel.database.DatabaseException;
import io.gavel.database.Migration;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.http.ShardIds;
import io.gavel.notifier.AlertCall;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One shard's alerts and triggers in PostgreSQL. An id tells its shard.
 *
 * <p>Whoever changes an alert first locks the shard's row, and takes the next numbers from it. So ids and changes are
 * committed in the order of their numbers, and a reader that goes on behind a number misses none.
 */
record AlertTables(int shardId)
{
    static final String ALERT = "id, owner, instrument_id, symbol, kind, minutes, text, level, pause_seconds, " +
        "paused_until_ns, expires_ns, webhook, after_ns, after_seq, assets";

    private static final String TRIGGER = "id, alert_id, owner, time_ns, state, attempts, webhook, json";
    private static final int CHANGES_KEPT = 1_000_000;
    private static final int EXPIRIES_AT_ONCE = 1_000;
    // Changes whenever commits may have been lost: at a restart, at a promoted replica, and in a restored dump.
    private static final String SERVER = "concat(extract(epoch FROM pg_postmaster_start_time()), ' ', tableoid)";
    // It grows with time, so that a second restore of the same backup skips further. Ids last for a century.
    private static final String IDS_SKIPPED =
        "COALESCE(10000000 + CAST(250 * abs(extract(epoch FROM now() - server_since)) AS bigint), 0)";

    /** An alert, which looks at the trades after a place. */
    record Armed(Alert alert, Alerts.Place after)
    {
    }

    /** A change of an alert. It has the alert as it is now, or null where that is gone. */
    record Change(Stamp stamp, long alertId, Armed armed)
    {
    }

    /** Names a change. The random value tells it from another that got its number after the database had lost it. */
    record Stamp(long number, long value)
    {
    }

    /** The last numbers that were given out, and how many alerts there are. */
    record Head(long alertId, long triggerId, long change, long alerts)
    {
    }

    /** The tables of all shards. A change to them is a new step at the end. */
    static Schema schema(final String url)
    {
        return new Schema(new PostgresDatabase(url), "alerts", "alerts", "alert_shards", List.of(Migration.additive(
            "CREATE TABLE alert_shards (shard INTEGER PRIMARY KEY, alert_id BIGINT NOT NULL, " +
            "trigger_id BIGINT NOT NULL, change BIGINT NOT NULL, alerts BIGINT NOT NULL)",
            "CREATE TABLE alerts (id BIGINT PRIMARY KEY, owner TEXT NOT NULL, instrument_id INTEGER NOT NULL, " +
                "symbol TEXT NOT NULL, kind TEXT NOT NULL, minutes INTEGER NOT NULL, text TEXT NOT NULL, " +
                "level BIGINT NOT NULL, pause_seconds INTEGER NOT NULL, paused_until_ns BIGINT NOT NULL, " +
                "expires_ns BIGINT NOT NULL, webhook TEXT NOT NULL, after_ns BIGINT NOT NULL, " +
                "after_seq BIGINT NOT NULL)",
            "CREATE INDEX alerts_of_owner ON alerts (owner, id)",
            "CREATE INDEX alerts_expiring ON alerts (expires_ns) WHERE expires_ns < " + Alert.NEVER,
            "CREATE TABLE alert_changes (number BIGINT PRIMARY KEY, alert_id BIGINT NOT NULL, stamp BIGINT NOT NULL)",
            "CREATE TABLE alert_triggers (id BIGINT PRIMARY KEY, alert_id BIGINT NOT NULL, owner TEXT NOT NULL, " +
                "time_ns BIGINT NOT NULL, state TEXT NOT NULL, attempts INTEGER NOT NULL, webhook TEXT NOT NULL, " +
                "json TEXT NOT NULL, is_end BOOLEAN NOT NULL)",
            "CREATE INDEX alert_triggers_of_owner ON alert_triggers (owner, id)",
            "CREATE TABLE alert_places (shard INTEGER, part INTEGER, time_ns BIGINT NOT NULL, " +
            "event_seq BIGINT NOT NULL, PRIMARY KEY (shard, part))",
            "CREATE TABLE alert_marks (shard INTEGER, minute BIGINT, event_seq BIGINT NOT NULL, " +
            "position BIGINT NOT NULL, time_ns BIGINT NOT NULL, venue_id BIGINT NOT NULL, epoch INTEGER NOT NULL, " +
            "last_ticks BIGINT[] NOT NULL, PRIMARY KEY (shard, minute))"),
            Migration.additive("ALTER TABLE alert_shards ADD server TEXT, ADD server_since TIMESTAMPTZ"),
            Migration.additive("ALTER TABLE alerts ADD assets TEXT NOT NULL DEFAULT ''")));
    }

    /** The shard's ids are above this one. */
    long baseId()
    {
        return ShardIds.of(shardId, 0);
    }

    long lastId()
    {
        return ShardIds.of(shardId + 1, 0) - 1;
    }

    /** Makes the shard's row; false where it is there. */
    boolean begin(final Sql sql)
    {
        return 1 == sql.update("INSERT INTO alert_shards VALUES (?, ?, ?, ?, 0) ON CONFLICT DO NOTHING", shardId,
            baseId(), baseId(), baseId());
    }

    Optional<Head> head(final Sql sql)
    {
        return head(sql, "");
    }

    /**
     * Waits for the turn to change alerts, which lasts until the transaction ends. Where the database may have lost
     * commits since the last turn, ids jump ahead, as clients may know the lost ones.
     */
    Head lock(final Sql sql)
    {
        final Optional<Head> head = head(sql, " AND server = " + SERVER + " FOR UPDATE");
        if (head.isPresent())
        {
            return head.get();
        }
        sql.update("""
            UPDATE alert_shards SET alert_id = alert_id + %1$s, trigger_id = trigger_id + %1$s, server = %2$s,
                server_since = now() WHERE shard = ? AND server IS DISTINCT FROM %2$s
            """.formatted(IDS_SKIPPED, SERVER), shardId);
        return head(sql, " FOR UPDATE")
            .orElseThrow(() -> new DatabaseException("cannot change the alerts",
            new SQLException("shard " + shardId + " has no row in alert_shards")));
    }

    private Optional<Head> head(final Sql sql, final String lock)
    {
        return sql.list(row -> new Head(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4)),
            "SELECT alert_id, trigger_id, change, alerts FROM alert_shards WHERE shard = ?" + lock, shardId).stream()
            .findAny();
    }

    /** Ends a turn: logs the alerts that were changed, and stores the other numbers as they are now. */
    Stamp finish(final Sql sql, final Head now, final Collection<Long> changedIds)
    {
        final Stamp last = new Stamp(now.change() + changedIds.size(), ThreadLocalRandom.current().nextLong());
        sql.update("WITH logged AS (INSERT INTO alert_changes SELECT ? + place, id, ? " +
            "FROM unnest(?) WITH ORDINALITY AS changed (id, place)) " +
            "UPDATE alert_shards SET alert_id = ?, trigger_id = ?, change = ?, alerts = ? WHERE shard = ?",
            now.change(), last.value(), array(changedIds), now.alertId(), now.triggerId(), last.number(), now.alerts(),
            shardId);
        return last;
    }

    /** That of a change; its value is 0 where there is none such. */
    static Stamp stamp(final Sql sql, final long number)
    {
        return new Stamp(number, sql.number("SELECT stamp FROM alert_changes WHERE number = ?", number));
    }

    private static long[] array(final Collection<Long> numbers)
    {
        return numbers.stream().mapToLong(Long::longValue).toArray();
    }

    /** In a transaction: stores an alert under the next id. */
    Alert add(final Sql sql, final Alert wanted, final Alerts.Place after, final int alertsMax)
    {
        // Before the turn, which others wait for. So requests at the same moment may pass the limit by a few.
        if (sql.number(
            "SELECT COUNT(*) FROM alerts WHERE owner = ? AND id BETWEEN ? AND ?", wanted.user(), baseId(), lastId()) >=
            AlertDesk.ALERTS_OF_USER_MAX)
        {
            throw Refusals.userHasTooMany();
        }
        final Head head = lock(sql);
        if (head.alerts() >= alertsMax)
        {
            throw Refusals.gatewayHasTooMany(alertsMax);
        }
        final Alert alert = wanted.withId(head.alertId() + 1);
        insert(sql, List.of(new Armed(alert, after)));
        finish(sql, new Head(alert.id(), head.triggerId(), head.change(), head.alerts() + 1), List.of(alert.id()));
        return alert;
    }

    // The ids of other venues' markets differ from gateway to gateway, so their symbols alone name them.
    static void insert(final Sql sql, final List<Armed> alerts)
    {
        sql.updateEach("INSERT INTO alerts (" + ALERT + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            alerts.stream().map(armed ->
        {
            final Alert alert = armed.alert();
            final Condition condition = alert.condition();
            return List.of(
                alert.id(), alert.user(), OutsideMarkets.isOutside(condition.symbol()) ? -1 : condition.instrumentId(),
                condition.symbol(), condition.kind().name(), condition.minutes(), condition.text(), condition.level(),
                alert.pauseSeconds(),
                alert.pausedUntilNs(), alert.expiresNs(), alert.webhook(), armed.after().timeNs(),
                armed.after().eventSeq(), condition.assets());
        }).toList());
    }

    private static Armed armed(final ResultSet row) throws SQLException
    {
        final Condition condition =
            new Condition(row.getInt(3), row.getString(4), Condition.Kind.valueOf(row.getString(5)), row.getInt(6),
            row.getString(7), row.getLong(8), row.getString(15));
        return new Armed(
            new Alert(row.getLong(1), row.getString(2), condition, row.getInt(9), row.getLong(10), row.getLong(11),
            row.getString(12)), new Alerts.Place(row.getLong(13), row.getLong(14)));
    }

    /** In a transaction: deletes a user's alert, and returns it; null where he has none such. */
    Alert remove(final Sql sql, final String user, final long id)
    {
        final Head head = lock(sql);
        final List<Armed> gone = sql.list(AlertTables::armed,
            "DELETE FROM alerts WHERE id = ? AND id BETWEEN ? AND ? AND owner = ? RETURNING " + ALERT,
            id, baseId(), lastId(), user);
        finishRemoving(sql, head, gone.stream().map(armed -> id).toList());
        return gone.isEmpty() ? null : gone.get(0).alert();
    }

    private void finishRemoving(final Sql sql, final Head head, final List<Long> goneIds)
    {
        finish(sql, new Head(head.alertId(), head.triggerId(), head.change(), head.alerts() - goneIds.size()), goneIds);
    }

    /** In a transaction: deletes some alerts that no trade can meet any more, of our venue or of the others. */
    void expire(final Sql sql, final long untilNs, final boolean areOutside)
    {
        final List<Long> ids =
            sql.list(row -> row.getLong(1), "SELECT id FROM alerts WHERE expires_ns < " + Alert.NEVER +
            " AND expires_ns <= ? AND (instrument_id < 0) = ? AND id / " + ShardIds.PER_SHARD + " = ? " +
            "ORDER BY expires_ns LIMIT " + EXPIRIES_AT_ONCE, untilNs, areOutside, shardId);
        if (!ids.isEmpty())
        {
            final Head head = lock(sql);
            finishRemoving(sql, head, List.copyOf(delete(sql, ids).keySet()));
        }
    }

    /** In a turn: returns the webhooks of those that were there, by id. */
    static Map<Long, String> delete(final Sql sql, final Collection<Long> ids)
    {
        return ids.isEmpty() ? Map.of() : webhooks(sql, "DELETE FROM alerts WHERE id = ANY (?)", (Object)array(ids));
    }

    /** In a turn: pauses alerts until other times. Returns the webhooks of those that were as the caller knew them. */
    static Map<Long, String> pause(final Sql sql, final List<Alert> known, final List<Long> untilNs)
    {
        return known.isEmpty() ? Map.of() : webhooks(sql,
            "UPDATE alerts SET paused_until_ns = until_ns " +
            "FROM unnest(?, ?, ?) AS paused (alert_id, known_ns, until_ns) " +
            "WHERE id = alert_id AND paused_until_ns = known_ns",
            known.stream().mapToLong(Alert::id).toArray(), known.stream().mapToLong(Alert::pausedUntilNs).toArray(),
            array(untilNs));
    }

    private static Map<Long, String> webhooks(final Sql sql, final String change, final Object... values)
    {
        return sql.list(row -> Map.entry(row.getLong(1), row.getString(2)), change + " RETURNING id, webhook", values)
            .stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    List<Alert> alertsOf(final Sql sql, final String user, final long afterId, final int max)
    {
        return sql.list(row -> armed(row).alert(),
            "SELECT " + ALERT + " FROM alerts WHERE owner = ? AND id > ? AND id <= ? ORDER BY id LIMIT ?",
            user, Math.max(afterId, baseId()), lastId(), max);
    }

    /** Everybody's alerts behind an id. */
    List<Armed> page(final Sql sql, final long afterId, final int max)
    {
        return sql.list(AlertTables::armed,
            "SELECT " + ALERT + " FROM alerts WHERE id > ? AND id <= ? ORDER BY id LIMIT ?", afterId, lastId(), max);
    }

    List<Change> changes(final Sql sql, final long afterNumber, final int max)
    {
        return sql.list(row -> new Change(new Stamp(row.getLong("number"), row.getLong("stamp")),
            row.getLong("alert_id"), null == row.getObject(1) ? null : armed(row)),
            "SELECT " + ALERT + ", number, stamp, alert_id " +
            "FROM (SELECT * FROM alert_changes WHERE number > ? AND number <= ? ORDER BY number LIMIT ?) AS changes " +
            "LEFT JOIN LATERAL (SELECT * FROM alerts WHERE id = alert_id LIMIT 1) AS alerts ON true ORDER BY number",
            afterNumber, lastId(), max);
    }

    static void insertTriggers(final Sql sql, final List<Trigger> triggers)
    {
        sql.updateEach("INSERT INTO alert_triggers (" + TRIGGER + ", is_end) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
            triggers.stream().map(each ->
            List.of(each.id(), each.alertId(), each.user(), each.timeNs(), each.state().name(), each.attempts(),
            each.webhook(),
            each.json(), each.isEnd())).toList());
    }

    /** Notes how triggers' webhooks have answered. */
    static void noteOutcomes(final Sql sql, final List<AlertCall.Outcome> outcomes)
    {
        final Map<List<?>, List<Long>> idsByValues = outcomes.stream().collect(Collectors.groupingBy(
            each -> List.of(TriggerNotices.state(each).name(), each.attempts()),
            Collectors.mapping(AlertCall.Outcome::triggerId, Collectors.toList())));
        for (final Map.Entry<List<?>, List<Long>> alike : idsByValues.entrySet())
        {
            sql.update("UPDATE alert_triggers SET state = ?, attempts = ? WHERE id = ANY (?)",
                alike.getKey().get(0), alike.getKey().get(1), array(alike.getValue()));
        }
    }

    /** The triggers behind an id that fit a condition in SQL, oldest first. */
    List<Trigger> triggers(final Sql sql, final long afterId, final int max, final String condition,
        final Object... values)
    {
        return sql.list(row -> new Trigger(row.getLong(1), row.getLong(2), row.getString(3), row.getLong(4),
            Trigger.State.valueOf(row.getString(5)), row.getInt(6), row.getString(7), row.getString(8)),
            "SELECT " + TRIGGER + " FROM alert_triggers WHERE id > ? AND id <= ? AND " + condition +
            " ORDER BY id LIMIT " + max,
            Stream.concat(Stream.of(Math.max(afterId, baseId()), lastId()), Stream.of(values)).toArray());
    }

    /** It waits for a turn that is under way, whose triggers have their times already. */
    List<Trigger> triggersOf(final Sql sql, final String user, final long afterId, final int max,
        final String condition)
    {
        head(sql, " FOR SHARE");
        return triggers(sql, afterId, max, "owner = ? AND " + condition, user);
    }

    /** Deletes old changes, and old triggers unless their webhooks are pending. */
    void trim(final Sql sql)
    {
        final Head head = head(sql).orElseThrow();
        sql.update("DELETE FROM alert_changes WHERE number IN (SELECT number FROM alert_changes " +
            "WHERE number BETWEEN ? AND ? ORDER BY number LIMIT 50000 FOR UPDATE SKIP LOCKED)", baseId(),
            head.change() - CHANGES_KEPT);
        // The rows are counted only where ids have jumped among them, or they are few.
        final long newestOldId = sql.number("""
            SELECT COALESCE((SELECT id - 1 FROM alert_triggers WHERE id = ?),
                (SELECT id FROM alert_triggers WHERE id BETWEEN ? AND ? ORDER BY id DESC OFFSET ? LIMIT 1), 0)
            """, head.triggerId() - AlertStore.TRIGGERS_MAX + 1, baseId(), lastId(), AlertStore.TRIGGERS_MAX);
        sql.update("DELETE FROM alert_triggers WHERE id IN (SELECT id FROM alert_triggers WHERE id BETWEEN ? AND ? " +
            "AND state <> 'PENDING' ORDER BY id LIMIT 50000 FOR UPDATE SKIP LOCKED)", baseId(), newestOldId);
    }
}
