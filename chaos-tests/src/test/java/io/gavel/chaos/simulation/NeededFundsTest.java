package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.RiskLimit;
import io.gavel.engine.capacity.Table;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.CANCEL_UNDER_WAY;
import static io.gavel.schema.RejectReason.INSUFFICIENT_BALANCE;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.POSITION_LIMIT;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static java.math.BigDecimal.valueOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Account 1 has 10,000 USD on shard 0 and 100 BBB. Account 3 has plenty, and takes the other side. */
class NeededFundsTest extends TwoShards
{
    @BeforeEach
    void giveRoundAmounts()
    {
        for (final String asset : List.of("USD", "AAA", "BBB"))
        {
            load.done(load.admin().withdraw(1, asset, await(trader().account(1)).balance(asset).balance()));
            load.done(load.admin().deposit(3, asset, valueOf(1_000_000)));
        }
        load.done(load.admin().deposit(1, "USD", valueOf(10_000)));
        load.done(load.admin().deposit(1, "BBB", valueOf(100)));
    }

    @AfterEach
    void compareNodes()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    private CompletableFuture<ExecutionReport> send(final NewOrder order)
    {
        return trader().placeOrder(order.account(1));
    }

    private ExecutionReport expect(final RejectReason reason, final NewOrder order)
    {
        final ExecutionReport answer = await(send(order));
        assertEquals(reason, answer.rejectReason());

        return answer;
    }

    private void other(final NewOrder order)
    {
        assertEquals(NONE, await(load.trader(3).placeOrder(order.account(3))).rejectReason());
    }

    private long has(final String asset)
    {
        return await(trader().account(1)).balance(asset).balance().longValue();
    }

    private long boughtWhenPriceIs(final String symbol, final String price)
    {
        final long before = has(symbol);
        other(NewOrder.limit(symbol, SELL, 1_000, price));
        other(NewOrder.limit(symbol, BUY, 1, price));

        return has(symbol) - before;
    }

    private GavelClient program(final int connectionId)
    {
        final ShardClient client = new ShardClient(scene, first, 1, connectionId, false);
        await(client.driven.connected());
        await(client.api().listings());
        await(client.api().shards().connected());

        return client.api();
    }

    @Test
    void shouldMoveCashOnceForSmallMarketBuysOnBothShards()
    {
        List.of("AAA", "BBB").forEach((symbol) -> other(NewOrder.limit(symbol, SELL, 20, "1")));
        for (int i = 0; i < 20; i++)
        {
            expect(NONE, NewOrder.market("BBB", BUY, 1));
            expect(NONE, NewOrder.market("AAA", BUY, 1));
        }

        assertEquals(140, has("AAA") + has("BBB"));
        faults.killCourier(0);
        expect(NONE, NewOrder.limit("AAA", BUY, 49, "100"));
        expect(NONE, NewOrder.limit("BBB", BUY, 49, "100"));
    }

    @Test
    void shouldLeaveAStopItsCashAfterASmallBuyAndARefusedOne()
    {
        expect(NONE, NewOrder.stop("AAA", BUY, 80, valueOf(100)));
        first.restart();
        other(NewOrder.limit("BBB", SELL, 1, "1"));
        expect(NONE, NewOrder.market("BBB", BUY, 1));
        expect(INSUFFICIENT_BALANCE, NewOrder.limit("BBB", BUY, 500, "100"));

        assertEquals(80, boughtWhenPriceIs("AAA", "110"));
    }

    @Test
    void shouldFetchCashForStopsOnBothShards()
    {
        expect(NONE, NewOrder.stop("BBB", BUY, 10, valueOf(100)));
        expect(NONE, NewOrder.stop("AAA", BUY, 60, valueOf(100)));
        expect(NONE, NewOrder.stop("BBB", BUY, 29, valueOf(100)));

        assertEquals(60, boughtWhenPriceIs("AAA", "100"));
        assertEquals(39, boughtWhenPriceIs("BBB", "100"));
    }

    @Test
    void shouldFetchMoreWhenAStopGrowsOrAnOrderTakesItsCash()
    {
        final long orderId = expect(NONE, NewOrder.stop("BBB", BUY, 1, valueOf(100))).orderId();
        final ReplaceOrder larger = ReplaceOrder.of(orderId).stopPrice(valueOf(100)).quantity(valueOf(60));
        assertEquals(NONE, await(trader().replaceOrder(larger)).rejectReason());
        expect(NONE, NewOrder.limit("BBB", BUY, 3_900, "1"));

        assertEquals(60, boughtWhenPriceIs("BBB", "100"));
    }

