package io.gavel.ops.remote;

import io.gavel.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The file {@code .gavel/venue.properties} of a project: it names the file of the venue that {@code demo} or
 * {@code up} runs now, so that commands find it by themselves.
 */
public final class VenuePointer
{
    private static final String VENUE = "gavel.venue";

    private VenuePointer()
    {
    }

    /**
     * Where the pointer of this project is.
     *
     * @return below the launcher's folder, or below the working directory where the launcher was not used.
     */
    public static Path ofProject()
    {
        return Path.of(System.getProperty("gavel.home", ".")).toAbsolutePath().normalize()
            .resolve(".gavel").resolve(VenueFile.NAME);
    }

    /** Points to a venue. */
    public static void write(final Path pointer, final Path venueFile) throws IOException
    {
        Files.createDirectories(pointer.getParent());
        final Properties properties = new Properties();
        properties.setProperty(VENUE, venueFile.toAbsolutePath().toString());
        VenueFile.store(properties, pointer, "Names the venue that runs.");
    }

    /** Removes the pointer, unless it names another venue by now. */
    public static void remove(final Path pointer, final Path venueFile) throws IOException
    {
        if (read(pointer).filter(venueFile.toAbsolutePath()::equals).isPresent())
        {
            Files.deleteIfExists(pointer);
        }
    }

    /** Follows the pointer: the file that it names, which may be gone; nothing where there is no pointer. */
    public static Optional<Path> read(final Path pointer) throws IOException
    {
        if (!Files.exists(pointer))
        {
            return Optional.empty();
        }
        final Properties properties = TextFile.properties(pointer);
        // A venue's own file may stand here as well, for an exchange that is no demo.
        return Optional.of(properties.containsKey(VENUE) ? Path.of(properties.getProperty(VENUE)) : pointer);
    }
}
