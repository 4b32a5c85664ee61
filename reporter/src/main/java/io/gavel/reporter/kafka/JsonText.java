package io.gavel.reporter.kafka;

import io.gavel.monitoring.LogFormat;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.math.BigDecimal;
import java.util.Arrays;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes the JSON of one event after the other. Usual values allocate nothing but the result. */
final class JsonText
{
    // Several times the longest event, with each of its characters escaped.
    private static final int BYTES_MAX = 16 * 1024;

    private final byte[] bytes = new byte[BYTES_MAX];
    private final UnsafeBuffer digits = new UnsafeBuffer(bytes);
    private int length;

    /** What stands before a value that is not an object's first. */
    static byte[] label(final String name)
    {
        return (",\"" + name + "\":").getBytes(UTF_8);
    }

    /** A member of that kind, with a text as its value. */
    static byte[] member(final String name, final String value)
    {
        return (",\"" + name + "\":" + LogFormat.quote(value)).getBytes(UTF_8);
    }

    JsonText raw(final byte[] text)
    {
        System.arraycopy(text, 0, bytes, length, text.length);
        length += text.length;
        return this;
    }

    void number(final long value)
    {
        length += digits.putLongAscii(length, value);
    }

    void quoted(final long value)
    {
        bytes[length++] = '"';
        number(value);
        bytes[length++] = '"';
    }

    void quoted(final String text)
    {
        raw(LogFormat.quote(text).getBytes(UTF_8));
    }

    /** Writes count * step / 10^decimals as a string, with that many decimals. */
    void decimal(final long count, final long step, final int decimals)
    {
        final long unscaled = count * step;
        if (Math.multiplyHigh(count, step) != unscaled >> Long.SIZE - 1 || Long.MIN_VALUE == unscaled)
        {
            quoted(BigDecimal.valueOf(count).multiply(BigDecimal.valueOf(step, decimals)).toPlainString());
            return;
        }
        bytes[length++] = '"';
        if (unscaled < 0)
        {
            bytes[length++] = '-';
        }
        final int start = length;
        number(Math.abs(unscaled));
        if (decimals > 0)
        {
            insert(start, Math.max(0, decimals + 1 - (length - start)), '0');
            insert(length - decimals, 1, '.');
        }
        bytes[length++] = '"';
    }

    private void insert(final int at, final int count, final char letter)
    {
        System.arraycopy(bytes, at, bytes, at + count, length - at);
        Arrays.fill(bytes, at, at + count, (byte)letter);
        length += count;
    }

    /** Writes UTF-8 that is padded with zeros. A rejected command may have any bytes there. */
    void text(final DirectBuffer buffer, final int offset, final int paddedLength)
    {
        int textLength = paddedLength;
        while (textLength > 0 && 0 == buffer.getByte(offset + textLength - 1))
        {
            textLength--;
        }
        for (int i = 0; i < textLength; i++)
        {
            final byte letter = buffer.getByte(offset + i);
            if (letter < ' ' || '"' == letter || '\\' == letter)
            {
                quoted(buffer.getStringWithoutLengthUtf8(offset, textLength));
                return;
            }
            bytes[length + 1 + i] = letter;
        }
        bytes[length] = '"';
        length += 1 + textLength;
        bytes[length++] = '"';
    }

    /** Closes the object, and begins anew. */
    byte[] end()
    {
        bytes[length++] = '}';
        final byte[] object = Arrays.copyOf(bytes, length);
        length = 0;
        return object;
    }
}
