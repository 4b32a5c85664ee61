package io.gavel.notifier;

import io.gavel.database.Sql;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Puts messages into the channels' queues, and keeps those within their bounds. */
final class Queues
{
    /** Messages that may wait on one channel: a person's, and those of all. Further ones are dead letters at once. */
    static final int OF_PERSON_MAX = 10_000;
    static final int WAITING_MAX = 1 << 18;
    /** Dead letters that are kept for each channel. */
    static final int DEAD_MAX = 100_000;
    static final int DIGEST_LINES_MAX = 100;

    private static final Logger LOGGER = System.getLogger(Queues.class.getName());
    // So many of a person's mails or pushes become a digest even while nothing is sent.
    private static final int FOLDED_FROM = 1_000;

    private final Clock clock;
    private final AtomicLong numbers;
    // As last counted, plus what this process has added since.
    private final Map<Channel, Long> waiting = new ConcurrentHashMap<>();
    private final AtomicLong forgotten = new AtomicLong();

    private record Line(String person, Channel channel)
    {
    }

    Queues(final Clock clock)
    {
        this.clock = clock;
        numbers = new AtomicLong(clock.millis() * 1_000);
    }

    /** Orders what happens within a millisecond. */
    long nextNumber()
    {
        return numbers.updateAndGet(last -> Math.max(last + 1, clock.millis() * 1_000));
    }

    /** A message whose id is there already is left out. */
    void add(final Sql sql, final List<Message> messages)
    {
        final Map<Line, Long> lengths = lengths(sql, messages);
        final Set<Line> crowded = new LinkedHashSet<>();
        final List<List<Object>> rows = new ArrayList<>();
        for (final Message message : messages)
        {
            final Line line = new Line(message.person(), message.channel());
            final long length = lengths.merge(line, 1L, Long::sum);
            final boolean isFolded = message.notices() > 0 && length > FOLDED_FROM;
            final boolean hasRoom =
                isFolded || length <= OF_PERSON_MAX && waiting.merge(line.channel(), 1L, Long::sum) <= WAITING_MAX;
            rows.add(row(message, hasRoom, clock.millis()));
            if (isFolded)
            {
                crowded.add(line);
            }
        }
        insert(sql, rows);
        for (final Line line : crowded)
        {
            fold(sql, line.person(), line.channel(), clock.millis());
        }
    }

    private static Map<Line, Long> lengths(final Sql sql, final List<Message> messages)
    {
        final Map<Line, Long> lengths = new HashMap<>();
        final List<String> people = messages.stream().map(Message::person).distinct().toList();
        if (!people.isEmpty())
        {
            sql.list(row -> lengths.put(new Line(row.getString(1), Channel.valueOf(row.getString(2))), row.getLong(3)),
                "SELECT person, channel, COUNT(*) FROM notifier_messages WHERE person" + Dialect.isAmong(sql) +
                " AND state <= " + Message.SENDING + " GROUP BY person, channel", Dialect.texts(sql, people));
        }
        return lengths;
    }

    private List<Object> row(final Message message, final boolean hasRoom, final long dueMs)
    {
        final List<Object> row = new ArrayList<>(message.values());
        row.addAll(List.of(
            hasRoom ? Message.WAITING : Message.DEAD, dueMs, nextNumber(), hasRoom ? "" : "the queue was full",
            !hasRoom && message.triggerId() > 0 ? 1 : 0));
        return row;
    }

    private static void insert(final Sql sql, final List<List<Object>> rows)
    {
        sql.updateEach("INSERT INTO notifier_messages (" + Message.COLUMNS +
            ", state, due_ms, number, error, has_news) " +
            "VALUES (" + Dialect.marks(rows.isEmpty() ? 0 : rows.get(0).size()) + ") ON CONFLICT DO NOTHING", rows);
    }

    /** Makes one digest of what waits for a person and has never been tried. */
    void fold(final Sql sql, final String person, final Channel channel, final long dueMs)
    {
        final List<Message> parts = sql.list(row -> Map.entry(row.getLong("number"), Message.read(row)),
            "DELETE FROM notifier_messages WHERE id IN (SELECT id FROM notifier_messages WHERE person = ? " +
            "AND channel = ? AND state = " + Message.WAITING + " AND attempts = 0 AND notices > 0" +
            Dialect.skipLocked(sql) +
            ") RETURNING number, " + Message.COLUMNS, person, channel.name())
            .stream().sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue)
            .sorted(Comparator.comparingLong(Message::timeMs)
            .thenComparing(part -> !Message.DIGEST.equals(part.type()))).toList();
        if (!parts.isEmpty())
        {
            final Message first = parts.get(0);
            final String text = parts.stream().flatMap(part -> part.text().lines()).limit(DIGEST_LINES_MAX)
                .collect(Collectors.joining("\n"));
            insert(sql, List.of(
                row(new Message(Message.idOf(first.id(), Message.DIGEST), person, channel, Message.DIGEST,
                first.timeMs(), text, "", "", 0, parts.stream().mapToLong(Message::notices).sum(),
                parts.stream().anyMatch(Message::mayBeMail), 0), true, dueMs)));
        }
    }

    /** Why the newest of a person's messages has failed that is still tried; null for none. */
    static String lastError(final Sql sql, final String person, final Channel channel)
    {
        return sql.list(row -> row.getString(1), "SELECT error FROM notifier_messages WHERE person = ? AND " +
            "channel = ? AND state <= " + Message.SENDING + " AND error <> '' ORDER BY number DESC LIMIT 1", person,
            channel.name()).stream().findAny().orElse(null);
    }

    /** Counts each channel's messages, and deletes the oldest dead letters where there are too many. */
    List<DeadLetters.Count> tend(final Sql sql)
    {
        Store.endStalledSessions(sql);
        final List<DeadLetters.Count> counts = DeadLetters.counts(sql, clock.millis());
        for (final DeadLetters.Count count : counts)
        {
            waiting.put(count.channel(), count.waiting());
            if (count.dead() > DEAD_MAX)
            {
                final int deleted = sql.update("DELETE FROM notifier_messages WHERE id IN (SELECT id " +
                    "FROM notifier_messages WHERE channel = ? AND state = " + Message.DEAD + " AND has_news = 0 " +
                    "ORDER BY due_ms, number LIMIT ?)",
                    count.channel().name(), count.dead() - DEAD_MAX);
                if (deleted > 0 && 0 == forgotten.getAndAdd(deleted))
                {
                    LOGGER.log(Level.WARNING,
                        "notifier: a channel has more than " + DEAD_MAX + " dead letters, so the oldest are deleted");
                }
            }
        }
        return counts;
    }

    /** Dead letters that this process has deleted. */
    long forgotten()
    {
        return forgotten.get();
    }
}
