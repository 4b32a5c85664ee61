package io.gavel.sandbox;

import io.gavel.client.ClientClosedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.TradingHours;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SandboxTest
{
    private static final Market AAPL = Market.of("AAPL").mid("320.00").spread("0.02").depth(500);

    @RegisterExtension
    final TestVenue venue = TestVenue.with(AAPL);

    @Test
    void shouldRunEveryAuctionOnTheWay()
    {
        venue.operator().day().setCalendar(0, TradingHours.standard(ZoneId.of("America/New_York"))).join();
        final Trader alice = venue.trader("alice");
        alice.buy("AAPL", 10, "320.01");
        alice.place(NewOrder.limit("AAPL", Side.SELL, 4, "319.99").timeInForce(TimeInForce.AT_THE_CLOSE));

        venue.clock().advance(Duration.ofDays(3));

        assertEquals(List.of(Instant.parse("2026-01-05T14:30:00Z"), Instant.parse("2026-01-05T21:05:00Z")),
            alice.reports().stream().filter((report) -> report.execType() == ExecType.TRADE)
            .map((report) -> Instant.EPOCH.plusNanos(report.timeNs())).toList());
        assertEquals(Sandbox.START.plus(Duration.ofDays(3)), venue.clock().now());
    }

    @Test
    void shouldFinishWorkInSlicesWhileTheClockStands()
    {
        final Trader alice = venue.trader("alice");
        IntStream.range(0, 5_000).forEach((i) -> alice.buy("AAPL", 1, "1"));

        alice.client().massCancel(MassCancel.all()).join();

        assertEquals(List.of(), alice.client().openOrders(alice.accountId()).join());
        assertEquals(Sandbox.START, venue.clock().now());
    }

    @Test
    void shouldExpireAnOrderNoEarlierThanItsTime()
    {
        final Trader alice = venue.trader("alice");
        alice.place(NewOrder.limit("AAPL", Side.BUY, 1, "1").timeInForce(TimeInForce.GTD)
            .expireTime(Sandbox.START.plusMillis(1)));
        assertEquals(1, alice.reports().size());

        venue.clock().advance(Duration.ofMillis(1));

        assertEquals(ExecType.EXPIRED, alice.reports().get(1).execType());
    }

    @Test
    void shouldGiveActorsTheirTurnsAndWaitForFollowers()
    {
        final Trader alice = venue.trader("alice");
        final AtomicLong followed = new AtomicLong();
        venue.clock().schedule((nowNs, untilNs) -> alice.buy("AAPL", 1, "1").join().timeNs() + 1_000_000_000);
        venue.clock().waitFor("a slow follower", followed::incrementAndGet);

        venue.clock().advance(Duration.ofSeconds(10));

        assertTrue(followed.get() >= venue.sandbox().eventSeq());
        assertEquals(11, alice.reports().stream().map(ExecutionReport::timeNs).distinct().count());
    }

    @Test
    void shouldRunUntilItIsHeldAndTellWhatStoppedIt()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final VenueClock clock = sandbox.clock();
            clock.run(VenueClock.SPEED_MAX);
            await().until(() -> clock.now().isAfter(Sandbox.START.plusSeconds(60)));
            clock.run(0);
            final long heldNs = clock.nowNs();
            clock.schedule((nowNs, untilNs) -> nowNs == heldNs ? nowNs + 1 : Long.parseLong("broken"));

            clock.run(1);

            await().dontCatchUncaughtExceptions().until(() -> clock.speed() == 0);
            assertTrue(assertThrows(IllegalStateException.class, clock::catchUp).getMessage().contains("broken"));
        }
    }

    @Test
    void shouldGiveEachCommandATimeOfItsOwnOnlyWhileTheClockRuns()
    {
        final Trader alice = venue.trader("alice");
        venue.clock().run(1e-9);
        IntStream.range(0, 20).forEach((i) -> alice.buy("AAPL", 1, "1").join());
        venue.clock().run(0);
        IntStream.range(0, 20).forEach((i) -> alice.buy("AAPL", 1, "1").join());
        venue.clock().catchUp();

        assertEquals(40, alice.reports().size());
        assertEquals(20, alice.reports().stream().mapToLong((report) -> report.timeNs() / 1_000).distinct().count());
    }

    @Test
    void shouldRememberAnActorThatFailedUnderAHeldClock()
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final VenueClock clock = sandbox.clock();
            final long startNs = clock.nowNs();
            clock.schedule((nowNs, untilNs) -> nowNs == startNs ? nowNs + 1 : Long.parseLong("broken"));
            assertThrows(NumberFormatException.class, () -> clock.advance(Duration.ofSeconds(1)));

            assertTrue(assertThrows(IllegalStateException.class, () -> clock.advance(Duration.ofSeconds(1)))
                .getMessage().contains("broken"));
            assertEquals(startNs + 1, clock.nowNs());
        }
    }

    @Test
    void shouldFillOrdersThatANewBookCrosses()
    {
        final Trader alice = venue.trader("alice");
        alice.buy("AAPL", 10, "315");

        venue.book(AAPL.mid("310"));

        assertEquals(new BigDecimal("996850"), alice.balance("USD"));
    }

    @Test
    void shouldTradePairsThatShareAnAsset()
    {
        venue.sandbox().list(Market.of("BTC/USD").mid("60000").depth("0.5"));
        venue.sandbox().list(Market.of("ETH/BTC").tick("0.00001").lot("0.001").mid("0.05"));
        final Trader bob = venue.sandbox().trader("bob", Map.of("BTC", BigDecimal.ONE));

        bob.buy("ETH/BTC", 2, "0.06");

        assertEquals(new BigDecimal("0.89998"), bob.balance("BTC"));
    }

    @Test
    void shouldRefuseBadInputAndChangeNothing()
    {
        final Sandbox sandbox = venue.sandbox();
        sandbox.trader("alice");
        final long hash = sandbox.businessHash();

        assertRefused("steps of 0.01", () -> sandbox.list(Market.of("MSFT").mid("10").spread("0.01")));
        assertRefused("no room for 5 levels", () -> sandbox.book(AAPL.mid("0.03")));
        assertRefused("lots of 1", () -> sandbox.book(AAPL.depth("0.5")));
        assertRefused("MSFT", () -> sandbox.book(Market.of("MSFT")));
        assertRefused("could not list AAPL", () -> sandbox.list(AAPL));
        assertRefused("symbol 'aapl'", () -> Market.of("aapl"));
        assertRefused("mid '1e9'", () -> AAPL.mid("1e9"));
        assertRefused("asset 'EUR'", () -> sandbox.trader("bob", Map.of("EUR", BigDecimal.ONE)));
        assertRefused("above zero", () -> sandbox.trader("bob", Map.of("USD", BigDecimal.ZERO)));
        assertRefused("could not add alice", () -> sandbox.trader("alice", Map.of()));
        assertRefused("can't go back", () -> sandbox.clock().advanceTo(Sandbox.START.minusNanos(1)));
        assertRefused("zero or more", () -> sandbox.clock().advance(Duration.ofDays(100_000)));
        assertRefused("speed", () -> sandbox.clock().run(-1));

        assertEquals(hash, sandbox.businessHash());
    }

    private static void assertRefused(final String cause, final Executable call)
    {
        final String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldCheckPasswordsAndLockOut()
    {
        final Trader alice = venue.trader("alice");
        final ScramSha256.Verifier usual = Logons.verifier(Sandbox.PASSWORD.toCharArray());
        assertEquals(ScramSha256.verifier(Sandbox.PASSWORD.toCharArray(), usual.salt(), usual.iterations()).format(),
            usual.format());

        venue.operator().setPassword(alice.participantId(), "other".toCharArray()).join();
        assertThrows(LogonRefusedException.class, () -> GavelClient.connect(alice.context()));
        final GavelClient client = GavelClient.connect(alice.context().password("other".toCharArray()));
        venue.operator().disableParticipant(alice.participantId()).join();

        assertThrows(CompletionException.class, () -> client.accounts().join());
    }

    @Test
    void shouldGiveAClientThatConnectsAgainNewOrderIds()
    {
        final Trader alice = venue.trader("alice");
        for (int i = 0; i < 2; i++)
        {
            try (GavelClient client = GavelClient.connect(alice.context()))
            {
                final NewOrder order = NewOrder.limit("AAPL", Side.BUY, 1, "1").account(alice.accountId());
                assertFalse(client.placeOrder(order).join().isRejected());
            }
        }
    }

    @Test
    void shouldEndClientsThatWereLeftOpen()
    {
        final GavelClient client = GavelClient.connect(venue.trader("alice").context());

        venue.reset();

        assertInstanceOf(ClientClosedException.class,
            assertThrows(CompletionException.class, () -> client.accounts().join()).getCause());
    }

    @Test
    void shouldServeItsBookOverRestUntilItEnds() throws IOException
    {
        final URL depth = URI.create(venue.gateways().url() + "/api/v3/depth?symbol=AAPLUSD").toURL();
        venue.book(AAPL.mid("310"));

        try (InputStream answer = depth.openStream())
        {
            assertTrue(new String(answer.readAllBytes(), StandardCharsets.UTF_8).contains("310.01"));
        }
        venue.reset();
        assertThrows(IOException.class, depth::openStream);
    }

    @Test
    void shouldLeaveNothingBehind()
    {
        assertNothingLeftBehind(20);
    }

    @Test
    @Tag("long")
    void shouldLeaveNothingBehindAfterAThousandVenues()
    {
        assertNothingLeftBehind(1_000);
    }

    private void assertNothingLeftBehind(final int venues)
    {
        final Set<Thread> threads = Thread.getAllStackTraces().keySet();
        final List<WeakReference<Outcomes>> ended = new ArrayList<>();
        for (int i = 0; i < venues; i++)
        {
            try (Sandbox sandbox = Sandbox.start())
            {
                sandbox.list(AAPL);
                sandbox.trader("alice").buy("AAPL", 1, "320.01").join();
                sandbox.clock().run(1);
                ended.add(new WeakReference<>(sandbox.outcomes()));
            }
        }

        assertEquals(List.of(), Thread.getAllStackTraces().keySet().stream()
            .filter((thread) -> !threads.contains(thread) && thread.getName().startsWith("gavel")).toList());
        await().until(() ->
        {
            System.gc();
            return ended.stream().filter((each) -> each.get() != null).count() <= 1;
        });
    }

    @Test
    void shouldForgetOldEventsAndSaySo()
    {
        final EventLog log = new EventLog(1_000);
        IntStream.range(0, 100).forEach((i) -> log.add(new byte[i]));

        assertEquals(99, log.get(99).length);
        assertEquals(100, log.size());
        assertThrows(IllegalStateException.class, () -> log.get(0));
    }

    @Test
    void shouldRunTheTestThatTheManualShows() throws IOException
    {
        final String source = Files.readString(Path.of("src/test/java/io/gavel/sandbox/BotTest.java"));

        assertTrue(Files.readString(Path.of("../../docs/trading/sandbox.md"))
            .contains(source.substring(source.indexOf("class BotTest"))));
    }
}
