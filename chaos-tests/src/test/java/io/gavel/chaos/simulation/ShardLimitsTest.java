package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.DayRoll;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import static io.gavel.schema.RejectReason.DUPLICATE_CL_ORD_ID;
import static io.gavel.schema.RejectReason.NONE;
import static java.math.BigDecimal.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Shards allow no more than one engine, and do no request twice. */
class ShardLimitsTest extends TwoShards
{
    @BeforeEach
    void fund()
    {
        List.of("USD", "AAA", "BBB").forEach((each) -> load.done(load.admin().deposit(1, each, new BigDecimal(100))));
    }

    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void shouldShareOpenOrdersAndShowTheWholeLimit(final int value)
    {
        final RiskLimit limit = RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_OPEN_ORDERS, value);
        load.done(load.admin().risk().setLimit(limit));
        restart();

        assertEquals(List.of(value - value / 2, value / 2), List.of(accepted("AAA", 6), accepted("BBB", 6)));
        assertEquals(List.of(limit), await(trader().limits(Scope.ACCOUNT, 1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void shouldShareTheRateAndItsBurst(final int burst)
    {
        load.done(load.admin().risk().setLimit(RiskLimit.orderRate(Scope.PARTICIPANT, 1, 1, burst)));
        restart();

        assertEquals(burst - burst / 2, accepted("AAA", 6));
        assertEquals(burst / 2, accepted("BBB", 6));
        scene.pass(VirtualTime.SECOND);
        assertEquals(0, accepted("AAA", 6) + accepted("BBB", 6));
        scene.pass(VirtualTime.SECOND);
        assertEquals(List.of(1, 1), List.of(accepted("AAA", 6), accepted("BBB", 6)));
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCOUNT", "PARTICIPANT"})
    void shouldCountOrdersThatWereOpenBeforeTheLimit(final Scope scope)
    {
        assertEquals(4, accepted("BBB", 4));
        load.done(officer().api().operator().risk().setLimit(RiskLimit.of(scope, 1, LimitType.MAX_OPEN_ORDERS, 4)));
        assertEquals(0, accepted("AAA", 1));
        faults.killCourier(0);
        restart();
        assertEquals(0, accepted("AAA", 1));

        faults.startCourier(0);
        await(trader().massCancel(MassCancel.all()));
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(2, accepted("AAA", 4));
    }

    @Test
    void shouldTakeTurnsWithABurstOfOne()
    {
        scene.pass(VirtualTime.SECOND);
        load.done(load.admin().risk().setLimit(RiskLimit.orderRate(Scope.PARTICIPANT, 1, 1, 1)));
        load.done(load.admin().risk().setLimit(RiskLimit.orderRate(Scope.ACCOUNT, 1, 2, 1)));
        restart();
        int onFirst = 0;
        int onSecond = 0;
        for (int round = 0; round < 10; round++)
        {
            final int before = onFirst + onSecond;
            onFirst += accepted("AAA", 2);
            onSecond += accepted("BBB", 2);
            assertTrue(onFirst + onSecond <= before + 1);
            scene.pass(VirtualTime.SECOND / 2);
        }
        assertTrue(onFirst > 0 && onSecond > 0);
    }

    @Test
    void shouldGiveANewShardNoBurstThatIsUsed()
    {
        load.list("CCC");
        load.done(load.admin().risk().setLimit(RiskLimit.orderRate(Scope.ACCOUNT, 1, 1, 60)));
        final long beginNs = scene.time.nowNs();
        final int before = accepted("AAA", 30) + accepted("BBB", 30);
        load.done(add(newCluster()));
        settle();
        move("CCC", 2);

        assertTrue(before + accepted("CCC", 20) <= 60 + (scene.time.nowNs() - beginNs) / VirtualTime.SECOND);
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCOUNT", "PARTICIPANT"})
    void shouldTakeNoOrderUnderALowerLimitUntilAShardThatIsDownHasCounted(final Scope scope)
    {
        load.done(load.admin().risk().setLimit(RiskLimit.of(scope, 1, LimitType.MAX_OPEN_ORDERS, 10)));
        assertEquals(4, accepted("BBB", 4));
        takeSecondShardAway();
        load.done(load.admin().risk().setLimit(RiskLimit.of(scope, 1, LimitType.MAX_OPEN_ORDERS, 20)));
        assertEquals(1, accepted("AAA", 1));
        load.done(load.admin().risk().setLimit(RiskLimit.of(scope, 1, LimitType.MAX_OPEN_ORDERS, 5)));
        first.restart();
        assertEquals(RejectReason.SHARD_NOT_READY, place(sell("AAA")));

        // A late courier brings what it had found under the old limit.
        ask(0, ShardQueries.tellExcess(1, 0, Integer.MAX_VALUE, second.venue().shards().copies.cursor()));
        for (int round = 0; round < 100; round++)
        {
            assertEquals(0, accepted("AAA", 1));
            scene.pass(VirtualTime.SECOND / 4);
        }
        await(trader().massCancel(MassCancel.all()));
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(5, accepted("AAA", 4) + accepted("BBB", 4));
    }

    @Test
    void shouldNotRepeatARequestWhileTheShardOfItsSymbolsFormerBearerIsDown()
    {
        load.done(load.admin().ledger().deposit(2, "BBB", ONE, 7));
        rename("BBB", "OLD");
        load.done(load.admin().addAsset("BBB", 0));
        await(load.operator.api().assets());
        takeSecondShardAway();

        assertInstanceOf(OutOfReachException.class, assertThrows(
            CompletionException.class, () -> await(load.admin().ledger().deposit(2, "BBB", ONE, 7))).getCause());
    }

    @Test
    void shouldRefuseARestartedClientsRetryAfterEachMoveUnderAWindow()
    {
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.PARTICIPANT, 1, LimitType.CL_ORD_ID_WINDOW, 3)));
        assertEquals(4, accepted("AAA", 2) + accepted("BBB", 2));
        for (int round = 0; round < 4; round++)
        {
            assertEquals(NONE, place(sell("BBB").clOrdId("n" + round)));
            move("BBB", round % 2);
            restart();
            restartTrader();
            for (int earlier = Math.max(0, round - 2); earlier <= round; earlier++)
            {
                assertEquals(DUPLICATE_CL_ORD_ID, place(sell("BBB").clOrdId("n" + earlier)));
            }
        }
    }

    @Test
    void shouldRefuseTheIdOfAnOpenOrderThatARestartedClientHasRead()
    {
        assertEquals(NONE, place(sell("BBB").clOrdId("one")));
        restartTrader();
        await(trader().openOrders(1));

        assertEquals(DUPLICATE_CL_ORD_ID, place(sell("AAA").clOrdId("one")));
    }

    @Test
    void shouldGiveANewShardNoShareThatIsInUse()
    {
        load.list("CCC");
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_OPEN_ORDERS, 6)));
        assertEquals(6, accepted("AAA", 3) + accepted("BBB", 3));
        load.done(add(newCluster()));
        settle();
        move("CCC", 2);

