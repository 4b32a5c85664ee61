package io.gavel.ops.backup;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Output;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeConfigurationTest
{
    @Test
    void shouldFindARelativeDataDirectoryWhereTheNodeWill(@TempDir final Path folder) throws IOException
    {
        final Path file = Files.writeString(folder.resolve("node0.properties"),
            "gavel.node.id=0\ngavel.members=127.0.0.1:9000\ngavel.data.dir=data/node0\n");
        final Output output = new Output(Caller.PROGRAM);
        assertEquals(Path.of("data/node0").toAbsolutePath(), NodeConfiguration.read(file, output).dataDir());

        Files.createFile(folder.resolve("processes.yaml"));
        assertEquals(folder.resolve("data/node0"), NodeConfiguration.read(file, output).dataDir());
    }
}
