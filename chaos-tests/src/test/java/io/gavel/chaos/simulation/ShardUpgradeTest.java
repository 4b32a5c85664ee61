package io.gavel.chaos.simulation;

import io.gavel.client.AssetTotal;
import io.gavel.client.NewOrder;
import io.gavel.cluster.NodeBuild;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A venue of two shards gets each behaviour since the last release, shard by shard, while it trades. */
class ShardUpgradeTest extends TwoShards
{
    private static final int RELEASED = Feature.LAST_RELEASED;
    private static final List<String> SYMBOLS = List.of("AAA", "BBB");
    private static final int BUYER = 1;
    private static final int SELLER = 3;
    private static final int KILLED_WITH_COPY = 2;
    private static final int KILLED_WITHOUT_COPY = 4;
    private static final int SENDER = 5;

    @Override
    int behaviour()
    {
        return RELEASED;
    }

    @Test
    void shouldKeepSwitchesAndFundsIfNoCourierRunsUntilTheEnd()
    {
        upgrade(false);
    }

    @Test
    void shouldKeepSwitchesAndFundsIfACourierRunsBetweenTheSteps()
    {
        upgrade(true);
    }

    @Test
    void shouldEndNoNewerStopByTheCopiesOfAShardThatIsNotActivated()
    {
        final int newest = NodeBuild.newestBehaviour();
        faults.killCourier(0);
        second.upgrade();
        scene.pass(VirtualTime.SECOND);
        for (int version = RELEASED + 1; version <= newest; version++)
        {
            load.done(load.operator.api().shard(1).operator().activateBehaviour(version, version));
        }
        load.done(load.admin().risk().kill(Scope.ACCOUNT, BUYER));
        load.done(load.admin().risk().release(Scope.ACCOUNT, BUYER));
        load.done(load.admin().day().haltMarket());
        load.done(load.admin().day().resumeMarket(Duration.ZERO));
        load.done(load.operator.api().shard(1).operator().risk().kill(Scope.ACCOUNT, BUYER));
        load.done(load.operator.api().shard(1).operator().day().haltMarket());
        faults.startCourier(0);
        settle();

        assertTrue(second.venue().killSwitches().isKilled(Scope.ACCOUNT, BUYER));
        assertTrue(second.venue().markets().isHalted());
    }

    @ParameterizedTest
    @CsvSource({"AAA, 1", "BBB, 0"})
    void shouldActivateDuringAMoveAndEndIt(final String symbol, final int targetId)
    {
        final int version = NodeBuild.newestBehaviour();
        scene.shards.forEach(SimulatedShard::upgrade);
        scene.pass(VirtualTime.SECOND);
        List.of(1, 0).forEach((id) -> IntStream.range(RELEASED + 1, version).forEach((each) -> activate(id, each)));
        load.done(load.admin().ledger().deposit(SELLER, symbol, BigDecimal.TEN, 7));
        final BigDecimal once = balance(SELLER, symbol);
        faults.killCourier(0);
        load.done(shards().move(symbol, targetId));

        activate(1, version);
        faults.startCourier(0);
        scene.pass(10 * VirtualTime.SECOND);
        activate(0, version);
        settle();

        await(load.trader(SELLER).listings());
        assertEquals(RejectReason.NONE, place(SELLER, symbol, Side.SELL));
        load.done(load.admin().ledger().deposit(SELLER, symbol, BigDecimal.TEN, 7));
        assertEquals(once, balance(SELLER, symbol));
    }

    private void activate(final int shardId, final int version)
    {
        load.done(load.operator.api().shard(shardId).operator().activateBehaviour(version, version));
    }

    private void upgrade(final boolean isCarriedBetween)
    {
        List.of(BUYER, KILLED_WITH_COPY, KILLED_WITHOUT_COPY, SENDER).forEach(this::fundOnBothShards);
        SYMBOLS.forEach((symbol) -> load.done(load.admin().deposit(SELLER, symbol, BigDecimal.valueOf(100))));
        final BigDecimal cash = balance(SENDER, "USD");
        load.done(load.admin().risk().kill(Scope.ACCOUNT, KILLED_WITH_COPY));
        settle();
        faults.killCourier(0);
        load.done(load.admin().risk().kill(Scope.ACCOUNT, KILLED_WITHOUT_COPY));
        scene.shards.forEach(SimulatedShard::upgrade);
        scene.pass(VirtualTime.SECOND);

        for (int version = RELEASED + 1; version <= NodeBuild.newestBehaviour(); version++)
        {
            for (final int shardId : List.of(1, 0))
            {
                faults.killCourier(0);
                await(shards().moveFunds(SENDER, "USD", BigDecimal.TEN, 1 - shardId, shardId));
                activate(shardId, version);
                scene.shards.get(shardId).restart();
                assertTrue(inTransit() > 0);
                assertTradesButForTheKilled();
                assertEquals(cash, balance(SENDER, "USD"));
                if (isCarriedBetween)
                {
                    carry();
                }
            }
        }

        carry();
        assertEquals(await(shards().copiedHash(0)), await(shards().copiedHash(1)));
        for (final int accountId : List.of(KILLED_WITH_COPY, KILLED_WITHOUT_COPY))
        {
            load.done(load.admin().risk().release(Scope.ACCOUNT, accountId));
            SYMBOLS.forEach((symbol) -> assertEquals(RejectReason.NONE, place(accountId, symbol, Side.BUY)));
        }
        load.done(load.admin().withdraw(SENDER, "USD", cash));
        new ShardModel(scene.shards).checkTotals();
        new ShardModel(scene.shards).checkAccounts();
    }

    private void fundOnBothShards(final int accountId)
    {
        load.done(load.admin().deposit(accountId, "USD", BigDecimal.valueOf(2_000)));
        await(shards().moveFunds(accountId, "USD", BigDecimal.valueOf(1_000), 0, 1));
    }

    private void carry()
    {
        faults.startCourier(0);
        settle();
        scene.pass(VirtualTime.SECOND);
        assertEquals(0, inTransit());
        assertTradesButForTheKilled();
    }

    private long inTransit()
    {
        return await(shards().totals()).stream().mapToLong(AssetTotal::netSentMinor).sum();
    }

    private void assertTradesButForTheKilled()
    {
        for (final String symbol : SYMBOLS)
        {
            final BigDecimal before = balance(BUYER, symbol);
            assertEquals(RejectReason.NONE, place(SELLER, symbol, Side.SELL));
            assertEquals(RejectReason.ACCOUNT_KILLED, place(KILLED_WITH_COPY, symbol, Side.BUY));
            assertEquals(RejectReason.ACCOUNT_KILLED, place(KILLED_WITHOUT_COPY, symbol, Side.BUY));
            assertEquals(RejectReason.NONE, place(BUYER, symbol, Side.BUY));
            assertEquals(before.add(BigDecimal.ONE), balance(BUYER, symbol));
        }
    }

    private RejectReason place(final int accountId, final String symbol, final Side side)
    {
        return await(load.trader(accountId).placeOrder(NewOrder.limit(symbol, side, 1, "10").account(accountId)))
            .rejectReason();
    }

    private BigDecimal balance(final int accountId, final String asset)
    {
        return await(load.operator.api().account(accountId)).balance(asset).balance();
    }
}