        assertEquals(RejectReason.OPEN_ORDERS_LIMIT, place(sell("CCC")));
    }

    @Test
    void shouldNameTheShardThatLacksARestrictionAlsoWhenItIsRepeated()
    {
        final ShardClient officer = officer();
        faults.killCourier(0);
        assertLacking(officer.api().operator().risk().setAccountStatus(1, AccountStatus.SUSPENDED));
        assertLacking(officer.api().operator().risk().setAccountStatus(1, AccountStatus.SUSPENDED));

        scene.time.after(4 * VirtualTime.SECOND, () -> faults.startCourier(0));
        load.done(officer.api().operator().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 2, LimitType.RESTRICTED, 1)));
        assertEquals(RejectReason.RESTRICTED_INSTRUMENT, place(sell("BBB").account(2)));
    }

    @Test
    void shouldRefuseAnotherShardsClientOrderIdUntilTheDayEnds()
    {
        trader().placeOrder(sell("BBB").clOrdId("one").timeInForce(TimeInForce.IOC));
        assertEquals(DUPLICATE_CL_ORD_ID, place(sell("AAA").clOrdId("one")));
        assertEquals(NONE, place(sell("AAA").clOrdId("two")));
        final ReplaceOrder replace = ReplaceOrder.ofClOrdId("two").clOrdId("one").price(ONE).quantity(2);
        assertEquals(DUPLICATE_CL_ORD_ID, await(trader().replaceOrder(replace)).rejectReason());

        load.done(load.admin().closeDay());
        assertEquals(NONE, place(sell("AAA").clOrdId("one")));
    }

    @Test
    void shouldReuseAnotherShardsIdOnlyOnce()
    {
        final long orderId =
            await(trader().placeOrder(sell("BBB").clOrdId("one").timeInForce(TimeInForce.IOC))).orderId();
        final NewOrder again = sell("AAA").clOrdId("one").timeInForce(TimeInForce.IOC).reuseClOrdIdOf(orderId);

        assertEquals(List.of(NONE, DUPLICATE_CL_ORD_ID), List.of(place(again), place(again)));
    }

    @Test
    void shouldLetNoNewClientReuseTheIdOfAnOpenOrder()
    {
        final long orderId = await(trader().placeOrder(sell("BBB").clOrdId("one"))).orderId();
        final NewOrder again = sell("AAA").clOrdId("one").reuseClOrdIdOf(orderId);
        final GavelClient restarted = load.connect(1, false).api();
        await(restarted.listings());

        assertEquals(DUPLICATE_CL_ORD_ID, place(restarted, again));
        await(restarted.massCancel(MassCancel.all()));
        assertEquals(NONE, place(restarted, again));
        assertEquals(NONE, place(restarted, sell("AAA").clOrdId("two").reuseClOrdIdOf(Long.MAX_VALUE)));
    }

    @Test
    void shouldMoveTheIdsOfADelistedInstrument()
    {
        assertEquals(NONE, place(sell("AAA").clOrdId("one")));
        load.done(load.admin().instruments().delist("AAA"));
        move("AAA", 1);
        load.list("AAA");
        await(trader().listings());

        assertEquals(DUPLICATE_CL_ORD_ID, place(trader().shard(1), sell("AAA").clOrdId("one")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"AAA", "USD"})
    void shouldKnowARequestOnEachLaterHome(final String asset)
    {
        load.done(add(newCluster()));
        settle();
        load.done(load.admin().ledger().deposit(2, asset, ONE, 7));
        load.done(trader().transfer(1, 2, asset, ONE, 7));
        final BigDecimal once = await(trader().account(2)).balance(asset).balance();
        move(asset, 1);
        move(asset, 2);
        await(load.operator.api().shard(2).assets());
        await(trader().shard(2).assets());
        restart();

        load.done(load.operator.api().shard(2).operator().ledger().deposit(2, asset, ONE, 7));
        load.done(trader().shard(2).transfer(1, 2, asset, ONE, 7));
        assertEquals(once, await(trader().account(2)).balance(asset).balance());
    }

    @Test
    void shouldKeepWhatMovesOverARollThatDoesNotConcernIt()
    {
        final ZoneId zone = ZoneId.of("Etc/GMT-2");
        final Instant soon = Instant.ofEpochSecond(first.venue().timeNs() / VirtualTime.SECOND + 20);
        load.done(load.admin().day().setCalendar(1, TradingHours.standard(zone)));
        load.done(load.admin().instruments().setInstrument("AAA", 1, 0));
        load.done(load.admin().day().setRoll(new DayRoll(LocalTime.ofInstant(soon, zone), zone)));
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_DAY_LOTS, 1)));
        assertEquals(NONE, place(sell("AAA").clOrdId("one")));
        assertEquals(NONE, place(load.trader(3), NewOrder.limit("AAA", Side.BUY, 1, "0.50").account(3)));
        faults.killCourier(0);
        load.done(shards().move("AAA", 1));
        // This carries the beginning of the move along.
        load.done(load.admin().risk().setAccountStatus(6, AccountStatus.SUSPENDED));
        scene.pass(20 * VirtualTime.SECOND);
        faults.startCourier(0);
        settle();
        await(trader().listings());

        assertEquals(RejectReason.DAY_LOTS_LIMIT, place(sell("AAA")));
        assertEquals(DUPLICATE_CL_ORD_ID, place(trader().shard(1), sell("AAA").clOrdId("one")));
    }

    private void assertLacking(final CompletableFuture<AdminReport> answer)
    {
        final OutOfReachException failure = assertInstanceOf(
            OutOfReachException.class, assertThrows(CompletionException.class, () -> await(answer)).getCause());
        assertTrue(failure.mayBeDone() && failure.getMessage().contains("shard 1"), failure::toString);
    }

    private ShardClient officer()
    {
        final long id = await(load.admin().addParticipant("p5", "secret".toCharArray(), Role.RISK_OFFICER)).resultId();
        final ShardClient officer = load.connect((int)id, false);
        await(officer.api().shards().connected());

        return officer;
    }

    // It is back after 20 more seconds.
    private void takeSecondShardAway()
    {
        scene.pass(VirtualTime.SECOND);
        second.goDown(30 * VirtualTime.SECOND);
        while (second.venue().sessions().count() > 0)
        {
            second.close(second.venue().sessions().at(0).sessionId());
        }
        scene.pass(10 * VirtualTime.SECOND);
    }

    private void rename(final String asset, final String symbol)
    {
        load.done(load.admin().corporateActions().changeSymbol(asset, symbol, 0));
        scene.pass(VirtualTime.SECOND);
    }

    private void restart()
    {
        scene.shards.forEach(SimulatedShard::restart);
    }

    private void move(final String asset, final int shardId)
    {
        load.done(shards().move(asset, shardId));
        settle();
        await(trader().listings());
    }

    private int accepted(final String symbol, final int tries)
    {
        return (int)IntStream.range(0, tries).filter((i) -> NONE == place(sell(symbol))).count();
    }

    private static NewOrder sell(final String symbol)
    {
        return NewOrder.limit(symbol, Side.SELL, 1, "0.50").account(1);
    }

    private RejectReason place(final NewOrder order)
    {
        return place(trader(), order);
    }

    private RejectReason place(final GavelClient client, final NewOrder order)
    {
        return await(client.placeOrder(order)).rejectReason();
    }
}