    @Test
    void shouldLeaveAStopItsCashAfterAWithdrawal()
    {
        expect(NONE, NewOrder.stop("BBB", BUY, 60, valueOf(100)));
        load.done(load.admin().withdraw(1, "USD", valueOf(3_000)));

        assertEquals(60, boughtWhenPriceIs("BBB", "100"));
    }

    @Test
    void shouldLetAnOrderSpendTheCashOfAStopAsOneEngineDoes()
    {
        expect(NONE, NewOrder.stop("AAA", BUY, 200, valueOf(100)));
        expect(NONE, NewOrder.limit("BBB", BUY, 90, "100"));

        assertEquals(9, boughtWhenPriceIs("AAA", "100"));
    }

    @Test
    void shouldGiveAStopItsCashBackWhenTheOrderThatTookItIsCancelled()
    {
        expect(NONE, NewOrder.stop("BBB", BUY, 90, valueOf(100)));
        await(trader().cancelOrder(expect(NONE, NewOrder.limit("AAA", BUY, 90, "100")).orderId()));
        scene.pass(VirtualTime.SECOND);

        assertEquals(90, boughtWhenPriceIs("BBB", "100"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFetchCashForTheExitOfASellingBracket(final boolean hasLimit)
    {
        final BigDecimal limit = hasLimit ? valueOf(191) : null;
        expect(NONE, NewOrder.limit("BBB", SELL, 100, "100").bracket(valueOf(90), valueOf(190), limit));
        second.restart();
        expect(NONE, NewOrder.limit("AAA", BUY, 7, "100"));
        other(NewOrder.limit("BBB", BUY, 100, "100"));

        assertEquals(100, boughtWhenPriceIs("BBB", "190"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "kill", "mass cancel", "mass cancel of sells"})
    void shouldCancelAnOrderThatWaitsForFunds(final String cause)
    {
        final GavelClient program = program(1);
        await(trader().deadMansTimer(Duration.ofSeconds("timer".equals(cause) ? 1 : 60)));
        faults.killCourier(0);
        final CompletableFuture<ExecutionReport> waiting = send(NewOrder.limit("BBB", BUY, 1, "10"));
        scene.pass(100 * VirtualTime.MILLISECOND);
        final CompletableFuture<ExecutionReport> behind = send(NewOrder.limit("BBB", BUY, 1, "10"));
        scene.pass(100 * VirtualTime.MILLISECOND);
        if ("kill".equals(cause))
        {
            load.done(load.admin().risk().kill(Scope.ACCOUNT, 1));
            load.admin().risk().release(Scope.ACCOUNT, 1);
        }
        else if (cause.startsWith("mass"))
        {
            await(program.massCancel(MassCancel.all().side(cause.endsWith("sells") ? SELL : BUY)));
        }
        scene.pass(VirtualTime.SECOND);
        second.restart();
        faults.startCourier(0);

        assertEquals(cause.endsWith("sells") ? NONE : CANCEL_UNDER_WAY, await(waiting).rejectReason());
        assertEquals(cause.startsWith("mass") ? NONE : CANCEL_UNDER_WAY, await(behind).rejectReason());
        expect(NONE, NewOrder.limit("BBB", BUY, 90, "100"));
    }

    @ParameterizedTest
    @CsvSource({"split, GTC, 0", "suspension, GTC, 0", "tick, GTC, 0", "close, DAY, 0", "close, GTC, 1",
        "CLOSING_AUCTION, AT_THE_CLOSE, 0", "CLOSING_AUCTION, DAY, 1", "OPENING_AUCTION, AT_THE_OPEN, 0",
        "OPENING_AUCTION, AT_THE_CLOSE, 1"})
    void shouldEndAWaitingOrderAsARestingOne(final String cause, final TimeInForce time, final int left)
    {
        if (cause.endsWith("AUCTION"))
        {
            load.done(load.admin().day().setPhase(0, TradingPhase.valueOf(cause)));
            settle();
        }
        faults.killCourier(0);
        final CompletableFuture<ExecutionReport> waiting = send(NewOrder.limit("BBB", BUY, 1, "10").timeInForce(time));
        scene.pass(100 * VirtualTime.MILLISECOND);
        switch (cause)
        {
            case "split" -> load.done(load.admin().corporateActions().split("BBB", 2, 1, Payment.NONE, 0));
            case "tick" -> load.done(load.admin().instruments().setTickAndLot("BBB", valueOf(1), valueOf(1)));
            case "close" -> load.done(load.admin().closeDay());
            case "suspension" -> List.of(AccountStatus.SUSPENDED, AccountStatus.VERIFIED)
                .forEach((status) -> load.done(load.admin().risk().setAccountStatus(1, status)));
            default -> List.of(TradingPhase.CONTINUOUS, TradingPhase.OPENING_AUCTION)
                .forEach((phase) -> load.done(load.admin().day().setPhase(0, phase)));
        }
        second.restart();
        faults.startCourier(0);
        final RejectReason reason = await(waiting).rejectReason();
        settle();

        assertEquals(left, second.venue().orders().openCount(), cause + " " + reason);
    }

    @ParameterizedTest
    @CsvSource({"59, 40", "70, 29"}) // Fees take the hundredth lot.
    void shouldTakeFromStopsOnTwoShardsOnlyWhatSpareCashLacks(final int lots, final int leftForStops)
    {
        load.done(add(newCluster()));
        settle();
        load.done(shards().move("AAA", 2));
        settle();
        await(trader().listings());
        await(load.trader(3).listings());
        List.of("AAA", "BBB").forEach((symbol) -> other(NewOrder.limit(symbol, BUY, 1, "1")));
        expect(NONE, NewOrder.stop("AAA", BUY, 20, valueOf(100)));
        expect(NONE, NewOrder.stop("BBB", BUY, 20, valueOf(100)));
        load.done(load.admin().addInstrument("EUR", "EUR", "USD", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        await(trader().listings());
        expect(NONE, NewOrder.limit("EUR", BUY, lots, "100"));
        faults.killCourier(0);

        assertEquals(leftForStops, boughtWhenPriceIs("AAA", "100") + boughtWhenPriceIs("BBB", "100"));
    }

    @Test
    void shouldLetAWaitingOrderOutlastTheAuctionsOfManyInstruments()
    {
        for (int i = 0; i < 520; i++)
        {
            load.done(load.admin().addInstrument("B" + i, "BBB", "USD", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        }
        load.done(load.admin().day().setPhase(0, TradingPhase.CLOSING_AUCTION));
        faults.killCourier(0);
        final CompletableFuture<ExecutionReport> waiting = send(NewOrder.limit("BBB", BUY, 1, "10"));
        scene.pass(100 * VirtualTime.MILLISECOND);
        load.done(load.admin().day().setPhase(0, TradingPhase.CONTINUOUS));
        scene.pass(VirtualTime.SECOND);
        faults.startCourier(0);

        assertEquals(NONE, await(waiting).rejectReason());
    }

    @Test
    void shouldLetACancelFollowTheOrderThatWaits()
    {
        faults.killCourier(0);
        send(NewOrder.limit("BBB", BUY, 1, "10").clOrdId("waits"));
        final CompletableFuture<ExecutionReport> cancel = trader().cancelOrderByClOrdId("waits");
        scene.pass(VirtualTime.SECOND);
        faults.startCourier(0);

        assertEquals(NONE, await(cancel).rejectReason());
        assertEquals(List.of(), await(trader().openOrders(1)));
    }

    @Test
    void shouldNameTheShardWhoseCashIsOutOfReach()
    {
        other(NewOrder.limit("AAA", SELL, 10, "100"));
        await(shards().moveFunds(1, "USD", valueOf(9_500), 0, 1));
        second.goDown(60 * VirtualTime.SECOND);

        assertEquals(1, expect(SHARD_NOT_READY, NewOrder.market("AAA", BUY, 10)).missingShardId());
        assertEquals(1, expect(SHARD_NOT_READY, NewOrder.stop("AAA", BUY, 10, valueOf(200))).missingShardId());
        assertEquals(0, expect(SHARD_NOT_READY, NewOrder.limit("AAA", BUY, 10, "100")).lastPx().signum());
        expect(INSUFFICIENT_BALANCE, NewOrder.limit("AAA", SELL, 1, "100"));
        final AdminReport payment = await(load.admin().withdraw(1, "USD", valueOf(600)));
        assertEquals(SHARD_NOT_READY, payment.rejectReason());
        assertTrue(payment.why().contains("shard 1"), payment.why());
        expect(NONE, NewOrder.limit("AAA", BUY, 4, "100"));
    }

    @Test
    void shouldKeepNoCashForManyBracketsThatNeedNone()
    {
        load.done(load.admin().deposit(1, "BBB", valueOf(200)));
        for (int i = 0; i < 300; i++)
        {
            expect(NONE, NewOrder.limit("BBB", SELL, 1, "100").bracket(valueOf(90), null, null));
        }
        scene.pass(VirtualTime.SECOND);
        faults.killCourier(0);

        expect(NONE, NewOrder.limit("AAA", BUY, 10, "100"));
    }

    @Test
    void shouldCountTheListsOfStopsInTheCapacity()
    {
        expect(NONE, NewOrder.stop("AAA", BUY, 1, valueOf(100)));
        final long before = balanceBytes();
        expect(NONE, NewOrder.stop("AAA", BUY, 1, valueOf(100)));
        assertEquals(before + 16, balanceBytes());

        first.restart();
        assertEquals(before + 16, balanceBytes());
    }

    @Test
    void shouldLetNoProgramOfATraderStarveAnother()
    {
        List.of("AAA", "BBB").forEach((symbol) -> other(NewOrder.limit(symbol, SELL, 100, "1")));
        final CompletableFuture<?>[] programs = new CompletableFuture<?>[4];
        final List<GavelClient> clients = List.of(program(1), program(2), program(3), trader());
        for (int i = 0; i < programs.length; i++)
        {
            programs[i] = buyOneByOne(clients.get(i), i % 2 == 0 ? "AAA" : "BBB", 50);
        }
        await(CompletableFuture.allOf(programs));

        assertEquals(300, has("AAA") + has("BBB"));
    }

    private static CompletableFuture<?> buyOneByOne(final GavelClient program, final String symbol, final int count)
    {
        final CompletableFuture<?> answer = program.placeOrder(NewOrder.market(symbol, BUY, 1).account(1));

        return count == 1 ? answer : answer.thenCompose((bought) -> buyOneByOne(program, symbol, count - 1));
    }

    private long balanceBytes()
    {
        first.venue().capacity().measure(first.venue());

        return first.venue().capacity().liveBytes(Table.BALANCES);
    }

    // EUR trades on shard 0, and pays for BBB on shard 1.
    private void limitEuros(final Scope scope)
    {
        load.done(load.admin().addInstrument("EUR", "EUR", "USD", BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().deposit(3, "EUR", valueOf(100)));
        await(trader().listings());
        await(load.operator.api().listings());
        load.done(load.admin().risk().setLimit(RiskLimit.of(scope, 1, LimitType.MAX_POSITION_LOTS, 10).on("EUR")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACCOUNT", "PARTICIPANT"})
    void shouldCountAPositionThatHasTravelled(final Scope scope)
    {
        limitEuros(scope);
        load.done(load.admin().deposit(1, "EUR", valueOf(9)));
        expect(NONE, NewOrder.limit("BBB/EUR", BUY, 8, "1"));

        expect(POSITION_LIMIT, NewOrder.limit("EUR", BUY, 2, "1"));
        expect(NONE, NewOrder.limit("EUR", BUY, 1, "1"));
    }

    @Test
    void shouldCountWhatAnotherAccountEarnsAndSpendsOnAnotherShard()
    {
        limitEuros(Scope.PARTICIPANT);
        other(NewOrder.limit("BBB/EUR", BUY, 1, "10"));
        await(trader().placeOrder(NewOrder.limit("BBB/EUR", SELL, 1, "10").account(2)));
        expect(POSITION_LIMIT, NewOrder.limit("EUR", BUY, 1, "1"));
        // A node that loads a snapshot knows nothing of this order, and must still report the same.
        expect(INSUFFICIENT_BALANCE, NewOrder.limit("AAA", BUY, 500, "100"));
        first.restart();
        other(NewOrder.limit("BBB/EUR", SELL, 1, "5"));
        await(trader().placeOrder(NewOrder.limit("BBB/EUR", BUY, 1, "5").account(2)));

        expect(POSITION_LIMIT, NewOrder.limit("EUR", BUY, 6, "1"));
        expect(NONE, NewOrder.limit("EUR", BUY, 5, "1"));
    }
}
