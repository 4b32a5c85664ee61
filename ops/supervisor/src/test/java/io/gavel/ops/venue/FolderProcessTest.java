package io.gavel.ops.venue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class FolderProcessTest
{
    private static final String START = "ssh {host} rm -f /srv/venue/data/node{node}.down";
    private static final String RESTART = "touch data/node{node}.restart";

    @Test
    void shouldReachTheNodesOfShardsByTheSameFilesInTheirFolders()
    {
        assertEquals(List.of("--shard-start-command=ssh {host} rm -f /srv/venue/shards/{shard}/data/node{node}.down",
            "--shard-restart-command=touch shards/{shard}/data/node{node}.restart"),
            shardCommands("--start-command", START, "--restart-command=" + RESTART));
    }

    @Test
    void shouldLeaveAnOperatorsOwnCommandsAlone()
    {
        assertEquals(List.of(), shardCommands());
        assertEquals(List.of(), shardCommands("--start-command", START, "--restart-command", "reboot {host}"));
        assertEquals(List.of(), shardCommands("--start-command", START, "--restart-command", RESTART,
            "--shard-start-command", "a", "--shard-restart-command", "b"));
    }

    @Test
    void shouldWriteChangedOptionsSoThatUpReadsThem(@TempDir final Path directory) throws IOException
    {
        final VenueFolder folder = new VenueFolder(directory);
        Files.writeString(directory.resolve(VenueFolder.PROCESSES), """
            processes:
              - {name: web, heap: 1g, command: console --port 1 --host=a --json --data old, javaOptions: -Da=b}
            """);

        folder.changeProcesses(each -> each.with(List.of("--port=2", "--data", "bob's, #1: [x]"))
            .without(List.of("--host")));

        assertEquals(List.of(new FolderProcess("web", "1g",
            List.of("console", "--json", "--port=2", "--data", "bob's, #1: [x]"), List.of("-Da=b"))),
            folder.processes());
    }

    private static List<String> shardCommands(final String... options)
    {
        return new FolderProcess("console", "1g", List.of(options), List.of()).shardCommands();
    }
}
