package io.gavel.ops.cli;

import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * The line of a file that holds a secret. A venue may know the secret with a byte order mark or with spaces around it,
 * because earlier releases registered a line's bytes as they were.
 *
 * @param asWritten the first line's bytes as UTF-8. Where they are none or not UTF-8, it equals the text.
 * @param text      as an editor shows it.
 */
record SecretLine(String asWritten, String text)
{
    private static final int LENGTH_MAX = 1 << 20;

    /** Reads the first line that is not empty. Both parts are empty where there is none. */
    static SecretLine read(final InputStream in, final String name) throws IOException
    {
        final ByteArrayOutputStream seen = new ByteArrayOutputStream();
        final BufferedReader reader = TextFile.open(new FilterInputStream(in)
        {
            @Override
            public int read(final byte[] to, final int offset, final int length) throws IOException
            {
                if (seen.size() > LENGTH_MAX)
                {
                    throw new IOException("expected a line within the first " + LENGTH_MAX + " bytes");
                }
                final int count = super.read(to, offset, length);
                seen.write(to, offset, Math.max(0, count));
                return count;
            }
        }, name);
        String text;
        try
        {
            do
            {
                text = reader.readLine();
            }
            while ("".equals(text));
        }
        catch (final TextException e)
        {
            text = firstLineOfUtf8(seen.toByteArray());
            if (text.isEmpty())
            {
                throw e;
            }
        }
        final String asWritten = firstLineOfUtf8(seen.toByteArray());
        return null == text ? new SecretLine("", "") : new SecretLine(asWritten.isEmpty() ? text : asWritten, text);
    }

    /** A secret that came as text: from the environment, or from a venue's file. */
    static SecretLine of(final String secret)
    {
        return new SecretLine(secret, secret.replaceFirst("^\uFEFF", ""));
    }

    /** What the venue may know, the oldest reading first. An ordinary line has one. */
    List<String> readings()
    {
        return Stream.concat(Stream.of(asWritten),
            Stream.of(text, TextFile.strip(text)).filter(reading -> !reading.isEmpty())).distinct().toList();
    }

    @Override
    public String toString()
    {
        return "a secret";
    }

    private static String firstLineOfUtf8(final byte[] bytes)
    {
        int end = 0;
        while (end < bytes.length && '\n' != bytes[end] && '\r' != bytes[end])
        {
            end++;
        }
        try
        {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, 0, end)).toString();
        }
        catch (final CharacterCodingException e)
        {
            return "";
        }
    }
}
