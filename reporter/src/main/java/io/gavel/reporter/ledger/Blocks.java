package io.gavel.reporter.ledger;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.projection.Retention;
import io.gavel.trading.records.Statements;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Keeps the events as they came, about a thousand to a compressed row. A row for each would not keep up with a busy
 * venue. In a block each event follows its length, of four bytes.
 */
final class Blocks
{
    private static final int BLOCK_BYTES = 256 * 1024;
    private static final int DELETED_MAX = 200;

    private final Statements sql;
    private final ExpandableArrayBuffer events = new ExpandableArrayBuffer(2 * BLOCK_BYTES);
    private final byte[] packed = new byte[4 * BLOCK_BYTES];
    private int length;
    private int dayId;
    private long nextId;
    private long storedBytes;

    private record Block(long id, int dayId, LocalDate date, long bytes)
    {
    }

    Blocks(final Statements sql)
    {
        this.sql = sql;
        nextId = nextId(sql);
        storedBytes = sql.number("SELECT block_bytes FROM report_state");
    }

    static long nextId(final Statements sql)
    {
        return sql.number("SELECT next_block_id FROM report_state");
    }

    /** Gives a block's events to a listener; false where the block is deleted. */
    static boolean read(final Statements sql, final long id, final TypedEvents listener)
    {
        final List<byte[]> found = sql.list(row -> inflate(id, row.getBytes(1), row.getInt(2)),
            "SELECT body, length FROM report_blocks WHERE id = ?", id);
        for (final byte[] block : found)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(block);
            for (int offset = 0; offset < block.length; offset += Integer.BYTES + buffer.getInt(offset))
            {
                listener.onMessage(buffer, offset + Integer.BYTES);
            }
        }
        return !found.isEmpty();
    }

    private static byte[] inflate(final long id, final byte[] body, final int length) throws SQLException
    {
        final Inflater inflater = new Inflater();
        try
        {
            final byte[] block = new byte[length];
            inflater.setInput(body);
            if (length != inflater.inflate(block) || !inflater.finished())
            {
                throw new DataFormatException("expected " + length + " bytes");
            }
            return block;
        }
        catch (final DataFormatException e)
        {
            throw new SQLException("block " + id + " of the events is damaged: " + e.getMessage(), e);
        }
        finally
        {
            inflater.end();
        }
    }

    /** The day's first event must follow a {@link #flush()}. */
    void add(final int eventDayId, final DirectBuffer buffer, final int offset, final int eventLength)
    {
        dayId = eventDayId;
        events.putInt(length, eventLength);
        events.putBytes(length + Integer.BYTES, buffer, offset, eventLength);
        length += Integer.BYTES + eventLength;
        if (length >= BLOCK_BYTES)
        {
            flush();
        }
    }

    /** Ends the block, and gives the id of the next. */
    long flush()
    {
        if (length > 0)
        {
            final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
            deflater.setInput(events.byteArray(), 0, length);
            deflater.finish();
            final byte[] body = Arrays.copyOf(packed, deflater.deflate(packed));
            deflater.end();
            sql.update("INSERT INTO report_blocks VALUES (?, ?, ?, ?)", nextId++, dayId, length, body);
            storedBytes += body.length;
            length = 0;
            save();
        }
        return nextId;
    }

    /** Deletes some of the oldest blocks that are beyond the limits, and only of days that have their files. */
    void trim(final Retention limits, final LocalDate today, final int filedDayId)
    {
        for (int i = 0; i < DELETED_MAX; i++)
        {
            final Optional<Block> oldest = sql.first(
                row -> new Block(row.getLong(1), row.getInt(2), LocalDate.parse(row.getString(3)), row.getLong(4)),
                "SELECT b.id, day_id, date, LENGTH(body) FROM report_blocks b JOIN report_days d ON d.id = day_id " +
                "WHERE b.id = (SELECT MIN(id) FROM report_blocks)");
            if (oldest.isEmpty() || oldest.get().dayId > filedDayId || !isBeyond(limits, today, oldest.get()))
            {
                return;
            }
            sql.update("DELETE FROM report_blocks WHERE id = ?", oldest.get().id);
            storedBytes -= oldest.get().bytes;
            save();
        }
    }

    private boolean isBeyond(final Retention limits, final LocalDate today, final Block oldest)
    {
        return 0 != limits.bytes() && storedBytes > limits.bytes() ||
            0 != limits.days() && oldest.date.plusDays(limits.days()).isBefore(today);
    }

    private void save()
    {
        sql.update("UPDATE report_state SET next_block_id = ?, block_bytes = ?", nextId, storedBytes);
    }
}
