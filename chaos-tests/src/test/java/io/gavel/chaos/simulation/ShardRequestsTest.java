package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.REQUEST_KEY_REUSED;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Request keys and corporate actions work across shards as on one engine. */
class ShardRequestsTest extends TwoShards
{
    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @Test
    void shouldRefuseAKeyThatAnotherShardHasSeen()
    {
        deposit("AAA", 7);
        assertEquals(REQUEST_KEY_REUSED, await(deposit("BBB", 7)).rejectReason());
        deposit("BBB", 8);
        assertEquals(REQUEST_KEY_REUSED, await(deposit("AAA", 8)).rejectReason());
        assertEquals(REQUEST_KEY_REUSED, await(actions().changeSymbol("AAA", "NEW", 8)).rejectReason());
        load.done(trader().transfer(1, 2, "BBB", ONE, 7));
        assertEquals(REQUEST_KEY_REUSED, await(trader().transfer(1, 2, "USD", ONE, 7)).rejectReason());
    }

    @Test
    void shouldKeepAKeyAcrossMovesThereAndBack()
    {
        load.done(deposit("BBB", 7));
        final BigDecimal once = balance(1, "BBB");
        for (int shardId = 0; shardId <= 1; shardId++)
        {
            move("BBB", shardId);
            load.done(deposit("BBB", 7));
            assertEquals(once, balance(1, "BBB"));
            assertEquals(REQUEST_KEY_REUSED, await(deposit("AAA", 7)).rejectReason());
        }
    }

    @Test
    void shouldNotNeedAShardThatNeverHadTheAsset()
    {
        second.goDown(3_600 * VirtualTime.SECOND);

        load.done(deposit("AAA", 7));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayADividendInAnotherShardsShareAndSplitThatOnlyOnceItIsHome(final boolean haveMoved)
    {
        if (haveMoved)
        {
            move("AAA", 1);
            move("BBB", 0);
        }
        load.done(load.admin().deposit(3, "AAA", TEN.pow(8)));
        final BigDecimal expected = balance(1, "AAA").add(balance(1, "BBB"));

        load.done(actions().payDividend("BBB", new CorporateActionDesk.Payment(3, ONE, "AAA"), 0));
        faults.killCourier(0);
        scene.shards.forEach(SimulatedShard::restart);
        assertEquals(expected, balance(1, "AAA"));
        assertEquals(RejectReason.WRONG_SHARD, await(split("AAA")).rejectReason());

        faults.startCourier(0);
        scene.pass(2 * VirtualTime.SECOND);
        load.done(split("AAA"));
        assertEquals(expected.add(expected), balance(1, "AAA"));
    }

    private void move(final String asset, final int shardId)
    {
        load.done(shards().move(asset, shardId));
        settle();
    }

    private CompletableFuture<AdminReport> deposit(final String asset, final long key)
    {
        return load.admin().ledger().deposit(1, asset, ONE, key);
    }

    private CompletableFuture<AdminReport> split(final String asset)
    {
        return actions().split(asset, 2, 1, new CorporateActionDesk.Payment(3, ONE, "USD"), 0);
    }

    private CorporateActionDesk actions()
    {
        return load.admin().corporateActions();
    }

    private BigDecimal balance(final int accountId, final String asset)
    {
        return await(load.operator.api().account(accountId)).balance(asset).balance();
    }
}
