package io.gavel.venue;

import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderOriginDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The form of the event stream that every node publishes and records, and that gateways and reports read.
 */
public final class EventStream
{
    /** Aeron stream id of the events. */
    public static final int STREAM_ID = 300;

    /** Alias in the channel by which a node's recording is found. */
    public static final String ALIAS = "events";

    /** Alias in the channel of a replay whose reader prefers batches, about 50 ms apart. Older nodes ignore it. */
    public static final String UNHURRIED_ALIAS = "unhurried";

    /** The last byte of every message of the stream. */
    public static final byte BATCH_END = (byte)0xE7;

    /** A batch is closed, and the next begun, before it would grow beyond this many bytes. */
    public static final int BATCH_BYTES_MAX = 32 * 1024;

    /** Part of the stream's identity: a position is a function of the events only while this stays. */
    public static final int TERM_LENGTH = 16 * 1024 * 1024;

    /** Part of the stream's identity, as {@link #TERM_LENGTH}. */
    public static final int MTU_LENGTH = 8 * 1024;

    /** Events with a template id below this one are public. */
    public static final int PRIVATE_TEMPLATE_ID_MIN = 50;

    /** What a reader calls itself at a node's archive. A node activates no rules while it serves another release. */
    public static final String READER_NAME = "gavel-reader(" + SchemaVersion.NEWEST.number() + ")";

    private EventStream()
    {
    }

    /** Receives the events of a batch, one at a time. */
    @FunctionalInterface
    public interface EventConsumer
    {
        /**
         * One event. The buffer may be read during this call only.
         *
         * @param length header and body, bytes.
         */
        void onEvent(int templateId, DirectBuffer buffer, int offset, int length, long eventSeq);
    }

    /**
     * How long an event is. All are of fixed length but ExecutionReport, which ends with two client order ids, and
     * OrderOrigin, which ends with a route.
     *
     * @param offset    of its messageHeader, which is there.
     * @param available bytes from there on.
     * @return header and body, bytes; more than are available where the event is not whole.
     */
    public static int eventLength(final DirectBuffer buffer, final int offset, final int available)
    {
        int length = MessageHeaderDecoder.ENCODED_LENGTH +
            (buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF);
        final int templateId = buffer.getShort(
            offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        if (ExecutionReportDecoder.TEMPLATE_ID == templateId)
        {
            length = endOfId(buffer, offset, endOfId(buffer, offset, length, available), available);
        }
        else if (OrderOriginDecoder.TEMPLATE_ID == templateId)
        {
            length = endOfId(buffer, offset, length, available);
        }
        return length;
    }

    /** The log time of any event, in nanoseconds since 1970: it follows the eventSeq. */
    public static long timeNs(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether release b0dbf227 wrote a batch. It never packed one. */
    public static boolean isOfRetiredSchema(final DirectBuffer batch, final int offset, final int length)
    {
        return length > MessageHeaderDecoder.ENCODED_LENGTH && BATCH_END == batch.getByte(offset + length - 1) &&
            SchemaVersion.RETIRED == SchemaVersion.numberIn(batch, offset);
    }

    private static int endOfId(final DirectBuffer buffer, final int offset, final int at, final int available)
    {
        return at + 1 + (at < available ? buffer.getByte(offset + at) & 0xFF : 0);
    }

    /**
     * Walks over a batch.
     *
     * @param length of the message, bytes.
     * @throws IllegalStateException where the message is no batch of whole events.
     */
    public static void forEachEvent(
        final MessageHeaderDecoder header,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final EventConsumer consumer)
    {
        final int end = offset + length - 1;
        if (length < 2 || buffer.getByte(end) != BATCH_END)
        {
            throw new IllegalStateException("event batch of " + length + " bytes does not end with its end mark");
        }
        int at = offset;
        while (at < end)
        {
            if (end - at < MessageHeaderDecoder.ENCODED_LENGTH)
            {
                throw new IllegalStateException("event batch: " + (end - at) + " bytes left over at its end");
            }
            header.wrap(buffer, at);
            final int eventLength = eventLength(buffer, at, end - at);
            if (eventLength > end - at || header.blockLength() < Long.BYTES)
            {
                throw new IllegalStateException("event batch: event of " + eventLength + " bytes, left " + (end - at));
            }
            final long eventSeq = buffer.getLong(
                at + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
            consumer.onEvent(header.templateId(), buffer, at, eventLength, eventSeq);
            at += eventLength;
        }
    }
}
