package io.gavel.chaos.fault;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

import static io.gavel.chaos.fault.FaultException.attempt;

/**
 * A disk that writes slowly for one process: the kernel's own limit of write operations (control group blkio). It is
 * felt where the process waits for its disk, so a node has to run with {@code gavel.durability=sync}.
 */
public final class SlowDisk implements AutoCloseable
{
    private static final Path GROUPS = Path.of("/sys/fs/cgroup/blkio");
    private static final String PROCESSES = "cgroup.procs";
    private static final String LIMIT = "blkio.throttle.write_iops_device";
    private static final int MAJOR_SHIFT = 8;
    private static final int MINOR_MASK = 0xFF;
    private static final int MAJOR_MASK = 0xFFF;

    private final Path group = GROUPS.resolve("gavel-slow-" + ProcessHandle.current().pid());

    /** Makes the control group, without a process in it, after removing those of processes that are dead. */
    public SlowDisk()
    {
        SystemCommand.abandoned(GROUPS, "gavel-slow-(\\d+)").forEach(SlowDisk::remove);
        attempt("the control group " + group + " can't be made", () -> Files.createDirectories(group));
    }

    /** Why a disk can't be slowed down on this machine: a sentence, or nothing. */
    public static Optional<String> unavailable(final Path directory)
    {
        final Optional<String> refused = SystemCommand.unavailable("control groups");
        if (refused.isPresent())
        {
            return refused;
        }
        if (!Files.exists(GROUPS.resolve(PROCESSES)))
        {
            return Optional.of("a slow disk needs the control group blkio (version 1) at " + GROUPS);
        }
        try (SlowDisk disk = new SlowDisk())
        {
            disk.limit(directory, 1);
            return Optional.empty();
        }
        catch (final FaultException e)
        {
            return Optional.of("a disk can't be slowed down here: " + e.getMessage());
        }
    }

    /**
     * Slows the disk of a directory down for a process.
     *
     * @param writesPerSecond operations that the disk takes, 1 or more.
     */
    public void slowDown(final long pid, final Path directory, final int writesPerSecond)
    {
        limit(directory, writesPerSecond);
        move(pid, group);
    }

    private void limit(final Path directory, final int writesPerSecond)
    {
        attempt("writes to the disk of " + directory + " can't be limited", () ->
        {
            final long device = (Long)Files.getAttribute(directory, "unix:dev");
            final String number = (device >>> MAJOR_SHIFT & MAJOR_MASK) + ":" + (device & MINOR_MASK);
            return Files.writeString(group.resolve(LIMIT), number + " " + writesPerSecond);
        });
    }

    private static void move(final long pid, final Path group)
    {
        attempt("process " + pid + " can't be moved to the control group " + group,
            () -> Files.writeString(group.resolve(PROCESSES), Long.toString(pid)));
    }

    /** Lets every process write as fast as before, and removes the control group. */
    @Override
    public void close()
    {
        remove(group);
    }

    private static void remove(final Path group)
    {
        if (Files.exists(group))
        {
            final String failure = "the control group " + group + " can't be removed";
            for (final String pid : attempt(failure, () -> Files.readAllLines(group.resolve(PROCESSES))))
            {
                if (ProcessHandle.of(Long.parseLong(pid)).isPresent())
                {
                    move(Long.parseLong(pid), GROUPS);
                }
            }
            attempt(failure, () -> Files.deleteIfExists(group));
        }
    }
}
