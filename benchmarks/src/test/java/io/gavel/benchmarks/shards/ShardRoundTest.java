package io.gavel.benchmarks.shards;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ShardRoundTest
{
    @Test
    void shouldChargeANodeForItsOwnTurnAndForWhatItDoesBeyondIdlingInTheOthers()
    {
        final ShardRound round = ShardRound.of(
            Map.of("first", 0, "second", 1, "gateway", ShardedMarket.NO_SHARD),
            Map.of("first", 0.1, "second", 0.1, "gateway", 0.1),
            List.of(new ShardRound.Turn(100, 1_000, Map.of("first", 800L, "second", 90L, "gateway", 200L)),
            new ShardRound.Turn(50, 1_000, Map.of("first", 200L, "second", 450L, "gateway", 200L))));

        assertEquals(new ShardRound.Use(0, 1_000, 0.1, 8, 5), round.uses().get("first"));
        assertEquals(new ShardRound.Use(1, 540, 0.1, 9, 4.5), round.uses().get("second"));
        assertEquals(new ShardRound.Use(ShardedMarket.NO_SHARD, 400, 0.1, 0, 3), round.uses().get("gateway"));
        assertEquals(10, round.shardNs());
    }
}
