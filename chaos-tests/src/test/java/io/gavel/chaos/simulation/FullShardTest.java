package io.gavel.chaos.simulation;

import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.engine.Venue;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Shards that are full, and have used about half of their reserve. */
class FullShardTest extends TwoShards
{
    private static void fill(final SimulatedShard shard)
    {
        shard.append((exchange, nowNs) ->
        {
            final Venue venue = exchange.venue();
            venue.accountExposures().restorePeak(200_000);
            venue.participants().idBlocks().restorePeak(1 << 20);
            venue.capacity().measure(venue);
            venue.capacity().bytes(venue.capacity().usedBytes() - (9 << 20));
        });
    }

    @AfterEach
    void compareNodes()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @Test
    void shouldTakeANewLimitEverywhere()
    {
        scene.shards.forEach(FullShardTest::fill);

        load.done(load.admin().risk().setLimit(new RiskLimit(Scope.ACCOUNT, 1, LimitType.RESTRICTED, null, 1, 0)));

        assertEquals(1, second.venue().accountLimits().get(1, 0, LimitType.RESTRICTED));
    }

    @Test
    void shouldTradeNothingWhileALimitWaitsBehindACopyThatHasNoRoom()
    {
        final long restingId = buy().orderId();
        fill(second);
        final var atFirst = load.operator.api().shard(0).operator();
        IntStream.range(0, 200).forEach((i) -> atFirst.addAccount(2));
        atFirst.risk().setLimit(new RiskLimit(Scope.ACCOUNT, 1, LimitType.RESTRICTED, null, 1, 0));
        scene.pass(VirtualTime.SECOND);
        assertEquals(RejectReason.SHARD_NOT_READY, buy().rejectReason());

        second.restart();
        scene.pass(10 * VirtualTime.SECOND);
        assertEquals(RejectReason.TOO_MANY, await(load.operator.api().shard(1).operator().liftLease()).rejectReason());
        assertEquals(RejectReason.SHARD_NOT_READY, buy().rejectReason());
        assertEquals(RejectReason.NONE, await(trader().cancelOrder(restingId)).rejectReason());

        second.append((exchange, nowNs) -> exchange.venue().capacity().bytes(1L << 30));
        scene.until(() -> !second.venue().shards().isBehind(), () -> "catching up");
        assertEquals(1, second.venue().accountLimits().get(1, 0, LimitType.RESTRICTED));
    }

    private ExecutionReport buy()
    {
        return await(trader().placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "1.00").account(1)));
    }

    @Test
    void shouldAnswerABurstOnAConnectionThatStaysNarrow()
    {
        fill(first);
        first.append((exchange, nowNs) ->
        {
            exchange.venue().participants().get(1).connection(0).narrow(true);
            exchange.venue().capacity().recount(exchange.venue());
        });
        restartTrader();

        final var answers = IntStream.range(0, 50)
            .mapToObj((i) -> trader().placeOrder(NewOrder.limit("AAA", Side.BUY, 1, "1.00").account(1))).toList();
        await(answers.get(10));
        first.restart();

        answers.forEach((each) -> assertEquals(RejectReason.PRICE_LEVELS_FULL, await(each).rejectReason()));
        final var outcomes = first.venue().participants().get(1).connection(0).outcomes();
        assertEquals(47, outcomes.first());
        assertEquals(50, outcomes.last());
    }

    @Test
    void shouldFetchNoFundsForAnOrderThatHasNoRoom()
    {
        fill(second);

        assertEquals(RejectReason.ORDERS_FULL, buy().rejectReason());
        assertEquals(0, first.venue().accounts().funds().rowCount());
    }

    @Test
    void shouldPayOutFundsThatWereOnTheirWayWhenTheShardFilled()
    {
        final var ledger = first.venue().accounts().balances();
        final var usd = await(trader().assets()).stream().filter((each) -> "USD".equals(each.symbol())).toList().get(0);
        final BigDecimal all = BigDecimal.valueOf(ledger.balance(ledger.find(1, usd.assetId())), usd.decimals());
        faults.killCourier(0);
        final var order = trader().placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "1.00").account(1));
        scene.until(() -> first.venue().accounts().funds().rowCount() > 0, () -> "the sending");
        scene.shards.forEach(FullShardTest::fill);
        faults.startCourier(0);
        assertNotEquals(RejectReason.NONE, await(order).rejectReason());

        load.done(load.admin().withdraw(1, "USD", all));
    }
}
