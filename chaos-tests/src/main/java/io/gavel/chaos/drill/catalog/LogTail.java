package io.gavel.chaos.drill.catalog;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the log of a process while it grows. */
final class LogTail
{
    private final Path file;
    private long position;

    LogTail(final Path file)
    {
        this.file = file;
    }

    /** The whole lines that have come since the last call. */
    List<String> newLines() throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            in.skipNBytes(position);
            // One character for each byte.
            final String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            final String whole = text.substring(0, text.lastIndexOf('\n') + 1);
            position += whole.length();
            return whole.lines().toList();
        }
    }
}
