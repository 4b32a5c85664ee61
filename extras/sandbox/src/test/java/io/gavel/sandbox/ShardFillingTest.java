package io.gavel.sandbox;

import org.junit.jupiter.api.Test;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ShardFillingTest
{
    // With just this asset, the entry that ends the page is the one that outgrows the page's buffer.
    @Test
    void shouldFillAShardWhereThePageGrowsAtItsEnd()
    {
        try (ShardedVenue venue = new ShardedVenue())
        {
            done(venue.operator.operator().addAsset("USD", 2));

            venue.addShard();

            assertEquals(await(venue.operator.shards().copiedHash(0)), await(venue.operator.shards().copiedHash(1)));
        }
    }
}
