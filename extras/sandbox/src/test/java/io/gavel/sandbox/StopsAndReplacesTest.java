package io.gavel.sandbox;

import io.gavel.client.CommandKind;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.RawListener;
import io.gavel.client.RawReport;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.WorthLimit;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.WorthType;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.concurrent.CompletableFuture;

import static io.gavel.sandbox.ShardedVenue.accepted;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

class StopsAndReplacesTest
{
    @Test
    void shouldLowerATrailingStopWithoutMovingIt()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("AAPL"));
            final Trader ann = sandbox.trader("ann");
            final Trader bob = sandbox.trader("bob");
            final long id = ann.place(NewOrder.stop("AAPL", Side.SELL, 10, number(95)).trailing(number(5)))
                .join().orderId();
            tradeAt(bob, "110");

            accepted(ann.client().replaceOrder(ReplaceOrder.of(id).quantity(5)));

            final OpenOrder stop = ann.client().order(id).join();
            assertEquals("5 at 105.00", stop.leavesQty() + " at " + stop.stopPrice());
        }
    }

    @Test
    void shouldRefuseARawReplaceInTheTicksOfAnotherInstrument()
    {
        final CompletableFuture<RejectReason> answer = new CompletableFuture<>();
        final RawListener listener = new RawListener()
        {
            @Override
            public void onReport(final RawReport report)
            {
                answer.complete(report.rejectReason());
            }

            @Override
            public void onFailure(final CommandKind kind, final long id, final Throwable cause)
            {
                answer.completeExceptionally(cause);
            }
        };
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("AAPL"));
            sandbox.list(Market.of("BRK").tick("1"));
            final Trader ann = sandbox.trader("ann");
            accepted(ann.place(NewOrder.limit("AAPL", Side.SELL, 10, "100").clOrdId("7")));
            try (GavelClient client = GavelClient.connect(ann.context().connectionId(3).rawListener(listener)))
            {
                client.rawOrders().replace(7, client.instrument("BRK"), 101, 10);

                assertEquals(RejectReason.INSTRUMENT_CHANGED, answer.join());
            }
        }
    }

    @Test
    void shouldLetAStopLossTradeWhileAnotherShardBlocksItsOwner()
    {
        try (Sandbox sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2))
        {
            sandbox.list(Market.of("AAPL"));
            sandbox.list(Market.of("MSFT").shard(1));
            final Trader ann = sandbox.trader("ann");
            final Trader bob = sandbox.trader("bob");
            limit(sandbox, ann, WorthType.MAX_DAY_WORTH, 1_000_000);
            accepted(ann.place(NewOrder.stop("AAPL", Side.SELL, 10, number(99))));
            accepted(ann.buy("MSFT", 100, "60"));
            limit(sandbox, ann, WorthType.MAX_OPEN_WORTH, 10_000);
            final BigDecimal before = ann.balance("AAPL");
            accepted(bob.buy("AAPL", 10, "97"));

            tradeAt(bob, "99");

            assertEquals(before.subtract(number(10)), ann.balance("AAPL"));
        }
    }

    private static void tradeAt(final Trader trader, final String price)
    {
        accepted(trader.buy("AAPL", 1, price));
        accepted(trader.sell("AAPL", 1, price));
    }

    private static void limit(final Sandbox sandbox, final Trader trader, final WorthType type, final long dollars)
    {
        done(sandbox.operator().risk().setWorthLimit(
            new WorthLimit(Scope.PARTICIPANT, trader.participantId(), type, "USD", number(dollars))));
    }

    private static BigDecimal number(final long value)
    {
        return BigDecimal.valueOf(value);
    }
}
