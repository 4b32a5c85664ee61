package io.gavel.chaos.simulation;

import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.WorthType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.schema.WorthType.MAX_DAY_WORTH;
import static io.gavel.schema.WorthType.MAX_OPEN_WORTH;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The shards together allow no more than a worth limit. Each order here is worth 1 USD. */
class ShardWorthTest extends TwoShards
{
    @BeforeEach
    void fund()
    {
        load.list("CCC");
        List.of("AAA", "BBB", "CCC").forEach((each) -> load.done(load.admin().deposit(1, each, new BigDecimal(100))));
        await(trader().listings());
    }

    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @ParameterizedTest
    @EnumSource(names = {"MAX_DAY_WORTH", "MAX_OPEN_WORTH"})
    void shouldGiveEachShardItsShare(final WorthType type)
    {
        limit(type, 6);
        assertEquals(List.of(2, 1, 3), List.of(offer("AAA", 2), offer("CCC", 9), offer("BBB", 9)));
        assertEquals("3/3 3/3", shares());
    }

    @Test
    void shouldKeepTheUseOnTheShardThatAnInstrumentLeaves()
    {
        limit(MAX_DAY_WORTH, 6);
        trade("AAA", 3);
        move("AAA", 1);
        scene.shards.forEach(SimulatedShard::restart);
        assertEquals("3/3 0/3", shares());
        trade("AAA", 2);
        move("AAA", 0);
        assertEquals(List.of(0, 1), List.of(offer("AAA", 9), offer("BBB", 9)));
        load.done(load.admin().closeDay());
        assertEquals("0/3 0/3", shares());
    }

    @Test
    void shouldBlockAllShardsWhileOneIsAboveItsShare()
    {
        trade("BBB", 5);
        limit(MAX_DAY_WORTH, 6);
        scene.shards.forEach(SimulatedShard::restart);
        assertEquals(0, offer("AAA", 1) + offer("BBB", 1));
        assertEquals("0/3! 5/3", shares());
        limit(MAX_DAY_WORTH, 10);
        assertEquals(5, offer("AAA", 9));
    }

    @Test
    void shouldBlockAfterACorrectionBeyondAShare()
    {
        limit(MAX_DAY_WORTH, 6);
        trade("BBB", 1);
        correctLastTrade(5);
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals("0/3! 5/3", shares());
        load.done(load.admin().closeDay());
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(3, offer("AAA", 9));
    }

    @Test
    void shouldGiveANewShardNoShareThatIsInUse()
    {
        limit(MAX_OPEN_WORTH, 6);
        assertEquals(6, offer("AAA", 9) + offer("BBB", 9));
        load.done(add(newCluster()));
        settle();
        move("CCC", 2);
        assertEquals(0, offer("CCC", 9));
        await(trader().massCancel(MassCancel.all()));
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(2, offer("CCC", 9));
    }

    @Test
    void shouldBringANewShardALimitInAnAssetThatIsAddedWhileItIsFilled()
    {
        faults.killCourier(0);
        load.done(add(newCluster()));
        load.done(load.admin().addAsset("CHF", 2));
        await(load.operator.api().assets());
        set(new WorthLimit(Scope.ACCOUNT, 1, MAX_DAY_WORTH, "CHF", new BigDecimal(6)));
        faults.startCourier(0);
        settle();
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals("0/2 0/2 0/2", shares());
    }

    @Test
    void shouldKeepTheShareOfAShardThatIsAwayAndWaitForItUnderALowerLimit()
    {
        limit(MAX_DAY_WORTH, 10);
        trade("BBB", 5);
        second.goDown(30 * VirtualTime.SECOND);
        while (second.venue().sessions().count() > 0)
        {
            second.close(second.venue().sessions().at(0).sessionId());
        }
        scene.pass(10 * VirtualTime.SECOND);
        assertEquals(1, offer("AAA", 1));
        assertEquals("1/5 ?/5", shares());
        limit(MAX_DAY_WORTH, 6);
        assertEquals(RejectReason.SHARD_NOT_READY, sell("AAA"));
    }

