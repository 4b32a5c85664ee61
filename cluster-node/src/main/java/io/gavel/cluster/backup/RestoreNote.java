package io.gavel.cluster.backup;

import io.gavel.cluster.config.DataDirectory;
import io.gavel.engine.Lineage;
import io.gavel.format.VersionFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The note in a copy's directory that has the number of the last restore from it. The copy's log does not know of that
 * restore, so without the note the next one would give out the same ids.
 */
public final class RestoreNote
{
    private RestoreNote()
    {
    }

    /** The highest number of a restore that a directory was the source or the target of; 0 for none. */
    public static int read(final Path copy) throws IOException
    {
        return Math.max(file(copy).check(), DataDirectory.restoreNumberFile(copy).check());
    }

    /** Raises the noted number. A copy that is read-only must still be restorable, so it is left as it is. */
    public static void raise(final Path copy, final int number) throws IOException
    {
        if (Files.isWritable(copy))
        {
            file(copy).raiseTo(number);
        }
    }

    private static VersionFile file(final Path copy)
    {
        return new VersionFile("number of the last restore", copy.resolve("last-restore"), Lineage.RESTORES_MAX);
    }
}
