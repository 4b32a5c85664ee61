package io.gavel.engine.session;

import io.gavel.schema.CommandBatchDecoder;
import io.gavel.schema.CommandBatchEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Orders, cancels and replaces of one session that share an entry of the log, from behaviour 7 on. Only the leader
 * makes one: it drops each message of a client for which {@link #isBatch} holds.
 *
 * <p>An instance walks over the commands of an entry, for one thread.
 */
public final class CommandBatch
{
    /** With Aeron's two headers a batch is one frame at the smallest MTU. */
    public static final int BYTES_MAX = 1_344;

    private static final int COUNT_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;
    // A batch keeps the form of its first version, as nodes of other builds execute it.
    private static final int BLOCK_LENGTH = CommandBatchDecoder.countEncodingLength();
    private static final int HEADER = COUNT_OFFSET + BLOCK_LENGTH;
    private static final int COMMAND_BYTES_MAX = 255;
    private static final int IDS = CommandBatchDecoder.SCHEMA_ID << Short.SIZE | CommandBatchDecoder.TEMPLATE_ID;
    private static final int ORDER_ENTRY = NewOrderSingleDecoder.SCHEMA_ID << Short.SIZE;

    private DirectBuffer buffer;
    private int offset;
    private int length;
    private int end;

    /** Gathers commands into a batch, behind some bytes that are the caller's. */
    public static final class Builder
    {
        private final CommandBatchEncoder encoder = new CommandBatchEncoder();
        private final MutableDirectBuffer buffer;
        private final int offset;
        private int count;
        private int length;

        /** Begins with an empty batch. */
        public Builder(final int offset)
        {
            this.offset = offset;
            buffer = new UnsafeBuffer(new byte[offset + BYTES_MAX]);
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            encoder.wrapAndApplyHeader(buffer, offset, header);
            header.blockLength(BLOCK_LENGTH).version(SchemaVersion.BATCHES);
            clear();
        }

        public void clear()
        {
            count = 0;
            length = HEADER;
        }

        /** False where the message is of another kind, or has no room. */
        public boolean add(final DirectBuffer message, final int at, final int bytes)
        {
            if (!isOrderCommand(message, at, bytes) || bytes > COMMAND_BYTES_MAX || length + 1 + bytes > BYTES_MAX)
            {
                return false;
            }
            buffer.putByte(offset + length, (byte)bytes);
            buffer.putBytes(offset + length + 1, message, at, bytes);
            length += 1 + bytes;
            encoder.count(++count);
            return true;
        }

        public int count()
        {
            return count;
        }

        public MutableDirectBuffer buffer()
        {
            return buffer;
        }

        /** Of the batch, without the caller's bytes. */
        public int length()
        {
            return length;
        }
    }

    public static boolean isBatch(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= HEADER && IDS == ids(buffer, offset);
    }

    /** How many commands an entry has: 1 where it is no batch. */
    public static int count(final DirectBuffer buffer, final int offset, final int length)
    {
        return isBatch(buffer, offset, length) ?
            buffer.getShort(offset + COUNT_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF : 1;
    }

    private static boolean isOrderCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH && switch (ids(buffer, offset) ^ ORDER_ENTRY)
        {
            case NewOrderSingleDecoder.TEMPLATE_ID, OrderCancelRequestDecoder.TEMPLATE_ID,
                OrderCancelReplaceRequestDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    private static int ids(final DirectBuffer buffer, final int offset)
    {
        return buffer.getInt(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** Stands before the first command of an entry for which {@link #isBatch} holds. */
    public void wrap(final DirectBuffer entry, final int entryOffset, final int entryLength)
    {
        buffer = entry;
        offset = entryOffset;
        length = HEADER;
        end = entryOffset + entryLength;
    }

    /** Moves to the next command; false behind the last. No command reaches beyond the entry. */
    public boolean next()
    {
        offset += length + 1;
        length = offset > end ? 0 : Math.min(buffer.getByte(offset - 1) & 0xFF, end - offset);
        return offset <= end;
    }

    public int offset()
    {
        return offset;
    }

    public int length()
    {
        return length;
    }
}
