package io.gavel.chaos.simulation;

import io.gavel.client.ApiKey;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.Withdrawal;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.ShardStepType;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static io.gavel.schema.RejectReason.ACCOUNT_KILLED;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** With a lease, a stop holds on every shard within its time. */
class ShardLeaseTest extends TwoShards
{
    @BeforeEach
    void setLease()
    {
        load.done(shards().setLease(Duration.ofSeconds(10)));
    }

    @AfterEach
    void compare()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    private GavelClient at(final int shardId)
    {
        return load.operator.api().shard(shardId);
    }

    private ExecutionReport sell(final int shardId, final int accountId)
    {
        return await(
            trader().placeOrder(NewOrder.limit(0 == shardId ? "AAA" : "BBB", Side.SELL, 1, "0.05").account(accountId)));
    }

    private void expect(final RejectReason reason, final int shardId)
    {
        assertEquals(reason, sell(shardId, 1).rejectReason());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldStopASessionThatSurvivesACutAndTakeItsCancelsAndKills(final int shardId)
    {
        scene.pass(12 * SECOND);
        final long orderId = sell(shardId, 1).orderId();
        scene.shards.get(shardId).cutOff((id) -> 0 == id, 20 * SECOND);
        load.done(at(1 - shardId).operator().risk().kill(Scope.ACCOUNT, 1));
        scene.shards.get(shardId).restart();
        scene.pass(10 * SECOND);

        expect(SHARD_NOT_READY, shardId);
        assertFalse(await(trader().cancelOrder(orderId)).isRejected());
        load.done(load.trader(3).killSwitch(3, true));
        scene.pass(15 * SECOND);
        expect(ACCOUNT_KILLED, shardId);
        assertEquals(NONE, sell(shardId, 2).rejectReason());
    }

    @Test
    void shouldLetNoMoneyGoThatAMissedKillWouldHold()
    {
        final FundingDesk own = trader().funding();
        final int bankId =
            (int)await(load.admin().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN)).resultId();
        load.done(
            at(0).funding().setTermsAlone(
                new FundingTerms("USD", bankId, ZERO, ZERO, null, null, Duration.ZERO, null)));
        load.done(at(0).addApiKey(new ApiKey("key", 1, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1], true)));
        load.done(own.addDestination("USD", "home", "", "key"));
        final long paymentId = await(own.withdraw(new Withdrawal("a", 1, "USD", ONE, "home", ""), "key")).resultId();
        faults.killCourier(0);
        scene.pass(11 * SECOND);

        List.of(at(0).funding().take(paymentId), own.withdraw(new Withdrawal("b", 1, "USD", ONE, "home", ""), "key"),
            own.addDestination("USD", "away", "", "key"), trader().transfer(1, 2, "BBB", ONE, 0))
            .forEach((each) -> assertEquals(SHARD_NOT_READY, await(each).rejectReason()));
        faults.startCourier(0);
        scene.pass(3 * SECOND);
        load.done(at(0).funding().take(paymentId));
    }

    @Test
    void shouldEndNoAuctionWithoutTheLease()
    {
        load.done(load.admin().day().halt("BBB"));
        load.done(load.admin().day().resumeTrading("BBB", Duration.ofSeconds(11)));
        expect(NONE, 1);
        await(load.trader(3).placeOrder(NewOrder.limit("BBB", Side.BUY, 1, "0.05").account(3)));
        second.cutOff((id) -> true, 15 * SECOND);
        scene.pass(14 * SECOND);
        assertEquals(0, second.venue().matchId());

        scene.pass(6 * SECOND);
        assertEquals(1, second.venue().matchId());
    }

    @Test
    void shouldWaitOnReturnForAStopThatOnlyAnAbsentShardHas()
    {
        final SimulatedShard third = newCluster();
        load.done(add(third));
        settle();
        assertEquals(10 * SECOND, third.venue().shards().lease.durationNs);
        scene.pass(SECOND);
        List.of(first, second).forEach((each) -> each.goDown(4 * SECOND));
        at(2).operator().risk().kill(Scope.ACCOUNT, 1);
        scene.until(() -> third.venue().killSwitches().isKilled(Scope.ACCOUNT, 1), () -> "the kill");
        third.goDown(20 * SECOND);

        expect(SHARD_NOT_READY, 1);
        scene.pass(20 * SECOND);
        expect(ACCOUNT_KILLED, 1);
    }

    @Test
    void shouldCountALateRenewalFromItsBeginning()
    {
        faults.killCourier(0);
        final long fromNs = ask(1, ShardQueries.step(ShardStepType.RENEW_LEASE, 1, 0)).value();
        scene.pass(9 * SECOND);
        ask(1, ShardQueries.step(ShardStepType.RENEW_LEASE, 1, fromNs));
        expect(NONE, 1);
        scene.pass(SECOND);

        expect(SHARD_NOT_READY, 1);
    }

    @Test
    void shouldTradeAfterALiftUntilTheNextOutage()
    {
        for (int round = 0; round < 2; round++)
        {
            first.goDown(25 * SECOND);
            scene.pass(11 * SECOND);
            expect(SHARD_NOT_READY, 1);
            load.done(at(1).operator().liftLease());
            second.restart();
            scene.pass(11 * SECOND);
            expect(NONE, 1);
            scene.pass(10 * SECOND);
        }
    }

    @Test
    void shouldTradeOnOnceTheLeaseIsOff()
    {
        assertEquals(RejectReason.INVALID_TIMEOUT, await(shards().setLease(Duration.ofSeconds(4))).rejectReason());
        second.cutOff((id) -> true, 60 * SECOND);
        scene.pass(11 * SECOND);
        expect(SHARD_NOT_READY, 0);
        assertTrue(await(shards().setLease(Duration.ZERO)).hasMissedShards());
        scene.pass(5 * SECOND);

        expect(NONE, 0);
    }
}
