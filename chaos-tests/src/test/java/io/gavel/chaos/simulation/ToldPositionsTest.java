package io.gavel.chaos.simulation;

import io.gavel.client.Collar;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.FundsCodes;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;

import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.POSITION_LIMIT;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Trader 1 may have 10 EUR, which trades on shard 0 and pays for BBB on shard 1. His orders ask for no positions. */
class ToldPositionsTest extends TwoShards
{
    private boolean claimsToHaveAsked;

    @Override
    byte[] onTheWay(final byte[] message)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0);
        if (NewOrderSingleDecoder.SCHEMA_ID != header.schemaId() ||
            NewOrderSingleDecoder.TEMPLATE_ID != header.templateId() ||
            FundsCodes.FIRST_TRY != message[message.length - 1])
        {
            return message;
        }
        message[message.length - 1] = FundsCodes.NEXT_TRY;

        return claimsToHaveAsked ? message : Arrays.copyOf(message, message.length - 1 - Long.BYTES);
    }

    @AfterEach
    void compareNodes()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    private void limitEuros()
    {
        load.done(load.admin().addInstrument("EUR", "EUR", "USD", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().deposit(1, "USD", BigDecimal.valueOf(100)));
        await(load.operator.api().listings());
        load.done(load.admin().risk()
            .setLimit(RiskLimit.of(Scope.PARTICIPANT, 1, LimitType.MAX_POSITION_LOTS, 10).on("EUR")));
    }

    private void trade(final Side side, final String euros)
    {
        load.done(load.admin().deposit(3, "EUR", BigDecimal.valueOf(100)));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB/EUR", BUY == side ? SELL : BUY, 1, euros).account(3)));
        assertEquals(
            NONE, await(trader().placeOrder(NewOrder.limit("BBB/EUR", side, 1, euros).account(2))).rejectReason());
    }

    private RejectReason buy(final int euros)
    {
        scene.pass(100 * VirtualTime.MILLISECOND);
        await(trader().listings());

        return await(trader().placeOrder(NewOrder.limit("EUR", BUY, euros, "1").account(1))).rejectReason();
    }

    private RejectReason placeTen(final int accountId, final Side side, final String symbol)
    {
        await(load.trader(accountId).listings());

        return await(load.trader(accountId).placeOrder(NewOrder.limit(symbol, side, 10, "1").account(accountId)))
            .rejectReason();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldAllowABuyThatPassesAGainOnlyWhatItGetsByComingFirst(final boolean passes)
    {
        limitEuros();
        load.done(load.admin().deposit(3, "EUR", BigDecimal.valueOf(100)));
        load.done(load.admin().deposit(1, "BBB", BigDecimal.TEN));
        assertEquals(NONE, placeTen(3, BUY, "BBB/EUR"));
        faults.killCourier(0);
        if (passes)
        {
            assertEquals(NONE, placeTen(1, SELL, "BBB/EUR"));
        }
        assertEquals(List.of(POSITION_LIMIT, NONE, POSITION_LIMIT), List.of(buy(11), buy(10), buy(1)));
        if (!passes)
        {
            assertEquals(NONE, placeTen(1, SELL, "BBB/EUR"));
        }
    }

    // He is at both limits, and sells each asset for the other. In no order does one engine let him buy both back.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotLetTwoBuysEachPassTheOtherShardsGain(final boolean claims)
    {
        claimsToHaveAsked = claims;
        limitEuros();
        load.done(shards().move("CCC", 1));
        load.done(load.admin().addInstrument("CCC", "CCC", "USD", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().addInstrument("CCC/EUR", "CCC", "EUR", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().addInstrument("EUR/CCC", "EUR", "CCC", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.PARTICIPANT, 1, LimitType.MAX_POSITION_LOTS, 10)));
        for (final String asset : List.of("CCC", "EUR"))
        {
            load.done(load.admin().deposit(1, asset, BigDecimal.TEN));
            load.done(load.admin().deposit(3, asset, BigDecimal.valueOf(100)));
        }
        await(trader().shards().moveFunds(1, "USD", BigDecimal.valueOf(50), 0, 1));
        assertEquals(List.of(NONE, NONE), List.of(placeTen(3, BUY, "CCC/EUR"), placeTen(3, BUY, "EUR/CCC")));
        faults.killCourier(0);
        assertEquals(List.of(NONE, NONE), List.of(placeTen(1, SELL, "CCC/EUR"), placeTen(1, SELL, "EUR/CCC")));
        scene.shards.forEach(SimulatedShard::restart);

        assertEquals(List.of(SHARD_NOT_READY, SHARD_NOT_READY),
            List.of(placeTen(1, BUY, "CCC"), placeTen(1, BUY, "EUR")));
        faults.startCourier(0);
        scene.pass(VirtualTime.SECOND);
        assertEquals(POSITION_LIMIT, placeTen(1, BUY, "CCC"));
        assertEquals(POSITION_LIMIT, placeTen(1, BUY, "EUR"));
    }

    @Test
    void shouldCountWhatIsEarnedAndSpentOnAnotherShard()
    {
        limitEuros();
        trade(SELL, "10");
        assertEquals(POSITION_LIMIT, buy(1));
        first.restart();
        trade(BUY, "5");
        scene.pass(20 * VirtualTime.SECOND);

        assertEquals(POSITION_LIMIT, buy(6));
        assertEquals(NONE, buy(5));
    }

    @Test
    void shouldCountWhatWasEarnedBeforeTheListing()
    {
        trade(SELL, "10");
        limitEuros();

        assertEquals(POSITION_LIMIT, buy(1));
    }

    @Test
    void shouldCountWhatAMoveLeavesBehind()
    {
        limitEuros();
        load.done(load.admin().deposit(1, "EUR", BigDecimal.TEN));
        load.done(shards().move("EUR", 1));
        settle();

        assertEquals(POSITION_LIMIT, buy(1));
    }

    @Test
    void shouldForgetWhatARestoreHasLost()
    {
        limitEuros();
        final var backup = second.backup();
        trade(SELL, "10");
        assertEquals(POSITION_LIMIT, buy(1));
        restore(second, backup);
        await(shards().reconcile());

        assertEquals(NONE, buy(10));
    }
}
