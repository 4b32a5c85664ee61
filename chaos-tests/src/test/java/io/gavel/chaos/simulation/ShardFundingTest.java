package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.NewOrder;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static io.gavel.schema.Role.CUSTODIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An order that the account can pay is not refused, wherever its cash is. */
class ShardFundingTest extends TwoShards
{
    private static final BigDecimal ALL_CASH = new BigDecimal(1_000_000);

    private CompletableFuture<ExecutionReport> buy(final long quantity)
    {
        return trader().placeOrder(NewOrder.limit("BBB", Side.BUY, quantity, "0.01").account(1));
    }

    private void moveAllCash(final int fromShardId)
    {
        shards().moveFunds(1, "USD", ALL_CASH, fromShardId, 1 - fromShardId);
    }

    @Test
    void shouldFundAnOrderWhoseCashComesAndLeavesAgain()
    {
        await(load.operator.api().assets());
        for (int i = 0; i < 1_500; i++)
        {
            scene.time.after(scene.upToMs(6), () -> moveAllCash(0));
            scene.time.after(scene.upToMs(14), () -> moveAllCash(1));
            final ExecutionReport order = await(buy(1));
            assertEquals(RejectReason.NONE, order.rejectReason(), "order " + i);
            await(trader().cancelOrder(order.orderId()));
            scene.pass(30 * VirtualTime.MILLISECOND);
            await(shards().moveFunds(1, "USD", ALL_CASH, 1, 0));
        }
    }

    @Test
    void shouldNotTakeAShardThatHasNoRoomToSendForAnEmptyOne()
    {
        first.append((exchange, nowNs) -> exchange.venue().capacity().bytes(1));

        final ExecutionReport order = await(buy(1));
        assertEquals(RejectReason.SHARD_NOT_READY, order.rejectReason());
        assertEquals(0, order.missingShardId());
    }

    @Test
    void shouldFetchFundsToWithdrawAndCopyStaffWhileBothShardsAreFull()
    {
        load.done(load.admin().withdraw(1, "USD", await(trader().account(1)).balance("USD").available()));
        await(trader().placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "10").account(1)));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "10").account(3)));
        first.append((exchange, nowNs) -> exchange.venue().capacity().bytes(1));
        second.append((exchange, nowNs) -> exchange.venue().capacity().bytes(1));

        load.done(load.admin().withdraw(1, "USD", BigDecimal.ONE));
        load.done(load.admin().addParticipant("bank", "a-password".toCharArray(), CUSTODIAN));
        settle();

        assertTrue(second.venue().participants().hasName("bank"));
    }

    @Test
    void shouldWaitForTheShardWithTheCashWhileItHasNoLeader()
    {
        first.goDown(2 * VirtualTime.SECOND);
        scene.pass(100 * VirtualTime.MILLISECOND);

        assertEquals(RejectReason.NONE, await(buy(1)).rejectReason());
    }

    @Test
    void shouldWaitOnlyOnceForAShardThatStaysDown()
    {
        first.goDown(60 * VirtualTime.SECOND);
        scene.pass(100 * VirtualTime.MILLISECOND);
        final long startNs = scene.time.nowNs();
        for (int i = 0; i < 10; i++)
        {
            assertEquals(RejectReason.SHARD_NOT_READY, await(buy(1)).rejectReason());
        }

        assertTrue(scene.time.nowNs() - startNs < 6 * VirtualTime.SECOND);
    }

    @Test
    void shouldLetManyOrdersWaitTogetherForACourierThatIsDead()
    {
        faults.killCourier(0);
        final long startNs = scene.time.nowNs();
        final List<CompletableFuture<ExecutionReport>> answers = new ArrayList<>();
        for (int i = 0; i < 10; i++)
        {
            answers.add(buy(1));
        }

        answers.forEach((each) -> assertEquals(RejectReason.SHARD_NOT_READY, await(each).rejectReason()));
        assertTrue(scene.time.nowNs() - startNs < 6 * VirtualTime.SECOND);
    }

    @Test
    void shouldMakeNoDebtWhileTheMoneyIsOnARestoredShard()
    {
        final FundingDesk bank = load.operator.api().funding();
        final int bankId =
            (int)await(load.admin().addParticipant("bank", "a-password".toCharArray(), CUSTODIAN)).resultId();
        load.done(bank.setTermsAlone(
            new FundingTerms("USD", bankId, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        load.done(bank.reportDeposit("wire", 1, "USD", BigDecimal.TEN, PaymentStatus.CREDITED));
        await(shards().moveFunds(1, "USD", ALL_CASH, 0, 1));
        await(shards().moveFunds(1, "USD", BigDecimal.TEN, 0, 1));
        settle();
        restore(second, second.backup());
        final Supplier<AdminReport> reversal =
            () -> await(bank.reportDeposit("wire", 1, "USD", BigDecimal.TEN, PaymentStatus.REVERSED));

        assertEquals(RejectReason.SHARD_NOT_READY, reversal.get().rejectReason());
        await(shards().reconcile());
        assertEquals(RejectReason.NONE, reversal.get().rejectReason());
        assertEquals(AccountStatus.VERIFIED, await(trader().account(1)).status());
    }
}
