package io.gavel.reporter.ledger;

import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.projection.Retention;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Keeps the events as they came, about a thousand to a compressed row. A row for each would not keep up with a busy
 * venue. In a plain block each event follows its length, of four bytes.
 *
 * <p>A packed block is one batch of {@link PackedEvents}, and its column of the length is below 0. The compressor then
 * has a quarter of the bytes to read.
 */
final class Blocks
{
    private static final int BLOCK_BYTES = 256 * 1024;
    private static final int DELETED_MAX = 200;

    private final Sql sql;
    private final BlockOwners owners;
    private final ExpandableArrayBuffer events = new ExpandableArrayBuffer(2 * BLOCK_BYTES);
    private final byte[] compressed = new byte[4 * BLOCK_BYTES];
    private final PackedEvents packing = new PackedEvents();
    private boolean isPacked;
    // Of the block's events, as a plain block has them.
    private int length;
    private int dayId;
    private long nextId;
    private long storedBytes;

    private record Block(long id, int dayId, LocalDate date, long bytes)
    {
    }

    private record Content(byte[] bytes, boolean isPacked)
    {
        void tell(final TypedEvents listener)
        {
            final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            if (isPacked)
            {
                new PackedEvents().forEachEvent(buffer, 0, bytes.length,
                    (templateId, event, offset, eventLength, eventSeq) -> listener.onMessage(event, offset));
                return;
            }
            for (int offset = 0; offset < bytes.length; offset += Integer.BYTES + buffer.getInt(offset))
            {
                listener.onMessage(buffer, offset + Integer.BYTES);
            }
        }
    }

    Blocks(final Sql sql)
    {
        this.sql = sql;
        owners = new BlockOwners(sql);
        nextId = nextId(sql);
        storedBytes = sql.number("SELECT block_bytes FROM report_state");
    }

    static long nextId(final Sql sql)
    {
        return sql.number("SELECT next_block_id FROM report_state");
    }

    /** Gives a block's events to a listener; false where the block is deleted. */
    static boolean read(final Sql sql, final long id, final TypedEvents listener)
    {
        final Optional<Content> found = sql.first(
            row -> new Content(inflate(id, row.getBytes(1), Math.abs(row.getInt(2))), row.getInt(2) < 0),
            "SELECT body, length FROM report_blocks WHERE id = ?", id);
        found.ifPresent(content -> content.tell(listener));
        return found.isPresent();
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

    /** Adds an event of the venue's stream. The day's first one must follow a {@link #flush()}. */
    void addEvent(final int eventDayId, final DirectBuffer buffer, final int offset, final int eventLength)
    {
        add(eventDayId, buffer, offset, eventLength, eventLength <= Short.MAX_VALUE);
    }

    /** Adds another message, such as a snapshot's record. */
    void addOther(final int eventDayId, final DirectBuffer buffer, final int offset, final int messageLength)
    {
        add(eventDayId, buffer, offset, messageLength, false);
    }

    private void add(
        final int eventDayId, final DirectBuffer buffer, final int offset, final int eventLength, final boolean packs)
    {
        if (packs != isPacked || 0 == length)
        {
            flush();
            isPacked = packs;
            packing.begin(0);
        }
        dayId = eventDayId;
        owners.onMessage(buffer, offset);
        if (packs)
        {
            packing.add(buffer, offset, eventLength);
        }
        else
        {
            events.putInt(length, eventLength);
            events.putBytes(length + Integer.BYTES, buffer, offset, eventLength);
        }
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
            final int bytes = isPacked ? packing.end() : length;
            final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
            deflater.setInput(isPacked ? packing.buffer().byteArray() : events.byteArray(), 0, bytes);
            // Packed events hardly repeat each other, and the search for repeats takes most of the time.
            deflater.setStrategy(isPacked ? Deflater.HUFFMAN_ONLY : Deflater.DEFAULT_STRATEGY);
            deflater.finish();
            int bodyLength = 0;
            while (!deflater.finished())
            {
                bodyLength += deflater.deflate(compressed, bodyLength, compressed.length - bodyLength);
            }
            final byte[] body = Arrays.copyOf(compressed, bodyLength);
            deflater.end();
            owners.onWritten(nextId);
            sql.update("INSERT INTO report_blocks VALUES (?, ?, ?, ?)", nextId++, dayId,
                isPacked ? -bytes : bytes, body);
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
            owners.onDeleted(oldest.get().id);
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
