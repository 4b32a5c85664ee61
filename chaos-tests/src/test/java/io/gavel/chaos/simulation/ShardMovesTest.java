package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.engine.Venue;
import io.gavel.engine.instrument.TradingState;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An instrument moves with all that belongs to it. Every shard restarts from a snapshot after each move. */
class ShardMovesTest extends TwoShards
{
    private static final int AAA = 3;

    @BeforeEach
    void fund()
    {
        load.done(load.admin().deposit(1, "USD", BigDecimal.valueOf(100_000)));
        load.done(load.admin().deposit(3, "AAA", BigDecimal.valueOf(1_000)));
    }

    @Test
    void shouldTakeAHaltAndRefuseOtherChangesWhileItMoves()
    {
        move(1);
        faults.killCourier(0);
        load.done(shards().move("AAA", 0));
        first.restart();

        assertEquals(INSTRUMENT_HALTED, place(buy(1)));
        assertEquals(ACTION_UNDER_WAY, await(limit(Scope.ACCOUNT, LimitType.MAX_ORDER_LOTS, 1)).rejectReason());
        assertEquals(ACTION_UNDER_WAY, await(collar()).rejectReason());
        assertEquals(ACTION_UNDER_WAY, await(load.admin().day().resumeTrading("AAA", Duration.ZERO)).rejectReason());
        load.done(load.admin().day().halt("AAA"));
        faults.startCourier(0);
        settle();
        assertEquals(INSTRUMENT_HALTED, place(buy(1)));
        move(1);
        load.done(load.admin().day().resumeTrading("AAA", Duration.ZERO));
        assertEquals(NONE, place(buy(1)));
    }

    @ParameterizedTest
    @EnumSource(names = {"ACCOUNT", "PARTICIPANT"})
    void shouldGoOnWithTheDayThereAndBack(final Scope scope)
    {
        load.done(limit(scope, LimitType.MAX_DAY_LOTS, 10));
        trade(4, "10");
        move(1);
        trade(5, "10");
        move(0);

        assertEquals(List.of(DAY_LOTS_LIMIT, NONE), List.of(place(buy(2)), place(buy(1))));
        assertEquals(9, state().day().volumeLots());
        assertEquals(1, await(load.operator.api().limits(scope, 1)).size());
    }

    @Test
    void shouldLeaveADayBehindThatEndsMeanwhile()
    {
        load.done(limit(Scope.ACCOUNT, LimitType.MAX_DAY_LOTS, 10));
        trade(10, "10");
        faults.killCourier(0);
        load.done(shards().move("AAA", 1));
        load.done(load.admin().closeDay());
        faults.startCourier(0);
        settle();

        assertEquals(NONE, place(buy(10)));
        assertEquals(0, state().day().volumeLots());
    }

    @Test
    void shouldGoOnWithAVolatilityAuction()
    {
        load.done(collar());
        trade(1, "12");
        final long untilNs = state().phaseUntilNs();
        move(1);

        assertEquals(TradingPhase.VOLATILITY_AUCTION, state().phase());
        assertEquals(untilNs, state().phaseUntilNs());
    }

    @Test
    void shouldRememberASplitUnlessTheOrderNamesItsShard()
    {
        final long known = split();
        move(1);
        assertEquals(CORPORATE_ACTION_MISSED, place(buy(1).knownActionId(0)));
        assertEquals(NONE, place(buy(1).knownActionId(known)));
        assertEquals(NONE, place(trader().shard(1), buy(1).knownActionId(0)));

        split();
        assertEquals(CORPORATE_ACTION_MISSED, place(buy(1).knownActionId(known)));
        move(0);
        assertEquals(CORPORATE_ACTION_MISSED, place(buy(1).knownActionId(known)));
    }

