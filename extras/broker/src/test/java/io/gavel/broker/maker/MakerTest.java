package io.gavel.broker.maker;

import com.sun.management.ThreadMXBean;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.Disconnection;
import io.gavel.client.FeeRates;
import io.gavel.client.NewOrder;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Outcome;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxFeed;
import io.gavel.sandbox.Trader;
import io.gavel.schema.Side;
import io.gavel.venue.OrderParties.Term;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The maker on the real engine, SDK and feed. The others bid 319.90 and offer 320.10. */
class MakerTest
{
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private static final Market APPLE = Market.of("AAPL").mid("320.00").spread("0.20").depth(500).levels(2);
    private static final List<String> BOTH = List.of("BUY 10 at 319.91", "SELL 10 at 320.09");
    // It would chase its own quotes if it saw them.
    private static final Strategy INSIDE = (now, quotes) ->
    {
        quotes.set(Side.BUY, now.bidTicks + 1, 10);
        quotes.set(Side.SELL, now.askTicks - 1, 10);
    };

    private final MakerSettings settings = new MakerSettings();
    private Sandbox sandbox = Sandbox.start();
    private Trader alice;
    private Trader bob;
    private Maker maker;
    private SandboxFeed feed;
    private boolean isFeedCut;
    private long allocatedBytes;

    @BeforeEach
    void listApple(@TempDir final Path folder)
    {
        sandbox.list(APPLE);
        alice = sandbox.trader("alice");
        bob = sandbox.trader("bob");
        settings.symbol = "AAPL";
        settings.audit = folder;
    }

    @AfterEach
    void closeAll()
    {
        CloseHelper.closeAll(maker, feed, sandbox);
    }

    @Test
    void shouldQuoteWhereTermsAreRequiredOnlyWithAShortCode() throws IOException
    {
        sandbox.operator().requireTerms(alice.client().participantId(), Term.REQUIRABLE).join();
        assertTrue(assertThrows(IllegalStateException.class, () -> start(INSIDE)).getMessage()
            .contains("--short-code"));
        assertThrows(IllegalStateException.class, maker::close);
        feed.close();

        settings.shortCode = 7L;
        start(INSIDE);
        sandbox.book(APPLE.mid("320.05"));
        pass(1_000);

        assertEquals(List.of("BUY 10 at 319.96", "SELL 10 at 320.14"), quotes());
        assertEquals(Collections.nCopies(2,
            "capacity=PRINCIPAL client=NONE decision_maker=algorithm:7 executor=algorithm:7 algorithmic=true"),
            alice.client().openOrderParties().join().values().stream().map(Object::toString).toList());
    }

    @Test
    void shouldFollowTheOthersAndNotItself() throws IOException
    {
        start(INSIDE);
        assertEquals(BOTH, quotes());

        sandbox.book(APPLE.mid("320.05"));
        pass(1_000);
        assertEquals(List.of("BUY 10 at 319.96", "SELL 10 at 320.14"), quotes());

        maker.close();
        assertEquals(List.of(), quotes());
    }

    @Test
    void shouldMoveFirstTheSideThatIsInTheWay() throws IOException
    {
        final long[] centre = {32_000};
        start((now, quotes) ->
        {
            quotes.set(Side.BUY, centre[0] - 1, 10);
            quotes.set(Side.SELL, centre[0] + 1, 10);
        });
        for (final long next : new long[]{32_005, 31_995})
        {
            centre[0] = next;
            pass(100);
        }

        assertEquals(List.of("SELL REPLACED", "BUY REPLACED", "BUY REPLACED", "SELL REPLACED"),
            rows("REPLACE", "side", "outcome"));
    }

    @Test
    void shouldNeverTake() throws IOException
    {
        final long[] bidTicks = {33_000};
        start((now, quotes) -> quotes.set(Side.BUY, bidTicks[0], 10));
        assertEquals(List.of("BUY 10 at 320.09"), quotes());
        bidTicks[0] = 32_000;
        pass(100);

        isFeedCut = true;
        bob.sell("AAPL", 10, "320.05").join();
        bidTicks[0] = 32_007;
        pass(100);

        assertEquals(List.of(), quotes());
        assertEquals(10_000, alice.balance("AAPL").intValue());
        assertEquals(List.of("REPLACED", "REPLACE_REJECTED"), rows("REPLACE", "outcome"));
    }

