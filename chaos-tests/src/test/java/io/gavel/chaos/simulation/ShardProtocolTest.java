package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.CopyPage;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Progress;
import io.gavel.client.query.ShardQueries;
import io.gavel.engine.Exchange;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.fee.FeeSchedule;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.CopiedCommands;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The orders of events that a seed would seldom find. */
class ShardProtocolTest extends TwoShards
{
    private void assertRefused(final String words, final CompletableFuture<?> answer)
    {
        final String said = assertThrows(CompletionException.class, () -> await(answer)).getMessage();
        assertTrue(said.contains(words), said);
    }

    private void assertSameReferenceData(final int count)
    {
        settle();
        assertEquals(1, IntStream.range(0, count).mapToLong((id) -> await(shards().copiedHash(id))).distinct().count());
    }

    private ExecutionReport place(final String symbol, final Side side, final long accountId)
    {
        return await(trader().placeOrder(NewOrder.limit(symbol, side, 1, "0.01").account(accountId)));
    }

    // As a courier does.
    private Progress deliver(final int targetId, final long cursor)
    {
        final ShardStatus target = await(shards().status(targetId));
        final CopyPage page = ask(0, ShardQueries.copies(targetId, 0, cursor, false));

        return ask(targetId, ShardQueries.apply(0, page, target, 0, cursor));
    }

    private static long changes(final SimulatedShard shard)
    {
        return shard.venue().shards().copies.cursor();
    }

    @Test
    void shouldKeepTheChangesThatAShardLacksWhenANewOneIsTakenBack()
    {
        faults.killCourier(0);
        load.done(load.admin().addAccount(1));
        load.done(add(newCluster()));
        load.done(shards().cancelAdd());
        faults.startCourier(0);

        assertSameReferenceData(2);
    }

    @Test
    void shouldReconcileWithTheShardThatFollowedOneThatWasTakenBack()
    {
        faults.killCourier(0);
        load.done(add(newCluster()));
        await(shards().status(2));
        final List<Consumer<Exchange>> backup = first.backup();
        load.done(shards().cancelAdd());
        final SimulatedShard takenBack = scene.shards.remove(2);
        final SimulatedShard third = newCluster();
        load.done(add(third));
        faults.startCourier(0);
        settle();
        faults.killCourier(0);
        load.done(load.admin().addAccount(1));
        deliver(2, changes(third));
        // The restored shard 0 leads its clients to the cluster that was taken back.
        scene.shards.set(2, takenBack);
        restore(first, backup);
        await(shards().status(2));
        scene.shards.set(2, third);

        await(shards().reconcile());

        assertEquals(changes(third), changes(first));
    }

    @Test
    void shouldReconcileAlthoughTheOthersRefuseTheEpochOfAClusterThatWasTakenBack()
    {
        faults.killCourier(0);
        load.done(add(newCluster()));
        for (long cursor = CopiedCommands.FIRST_CURSOR; cursor < 0; )
        {
            cursor = deliver(2, cursor).value();
        }
        final List<Consumer<Exchange>> backup = first.backup();
        load.done(shards().cancelAdd());
        final SimulatedShard takenBack = scene.shards.remove(2);
        final SimulatedShard third = newCluster();
        load.done(add(third));
        faults.startCourier(0);
        settle();
        faults.killCourier(0);
        restore(third, third.backup());
        await(shards().reconcile());
        scene.shards.set(2, takenBack);
        restore(first, backup);
        await(shards().status(2));
        scene.shards.set(2, third);

        assertEquals(List.of(0), await(shards().reconcile()));
    }

    @Test
    void shouldSendNoFundsToAShardThatMayBeTakenBack()
    {
        await(trader().shards().moveFunds(1, "USD", new BigDecimal("0.5"), 0, 1));
        final SimulatedShard third = newCluster();
        third.goDown(30 * VirtualTime.SECOND);
        load.done(add(third));
        scene.until(() -> changes(first) == changes(second), () -> "the copy");

        assertRefused("INVALID_SHARD", trader().shards().moveFunds(1, "USD", BigDecimal.ONE, 1, 2));
        assertEquals(RejectReason.NONE, await(trader().massCancel(MassCancel.all())).rejectReason());
        settle();
        assertEquals(new BigDecimal("0.50"), await(trader().shards().moveFunds(1, "USD", BigDecimal.ONE, 1, 2)));
    }

    @Test
    void shouldNotGoOnWithAFillingThatWasTakenBack()
    {
        IntStream.range(0, 100).forEach((i) -> load.done(load.admin().addAccount(1)));
        faults.killCourier(0);
        final SimulatedShard third = newCluster();
        load.done(add(third));
        final long cursor = deliver(2, CopiedCommands.FIRST_CURSOR).value();
        load.done(shards().cancelAdd());
        load.done(load.admin().addAsset("LATE", 0));
        load.done(add(third));

        assertTrue(cursor < 0, "it is half filled");
        assertEquals(new Progress(cursor, RejectReason.INVALID_SHARD), deliver(2, cursor));
    }

    @Test
    void shouldFillANewShardWithAllClassesOfFees()
    {
        IntStream.range(0, FeeSchedule.CLASSES)
            .forEach((feeClass) -> load.done(load.admin().ledger().setFees(new FeeRates(1, feeClass, 1, 2, 3))));
        load.done(add(newCluster()));

        assertSameReferenceData(3);
    }

