package io.gavel.chaos.fault;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import io.gavel.format.Directories;
import org.agrona.IoUtil;

import static io.gavel.chaos.fault.FaultException.attempt;

/**
 * The disk of one node, which can lose power: an ext4 file system in a file. At a cut the kernel itself drops every
 * write that it has not put on the disk, and then recovers the file system from its journal, as after a boot.
 */
public final class PoweredDisk implements AutoCloseable
{
    private static final String SIZE = "4G";
    private static final String FILLER = "filler";
    private static final int PAGE = 4096;
    private static final long UNRESERVED_BYTES = 8 << 20;
    // Drills write little, so the first pages of a segment file hold all that it has.
    private static final int WRITTEN_BYTES_MAX = 512 << 10;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private static Optional<String> unavailable;

    private final Path image;
    private final Path mountPoint;

    private PoweredDisk(final Path folder)
    {
        image = folder.resolve("image");
        mountPoint = folder.resolve("disk");
    }

    /** Why there can be none on this machine: a sentence, or nothing. Tried once, by making one. */
    public static synchronized Optional<String> unavailable()
    {
        if (unavailable == null)
        {
            unavailable =
                SystemCommand.unavailable("disks that lose power", "mount", "umount", "mkfs.ext4", "fallocate")
                .or(PoweredDisk::failureOfTrial);
        }
        return unavailable;
    }

    private static Optional<String> failureOfTrial()
    {
        try (PoweredDisk disk = make("trial"))
        {
            disk.cutPower();
            return Optional.empty();
        }
        catch (final FaultException | IOException e)
        {
            return Optional.of("a disk can't lose power here: " + e.getMessage());
        }
    }

    /**
     * Mounts an empty one, after removing those of processes that are dead.
     *
     * @param name of it, unique in this process.
     */
    static PoweredDisk make(final String name) throws IOException
    {
        final Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
        SystemCommand.abandoned(temporary, "gavel-power-(\\d+)-.+").forEach(left -> new PoweredDisk(left).close());
        final PoweredDisk disk =
            new PoweredDisk(temporary.resolve("gavel-power-" + ProcessHandle.current().pid() + "-" + name));
        Files.createDirectories(disk.mountPoint);
        try
        {
            SystemCommand.run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_journal_init=1", disk.image.toString(), SIZE);
            disk.mount();
            return disk;
        }
        catch (final FaultException e)
        {
            disk.close();
            throw e;
        }
    }

    private void mount()
    {
        SystemCommand.run("mount", "-o", "loop,noinit_itable", image.toString(), mountPoint.toString());
    }

    /** The node's data directory. */
    public Path dataDir()
    {
        return mountPoint.resolve("data");
    }

    /** Leaves no space: a file takes all that is free. */
    public void fill() throws IOException
    {
        final Path filler = mountPoint.resolve(FILLER);
        // Most of it is only reserved, which writes nothing. The node may take some space meanwhile.
        final long reserved = Files.getFileStore(mountPoint).getUsableSpace() - UNRESERVED_BYTES;
        SystemCommand.run("fallocate", "--length", Long.toString(reserved), filler.toString());
        SmallDisk.appendUntilFull(filler, 4 * UNRESERVED_BYTES);
    }

    /** Gives the space back that {@link #fill()} took. */
    public void free()
    {
        attempt(mountPoint + " can't be freed", () -> Files.deleteIfExists(mountPoint.resolve(FILLER)));
    }

    /** Puts everything on the disk that was written so far. */
    public void writeAll()
    {
        SystemCommand.run("sync", "--file-system", mountPoint.toString());
    }

    /** Puts about half of the recordings' pages on the disk, as the kernel may at any time and in any order. */
    public void writeSomePages(final SplittableRandom random) throws IOException
    {
        final List<Path> segments = Directories.entries(dataDir().resolve("archive")).stream()
            .filter(file -> file.toString().endsWith(".rec")).toList();
        for (final Path segment : segments)
        {
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.READ, StandardOpenOption.WRITE))
            {
                final MappedByteBuffer pages =
                    file.map(FileChannel.MapMode.READ_WRITE, 0, Math.min(file.size(), WRITTEN_BYTES_MAX));
                for (int at = 0; at + PAGE <= pages.capacity(); at += PAGE)
                {
                    if (random.nextBoolean())
                    {
                        pages.force(at, PAGE);
                    }
                }
                IoUtil.unmap(pages);
            }
        }
    }

    /** Drops what is not on the disk, and boots. The node has to be dead. */
    public void cutPower() throws IOException
    {
        SystemCommand.run("mount", "-o", "remount,abort", mountPoint.toString());
        SystemCommand.run("umount", mountPoint.toString());
        // A process in a network namespace has a copy of each mount, which would keep the old file system alive.
        // Those copies go with the directory.
        Files.delete(mountPoint);
        Files.createDirectory(mountPoint);
        mount();
        renameBoot();
    }

    // This machine keeps its boot id, so the one that each process has noted becomes that of an earlier boot.
    private void renameBoot() throws IOException
    {
        final List<Path> marks;
        try (Stream<Path> files = Files.walk(mountPoint))
        {
            marks = files.filter(file -> file.getFileName().toString().matches("(.+\\.)?boot")).toList();
        }
        for (final Path mark : marks)
        {
            Files.writeString(mark,
                Files.readString(mark).replace(Files.readString(BOOT_ID).strip(), UUID.randomUUID().toString()),
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
        }
    }

    /** Unmounts it, and removes everything; who used it should have ended. */
    @Override
    public void close()
    {
        SmallDisk.remove(mountPoint);
        IoUtil.delete(image.getParent().toFile(), false);
    }
}
