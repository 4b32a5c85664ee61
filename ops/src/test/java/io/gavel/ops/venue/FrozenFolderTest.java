package io.gavel.ops.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.cluster.config.NodeContext;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This build understands the folder that a release's {@code init} wrote. */
@Tag("frozen")
class FrozenFolderTest
{
    private static final String MEMBERS = "127.0.0.1:9000,127.0.0.1:9010,127.0.0.1:9020";

    @TempDir
    private Path directory;

    private Path unpack(final String release) throws IOException
    {
        FrozenArchive.unpack(release + "/init.tar.gz", directory);
        return directory.resolve("venue");
    }

    @ParameterizedTest
    @ValueSource(strings = {"96832047", "9e918651", "a00d52fb", "560c011bd"})
    @Tag("optional")
    void shouldTakeTheCommandOfEachProcess(final String release) throws IOException
    {
        final Path folder = unpack(release);
        final List<FolderProcess> processes = FolderProcess.read(folder.resolve(VenueFolder.PROCESSES));

        assertEquals(List.of("node0", "node1", "node2", "gateway", "client-gateway", "console", "reporter"),
            processes.stream().map(FolderProcess::name).toList());
        processes.forEach(process -> Run.parse(process.command().toArray(String[]::new)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"96832047", "9e918651", "a00d52fb", "560c011bd"})
    void shouldReadEachConfiguration(final String release) throws IOException
    {
        final Path folder = unpack(release);
        for (int id = 0; id < 3; id++)
        {
            final NodeContext node = NodeContext.load(folder.resolve("node" + id + ".properties")).concludeSettings();
            assertEquals(id + " of " + MEMBERS, node.node().nodeId() + " of " + node.members());
        }
        // Its data directory starts at the folder, where this test does not run.
        final GatewayContext gateway = GatewayContext.load(folder.resolve("gateway.properties"))
            .set(GatewayContext.DATA_DIR, folder.resolve("data").toString()).conclude();
        assertEquals(MEMBERS, gateway.members().toString());
        final VenueFile venue = VenueFile.read(new VenueFolder(folder).venueFile());
        assertEquals(MEMBERS, venue.members());
        assertEquals(Set.of("operator", "alice", "bob"), venue.passwords().keySet());
    }
}
