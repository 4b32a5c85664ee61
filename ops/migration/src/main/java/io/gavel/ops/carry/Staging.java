package io.gavel.ops.carry;

import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.ReplacedDirectory;
import io.gavel.format.Directories;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** Locked work folders on the target's disk, in which it is made. A run removes what a killed run left there. */
final class Staging implements AutoCloseable
{
    private static final String WORK = "upgrading";
    private static final String RESULT = "upgrading-result";

    private final ReplacedDirectory place;
    private final Path dir;
    private final Path work;
    private final NodeLock lock;
    private boolean isPublishing;

    Staging(final Path target) throws IOException
    {
        place = new ReplacedDirectory(target);
        Directories.create(target.getParent());
        dir = Secrets.directory(place.folder(WORK));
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
        Directories.delete(work);
        place.deleteFolder(RESULT);
        Secrets.directory(result());
        place.makeFolder(RESULT);
    }

    /** Whether a directory lies in a folder that the work on a target deletes. */
    static boolean covers(final ReplacedDirectory target, final Path other)
    {
        return Stream.of(target.folder(WORK), target.folder(RESULT), target.beside(RESULT)).anyMatch(other::startsWith);
    }

    /** The place of the node that all others are copies of. */
    Path seed()
    {
        return work.resolve("seed");
    }

    /** The directory that becomes the target. */
    Path result()
    {
        return place.folder(RESULT);
    }

    /** Forces the result to the disk, and puts it into place. */
    void publish() throws IOException
    {
        final NodeLock ofTarget = place.lock();
        try (ofTarget)
        {
            if (!place.isBlank())
            {
                throw new CommandFailure(place.path() + " is no longer blank: stop what writes to it, and empty it");
            }
            isPublishing = true;
            place.replaceBy(RESULT);
        }
    }

    @Override
    public void close() throws IOException
    {
        try (lock)
        {
            // If the replacement has failed halfway, whoever finishes it needs the rest.
            if (!isPublishing)
            {
                place.deleteFolder(RESULT);
            }
            Directories.delete(dir);
        }
    }
}
