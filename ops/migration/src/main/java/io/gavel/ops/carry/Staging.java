package io.gavel.ops.carry;

import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A locked directory beside the target, in which the target is made. A run removes what a killed run left there. */
final class Staging implements AutoCloseable
{
    private final Path target;
    private final Path dir;
    private final Path work;
    private final NodeLock lock;

    Staging(final Path target) throws IOException
    {
        this.target = target;
        Files.createDirectories(target.getParent());
        dir = Secrets.directory(of(target));
        work = dir.resolve("unfinished");
        try (Stream<Path> entries = Files.list(dir))
        {
            if (!entries.allMatch(Set.of(work, dir.resolve(NodeLock.FILE))::contains))
            {
                throw new CommandFailure(dir + " is needed for the work, and holds other files: move it away");
            }
            lock = NodeLock.exclusive(dir);
        }
        catch (final NodeInUseException e)
        {
            throw new CommandFailure("another upgrade is making " + target + ": let it end", e);
        }
        delete(work);
        Secrets.directory(result());
    }

    static Path of(final Path target)
    {
        return target.resolveSibling(target.getFileName() + ".upgrading");
    }

    /** The place of the node that all others are copies of. */
    Path seed()
    {
        return work.resolve("seed");
    }

    /** The directory that becomes the target. */
    Path result()
    {
        return work.resolve("result");
    }

    /** Forces the result to the disk, and renames it in one step. */
    void publish() throws IOException
    {
        SyncedFiles.move(result(), target);
    }

    private static void delete(final Path tree) throws IOException
    {
        if (Files.exists(tree))
        {
            for (final Path path : deepestFirst(tree))
            {
                Files.delete(path);
            }
        }
    }

    private static List<Path> deepestFirst(final Path tree) throws IOException
    {
        try (Stream<Path> paths = Files.walk(tree))
        {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }

    @Override
    public void close() throws IOException
    {
        try (lock)
        {
            delete(dir);
        }
    }
}
