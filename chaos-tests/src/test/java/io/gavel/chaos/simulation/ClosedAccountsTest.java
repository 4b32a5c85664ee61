package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.NewOrder;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static java.math.BigDecimal.ONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** No money stays in an account that was closed while another shard credited it. */
class ClosedAccountsTest extends TwoShards
{
    private int accountId;

    @BeforeEach
    void addAccount()
    {
        accountId = (int)await(load.admin().addAccount(await(trader().account(1)).participantId())).resultId();
    }

    private CompletableFuture<AdminReport> set(final AccountStatus status)
    {
        return load.admin().risk().setAccountStatus(accountId, status);
    }

    private void closeOnShardZeroAlone()
    {
        set(AccountStatus.CLOSED);
        scene.until(() -> AccountStatus.CLOSED == first.venue().accounts().status(accountId), () -> "the close");
        second.cutOff((id) -> 0 == id, 2 * SECOND);
    }

    private void expect(final AccountStatus status)
    {
        scene.pass(5 * SECOND);
        scene.shards.forEach((each) -> assertEquals(status, each.venue().accounts().status(accountId)));
        scene.shards.forEach(SimulatedShard::compare);
    }

    @Test
    void shouldSuspendItInsteadAndCloseItOnceItIsEmpty()
    {
        closeOnShardZeroAlone();
        load.done(trader().transfer(1, accountId, "BBB", ONE, 0));
        scene.until(() -> AccountStatus.CLOSED == second.venue().accounts().status(accountId), () -> "the copy");
        scene.shards.forEach(SimulatedShard::restart);
        expect(AccountStatus.SUSPENDED);

        load.done(set(AccountStatus.VERIFIED));
        load.done(trader().transfer(accountId, 1, "BBB", ONE, 0));
        load.done(set(AccountStatus.CLOSED));
        expect(AccountStatus.CLOSED);
        assertEquals(RejectReason.ACCOUNT_CLOSED, await(set(AccountStatus.VERIFIED)).rejectReason());
    }

    @Test
    void shouldNoticeTheProceedsOfASaleThatAreInTransit()
    {
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "1").account(3)));
        closeOnShardZeroAlone();
        load.done(trader().transfer(1, accountId, "BBB", ONE, 0));
        await(trader().placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "1").account(accountId)));
        assertEquals(1, await(trader().shards().moveFunds(accountId, "USD", ONE.add(ONE), 1, 0)).signum());

        expect(AccountStatus.SUSPENDED);
    }
}
