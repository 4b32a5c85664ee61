package io.gavel.ops.backup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.ops.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreCommandTest
{
    @Test
    void shouldKnowADirectoryByAnyLinkToIt(@TempDir final Path dir, @TempDir final Path disk) throws IOException
    {
        final Path link = Files.createSymbolicLink(dir.resolve("link"), disk);

        final Run twice = Run.of("restore", "--from=" + dir.resolve("backup"), "--to=" + disk + "," + link);
        final Run intoSource = Run.of("restore", "--from=" + disk, "--to=" + link.resolve("node0"));

        assertTrue(twice.err().contains("one is named twice"), twice::toString);
        assertTrue(intoSource.err().contains("cannot hold what is made from it"), intoSource::toString);
    }
}
