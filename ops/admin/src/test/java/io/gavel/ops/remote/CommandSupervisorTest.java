package io.gavel.ops.remote;

import io.gavel.venue.Members;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CommandSupervisorTest
{
    private static final Members.Node NODE = new Members.Node(2, "east", 9000);

    @Test
    void shouldRunTheCommandForTheNodeAndTellWhyOneFailed(@TempDir final Path directory) throws Exception
    {
        final Supervisor supervisor = new CommandSupervisor(
            "mkdir " + directory + "/{host}-{node}", "rmdir " + directory + "/{host}-{node}", Duration.ofMinutes(1));
        supervisor.start(NODE);
        assertTrue(Files.exists(directory.resolve("east-2")));
        final String failure = assertThrows(IOException.class, () -> supervisor.start(NODE)).getMessage();
        assertTrue(failure.contains("east-2' ended with status 1: mkdir"), failure);
        supervisor.restart(NODE);
        assertFalse(Files.exists(directory.resolve("east-2")));
    }

    @Test
    void shouldGiveUpOnACommandThatHangs()
    {
        final Supervisor supervisor = new CommandSupervisor("sleep 600", "true", Duration.ZERO);
        assertEquals("'sleep 600' did not end within 0 s",
            assertThrows(IOException.class, () -> supervisor.start(NODE)).getMessage());
    }
}
