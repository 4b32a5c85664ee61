package io.gavel.format;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DirectoriesTest
{
    @Test
    void shouldCloseANewAndAnExistingDataDirectoryToOtherUsers(@TempDir final Path dir) throws IOException
    {
        Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));

        for (final Path data : new Path[]{dir.resolve("new"), dir})
        {
            assertEquals("rwx------",
                PosixFilePermissions.toString(Files.getPosixFilePermissions(Directories.createForData(data))));
        }
    }
}
