package io.gavel.cluster.retention;

import io.gavel.cluster.config.NodeContext;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class ColdEventsTest
{
    @Test
    void shouldStartWithoutItsDirectoryAndTryOn(@TempDir final Path dir) throws IOException
    {
        final Path mount = Files.createFile(dir.resolve("mount"));
        final NodeContext context = NodeContext.load(Files.write(dir.resolve("node.properties"), List.of(
            "gavel.node.id=0", "gavel.members=127.0.0.1:9000", "gavel.data.dir=" + dir.resolve("data"),
            "gavel.events.cold.dir=" + mount.resolve("cold"), "gavel.operator.verifier=" +
            ScramSha256.verifier("secret".toCharArray(), new byte[ScramSha256.SALT_LENGTH], 4096).format())))
            .conclude();
        final List<String> warnings = new ArrayList<>();
        try (ColdEvents cold = new ColdEvents(context, () -> null, warnings::add))
        {
            assertEquals(1, warnings.size());
            assertThrows(IOException.class, () -> cold.poll(() -> 0));
            assertEquals(0, cold.firstPosition(ColdTerm.LENGTH));

            Files.delete(mount);
            cold.poll(() -> 0);

            assertEquals(ColdTerm.LENGTH, cold.firstPosition(ColdTerm.LENGTH));
            assertEquals(
                "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(mount.resolve("cold"))));
        }
    }
}