    @Test
    void shouldGiveARestoredShardTheLimitAndTheMoveAgain()
    {
        trade("BBB", 1);
        trade("AAA", 2);
        final int kept = second.logLength();
        limit(MAX_DAY_WORTH, 6);
        move("AAA", 1);
        assertEquals(2, offer("BBB", 9));
        restore(second, second.backup().subList(0, kept));
        await(shards().reconcile());
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals("2/3 1/3", shares());
        assertEquals(3, offer("AAA", 9) + offer("CCC", 9));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldTakeNoOrderBesideThoseThatARestoreBringsBack(final int shardId)
    {
        final SimulatedShard shard = scene.shards.get(shardId);
        final List<String> symbols = List.of("AAA", "BBB");
        assertEquals(6, offer(symbols.get(shardId), 6));
        final int kept = shard.logLength();
        await(trader().massCancel(MassCancel.all()));
        limit(MAX_OPEN_WORTH, 6);
        faults.killCourier(0);
        restore(shard, shard.backup().subList(0, kept));
        await(shards().reconcile());
        assertEquals(0, offer(symbols.get(1 - shardId), 9));
    }

    @Test
    void shouldTakeNoOrderOnAShardThatARestoreMadeForgetABlock()
    {
        final SimulatedShard shard = scene.shards.get(0);
        limit(MAX_DAY_WORTH, 6);
        trade("BBB", 1);
        final int kept = shard.logLength();
        correctLastTrade(6);
        scene.pass(2 * VirtualTime.SECOND);
        faults.killCourier(0);
        restore(shard, shard.backup().subList(0, kept));
        await(shards().reconcile());
        assertEquals(0, offer("AAA", 9));
        assertEquals("0/3! 6/3", shares());
    }

    @Test
    void shouldTakeNoOrderBeyondTheLimitOnceACorrectionIsAnswered()
    {
        limit(MAX_DAY_WORTH, 6);
        trade("BBB", 1);
        faults.killCourier(0);
        correctLastTrade(6);
        assertEquals(0, offer("AAA", 9));
    }

    @Test
    void shouldListMoreLimitsThanFitAPage()
    {
        final List<WorthLimit> all = new ArrayList<>();
        while (all.size() < 140)
        {
            final long accountId = await(load.admin().addAccount(1)).resultId();
            List.of(MAX_DAY_WORTH, MAX_OPEN_WORTH).forEach(
                (type) -> all.add(new WorthLimit(Scope.ACCOUNT, accountId, type, "USD", new BigDecimal("1.25"))));
        }
        all.forEach(this::set);
        assertEquals(all, await(trader().worthLimits(-1)).stream().map(WorthUse::limit).toList());
        assertEquals(await(trader().worthLimits(1)), await(load.operator.api().worthLimits(-1)));
        assertEquals(List.of(), await(load.trader(3).worthLimits(-1)));
    }

    private void correctLastTrade(final int price)
    {
        final long matchId = second.venue().lineage().trades().id(second.venue().matchId());
        load.done(load.admin().ledger().correctTrade(matchId, "BBB", new BigDecimal(price), BigDecimal.ONE));
    }

    private void limit(final WorthType type, final int amount)
    {
        set(new WorthLimit(Scope.PARTICIPANT, 1, type, "USD", new BigDecimal(amount)));
    }

    private void set(final WorthLimit limit)
    {
        load.done(load.admin().risk().setWorthLimit(limit));
    }

    // Each shard's use and share, with a mark if it is blocked.
    private String shares()
    {
        return await(trader().worthLimits(1)).get(0).shares().stream()
            .map((each) -> (null == each.used() ? "?" : each.used().intValueExact()) + "/" +
                each.amount().intValueExact() + (each.isBlocked() ? "!" : "")).collect(Collectors.joining(" "));
    }

    private void move(final String asset, final int shardId)
    {
        load.done(shards().move(asset, shardId));
        settle();
        await(trader().listings());
        await(load.trader(3).listings());
    }

    private void trade(final String symbol, final int count)
    {
        assertEquals(count, offer(symbol, count));
        assertEquals(RejectReason.NONE,
            await(load.trader(3).placeOrder(NewOrder.limit(symbol, Side.BUY, count, "1").account(3))).rejectReason());
    }

    private int offer(final String symbol, final int tries)
    {
        return (int)IntStream.range(0, tries).filter((i) -> RejectReason.NONE == sell(symbol)).count();
    }

    private RejectReason sell(final String symbol)
    {
        return await(trader().placeOrder(NewOrder.limit(symbol, Side.SELL, 1, "1").account(1))).rejectReason();
    }
}
