package io.gavel.cluster.backup;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RestoreNoteTest
{
    @Test
    void shouldCountForABackupAndTheCopiesThatItHasSetAside(@TempDir final Path backup) throws IOException
    {
        RestoreNote.raise(backup, 1);
        final Path older = new SetAsideCopies(backup).add();
        assertEquals(1, RestoreNote.read(older));

        RestoreNote.raise(older, 2);
        assertEquals(2, RestoreNote.read(backup));
    }
}
