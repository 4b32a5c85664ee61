package io.gavel.chaos.simulation;

import io.gavel.client.Collar;
import io.gavel.client.NewOrder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static io.gavel.schema.RejectReason.DUPLICATE_CL_ORD_ID;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.WRONG_SHARD;
import static java.math.BigDecimal.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A retry by a reused symbol reaches a shard that knows it, even through {@code shard(id)}. */
class ReusedSymbolsTest extends TwoShards
{
    private final NewOrder order = NewOrder.limit("BBB", Side.SELL, 1, "9").account(1).clOrdId("one");

    @BeforeEach
    void useAndFreeTheSymbol()
    {
        assertEquals(NONE, await(trader().placeOrder(order)).rejectReason());
        load.done(load.admin().ledger().deposit(1, "BBB", ONE, 7));
        load.done(load.admin().corporateActions().changeSymbol("BBB", "OLD", 0));
        scene.pass(SECOND);
    }

    private RejectReason list(final String symbol, final String base)
    {
        return await(load.admin().addInstrument(symbol, base, "USD", ONE, ONE, Collar.NONE)).rejectReason();
    }

    private void move(final String asset, final int shardId)
    {
        load.done(shards().move(asset, shardId));
        settle();
    }

    private RejectReason retryAt(final int shardId)
    {
        await(trader().shard(shardId).listings());
        await(load.operator.api().shard(shardId).assets());

        return await(trader().shard(shardId).placeOrder(order)).rejectReason();
    }

    @Test
    void shouldGiveTheSymbolToNoAssetOfAnotherShard()
    {
        assertEquals(WRONG_SHARD, await(
            load.operator.api().shard(0).operator().corporateActions().changeSymbol("AAA", "BBB", 0)).rejectReason());
        assertEquals(WRONG_SHARD, list("BBB", "AAA"));
        assertEquals(WRONG_SHARD, list("BBB/EUR", "AAA"));
        assertEquals(NONE, list("BBBB", "AAA"));

        move("AAA", 1);
        assertEquals(NONE, list("BBB", "AAA"));
        assertEquals(DUPLICATE_CL_ORD_ID, retryAt(1));
    }

    @Test
    void shouldMoveAnAssetThatIsRenamedToTheSymbol()
    {
        load.done(load.admin().corporateActions().changeSymbol("AAA", "BBB", 0));
        scene.pass(SECOND);

        assertEquals(DUPLICATE_CL_ORD_ID, retryAt(1));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "0, 2", "1, 2"})
    void shouldPlaceANewAssetWithTheFormerBearerAndKnowRetriesAfterMoves(final int homeId, final int decimals)
    {
        if (0 == homeId)
        {
            move("OLD", 0);
        }
        load.done(load.admin().addAsset("BBB", decimals));
        await(load.operator.api().assets());
        assertEquals(NONE, list("BBB", "BBB"));
        for (final int shardId : List.of(homeId, 1 - homeId))
        {
            scene.shards.forEach(SimulatedShard::restart);
            assertEquals(DUPLICATE_CL_ORD_ID, retryAt(shardId));
            assertEquals(RejectReason.REQUEST_KEY_REUSED,
                await(load.operator.api().shard(shardId).operator().ledger().deposit(1, "BBB", ONE, 7)).rejectReason());
            move("BBB", 1 - shardId);
        }
    }
}
