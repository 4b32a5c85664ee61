package io.gavel.notifier;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.settings.GatewayConfigurationException;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The notifier's tables. A change to them is a new step at the end. */
final class Tables
{
    private Tables()
    {
    }

    /**
     * Returns the number of people. A target with people keeps its keys, as their webhooks and browsers rely on them.
     */
    static long copy(final Sql source, final Sql target)
    {
        final String secret = "SELECT secret FROM notifier_keys";
        if (source.list(Tables::values, secret).equals(target.list(Tables::values, secret)))
        {
            // It was copied with another shard's alerts.
            return 0;
        }
        final String count = "SELECT COUNT(*) FROM notifier_people";
        final long people = source.number(count);
        if (0 == target.number(count))
        {
            target.update("DELETE FROM notifier_keys");
        }
        else if (people > 0)
        {
            throw new GatewayConfigurationException(
                "both notifiers have people, whose keys can't be joined: name an empty schema");
        }
        for (final String table : List.of("keys", "people", "cursors", "messages", "mailbox"))
        {
            final List<List<Object>> rows = source.list(Tables::values, "SELECT * FROM notifier_" + table);
            target.updateEach("INSERT INTO notifier_" + table + " VALUES (" +
                Dialect.marks(rows.isEmpty() ? 0 : rows.get(0).size()) +
                ") ON CONFLICT DO NOTHING", rows);
        }
        return people;
    }

    private static List<Object> values(final ResultSet row) throws SQLException
    {
        final List<Object> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++)
        {
            values.add(row.getObject(i));
        }
        return values;
    }

    static Schema of(final Database database)
    {
        return new Schema(database, "notifier", "notifier_messages", "notifier_messages", List.of(Migration.additive(
            "CREATE TABLE notifier_keys (id INTEGER PRIMARY KEY, secret TEXT NOT NULL, push_public TEXT NOT NULL, " +
                "push_private TEXT NOT NULL)",
            "CREATE TABLE notifier_people (person TEXT PRIMARY KEY, contacts TEXT NOT NULL)",
            "CREATE TABLE notifier_cursors (source TEXT PRIMARY KEY, place BIGINT NOT NULL)",
            "CREATE TABLE notifier_messages (id TEXT PRIMARY KEY, person TEXT NOT NULL, channel TEXT NOT NULL, " +
                "type TEXT NOT NULL, time_ms BIGINT NOT NULL, text TEXT NOT NULL, body TEXT NOT NULL, " +
                "target TEXT NOT NULL, trigger_id BIGINT NOT NULL, notices BIGINT NOT NULL, " +
                "may_be_mail INTEGER NOT NULL, attempts INTEGER NOT NULL, state INTEGER NOT NULL, " +
                "due_ms BIGINT NOT NULL, number BIGINT NOT NULL, error TEXT NOT NULL, has_news INTEGER NOT NULL)",
            "CREATE INDEX notifier_due ON notifier_messages (channel, state, due_ms, number)",
            "CREATE INDEX notifier_of_person ON notifier_messages (person, channel, state)",
            "CREATE INDEX notifier_news ON notifier_messages (trigger_id) WHERE has_news = 1",
            "CREATE TABLE notifier_senders (channel TEXT PRIMARY KEY, sender TEXT NOT NULL, until_ms BIGINT NOT NULL)",
            "CREATE TABLE notifier_paces (person TEXT NOT NULL, channel TEXT NOT NULL, until_ms BIGINT NOT NULL, " +
                "sent INTEGER NOT NULL, PRIMARY KEY (person, channel))",
            "CREATE TABLE notifier_mailbox (id TEXT PRIMARY KEY, person TEXT NOT NULL, number BIGINT NOT NULL, " +
                "letter TEXT NOT NULL)",
            "CREATE INDEX notifier_letters ON notifier_mailbox (person, number)"),
            indexes(database)));
    }

    private static Migration indexes(final Database database)
    {
        final String paces = "CREATE INDEX notifier_pace_ends ON notifier_paces (channel, until_ms)";
        // A search by prefix needs the order of bytes, which SQLite's primary key has.
        return !database.isShared() ? Migration.additive(paces) :
            Migration.additive(paces, "CREATE INDEX notifier_sources ON notifier_cursors (source COLLATE \"C\")");
    }
}
