package io.gavel.venue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Where a media driver has its buffers: in memory where there is room, else on disk. */
public final class DriverDirectory implements AutoCloseable
{
    private static final String PREFIX = "gavel-driver-";

    private final ProcessDirectory directory;
    private final String path;

    private DriverDirectory(final ProcessDirectory directory, final String path)
    {
        this.directory = directory;
        this.path = path;
    }

    /**
     * Where it may be.
     *
     * @param room bytes that must be free there.
     */
    record Place(Path parent, long room)
    {
    }

    /**
     * Makes a directory for this process, and removes what the drivers of dead processes left.
     *
     * @return in {@code /dev/shm}, or in that for temporary files where the memory has less than 1 GiB free.
     * @throws IllegalStateException where neither can be written to and has 32 MiB free.
     */
    public static DriverDirectory create()
    {
        final Path memory = Path.of("/dev/shm");
        // The buffers grow with use, and a process ends that writes to them where the memory is full. So there must be
        // room for the drivers of a whole venue; a client's takes about 30 MiB.
        return create(List.of(new Place(memory, 1L << 30),
            new Place(Path.of(System.getProperty("java.io.tmpdir")), 32L << 20), new Place(memory, 32L << 20)));
    }

    static DriverDirectory create(final List<Place> places)
    {
        final StringBuilder tried = new StringBuilder();
        for (final Place place : places)
        {
            try
            {
                final ProcessDirectory directory = ProcessDirectory.create(place.parent, PREFIX);
                final long room = place.parent.toFile().getUsableSpace();
                if (room >= place.room)
                {
                    return new DriverDirectory(directory, directory.path().resolve("aeron").toString());
                }
                directory.close();
                tried.append("; ").append(place.parent).append(" has ").append(room >> 20).append(" MiB free of ")
                    .append(place.room >> 20);
            }
            catch (final IOException e)
            {
                tried.append("; ").append(place.parent).append(" cannot be written to (").append(e).append(')');
            }
        }
        throw new IllegalStateException("there is no room for the buffers of a media driver" + tried +
            ": free some, or name another directory by -Djava.io.tmpdir");
    }

    /**
     * Takes the directory that somebody chose, if any.
     *
     * @param chosen is left to its owner; empty for a new one.
     * @throws IllegalStateException as in {@link #create()}.
     */
    public static DriverDirectory of(final String chosen)
    {
        return chosen.isEmpty() ? create() : new DriverDirectory(null, chosen);
    }

    /**
     * For the driver's context.
     *
     * @return absolute path of a directory that the driver makes.
     */
    public String path()
    {
        return path;
    }

    /** The size of its file system, also before the driver has made the directory. */
    public long totalBytes()
    {
        Path existing = Path.of(path).toAbsolutePath();
        while (!Files.exists(existing))
        {
            existing = existing.getParent();
        }
        return existing.toFile().getTotalSpace();
    }

    /** For after the driver's launch, which makes a chosen directory anew. Its buffers hold all that is sent. */
    public void closeToOthers()
    {
        try
        {
            if (directory == null)
            {
                Files.setPosixFilePermissions(Path.of(path), PosixFilePermissions.fromString("rwx------"));
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(path + " cannot be closed to other users", e);
        }
    }

    /** Makes the private folder around it again, if that was deleted. A chosen directory has none. */
    void restore() throws IOException
    {
        if (directory != null)
        {
            directory.restore();
        }
    }

    /** Removes the directory, unless somebody chose it. */
    @Override
    public void close()
    {
        try
        {
            if (directory != null)
            {
                directory.close();
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("the buffers in " + path + " cannot be removed", e);
        }
    }
}
