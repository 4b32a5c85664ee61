package io.gavel.notifier;

import io.gavel.database.Sql;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The messages that were given up, for an operator. Every method blocks, and throws an
 * {@link io.gavel.database.DatabaseException} while the database is away.
 */
public final class DeadLetters
{
    private final Store store;
    private final Clock clock;

    /**
     * A message that was given up.
     *
     * @param time  at which that happened.
     * @param error of the last attempt.
     */
    public record Letter(
        String id, Instant time, String person, Channel channel, String title, int attempts, String error)
    {
    }

    /**
     * The length of a channel's queue.
     *
     * @param overdueSeconds for which the oldest message has been due without an attempt.
     */
    public record Count(Channel channel, long waiting, long overdueSeconds, long dead)
    {
    }

    DeadLetters(final Store store, final Clock clock)
    {
        this.store = store;
        this.clock = clock;
    }

    /** The newest of all channels, newest first. */
    public List<Letter> list(final int max)
    {
        final List<Letter> letters = new ArrayList<>();
        for (final Channel channel : Channel.values())
        {
            letters.addAll(store.run(
                sql -> sql.list(row -> new Letter(row.getString("id"), Instant.ofEpochMilli(row.getLong("due_ms")),
                row.getString("person"), channel, Message.read(row).title(), row.getInt("attempts"),
                row.getString("error")),
                "SELECT due_ms, error, " + Message.COLUMNS + " FROM notifier_messages WHERE channel = ? AND state = " +
                Message.DEAD + " ORDER BY due_ms DESC, number DESC LIMIT ?", channel.name(), max)));
        }
        return letters.stream().sorted(Comparator.comparing(Letter::time).reversed()).limit(max).toList();
    }

    /** One for each channel. */
    public List<Count> counts()
    {
        return store.run(sql -> counts(sql, clock.millis()));
    }

    static List<Count> counts(final Sql sql, final long nowMs)
    {
        final String of = " FROM notifier_messages WHERE channel = ? AND state ";
        final List<Count> counts = new ArrayList<>();
        for (final Channel channel : Channel.values())
        {
            counts.addAll(sql.list(
                row -> new Count(channel, row.getLong(1), Math.max(0, nowMs - row.getLong(2)) / 1_000, row.getLong(3)),
                "SELECT (SELECT COUNT(*)" + of + "<= " + Message.SENDING + "), COALESCE((SELECT MIN(due_ms)" + of +
                "= " + Message.WAITING + "), ?), (SELECT COUNT(*)" + of + "= " + Message.DEAD + ")",
                channel.name(), channel.name(), nowMs, channel.name()));
        }
        return counts;
    }

    /** Puts a dead letter back into its queue, with its id and all its attempts; false where there is none such. */
    public boolean sendAgain(final String id)
    {
        return 1 == revive("id", id);
    }

    /** The same for all of a channel; returns how many they were. */
    public int sendAgain(final Channel channel)
    {
        return revive("channel", channel.name());
    }

    // With 0 notices it keeps its id, which a digest would not.
    private int revive(final String column, final String value)
    {
        return store.run(sql -> sql.update("UPDATE notifier_messages SET state = " + Message.WAITING + ", " +
            "attempts = 0, due_ms = ?, notices = CASE WHEN type = ? THEN notices ELSE 0 END, " +
            "has_news = CASE WHEN trigger_id > 0 THEN 1 ELSE 0 END WHERE " + column + " = ? AND state = " +
            Message.DEAD, clock.millis(), Message.DIGEST, value));
    }
}