    @Test
    void shouldLeanAgainstItsInventoryAndCountWhatTheVenueBooks() throws IOException
    {
        chargeAlice(10);
        start(new AvellanedaStoikov(0.01, 2, 1.5, Duration.ofSeconds(100), 10));
        assertEquals(List.of("BUY 10 at 319.97", "SELL 10 at 320.03"), quotes());

        bob.sell("AAPL", 10, "319.97").join();
        settle();

        assertEquals(List.of("BUY 10 at 319.93", "SELL 10 at 319.99"), quotes());
        assertEquals(10, maker.inventory().intValue());
        assertEquals(0, alice.balance("USD").add(new BigDecimal(3_200 - 1_000_000)).compareTo(maker.profit()));
        assertEquals(List.of("BUY 319.97 10 10 0.26800300"),
            rows("FILL", "side", "price", "quantity", "inventory", "profit"));
        assertTrue(Files.readString(maker.chartFile()).contains("AAPL: profit 0.268003 USD, inventory 10"));
    }

    @Test
    void shouldAuditEachOrderWithItsTick() throws IOException
    {
        start(INSIDE);
        pass(500);
        bob.buy("AAPL", 1, "319.95").join();
        settle();

        assertEquals(List.of("TICK 2026-01-05T14:00:00.500Z 319.95 320.10 319.96 REPLACED 0 0 0 0 0"),
            rows("REPLACE", "cause", "tickTime", "bid", "ask", "price", "outcome",
            "feedNs", "decideNs", "checkNs", "handOverNs", "answerNs"));
        assertEquals(List.of("BUY NEW", "SELL NEW"), rows("PLACE", "side", "outcome"));
    }

    @Test
    void shouldStopBuyingAtItsPositionLimit() throws IOException
    {
        settings.positionMaxLots = 25;
        settings.targetLots = 9_995L;
        start(INSIDE);
        for (int i = 0; i < 4; i++)
        {
            bob.sell("AAPL", 10, "319.91").join();
            settle();
        }

        assertEquals(10_020, alice.balance("AAPL").intValue());
        assertEquals(List.of(), quotes().stream().filter(quote -> quote.startsWith("BUY")).toList());
        assertTrue(rows("REFUSED", "side", "reason").contains("BUY POSITION"));
    }

    @Test
    void shouldRefuseWhatIsTooLargeOrHasNoPrice() throws IOException
    {
        start((now, quotes) ->
        {
            quotes.set(Side.BUY, -5, 10);
            quotes.set(Side.SELL, now.askTicks, settings.sizeMaxLots + 1);
        });

        assertEquals(List.of(), quotes());
        assertTrue(rows("REFUSED", "side", "reason").containsAll(List.of("BUY PRICE", "SELL SIZE")));
    }

    @Test
    void shouldCancelAQuoteThatItMayNotMove() throws IOException
    {
        settings.rateMax = 2;
        start(INSIDE);
        bob.buy("AAPL", 1, "319.95").join();
        pass(999);
        assertEquals(List.of("SELL 10 at 320.09"), quotes());

        pass(100);
        assertEquals(List.of("BUY 10 at 319.96", "SELL 10 at 320.09"), quotes());
        assertEquals(List.of("RATE"), rows("CANCEL", "reason"));
    }

    @Test
    void shouldEndAtItsLossLimit() throws IOException
    {
        settings.lossMax = BigDecimal.TEN;
        settings.targetLots = 9_990L;
        start((now, quotes) -> quotes.set(Side.SELL, 33_000, 10));
        sandbox.book(APPLE.mid("319.01"));
        settle();
        sandbox.book(APPLE.mid("319.00"));

        assertEquals("the loss has reached --max-loss",
            assertThrows(IllegalStateException.class, this::settle).getMessage());
        assertTrue(rows("REFUSED", "reason").contains("LOSS"));
        assertEquals(List.of(), quotes());
    }

