package io.gavel.chaos.fault;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

import static io.gavel.chaos.fault.FaultException.attempt;

/**
 * A small file system of its own (tmpfs), for the data of one node. It becomes full by taking no more than it has, as
 * where somebody's forgotten dump took the rest.
 */
public final class SmallDisk implements AutoCloseable
{
    private static final String FILLER = "filler";
    private static final byte[] PAGE = new byte[4096];
    private static final long SLACK = 2 << 20;

    private static Optional<String> unavailable;

    private final Path mountPoint;
    private final long bytes;
    private boolean isClosed;

    private SmallDisk(final Path mountPoint, final long bytes)
    {
        this.mountPoint = mountPoint;
        this.bytes = bytes;
    }

    /**
     * Why there can be none on this machine. Tried once, by mounting one.
     *
     * @return a sentence, or nothing.
     */
    public static synchronized Optional<String> unavailable()
    {
        if (unavailable == null)
        {
            unavailable = SystemCommand.unavailable("file systems of their own", "mount", "umount");
            if (unavailable.isEmpty())
            {
                try (SmallDisk disk = mount("trial", 16 << 20))
                {
                    disk.fill();
                    disk.free();
                }
                catch (final FaultException e)
                {
                    unavailable = Optional.of("a small file system can't be mounted here: " + e.getMessage());
                }
            }
        }
        return unavailable;
    }

    /**
     * Mounts an empty one, after removing those of processes that are dead.
     *
     * @param name  of it, unique in this process.
     * @param bytes how much it holds; it takes memory for what is written.
     */
    public static SmallDisk mount(final String name, final long bytes)
    {
        SystemCommand.abandoned(temporary(), "gavel-disk-(\\d+)-.+").forEach(SmallDisk::remove);
        final Path mountPoint = temporary().resolve("gavel-disk-" + ProcessHandle.current().pid() + "-" + name);
        attempt(mountPoint + " can't be made", () -> Files.createDirectories(mountPoint));
        try
        {
            SystemCommand.run("mount", "-t", "tmpfs", "-o", "size=" + bytes, "gavel", mountPoint.toString());
            return new SmallDisk(mountPoint, bytes);
        }
        catch (final FaultException e)
        {
            remove(mountPoint);
            throw e;
        }
    }

    private static Path temporary()
    {
        return Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    }

    /** Where it is mounted: absolute path. */
    public Path directory()
    {
        return mountPoint;
    }

    /** Leaves no space: the disk shrinks to a little more than is used, and a file takes that. */
    public void fill()
    {
        // Somebody may write meanwhile, and a size below what is used is refused.
        leave(SLACK);
        appendUntilFull(mountPoint.resolve(FILLER), SLACK);
    }

    /** Shrinks the disk until so many bytes are free. */
    public void leave(final long freeBytes)
    {
        resize(usedBytes() + freeBytes);
    }

    public long usedBytes()
    {
        return attempt(mountPoint + " can't be measured", () ->
        {
            final FileStore store = Files.getFileStore(mountPoint);
            return store.getTotalSpace() - store.getUsableSpace();
        });
    }

    /** Writes to a file until its disk is full, which it has to be after so many bytes. */
    static void appendUntilFull(final Path file, final long bytesMax)
    {
        try (OutputStream filler = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND))
        {
            for (long written = 0; written <= bytesMax; written += PAGE.length)
            {
                filler.write(PAGE);
            }
            throw new FaultException(file.getParent() + " can't be filled: it has taken " + bytesMax + " more bytes");
        }
        catch (final IOException e)
        {
            if (!String.valueOf(e.getMessage()).contains("No space left"))
            {
                throw new FaultException(file.getParent() + " can't be filled: " + e.getMessage(), e);
            }
        }
    }

    /** Gives the space back that {@link #fill()} took. */
    public void free()
    {
        resize(bytes);
        attempt(mountPoint + " can't be freed", () -> Files.deleteIfExists(mountPoint.resolve(FILLER)));
    }

    private void resize(final long size)
    {
        SystemCommand.run("mount", "-o", "remount,size=" + size, mountPoint.toString());
    }

    /** Unmounts it, and removes everything; who used it should have ended. */
    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            remove(mountPoint);
        }
    }

    static void remove(final Path mountPoint)
    {
        final String failure = mountPoint + " can't be removed";
        final List<String> mounts = attempt(failure, () -> Files.readAllLines(Path.of("/proc/self/mounts")));
        if (mounts.stream().anyMatch(line -> line.split(" ")[1].equals(mountPoint.toString())))
        {
            // A process that was just killed may still hold a file: the mount goes with it.
            SystemCommand.run("umount", "--lazy", mountPoint.toString());
        }
        attempt(failure, () -> Files.deleteIfExists(mountPoint));
    }
}
