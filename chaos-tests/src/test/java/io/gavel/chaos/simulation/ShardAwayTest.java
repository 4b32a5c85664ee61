package io.gavel.chaos.simulation;

import io.gavel.client.CancelOrder;
import io.gavel.client.ExecutionReport;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a program on the SDK sees while shard 1 is down. */
class ShardAwayTest extends TwoShards
{
    @BeforeEach
    void deposit()
    {
        List.of("AAA", "BBB").forEach((asset) -> load.done(load.admin().deposit(1, asset, BigDecimal.TEN)));
        scene.pass(SECOND);
    }

    @Test
    void shouldWaitThroughAnElection()
    {
        goDown(2 * SECOND);
        scene.pass(SECOND);
        final CompletableFuture<?> read = trader().account(1);

        assertFalse(await(sell("BBB", "waits")).isRejected());
        await(read);
    }

    @Test
    void shouldRefuseWhatNeedsTheShardAndFinishWhatWasSent()
    {
        goDown(20 * SECOND);
        final CompletableFuture<ExecutionReport> sent = sell("BBB", "sent");
        final CompletableFuture<?> asked = trader().account(1);
        scene.pass(4 * SECOND);

        final OutOfReachException outage = failure(asked);
        for (int i = 0; i < 1_100; i++)
        {
            sell("BBB", "refused-" + i);
            trader().openOrders(1);
        }
        assertFalse(failure(sell("BBB", "refused")).mayBeDone());
        assertFalse(failure(trader().cancelOrderByClOrdId("sent")).mayBeDone());
        assertFalse(soon(sell("AAA", "healthy")).isRejected());
        assertFalse(soon(trader().cancelOrderByClOrdId("healthy")).isRejected());
        assertEquals(RejectReason.UNKNOWN_ORDER,
            soon(trader().cancelOrder(CancelOrder.ofClOrdId("healthy").symbol("AAA"))).rejectReason());
        assertFalse(soon(trader().massCancel(MassCancel.all().symbol("AAA"))).isRejected());
        assertFalse(sent.isDone() || outage.isOver());

        assertFalse(await(sent).isRejected());
        assertTrue(outage.isOver());
        assertEquals(List.of("sent"), await(trader().openOrders(1)).stream().map(OpenOrder::clOrdId).toList());
    }

    @Test
    void shouldCancelAllOrdersWhereItCanAndSayWhatIsUnknown()
    {
        List.of("AAA", "BBB").forEach((symbol) -> await(sell(symbol, symbol)));
        goDown(10 * SECOND);
        scene.pass(4 * SECOND);

        assertTrue(failure(trader().massCancel(MassCancel.all())).mayBeDone());
        assertEquals(List.of(), soon(trader().shard(0).openOrders(1)));
        assertFalse(failure(trader().shards().moveFunds(1, "USD", BigDecimal.ONE, 0, 1)).mayBeDone());
        scene.pass(10 * SECOND);
        assertEquals(List.of(), soon(trader().openOrders(1)));
    }

    @Test
    void shouldNumberOnlyWhatEveryGatewayHasReadBeforeTheShardDied()
    {
        final ShardClient slow = new ShardClient(scene, first, ShardLoad.GATEWAY_ID, 1, true);
        scene.pass(SECOND);
        readAll(load.gateway());
        final long readSeq = readAll(slow);
        await(sell("BBB", "unread"));
        readAll(load.gateway());
        load.gateway().api().shards().merge(1);
        goDown(10 * SECOND);
        scene.pass(9 * SECOND);
        assertEquals(readSeq, mergedSeq());

        scene.pass(6 * SECOND);
        assertEquals(second.venue().eventSeq(), mergedSeq());
    }

    @Test
    void shouldMergeAsSoonAsTheLastGatewayHasRead()
    {
        readAll(load.gateway());
        await(sell("BBB", "unread"));
        final CompletableFuture<?> merge = shards().merge(1);
        scene.pass(SECOND / 4);
        assertFalse(merge.isDone());

        assertEquals(readAll(load.gateway()), mergedSeq());
    }

    @Test
    void shouldNotTellTheShardOfEachEventThatAGatewayReads()
    {
        final long readSeq = readAll(load.gateway());
        final int entries = second.logLength();
        for (int i = 1; i <= 200; i++)
        {
            load.gateway().api().shards().onRead(1, readSeq + i);
            scene.pass(SECOND / 400);
        }

        assertTrue(second.logLength() - entries < 50, second.logLength() - entries + " entries");
    }

    @Test
    void shouldWaitOnlyOnceForAGatewayThatStandsStill()
    {
        readAll(load.gateway());
        await(sell("BBB", "first"));
        await(load.gateway().api().self());
        assertEquals(second.venue().eventSeq(), mergedSeq());

        await(sell("BBB", "second"));
        soon(shards().merge(1));
    }

    @Test
    void shouldSayThatAReadWentWithoutASilentShard()
    {
        final long before = load.gateway().api().shards().omissions(1);
        await(load.gateway().api().self());
        second.goDown(2 * SECOND);
        await(load.gateway().api().self());

        assertEquals(before + 1, load.gateway().api().shards().omissions(1));
    }

    private long readAll(final ShardClient gateway)
    {
        gateway.api().shards().onRead(1, second.venue().eventSeq());
        scene.pass(SECOND / 4);

        return second.venue().eventSeq();
    }

    private long mergedSeq()
    {
        return first.venue().shards().get(1).mergedSeq;
    }

    private void goDown(final long durationNs)
    {
        LongStream.range(1, 100).forEach(second::close);
        second.goDown(durationNs);
    }

    private CompletableFuture<ExecutionReport> sell(final String symbol, final String id)
    {
        return trader().placeOrder(NewOrder.limit(symbol, Side.SELL, 1, "100").account(1).clOrdId(id));
    }

    private <T> T soon(final CompletableFuture<T> answer)
    {
        scene.pass(SECOND / 2);
        assertTrue(answer.isDone(), "it waits");

        return answer.join();
    }

    private OutOfReachException failure(final CompletableFuture<?> answer)
    {
        final Throwable cause = assertThrows(CompletionException.class, () -> soon(answer)).getCause();
        assertTrue(cause.getMessage().startsWith("shard 1 "), cause::toString);

        return assertInstanceOf(OutOfReachException.class, cause);
    }
}