    @Test
    void shouldWithdrawWhileTheFeedIsSilentOrTradingIsHalted() throws IOException
    {
        start(INSIDE);
        isFeedCut = true;
        pass(2_001);
        assertEquals(List.of(), quotes());

        isFeedCut = false;
        settle();
        assertEquals(BOTH, quotes());

        sandbox.operator().day().halt("AAPL").join();
        settle();
        assertEquals(List.of("STALE_FEED", "STALE_FEED", "NOT_TRADING", "NOT_TRADING"), rows("CANCEL", "reason"));
    }

    @Test
    void shouldWithdrawWhenTheFeedIsHeardButLacksItsOrders() throws IOException
    {
        try (Sandbox other = Sandbox.start())
        {
            other.list(APPLE);
            start(INSIDE, other);
            for (int i = 0; i < 3; i++)
            {
                assertEquals(BOTH, quotes());
                other.clock().advance(Duration.ofSeconds(1));
                pass(1_000);
            }

            assertEquals(List.of("STALE_FEED", "STALE_FEED"), rows("CANCEL", "reason"));
        }
    }

    @Test
    void shouldRefuseTheFeedOfOtherInstruments()
    {
        try (Sandbox other = Sandbox.start())
        {
            other.list(Market.of("MSFT"));
            assertTrue(assertThrows(IllegalStateException.class, () -> start(INSIDE, other)).getMessage()
                .contains("another venue's feed"));
        }
    }

    @Test
    void shouldLoseItsQuotesWithinTheTimerOnlyWhenItHangs() throws IOException
    {
        start(INSIDE);
        for (int i = 0; i < 10; i++)
        {
            pass(1_000);
        }
        sandbox.clock().advance(settings.timer.minusMillis(1));
        assertEquals(BOTH, quotes());
        sandbox.clock().advance(Duration.ofMillis(1));
        assertEquals(List.of(), quotes());

        settle();
        assertEquals(BOTH, quotes());
        assertEquals(List.of("DEAD_MAN", "DEAD_MAN", "MASS_CANCEL", "MASS_CANCEL"), rows("ENDED", "reason"));
    }

    @Test
    void shouldCancelWhatAnEarlierRunHasLeftAndTakeNewIds() throws IOException
    {
        start(INSIDE);
        CloseHelper.closeAll(maker, feed);
        alice.buy("AAPL", 7, "300.00").join();

        start(INSIDE);

        assertEquals(BOTH, quotes());
    }

    @Test
    void shouldKeepTrackThroughRejectsLostAnswersAndFills() throws IOException
    {
        for (final Outcome outcome : List.of(
            Outcome.rejection(), Outcome.lostAnswer(), Outcome.droppedStream(), Outcome.partialFill(0.4),
            Outcome.fillBeforeCancel()))
        {
            sandbox.outcomes().share("alice", 0.18, outcome);
        }
        settings.positionMaxLots = 20;
        start(INSIDE);
        final Random random = new Random(1);
        for (int i = 0; i < 60; i++)
        {
            sandbox.book(APPLE.mid("320.0" + random.nextInt(10)));
            pass(200);
            assertEquals(alice.balance("AAPL").intValue() - 10_000, maker.inventory().intValue());
            assertTrue(Math.abs(maker.inventory().intValue()) <= 20 && quotes().size() <= 2);
        }
        assertTrue(rows("FILL", "side").size() > 5 && rows("PLACE", "outcome").contains("REJECTED"));
    }

    @Test
    void shouldGoOnAfterACorrectionAndABust() throws IOException
    {
        chargeAlice(10);
        start(INSIDE);
        bob.sell("AAPL", 10, "319.91").join();
        settle();
        final long matchId = bob.reports().get(1).matchId();

        sandbox.operator().ledger().correctTrade(matchId, "AAPL", new BigDecimal(319), new BigDecimal(4)).join();
        settle();
        assertEquals(4, maker.inventory().intValue());
        assertEquals(0, alice.balance("USD").add(new BigDecimal(4 * 320 - 1_000_000)).compareTo(maker.profit()));

        sandbox.operator().ledger().bustTrade(matchId).join();
        settle();
        assertEquals(BOTH, quotes());
        assertEquals(List.of("TRADE_CORRECT 4 4 3.98724000", "TRADE_CANCEL  0 0.00000000"),
            rows("AMENDED", "reason", "quantity", "inventory", "profit"));
    }

