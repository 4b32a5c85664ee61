package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.Role;
import io.gavel.venue.Epochs;
import io.gavel.venue.ShardMap;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ShardIdsTest
{
    private static final String NEW_MEMBERS = "127.0.0.1:9200";
    private static final long FIRST_ID = 1_000;
    private static final long SECOND_ID = 2_000;
    private static final ShardMap TWO_SHARDS = new ShardMap(0, List.of(
        new ShardMap.Shard(0, FIRST_ID, 0, "", 0, false),
        new ShardMap.Shard(1, SECOND_ID, 0, "127.0.0.1:9100", ShardMap.SLOTS_PER_RANGE, false)), Epochs.NONE);

    @Test
    void shouldRefuseTheIdOfAVenueWithoutShards()
    {
        assertTrue(refusal(FIRST_ID, ShardMap.NONE).contains(NEW_MEMBERS + " has the same id as shard 0"));
    }

    @Test
    void shouldRefuseTheIdOfAFurtherShard()
    {
        assertTrue(refusal(SECOND_ID, TWO_SHARDS).contains(NEW_MEMBERS + " has the same id as shard 1"));
    }

    @Test
    void shouldTakeAnIdThatIsOneMillisecondLater()
    {
        assertDoesNotThrow(() -> ShardIds.requireUnused(NEW_MEMBERS, SECOND_ID + 1, FIRST_ID, TWO_SHARDS));
    }

    @Test
    void shouldRefuseAClusterWithDataBeforeItsIdIsCompared()
    {
        try (Sandbox sandbox = Sandbox.start(); GavelClient cluster = GavelClient.connect(sandbox.context("operator")))
        {
            assertDoesNotThrow(() -> ShardIds.ofEmptyCluster(NEW_MEMBERS, cluster));

            cluster.operator().addParticipant("broker", Sandbox.PASSWORD.toCharArray(), Role.TRADER).join();

            final String refusal =
                assertThrows(CommandFailure.class, () -> ShardIds.ofEmptyCluster(NEW_MEMBERS, cluster)).getMessage();
            assertTrue(refusal.endsWith("only an empty one can become a shard"), refusal);
        }
    }

    private static String refusal(final long venueId, final ShardMap map)
    {
        return assertThrows(CommandFailure.class, () -> ShardIds.requireUnused(NEW_MEMBERS, venueId, FIRST_ID, map))
            .getMessage();
    }
}
