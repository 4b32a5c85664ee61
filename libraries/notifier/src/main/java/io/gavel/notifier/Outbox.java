package io.gavel.notifier;

import io.gavel.database.Sql;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.util.RawValue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where servers hand over what people are to be told. A message is stored in the transaction of its cause. Where the
 * cause is stored elsewhere, it is stored together with a <em>cursor</em>: how far that source has been read.
 *
 * <p>Every method blocks. Those without a {@link Sql} throw an
 * {@link io.gavel.database.DatabaseException} while the database is away.
 */
public final class Outbox
{
    private static final int TEXT_LENGTH_MAX = 500;
    private static final String LAST_LETTER = Character.toString(Character.MAX_CODE_POINT);

    private final Store store;
    private final Queues queues;
    private final Runnable onPosted;

    Outbox(final Store store, final Queues queues, final Runnable onPosted)
    {
        this.store = store;
        this.queues = queues;
        this.onPosted = onPosted;
    }

    /** The topics for which a person has chosen a channel. */
    public Set<Topic> topics(final String person)
    {
        final Contacts contacts = store.run(sql -> Contacts.of(sql, person));
        return Stream.of(Topic.values()).filter(topic -> !contacts.channels(topic).isEmpty())
            .collect(Collectors.toSet());
    }

    /** Where a source's cursor is; empty where it has none. */
    public OptionalLong cursor(final String source)
    {
        return store.run(sql ->
            sql.list(row -> row.getLong(1), "SELECT place FROM notifier_cursors WHERE source = ?", source))
            .stream().mapToLong(Long::longValue).findFirst();
    }

    /** The cursors of all sources whose names begin so. */
    public Map<String, Long> cursors(final String prefix)
    {
        return cursors(prefix, "", Integer.MAX_VALUE);
    }

    /** A page of those: the first ones behind a source, which is empty for the first page. */
    public NavigableMap<String, Long> cursors(final String prefix, final String afterSource, final int max)
    {
        return store.run(sql -> cursors(sql, "notifier_cursors WHERE %1$s " + (afterSource.isEmpty() ? ">=" : ">") +
            " ? AND %1$s < ? ORDER BY %1$s LIMIT ?", afterSource.isEmpty() ? prefix : afterSource,
            prefix + LAST_LETTER, max));
    }

    /** The cursors of all sources whose names begin in one of some ways. */
    public Map<String, Long> cursorsOfAny(final List<String> prefixes)
    {
        return store.run(sql -> cursors(sql, (sql.isPostgres() ? "unnest(?) AS p (value)" : "json_each(?) AS p") +
            " CROSS JOIN notifier_cursors WHERE %1$s >= p.value AND %1$s < p.value || ?", Dialect.texts(sql, prefixes),
            LAST_LETTER));
    }

    // The format's argument is the source, in the order of its bytes.
    private static NavigableMap<String, Long> cursors(final Sql sql, final String from, final Object... values)
    {
        final NavigableMap<String, Long> found = new TreeMap<>();
        sql.list(row -> found.put(row.getString(1), row.getLong(2)), "SELECT source, place FROM " +
            from.formatted(sql.isPostgres() ? "source COLLATE \"C\"" : "source"), values);
        return found;
    }

    /** Gives a source a cursor unless it has one, and returns where its cursor is. */
    public long begin(final String source, final long position)
    {
        return store.run(sql -> sql.number("INSERT INTO notifier_cursors VALUES (?, ?) ON CONFLICT (source) " +
            "DO UPDATE SET source = excluded.source RETURNING place", source, position));
    }

    /** Deletes a source's cursor. */
    public void end(final String source)
    {
        store.run(sql -> sql.update("DELETE FROM notifier_cursors WHERE source = ?", source));
    }

    /**
     * Stores notices, and moves their source's cursor, in one transaction.
     *
     * @return false where the cursor is not at {@code from}, as another process was quicker. Nothing is stored then.
     */
    public boolean post(final String source, final long from, final long to, final List<Notice> notices)
    {
        return post(source, from, to, notices, List.of());
    }

    /** The same with calls of alerts' own webhooks. A call that the notifier has already is left out. */
    public boolean post(
        final String source, final long from, final long to, final List<Notice> notices, final List<AlertCall> calls)
    {
        final boolean isStored = store.transact(sql ->
        {
            final boolean isThere = 1 == sql.update(
                "UPDATE notifier_cursors SET place = ? WHERE source = ? AND place = ?", to, source, from);
            if (isThere)
            {
                add(sql, notices, calls);
            }
            return isThere;
        });
        wake();
        return isStored;
    }

