package io.gavel.trading.fix;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.projection.Retention;
import quickfix.MessageUtils;
import quickfix.field.SendingTime;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.text.ParsePosition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Deletes a session's oldest messages, and the ids of its orders that ended by then, a slice in a commit. Open orders
 * and unanswered requests stay. For the link's cycles.
 */
final class StoreTrimmer
{
    static final Migration STEP = Migration.additive(
        "CREATE TABLE ended_orders (event_seq INTEGER PRIMARY KEY, order_id INTEGER, time_ms INTEGER)",
        "CREATE TABLE kept (is_new INTEGER, gone_seq_num INTEGER, gone_event_seq INTEGER)",
        "INSERT INTO kept SELECT NOT EXISTS (SELECT 1 FROM marks), 0, 0");

    private static final Retention NEW_STORE = new Retention(30, 1L << 30);
    // A broker that was cut off asks for these again, whatever the size.
    private static final long KEPT_MS_MIN = TimeUnit.MINUTES.toMillis(5);
    private static final long LOOK_MS = TimeUnit.MINUTES.toMillis(1);
    private static final int SLICE_ROWS = 500;
    private static final DateTimeFormatter SENDING_TIME =
        DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss").withZone(ZoneOffset.UTC);

    private final Sql sql;
    private final Retention limits;
    private long goneSeqNum;
    private long goneEventSeq;
    // Rows that were written since the last look.
    private int rows;
    private long lookMs;

    StoreTrimmer(final Sql sql, final Retention given)
    {
        this.sql = sql;
        limits = given.orElse(NEW_STORE, 1 == sql.number("SELECT is_new FROM kept"));
        goneSeqNum = sql.number("SELECT gone_seq_num FROM kept");
        goneEventSeq = sql.number("SELECT gone_event_seq FROM kept");
    }

    /** Messages up to this sequence number are deleted. */
    long goneSeqNum()
    {
        return goneSeqNum;
    }

    /** The store can't tell whose an order was that ended up to this event. */
    long goneEventSeq()
    {
        return goneEventSeq;
    }

    void onMessage()
    {
        rows++;
    }

    /** The orders that ended in lost events are open again. */
    void onRestore(final long keptSeq)
    {
        sql.update("DELETE FROM ended_orders WHERE event_seq > ?", keptSeq);
        gone(goneSeqNum, Math.min(goneEventSeq, keptSeq));
    }

    void onReset()
    {
        gone(0, goneEventSeq);
    }

    private void gone(final long seqNum, final long eventSeq)
    {
        goneSeqNum = seqNum;
        goneEventSeq = eventSeq;
        sql.update("UPDATE kept SET gone_seq_num = ?, gone_event_seq = ?", seqNum, eventSeq);
    }

    void beforeCommit(final long nowMs)
    {
        if (rows >= SLICE_ROWS || nowMs >= lookMs)
        {
            // Twice as much as came, so that it catches up and no commit takes long.
            final boolean hasMore = trim(nowMs, SLICE_ROWS + 2 * rows);
            lookMs = hasMore ? nowMs : nowMs + LOOK_MS;
            rows = 0;
        }
    }

    private boolean trim(final long nowMs, final int count)
    {
        final boolean isTooLarge = limits.bytes() != 0 && sql.number(SqliteDatabase.USED_BYTES) > limits.bytes();
        if (!isTooLarge && limits.days() == 0)
        {
            return false;
        }
        final long beforeMs = nowMs - (isTooLarge ? KEPT_MS_MIN : TimeUnit.DAYS.toMillis(limits.days()));
        final int messages = deleteMessages(beforeMs, count);
        // Ids are small, and stay as long as the messages of their time.
        final long orders = deleteOrders(Math.min(beforeMs, sql.list(StoreTrimmer::sentMs,
            "SELECT text FROM messages ORDER BY seq_num LIMIT 1").stream().findFirst().orElse(beforeMs)), count);
        return messages == count || orders == count;
    }

    private int deleteMessages(final long beforeMs, final int count)
    {
        final String oldest = "SELECT text, seq_num FROM messages ORDER BY seq_num LIMIT ?";
        if (sql.list(StoreTrimmer::sentMs, oldest, 1).stream().noneMatch(sentMs -> sentMs < beforeMs))
        {
            return 0;
        }
        final List<Long> seqNums = sql.list(row -> sentMs(row) < beforeMs ? row.getLong(2) : 0, oldest, count)
            .stream().takeWhile(seqNum -> seqNum != 0).toList();
        gone(seqNums.get(seqNums.size() - 1), goneEventSeq);
        sql.update("DELETE FROM messages WHERE seq_num <= ?", goneSeqNum);
        return seqNums.size();
    }

    private static long sentMs(final ResultSet message) throws SQLException
    {
        final String time = MessageUtils.getStringField(message.getString(1), SendingTime.FIELD);
        return Instant.from(SENDING_TIME.parse(time, new ParsePosition(0))).toEpochMilli();
    }

    private long deleteOrders(final long beforeMs, final int count)
    {
        final List<Long> eventSeqs = sql.list(row -> row.getLong(1), "SELECT event_seq FROM " +
            "(SELECT * FROM ended_orders ORDER BY event_seq LIMIT ?) WHERE time_ms < ? ORDER BY 1", count, beforeMs);
        if (!eventSeqs.isEmpty())
        {
            final long lastSeq = eventSeqs.get(eventSeqs.size() - 1);
            sql.update("DELETE FROM orders WHERE order_id IN (SELECT order_id FROM ended_orders WHERE event_seq <= ?)",
                lastSeq);
            sql.update("DELETE FROM ended_orders WHERE event_seq <= ?", lastSeq);
            gone(goneSeqNum, Math.max(goneEventSeq, lastSeq));
        }
        return eventSeqs.size();
    }
}
