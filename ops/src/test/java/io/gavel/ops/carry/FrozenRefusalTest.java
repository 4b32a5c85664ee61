package io.gavel.ops.carry;

import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.NodeMain;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node's directory of another format is refused by name, and stays as it is. */
@Tag("frozen")
@Timeout(60)
class FrozenRefusalTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"no-snapshot", "final", "traded-on"})
    void shouldRefuseTheFirstReleaseAndNameTheUpgrade(final String folder) throws IOException
    {
        assertRefused(FrozenVenues.unpack(folder, dir).resolve("node0"),
            ": release b0dbf227 wrote it (format version 2). Carry the venue over with ./gavel upgrade");
    }

    @Test
    void shouldRefuseADirectoryOfANewerBuild() throws IOException
    {
        final Path node = dir.resolve("upgraded");
        assertEquals(0, FrozenVenues.upgrade(FrozenVenues.unpack("final", dir).resolve("node0"), node).status());
        assertEquals(0, Run.of("verify", node.toString()).status());
        final int newer = SchemaVersion.numberOf(NodeBuild.newestBehaviour() + 1);
        Files.writeString(node.resolve("format"), newer + "\n");

        assertRefused(node, "/format: found format version '" + newer + "', and this build knows version ");
    }

    private void assertRefused(final Path node, final String cause) throws IOException
    {
        final Map<Path, String> before = times(node);
        final String sentence = "cannot open the node directory in " + node + cause;
        for (final String command : List.of("verify", "audit", "snapshots --data", "log"))
        {
            final Run run = Run.of(Run.words(command + " \"" + node + "\""));
            assertNotEquals(0, run.status(), command);
            assertTrue(run.err().contains(sentence), command + ": " + run.err() + run.out());
        }
        final Run restore = Run.of("restore", "--from", node.toString(), "--to", dir.resolve("restored").toString());
        assertTrue(restore.err().contains(sentence), restore.err());

        final Path configuration = Files.write(dir.resolve("node.properties"), List.of("gavel.node.id=0",
            "gavel.members=" + TestCluster.freeMembers(1), "gavel.data.dir=" + node, "gavel.operator.verifier=" +
            ScramSha256.verifier("secret".toCharArray(), new byte[ScramSha256.SALT_LENGTH], 4096).format()));
        final ByteArrayOutputStream said = new ByteArrayOutputStream();
        assertEquals(2, NodeMain.run(configuration, new PrintStream(said, true, StandardCharsets.UTF_8)));
        assertTrue(said.toString(StandardCharsets.UTF_8).startsWith(sentence), said.toString(StandardCharsets.UTF_8));
        assertEquals(before, times(node));
    }

    private static Map<Path, String> times(final Path tree) throws IOException
    {
        final Map<Path, String> times = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(tree))
        {
            for (final Path path : paths.toList())
            {
                times.put(path, Files.getLastModifiedTime(path) + " " + Files.size(path));
            }
        }
        return times;
    }
}
