package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.TradingHours;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Halts and kill switches reach shard 1 directly while no courier runs, and their copies come when one is back. */
class LateCopiesTest extends TwoTradersOnShards
{
    private static final Duration AUCTION = Duration.ofMinutes(10);

    @BeforeEach
    void fundTheBuyerAndStopTheCourier()
    {
        await(buyer.cancelOrder(buy("BBB", 50).orderId()));
        venue.stopCourier();
    }

    @Test
    void shouldNotTradeDuringAHaltThatEndsAnAuction()
    {
        done(operator.day().haltMarket());
        resume(Duration.ZERO);
        done(operator.day().haltMarket());
        resume(AUCTION);
        assertEquals(List.of(ExecType.NEW, ExecType.NEW), List.of(buy("BBB", 1).execType(), sell("BBB", 1).execType()));
        done(operator.day().haltMarket());

        catchUp();

        assertEquals(0, balance(buyerAccount, "BBB"));
        assertEquals(TradingPhase.HALTED, phase());
    }

    @Test
    void shouldNotBeginASecondAuction()
    {
        done(operator.day().haltMarket());
        resume(AUCTION);
        venue.shards.forEach((shard) -> shard.clock().advance(AUCTION));
        assertEquals(TradingPhase.CONTINUOUS, phase());

        catchUp();

        assertEquals(TradingPhase.CONTINUOUS, phase());
    }

    @Test
    void shouldEndAHaltByTheCopyOfAResumeThatTheShardHadMissed()
    {
        done(operator.day().haltMarket());
        venue.operator.shard(0).operator().day().resumeMarket(Duration.ZERO);
        awaitSent();
        assertEquals(TradingPhase.HALTED, phase());

        catchUp();

        assertEquals(TradingPhase.CONTINUOUS, phase());
    }

    @Test
    void shouldNotCancelWhatWasPlacedAfterTheRelease()
    {
        done(buyer.killSwitch(buyerAccount, true));
        done(operator.risk().kill(Scope.ACCOUNT, buyerAccount));
        operator.risk().release(Scope.ACCOUNT, buyerAccount);
        awaitSent();
        buyer.killSwitch(buyerAccount, false);
        // The courier must find both releases on shard 0. An order there follows the second one.
        await(buyer.cancelOrder(buy("AAA", 1).orderId()));
        final ExecutionReport order = buy("BBB", 1);
        assertEquals(ExecType.NEW, order.execType());

        catchUp();

        assertEquals(
            List.of(order.orderId()), await(buyer.openOrders(0)).stream().map(OpenOrder::orderId).toList());
    }

    @Test
    void shouldCancelForAKillThatTheShardHadMissed()
    {
        buy("BBB", 1);
        done(venue.operator.shard(0).operator().risk().kill(Scope.ACCOUNT, buyerAccount));
        venue.operator.shard(0).operator().risk().release(Scope.ACCOUNT, buyerAccount);
        awaitSent();

        catchUp();

        assertEquals(List.of(), await(buyer.openOrders(0)));
        assertEquals(RejectReason.NONE, buy("BBB", 1).rejectReason());
    }

    @Test
    void shouldKeepTheIdsThatWereUsedBeforeALateEndOfTheDay()
    {
        final NewOrder order = NewOrder.limit("BBB", Side.BUY, 1, "10").account(buyerAccount).clOrdId("once");
        atFirstShardAlone(GavelOperator::closeDay);
        venue.shards.forEach((shard) -> shard.clock().advance(Duration.ofMinutes(1)));
        await(buyer.cancelOrder(await(buyer.placeOrder(order)).orderId()));

        catchUp();

        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, await(buyer.placeOrder(order)).rejectReason());
    }

    @Test
    void shouldNotTakeAPhaseThatTheCalendarHasEndedSince()
    {
        atFirstShardAlone((first) -> first.day().setCalendar(0, TradingHours.standard(ZoneId.of("America/New_York"))));
        atFirstShardAlone((first) -> first.day().setPhase(0, TradingPhase.CLOSING_AUCTION));
        venue.shards.forEach((shard) -> shard.clock().advance(Duration.ofDays(7)));

        catchUp();

        assertEquals(await(venue.operator.shard(0).tradingStates()).instruments().get(0).phase(), phase());
    }

    private void atFirstShardAlone(final Function<GavelOperator, CompletableFuture<AdminReport>> command)
    {
        try (GavelClient first = GavelClient.connect(venue.context("operator").connectionId(7)))
        {
            done(command.apply(first.operator()));
        }
    }

    private void resume(final Duration auction)
    {
        operator.day().resumeMarket(auction);
        awaitSent();
    }

    // The answer to a resume or a release waits some seconds for its copies. A command behind it does not.
    private void awaitSent()
    {
        for (int id = 0; id < venue.shards.size(); id++)
        {
            done(venue.operator.shard(id).operator().hashState());
        }
    }

    private void catchUp()
    {
        venue.startCourier();
        await(venue.operator.shards().settled());
    }

    private TradingPhase phase()
    {
        return await(venue.operator.shard(1).tradingStates()).instruments().stream()
            .filter((each) -> each.instrument().symbol().equals("BBB")).findAny().orElseThrow().phase();
    }
}
