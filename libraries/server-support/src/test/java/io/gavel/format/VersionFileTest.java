package io.gavel.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionFileTest
{
    @TempDir
    private Path directory;

    @Test
    void shouldWriteOnlyWhenItMarks() throws IOException
    {
        final VersionFile version = new VersionFile("things", directory.resolve("things.version"), 1);
        version.check();
        assertFalse(Files.exists(version.file()));
        version.mark();
        version.mark();
        assertEquals("1\n", Files.readString(version.file()));
        assertEquals(List.of("things.version"), List.of(directory.toFile().list()));
    }

    @Test
    void shouldRefuseAnyOtherBytesInOneLine() throws IOException
    {
        final Random random = new Random(1);
        for (int length = 0; length < 200; length++)
        {
            final byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            final Path file = Files.write(directory.resolve("things.version"), bytes);
            final String message =
                assertThrows(UnknownFormatException.class, new VersionFile("things", file, 1)::mark).getMessage();
            assertTrue(message.matches(".*found format version '[ -~]{0,32}', and this build.*"), message);
            assertTrue(Arrays.equals(bytes, Files.readAllBytes(file)));
        }
    }
}
