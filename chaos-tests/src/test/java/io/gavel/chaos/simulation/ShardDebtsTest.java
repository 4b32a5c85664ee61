package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FeeRates;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.ShardDesk;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.TRADER_IN_DEBT;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static java.math.BigDecimal.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A debt on one shard binds its trader on all. The venue begins with the rules from before that. */
class ShardDebtsTest extends TwoShards
{
    @BeforeEach
    void emptyTheTradersCash()
    {
        final int bankId =
            (int)await(load.admin().addParticipant("bank", "a-password".toCharArray(), Role.CUSTODIAN)).resultId();
        load.done(bank().setTermsAlone(new FundingTerms("USD", bankId, ZERO, ZERO, null, null, Duration.ZERO, null)));
        for (int id = 1; id <= 2; id++)
        {
            load.done(load.admin().withdraw(id, "USD", balance(id, "USD").balance()));
        }
    }

    @Test
    void shouldHoldEveryWayOutOfAFurtherShardWithoutACourier()
    {
        faults.killCourier(0);
        reverseSpentDeposit(1);

        assertEquals(TRADER_IN_DEBT, withdraw(2, "BBB"));
        assertEquals(TRADER_IN_DEBT, await(load.operator.api().transfer(2, 3, "BBB", ONE, 0)).rejectReason());
        assertEquals(NONE, withdraw(3, "BBB"));
        assertEquals(List.of(new ShardDesk.Debt(0, 1, ShardLoad.USD, 1_000)), await(shards().allDebts(0)));
        load.done(load.admin().ledger().writeOffDebt(1, "USD"));
        assertEquals(NONE, withdraw(2, "BBB"));
    }

    @Test
    void shouldRefuseANewPayoutByHandWhileShardZeroIsOutOfReach()
    {
        faults.killCourier(0);
        load.done(load.operator.api().transfer(2, 3, "BBB", ONE, 7));
        reverseSpentDeposit(1);
        first.goDown(60 * VirtualTime.SECOND);

        assertEquals(RejectReason.SHARD_NOT_READY, withdraw(2, "BBB"));
        assertEquals(RejectReason.SHARD_NOT_READY,
            await(load.operator.api().transfer(2, 3, "BBB", ONE, 8)).rejectReason());
        assertEquals(NONE, await(load.operator.api().transfer(2, 3, "BBB", ONE, 7)).rejectReason());
        assertEquals(NONE, await(load.trader(3).transfer(3, 4, "BBB", ONE, 0)).rejectReason());
        assertEquals(NONE, await(load.admin().deposit(2, "BBB", ONE)).rejectReason());
    }

    @Test
    void shouldHoldEverybodyUntilARestoredShardsDebtorsAreKnown()
    {
        loseWhatWasWithdrawn();
        scene.pass(5 * VirtualTime.SECOND);
        faults.killCourier(0);
        first.restart();
        assertEquals(RejectReason.SHARD_NOT_READY, withdraw(3, "AAA"));

        await(shards().reconcile());
        first.restart();
        assertEquals(List.of(TRADER_IN_DEBT, NONE), List.of(withdraw(2, "AAA"), withdraw(3, "AAA")));
    }

    @Test
    void shouldTellARestoredShardOfTheDebtsThatItHasForgotten()
    {
        final var backup = first.backup();
        loseWhatWasWithdrawn();
        await(shards().reconcile());
        faults.killCourier(0);
        restore(first, backup);

        // The withdrawal is lost, so its money pays.
        assertEquals(10, balance(1, "USD").debt().intValueExact());
        await(shards().reconcile());
        assertEquals(0, balance(1, "USD").debt().signum());
        assertEquals(NONE, withdraw(2, "AAA"));
    }

    @Test
    void shouldPayWithASaleOfAnotherAccountOnAnotherShard()
    {
        reverseSpentDeposit(1);
        load.done(load.admin().deposit(3, "USD", new BigDecimal(100)));
        await(trader().placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "25").account(2)));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "25").account(3)));
        scene.pass(2 * VirtualTime.SECOND);

        assertEquals(0, balance(1, "USD").debt().signum());
        assertEquals(0, balance(1, "USD").balance().signum());
        assertEquals(NONE, withdraw(2, "BBB"));
    }

    @Test
    void shouldPayOwedSharesFromTheirNewHomeAndSplitTheRest()
    {
        final var backup = second.backup();
        load.done(load.admin().deposit(1, "BBB", TEN));
        load.done(shards().move("BBB", 0));
        settle();
        List.of(1, 2).forEach((id) -> load.done(load.admin().withdraw(id, "BBB", balance(id, "BBB").balance())));
        restore(second, backup);
        await(shards().reconcile());

        load.done(load.admin().deposit(2, "BBB", TEN.add(ONE)));
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(NONE, split());
        scene.pass(VirtualTime.SECOND);
        assertEquals(2, balance(2, "BBB").balance().intValueExact());
    }

    @Test
    void shouldCarryManyPagesByTwoCouriersAndToANewShard()
    {
        faults.startCourier(1);
        final List<Integer> accountIds = new ArrayList<>();
        for (int i = 0; i < 150; i++)
        {
            final long id = await(load.admin().addParticipant("t" + i, "secret".toCharArray(), Role.TRADER)).resultId();
            accountIds.add((int)await(load.admin().addAccount((int)id)).resultId());
            reverseSpentDeposit(accountIds.get(i));
        }
        accountIds.stream().filter((id) -> 0 == id % 3).forEach((id) ->
            load.done(load.admin().deposit(id, "USD", TEN)));
        scene.shards.add(new SimulatedShard(scene, "the new shard"));
        load.done(add(scene.shards.get(2)));
        settle();
        scene.pass(2 * VirtualTime.SECOND);

        for (final SimulatedShard shard : scene.shards)
        {
            shard.restart();
            assertEquals(accountIds.stream().filter((id) -> 0 != id % 3).toList(),
                accountIds.stream().filter(shard.venue().accounts().debtors()::hasOwnerOf).toList(),
                () -> shard + ", " + faults.problems());
        }
    }

    private void reverseSpentDeposit(final int accountId)
    {
        load.done(bank().reportDeposit("wire" + accountId, accountId, "USD", TEN, PaymentStatus.CREDITED));
        load.done(load.admin().withdraw(accountId, "USD", TEN));
        load.done(bank().reportDeposit("wire" + accountId, accountId, "USD", TEN, PaymentStatus.REVERSED));
    }

    // Reconciling then gives account 1 a debt of 10 USD on shard 1.
    private void loseWhatWasWithdrawn()
    {
        final var backup = second.backup();
        load.done(load.admin().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 0, 0)));
        await(trader().placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "10").account(1)));
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "10").account(3)));
        load.done(load.admin().withdraw(1, "USD", TEN));
        restore(second, backup);
    }

    private RejectReason split()
    {
        final var fractions = new CorporateActionDesk.Payment(3, ONE, "USD");

        return await(load.admin().corporateActions().split("BBB", 2, 1, fractions, 0)).rejectReason();
    }

    private RejectReason withdraw(final int accountId, final String asset)
    {
        return await(load.admin().withdraw(accountId, asset, ONE)).rejectReason();
    }

    private Account.Balance balance(final int accountId, final String asset)
    {
        return await(load.operator.api().account(accountId)).balance(asset);
    }

    private FundingDesk bank()
    {
        return load.operator.api().funding();
    }
}
