package io.gavel.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SetAsideCopiesTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldCompleteAMoveThatWasInterrupted() throws IOException
    {
        Files.createDirectories(dir.resolve("set-aside/.moving/archive"));
        Files.createDirectories(dir.resolve("cluster"));
        Files.writeString(dir.resolve("format"), "8\n");
        final SetAsideCopies copies = new SetAsideCopies(dir);
        assertEquals(List.of(), copies.list());

        copies.finishInterrupted();

        assertEquals(Set.of("archive", "cluster", "format"), Set.of(copies.list().get(0).toFile().list()));
        assertEquals(Set.of("set-aside"), Set.of(dir.toFile().list()));
    }

    @Test
    void shouldRefuseOneCopyTooManyAndDeleteNone() throws IOException
    {
        for (int i = 0; i < SetAsideCopies.COPIES_MAX; i++)
        {
            Files.createDirectories(dir.resolve("set-aside/" + i));
        }
        Files.createDirectories(dir.resolve("archive"));
        final SetAsideCopies copies = new SetAsideCopies(dir);

        assertTrue(assertThrows(BackupException.class, copies::add).getMessage().endsWith("some of them elsewhere"));

        assertEquals(SetAsideCopies.COPIES_MAX, copies.list().size());
        assertTrue(Files.exists(dir.resolve("archive")));
        assertFalse(Files.exists(dir.resolve("set-aside/.moving")));
    }
}
