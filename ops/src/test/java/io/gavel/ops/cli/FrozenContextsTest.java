package io.gavel.ops.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.gateway.FrozenStores;
import io.gavel.ops.venue.VenueFile;
import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("frozen")
class FrozenContextsTest
{
    private static final VenueFile VENUE = new VenueFile("127.0.0.1:9000", URI.create("http://127.0.0.1:8080/"), null,
        Map.of("operator", "one", "alice", "two"), "alice");

    @TempDir
    private Path directory;

    @Test
    void shouldFindTheContextThatAReleaseChose() throws IOException
    {
        FrozenArchive.unpack("113992e2/console-and-contexts.tar.gz", directory);
        final Contexts contexts =
            new Contexts(new Caller(Map.of("XDG_CONFIG_HOME", directory.toString()), false, null, null));
        final VenueFile venue = VenueFile.read(contexts.file(contexts.current().orElseThrow()));
        assertEquals("127.0.0.1:24300,127.0.0.1:24310,127.0.0.1:24320", venue.members());
        assertEquals(URI.create("http://127.0.0.1:24331/"), venue.clientGateway());
        assertEquals(
            List.of("alice", "bob", "door", "operator"), venue.passwords().keySet().stream().sorted().toList());
    }

    @Test
    void shouldReadTheVenueFileOfTheFirstRelease() throws IOException
    {
        assertEquals(VENUE, VenueFile.read(Path.of("src/test/resources/frozen/b0dbf227/venue.properties")));
    }

    @Test
    void shouldRefuseANewerVenueFile() throws IOException
    {
        final Path file = directory.resolve(VenueFile.NAME);
        VENUE.write(file);
        Files.writeString(file, Files.readString(file).replace("gavel.format.version=1", "gavel.format.version=2"));
        FrozenStores.assertRefused(directory, "venue file", file, 1, () -> VenueFile.read(file));
    }
}
