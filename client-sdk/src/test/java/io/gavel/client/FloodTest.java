package io.gavel.client;

import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.gavel.client.TradingVenue.SYMBOL;
import static io.gavel.client.TradingVenue.get;
import static io.gavel.schema.RejectReason.INSUFFICIENT_BALANCE;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.THROTTLED;
import static io.gavel.schema.RejectReason.UNKNOWN_ORDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member's program loops on commands that the venue rejects. */
@Tag("slow")
@Timeout(300)
class FloodTest
{
    @Test
    void shouldKeepAFloodOutOfTheLogAndLetItsSenderCancel()
    {
        try (TradingVenue venue = new TradingVenue();
            GavelClient alice = connect(venue, "alice");
            GavelClient bob = connect(venue, "bob"))
        {
            final long openId = get(bob.placeOrder(buy(venue.bobAccount(), 1))).orderId();
            get(bob.placeOrder(buy(venue.bobAccount(), 1)));
            final long before = diskBytes(venue);
            final long startNs = System.nanoTime();

            final Map<RejectReason, Long> answers = flood(40_000, () -> bob.placeOrder(tooLarge(venue)));

            assertEquals(Set.of(INSUFFICIENT_BALANCE, THROTTLED), answers.keySet());
            final long seconds = 2 + Duration.ofNanos(System.nanoTime() - startNs).toSeconds();
            final long logged = answers.get(INSUFFICIENT_BALANCE);
            assertTrue(logged <= 10_000 + 1_024 + 100 * seconds, answers + " in " + seconds + " s");
            // An order that has an entry of the log to itself takes under 300 bytes, and so does a count.
            assertTrue(diskBytes(venue) - before < 300 * (logged + 20 * seconds), diskBytes(venue) - before + " bytes");
            assertTrue(venue.cluster().status(0).contains("\"throttled\":{\"count\":1,\"names\":[\"bob\"]}"));
            assertEquals(NONE, get(bob.cancelOrder(openId)).rejectReason());
            assertEquals(Map.of(NONE, 1_000L), flood(1_000, () -> alice.placeOrder(buy(venue.aliceAccount(), 1))));

            assertEquals(Set.of(UNKNOWN_ORDER, THROTTLED),
                flood(15_000, () -> bob.cancelOrderByClOrdId("none")).keySet());
            assertEquals(NONE, get(bob.massCancel(MassCancel.all())).rejectReason());
            assertEquals(List.of(), get(bob.openOrders(0)));

            // His mended program earns its way out.
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() ->
                flood(200, () -> bob.placeOrder(buy(venue.bobAccount(), 1))).containsKey(NONE) &&
                venue.cluster().status(0).contains("\"throttled\":{\"count\":0,\"names\":[]}"));
        }
    }

    @Test
    void shouldPlaceExactlyTheOrdersThatItAcceptsWhenTheLeaderStopsInAFlood()
    {
        try (TradingVenue venue = new TradingVenue(3); GavelClient bob = connect(venue, "bob"))
        {
            flood(12_000, () -> bob.placeOrder(tooLarge(venue)));
            final List<CompletableFuture<ExecutionReport>> good = new ArrayList<>();
            for (int i = 0; i < 10_000; i++)
            {
                if (5_000 == i)
                {
                    venue.cluster().stop(venue.cluster().awaitLeader());
                }
                bob.placeOrder(tooLarge(venue));
                if (0 == i % 10)
                {
                    good.add(bob.placeOrder(buy(venue.bobAccount(), 1)));
                }
            }

            assertEquals(Set.of(NONE, THROTTLED), good.stream().map(FloodTest::reason).collect(Collectors.toSet()));
            assertEquals(
                good.stream().filter(each -> NONE == reason(each)).map(each -> each.join().orderId()).sorted().toList(),
                get(bob.openOrders(0)).stream().map(OpenOrder::orderId).sorted().toList());
        }
    }

    @Test
    void shouldAskForOneUnknownSymbolAndNotForAllThatAreListed()
    {
        try (TradingVenue venue = new TradingVenue(); GavelClient bob = connect(venue, "bob"))
        {
            for (int i = 0; i < 200; i++)
            {
                venue.list("S" + i, "0.01", 1);
            }
            assertEquals("S199", bob.instrument("S199").symbol());
            final long before = venue.cluster().statusLong(0, "commands");

            for (int i = 0; i < 20; i++)
            {
                assertTrue(assertThrows(UnknownSymbolException.class, () -> bob.instrument("NOPE")).listed()
                    .contains("S199"));
            }

            // Idle clients send a resume now and then.
            assertEquals(20, venue.cluster().statusLong(0, "commands") - before, 10);
        }
    }

    private static GavelClient connect(final TradingVenue venue, final String name)
    {
        return GavelClient.connect(venue.context(name).backPressureTimeout(Duration.ofSeconds(60)));
    }

    private static NewOrder buy(final long accountId, final long quantity)
    {
        return NewOrder.limit(SYMBOL, Side.BUY, quantity, "1.00").account(accountId);
    }

    private static NewOrder tooLarge(final TradingVenue venue)
    {
        return buy(venue.bobAccount(), 2 * TradingVenue.CASH);
    }

    private static long diskBytes(final TradingVenue venue)
    {
        return venue.cluster().statusLong(0, "logPosition") + venue.cluster().statusLong(0, "eventPosition");
    }

    private static Map<RejectReason, Long> flood(
        final int count, final Supplier<CompletableFuture<ExecutionReport>> command)
    {
        final List<CompletableFuture<ExecutionReport>> answers = new ArrayList<>();
        while (answers.size() < count)
        {
            answers.add(command.get());
        }

        return answers.stream().map(FloodTest::reason)
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static RejectReason reason(final CompletableFuture<ExecutionReport> answer)
    {
        return get(answer.handle((report, failure) ->
            null == failure ? report.rejectReason() : ((CommandRejectedException)failure).reason()));
    }
}
