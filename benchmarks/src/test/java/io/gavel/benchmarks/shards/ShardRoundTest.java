package io.gavel.benchmarks.shards;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ShardRoundTest
{
    @Test
    void shouldChargeANodeByItsShardsCommandsAndAGatewayByAll()
    {
        final ShardRound round = ShardRound.of(Map.of("first", 0, "second", 1, "gateway", ShardedMarket.NO_SHARD),
            Map.of("first", 800L, "second", 450L, "gateway", 300L), List.of(100L, 50L));

        assertEquals(new ShardRound.Use(0, 800, 8, 4), round.uses().get("first"));
        assertEquals(new ShardRound.Use(1, 450, 9, 4.5), round.uses().get("second"));
        assertEquals(new ShardRound.Use(ShardedMarket.NO_SHARD, 300, 0, 2), round.uses().get("gateway"));
        assertEquals(9, round.shardNs());
    }
}
