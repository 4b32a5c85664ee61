package io.gavel.cluster.storage;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Replaces the files of a data directory by those of one of its {@link WorkFolders}. That takes several renames, so a
 * note says how far they are: {@code gavel.moving-out} while the old files leave, and {@code gavel.moving-in} while the
 * new ones come. Nothing reads a directory that has a note, and the next node or tool that takes it finishes the swap.
 */
public final class FileSwap
{
    /** The work folder for old files that are deleted. */
    static final String DISCARDED = "restoring-replaces";

    private static final String NOTE = "gavel.moving";
    private static final String MOVING_OUT = NOTE + "-out";
    private static final String MOVING_IN = NOTE + "-in";

    private FileSwap()
    {
    }

    /** For the holder of the directory's lock. */
    static void run(final Path dir, final String newName, final String oldName) throws IOException
    {
        final Path fresh = WorkFolders.in(dir, newName);
        for (final Path entry : Directories.entries(fresh))
        {
            SyncedFiles.syncTree(entry);
        }
        SyncedFiles.sync(fresh);
        SyncedFiles.move(Files.write(dir.resolve(NOTE), List.of(newName, oldName)), dir.resolve(MOVING_OUT));
        finish(dir);
    }

    /**
     * Finishes a swap that a kill or a power cut has interrupted, if there is one.
     *
     * @throws StorageException where it can't, or another process has the directory.
     */
    public static void finishInterrupted(final Path dir)
    {
        if (isUnfinished(dir))
        {
            final NodeLock lock = NodeLock.exclusive(dir);
            try (lock)
            {
                finish(dir);
            }
            catch (final IOException | IllegalArgumentException e)
            {
                throw new StorageException("the new files of " + dir + " cannot be put into place: " + e, e);
            }
        }
    }

    /** Refuses a directory that has only a part of its files. */
    static void requireFinished(final Path dir)
    {
        if (isUnfinished(dir))
        {
            throw new StorageException("the new files of " + dir + " are not all in place: run the command that " +
                "made them again, or start the node by ./gavel node");
        }
    }

    static boolean isNote(final Path entry)
    {
        return entry.endsWith(NOTE) || entry.endsWith(MOVING_OUT) || entry.endsWith(MOVING_IN);
    }

    private static boolean isUnfinished(final Path dir)
    {
        return Files.exists(dir.resolve(MOVING_OUT)) || Files.exists(dir.resolve(MOVING_IN));
    }

    private static void finish(final Path dir) throws IOException
    {
        final Path movingOut = dir.resolve(MOVING_OUT);
        final Path movingIn = dir.resolve(MOVING_IN);
        if (Files.exists(movingOut))
        {
            // Any other folder on the disk, such as that of cold events, is not the node's.
            final List<Path> own = NodeFiles.ofLocked(dir).folders();
            moveAll(WorkFolders.contentsOf(dir).stream().filter((old) -> own.contains(old) || !Files.isDirectory(old))
                .toList(), WorkFolders.make(dir, Note.read(movingOut).oldName));
            SyncedFiles.sync(dir);
            SyncedFiles.move(movingOut, movingIn);
        }
        if (Files.exists(movingIn))
        {
            final String newName = Note.read(movingIn).newName;
            moveAll(WorkFolders.contentsOf(WorkFolders.in(dir, newName)), dir);
            Files.delete(movingIn);
            SyncedFiles.sync(dir);
            WorkFolders.delete(dir, newName);
            WorkFolders.delete(dir, DISCARDED);
        }
    }

    private static void moveAll(final List<Path> entries, final Path to) throws IOException
    {
        for (final Path entry : entries)
        {
            WorkFolders.move(entry, to.resolve(entry.getFileName()));
        }
        SyncedFiles.sync(to);
    }

    /** Names the two work folders. */
    private record Note(String newName, String oldName)
    {
        static Note read(final Path file) throws IOException
        {
            final List<String> names = Files.readAllLines(file);
            if (2 != names.size() || !Files.isDirectory(WorkFolders.in(file.getParent(), names.get(0))))
            {
                throw new StorageException(file + " names no folder with new files: delete it and what is left of " +
                    "the node's files, and then restore or rebuild the node");
            }
            return new Note(names.get(0), names.get(1));
        }
    }
}
