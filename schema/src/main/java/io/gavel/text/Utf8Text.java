package io.gavel.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;

import static java.nio.charset.StandardCharsets.UTF_8;

/** UTF-8 without byte order marks, with one line feed for each line end, and with lines of a bounded length. */
final class Utf8Text extends Reader
{
    private final Reader in;
    private final String name;
    private long line = 1;
    private int column;
    private char previous;

    Utf8Text(final InputStream in, final String name)
    {
        this.in = new InputStreamReader(in, UTF_8.newDecoder());
        this.name = name;
    }

    @Override
    public int read(final char[] to, final int offset, final int length) throws IOException
    {
        int kept = 0;
        while (0 == kept && length > 0)
        {
            final int count = decode(to, offset, length);
            if (count < 0)
            {
                return count;
            }
            for (int i = offset; i < offset + count; i++)
            {
                final char c = to[i];
                if (isKept(c))
                {
                    to[offset + kept++] = '\r' == c ? '\n' : c;
                }
                previous = c;
            }
        }
        return kept;
    }

    private int decode(final char[] to, final int offset, final int length) throws IOException
    {
        try
        {
            return in.read(to, offset, length);
        }
        catch (final CharacterCodingException e)
        {
            throw notUtf8();
        }
    }

    private boolean isKept(final char c) throws TextException
    {
        // Files that were joined have a byte order mark at the start of a later line.
        if ('\n' == c && '\r' == previous || '\uFEFF' == c && 0 == column)
        {
            return false;
        }
        if (0 == c)
        {
            throw notUtf8();
        }
        if ('\n' == c || '\r' == c)
        {
            line++;
            column = 0;
        }
        else if (++column > TextFile.LINE_LENGTH_MAX)
        {
            throw new TextException(name, line, "longer than " + TextFile.LINE_LENGTH_MAX + " characters");
        }
        return true;
    }

    private TextException notUtf8()
    {
        return new TextException(name, 0, "it is no text in UTF-8: save it as UTF-8");
    }

    @Override
    public void close() throws IOException
    {
        in.close();
    }
}