    @Test
    void shouldEndWhenATradeOfAnEarlierRunIsBusted() throws IOException
    {
        start(INSIDE);
        bob.sell("AAPL", 10, "319.91").join();
        CloseHelper.closeAll(maker, feed);
        start(INSIDE);
        sandbox.operator().ledger().bustTrade(bob.reports().get(1).matchId()).join();

        assertTrue(assertThrows(IllegalStateException.class, this::settle).getMessage().contains("an earlier trade"));
    }

    @Test
    void shouldGoOnAfterAHaltUnlessItHidASplit() throws IOException
    {
        start(INSIDE);
        bob.sell("AAPL", 10, "319.91").join();
        settle();
        sandbox.operator().day().halt("AAPL").join();
        settle();
        resume();
        assertEquals(BOTH, quotes());

        sandbox.operator().day().halt("AAPL").join();
        settle();
        sandbox.operator().corporateActions().split("AAPL", 2, 1, Payment.NONE, 1).join();
        pass(100);
        resume();
        sandbox.book(APPLE.mid("160.00"));

        assertTrue(assertThrows(IllegalStateException.class, this::settle).getMessage()
            .contains("holds 20020 AAPL, and the maker counts 10010"));
        assertEquals(List.of(), quotes());
    }

    private void resume() throws IOException
    {
        assertFalse(sandbox.operator().day().resumeTrading("AAPL", Duration.ZERO).join().isRejected());
        pass(100);
    }

    // The sandbox has no outage that lasts, so the test speaks for the SDK.
    @Test
    void shouldQueueNothingButCancelsDuringAnOutage() throws IOException
    {
        start(INSIDE);
        maker.connectionListener().onDisconnected((Disconnection)null);
        pass(100);
        pass(settings.timer.toMillis());
        final long eventSeq = sandbox.eventSeq();
        pass(1_000);
        assertEquals(eventSeq, sandbox.eventSeq());

        maker.connectionListener().onConnected(null);
        pass(100);
        assertEquals(BOTH, quotes());
        assertEquals(List.of("DISCONNECTED", "DISCONNECTED"), rows("CANCEL", "reason"));
    }

    @Test
    void shouldQuoteBeyondItsFee() throws IOException
    {
        chargeAlice(1_000);
        start(new AvellanedaStoikov(0.01, 2, 1.5, Duration.ofSeconds(100), 10));

        assertEquals(List.of("BUY 10 at 319.65", "SELL 10 at 320.35"), quotes());
    }

    @Test
    void shouldQuoteCloserForARebateWithoutCrossingAndCountItAsProfit() throws IOException
    {
        sandbox.operator().ledger().setFeeAccount(sandbox.trader("fees").accountId()).join();
        sandbox.operator().ledger().setFees(new FeeRates(-1, 0, 0, 2_000, 0, 1_000)).join();
        start(new AvellanedaStoikov(0.01, 2, 1.5, Duration.ofSeconds(100), 10));
        assertEquals(List.of("BUY 10 at 319.99", "SELL 10 at 320.01"), quotes());

        bob.sell("AAPL", 10, "319.99").join();
        settle();

        // Ten cents below the middle, and a rebate of 3.1999.
        assertEquals("3.2999", maker.profit().stripTrailingZeros().toPlainString());
    }

    @Test
    void shouldFetchItsCashToItsShardAndEndWhenTheInstrumentMoves() throws IOException
    {
        sandbox.close();
        sandbox = Sandbox.startWithShards(Sandbox.START, 0, 2);
        sandbox.list(APPLE.shard(1));
        alice = sandbox.trader("alice");
        maker = new Maker(settings, INSIDE, alice.context(), new ItchReceiver.Context().lines("127.0.0.1:0"),
            sandbox.clock()::nowNs);
        feed = new SandboxFeed(sandbox, 1, maker.port());

        Awaitility.await().pollInSameThread().untilAsserted(() ->
        {
            pass(100);
            assertEquals(BOTH, quotes());
        });
        assertEquals(
            31_991, alice.client().shard(1).account(alice.accountId()).join().balance("USD").balance().intValue());
        sandbox.trader("bob").sell("AAPL", 10, "319.91").join();
        settle();
        assertEquals(10, maker.inventory().intValue());

        sandbox.operatorClient().shards().move("AAPL", 0).join();
        sandbox.operatorClient().shards().settled().join();
        assertEquals("AAPL has moved to another shard: start the maker again",
            assertThrows(IllegalStateException.class, this::settle).getMessage());
        assertTrue(assertThrows(IllegalStateException.class, maker::close).getMessage().contains("has moved"));
        assertEquals(List.of(), quotes());
    }

