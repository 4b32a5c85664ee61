package io.gavel.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Decodes a stream whose encoding nobody has named. The first bytes show UTF-16. Otherwise the first character beyond
 * ASCII decides between UTF-8 and Windows-1252. It waits for no byte that it does not need, so a pipe can be read line
 * by line.
 */
final class TextDecoder extends Reader
{
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final String SAVE = ": save the file as UTF-8";
    private static final int BUFFER_LENGTH = 32 * 1024;

    private final InputStream in;
    private final String name;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_LENGTH).flip();
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_LENGTH).flip();
    private CharsetDecoder decoder;
    private long line = 1;
    private int column;
    private char previous;

    TextDecoder(final InputStream in, final String name)
    {
        this.in = in;
        this.name = name;
    }

    @Override
    public int read(final char[] to, final int offset, final int length) throws IOException
    {
        int count = 0;
        while (0 == count && length > 0)
        {
            if (!chars.hasRemaining() && !decode())
            {
                return -1;
            }
            final char[] from = chars.array();
            final int end = Math.min(chars.limit(), chars.position() + length);
            for (int i = chars.position(); i < end; i++)
            {
                final char c = from[i];
                if (c >= ' ' && c < 0x80 || isKept(c))
                {
                    to[offset + count++] = '\r' == c ? '\n' : c;
                    if (++column > TextFile.LINE_LENGTH_MAX)
                    {
                        throw new TextException(name, line, "longer than " + TextFile.LINE_LENGTH_MAX + " characters");
                    }
                }
                previous = c;
            }
            chars.position(end);
        }
        return count;
    }

    @Override
    public void close() throws IOException
    {
        in.close();
    }

    private boolean isKept(final char c) throws TextException
    {
        if ('\n' == c && '\r' == previous)
        {
            return false;
        }
        if ('\n' == c || '\r' == c)
        {
            line++;
            column = -1;
        }
        else if (0 == c)
        {
            throw new TextException(name, line, "expected text, actual=a zero byte" + SAVE);
        }
        // The letters of western languages, written in UTF-8 and read as Windows-1252.
        else if (('\u00C2' == previous || '\u00C3' == previous) && c >= 0x80 && (c < 0xC0 || c > 0xFF) &&
            WINDOWS_1252 == decoder.charset())
        {
            throw new TextException(name, line, "this line is UTF-8, and an earlier part is not" + SAVE);
        }
        // Files that were joined have a byte order mark at the start of a later line.
        return '\uFEFF' != c || column > 0;
    }

    /** Fills {@link #chars}. Returns false at the end. */
    private boolean decode() throws IOException
    {
        if (null == decoder)
        {
            decoder = firstCharset().newDecoder();
        }
        while (true)
        {
            final CoderResult result = decoder.decode(bytes, chars.clear(), false);
            if (chars.flip().hasRemaining())
            {
                return true;
            }
            if (result.isError() && US_ASCII == decoder.charset())
            {
                decoder = (isUtf8() ? UTF_8 : WINDOWS_1252).newDecoder();
            }
            else if (result.isError() || !fill())
            {
                if (bytes.hasRemaining())
                {
                    throw new TextException(name, line, "expected text in " + decoder.charset() +
                        ", actual=the byte 0x%02X".formatted(at(0)) + SAVE);
                }
                return false;
            }
        }
    }

    private Charset firstCharset() throws IOException
    {
        final int first = at(0);
        final int second = '\n' == first && bytes.remaining() < 2 ? -1 : at(1);
        if ('P' == first && 'K' == second && 3 == at(2) || 0xD0 == first && 0xCF == second && 0x11 == at(2))
        {
            throw new TextException(name, 0, "expected text, actual=a workbook or an archive: save it as CSV or text");
        }
        if (0xFF == first && 0xFE == second || first > 0 && 0 == second)
        {
            return UTF_16LE;
        }
        return 0xFE == first && 0xFF == second || 0 == first && second > 0 ? UTF_16BE : US_ASCII;
    }

    private boolean isUtf8() throws IOException
    {
        final int lead = at(0);
        final int length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
        for (int i = 1; i < length; i++)
        {
            if (0x80 != (at(i) & 0xC0))
            {
                return false;
            }
        }
        return lead >= 0xC2 && lead <= 0xF4;
    }

    /** A byte that has not been decoded yet, or -1 behind the end. */
    private int at(final int index) throws IOException
    {
        while (bytes.remaining() <= index)
        {
            if (!fill())
            {
                return -1;
            }
        }
        return bytes.get(bytes.position() + index) & 0xFF;
    }

    private boolean fill() throws IOException
    {
        bytes.compact();
        final int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        bytes.position(bytes.position() + Math.max(0, count)).flip();
        return count >= 0;
    }
}
