package io.gavel.trading;

import io.gavel.format.Boot;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The SDK's journal in a gateway's directory. It is never synced, so a power cut may leave it in a state that the SDK
 * refuses. The gateway sends nothing from it again, and so can begin a new one in each boot of its machine.
 */
final class GatewayJournal
{
    private GatewayJournal()
    {
    }

    /** Gives the journal's path, after deleting the journals of an earlier boot. */
    static Path ofThisBoot(final Path directory) throws IOException
    {
        final Path mark = directory.resolve("journal.boot");
        final String markedBoot = Files.exists(mark) ? Files.readString(mark) : null;
        if (null != markedBoot && !Boot.ID.equals(markedBoot))
        {
            for (final Path file : Directories.entries(directory))
            {
                if (file.getFileName().toString().matches("journal(\\.shard\\d+)?"))
                {
                    Files.delete(file);
                }
            }
        }
        if (!Boot.ID.equals(markedBoot))
        {
            SyncedFiles.replace(mark, Boot.ID.getBytes(StandardCharsets.UTF_8));
        }

        return directory.resolve("journal");
    }
}
