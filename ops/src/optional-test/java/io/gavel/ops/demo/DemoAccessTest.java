package io.gavel.ops.demo;

import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.DemoAccess;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DemoAccessTest
{
    private static final DemoAccess SECOND = new DemoAccess("http://127.0.0.1", "second", "", "", "");

    @TempDir
    private Path directory;

    @Test
    void shouldPutTheFileOfBeforeBackOnlyWhileItsVenueAnswers() throws IOException
    {
        final Path file = directory.resolve(DemoAccess.FILE_NAME);
        try (ServerSocket venue = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            new DemoAccess("http://127.0.0.1:" + venue.getLocalPort(), "first", "", "", "").write(file);
            runSecond(file);
            assertTrue(Files.readString(file).contains("first"));
        }

        runSecond(file);
        assertFalse(Files.exists(file));

        Files.writeString(file, "damaged");
        runSecond(file);
        assertFalse(Files.exists(file));
    }

    @Test
    void shouldAlsoWriteBelowTheWorkingDirectoryAndLeaveNothingThere() throws IOException
    {
        final Path project = directory.resolve("home/.gavel/demo.json");
        final Path work = Files.createDirectory(directory.resolve("work"));
        try (AccessFiles files = new AccessFiles(SECOND, project, work))
        {
            final Path local = files.write(Assertions::fail);

            assertEquals(work.resolve(".gavel/demo.json"), local);
            assertEquals(Files.readString(project), Files.readString(local));
            assertTrue(Secrets.isPrivate(local));
        }
        assertFalse(Files.exists(project));
        assertFalse(Files.exists(work.resolve(".gavel")));
    }

    @Test
    void shouldGoOnWhereTheWorkingDirectoryCannotBeWritten() throws IOException
    {
        final Path project = directory.resolve("home/.gavel/demo.json");
        final Path obstacle = Files.writeString(directory.resolve(".gavel"), "no folder");
        final List<String> lines = new ArrayList<>();
        try (AccessFiles files = new AccessFiles(SECOND, project, directory))
        {
            assertEquals(project, files.write(lines::add));
        }
        assertEquals(1, lines.size());
        assertTrue(Files.exists(obstacle));
    }

    private static void runSecond(final Path file) throws IOException
    {
        final Closeable undoing = SECOND.undoing(file);
        SECOND.write(file);
        undoing.close();
    }
}
