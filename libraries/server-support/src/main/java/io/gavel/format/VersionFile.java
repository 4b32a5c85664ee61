package io.gavel.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Names the format version of the files beside it, as one number. It serves files in which a released build would not
 * accept a mark. Without it, they have version 1.
 *
 * @param store   what the files hold, for people.
 * @param version the newest that this build reads and writes.
 */
public record VersionFile(String store, Path file, int version)
{
    private static final int LENGTH_MAX = 64;

    /**
     * Only reads.
     *
     * @return the version that the file names; 0 where there is no file.
     * @throws UnknownFormatException where the file names anything but this build's version or an older one.
     */
    public int check() throws IOException
    {
        if (!Files.exists(file))
        {
            return 0;
        }
        try (InputStream in = Files.newInputStream(file))
        {
            final String found = new String(in.readNBytes(LENGTH_MAX), StandardCharsets.US_ASCII).strip();
            if (!found.matches("[1-9][0-9]{0,8}") || Integer.parseInt(found) > version)
            {
                throw new UnknownFormatException(store, file, found, version);
            }
            return Integer.parseInt(found);
        }
    }

    /** Checks the file, and makes it name this build's version. Call it before writing to the store. */
    public void mark() throws IOException
    {
        raiseTo(version);
    }

    /** Checks the file, and writes it in one step where it is missing or names a lower version. */
    public void raiseTo(final int least) throws IOException
    {
        if (check() < least)
        {
            SyncedFiles.replace(file, (least + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }
}
