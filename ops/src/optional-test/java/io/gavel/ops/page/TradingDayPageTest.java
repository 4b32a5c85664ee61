package io.gavel.ops.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import io.gavel.client.Collar;
import io.gavel.client.InstrumentDesk;
import io.gavel.client.TradingHours;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Phases, auctions, figures of the day, busts and corrections on the market page. */
@Tag("slow")
class TradingDayPageTest extends PageFixture
{
    @Test
    void shouldShowThePhaseAndTheIndicativePriceOfAnAuction()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("Continuous", () -> text("#instrument-phase"));
        assertEquals(0, displayed("#instrument-auction"));
        assertEquals(0, displayed("#instrument-notice"));

        done(sandbox.operator().day().setCalendar(1, new TradingHours(ZoneId.of("UTC"),
            new TradingHours.Times(LocalTime.of(14, 0), LocalTime.of(14, 32), LocalTime.of(14, 35),
            LocalTime.of(16, 0), LocalTime.of(16, 5), LocalTime.of(16, 30)),
            EnumSet.allOf(DayOfWeek.class), new TreeSet<>(), new TreeMap<>())));
        done(sandbox.operator().instruments().setInstrument("AAPL", 1, InstrumentDesk.KEEP));
        atMinute(2);
        until("Opening auction", () -> text("#instrument-phase"));
        until("–", () -> text("#instrument-indicative"));
        assertEquals(1, displayed("#instrument-auction"));
        assertEquals("since 2020-01-30 14:32:00 UTC by schedule", attribute("#instrument-phase", "title"));
        until("USD · Auction", () -> text("[data-symbol=AAPL] .symbol-quote"));
        assertEquals("USD", text("[data-symbol=MSFT] .symbol-quote"));

        final long orderId = order("AAPL", Side.BUY, "1200", "320.40");
        order("AAPL", Side.SELL, "1150", "320.30");
        until("Crossed by 0.10", () -> text(".ladder-spread"));
        atMinute(3);
        until("320.30 × 1,200 · 50 more to sell", () -> text("#instrument-indicative"));
        cancel(orderId);
        atMinute(4);
        until("no trade", () -> text("#instrument-indicative"));

        order("AAPL", Side.BUY, "30", "320.30");
        atMinute(5);
        until(List.of("◆320.30", "30", "14:35:00.000"), () -> texts(".trade:first-child > span"));
        assertEquals("trade auction", attribute(".trade:first-child", "class").replace(" new", "").trim());
        until("Continuous", () -> text("#instrument-phase"));
        until(0, () -> displayed("#instrument-auction"));
        until("USD", () -> text("[data-symbol=AAPL] .symbol-quote"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldSayThatTradingIsHaltedOrPaused()
    {
        listAppleAndMicrosoft();
        done(sandbox.operator().day().halt("MSFT"));
        open("#AAPL");
        // The list knows the phase of the others.
        until("USD · Halted", () -> text("[data-symbol=MSFT] .symbol-quote"));
        assertEquals(0, displayed("#instrument-notice"));

        done(sandbox.operator().instruments().setCollar(
            "AAPL", new Collar(new BigDecimal("300.00"), 0, 100, Duration.ofMinutes(2))));
        order("AAPL", Side.BUY, "1", "320.30");
        until("Trading in AAPL is paused since 2020-01-30 14:31:00 UTC after a price jump, until 2020-01-30 14:33:00 " +
            "UTC. Orders are collected for an auction.", () -> text("#instrument-notice"));
        assertEquals(1, displayed("#instrument-auction"));
        assertTrue(attribute("#instrument-phase", "title").endsWith(", until 2020-01-30 14:33:00 UTC"));

        open("#MSFT");
        final String halted =
            "Trading in MSFT is halted since 2020-01-30 14:31:00 UTC by the operator. Orders can only be cancelled.";
        until(halted, () -> text("#instrument-notice"));
        assertEquals("Halted", text("#instrument-phase"));
        assertEquals(0, displayed("#instrument-auction"));

        line.close();
        until("Reconnecting", () -> text("#connection-state"));
        done(sandbox.operator().day().resumeTrading("MSFT", Duration.ZERO));
        assertEquals(halted, text("#instrument-notice"));
        line.reopen();
        until(0, () -> displayed("#instrument-notice"));
        until("Continuous", () -> text("#instrument-phase"));
    }

    @Test
    void shouldShowTheFiguresOfTheTradingDay()
    {
        listAppleAndMicrosoft();
        open("#MSFT");
        until("2", () -> text("#instrument-trades"));
        // An instrument without a calendar has figures, too.
        until("170.0292", () -> text("#instrument-vwap"));
        until("170.00", () -> text("#instrument-open"));
        until("12", () -> text("#instrument-volume"));

        atMinute(2);
        trade("MSFT", Side.BUY, "2000", "171.00");
        atMinute(3);
        trade("MSFT", Side.SELL, "500", "168.50");
        until("4", () -> text("#instrument-trades"));
        assertEquals(List.of("170.00", "171.00", "168.50", "2.5K"),
            Stream.of("open", "high", "low", "volume").map(name -> text("#instrument-" + name)).toList());
        assertEquals("MSFT: day's range 168.50 to 171.00", attribute("[data-symbol=MSFT] a", "title"));

        // The next day: the change is told from the close of this one.
        atMinute(1440);
        trade("MSFT", Side.BUY, "1", "170.19");
        until("+1.00%", () -> text("[data-symbol=MSFT] .change"));
        until("1", () -> text("#instrument-trades"));

        open("#AAPL");
        until("AAPL", () -> text("#instrument-symbol"));
        until("–", () -> text("#instrument-open"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldStrikeOutATradeThatIsVoidAndShowTheNewPriceOfACorrectedOne()
    {
        listAppleAndMicrosoft();
        open("#MSFT");
        until("14:31  O 170.05  H 170.05  L 170.05  C 170.05  V 7", () -> text("#candles-legend"));

        done(sandbox.operator().ledger().bustTrade(2));
        until(true, () -> attribute(".trade:first-child", "class").contains("busted"));
        assertEquals("Match 2, buyer crossed, void", attribute(".trade:first-child", "title"));
        until("170.00", () -> text("#instrument-last"));
        // A candle without a trade repeats the last price.
        until("14:31  O 170.00  H 170.00  L 170.00  C 170.00  V 0", () -> text("#candles-legend"));

        done(sandbox.operator().ledger().correctTrade(1, "MSFT", new BigDecimal("170.02"), new BigDecimal("5")));
        until(List.of("▼170.02", "5", "14:30:00.000"), () -> texts(".trade:last-child > span"));
        assertTrue(attribute(".trade:last-child", "class").contains("corrected"));
        until("170.02", () -> text("#instrument-last"));
        until("14:31  O 170.02  H 170.02  L 170.02  C 170.02  V 0", () -> text("#candles-legend"));
        pointAtCandle("14:30");
        assertEquals("14:30  O 170.02  H 170.02  L 170.02  C 170.02  V 5", text("#candles-legend"));
        assertNothingFromElsewhereAndNoError();
    }
}
