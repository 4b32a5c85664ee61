package io.gavel.cluster.storage;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The folders {@code gavel.NAME} in which tools keep new and old files inside a data directory. Each has the form of a
 * data directory. Where {@code archive} or {@code cluster} is a disk of its own, that part is a link onto that disk.
 */
public final class WorkFolders
{
    private static final String PREFIX = "gavel.";
    private static final Pattern NAME =
        Pattern.compile("gavel\\.(restoring|copying|rebuilt|upgrading|broken|set-aside)([.-].*)?");

    private WorkFolders()
    {
    }

    /** The place of one in a directory. */
    public static Path in(final Path dir, final String name)
    {
        final Path folder = dir.resolve(PREFIX + name);
        if (!isOne(folder))
        {
            throw new IllegalArgumentException(folder + " is no work folder: expected " + NAME);
        }
        return folder;
    }

    static boolean isOne(final Path entry)
    {
        return NAME.matcher(entry.getFileName().toString()).matches();
    }

    static Path make(final Path dir, final String name) throws IOException
    {
        if (!Files.exists(in(dir, name)))
        {
            // Whoever has removed it by hand may have left its parts on other disks.
            delete(dir, name);
        }
        final Path folder = Directories.create(in(dir, name));
        for (final Path part : NodeFiles.ofLocked(dir).folders())
        {
            if (Directories.isOwnDisk(part))
            {
                link(folder.resolve(part.getFileName()), in(part, name));
            }
        }
        SyncedFiles.sync(dir);
        return folder;
    }

    /** Makes a folder on another disk and a relative link to it, unless the link's place leads somewhere already. */
    public static void link(final Path link, final Path folder) throws IOException
    {
        if (!Files.exists(link))
        {
            SyncedFiles.sync(Directories.create(folder).getParent());
            Files.deleteIfExists(link);
            SyncedFiles.sync(Files.createSymbolicLink(link, link.getParent().relativize(folder)).getParent());
        }
    }

    static void delete(final Path dir, final String name) throws IOException
    {
        Directories.delete(in(dir, name));
        for (final Path part : NodeFiles.ofLocked(dir).folders())
        {
            if (Files.isDirectory(part))
            {
                Directories.delete(in(part, name));
            }
        }
    }

    /** What a directory holds beside work folders, its lock and the note of a swap. */
    static List<Path> contentsOf(final Path dir) throws IOException
    {
        return Directories.entries(dir).stream()
            .filter((entry) -> !isOne(entry) && !entry.endsWith(NodeLock.FILE) && !FileSwap.isNote(entry)).toList();
    }

    /** Moves a file or a folder. Of a folder that is a disk of its own, it moves the contents. It can be repeated. */
    public static void move(final Path from, final Path to) throws IOException
    {
        if (!Directories.isOwnDisk(from))
        {
            Directories.move(from, to);
            return;
        }
        SyncedFiles.sync(Directories.create(to).getParent());
        for (final Path entry : contentsOf(from))
        {
            Directories.move(entry, to.resolve(entry.getFileName()));
        }
        SyncedFiles.sync(to);
        SyncedFiles.sync(from);
    }
}
