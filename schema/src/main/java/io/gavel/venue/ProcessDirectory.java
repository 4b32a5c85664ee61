package io.gavel.venue;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A directory that is of use only while its process lives, readable by this user alone. The process has it locked, and
 * the operating system gives the lock back when the process dies, however it dies. Whoever makes the next one removes
 * those that nobody has locked any more.
 */
public final class ProcessDirectory implements AutoCloseable
{
    private static final String LOCK = "lock";
    private static final FileAttribute<?> PRIVATE =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    // Whoever closes a file gives back all locks that its process has on it, so that this process may not even look at
    // its own ones. It knows them by their names. Containers that share a directory have the same process numbers: the
    // time tells them apart.
    private static final String PROCESS = ProcessHandle.current().pid() + "-" +
        ProcessHandle.current().info().startInstant().map(Instant::toEpochMilli).orElse(0L) + "-";

    private final Path path;
    private final UserPrincipal owner;
    private FileChannel lock;

    private ProcessDirectory(final Path path, final FileChannel lock) throws IOException
    {
        this.path = path;
        this.lock = lock;
        owner = Files.getOwner(path);
    }

    /**
     * Removes what dead processes of this user left, and makes a new one.
     *
     * @param parent where it is made; exists.
     * @return locked, empty.
     * @throws IOException where it cannot be made.
     */
    public static ProcessDirectory create(final Path parent, final String prefix) throws IOException
    {
        // Others look for it by its last name only, and then it is locked.
        final Path made = Files.createTempDirectory(parent.toAbsolutePath(), ".gavel-", PRIVATE);
        final FileChannel lock = lock(made);
        final Path path = Files.move(made, made.resolveSibling(prefix + PROCESS + UUID.randomUUID()));
        removeAbandoned(path.getParent(), prefix, Files.getOwner(path));
        return new ProcessDirectory(path, lock);
    }

    private static FileChannel lock(final Path directory) throws IOException
    {
        final FileChannel lock =
            FileChannel.open(directory.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        return lock;
    }

    /** Makes it and its lock again if they were deleted. Fails if another user has taken the name meanwhile. */
    synchronized void restore() throws IOException
    {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) || !owner.equals(Files.getOwner(path)))
        {
            Files.createDirectory(path, PRIVATE);
        }
        if (!Files.exists(path.resolve(LOCK)))
        {
            lock.close();
            lock = lock(path);
        }
    }

    private static void removeAbandoned(final Path parent, final String prefix, final UserPrincipal user)
        throws IOException
    {
        try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, prefix + "*"))
        {
            for (final Path other : others)
            {
                if (!other.getFileName().toString().startsWith(prefix + PROCESS))
                {
                    removeWhereAbandoned(other, user);
                }
            }
        }
        catch (final DirectoryIteratorException e)
        {
            throw e.getCause();
        }
    }

    private static void removeWhereAbandoned(final Path path, final UserPrincipal user) throws IOException
    {
        if (!Files.exists(path.resolve(LOCK)) || !Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(user))
        {
            return;
        }
        try (FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.WRITE);
            FileLock free = channel.tryLock())
        {
            if (free != null)
            {
                delete(path);
            }
        }
        catch (final IOException | OverlappingFileLockException e)
        {
            // Another process, or another thread of this one, is removing it.
            return;
        }
    }

    // Follows no link. The lock goes last, so that what is left by a process that is killed here is found again.
    private static void delete(final Path path) throws IOException
    {
        final Path lock = path.resolve(LOCK);
        try (Stream<Path> files = Files.walk(path))
        {
            files.filter((file) -> !file.equals(lock) && !file.equals(path)).sorted(Comparator.reverseOrder())
                .map(Path::toFile).forEach(File::delete);
        }
        Files.deleteIfExists(lock);
        Files.delete(path);
    }

    /** Where it is. */
    public Path path()
    {
        return path;
    }

    /**
     * Leaves it to whoever wants to look into it: nobody removes it by itself.
     *
     * @throws IOException where it cannot be given back.
     */
    public synchronized void keep() throws IOException
    {
        Files.delete(path.resolve(LOCK));
        lock.close();
    }

    /**
     * Removes it with all that is in it.
     *
     * @throws IOException where something cannot be removed; the next one that is made tries again.
     */
    @Override
    public synchronized void close() throws IOException
    {
        try
        {
            if (Files.exists(path))
            {
                delete(path);
            }
        }
        finally
        {
            lock.close();
        }
    }
}
