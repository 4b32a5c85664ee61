package io.gavel.trading.fix;

import org.agrona.ExpandableArrayBuffer;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.trading.fix.Fields.SOH;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Writes fields straight into bytes, in the order of the calls. A tag that is set again loses its first value. */
class FieldWriter
{
    private static final int CAPACITY = 224;
    private static final char LATIN_1_MAX = 0xFF;
    private static final int INT_DIGITS = 9;
    private static final int LONG_DIGITS = 18;
    private static final int MILLIS_DIGITS = 3;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(CAPACITY);
    private int length;
    // A bit for each tag modulo 64, which spares the search for a first value.
    private long tagBits;
    // By the tags of their counts. Null while there is none.
    private Map<Integer, List<FieldWriter>> groups;

    final void set(final int tag, final String value)
    {
        begin(tag);
        append(value);
        append(SOH);
    }

    final void set(final int tag, final long value)
    {
        begin(tag);
        length += buffer.putLongAscii(length, value);
        append(SOH);
    }

    final void set(final int tag, final char value)
    {
        begin(tag);
        append(value);
        append(SOH);
    }

    final void set(final int tag, final boolean value)
    {
        set(tag, value ? 'Y' : 'N');
    }

    final void set(final int tag, final BigDecimal value)
    {
        final int scale = value.scale();
        final boolean isSmall = scale >= 0 && scale <= INT_DIGITS && value.precision() <= LONG_DIGITS;
        if (!isSmall || value.signum() < 0)
        {
            set(tag, value.toPlainString());
            return;
        }
        final long unscaled = value.scaleByPowerOfTen(scale).longValue();
        final long one = Math.powExact(10L, scale);
        begin(tag);
        length += buffer.putNaturalLongAscii(length, unscaled / one);
        if (scale > 0)
        {
            append('.');
            appendPadded((int)(unscaled % one), scale);
        }
        append(SOH);
    }

    /** To the millisecond. */
    final void set(final int tag, final Instant time)
    {
        begin(tag);
        append(FixTime.second(time));
        appendPadded(time.getNano() / NANOS_PER_MILLI, MILLIS_DIGITS);
        append(SOH);
    }

    /** The entry's fields must have been set in the dictionary's order. */
    final void addEntry(final int countTag, final FieldWriter entry)
    {
        if (groups == null)
        {
            groups = new LinkedHashMap<>();
        }
        groups.computeIfAbsent(countTag, _ -> new ArrayList<>()).add(entry);
    }

    final int entryCount(final int countTag)
    {
        return groups == null ? 0 : groups.getOrDefault(countTag, List.of()).size();
    }

    private void begin(final int tag)
    {
        if ((tagBits & 1L << tag) != 0)
        {
            remove(tag);
        }
        tagBits |= 1L << tag;
        length += buffer.putNaturalIntAscii(length, tag);
        append('=');
    }

    private void remove(final int tag)
    {
        final String text = SOH + new String(buffer.byteArray(), 0, length, ISO_8859_1);
        final int start = text.indexOf(SOH + Integer.toString(tag) + '=');
        if (start >= 0)
        {
            final int end = text.indexOf(SOH, start + 1);
            System.arraycopy(buffer.byteArray(), end, buffer.byteArray(), start, length - end);
            length -= end - start;
        }
    }

    /** Adds another's fields. Its groups come last, so that no reader takes a field for a part of their last entry. */
    final void append(final FieldWriter other)
    {
        buffer.putBytes(length, other.buffer.byteArray(), 0, other.length);
        length += other.length;
        if (other.groups != null)
        {
            other.groups.forEach((countTag, entries) ->
            {
                append(countTag + "=" + entries.size() + SOH);
                entries.forEach(this::append);
            });
        }
    }

    final void append(final String text)
    {
        buffer.checkLimit(length + text.length());
        final byte[] bytes = buffer.byteArray();
        final int offset = length;
        for (int i = 0; i < text.length(); i++)
        {
            final char each = text.charAt(i);
            bytes[offset + i] = (byte)(each <= LATIN_1_MAX ? each : '?');
        }
        length += text.length();
    }

    final void append(final char each)
    {
        buffer.putByte(length++, (byte)each);
    }

    final void appendPadded(final int number, final int digits)
    {
        buffer.putNaturalPaddedIntAscii(length, digits, number);
        length += digits;
    }

    final int length()
    {
        return length;
    }

    final int checksum()
    {
        final byte[] bytes = buffer.byteArray();
        int sum = 0;
        for (int i = 0; i < length; i++)
        {
            sum += bytes[i];
        }
        return sum & 0xFF;
    }

    /** Without its groups. They are valid until the next change. */
    final ByteBuffer bytes()
    {
        return ByteBuffer.wrap(buffer.byteArray(), 0, length);
    }

    final void clear()
    {
        length = 0;
        tagBits = 0;
        groups = null;
    }
}
