package io.gavel.engine;

import io.gavel.venue.EventStream;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Finds the golden scripts. Those in {@link #TODAY} show the rules of a new venue. Those in {@link #OLDER} guard the
 * rules of earlier behaviours, by which old logs are still executed.
 */
public final class GoldenFiles
{
    /** As seen from any module at the top of the project. */
    static final Path TODAY = Path.of("../engine/src/test/resources/golden");
    static final Path OLDER = TODAY.resolve("older");

    private GoldenFiles()
    {
    }

    /** The scripts of both folders. */
    public static List<Path> all() throws IOException
    {
        return Stream.concat(in(TODAY).stream(), in(OLDER).stream()).toList();
    }

    static List<Path> in(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            final List<Path> scripts = files.filter((file) -> file.toString().endsWith(".txt")).sorted().toList();
            assertFalse(scripts.isEmpty(), "no scripts in " + folder.toAbsolutePath());
            return scripts;
        }
    }

    /** An empty venue with the rules that a script begins with. */
    public static GoldenScript venueFor(final Path script, final EventStream.EventConsumer consumer)
    {
        return script.startsWith(OLDER) ? new GoldenScript(consumer) : GoldenScript.atNewestBehaviour(consumer);
    }

    /** The script's path below the folder of all scripts. */
    public static String name(final Path script)
    {
        return TODAY.relativize(script).toString();
    }
}
