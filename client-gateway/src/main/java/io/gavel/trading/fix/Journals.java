package io.gavel.trading.fix;

import io.gavel.format.SyncedFiles;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Lets a gateway's sessions share a {@link JournalFile}. Each has a hard link to it beside its store. So whoever locks
 * a store finds its journal, and the file goes when the last store has no more use for it. For any thread.
 */
final class Journals
{
    private final Map<JournalFile, Set<Path>> links = new HashMap<>();
    private JournalFile newest;
    private Object newestInode;
    private boolean hasWarned;

    /** Puts a journal in the place of what is at a path, for the owner of the store beside it. */
    JournalFile join(final Path link) throws IOException
    {
        Files.deleteIfExists(link);
        final JournalFile file = link(link);
        try
        {
            SyncedFiles.sync(link.getParent());
            return file;
        }
        catch (final IOException e)
        {
            leave(file, link);
            throw e;
        }
    }

    private synchronized JournalFile link(final Path link) throws IOException
    {
        if (!links.containsKey(newest) || newest.isFull() || !tryLink(link))
        {
            Files.deleteIfExists(link);
            newest = new JournalFile(link);
            newestInode = inode(link);
            links.put(newest, new HashSet<>());
        }
        links.get(newest).add(link);
        return newest;
    }

    private boolean tryLink(final Path link)
    {
        try
        {
            Files.createLink(link, links.get(newest).iterator().next());
            // Somebody may have replaced the other store's directory.
            return newestInode != null && newestInode.equals(inode(link));
        }
        catch (final IOException | UnsupportedOperationException e)
        {
            SessionLog.LOGGER.log(hasWarned ? Level.DEBUG : Level.WARNING, "a FIX session syncs alone: " + e);
            hasWarned = true;
            return false;
        }
    }

    private static Object inode(final Path path) throws IOException
    {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** The store appends no more. Its link stays until it deletes it. */
    synchronized void leave(final JournalFile file, final Path link) throws IOException
    {
        links.get(file).remove(link);
        if (links.remove(file, Set.of()))
        {
            file.close();
        }
    }
}
