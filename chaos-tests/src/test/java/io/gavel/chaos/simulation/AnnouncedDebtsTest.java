package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingTerms;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.INSUFFICIENT_BALANCE;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static java.math.BigDecimal.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every shard holds a trader back before shard 0 makes his debt. Account 1 has spent a deposit of AAA. */
class AnnouncedDebtsTest extends TwoShards
{
    private ShardClient bank;
    // An operator who connects to shard 1 alone.
    private ShardClient alone;

    @BeforeEach
    void spendADeposit()
    {
        final int id = (int)await(load.admin().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN))
            .resultId();
        load.done(load.operator.api().funding()
            .setTerms(new FundingTerms("AAA", id, ZERO, ZERO, null, null, Duration.ZERO, null)));
        bank = load.connect(id, false);
        await(bank.api().assets());
        load.done(bank.api().funding().reportDeposit("wire", 1, "AAA", TEN, PaymentStatus.CREDITED));
        for (int accountId = 1; accountId <= 2; accountId++)
        {
            load.done(load.admin().withdraw(
                accountId, "AAA", await(load.operator.api().account(accountId)).balance("AAA").balance()));
        }
        alone = new ShardClient(scene, second, 0, 15, false);
        await(alone.driven.connected());
        await(alone.api().assets());
    }

    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @Test
    void shouldHoldEveryWayOutForAClientOfOneShardWithoutACourier()
    {
        final var dividend = new CorporateActionDesk.Payment(2, ONE.movePointLeft(2), "USD");
        load.done(load.admin().deposit(2, "USD", TEN.pow(8)));
        await(shards().moveFunds(2, "USD", TEN.pow(8), 0, 1));
        faults.killCourier(0);
        load.done(alone.api().transfer(2, 3, "BBB", ONE, 7));
        load.done(reverse(load.operator));

        assertEquals(INSUFFICIENT_BALANCE, payOut(2));
        assertEquals(INSUFFICIENT_BALANCE, await(alone.api().transfer(2, 3, "BBB", ONE, 8)).rejectReason());
        assertEquals(INSUFFICIENT_BALANCE,
            await(alone.api().operator().corporateActions().payDividend("BBB", dividend, 0)).rejectReason());
        assertEquals(NONE, await(alone.api().transfer(2, 3, "BBB", ONE, 7)).rejectReason());
        assertEquals(NONE, payOut(3));

        load.done(load.admin().ledger().writeOffDebt(1, "AAA"));
        assertEquals(NONE, payOut(2));
        load.done(alone.api().operator().corporateActions().payDividend("BBB", dividend, 0));
    }

    @Test
    void shouldHoldTheTraderBeforeACustodiansReversalMakesHisDebt()
    {
        final CompletableFuture<AdminReport> reversal = reverse(bank);
        scene.until(() -> holds(first), () -> "the debt");

        assertTrue(holds(second));
        load.done(reversal);
    }

    @Test
    void shouldRefuseACustodianWithoutACourierAndLetAnOperatorBookIt()
    {
        faults.killCourier(0);
        assertEquals(SHARD_NOT_READY, await(reverse(bank)).rejectReason());
        first.restart();
        assertFalse(holds(first));

        load.done(reverse(load.operator));
        assertEquals(INSUFFICIENT_BALANCE, payOut(2));
    }

    @Test
    void shouldFreeATraderWhoseDebtIsNeverMade()
    {
        reverse(bank);
        scene.until(() -> first.venue().accounts().debtors().announced.count() > 0, () -> "the announcement");
        bank.die();
        first.restart();
        scene.pass(5 * VirtualTime.SECOND);
        assertEquals(INSUFFICIENT_BALANCE, payOut(2));

        scene.pass(7 * VirtualTime.SECOND);
        assertEquals(NONE, payOut(2));
    }

    @Test
    void shouldTellANewShardOfDebtsBeforeItMayGetFunds()
    {
        load.done(reverse(bank));
        final SimulatedShard third = newCluster();
        add(third);
        scene.until(() -> 3 == first.venue().shards().count() && !first.venue().shards().isAnyJoining(),
            () -> "the filling");

        assertTrue(holds(third));
    }

    private static boolean holds(final SimulatedShard shard)
    {
        return shard.venue().accounts().debtors().hasOwnerOf(2);
    }

    private static CompletableFuture<AdminReport> reverse(final ShardClient client)
    {
        return client.api().funding().reportDeposit("wire", 1, "AAA", TEN, PaymentStatus.REVERSED);
    }

    private RejectReason payOut(final int accountId)
    {
        return await(alone.api().operator().withdraw(accountId, "BBB", ONE)).rejectReason();
    }
}
