package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static io.gavel.schema.RejectReason.ACCOUNT_KILLED;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.Scope.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A shard that was away skips no stop, and commands that come late undo nothing newer. */
class ShardReturnTest extends TwoShards
{
    private static final List<String> SYMBOLS = List.of("AAA", "BBB");

    private GavelOperator at(final int shardId)
    {
        return load.operator.api().shard(shardId).operator();
    }

    private CompletableFuture<ExecutionReport> sell(final int shardId)
    {
        return trader().placeOrder(NewOrder.limit(SYMBOLS.get(shardId), Side.SELL, 1, "0.05").account(1));
    }

    private RejectReason sellAs(final String id)
    {
        return await(trader().placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "9").account(1).clOrdId(id)
            .timeInForce(TimeInForce.IOC))).rejectReason();
    }

    private void closeOnShardZero()
    {
        faults.killCourier(0);
        scene.pass(2 * SECOND);
        // Its sender ends before he can carry the copy, which an older client never does.
        final int day = first.venue().day();
        load.admin().closeDay();
        scene.until(() -> day != first.venue().day(), () -> "the close");
        load.operator.die();
    }

    private void bringCopyLate()
    {
        scene.pass(2 * SECOND);
        second.restart();
        faults.startCourier(0);
        scene.pass(SECOND);
        assertEquals(first.venue().shards().copies.cursor(), second.venue().shards().copies.cursor());
    }

    private long tradeOneAndOfferOne()
    {
        final long orderId = await(trader().placeOrder(
            NewOrder.limit("BBB", Side.SELL, 1, "9").account(1).timeInForce(TimeInForce.DAY))).orderId();
        assertEquals(NONE, await(sell(1)).rejectReason());

        return orderId;
    }

    private void endCarriers()
    {
        faults.killCourier(0);
        load.operator.die();
        scene.pass(11 * SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldApplyAMissedKillToAnOrderThatHasWaited(final int shardId)
    {
        scene.shards.get(shardId).goDown(4 * SECOND);
        load.done(at(1 - shardId).risk().kill(ACCOUNT, 1));

        assertEquals(ACCOUNT_KILLED, await(sell(shardId)).rejectReason());
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void shouldEndAnAuctionOnlyAfterAMissedSuspension(final int suspendedId, final int trades)
    {
        load.done(load.admin().day().halt("BBB"));
        load.done(load.admin().day().resumeTrading("BBB", Duration.ofSeconds(5)));
        await(sell(1));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "0.05").account(3)));
        second.goDown(10 * SECOND);
        at(0).risk().setAccountStatus(suspendedId, AccountStatus.SUSPENDED);
        scene.pass(12 * SECOND);

        assertEquals(trades, second.venue().matchId());
    }

    @Test
    void shouldTakeCancelsButNoOrdersUntilACourierComes()
    {
        final long orderId = await(sell(1)).orderId();
        endCarriers();
        second.goDown(4 * SECOND);
        scene.pass(20 * SECOND);
        second.restart();

        assertEquals(RejectReason.SHARD_NOT_READY, await(sell(1)).rejectReason());
        assertFalse(await(trader().cancelOrder(orderId)).isRejected());
        faults.startCourier(0);
        scene.pass(SECOND);
        assertEquals(NONE, await(sell(1)).rejectReason());
    }

    @Test
    void shouldTakeNoElectionOfAnIdleShardForAnAbsence()
    {
        load.clients.forEach(ShardClient::die);
        endCarriers();
        scene.pass(10 * SECOND);
        second.goDown(2 * SECOND);
        scene.pass(3 * SECOND);

        assertFalse(second.venue().shards().isBehind());
    }

    private void sendAsOlderCourier(final SimulatedShard shard, final Query<?, ?, ?> query)
    {
        final DirectBuffer message = query.message();
        shard.onIngress(shard.open(0, new ShardLink(scene, shard, 0, () -> {})),
            Arrays.copyOf(message.byteArray(), message.capacity()));
    }

    @Test
    void shouldOpenForACourierThatKnowsNoCatchingUp()
    {
        final ShardStatus target = ask(1, ShardQueries.status());
        final long cursor = target.copyCursor();
        final Query<?, ?, ?> emptyPage =
            ShardQueries.apply(0, ask(0, ShardQueries.copies(1, 0, cursor, false)), target, 0, cursor);
        endCarriers();
        scene.shards.forEach((each) -> each.goDown(4 * SECOND));
        scene.pass(5 * SECOND);
        sendAsOlderCourier(first, ShardQueries.sendings(1, 0, true));
        sendAsOlderCourier(second, ShardQueries.sendings(0, 0, true));
        // This one may be from before a kill.
        sendAsOlderCourier(second, emptyPage);

        assertEquals(NONE, await(sell(0)).rejectReason());
        assertEquals(RejectReason.SHARD_NOT_READY, await(sell(1)).rejectReason());
        second.restart();
        sendAsOlderCourier(second, emptyPage);
        assertEquals(NONE, await(sell(1)).rejectReason());
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true", "1, true"})
    void shouldLetTheCourierGoFirstAfterEachCut(final int shardId, final boolean isClientNew)
    {
        final SimulatedShard shard = scene.shards.get(shardId);
        for (int accountId = 1; accountId <= 2; accountId++)
        {
            scene.pass(4 * SECOND);
            shard.cutOff((id) -> 0 == id, 11 * SECOND);
            shard.cutOff((id) -> 0 != id, (isClientNew ? 11 : 8) * SECOND);
            load.done(at(1 - shardId).risk().kill(ACCOUNT, accountId));
            scene.pass(9 * SECOND);
            shard.restart();
            final ShardClient client =
                isClientNew ? new ShardClient(scene, first, 1, accountId, false) : load.clients.get(1);
            await(client.driven.connected());
            final NewOrder order = NewOrder.limit(SYMBOLS.get(shardId), Side.SELL, 1, "0.05").account(accountId);
            scene.until(() -> client.driven.links().isConnected(shardId), () -> "the trader's session");

            assertEquals(ACCOUNT_KILLED, await(client.api().placeOrder(order)).rejectReason());
        }
    }

    @Test
    void shouldHoldAReturningTraderOnlyOnceWhileNoCourierRuns()
    {
        scene.pass(4 * SECOND);
        endCarriers();
        for (final int seconds : new int[]{7, 1})
        {
            second.cutOff((id) -> 1 == id, 0);
            final CompletableFuture<ExecutionReport> held = sell(1);
            final CompletableFuture<ExecutionReport> other =
                load.trader(3).placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "9").account(3));
            scene.pass(SECOND);
            assertEquals(NONE, other.getNow(null).rejectReason());
            scene.pass(seconds * SECOND);
            assertEquals(NONE, held.getNow(null).rejectReason());
        }
    }

    @Test
    void shouldNameEachShardThatTradesOnWithoutARestriction()
    {
        load.done(add(newCluster()));
        settle();
        scene.pass(SECOND);
        scene.shards.subList(1, 3).forEach((each) -> each.cutOff((id) -> 0 == id, 60 * SECOND));

        for (final AdminReport report : List.of(await(load.admin().day().haltMarket()),
            await(load.admin().risk().setAccountStatus(1, AccountStatus.SUSPENDED))))
        {
            assertTrue(report.hasMissedShards());
            assertEquals("shard 1 is out of reach, shard 2 is out of reach", report.why());
        }
    }

    @Test
    void shouldTakeNoReasonForAMissedShard()
    {
        assertFalse(
            await(load.admin().because("shard 1 is out of reach").risk().kill(ACCOUNT, 1)).hasMissedShards());
    }

    @Test
    void shouldOpenForAnOperatorWithoutACourier()
    {
        faults.killCourier(0);
        scene.shards.forEach((each) -> each.goDown(4 * SECOND));

        assertEquals(NONE, await(sell(1)).rejectReason());
    }

    @Test
    void shouldCatchUpFromAThirdShardWhileShardZeroIsDown()
    {
        load.done(add(newCluster()));
        settle();
        scene.pass(SECOND);
        second.goDown(4 * SECOND);
        load.done(at(0).risk().kill(ACCOUNT, 1));
        scene.pass(SECOND);
        first.goDown(60 * SECOND);

        assertEquals(ACCOUNT_KILLED, await(sell(1)).rejectReason());
        assertFalse(first.isUp());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldEndNoNewerStopByCommandsThatHaveWaited(final int shardId)
    {
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        load.done(load.admin().day().haltMarket());
        scene.shards.get(shardId).goDown(10 * SECOND);
        load.admin().risk().release(ACCOUNT, 1);
        // Without a key, as an older SDK sends it.
        List.of(0, 1).forEach((id) -> at(id).day().resumeMarket(Duration.ZERO));
        scene.pass(2 * SECOND);
        load.done(at(1 - shardId).risk().kill(ACCOUNT, 1));
        load.done(at(1 - shardId).day().haltMarket());
        scene.pass(25 * SECOND);

        scene.shards.forEach((each) -> assertTrue(each.venue().killSwitches().isKilled(ACCOUNT, 1)));
        scene.shards.forEach((each) -> assertTrue(each.venue().markets().isHalted()));
    }

    @Test
    void shouldNameTheShardThatAKillHasNotReached()
    {
        second.goDown(30 * SECOND);

        assertEquals("shard 1 is out of reach", await(load.admin().risk().kill(ACCOUNT, 1)).why());
        assertTrue(await(load.trader(5).killSwitch(5, true).handle((report, failure) -> "" + failure))
            .contains("shard 1 is out of reach"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldCatchUpAfterAFreeze(final int shardId)
    {
        scene.pass(SECOND);
        scene.shards.get(shardId).restart();
        scene.shards.get(shardId).freeze(4 * SECOND);
        final CompletableFuture<ExecutionReport> queued = sell(shardId);
        scene.pass(SECOND);
        load.done(at(1 - shardId).risk().kill(ACCOUNT, 1));

        assertEquals(RejectReason.SHARD_NOT_READY, await(queued).rejectReason());
        scene.pass(SECOND / 2);
        assertFalse(scene.shards.get(shardId).venue().shards().isBehind());
        assertEquals(ACCOUNT_KILLED, await(sell(shardId)).rejectReason());
        scene.pass(2 * SECOND);
        load.done(at(shardId).risk().release(ACCOUNT, 1));
    }

    @Test
    void shouldRefuseTheRetryOfAReusedIdAfterALateClose()
    {
        final NewOrder order =
            NewOrder.limit("BBB", Side.SELL, 1, "9").account(1).clOrdId("twice").timeInForce(TimeInForce.IOC);
        closeOnShardZero();
        order.reuseClOrdIdOf(await(trader().placeOrder(order)).orderId());
        assertEquals(NONE, await(trader().placeOrder(order)).rejectReason());
        bringCopyLate();

        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, await(trader().placeOrder(order)).rejectReason());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_030})
    void shouldKeepTheNewDaysOrdersAndUsedLimitsAfterALateClose(final int laterReports)
    {
        load.done(load.admin().risk().setLimit(RiskLimit.of(ACCOUNT, 1, LimitType.MAX_DAY_LOTS, 4)));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 2, "0.05").account(3)));
        tradeOneAndOfferOne();
        closeOnShardZero();
        final long newId = tradeOneAndOfferOne();
        for (int i = 0; i < laterReports; i++)
        {
            sellAs("refused");
        }
        bringCopyLate();

        assertEquals(List.of(newId), await(trader().openOrders(1)).stream().map(OpenOrder::orderId).toList());
        for (final RejectReason expected : List.of(NONE, NONE, RejectReason.DAY_LOTS_LIMIT))
        {
            assertEquals(expected, await(sell(1)).rejectReason());
        }
    }

    @Test
    void shouldCountATradeWhoseReportsAreGoneAfterALateClose()
    {
        load.done(load.admin().risk().setLimit(RiskLimit.of(ACCOUNT, 1, LimitType.MAX_DAY_LOTS, 2)));
        await(load.trader(5).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "0.05").account(5)));
        await(sell(1));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "0.05").account(3)));
        closeOnShardZero();
        await(sell(1));
        for (int i = 0; i < 1_030; i++)
        {
            load.trader(3).shard(1).cancelOrder(1);
            sellAs("refused");
        }
        bringCopyLate();

        assertEquals(2, second.venue().matchId());
        assertEquals(NONE, await(sell(1)).rejectReason());
        assertEquals(RejectReason.DAY_LOTS_LIMIT, await(sell(1)).rejectReason());
    }

    @Test
    void shouldFreeOnlyTheOldDaysIdsByALateClose()
    {
        assertEquals(NONE, sellAs("old"));
        closeOnShardZero();
        assertEquals(NONE, sellAs("new"));
        faults.startCourier(0);
        scene.pass(SECOND);
        second.restart();

        assertEquals(List.of(NONE, RejectReason.DUPLICATE_CL_ORD_ID), List.of(sellAs("old"), sellAs("new")));
    }
}