    @Test
    void shouldRefuseAPageOfALostEpochAlsoAfterARestoreHasLostTheFence()
    {
        faults.killCourier(0);
        final List<Consumer<Exchange>> firstBackup = first.backup();
        final List<Consumer<Exchange>> secondBackup = second.backup();
        final long cursor = changes(second);
        final ShardStatus target = await(shards().status(1));
        load.done(load.admin().addAccount(1));
        final CopyPage lost = ask(0, ShardQueries.copies(1, 0, cursor, false));
        restore(first, firstBackup);
        await(shards().reconcile());
        final int accountId = (int)await(load.admin().addAccount(2)).resultId();
        restore(second, secondBackup);

        assertThrows(CompletionException.class, () -> ask(1, ShardQueries.apply(0, lost, target, 0, cursor)));
        await(shards().reconcile());
        assertEquals(2, second.venue().accounts().participantId(accountId));
    }

    @Test
    void shouldNotReconcileABackupThatGaveAnIdToSomebodyElse()
    {
        faults.killCourier(0);
        final List<Consumer<Exchange>> older = first.backup();
        load.done(load.admin().addAccount(1));
        final List<Consumer<Exchange>> newer = first.backup();
        restore(first, older);
        await(shards().reconcile());
        load.done(load.admin().addAccount(2));
        deliver(1, changes(second));
        restore(first, newer);

        assertRefused("has other changes of reference data", shards().reconcile());
        assertFalse(first.venue().shards().isReady());
    }

    @Test
    void shouldSplitNoAssetOfWhichAnotherShardHasSome()
    {
        load.done(load.admin().deposit(1, "CCC", BigDecimal.TEN));
        await(trader().assets());
        await(trader().shards().moveFunds(1, "CCC", BigDecimal.ONE, 0, 1));
        final Supplier<CompletableFuture<AdminReport>> split =
            () -> load.admin().corporateActions().split("CCC", 2, 1, CorporateActionDesk.Payment.NONE, 0);

        assertEquals(RejectReason.WRONG_SHARD, await(split.get()).rejectReason());
        await(trader().shards().moveFunds(1, "CCC", BigDecimal.ONE, 1, 0));
        load.done(split.get());
    }

    @Test
    void shouldTakeNoDepositThatLeavesNoRoomForFundsToComeBack()
    {
        final BigDecimal most = BigDecimal.valueOf(Ledger.TOTAL_MAX);
        load.done(load.admin().deposit(1, "CCC", most));
        await(trader().assets());
        await(trader().shards().moveFunds(1, "CCC", most, 0, 1));

        assertEquals(
            RejectReason.BALANCE_OVERFLOW, await(load.admin().deposit(1, "CCC", BigDecimal.ONE)).rejectReason());
    }

    @Test
    void shouldBustNoTradeOfAnotherSymbolThatHasTheSameId()
    {
        for (final String symbol : List.of("AAA", "BBB"))
        {
            place(symbol, Side.SELL, 1);
            place(symbol, Side.BUY, 2);
        }
        load.done(shards().move("AAA", 1));
        settle();

        assertEquals(RejectReason.UNKNOWN_TRADE, await(load.admin().ledger().bustTrade(1, "AAA")).rejectReason());
        load.done(load.admin().ledger().bustTrade(1, "BBB"));
    }

    @Test
    void shouldCancelOnDisconnectAlsoOnAShardThatCameLater()
    {
        await(trader().cancelOnDisconnect(Duration.ofSeconds(5)));
        final SimulatedShard third = newCluster();
        load.done(add(third));
        settle();
        load.done(shards().move("AAA", 2));
        settle();
        place("AAA", Side.SELL, 1);
        assertEquals(1, third.venue().orders().openCount());

        load.clients.get(1).die();
        scene.until(() -> 0 == third.venue().orders().openCount(), () -> "the cancel");
    }

    @Test
    void shouldTakeNoMoreChangesThanItCanKeepButStillKill()
    {
        first.append((exchange, nowNs) -> exchange.venue().capacity().bytes(32 << 20));
        faults.killCourier(0);
        while (first.venue().shards().backlog.hasRoomForStaff())
        {
            await(Futures.all(
                IntStream.range(0, 512).mapToObj((i) -> load.admin().setOutsideId("USD", "X" + i)).toList()));
        }
        // The rest is for restrictions, for which repeats of the last change stand.
        first.append((exchange, nowNs) ->
        {
            final var shards = exchange.venue().shards();
            while (shards.mayLogCopy())
            {
                shards.copies.add(shards.copies.after(shards.copies.cursor() - 1));
            }
        });
        first.restart();

        assertEquals(RejectReason.SHARD_NOT_READY, await(load.admin().addAccount(1)).rejectReason());
        load.done(load.admin().risk().kill(Scope.ACCOUNT, 1));
        assertEquals(RejectReason.ACCOUNT_KILLED, place("BBB", Side.SELL, 1).rejectReason());
        faults.startCourier(0);
        settle();
        scene.pass(VirtualTime.SECOND);
        load.done(load.admin().risk().release(Scope.ACCOUNT, 1));
        assertEquals(ExecType.NEW, place("BBB", Side.SELL, 1).execType());
        assertSameReferenceData(2);
    }
}
