package io.gavel.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * Reads every text that a person wrote. It must be UTF-8, with or without a byte order mark. Each line end becomes
 * one line feed. Anything else fails with a {@link TextException}.
 */
public final class TextFile
{
    /** Characters of a file that is read whole. */
    public static final int LENGTH_MAX = 64 << 20;

    /** Characters of a line. */
    public static final int LINE_LENGTH_MAX = 16 << 20;

    private TextFile()
    {
    }

    /**
     * Begins to read a stream of any length.
     *
     * @param in   closed with the reader.
     * @param name of the stream in messages.
     */
    public static BufferedReader open(final InputStream in, final String name)
    {
        return new BufferedReader(new Utf8Text(in, name));
    }

    /** Begins to read a file of any length. */
    public static BufferedReader open(final Path file) throws IOException
    {
        if (Files.isDirectory(file))
        {
            throw new FileSystemException(file.toString(), null, "it is a directory");
        }
        return open(Files.newInputStream(file), file.toString());
    }

    /** The whole text of a file, of at most {@link #LENGTH_MAX} characters. */
    public static String read(final Path file) throws IOException
    {
        try (Reader reader = open(file))
        {
            final StringBuilder text = new StringBuilder();
            final char[] part = new char[8192];
            for (int count = reader.read(part); count >= 0; count = reader.read(part))
            {
                if (text.append(part, 0, count).length() > LENGTH_MAX)
                {
                    throw new TextException(file.toString(), 0, "longer than " + LENGTH_MAX + " characters");
                }
            }
            return text.toString();
        }
    }

    /** The lines of a file, blank ones too, so that an index tells a line's number. */
    public static List<String> lines(final Path file) throws IOException
    {
        return read(file).lines().toList();
    }

    /** The password in a file: its first line that is not empty, with any spaces. Empty where there is none. */
    public static String password(final Path file) throws IOException
    {
        return read(file).lines().filter(line -> !line.isEmpty()).findFirst().orElse("");
    }

    /** The keys and values of a file in the format of {@link Properties}. */
    public static Properties properties(final Path file) throws IOException
    {
        final Properties properties = new Properties();
        final List<String> lines = lines(file);
        final StringBuilder entry = new StringBuilder();
        for (int i = 0; i < lines.size(); i++)
        {
            final String line = lines.get(i);
            entry.append(line).append('\n');
            if (!line.endsWith("\\") || i == lines.size() - 1)
            {
                try
                {
                    properties.load(new StringReader(entry.toString()));
                }
                catch (final IllegalArgumentException e)
                {
                    throw new TextException(file.toString(), i + 1,
                        "expected four hexadecimal digits after \\u: write a backslash as \\\\, or a path with /");
                }
                entry.setLength(0);
            }
        }
        return properties;
    }

    /** A text without the spaces around it, those that do not break and those of no width too. */
    public static String strip(final String text)
    {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from)))
        {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1)))
        {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isSpace(final char c)
    {
        return c < 0x80 ? ' ' == c || c >= '\t' && c <= '\r' :
            Character.isSpaceChar(c) || '\u200B' == c || '\uFEFF' == c;
    }
}
