package io.gavel.sandbox.crowd;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class CrowdTest
{
    private static final Map<String, BigDecimal> AAPL = Map.of("AAPL", new BigDecimal("320.00"));
    private static final int RATE = 50;

    private final Sandbox sandbox = listed();

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldFillBothSidesOfTheBookAtOnceAndKeepThemFilled()
    {
        final Crowd crowd = Crowd.join(sandbox, 1, RATE, AAPL);
        for (int second = 0; second < 60; second++)
        {
            final List<Long> bids = quotes(Side.BUY);
            final List<Long> asks = quotes(Side.SELL);
            assertTrue(bids.size() >= 30 && asks.size() >= 30, bids + " " + asks);
            assertTrue(bids.size() <= 2 * Maker.LEVELS && asks.size() <= 2 * Maker.LEVELS, bids + " " + asks);
            assertEquals(32_000, Collections.max(bids), 150);
            assertEquals(10, Collections.min(asks) - Collections.max(bids), 9);
            sandbox.clock().advance(Duration.ofSeconds(1));
        }
        assertEquals(60 * RATE, crowd.commands(), 100);
        assertEquals(crowd.commands(), crowd.answers());
        assertEquals(32_000, state().lastPriceTicks(), 150);
    }

    @Test
    @Tag("slow")
    void shouldMakeTheSameMarketFromTheSameSeedAndCalls()
    {
        final long hash = hashAfterAnHour(7);

        assertEquals(hash, hashAfterAnHour(7));
        assertNotEquals(hash, hashAfterAnHour(8));
    }

    @Test
    void shouldLowerItsPricesAfterALargeSale()
    {
        Crowd.join(sandbox, 1, RATE, AAPL);
        try (Sandbox undisturbed = listed())
        {
            Crowd.join(undisturbed, 1, RATE, AAPL);
            place(sandbox, NewOrder.market("AAPL", Side.SELL, 9_000));
            sandbox.clock().advance(Duration.ofSeconds(2));
            undisturbed.clock().advance(Duration.ofSeconds(2));

            assertTrue(state().lastPriceTicks() < state(undisturbed).lastPriceTicks() - 15, state().toString());
        }
    }

    @Test
    void shouldTradeInBothAuctionsOfADayThatPassesInOneAdvance()
    {
        done(sandbox.operator().day().setCalendar(0, TradingHours.standard(ZoneId.of("America/New_York"))));
        final Crowd crowd = Crowd.join(sandbox, 1, RATE, AAPL);
        place(sandbox, NewOrder.limit("AAPL", Side.BUY, 10, "340.00").timeInForce(TimeInForce.AT_THE_OPEN),
            NewOrder.limit("AAPL", Side.SELL, 10, "300.00").timeInForce(TimeInForce.AT_THE_CLOSE));

        sandbox.clock().advance(Duration.ofHours(12));

        final List<ExecutionReport> fills = sandbox.trader("user").reports().stream()
            .filter(each -> ExecType.TRADE == each.execType() && 0 == each.leavesQtyLots()).toList();
        assertEquals(List.of(Liquidity.AUCTION, Liquidity.AUCTION),
            fills.stream().map(ExecutionReport::liquidity).toList());
        fills.forEach(fill -> assertEquals(32_000, fill.lastPxTicks(), 600));
        assertEquals(List.of(), quotes(Side.BUY));
        assertTrue(crowd.commands() < 30_000, crowd.commands() + " commands");

        sandbox.clock().advance(Duration.ofHours(13));
        assertTrue(quotes(Side.BUY).size() >= 30);
    }

    @Test
    void shouldSendNothingDuringAHaltAndGoOnAfterIt()
    {
        final Crowd crowd = Crowd.join(sandbox, 1, RATE, AAPL);
        done(sandbox.operator().day().haltMarket());
        final long commands = crowd.commands();
        sandbox.clock().advance(Duration.ofSeconds(10));
        assertEquals(commands, crowd.commands());

        done(sandbox.operator().day().resumeMarket(Duration.ZERO));
        sandbox.clock().advance(Duration.ofSeconds(1));
        assertTrue(crowd.commands() > commands);
    }

    @Test
    void shouldFollowARenameASplitAndANewTickAndOutliveADelisting()
    {
        final Crowd crowd = Crowd.join(sandbox, 1, RATE, AAPL);
        sandbox.clock().advance(Duration.ofSeconds(5));
        done(sandbox.operator().corporateActions().changeSymbol("AAPL", "PEAR", 1));
        sandbox.clock().advance(Duration.ofSeconds(5));
        done(sandbox.operator().corporateActions().split("PEAR", 4, 1, CorporateActionDesk.Payment.NONE, 2));
        sandbox.clock().advance(Duration.ofSeconds(5));

        assertEquals(80, state().instrument().price(Collections.max(quotes(Side.BUY))).doubleValue(), 1);

        done(sandbox.operator().instruments().setTickAndLot("PEAR", new BigDecimal("0.005"), BigDecimal.ONE));
        sandbox.clock().advance(Duration.ofSeconds(5));
        assertEquals(16_000, Collections.max(quotes(Side.BUY)), 200);

        done(sandbox.operator().instruments().delist("PEAR"));
        final long commands = crowd.commands();
        sandbox.clock().advance(Duration.ofSeconds(5));
        assertEquals(commands, crowd.commands());
    }

    @Test
    void shouldQuoteAPriceOfAFewTicks()
    {
        Crowd.join(sandbox, 1, RATE, Map.of("AAPL", new BigDecimal("0.03")));
        sandbox.clock().advance(Duration.ofSeconds(20));

        assertEquals(1, Collections.min(quotes(Side.BUY)));
        assertEquals(3, state().lastPriceTicks(), 1);
    }

    @Test
    void shouldRefuseBadArgumentsBeforeItAddsAnything()
    {
        final long hash = sandbox.businessHash();

        assertRefused("rate 0: expected 1 to 20000", 0, AAPL);
        assertRefused("1 to 100 instruments, but got 0", RATE, Map.of());
        assertRefused("price 0 of AAPL", RATE, Map.of("AAPL", BigDecimal.ZERO));
        assertRefused("price 1E+30 of AAPL", RATE, Map.of("AAPL", new BigDecimal("1E+30")));
        assertRefused("NONE", RATE, Map.of("NONE", BigDecimal.ONE));
        assertEquals(hash, sandbox.businessHash());

        Crowd.join(sandbox, 1, RATE, AAPL);
        assertRefused("crowd-maker1", RATE, AAPL);
    }

    private void assertRefused(final String text, final int rate, final Map<String, BigDecimal> prices)
    {
        final String message =
            assertThrows(IllegalArgumentException.class, () -> Crowd.join(sandbox, 1, rate, prices)).getMessage();
        assertTrue(message.contains(text), message);
    }

    private static long hashAfterAnHour(final long seed)
    {
        try (Sandbox other = listed())
        {
            Crowd.join(other, seed, RATE, AAPL);
            other.clock().advance(Duration.ofSeconds(10));
            place(other, NewOrder.market("AAPL", Side.SELL, 700));
            other.clock().advance(Duration.ofHours(1));
            return other.businessHash();
        }
    }

    private static void place(final Sandbox venue, final NewOrder... orders)
    {
        for (final NewOrder order : orders)
        {
            assertFalse(venue.trader("user").place(order).join().isRejected());
        }
    }

    /** The prices of the makers' orders. */
    private List<Long> quotes(final Side side)
    {
        final GavelClient operator = sandbox.operatorClient();
        return Stream.of("crowd-maker1", "crowd-maker2")
            .flatMap(name -> operator.openOrders(sandbox.trader(name).accountId()).join().stream())
            .filter(order -> order.side() == side).map(OpenOrder::priceTicks).toList();
    }

    private TradingState state()
    {
        return state(sandbox);
    }

    private static TradingState state(final Sandbox venue)
    {
        return venue.operatorClient().tradingStates().join().instruments().get(0);
    }

    private static Sandbox listed()
    {
        final Sandbox venue = Sandbox.start();
        done(venue.operator().addAsset("USD", 4));
        done(venue.operator().addAsset("AAPL", 0));
        done(venue.operator().addInstrument(
            "AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        return venue;
    }

    private static void done(final CompletableFuture<AdminReport> answer)
    {
        assertFalse(answer.join().isRejected(), () -> answer.join().toString());
    }
}
