package io.gavel.cluster.backup;

import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.ReplacedDirectory;
import io.gavel.format.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.agrona.CloseHelper;

/** A node's data directory that is made anew, on its own disk. What was there is kept. */
public final class RebuiltDirectory implements AutoCloseable
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String COPY = "copying";
    private static final String REBUILT = "rebuilt";

    private final ReplacedDirectory place;
    private final NodeLock lock;

    private RebuiltDirectory(final ReplacedDirectory place)
    {
        this.place = place;
        lock = Files.isDirectory(place.path()) ? NodeLock.exclusive(place.path()) : null;
    }

    /**
     * Takes the directory, so that no node starts on it meanwhile.
     *
     * @param dataDir of the node; may not exist.
     * @return the directory, to be closed.
     * @throws BackupException where the node runs.
     */
    public static RebuiltDirectory open(final Path dataDir) throws IOException
    {
        RebuiltDirectory directory = null;
        try
        {
            directory = new RebuiltDirectory(new ReplacedDirectory(dataDir));
            directory.prepare();
            return directory;
        }
        catch (final NodeInUseException e)
        {
            throw new BackupException(
                dataDir + " is in use by a node that runs: stop it first, if it is to be rebuilt", e);
        }
        catch (final IOException | RuntimeException e)
        {
            CloseHelper.close(directory);
            throw e;
        }
    }

    private void prepare() throws IOException
    {
        Directories.create(place.path().getParent());
        place.deleteFolder(REBUILT);
        if (place.staysInPlace())
        {
            place.makeFolder(REBUILT);
            place.makeFolder(COPY);
        }
    }

    /** Where what the peers have is copied to. A later run goes on with it, also with one of release 0.3.0. */
    public Path copy()
    {
        return Files.isWritable(place.beside(COPY)) ? place.beside(COPY) : place.folder(COPY);
    }

    /** Where the directory is made. */
    public Path rebuilt()
    {
        return place.folder(REBUILT);
    }

    /** Puts what was made into place: where what was there is kept; nothing where it was blank. */
    public Optional<Path> publish() throws IOException
    {
        // A copy may be older than what the node had acknowledged, and so may a peer that was behind.
        return publish(true);
    }

    Optional<Path> publish(final boolean isInDoubt) throws IOException
    {
        if (isInDoubt)
        {
            BootMark.doubt(rebuilt());
        }
        Path kept = null;
        if (place.isBlank())
        {
            place.replaceBy(REBUILT);
        }
        else
        {
            final String name = "broken-" + TIME.format(Instant.now());
            place.replaceBy(REBUILT, name);
            kept = place.folder(name);
        }
        place.deleteFolder(COPY);
        close();
        return Optional.ofNullable(kept);
    }

    @Override
    public void close()
    {
        CloseHelper.close(lock);
    }
}
