package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Short stories in which {@link Comparison} has found a difference. */
class ComparedStoriesTest extends TwoShards
{
    @Test
    void shouldKeepOtherInstrumentsDailyLimitsAtTheFirstNewDay()
    {
        load.done(load.admin().deposit(1, "USD", BigDecimal.TEN));
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_DAY_LOTS, 1)));
        await(load.trader(3).placeOrder(NewOrder.limit("AAA", Side.SELL, 1, "1").account(3)));
        final NewOrder buy = NewOrder.limit("AAA", Side.BUY, 1, "1").account(1);
        assertEquals(RejectReason.NONE, await(trader().placeOrder(buy)).rejectReason());
        first.restart();

        load.done(load.admin().day().setCalendar(1, TradingHours.standard(ZoneId.of("Europe/Berlin"))));

        first.compare();
        assertEquals(RejectReason.DAY_LOTS_LIMIT, await(trader().placeOrder(buy)).rejectReason());
    }

    @Test
    void shouldListAGroupThatOnlyAFurtherShardUses()
    {
        load.done(load.admin().instruments().setInstrument("BBB", 1, 0));

        assertEquals(List.of(0, 1), await(trader().groups()).stream().map(InstrumentGroup::groupId).toList());
    }

    @Test
    void shouldGiveAMovingInstrumentTheAuctionOfTheMarketsResume()
    {
        load.done(shards().move("AAA", 1));
        faults.killCourier(0);
        load.done(load.admin().day().haltMarket());
        load.done(load.admin().day().resumeMarket(Duration.ofMinutes(10)));
        faults.startCourier(0);
        settle();

        assertEquals(List.of(TradingPhase.VOLATILITY_AUCTION),
            await(trader().tradingStates()).instruments().stream().map(TradingState::phase).distinct().toList());
    }

    @Test
    void shouldSplitAShareThatHasJustPaidADividend()
    {
        load.done(load.admin().deposit(1, "AAA", BigDecimal.valueOf(1_000)));
        load.done(load.admin().corporateActions()
            .payDividend("BBB", new CorporateActionDesk.Payment(1, BigDecimal.ONE, "AAA"), 0));

        load.done(load.admin().corporateActions().split("AAA", 2, 1, CorporateActionDesk.Payment.NONE, 0));
    }

    @Test
    void shouldCountADividendInSharesForThePositionAtOnce()
    {
        load.done(load.admin().deposit(3, "AAA", BigDecimal.valueOf(1_000)));
        final Account before = await(trader().account(1));
        final long position = before.balance("AAA").balance().add(before.balance("BBB").balance()).longValue();
        load.done(
            load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_POSITION_LOTS, position + 1)));
        load.done(load.admin().corporateActions()
            .payDividend("BBB", new CorporateActionDesk.Payment(3, BigDecimal.ONE, "AAA"), 0));

        final NewOrder buy = NewOrder.limit("AAA", Side.BUY, 1, "0.01").account(1);
        assertEquals(RejectReason.NONE, await(trader().placeOrder(buy)).rejectReason());
        assertEquals(RejectReason.POSITION_LIMIT, await(trader().placeOrder(buy)).rejectReason());
    }

    @Test
    void shouldNameTheSilentShardThatMayHaveAnOrder()
    {
        second.goDown(60 * VirtualTime.SECOND);

        final String failure = await(trader().orderByClOrdId("none").handle((order, cause) -> "" + cause));

        assertTrue(failure.contains("shard 1 is out of reach"), failure);
    }
}
