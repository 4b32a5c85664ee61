package io.gavel.sandbox;

import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.DialectClient;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** AAPL trades on shard 1 and MSFT on shard 0, which also has all cash at first. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SandboxWithShardsTest
{
    private final Sandbox sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2);
    private Trader alice;

    @BeforeEach
    void list()
    {
        sandbox.list(Market.of("AAPL").shard(1).mid("320.00").depth(500));
        sandbox.list(Market.of("MSFT").mid("100.00"));
        alice = sandbox.trader("alice");
    }

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldTradeWithItsOwnBookOnEachShard()
    {
        final CompletableFuture<ExecutionReport> sell = alice.sell("AAPL", 100, "319.99");
        alice.buy("AAPL", 300, "320.01");
        alice.buy("MSFT", 100, "100.01");

        assertEquals(List.of(10_200, 10_100, 1_000_000 + 31_999 - 96_003 - 10_001),
            Stream.of("AAPL", "MSFT", "USD").map((asset) -> alice.balance(asset).intValueExact()).toList());
        assertEquals(1, alice.client().shards().placement().map().shardOfOrder(sell.join().orderId()));
    }

    @Test
    void shouldKeepAnOutcomeUntilTheOrderHasItsFunds()
    {
        sandbox.outcomes().next(Outcome.partialFill(0.4));
        sandbox.outcomes().next(Outcome.rejection());

        alice.buy("AAPL", 100, "320.00").join();

        assertEquals(10_040, alice.balance("AAPL").intValueExact());
        assertEquals(RejectReason.RESTRICTED_INSTRUMENT, alice.buy("AAPL", 1, "300").join().rejectReason());
    }

    @Test
    void shouldGiveTheCounterpartyCashOnTheOrdersShard()
    {
        sandbox.outcomes().next(Outcome.partialFill(0.4));

        alice.sell("AAPL", 100, "320.00");

        assertEquals(9_960, alice.balance("AAPL").intValueExact());
    }

    @Test
    void shouldFireEachShardsTimersByOneClock()
    {
        final Instant later = Sandbox.START.plusSeconds(120);
        final Instant sooner = Sandbox.START.plusSeconds(60);
        alice.place(NewOrder.limit("MSFT", Side.BUY, 1, "1").timeInForce(TimeInForce.GTD).expireTime(later));
        alice.place(NewOrder.limit("AAPL", Side.BUY, 1, "1").timeInForce(TimeInForce.GTD).expireTime(sooner));

        sandbox.clock().advance(Duration.ofHours(1));

        assertEquals(List.of(VenueClock.nanos(sooner), VenueClock.nanos(later)), alice.reports().stream()
            .filter((report) -> report.execType() == ExecType.EXPIRED).map(ExecutionReport::timeNs).toList());
    }

    @Test
    void shouldServeEachShardAtTheGatewaysAndLoseTheAnswerOfAFundedOrder()
    {
        try (SandboxGateways gateways = SandboxGateways.start(sandbox))
        {
            final Access access = gateways.access("alice");
            final DialectClient client =
                new DialectClient(access.url(), new TradedVenue.Trader(0, 0, access.apiKey(), access.secret(), null));
            sandbox.outcomes().next(Outcome.lostAnswer());

            assertEquals(504, client.v1("POST", "/v1/order", "{'clOrdId':'a','symbol':'AAPL','side':'BUY'," +
                "'ordType':'LIMIT','orderQty':'10','price':'320.00'}").status());

            sandbox.clock().catchUp();
            assertEquals("NEW", client.v1("GET", "/v1/order?clOrdId=a", "").text("ordStatus"));
            assertEquals(List.of(320.0, 99.99), Stream.of("AAPLUSD", "MSFTUSD").map((symbol) ->
                client.v1("GET", "/api/v3/depth?symbol=" + symbol, "").body().at("/bids/0/0").asDouble())
                .toList());
        }
    }

    @Test
    void shouldSayWhatItCannotDo()
    {
        assertEquals("shard 2: expected 0 to 1", refusal(() -> sandbox.list(Market.of("IBM").shard(2))));
        assertEquals("9 shards: expected 2 to 8", refusal(() -> Sandbox.startWithShards(Sandbox.START, 0, 9)));
        assertTrue(refusal(() -> sandbox.outcomes().next(Outcome.tooManyRequests())).contains("ORDER_RATE"));
    }

    private static String refusal(final Executable call)
    {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }
}
