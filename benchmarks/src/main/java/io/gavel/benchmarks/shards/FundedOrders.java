package io.gavel.benchmarks.shards;

import io.gavel.schema.Side;
import io.gavel.benchmarks.load.Wires;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.ExecType;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;

/**
 * The latency of orders that are sent one at a time, each for all of a trader's cash. He turns from shard to shard, and
 * places and cancels two orders on each: the first needs funding, and the second does not.
 *
 * @param courierNs the courier's processor time for each order that needed funding.
 */
record FundedOrders(Histogram plainNs, Histogram fundedNs, double courierNs)
{
    private static final String NAME = "wanderer";
    private static final BigDecimal PRICE = BigDecimal.TEN;
    private static final int DIGITS = 3;

    static FundedOrders measure(final ShardedMarket market, final int count) throws InterruptedException
    {
        final long accountId = market.addTrader(NAME);
        final Histogram plainNs = new Histogram(DIGITS);
        final Histogram fundedNs = new Histogram(DIGITS);
        try (GavelClient client = market.connect(NAME, new GavelClient.Context()))
        {
            final long transfers = market.transfers();
            Map<String, Long> before = Map.of();
            for (int i = 0; i < 2 * count; i++)
            {
                if (i == count)
                {
                    plainNs.reset();
                    fundedNs.reset();
                    before = market.busyNs();
                }
                final String symbol = ShardedMarket.symbol((i + 1) % market.shardCount());
                fundedNs.recordValue(placeAndCancel(client, accountId, symbol));
                plainNs.recordValue(placeAndCancel(client, accountId, symbol));
            }
            final double courierNs = (double)market.busyNsSince(before).get(ShardedMarket.COURIER) / count;
            final long moved = market.transfers() - transfers;
            Wires.expect(
                moved == 2L * count, "one transfer for each of " + 2 * count + " orders", moved + " transfers");
            return new FundedOrders(plainNs, fundedNs, courierNs);
        }
    }

    private static long placeAndCancel(final GavelClient client, final long accountId, final String symbol)
        throws InterruptedException
    {
        final NewOrder order =
            NewOrder.limit(symbol, Side.BUY, ShardedMarket.CASH.divide(PRICE).longValueExact(), PRICE)
            .account(accountId);
        final long sentNs = System.nanoTime();
        // On the client's thread, so that no waking of this one counts.
        final CompletableFuture<ExecutionReport> answer = client.placeOrder(order);
        final long elapsedNs = VenueOptions.await(answer.thenApply(report -> System.nanoTime() - sentNs));
        final ExecutionReport placed = answer.join();
        Wires.expect(placed.execType() == ExecType.NEW, "a new order in " + symbol, placed.toString());
        final ExecutionReport canceled = VenueOptions.await(client.cancelOrder(placed.orderId()));
        Wires.expect(canceled.execType() == ExecType.CANCELED, "a cancel in " + symbol, canceled.toString());
        return elapsedNs;
    }
}
