package io.gavel.ops.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.gateway.FrozenStores;
import io.gavel.ops.remote.VenueFile;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("frozen")
class FrozenContextsTest
{
    private static final VenueFile VENUE = new VenueFile("127.0.0.1:9000", URI.create("http://127.0.0.1:8080/"), null,
        Map.of("operator", "one", "alice", "two"), "alice");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "113992e2; 127.0.0.1:24300,127.0.0.1:24310,127.0.0.1:24320; http://127.0.0.1:24331/; alice bob door operator",
        "96832047; 127.0.0.1:28700; http://127.0.0.1:28731/; alice bob carol dave door operator"})
    void shouldFindTheContextThatAReleaseChose(
        final String release, final String members, final URI clientGateway, final String names) throws IOException
    {
        FrozenArchive.unpack(release + "/console-and-contexts.tar.gz", directory);
        final Contexts contexts =
            new Contexts(new Caller(Map.of("XDG_CONFIG_HOME", directory.toString()), false, null, null));
        final VenueFile venue = VenueFile.read(contexts.file(contexts.current().orElseThrow()));
        assertEquals(members, venue.members());
        assertEquals(clientGateway, venue.clientGateway());
        assertEquals(List.of(names.split(" ")), venue.passwords().keySet().stream().sorted().toList());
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
