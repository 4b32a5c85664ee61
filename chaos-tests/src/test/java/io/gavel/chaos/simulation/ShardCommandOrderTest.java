package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static io.gavel.schema.RejectReason.INSTRUMENT_HALTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Staff's commands overtake no change that they depend on, and a halt waits for nothing else. */
class ShardCommandOrderTest extends TwoShards
{
    private RejectReason sell()
    {
        return await(trader().placeOrder(NewOrder.limit("AAA", Side.SELL, 1, "9").account(1))).rejectReason();
    }

    private CompletableFuture<AdminReport> resume()
    {
        return load.admin().day().resumeTrading("AAA", Duration.ZERO);
    }

    private void withdrawFromAMissingShard()
    {
        await(trader().placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "0.05").account(1)));
        second.goDown(60 * SECOND);
        load.admin().withdraw(1, "USD", new BigDecimal("1000000000"));
        scene.pass(SECOND);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30})
    void shouldHaltAnInstrumentWhoseNewShardHasNotHeardOfTheMove(final int secondsDown)
    {
        faults.killCourier(0);
        second.goDown(secondsDown * SECOND);
        shards().move("AAA", 1);
        scene.pass(SECOND);
        load.done(load.admin().day().halt("AAA"));
        faults.startCourier(0);
        settle();
        scene.pass(5 * SECOND);

        assertEquals(INSTRUMENT_HALTED, sell());
    }

    @Test
    void shouldRefuseOtherChangesAsInAnyMove()
    {
        faults.killCourier(0);
        load.done(shards().move("AAA", 1));

        assertEquals(RejectReason.ACTION_UNDER_WAY, await(resume()).rejectReason());
    }

    @Test
    void shouldHaltWhileAnEarlierCommandWaitsForFunds()
    {
        withdrawFromAMissingShard();
        load.admin().day().resumeTrading("BBB", Duration.ZERO);
        load.admin().day().halt("AAA");
        scene.pass(SECOND);

        assertEquals(INSTRUMENT_HALTED, sell());
    }

    @Test
    void shouldKeepAHaltBehindAnEarlierResume()
    {
        load.done(load.admin().day().halt("AAA"));
        withdrawFromAMissingShard();
        final CompletableFuture<AdminReport> resumed = resume();
        load.done(load.admin().day().halt("AAA"));
        load.done(resumed);

        assertEquals(INSTRUMENT_HALTED, sell());
    }

    @Test
    void shouldKeepADepositBehindTheCloseOfItsAccount()
    {
        final int ownerId = await(trader().account(1)).participantId();
        final long accountId = await(load.admin().addAccount(ownerId)).resultId();
        final CompletableFuture<AdminReport> closed =
            load.admin().risk().setAccountStatus(accountId, AccountStatus.CLOSED);
        final CompletableFuture<AdminReport> deposited = load.admin().deposit(accountId, "BBB", BigDecimal.ONE);
        load.done(closed);

        assertEquals(RejectReason.ACCOUNT_CLOSED, await(deposited).rejectReason());
    }

    @Test
    void shouldRestrictInTheGivenOrderWhileAnEarlierCommandWaitsForFunds()
    {
        sell();
        withdrawFromAMissingShard();
        load.admin().withdraw(2, "USD", new BigDecimal("1000000000"));
        for (final int lots : new int[]{9, 0})
        {
            load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_DAY_LOTS, lots));
        }
        load.admin().risk().cancelOrders(GavelOperator.NO_PARTICIPANT, MassCancel.all());
        load.admin().risk().setAccountStatus(3, AccountStatus.SUSPENDED);
        scene.pass(SECOND / 10);

        assertEquals(RejectReason.DAY_LOTS_LIMIT, sell());
        assertEquals(0, first.venue().orders().openCount());
        assertEquals(AccountStatus.SUSPENDED, first.venue().accounts().status(3));
    }

    @Test
    void shouldLetNobodyBackInBeforeAnEarlierPayment()
    {
        final int ownerId = first.venue().accounts().participantId(3);
        load.done(load.admin().risk().setAccountStatus(2, AccountStatus.SUSPENDED));
        load.done(load.admin().disableParticipant(ownerId));
        load.done(load.admin().day().setPhase(-1, TradingPhase.OPENING_AUCTION));
        withdrawFromAMissingShard();
        final CompletableFuture<AdminReport> taken = load.admin().withdraw(2, "AAA", BigDecimal.ONE);
        load.admin().risk().setAccountStatus(2, AccountStatus.VERIFIED);
        load.admin().enableParticipant(ownerId);
        load.admin().day().setPhase(-1, TradingPhase.CONTINUOUS);
        load.admin().risk().setAccountStatus(1, AccountStatus.SUSPENDED);
        load.admin().risk().setAccountStatus(2, AccountStatus.PENDING);
        scene.pass(SECOND / 10);
        assertEquals(AccountStatus.SUSPENDED, first.venue().accounts().status(1));
        assertEquals(AccountStatus.SUSPENDED, first.venue().accounts().status(2));
        assertTrue(first.venue().participants().get(ownerId).isDisabled());
        assertEquals(TradingPhase.OPENING_AUCTION, first.venue().instruments().at(1).trading().phase());

        load.done(taken);
        scene.pass(SECOND);
        assertEquals(AccountStatus.PENDING, first.venue().accounts().status(2));
        assertEquals(TradingPhase.CONTINUOUS, first.venue().instruments().at(1).trading().phase());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetATradersCancelPassHisTransferButNotHisOrder(final boolean hasOrderBetween)
    {
        sell();
        await(trader().shards().moveFunds(1, "USD", BigDecimal.ONE, 0, 1));
        faults.killCourier(0);
        trader().transfer(1, 2, "USD", await(trader().account(1)).balance("USD").balance(), 0);
        scene.pass(SECOND);
        if (hasOrderBetween)
        {
            trader().placeOrder(NewOrder.limit("AAA", Side.SELL, 1, "9").account(1));
        }
        trader().massCancel(MassCancel.all());
        scene.pass(hasOrderBetween ? 10 * SECOND : SECOND);

        assertEquals(0, first.venue().orders().openCount());
    }
}
