package io.gavel.ops.backup;

import io.gavel.ops.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ShardWitnessesTest
{
    @Test
    void shouldAskTheVenuesClientGatewayWhatAFurtherShardHasLost(@TempDir final Path dir) throws IOException
    {
        final Path venue = dir.resolve("venue");
        final Run init = Run.of("init", venue.toString(), "--nodes", "1", "--shards", "2");
        assertEquals(0, init.status(), init::toString);

        final List<URI> ofFirst = RestoreCommand.gatewaysAround(venue.resolve("data/node0"));

        assertEquals(1, ofFirst.size());
        assertEquals(ofFirst, RestoreCommand.gatewaysAround(venue.resolve("shards/1/data/node0")));
    }
}
