package io.gavel.trading;

import io.gavel.format.Directories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class GatewayJournalTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldKeepTheJournalsOfThisBootAndNoOthers() throws IOException
    {
        for (final String name : List.of("journal", "journal.shard1", "records.db"))
        {
            Files.createFile(directory.resolve(name));
        }

        GatewayJournal.ofThisBoot(directory);
        assertEquals(directory.resolve("journal"), GatewayJournal.ofThisBoot(directory));
        assertEquals(List.of("journal", "journal.boot", "journal.shard1", "records.db"), names());

        Files.writeString(directory.resolve("journal.boot"), "an earlier boot");
        GatewayJournal.ofThisBoot(directory);
        assertEquals(List.of("journal.boot", "records.db"), names());
    }

    private List<String> names() throws IOException
    {
        return Directories.entries(directory).stream().map(file -> file.getFileName().toString()).sorted().toList();
    }
}
