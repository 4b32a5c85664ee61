package io.gavel.venue;

import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Events without their zeros, and without what the event before has said. The event stream records batches so, and a
 * session gets its reports so. The format is described in events.xml, and is part of the stream's identity.
 *
 * <p>An instance either packs or unpacks, for one thread. It allocates only while its buffer grows.
 */
public final class PackedEvents
{
    /** The last byte of a packed batch. */
    public static final byte END = (byte)0xE8;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int IS_REPORT = 0x8000;
    private static final int PAIR_BYTES = 2 * Long.BYTES;
    private static final int PREDICTED_WORDS = 24;
    // Of ExecutionReport and OrderAdded in version 1. They stay when the schema changes.
    private static final long REPORT_HEADER = 0x0001_0002_0032_0091L;
    private static final long OTHER_HEADER = 0x0001_0002_0002_002DL;
    private static final int EVENT_SEQ = 1;
    private static final int TIME = 2;
    // Order id, price and open quantity.
    private static final int[] TERMS_IN_REPORT = {7, 9, 14};
    private static final int TERMS_IN_OTHER = 3;

    private final long[] report = new long[PREDICTED_WORDS];
    private final long[] other = new long[PREDICTED_WORDS];
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final EventStream.EventConsumer adder = (templateId, event, at, bytes, eventSeq) -> add(event, at, bytes);
    private byte[] array = new byte[512];
    private final UnsafeBuffer buffer = new UnsafeBuffer(array);
    private byte[] copy = new byte[512];
    private int length;

    /** What was packed, from offset 0. */
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Of what is packed so far, bytes. */
    public int length()
    {
        return length;
    }

    /** Packs a batch of the engine, and returns the length. One that would not shrink is kept as it is. */
    public int pack(final DirectBuffer batch, final int offset, final int batchLength)
    {
        begin(0);
        EventStream.forEachEvent(header, batch, offset, batchLength, adder);
        if (end() >= batchLength)
        {
            batch.getBytes(offset, array, 0, batchLength);
            length = batchLength;
        }
        return length;
    }

    /** Begins a batch behind some bytes that are the caller's. */
    public void begin(final int offset)
    {
        length = offset;
        Arrays.fill(report, 0);
        Arrays.fill(other, 0);
        report[0] = REPORT_HEADER;
        other[0] = OTHER_HEADER;
    }

