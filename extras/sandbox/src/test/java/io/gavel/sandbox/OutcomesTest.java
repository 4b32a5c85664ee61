package io.gavel.sandbox;

import io.gavel.client.ConnectionListener;
import io.gavel.client.Disconnection;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OutcomesTest
{
    @RegisterExtension
    final TestVenue venue = TestVenue.with(Market.of("AAPL").mid("320.00").depth(500), Market.of("EMPTY"));

    private Trader alice;

    @BeforeEach
    void addTrader()
    {
        alice = venue.trader("alice");
    }

    @Test
    void shouldRejectOnlyTheNextOrderOfThatTraderAndKeepItsOthers()
    {
        final long resting = alice.buy("AAPL", 1, "300").join().orderId();
        final Trader bob = venue.trader("bob");
        venue.outcomes().next("alice", Outcome.rejection());

        assertFalse(bob.buy("AAPL", 1, "300").join().isRejected());
        assertEquals(RejectReason.RESTRICTED_INSTRUMENT, alice.buy("AAPL", 1, "300").join().rejectReason());
        assertFalse(alice.buy("AAPL", 1, "300").join().isRejected());
        assertEquals(ExecType.CANCELED, alice.client().cancelOrder(resting).join().execType());
    }

    @ParameterizedTest
    @CsvSource({
        "AAPL, BUY, 319.97, DAY, MAKER", "AAPL, SELL, 320.00, DAY, MAKER", "AAPL, BUY, 320.03, DAY, TAKER",
        "AAPL, SELL, 319.99, IOC, TAKER", "AAPL, BUY, 319.98, IOC, TAKER", "EMPTY, SELL, 5, IOC, TAKER"})
    void shouldFillTheShareWhereverTheOrderLies(
        final String symbol, final Side side, final String price, final TimeInForce time, final Liquidity liquidity)
    {
        venue.outcomes().next(Outcome.partialFill(0.4));

        alice.place(NewOrder.limit(symbol, side, 100, price).timeInForce(time));

        assertEquals(List.of("40 " + liquidity),
            fills(alice).stream().map((fill) -> fill.lastQty() + " " + fill.liquidity()).toList());
    }

    @Test
    void shouldFillAShareOfAMarketOrderDespiteWhatAnIcebergHides()
    {
        venue.trader("bob").place(NewOrder.limit("EMPTY", Side.SELL, 1_000, "5").displayQuantity(30)).join();
        venue.outcomes().next(Outcome.partialFill(0.5));

        alice.place(NewOrder.market("EMPTY", Side.BUY, 100));

        assertEquals(10_050, alice.balance("EMPTY").intValue());
    }

    @Test
    void shouldFillTheQueueBeforeTheOrderFirst()
    {
        final Trader bob = venue.trader("bob");
        bob.place(NewOrder.limit("AAPL", Side.BUY, 90, "320.00").displayQuantity(20)).join();
        venue.outcomes().next(Outcome.fillBeforeCancel());
        alice.place(NewOrder.limit("AAPL", Side.BUY, 100, "319.99").clOrdId("mine").displayQuantity(30)).join();
        assertEquals(List.of(), fills(alice));

        assertEquals(RejectReason.UNKNOWN_ORDER, alice.client().cancelOrderByClOrdId("mine").join().rejectReason());

        assertEquals(10_100, alice.balance("AAPL").intValue());
        assertEquals(10_090, bob.balance("AAPL").intValue());
    }

    @Test
    void shouldWaitForAnOrderThatTheOutcomeFits()
    {
        venue.outcomes().next(Outcome.tooManyRequests());
        venue.outcomes().next(Outcome.partialFill(0.5));

        alice.buy("AAPL", 1, "300").join();
        assertEquals(2, venue.outcomes().waiting().size());
        alice.buy("AAPL", 2, "300").join();

        assertEquals(List.of(Outcome.tooManyRequests()), venue.outcomes().waiting());
    }

    @Test
    void shouldHaltUntilTheOperatorResumes()
    {
        venue.outcomes().next(Outcome.halt());

        assertEquals(RejectReason.INSTRUMENT_HALTED, alice.buy("AAPL", 1, "300").join().rejectReason());
        venue.operator().day().resumeTrading("AAPL", Duration.ZERO).join();
        assertFalse(alice.buy("AAPL", 1, "300").join().isRejected());
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST_ANSWER", "DROPPED_STREAM"})
    void shouldExecuteEachOrderOnceThoughTheConnectionBreaks(final Outcome.Kind kind)
    {
        final AtomicInteger breaks = new AtomicInteger();
        final GavelClient client = GavelClient.connect(alice.context().connectionListener(new ConnectionListener()
        {
            @Override
            public void onDisconnected(final Disconnection disconnection)
            {
                breaks.incrementAndGet();
            }
        }));
        venue.outcomes().share(1, new Outcome(kind, null, null));

        final List<CompletableFuture<ExecutionReport>> answers = IntStream.range(0, 5)
            .<CompletableFuture<ExecutionReport>>mapToObj((i) -> client.placeOrder(lift(alice))).toList();

        assertEquals(10_005, alice.balance("AAPL").intValue());
        assertTrue(answers.stream().allMatch((answer) -> answer.getNow(null).execType() == ExecType.NEW));
        assertEquals(5, breaks.get());
    }

    @Test
    void shouldAnswerLateByTheVenuesClock()
    {
        venue.outcomes().next(Outcome.lateAnswer(Duration.ofSeconds(5)));

        final CompletableFuture<Long> answeredNs = alice.place(lift(alice)).thenApply((r) -> venue.clock().nowNs());
        final long sentNs = venue.clock().nowNs();
        venue.clock().advance(Duration.ofSeconds(4));
        assertEquals(10_001, alice.balance("AAPL").intValue());
        assertFalse(answeredNs.isDone());
        venue.clock().advance(Duration.ofSeconds(4));

        assertEquals(sentNs + Duration.ofSeconds(5).toNanos(), answeredNs.getNow(null));
    }

    @Test
    void shouldPickTheSameShareOfOrdersForTheSameSeed()
    {
        final List<Boolean> first = rejections();
        venue.reset();

        assertEquals(first, rejections());
        final long count = first.stream().filter((isRejected) -> isRejected).count();
        assertTrue(count > 30 && count < 70, "rejected " + count);
    }

    private List<Boolean> rejections()
    {
        venue.outcomes().share(0.25, Outcome.rejection());
        final Trader trader = venue.trader("alice");
        return IntStream.range(0, 200).mapToObj((i) -> trader.buy("AAPL", 1, "300").join().isRejected()).toList();
    }

    @Test
    void shouldSpareTheMarketsOwnTraders()
    {
        venue.outcomes().spare("alice");
        venue.outcomes().next(Outcome.rejection());

        assertFalse(alice.buy("AAPL", 1, "300").join().isRejected());
    }

    @Test
    void shouldGiveARepeatedIdNoOutcome()
    {
        alice.place(lift(alice).clOrdId("filled")).join();
        venue.outcomes().next(Outcome.halt());

        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID,
            alice.place(lift(alice).clOrdId("filled")).join().rejectReason());

        assertEquals(List.of(Outcome.halt()), venue.outcomes().waiting());
    }

    @ParameterizedTest
    @CsvSource({"BUY, 320.03", "SELL, 319.97", "BUY, 300"})
    void shouldLeaveTheBookAndTheFillsAloneForAnOrderWithoutFunds(final Side side, final String price)
    {
        venue.outcomes().next(Outcome.partialFill(0.01));
        venue.outcomes().next(Outcome.fillBeforeCancel());
        final long eventSeq = venue.sandbox().eventSeq();

        assertEquals(RejectReason.INSUFFICIENT_BALANCE,
            alice.place(NewOrder.limit("AAPL", side, 10_001, price)).join().rejectReason());

        assertEquals(2, venue.outcomes().waiting().size());
        assertEquals(eventSeq + 1, venue.sandbox().eventSeq());
    }

    @Test
    void shouldRefuseWhatMakesNoSense()
    {
        assertThrows(IllegalArgumentException.class, () -> Outcome.partialFill(1));
        assertThrows(IllegalArgumentException.class, () -> Outcome.lateAnswer(Duration.ZERO));
        assertThrows(IllegalArgumentException.class, () -> venue.outcomes().share(Double.NaN, Outcome.halt()));
        assertThrows(IllegalArgumentException.class, () -> venue.outcomes().next("nobody", Outcome.halt()));
        IntStream.range(0, Outcomes.RULES_MAX).forEach((i) -> venue.outcomes().next(Outcome.halt()));
        assertThrows(IllegalArgumentException.class, () -> venue.outcomes().next(Outcome.halt()));
    }

    private static NewOrder lift(final Trader trader)
    {
        return NewOrder.limit("AAPL", Side.BUY, 1, "320.01").account(trader.accountId());
    }

    private static List<ExecutionReport> fills(final Trader trader)
    {
        return trader.reports().stream().filter((report) -> report.execType() == ExecType.TRADE).toList();
    }
}
