package io.gavel.ops.backup;

import io.gavel.cluster.FrozenNode;
import io.gavel.cluster.backup.RestoreNote;
import io.gavel.ops.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RestoreCommandTest
{
    @Test
    void shouldKnowADirectoryByAnyLinkToIt(@TempDir final Path dir, @TempDir final Path disk) throws IOException
    {
        final Path link = Files.createSymbolicLink(dir.resolve("link"), disk);

        final Run twice = Run.of("restore", "--from=" + dir.resolve("backup"), "--to=" + disk + "," + link);
        final Run intoSource = Run.of("restore", "--from=" + disk, "--to=" + link.resolve("node0"));

        assertTrue(twice.err().contains("one is named twice"), twice::toString);
        assertTrue(intoSource.err().contains("cannot hold what is made from it"), intoSource::toString);
    }

    @Test
    void shouldCountOnFromTheNotesOfAllCopiesAndNoteTheRestoreInEach(@TempDir final Path dir) throws IOException
    {
        final Path source = copyIn(dir.resolve("source"));
        final Path other = copyIn(dir.resolve("other"));
        RestoreNote.raise(other, 7);

        final String printed = restore(source, other, dir.resolve("made"));

        assertFalse(printed.contains("can't be written"), printed);
        assertEquals(8, RestoreNote.read(dir.resolve("made")));
        assertEquals(8, RestoreNote.read(source));
        assertEquals(8, RestoreNote.read(other));
    }

    @Test
    void shouldWarnAndStillCountAnotherCopysNoteIfTheSourceCannotBeWritten(@TempDir final Path dir) throws IOException
    {
        // Permissions don't stop root. By way of this link, the note belongs into a folder that does not exist.
        copyIn(dir.resolve("disk/backup/set-aside"));
        final Path link = Files.createSymbolicLink(dir.resolve("link"), dir.resolve("disk/backup"));
        final Path other = copyIn(dir.resolve("other"));
        RestoreNote.raise(other, 7);

        final String printed = restore(link.resolve("../backup/set-aside/node0"), other, dir.resolve("made"));

        assertTrue(printed.contains("can't be written, so this restore is not noted there"), printed);
        assertEquals(8, RestoreNote.read(dir.resolve("made")));
        assertEquals(8, RestoreNote.read(other));
    }

    @ParameterizedTest
    @CsvSource({"0, 8", "256, 8", "257, 9", "30976, 128"})
    void shouldSkipTheIdsOfAllLostInstruments(final int lost, final int number, @TempDir final Path dir)
        throws IOException
    {
        final Path source = copyIn(dir.resolve("source"));
        RestoreNote.raise(source, 7);
        final List<Path> made = List.of(dir.resolve("made0"), dir.resolve("made1"));

        final Run run = Run.of("restore", "--open", "--from=" + source, "--to=" + made.get(0) + "," + made.get(1),
            "--lost-instruments=" + lost);

        assertEquals(0, run.status(), run::toString);
        for (final Path each : List.of(source, made.get(0), made.get(1)))
        {
            assertEquals(number, RestoreNote.read(each));
        }
    }

    @Test
    void shouldRefuseMoreLostInstrumentsThanItCanSkip(@TempDir final Path dir) throws IOException
    {
        final Path source = copyIn(dir.resolve("source"));
        RestoreNote.raise(source, 7);

        final Run run =
            Run.of("restore", "--open", "--from=" + source, "--to=" + dir.resolve("new"), "--lost-instruments=30977");

        assertTrue(run.status() != 0 && run.err().contains("at most 30976 lost instruments"), run::toString);
        assertEquals(7, RestoreNote.read(source));
    }

    private static Path copyIn(final Path parent) throws IOException
    {
        return new FrozenNode(Files.createDirectories(parent), "d2363d87").dir();
    }

    private static String restore(final Path source, final Path other, final Path target)
    {
        final Run run = Run.of("restore", "--open", "--from=" + source, "--also=" + other, "--to=" + target);
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }
}
