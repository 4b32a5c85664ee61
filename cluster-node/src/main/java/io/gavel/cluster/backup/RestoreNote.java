package io.gavel.cluster.backup;

import io.gavel.cluster.config.DataDirectory;
import io.gavel.engine.id.Lineage;
import io.gavel.format.VersionFile;

import java.io.IOException;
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

    /** Raises the noted number. A copy on a full or read-only disk must still be restorable, so that only warns. */
    public static void raise(final Path copy, final int number)
    {
        try
        {
            file(copy).raiseTo(number);
        }
        catch (final IOException e)
        {
            System.getLogger(RestoreNote.class.getName())
                .log(System.Logger.Level.WARNING, "can't note the restore in " + copy + ": " + e);
        }
    }

    // A backup has one note, also for the copies that it has set aside.
    private static VersionFile file(final Path copy)
    {
        final Path parent = copy.toAbsolutePath().normalize().resolveSibling("");
        final Path dir = parent.endsWith(SetAsideCopies.FOLDER) ? parent.getParent() : copy;
        return new VersionFile("number of the last restore", dir.resolve("last-restore"), Lineage.RESTORES_MAX);
    }
}