    private void chargeAlice(final int millionths)
    {
        sandbox.operator().ledger().setFeeAccount(sandbox.trader("fees").accountId()).join();
        sandbox.operator().ledger().setFees(new FeeRates(alice.participantId(), 0, millionths, 2_000, 0)).join();
    }

    @Test
    void shouldAllocateNothingOnItsThread() throws IOException
    {
        start(new AvellanedaStoikov(0.001, 2, 1.5, Duration.ofSeconds(60), 10));
        trade(50);
        long leastBytes = Long.MAX_VALUE;
        // The JVM itself allocates at times, as it links and compiles.
        for (int round = 0; round < 5 && leastBytes > 0; round++)
        {
            allocatedBytes = 0;
            trade(50);
            leastBytes = Math.min(leastBytes, allocatedBytes);
        }

        assertEquals(0, leastBytes);
        for (final String event : List.of("PLACE", "REPLACE", "CANCEL", "FILL"))
        {
            assertTrue(rows(event, "side").size() >= 50, event);
        }
    }

    /** Each step fills a part of a quote, and moves the mid to and fro. */
    private void trade(final int steps) throws IOException
    {
        for (int i = 0; i < steps; i++)
        {
            bob.place(NewOrder.market("AAPL", i % 2 == 0 ? Side.BUY : Side.SELL, 4)).join();
            settle();
            final long orderId = bob.buy("AAPL", 1, "319.94").join().orderId();
            pass(100);
            bob.client().cancelOrder(orderId).join();
            pass(100);
        }
    }

    private void start(final Strategy strategy) throws IOException
    {
        start(strategy, sandbox);
    }

    private void start(final Strategy strategy, final Sandbox feedsVenue) throws IOException
    {
        maker = new Maker(settings, strategy, alice.context(), new ItchReceiver.Context().lines("127.0.0.1:0"),
            sandbox.clock()::nowNs);
        feed = new SandboxFeed(feedsVenue, maker.port());
        settle();
    }

    private void pass(final long millis) throws IOException
    {
        settle();
        sandbox.clock().advance(Duration.ofMillis(millis));
        settle();
    }

    private void settle() throws IOException
    {
        for (int idle = 0, turns = 0; idle < 3; turns++)
        {
            assertTrue(turns < 1_000, "the maker never rests");
            sandbox.clock().catchUp();
            int work = 0;
            while (!isFeedCut && feed.doWork() > 0)
            {
                work++;
            }
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            work += maker.doWork();
            allocatedBytes += THREADS.getCurrentThreadAllocatedBytes() - before;
            idle = work == 0 ? idle + 1 : 0;
        }
    }

    private List<String> quotes()
    {
        return alice.client().openOrders(0).join().stream()
            .map(order -> order.side() + " " + order.leavesQty() + " at " + order.price()).sorted().toList();
    }

    /** Closes the maker, and gives some columns of the audit's rows of an event. */
    private List<String> rows(final String event, final String... columns) throws IOException
    {
        maker.close();
        final List<String> lines = Files.readAllLines(maker.auditFile());
        final List<String> header = List.of(lines.get(0).split(","));
        lines.forEach(line -> assertEquals(header.size(), line.split(",", -1).length, line));
        return lines.stream().map(line -> line.split(",", -1)).filter(cells -> cells[1].equals(event))
            .map(cells -> Stream.of(columns).map(name -> cells[header.indexOf(name)]).collect(Collectors.joining(" ")))
            .toList();
    }
}
