package io.gavel.trading.fix;

import io.gavel.database.Sql;
import io.gavel.trading.fix.SessionStore.Mark;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The rows that a session's tables lack. The changes since the last commit are also a record for the journal: each is a
 * letter, a number, and a text or further numbers. For one thread.
 */
final class Unsaved
{
    private static final char MARK = 'N';
    private static final char MESSAGE = 'M';
    private static final char REQUEST = 'R';
    private static final char ANSWERED = 'A';
    private static final char ORDER = 'O';
    private static final char ORDER_ENDED = 'E';
    private static final char ROUTE = 'T';

    private final ByteBuf record = Unpooled.buffer();
    private final List<Object[]> messages = new ArrayList<>();
    // Most are answered before they get into their table.
    private final Map<Long, String> requests = new LinkedHashMap<>();
    private final List<Long> answeredIds = new ArrayList<>();
    private final LongHashSet orderIds = new LongHashSet();
    private final List<Object[]> endedOrders = new ArrayList<>();
    private final Map<Long, String> routes = new LinkedHashMap<>();

    /** Its owner clears it at each commit. */
    ByteBuf record()
    {
        return record;
    }

    void onMark(final Mark mark, final long value)
    {
        write(MARK, value, mark.name());
    }

    void addMessage(final long seqNum, final String text)
    {
        messages.add(new Object[] {seqNum, text});
        write(MESSAGE, seqNum, text);
    }

    void addRequest(final long id, final String text)
    {
        requests.put(id, text);
        write(REQUEST, id, text);
    }

    void removeRequest(final long id)
    {
        if (requests.remove(id) == null)
        {
            answeredIds.add(id);
        }
        record.writeByte(ANSWERED).writeLong(id);
    }

    void addOrder(final long orderId)
    {
        orderIds.add(orderId);
        record.writeByte(ORDER).writeLong(orderId);
    }

    boolean hasOrder(final long orderId)
    {
        return orderIds.contains(orderId);
    }

    void setRoute(final long orderId, final String fields)
    {
        routes.put(orderId, fields);
        write(ROUTE, orderId, fields);
    }

    /** Null where it has not changed. */
    String route(final long orderId)
    {
        return routes.get(orderId);
    }

    void endOrder(final long eventSeq, final long orderId, final long timeMs)
    {
        endedOrders.add(new Object[] {eventSeq, orderId, timeMs});
        record.writeByte(ORDER_ENDED).writeLong(eventSeq).writeLong(orderId).writeLong(timeMs);
    }

    private void write(final char kind, final long number, final String text)
    {
        final byte[] bytes = text.getBytes(UTF_8);
        record.writeByte(kind).writeLong(number).writeInt(bytes.length).writeBytes(bytes);
    }

    /** Makes the changes of a record again. */
    void replay(final ByteBuf from, final Map<Mark, Long> marks)
    {
        while (from.isReadable())
        {
            final char kind = (char)from.readByte();
            final long number = from.readLong();
            switch (kind)
            {
                case MARK -> marks.put(Mark.valueOf(text(from)), number);
                case MESSAGE -> addMessage(number, text(from));
                case REQUEST -> addRequest(number, text(from));
                case ANSWERED -> removeRequest(number);
                case ORDER -> addOrder(number);
                case ROUTE -> setRoute(number, text(from));
                case ORDER_ENDED -> endOrder(number, from.readLong(), from.readLong());
                default -> throw new IllegalStateException("the journal has a change of the unknown kind " + kind);
            }
        }
    }

    private static String text(final ByteBuf from)
    {
        return from.readCharSequence(from.readInt(), UTF_8).toString();
    }

    /** Moves the rows into the open transaction. The record stays. */
    void moveTo(final Sql sql)
    {
        sql.updateEach("REPLACE INTO messages (seq_num, text) VALUES (?, ?)", messages, row -> row);
        sql.updateEach("DELETE FROM requests WHERE id = ?", answeredIds, id -> new Object[] {id});
        sql.updateEach("INSERT INTO requests (id, text) VALUES (?, ?)", requests.entrySet(),
            row -> new Object[] {row.getKey(), row.getValue()});
        if (!orderIds.isEmpty())
        {
            sql.update("INSERT OR IGNORE INTO orders (order_id) SELECT value FROM json_each(?)",
                List.copyOf(orderIds).toString());
        }
        sql.updateEach(
            "REPLACE INTO ended_orders (event_seq, order_id, time_ms) VALUES (?, ?, ?)", endedOrders, row -> row);
        sql.updateEach("REPLACE INTO routes (order_id, fields) VALUES (?, ?)", routes.entrySet(),
            row -> new Object[] {row.getKey(), row.getValue()});
        List.of(messages, answeredIds, orderIds, endedOrders, requests.keySet(), routes.keySet())
            .forEach(Collection::clear);
    }
}