    /** Adds an event of 16 to 32,767 bytes, header included. */
    public void add(final DirectBuffer event, final int offset, final int eventLength)
    {
        final boolean isReport = ExecutionReportDecoder.TEMPLATE_ID ==
            event.getShort(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        final long[] predicted = isReport ? report : other;
        // The engine's events are read where they are.
        final boolean isInPlace = null != event.byteArray() &&
            event.wrapAdjustment() + offset + eventLength + PAIR_BYTES <= event.byteArray().length;
        final byte[] from = isInPlace ? event.byteArray() : padded(event, offset, eventLength);
        final int start = isInPlace ? event.wrapAdjustment() + offset : 0;
        final byte[] to = room(length + 2 * eventLength + Long.BYTES);
        LONGS.set(to, length, (long)(eventLength | (isReport ? IS_REPORT : 0)));
        int at = length + Short.BYTES;
        int word = 0;
        for (; word < eventLength / PAIR_BYTES * 2; word += 2)
        {
            at = putPair(to, at, difference(predicted, word, (long)LONGS.get(from, start + word * Long.BYTES)),
                difference(predicted, word + 1, (long)LONGS.get(from, start + (word + 1) * Long.BYTES)));
        }
        final int rest = eventLength % PAIR_BYTES;
        if (rest > 0)
        {
            final long first = lowBytes((long)LONGS.get(from, start + word * Long.BYTES), Math.min(rest, Long.BYTES));
            final long second =
                lowBytes((long)LONGS.get(from, start + (word + 1) * Long.BYTES), Math.max(0, rest - Long.BYTES));
            at = putPair(to, at, difference(predicted, word, first), difference(predicted, word + 1, second));
        }
        length = at;
        predictBehind(predicted);
    }

    // Gives the offset behind it.
    private static int putPair(final byte[] to, final int at, final long first, final long second)
    {
        final int firstBytes = bytesOf(first);
        final int secondBytes = bytesOf(second);
        to[at] = (byte)(firstBytes | secondBytes << 4);
        LONGS.set(to, at + 1, first);
        LONGS.set(to, at + 1 + firstBytes, second);
        return at + 1 + firstBytes + secondBytes;
    }

    /** Ends the batch, and returns the length. */
    public int end()
    {
        array[length++] = END;
        return length;
    }

    /**
     * Walks over a batch, packed or not.
     *
     * @throws IllegalStateException where it is no batch of whole events.
     */
    public void forEachEvent(
        final DirectBuffer batch, final int offset, final int batchLength, final EventStream.EventConsumer consumer)
    {
        if (batchLength < 2 || END != batch.getByte(offset + batchLength - 1))
        {
            if (EventStream.isOfRetiredSchema(batch, offset, batchLength))
            {
                throw new IllegalStateException("these events are of release b0dbf227, which this build does not " +
                    "read: carry the venue over with ./gavel upgrade");
            }
            EventStream.forEachEvent(header, batch, offset, batchLength, consumer);
            return;
        }
        begin(0);
        final byte[] from = padded(batch, offset, batchLength);
        for (int at = 0; at < batchLength - 1; )
        {
            at = unpack(from, at, batchLength);
            if (at >= batchLength || length < 2 * Long.BYTES || length != EventStream.eventLength(buffer, 0, length))
            {
                throw new IllegalStateException("packed batch of " + batchLength + " bytes: an event is not whole");
            }
            consumer.onEvent(
                header.wrap(buffer, 0).templateId(), buffer, 0, length, (long)LONGS.get(array, Long.BYTES));
        }
    }

    private int unpack(final byte[] batch, final int from, final int batchLength)
    {
        final int kindAndLength = (int)(long)LONGS.get(batch, from);
        final long[] predicted = 0 != (kindAndLength & IS_REPORT) ? report : other;
        length = kindAndLength & IS_REPORT - 1;
        final byte[] to = room(length + 2 * Long.BYTES);
        int at = from + Short.BYTES;
        for (int i = 0; i * Long.BYTES < length && at < batchLength; i += 2)
        {
            final int sizes = batch[at++];
            final long first = lowBytes((long)LONGS.get(batch, at), sizes & 0xF);
            at += sizes & 0xF;
            final long second = lowBytes((long)LONGS.get(batch, at), sizes >> 4 & 0xF);
            at += sizes >> 4 & 0xF;
            LONGS.set(to, i * Long.BYTES, i < PREDICTED_WORDS ? predicted[i] ^= first : first);
            LONGS.set(to, (i + 1) * Long.BYTES, i < PREDICTED_WORDS ? predicted[i + 1] ^= second : second);
        }
        predictBehind(predicted);
        return at;
    }

    private void predictBehind(final long[] event)
    {
        final long[] rest = report == event ? other : report;
        rest[EVENT_SEQ] = ++event[EVENT_SEQ];
        rest[TIME] = event[TIME];
        for (int i = 0; report == event && i < TERMS_IN_REPORT.length; i++)
        {
            other[TERMS_IN_OTHER + i] = report[TERMS_IN_REPORT[i]];
        }
    }

    private static long difference(final long[] predicted, final int index, final long word)
    {
        if (index >= PREDICTED_WORDS)
        {
            return word;
        }
        final long difference = word ^ predicted[index];
        predicted[index] = word;
        return difference;
    }

    /** A copy on the heap, where words are quick to read, with a pair of zero words and some room behind it. */
    private byte[] padded(final DirectBuffer message, final int offset, final int bytes)
    {
        if (bytes + 3 * Long.BYTES > copy.length)
        {
            copy = new byte[BitUtil.findNextPositivePowerOfTwo(bytes + 3 * Long.BYTES)];
        }
        message.getBytes(offset, copy, 0, bytes);
        LONGS.set(copy, bytes, 0L);
        LONGS.set(copy, bytes + Long.BYTES, 0L);
        return copy;
    }

    private static int bytesOf(final long word)
    {
        return Long.BYTES - (Long.numberOfLeadingZeros(word) >> 3);
    }

    // In two steps, as a shift by 64 is none.
    private static long lowBytes(final long word, final int count)
    {
        return word & ~(-1L << 4 * count << 4 * count);
    }

    private byte[] room(final int capacity)
    {
        if (capacity > array.length)
        {
            array = Arrays.copyOf(array, BitUtil.findNextPositivePowerOfTwo(capacity));
            buffer.wrap(array);
        }
        return array;
    }
}
