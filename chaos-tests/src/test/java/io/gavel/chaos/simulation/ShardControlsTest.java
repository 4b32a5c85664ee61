package io.gavel.chaos.simulation;

import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.engine.Exchange;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static io.gavel.schema.RejectReason.ACCOUNT_KILLED;
import static io.gavel.schema.RejectReason.INSTRUMENT_HALTED;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.Scope.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Kill switches and the market's halt end up as on one engine, in whatever order the shards hear of them. */
class ShardControlsTest extends TwoShards
{
    private GavelOperator at(final int shardId)
    {
        return load.operator.api().shard(shardId).operator();
    }

    private RejectReason sell(final String symbol)
    {
        return await(trader().placeOrder(NewOrder.limit(symbol, Side.SELL, 1, "9").account(1))).rejectReason();
    }

    private void catchUp()
    {
        scene.shards.forEach(SimulatedShard::restart);
        faults.startCourier(0);
        settle();
    }

    private void assertOrders(final RejectReason reason)
    {
        assertEquals(List.of(reason, reason), List.of(sell("AAA"), sell("BBB")));
        assertEquals(await(shards().copiedHash(0)), await(shards().copiedHash(1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldGoOnEverywhereByTheWordOfOneShard(final int shardId)
    {
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        load.done(load.admin().day().haltMarket());
        assertEquals(RejectReason.ALREADY_SO, await(load.admin().day().haltMarket()).rejectReason());
        load.done(at(shardId).risk().release(ACCOUNT, 1));
        load.done(at(shardId).day().resumeMarket(Duration.ZERO));
        settle();

        assertOrders(NONE);
    }

    @Test
    void shouldCancelNothingForAKillWhoseReleaseIsPagesBehindIt()
    {
        faults.killCourier(0);
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        IntStream.range(0, 200).forEach((i) -> load.admin().addAccount(2));
        load.done(load.admin().addAccount(2));
        load.done(load.admin().risk().release(ACCOUNT, 1));
        sell("BBB");
        catchUp();

        assertEquals(1, second.venue().orders().openCount());
    }

    @Test
    void shouldKeepAStopThatIsNewerThanTheCopiesAndSpreadIt()
    {
        faults.killCourier(0);
        load.done(at(0).day().haltMarket());
        load.done(at(0).day().resumeMarket(Duration.ZERO));
        load.done(at(1).day().haltMarket());
        assertNotEquals(await(shards().copiedHash(0)), await(shards().copiedHash(1)));
        catchUp();

        assertOrders(INSTRUMENT_HALTED);
    }

    @Test
    void shouldCloseTheDayEverywhereBeforeItAnswers()
    {
        final NewOrder order = NewOrder.limit("BBB", Side.SELL, 1, "0.01").account(1).clOrdId("once")
            .timeInForce(TimeInForce.IOC);
        assertOrders(NONE);
        faults.killCourier(0);

        assertEquals(2, await(load.admin().closeDay()).resultId());
        await(trader().placeOrder(order));
        sell("BBB");
        catchUp();

        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, await(trader().placeOrder(order)).rejectReason());
        assertEquals(1, second.venue().orders().openCount());
    }

    @Test
    void shouldSuspendEverywhereWithoutACourier()
    {
        faults.killCourier(0);
        load.done(load.admin().risk().setAccountStatus(1, AccountStatus.SUSPENDED));

        assertNotEquals(NONE, sell("BBB"));
    }

    @Test
    void shouldTellOfAKillThatOnlyAFurtherShardHas()
    {
        faults.killCourier(0);
        load.done(at(1).risk().kill(Scope.PARTICIPANT, first.venue().accounts().participantId(1)));

        assertTrue(await(trader().isKilled()));
    }

    @Test
    void shouldAgreeOnAKillThatARestoredShardZeroHasNeverLogged()
    {
        faults.killCourier(0);
        restore(first, first.backup());
        second.goDown(20 * SECOND);
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        load.done(at(0).risk().release(ACCOUNT, 1));
        scene.pass(25 * SECOND);
        await(shards().reconcile());
        catchUp();

        assertOrders(sell("AAA"));
    }

    @Test
    void shouldReconcileMoreKillsThanAPageHolds()
    {
        final long[] ids = IntStream.range(0, 100).mapToLong((i) -> await(at(0).addAccount(2)).resultId()).toArray();
        faults.killCourier(0);
        LongStream.of(ids).forEach((id) -> load.done(at(1).risk().kill(ACCOUNT, id)));
        restore(first, first.backup());
        await(shards().reconcile());

        assertEquals(second.venue().killSwitches().hash(), first.venue().killSwitches().hash());
    }

    @Test
    void shouldSpreadAStopWhileShardZeroIsDown()
    {
        final SimulatedShard third = newCluster();
        load.done(add(third));
        settle();
        scene.pass(SECOND);
        first.goDown(20 * SECOND);
        load.done(at(1).risk().kill(ACCOUNT, 1));
        scene.pass(2 * SECOND);

        assertTrue(third.venue().killSwitches().isKilled(ACCOUNT, 1));
        settle();
        assertOrders(ACCOUNT_KILLED);
    }

    @Test
    void shouldLetNoTraderReleaseTheVenuesKillOnAShardThatLags()
    {
        faults.killCourier(0);
        load.done(at(0).risk().kill(ACCOUNT, 1));
        await(trader().shard(1).killSwitch(1, true));
        await(trader().shard(1).killSwitch(1, false));
        catchUp();

        assertOrders(ACCOUNT_KILLED);
    }

    @Test
    void shouldNotEndANewerKillByAReleaseThatWaitedForItsShard()
    {
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        second.goDown(30 * SECOND);
        load.done(load.admin().risk().release(ACCOUNT, 1));
        load.done(at(0).risk().kill(ACCOUNT, 1));
        scene.pass(45 * SECOND);

        assertOrders(ACCOUNT_KILLED);
    }

    @Test
    void shouldNotKillAgainWhenShardZeroIsBack()
    {
        first.goDown(30 * SECOND);
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        load.done(load.admin().risk().release(ACCOUNT, 1));
        sell("BBB");
        scene.pass(45 * SECOND);

        assertEquals(1, second.venue().orders().openCount());
        assertOrders(NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldKeepAHaltThatWasGivenAfterARestore(final int shardId)
    {
        load.done(load.admin().day().haltMarket());
        final List<Consumer<Exchange>> backup = scene.shards.get(shardId).backup();
        load.done(load.admin().day().resumeMarket(Duration.ZERO));
        faults.killCourier(0);
        restore(scene.shards.get(shardId), backup);
        await(at(shardId).day().haltMarket());
        await(shards().reconcile());

        assertOrders(INSTRUMENT_HALTED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldBringBackAKillThatARestoreLostBeforeItWasCopied(final int shardId)
    {
        faults.killCourier(0);
        final List<Consumer<Exchange>> backup = scene.shards.get(shardId).backup();
        load.done(load.admin().risk().kill(ACCOUNT, 1));
        restore(scene.shards.get(shardId), backup);
        await(shards().reconcile());

        assertOrders(ACCOUNT_KILLED);
    }
}
