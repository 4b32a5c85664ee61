package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.Payment;
import io.gavel.cluster.metrics.FundingFigures;
import io.gavel.engine.shard.SharedDebts;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static io.gavel.schema.RejectReason.TRADER_IN_DEBT;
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
            .setTermsAlone(new FundingTerms("AAA", id, ZERO, ZERO, null, null, Duration.ZERO, null)));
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

        assertEquals(TRADER_IN_DEBT, payOut(2));
        assertEquals(TRADER_IN_DEBT, await(alone.api().transfer(2, 3, "BBB", ONE, 8)).rejectReason());
        assertEquals(TRADER_IN_DEBT,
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
        scene.until(() -> first.venue().accounts().hasDebt(1), () -> "the debt");

        assertTrue(holds(second));
        load.done(reversal);
    }

    @Test
    void shouldRefuseACustodianWithoutACourierAndLetAnOperatorBookIt()
    {
        faults.killCourier(0);
        assertEquals(SHARD_NOT_READY, await(reverse(bank)).rejectReason());
        first.restart();
        assertFalse(first.venue().accounts().hasDebt(1));
        assertEquals(TRADER_IN_DEBT, payOutOnFirst());

        load.done(reverse(load.operator));
        assertEquals(TRADER_IN_DEBT, payOut(2));
    }

    @Test
    void shouldHoldATraderWhoseDebtIsNeverMadeUntilStaffFreeHim()
    {
        reverse(bank);
        scene.until(() -> first.venue().accounts().debtors().announced.count() > 0, () -> "the announcement");
        bank.die();
        first.restart();
        scene.pass(12 * VirtualTime.SECOND);
        assertEquals(TRADER_IN_DEBT, payOut(2));
        final FundingFigures figures = new FundingFigures();
        final ObjectNode status = JsonNodeFactory.instance.objectNode();
        figures.look(first.venue());
        figures.appendTo(status);
        assertTrue(status.toString().contains("of account 1 in AAA"), status::toString);

        assertEquals(RejectReason.ALREADY_SO, await(load.admin().ledger().endHold(2, "AAA")).rejectReason());
        load.done(load.admin().ledger().endHold(1, "AAA"));
        assertEquals(NONE, payOut(2));
        assertEquals(NONE, payOutOnFirst());
    }

    @Test
    void shouldHoldWhileAShardIsDownUntilEachReversalIsBooked()
    {
        load.done(bank.api().funding().reportDeposit("other", 1, "AAA", ONE, PaymentStatus.CREDITED));
        load.done(load.admin().withdraw(1, "AAA", ONE));
        second.goDown(20 * VirtualTime.SECOND);
        assertEquals(SHARD_NOT_READY, await(reverse(bank)).rejectReason());
        await(bank.api().funding().reportDeposit("other", 1, "AAA", ONE, PaymentStatus.REVERSED));
        assertEquals(TRADER_IN_DEBT, payOutOnFirst());

        load.done(load.admin().deposit(1, "AAA", TEN.add(ONE)));
        load.done(reverse(bank));
        assertEquals(TRADER_IN_DEBT, payOutOnFirst());
        load.done(bank.api().funding().reportDeposit("other", 1, "AAA", ONE, PaymentStatus.REVERSED));
        assertEquals(NONE, payOutOnFirst());
    }

    @Test
    void shouldHoldForAReversalThatARestoredShardHasRefused()
    {
        restore(first, first.backup());
        assertEquals(SHARD_NOT_READY, await(reverse(bank)).rejectReason());
        await(shards().reconcile());

        assertEquals(TRADER_IN_DEBT, payOutOnFirst());
        assertEquals(TRADER_IN_DEBT, payOut(2));
    }

    @Test
    void shouldHoldForARestatedWithdrawalUntilItIsBooked()
    {
        final var backup = first.backup();
        final long lostId =
            await(bank.api().funding().reportDeposit("lost", 1, "AAA", ONE, PaymentStatus.PENDING)).resultId();
        final var asset = await(load.operator.api().account(3)).balance("AAA").asset();
        final Payment paid = new Payment(lostId, 0, 0, 0, PaymentKind.WITHDRAWAL, PaymentStatus.TAKEN, 1, 1, asset,
            ONE, ZERO, 0, "", "out", "vault", "");
        restore(first, backup);
        await(shards().reconcile());
        faults.killCourier(0);
        assertEquals(SHARD_NOT_READY,
            await(bank.api().funding().restate(paid, PaymentStatus.COMPLETED, "paid")).rejectReason());
        assertEquals(TRADER_IN_DEBT, payOutOnFirst());

        load.done(load.admin().deposit(1, "AAA", ONE));
        load.done(bank.api().funding().restate(paid, PaymentStatus.COMPLETED, "paid"));
        assertEquals(NONE, payOutOnFirst());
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

    @Test
    void shouldGiveEachAnnouncementItsOwnTimeAlsoWhenNoMoreFit()
    {
        faults.killCourier(0);
        final SharedDebts debts = new SharedDebts(first.venue());
        debts.announce(1, 1);
        scene.pass(6 * VirtualTime.SECOND);
        await(shards().status(0));
        IntStream.rangeClosed(2, 1_024).forEach((assetId) -> debts.announce(1, assetId));
        assertEquals(RejectReason.NEEDS_FUNDS, debts.announce(1, 2));
        assertEquals(SHARD_NOT_READY, debts.announce(1, 1_025));

        scene.pass(6 * VirtualTime.SECOND);
        await(shards().status(0));
        assertEquals(1_023, first.venue().accounts().debtors().announced.count());
        // These announcements are not in its log.
        scene.shards.remove(first);
    }

    private static boolean holds(final SimulatedShard shard)
    {
        return shard.venue().accounts().debtors().hasOwnerOf(2);
    }

    private static CompletableFuture<AdminReport> reverse(final ShardClient client)
    {
        return client.api().funding().reportDeposit("wire", 1, "AAA", TEN, PaymentStatus.REVERSED);
    }

    private RejectReason payOutOnFirst()
    {
        return await(load.admin().withdraw(2, "USD", ONE)).rejectReason();
    }

    private RejectReason payOut(final int accountId)
    {
        return await(alone.api().operator().withdraw(accountId, "BBB", ONE)).rejectReason();
    }
}