    @Test
    void shouldKeepTradeIdsRisingOverMovesAndRestores()
    {
        final long before = trade(1, "10");
        move(1);
        final int kept = second.logLength();
        final long lost = trade(1, "10");
        restore(second, second.backup().subList(0, kept));
        await(shards().reconcile());
        final long restored = trade(1, "10");
        move(0);
        final long back = trade(1, "10");

        assertTrue(before < lost && lost < restored && restored < back);
        load.done(load.admin().ledger().bustTrade(back, "AAA"));
    }

    @Test
    void shouldRefuseTheDaysClientOrderIdsOnEachLaterShard()
    {
        // A shard that is filled after this hashes under other salts.
        load.done(load.admin().setPassword(3, "another".toCharArray()));
        load.done(add(newCluster()));
        settle();
        final List<String> ids = List.of("alone", "n1000", "n1100", "n1199");
        assertEquals(NONE, placeForThird("alone"));
        for (int i = 1_000; i < 1_200; i++)
        {
            assertEquals(NONE, placeForThird("n" + i));
        }
        move(1);
        move(2);

        ids.forEach((id) -> assertEquals(DUPLICATE_CL_ORD_ID, placeForThird(id)));
        assertEquals(List.of(NONE, NONE), List.of(placeForThird("n1200"), place(buy(1).clOrdId("alone"))));
        load.done(load.admin().closeDay());
        ids.forEach((id) -> assertEquals(NONE, placeForThird(id)));
    }

    @Test
    void shouldGiveRestoredShardsTheTermsAgain()
    {
        load.done(add(newCluster()));
        settle();
        load.done(collar());
        load.done(limit(Scope.ACCOUNT, LimitType.MAX_ORDER_LOTS, 5));
        final List<Integer> kept = scene.shards.stream().map(SimulatedShard::logLength).toList();
        move(1);
        move(0);
        faults.killCourier(0);
        restore(first, first.backup().subList(0, kept.get(0)));
        restore(second, second.backup().subList(0, kept.get(1)));
        await(shards().reconcile());

        assertEquals(List.of(ORDER_LOTS_LIMIT, NONE), List.of(place(buy(6)), place(buy(5))));
        assertEquals(5_000, state().collar.staticBandBps());
    }

    private RejectReason placeForThird(final String clOrdId)
    {
        return place(load.trader(5), NewOrder.limit("AAA", Side.BUY, 1, "0.01").account(5).clOrdId(clOrdId));
    }

    private void move(final int shardId)
    {
        load.done(shards().move("AAA", shardId));
        settle();
        scene.shards.forEach(SimulatedShard::restart);
        scene.pass(3 * VirtualTime.SECOND);
    }

    private long split()
    {
        return await(load.admin().corporateActions().split("AAA", 2, 1, Payment.NONE, 0)).resultId();
    }

    private CompletableFuture<AdminReport> collar()
    {
        return load.admin().instruments().setCollar("AAA", new Collar(BigDecimal.TEN, 5_000, 100, Duration.ofHours(1)));
    }

    private CompletableFuture<AdminReport> limit(final Scope scope, final LimitType type, final long value)
    {
        return load.admin().risk().setLimit(RiskLimit.of(scope, 1, type, value).on("AAA"));
    }

    /** Gives the id of the newest trade. */
    private long trade(final long lots, final String price)
    {
        assertEquals(NONE, place(load.trader(3), NewOrder.limit("AAA", Side.SELL, lots, price).account(3)));
        assertEquals(NONE, place(NewOrder.limit("AAA", Side.BUY, lots, price).account(1)));

        return home().lineage().trades().id(home().matchId());
    }

    private static NewOrder buy(final long lots)
    {
        return NewOrder.limit("AAA", Side.BUY, lots, "10").account(1);
    }

    private RejectReason place(final NewOrder order)
    {
        return place(trader(), order);
    }

    private RejectReason place(final GavelClient client, final NewOrder order)
    {
        await(client.listings());

        return await(client.placeOrder(order)).rejectReason();
    }

    private Venue home()
    {
        return scene.shards.get(first.venue().shards().homeOf(AAA)).venue();
    }

    private TradingState state()
    {
        return home().instruments().listedOfBase(AAA).get(0).trading();
    }
}
