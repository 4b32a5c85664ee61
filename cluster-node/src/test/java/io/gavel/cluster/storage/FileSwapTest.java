package io.gavel.cluster.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A directory whose archive is a link gets new files. */
class FileSwapTest
{
    private static final List<String> FILES = List.of("archive/0-0.rec", "archive/1-0.rec", "cluster/log", "seat");
    private static final List<String> RENAMED = List.of("archive/0-0.rec", "archive/1-0.rec", "cluster", "seat");

    @TempDir
    private Path dir;
    @TempDir
    private Path disk;

    @BeforeEach
    void write() throws IOException
    {
        Files.createSymbolicLink(dir.resolve("archive"), disk);
        Files.createDirectory(dir.resolve("old-events"));
        fill(dir, "old");
        fill(WorkFolders.make(dir, "rebuilt"), "new");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void shouldBeRefusedAndThenFinishedAfterAKillBehindAnyRename(final int done) throws IOException
    {
        final Path kept = WorkFolders.make(dir, "broken");
        Files.write(dir.resolve("gavel.moving-out"), List.of("rebuilt", "broken"));
        final List<List<String>> renames = new ArrayList<>();
        RENAMED.forEach((name) -> renames.add(List.of(name, "gavel.broken/" + name)));
        renames.add(List.of("gavel.moving-out", "gavel.moving-in"));
        RENAMED.forEach((name) -> renames.add(List.of("gavel.rebuilt/" + name, name)));
        for (final List<String> rename : renames.subList(0, done))
        {
            Files.move(dir.resolve(rename.get(0)), dir.resolve(rename.get(1)));
        }
        assertTrue(assertThrows(StorageException.class, () -> NodeFiles.open(dir)).getMessage()
            .contains("are not all in place"));

        FileSwap.finishInterrupted(dir);

        for (final String file : FILES)
        {
            assertEquals("new", Files.readString(dir.resolve(file)));
            assertEquals("old", Files.readString(kept.resolve(file)));
        }
        assertEquals(Set.of("archive", "cluster", "seat", "old-events", "gavel.broken", "node.lock"),
            Set.of(dir.toFile().list()));
        assertEquals(Set.of("0-0.rec", "1-0.rec", "gavel.broken"), Set.of(disk.toFile().list()));
    }

    @Test
    void shouldMoveNothingWhereTheNewFilesAreGone() throws IOException
    {
        Files.write(dir.resolve("gavel.moving-out"), List.of("restoring", FileSwap.DISCARDED));

        assertThrows(StorageException.class, () -> FileSwap.finishInterrupted(dir));

        assertEquals("old", Files.readString(dir.resolve("seat")));
    }

    @Test
    void shouldBeginAnewWithAWorkFolderThatAnOperatorHasRemoved() throws IOException
    {
        Files.move(dir.resolve("gavel.rebuilt"), dir.resolve("away"));

        assertFalse(Files.exists(WorkFolders.make(dir, "rebuilt").resolve(FILES.get(0))));
    }

    private static void fill(final Path folder, final String text) throws IOException
    {
        Files.createDirectory(folder.resolve("cluster"));
        for (final String file : FILES)
        {
            Files.writeString(folder.resolve(file), text);
        }
    }
}
