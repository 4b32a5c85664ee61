package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.query.Futures;
import io.gavel.client.query.ShardQueries;
import io.gavel.engine.Exchange;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.shard.state.CopyLog;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ExecType;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.FundsCodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Many customers, on shards. */
class ShardCustomersTest extends TwoShards
{
    private static final int BATCH = 500;

    private int names;
    private int lastId;
    private int lastAccountId;

    @Test
    @Tag("long")
    void shouldCopyFillMoveAndReconcileBeyond65536Customers()
    {
        faults.killCourier(0);
        assertEquals(RejectReason.NONE, signUp(66_000));
        first.restart();

        faults.startCourier(0);
        settle();
        load.done(add(newCluster()));
        settle();
        scene.pass(VirtualTime.SECOND);
        assertEquals(0, first.venue().shards().copies.backlogBytes());

        fundLast();
        final NewOrder order = NewOrder.limit("BBB", Side.BUY, 1, "1.00").account(lastAccountId).clOrdId("once");
        assertEquals(ExecType.NEW, await(last().placeOrder(order)).execType());
        load.done(shards().move("BBB", 2));
        settle();
        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, await(last().placeOrder(order)).rejectReason());

        final List<Consumer<Exchange>> backup = second.backup();
        assertEquals(RejectReason.NONE, signUp(BATCH));
        settle();
        restore(second, backup);
        assertEquals(List.of(1), await(shards().reconcile()));
        assertEquals(1, IntStream.range(0, 3).mapToLong((id) -> await(shards().copiedHash(id))).distinct().count());
    }

    @Test
    void shouldLeaveStaffRoomWhenSignUpsHaveFilledTheBacklog()
    {
        first.append((exchange, nowNs) -> exchange.venue().capacity().bytes(128 << 20));
        second.cutOff((id) -> true, 3_600 * VirtualTime.SECOND);
        scene.pass(5 * VirtualTime.SECOND);
        // Few long changes stand for many sign-ups.
        first.append((exchange, nowNs) -> IntStream.range(0, CopyLog.COMMANDS_MAX + 2_000).forEach(
            (i) -> exchange.venue().shards().copies.add(new byte[i < CopyLog.COMMANDS_MAX ? 1 : 8_000])));

        assertEquals(RejectReason.NONE, signUp(BATCH));
        first.restart();
        assertEquals(RejectReason.SHARD_NOT_READY, signUp(3 * BATCH));

        final GavelOperator staff = load.operator.api().shard(0).operator();
        load.done(staff.risk().setAccountStatus(3, AccountStatus.SUSPENDED));
        load.done(staff.addParticipant("officer", "secret".toCharArray(), Role.RISK_OFFICER));
        load.done(staff.withdraw(1, "USD", BigDecimal.ONE));
    }

    @Test
    void shouldEndAMoveWhileCustomersKeepSigningUp()
    {
        first.append((exchange, nowNs) -> IntStream.rangeClosed(1, 2_000)
            .forEach((key) -> exchange.venue().requestKeys(RequestKeys.OF_OPERATORS).add(key, key, key)));

        load.done(shards().move("AAA", 1));
        while (0 != first.venue().shards().moveId && names < 3_000)
        {
            load.done(onboard());
        }

        assertEquals(0, first.venue().shards().moveId);
        assertTrue(second.venue().shards().movedKeys.count() >= 2_000);
    }

    @Test
    void shouldFindStopsAndDebtsWithoutReadingOtherCustomers()
    {
        faults.killCourier(0);
        assertEquals(RejectReason.NONE, signUp(9_000));
        first.append((exchange, nowNs) -> IntStream.range(1, lastAccountId).forEach((id) ->
        {
            exchange.venue().accounts().balances().obtain(id, ShardLoad.USD);
            exchange.venue().accounts().funds().obtain(id, ShardLoad.USD, 1);
        }));
        final GavelOperator staff = load.operator.api().shard(0).operator();
        load.done(staff.risk().setAccountStatus(lastAccountId, AccountStatus.VERIFIED));
        load.done(staff.deposit(lastAccountId, "USD", BigDecimal.TEN));
        final NewOrder stop = NewOrder.stop("AAA", Side.BUY, 1, BigDecimal.ONE).account(lastAccountId);
        assertEquals(ExecType.NEW, await(last().placeOrder(stop)).execType());
        load.done(staff.withdraw(lastAccountId, "USD", BigDecimal.TEN));

        assertEquals(lastAccountId, ask(0, ShardQueries.rows(FundsCodes.SHORT_STOPS, 0)).rows().get(0).accountId());
        assertFalse(ask(0, ShardQueries.debtRows(1, 0)).hasMore());
    }

    @Test
    void shouldNameTheTradersWhoSeeOnlyTheFirstShard()
    {
        first.append((exchange, nowNs) -> IntStream.of(0, 1, 2).forEach(
            (id) -> exchange.venue().shards().onResume(exchange.venue().participants().get(id).connection(0), false)));

        assertEquals(List.of(1, 2), await(shards().tradersOfFirstShard(9)));
    }

    /** Gives the reason of the last sign-up. */
    private RejectReason signUp(final int count)
    {
        AdminReport report = null;
        for (int done = 0; done < count; done += BATCH)
        {
            report = await(Futures.all(IntStream.range(0, BATCH).mapToObj((i) -> onboard()).toList())).get(BATCH - 1);
        }
        lastId = (int)(report.resultId() >> Integer.SIZE);
        lastAccountId = (int)report.resultId();

        return report.rejectReason();
    }

    private CompletableFuture<AdminReport> onboard()
    {
        final String name = "c" + names++;

        return load.operator.api().shard(0).onboarding()
            .onboard(name, new ApiKey(name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1], true));
    }

    private void fundLast()
    {
        scene.shards.forEach((each) -> each.events.clear());
        load.done(load.admin().risk().setAccountStatus(lastAccountId, AccountStatus.VERIFIED));
        load.done(load.admin().deposit(lastAccountId, "USD", BigDecimal.TEN));
    }

    private GavelClient last()
    {
        return load.gateway().api().onBehalfOf(lastId);
    }
}
