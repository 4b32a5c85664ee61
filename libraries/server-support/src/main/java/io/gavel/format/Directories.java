package io.gavel.format;

import com.sun.security.auth.module.UnixSystem;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Handles directories that may be a disk of their own: a mount point, or a link to another directory. */
public final class Directories
{
    private static final String LOST_AND_FOUND = "lost+found";
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final int MOUNT_POINT_COLUMN = 4;

    private Directories()
    {
    }

    /** Makes a directory and its parents, unless it is there. Refuses what {@link #checkLinks} refuses. */
    public static Path create(final Path dir) throws IOException
    {
        checkLinks(dir);
        return Files.createDirectories(dir);
    }

    /** As {@link #create}, for its owner alone. One that is there already is closed to others too. */
    public static Path createPrivate(final Path dir) throws IOException
    {
        final Set<PosixFilePermission> ownersAlone = PosixFilePermissions.fromString("rwx------");
        if (!ownersAlone.containsAll(Files.getPosixFilePermissions(create(dir))))
        {
            Files.setPosixFilePermissions(dir, ownersAlone);
        }
        return dir;
    }

    /**
     * As {@link #createPrivate}, for a directory that an operator names. If another user owns it, as root owns a
     * container's volume, only he can close it, and the log says so.
     */
    public static Path createForData(final Path dir) throws IOException
    {
        final long owner = Integer.toUnsignedLong((int)Files.getAttribute(create(dir), "unix:uid"));
        if (owner == new UnixSystem().getUid())
        {
            return createPrivate(dir);
        }
        if (Files.getPosixFilePermissions(dir).contains(PosixFilePermission.OTHERS_EXECUTE))
        {
            System.getLogger(Directories.class.getName()).log(System.Logger.Level.WARNING,
                "every user can enter " + dir + ": have " + Files.getOwner(dir) + ", who owns it, run chmod o= on it");
        }
        return dir;
    }

    /** Refuses a path through a link that leads nowhere, because its disk may not be mounted. */
    public static void checkLinks(final Path path) throws IOException
    {
        for (Path part = path; null != part && !Files.exists(part); part = part.getParent())
        {
            if (Files.isSymbolicLink(part))
            {
                throw new FileSystemException(part + " is a link to " + Files.readSymbolicLink(part) +
                    ", which is not there: mount its disk, or make that directory");
            }
        }
    }

    /** The absolute path without links. It need not exist. */
    public static Path real(final Path path) throws IOException
    {
        return Files.exists(path) ? path.toRealPath() :
            real(path.toAbsolutePath().getParent()).resolve(path.getFileName()).normalize();
    }

    /** Whether it is a mount point, or a link to a directory. Renaming it would fail, or leave its disk behind. */
    public static boolean isOwnDisk(final Path path) throws IOException
    {
        return Files.isDirectory(path) && (Files.isSymbolicLink(path) || isMountPoint(path.toRealPath()));
    }

    private static boolean isMountPoint(final Path dir) throws IOException
    {
        if (!Files.getAttribute(dir, "unix:dev").equals(Files.getAttribute(dir.resolve(".."), "unix:dev")))
        {
            return true;
        }
        // A bind mount may have its parent's device, so only Linux's table shows it.
        final String escaped = dir.toString()
            .replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011").replace("\n", "\\012");
        return Files.isReadable(MOUNTS) && Stream.of(new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
            .split("\n")).anyMatch((mount) -> mount.split(" ")[MOUNT_POINT_COLUMN].equals(escaped));
    }

    /** Whether it is the folder that a file system keeps for its own repairs. Only root may read that. */
    public static boolean isLostAndFound(final Path path)
    {
        return path.endsWith(LOST_AND_FOUND);
    }

    /** What a directory holds, by name, without {@code lost+found}. */
    public static List<Path> entries(final Path dir) throws IOException
    {
        try (Stream<Path> all = Files.list(dir))
        {
            return all.filter((entry) -> !isLostAndFound(entry)).sorted().toList();
        }
    }

    /**
     * Renames a file or a directory. To another disk it copies, and deletes each file once that disk has it. The same
     * call finishes a move that was interrupted.
     */
    public static void move(final Path from, final Path to) throws IOException
    {
        try
        {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }
        catch (final AtomicMoveNotSupportedException isOtherDisk)
        {
            if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS))
            {
                SyncedFiles.sync(create(to).getParent());
                for (final Path entry : entries(from))
                {
                    move(entry, to.resolve(entry.getFileName()));
                }
            }
            else
            {
                SyncedFiles.sync(Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING));
                SyncedFiles.sync(to.getParent());
            }
            Files.delete(from);
        }
    }

    /** Deletes a file, or a directory with all that it holds, if it is there. Follows no link. */
    public static void delete(final Path path) throws IOException
    {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
        {
            for (final Path entry : entries(path))
            {
                delete(entry);
            }
        }
        Files.deleteIfExists(path);
    }
}
