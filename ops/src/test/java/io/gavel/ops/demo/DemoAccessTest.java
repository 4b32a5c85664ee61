package io.gavel.ops.demo;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DemoAccessTest
{
    private static final DemoAccess SECOND = new DemoAccess("http://127.0.0.1", "second", "", "", "", "");

    @TempDir
    private Path directory;

    @Test
    void shouldPutTheFileOfBeforeBackOnlyWhileItsVenueAnswers() throws IOException
    {
        final Path file = directory.resolve(DemoAccess.FILE_NAME);
        try (ServerSocket venue = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            new DemoAccess("http://127.0.0.1:" + venue.getLocalPort(), "first", "", "", "", "").write(file);
            runSecond(file);
            assertTrue(Files.readString(file).contains("first"));
        }

        runSecond(file);
        assertFalse(Files.exists(file));

        Files.writeString(file, "damaged");
        runSecond(file);
        assertFalse(Files.exists(file));
    }

    private static void runSecond(final Path file) throws IOException
    {
        final Closeable undoing = SECOND.undoing(file);
        SECOND.write(file);
        undoing.close();
    }
}