    /** Stores messages in their cause's transaction on the notifier's database. {@link #wake()} follows its commit. */
    public void add(final Sql sql, final List<Notice> notices, final List<AlertCall> calls)
    {
        final Map<String, Contacts> people = Contacts.of(sql, notices.stream().map(Notice::person));
        final List<Message> messages = new ArrayList<>();
        for (final Notice notice : notices)
        {
            final Contacts contacts = people.get(notice.person());
            contacts.channels(notice.topic()).stream().filter(channel -> reaches(channel, notice.topic(), contacts))
                .forEach(channel -> messages.add(message(notice, channel, contacts)));
        }
        calls.forEach(
            call -> messages.add(new Message(Message.idOf(call.person(), call.cause()), call.person(), Channel.WEBHOOK,
            "alert.triggered", call.time().toEpochMilli(), "Trigger " + call.triggerId() + " for its alert's webhook",
            call.json(),
            call.url(), call.triggerId(), 0, false, call.attempts())));
        queues.add(sql, messages);
    }

    /** Has this process look at the queues now. */
    public void wake()
    {
        onPosted.run();
    }

    private static boolean reaches(final Channel channel, final Topic topic, final Contacts contacts)
    {
        return switch (channel)
        {
            case EMAIL -> contacts.hasMail();
            case PUSH -> !contacts.browsers.isEmpty() || contacts.hasMail() &&
                !contacts.channels(topic).contains(Channel.EMAIL);
            case WEBHOOK -> !contacts.webhook.isEmpty();
        };
    }

    private static Message message(final Notice notice, final Channel channel, final Contacts contacts)
    {
        final String body =
            Channel.WEBHOOK != channel ? "" : JsonNodeFactory.instance.objectNode().put("type", notice.type())
            .put("timestamp", notice.time().toString()).putRawValue("data", new RawValue(notice.dataJson())).toString();
        // A program wants each notice, and a person must not overlook a key that he did not make.
        final boolean standsAlone = Channel.WEBHOOK == channel || Topic.API_KEY == notice.topic();
        return new Message(
            Message.idOf(notice.person(), notice.cause(), channel.name()), notice.person(), channel, notice.type(),
            notice.time().toEpochMilli(), Texts.line(notice.text(), TEXT_LENGTH_MAX), body, "", 0, standsAlone ? 0 : 1,
            Channel.PUSH == channel && !contacts.channels(notice.topic()).contains(Channel.EMAIL), 0);
    }

    /** Gives some calls of a range of trigger ids that have changed since {@link #acknowledge}. */
    public List<AlertCall.Outcome> outcomes(
        final Sql sql, final long fromTriggerId, final long toTriggerId, final int max)
    {
        return sql.list(
            row -> new AlertCall.Outcome(row.getString(1), row.getLong(2), Message.DELIVERED == row.getInt(3),
            Message.DEAD == row.getInt(3), row.getInt(4)), "SELECT id, trigger_id, state, attempts " +
            "FROM notifier_messages WHERE has_news = 1 AND trigger_id BETWEEN ? AND ? ORDER BY trigger_id LIMIT ?" +
            Dialect.skipLocked(sql),
            fromTriggerId, toTriggerId, max);
    }

    /** The alerts' store has these outcomes. One that has changed meanwhile comes again. */
    public void acknowledge(final Sql sql, final List<AlertCall.Outcome> outcomes)
    {
        Dialect.updateAmong(sql, "DELETE FROM notifier_messages WHERE id",
            outcomes.stream().filter(AlertCall.Outcome::isDelivered).map(AlertCall.Outcome::messageId).toList());
        sql.updateEach(
            "UPDATE notifier_messages SET has_news = 0 WHERE id = ? AND attempts = ? AND state BETWEEN ? AND ?",
            outcomes.stream().filter(each -> !each.isDelivered()).map(each -> List.of(each.messageId(), each.attempts(),
            each.isDead() ? Message.DEAD : Message.WAITING, each.isDead() ? Message.DEAD : Message.SENDING)).toList());
    }

    /** The notifier's database, for the methods that take a transaction. */
    public Store store()
    {
        return store;
    }
}
