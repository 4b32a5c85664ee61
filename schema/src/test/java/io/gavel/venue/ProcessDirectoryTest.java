package io.gavel.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.venue.DriverDirectory.Place;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What processes leave behind, and what the next ones make of it. */
@Timeout(60)
class ProcessDirectoryTest
{
    private static final String PREFIX = "gavel-test-";

    @TempDir
    private Path parent;

    /** Another process. */
    static final class Neighbour
    {
        private Neighbour()
        {
        }

        public static void main(final String[] args) throws IOException
        {
            final ProcessDirectory directory = ProcessDirectory.create(Path.of(args[0]), PREFIX);
            Files.writeString(Files.createDirectory(directory.path().resolve("aeron")).resolve("cnc.dat"), "x");
            System.out.println(directory.path());
            // Until this is killed, or the test has ended.
            while (System.in.read() >= 0)
            {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldRemoveWhatADeadProcessLeftAndNothingElse() throws Exception
    {
        final ProcessDirectory own = ProcessDirectory.create(parent, PREFIX);
        final ProcessDirectory kept = ProcessDirectory.create(parent, PREFIX);
        kept.keep();
        final Path foreign = Files.createDirectory(parent.resolve(PREFIX + "1"));
        final Process neighbour = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp", System.getProperty("java.class.path"), Neighbour.class.getName(), parent.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (BufferedReader output = neighbour.inputReader(StandardCharsets.UTF_8))
        {
            final Path left = Path.of(output.readLine());
            assertTrue(Files.exists(own.path()), "the neighbour removed that of a living process");
            ProcessDirectory.create(parent, PREFIX).close();
            assertTrue(Files.exists(left), "the neighbour lives");

            neighbour.destroyForcibly().waitFor(30, TimeUnit.SECONDS);
            assertTrue(Files.exists(left));
            ProcessDirectory.create(parent, PREFIX).close();
            assertFalse(Files.exists(left));
        }
        finally
        {
            neighbour.destroyForcibly();
        }
        own.close();
        try (var names = Files.list(parent))
        {
            assertEquals(List.of(foreign, kept.path()), names.sorted().toList());
        }
    }

    @Test
    void shouldGoWhereThereIsRoom() throws IOException
    {
        final Path small = Files.createDirectory(parent.resolve("small"));
        final Path large = Files.createDirectory(parent.resolve("large"));
        final Place full = new Place(small, Long.MAX_VALUE);
        try (DriverDirectory directory = DriverDirectory.create(List.of(full, new Place(large, 0))))
        {
            assertTrue(Path.of(directory.path()).startsWith(large), directory.path());
        }
        final String message = assertThrows(IllegalStateException.class,
            () -> DriverDirectory.create(List.of(full, new Place(parent.resolve("none"), 0)))).getMessage();
        assertTrue(message.contains(small + " has ") && message.contains("none cannot be written to"), message);
        for (final Path each : List.of(small, large))
        {
            assertEquals(0, each.toFile().list().length, "left in " + each);
        }
    }
}
