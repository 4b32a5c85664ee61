package io.gavel.ops.venue;

import io.gavel.ops.cli.Secrets;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** The folder that {@code init} writes and {@code up} runs: a whole venue, or one machine's part of it. */
public record VenueFolder(Path path)
{
    static final String PROCESSES = "processes.yaml";
    static final String MARKET = "market.yaml";
    static final String CERTIFICATES = "certificates.pem";

    /** This folder and those in it, as far as they are a machine's. */
    List<VenueFolder> machines() throws IOException
    {
        try (Stream<Path> inside = Files.list(path))
        {
            return Stream.concat(Stream.of(path), inside.sorted()).map(VenueFolder::new).filter(VenueFolder::exists)
                .toList();
        }
    }

    Path venueFile()
    {
        return path.resolve(VenueFile.NAME);
    }

    Path secrets()
    {
        return path.resolve("secrets");
    }

    Path data()
    {
        return path.resolve("data");
    }

    Path logs()
    {
        return path.resolve("logs");
    }

    /** Whether {@code init} has written it. */
    public boolean exists()
    {
        return Files.exists(path.resolve(PROCESSES));
    }

    /** Keeps a second {@code up} away until the channel is closed; null where one runs. */
    FileChannel lock() throws IOException
    {
        final FileChannel channel = FileChannel.open(
            Secrets.directory(data()).resolve("up.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isHeld = false;
        try
        {
            isHeld = channel.tryLock() != null;
            return isHeld ? channel : null;
        }
        catch (final OverlappingFileLockException heldByThisProcess)
        {
            return null;
        }
        finally
        {
            if (!isHeld)
            {
                channel.close();
            }
        }
    }

    boolean isUp() throws IOException
    {
        try (FileChannel lock = lock())
        {
            return lock == null;
        }
    }
}
