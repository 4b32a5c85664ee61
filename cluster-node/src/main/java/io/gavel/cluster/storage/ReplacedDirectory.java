package io.gavel.cluster.storage;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * A data directory whose files a tool replaces. New and old files lie in <i>work folders</i> on the directory's disk.
 *
 * <p>An ordinary directory has them beside it, as {@code DIR.restoring}, and is replaced by renaming. A directory that
 * can't be renamed has them inside, as {@code DIR/gavel.restoring}, and a {@link FileSwap} replaces its files.
 */
public final class ReplacedDirectory
{
    private final Path dir;
    private final boolean staysInPlace;

    /**
     * Finishes a replacement that was interrupted, if there is one.
     *
     * @param dataDir need not exist.
     * @throws NodeInUseException where another process is replacing its files.
     */
    public ReplacedDirectory(final Path dataDir) throws IOException
    {
        dir = dataDir.toAbsolutePath().normalize();
        // Release 0.3.0 renamed a link away, and may have been killed before it put a directory in its place.
        if (!Files.exists(dir) && Files.isSymbolicLink(beside(FileSwap.DISCARDED)))
        {
            Files.move(beside(FileSwap.DISCARDED), dir);
        }
        for (final Path folder : NodeFiles.ofLocked(dir).folders())
        {
            Directories.checkLinks(folder);
        }
        FileSwap.finishInterrupted(dir);
        staysInPlace = Files.isDirectory(dir) && !canBeRenamed();
    }

    private boolean canBeRenamed() throws IOException
    {
        try (Stream<Path> entries = Files.list(dir))
        {
            for (final Path entry : entries.toList())
            {
                if (Directories.isLostAndFound(entry) || Directories.isOwnDisk(entry) || WorkFolders.isOne(entry))
                {
                    return false;
                }
            }
        }
        return !Directories.isOwnDisk(dir) && Files.isWritable(dir.getParent());
    }

    /** Absolute, with the links by which it was named. */
    public Path path()
    {
        return dir;
    }

    /** Whether its work folders are inside it. */
    public boolean staysInPlace()
    {
        return staysInPlace;
    }

    /** Whether it is missing, or has only what counts for nothing: a lock, work folders, and empty disks. */
    public boolean isBlank() throws IOException
    {
        if (!Files.isDirectory(dir))
        {
            return !Files.exists(dir);
        }
        for (final Path entry : WorkFolders.contentsOf(dir))
        {
            if (!Directories.isOwnDisk(entry) || !WorkFolders.contentsOf(entry).isEmpty())
            {
                return false;
            }
        }
        return true;
    }

    /** Keeps nodes and other tools off it. Null for an ordinary directory that no process has used. */
    public NodeLock lock()
    {
        return staysInPlace || Files.exists(dir.resolve(NodeLock.FILE)) ? NodeLock.exclusive(dir) : null;
    }

    /** The place of a work folder. The name must be one that {@link WorkFolders} knows. */
    public Path folder(final String name)
    {
        return staysInPlace ? WorkFolders.in(dir, name) : beside(name);
    }

    /** Where release 0.3.0 had a work folder, whatever the directory was. */
    public Path beside(final String name)
    {
        return dir.resolveSibling(dir.getFileName() + "." + name);
    }

    /** Makes a work folder for a node's files, unless it is there. */
    public Path makeFolder(final String name) throws IOException
    {
        return staysInPlace ? WorkFolders.make(dir, name) : Directories.create(beside(name));
    }

    /** Deletes a work folder if it is there, and also one that release 0.3.0 has left, where this user may. */
    public void deleteFolder(final String name) throws IOException
    {
        if (staysInPlace)
        {
            WorkFolders.delete(dir, name);
        }
        if (!staysInPlace || Files.isWritable(dir.getParent()))
        {
            Directories.delete(beside(name));
        }
    }

    /** Gives it the files of a work folder, and deletes its own. The caller holds its {@link #lock()}. */
    public void replaceBy(final String name) throws IOException
    {
        deleteFolder(FileSwap.DISCARDED);
        replaceBy(name, FileSwap.DISCARDED);
        deleteFolder(FileSwap.DISCARDED);
    }

    /** The same, but its own files become another work folder. */
    public void replaceBy(final String name, final String keptName) throws IOException
    {
        if (Files.exists(folder(keptName)))
        {
            throw new FileAlreadyExistsException(folder(keptName).toString());
        }
        if (staysInPlace)
        {
            FileSwap.run(dir, name, keptName);
            return;
        }
        if (Files.exists(dir) && !Directories.entries(dir).isEmpty())
        {
            // Away in one step: killed while it is deleted, it would be neither blank nor whole.
            Files.move(dir, beside(keptName), StandardCopyOption.ATOMIC_MOVE);
        }
        SyncedFiles.move(beside(name), dir);
    }
}
