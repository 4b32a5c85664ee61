package io.gavel.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Reads certificates and keys for parsers that take nothing but clean ASCII. */
public final class PemFile
{
    private PemFile()
    {
    }

    /** The lines of a PEM file, without blank ones and indentation. Any other file, such as DER, stays as it is. */
    public static InputStream read(final Path file) throws IOException
    {
        final byte[] bytes;
        try (InputStream in = Files.newInputStream(file))
        {
            bytes = in.readNBytes(TextFile.LENGTH_MAX + 1);
        }
        if (bytes.length > TextFile.LENGTH_MAX)
        {
            throw new TextException(file.toString(), 0, "longer than " + TextFile.LENGTH_MAX + " bytes");
        }
        final StringWriter text = new StringWriter();
        try
        {
            TextFile.open(new ByteArrayInputStream(bytes), file.toString()).transferTo(text);
        }
        catch (final TextException e)
        {
            // The parser decides: it takes DER, and passes over any bytes outside the blocks.
            return new ByteArrayInputStream(bytes);
        }
        return new ByteArrayInputStream(!text.toString().contains("-----BEGIN") ? bytes :
            text.toString().lines().map(TextFile::strip).filter(line -> !line.isEmpty())
            .collect(Collectors.joining("\n", "", "\n")).getBytes(StandardCharsets.UTF_8));
    }
}
