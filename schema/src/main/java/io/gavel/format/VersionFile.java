package io.gavel.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * Names the format version of the files beside it, as one number. It serves files in which a released build would not
 * accept a mark. Without it, they have version 1.
 *
 * @param store   what the files hold, for people.
 * @param version that this build reads and writes.
 */
public record VersionFile(String store, Path file, int version)
{
    private static final int LENGTH_MAX = 64;

    /**
     * Only reads.
     *
     * @throws UnknownFormatException where the file names anything but this build's version.
     */
    public void check() throws IOException
    {
        if (!Files.exists(file))
        {
            return;
        }
        try (InputStream in = Files.newInputStream(file))
        {
            final String found = new String(in.readNBytes(LENGTH_MAX), StandardCharsets.US_ASCII).strip();
            if (!Integer.toString(version).equals(found))
            {
                throw new UnknownFormatException(store, file, found, version);
            }
        }
    }

    /** Checks the file, or writes it in one step where it is missing. Call it before writing to the store. */
    public void mark() throws IOException
    {
        check();
        if (!Files.exists(file))
        {
            final Path draft = file.resolveSibling(UUID.randomUUID() + ".tmp");
            Files.writeString(draft, version + "\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
