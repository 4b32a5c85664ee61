package io.gavel.format;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;

/** Writes that survive a power cut. */
public final class SyncedFiles
{
    private SyncedFiles()
    {
    }

    /** Replaces a small file in one step. After a power cut it has the old content or the new one. */
    public static void replace(final Path file, final byte[] content) throws IOException
    {
        replace(file, content, new FileAttribute<?>[0]);
    }

    /** The same for a file that only its owner may read. */
    public static void replaceSecret(final Path file, final byte[] content) throws IOException
    {
        replace(file, content, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static void replace(final Path file, final byte[] content, final FileAttribute<?>... attributes)
        throws IOException
    {
        final Path draft = file.resolveSibling(UUID.randomUUID() + ".tmp");
        try
        {
            Files.write(Files.createFile(draft, attributes), content,
                StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
        finally
        {
            Files.deleteIfExists(draft);
        }
        sync(file.toAbsolutePath().getParent());
    }

    /** Renames a file or a directory in one step, once the disk has all of it. Returns when the disk has the name. */
    public static void move(final Path from, final Path to) throws IOException
    {
        syncTree(from);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.toAbsolutePath().getParent());
    }

    /** Waits until the disk has a file, or a directory with everything below it. Only the root may be a link. */
    public static void syncTree(final Path root) throws IOException
    {
        for (final Path entry : Files.isDirectory(root) ? Directories.entries(root) : List.<Path>of())
        {
            if (!Files.isSymbolicLink(entry))
            {
                syncTree(entry);
            }
        }
        sync(root);
    }

    /** Waits until the disk has a file's content, or the names in a directory. */
    public static void sync(final Path fileOrDirectory) throws IOException
    {
        try (FileChannel channel = FileChannel.open(fileOrDirectory, StandardOpenOption.READ))
        {
            channel.force(true);
        }
    }
}
