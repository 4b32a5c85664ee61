package io.gavel.venue;

import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DriverFilesTest
{
    @Test
    void shouldMakeADeletedDirectoryAgainUnlessALinkHasTakenItsName(@TempDir final Path dir) throws IOException
    {
        final DriverDirectory directory = DriverDirectory.create(List.of(new DriverDirectory.Place(dir, 0)));
        final Path own = Path.of(directory.path()).getParent();
        IoUtil.delete(own.toFile(), false);
        Files.createSymbolicLink(own, Files.createDirectory(dir.resolve("other")));
        final DriverFiles files = new DriverFiles(directory);
        try (directory; files)
        {
            assertFalse(DriverFiles.mendAll());

            Files.delete(own);
            assertTrue(DriverFiles.mendAll());
            assertTrue(Files.isDirectory(Path.of(directory.path(), "images")));
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(own)));
        }
        assertFalse(Files.exists(own));
    }

    @Test
    void shouldCloseAChosenDirectoryToOtherUsers(@TempDir final Path dir) throws IOException
    {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));

        new DriverFiles(DriverDirectory.of(dir.toString())).close();

        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(dir)));
    }
}
