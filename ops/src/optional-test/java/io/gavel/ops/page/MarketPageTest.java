package io.gavel.ops.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.Collar;
import io.gavel.gateway.ServedOutside;
import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.Side;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The market page in a real browser, against a sandbox. */
@Tag("slow")
class MarketPageTest extends PageFixture
{
    @Test
    void shouldShowSymbolsLadderTradesCandlesAndConnectionOfTheSymbolInTheAddress()
    {
        listAppleAndMicrosoft();
        open("#MSFT");

        until("MSFT", () -> text("#instrument-symbol"));
        until(List.of("AAPL", "MSFT"), () -> texts(".symbol-name"));
        until("MSFT", () -> text(".symbol[aria-current] .symbol-name"));
        until("–", () -> text("[data-symbol=AAPL] .symbol-last"));
        until("170.05", () -> text("[data-symbol=MSFT] .symbol-last"));
        until("+0.03%", () -> text("[data-symbol=MSFT] .change"));

        until(List.of("170.04", "40", "40", "2"), () -> texts(".asks .level:last-child span"));
        until(List.of("170.06", "60", "100", "1"), () -> texts(".asks .level:nth-last-child(2) span"));
        until(List.of("170.00", "25", "25", "1"), () -> texts(".bids .level:first-child span"));
        until("Spread 0.04 (2.4 bp)", () -> text(".ladder-spread"));

        until(2, () -> browser().findElements(By.cssSelector(".trade")).size());
        until(List.of("▲170.05", "7", "14:31:00.000"), () -> texts(".trade:first-child > span"));
        assertEquals("trade buy", attribute(".trade:first-child", "class").trim());
        assertEquals("trade sell", attribute(".trade:last-child", "class").trim());

        until("14:31  O 170.05  H 170.05  L 170.05  C 170.05  V 7", () -> text("#candles-legend"));
        until(true, () -> isPaintedOnTheChart("--bid"));
        assertEquals("https://www.tradingview.com", attribute("#tv-attr-logo", "href").substring(0, 27));

        until("Live", () -> text("#connection-state"));
        assertEquals("0", text("#connection-node"));
        until(Long.toString(sandbox.eventSeq()), () -> text("#connection-event"));
        assertEquals("false", attribute("body", "data-stale"));
        assertEquals(0, displayed("#venues"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldShowTheBestPricesOfOtherVenues(@TempDir final Path directory) throws IOException
    {
        try (ServedOutside served = new ServedOutside(directory, "", Retention.DEFAULT))
        {
            served.update("EAST", "BTC/USD", 1, ServedOutside.quote(672_131, 672_140, 5));
            served.update("NORTH", "BTC/USD", 1, ServedOutside.quote(672_100, 672_200, 12));
            served.update("WEST", "BTC/USD", 2, ServedOutside.quote(6_721_305, 6_721_350, 1_200));
            served.update("WEST", "BTC/USD", 2, market -> market.trade(1, 6_721_350, 3, Side.BUY));
            browser().get(served.uri("http", "/#ALL:BTC/USD").toString());

            until(List.of("All venues", "5", "67,213.10", "67,213.50", "1.2K", "VWAP 67,213.50"),
                () -> texts("#venues-rows tr:first-child > *"));
            until(List.of("Best bid", "", "Best ask"), () -> texts("#venues-rows tr + tr span"));
            until("Live", () -> text("#connection-state"));
            assertEquals("true", attribute("body", "data-outside"));

            served.update("NORTH", "BTC/USD", 1, market -> market.condition(OutsideMarket.Condition.STALE));
            until(List.of("Best bid", "Stale", "Best ask"), () -> texts("#venues-rows tr + tr span"));
            picture("venues", 390, 1440);
            served.update("EAST", "BTC/USD", 1, ServedOutside.quote(672_139, 672_140, 5));
            until("Crossed", () -> text("#venues-rows span"));

            browser().findElement(By.linkText("NORTH")).click();
            until("NORTH:BTC/USD", () -> text("#instrument-symbol"));
            until("Stale", () -> text("#connection-state"));
            assertNothingFromElsewhereAndNoError();
            leavePage();
        }
    }

    @Test
    void shouldFollowTheBookAndTheTradesAsTheyCome()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until(List.of("320.14", "25", "25", "1"), () -> texts(".bids .level:first-child span"));

        final long orderId = order("AAPL", Side.BUY, "5", "320.20");
        until(List.of("320.20", "5", "5", "1"), () -> texts(".bids .level:first-child span"));
        until(List.of("320.14", "25", "30", "1"), () -> texts(".bids .level:nth-child(2) span"));
        until("320.20 × 5", () -> text("#instrument-bid"));

        cancel(orderId);
        until(List.of("320.14", "25", "25", "1"), () -> texts(".bids .level:first-child span"));

        atMinute(3);
        trade("AAPL", Side.BUY, "1234", "320.30");
        until(List.of("▲320.30", "1,234", "14:33:00.000"), () -> texts(".trade:first-child > span"));
        until("320.30", () -> text("#instrument-last"));
        until("14:33  O 320.30  H 320.30  L 320.30  C 320.30  V 1.2K", () -> text("#candles-legend"));

        trade("MSFT", Side.SELL, "9", "170.01");
        until("170.01", () -> text("[data-symbol=MSFT] .symbol-last"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldShowAnyStepsAndASymbolWithASlash()
    {
        final String symbol = "BTC/USDT";
        asset("BTC", 8);
        asset("USDT", 6);
        done(sandbox.operator().addInstrument(
            symbol, "BTC", "USDT", new BigDecimal("0.1"), new BigDecimal("0.0001"), Collar.NONE));
        trade(symbol, Side.BUY, "0.0005", "50000.2");
        order(symbol, Side.BUY, "0.25", "50000.1");
        order(symbol, Side.BUY, "0.1", "50000.0");
        order(symbol, Side.SELL, "0.0001", "50000.4");
        open("#BTC%2FUSDT");

        until(symbol, () -> text("#instrument-symbol"));
        until("USDT · tick 0.1 · lot 0.0001", () -> text("#instrument-terms"));
        until(List.of("50,000.1", "0.2500", "0.2500", "1"), () -> texts(".bids .level:first-child span"));
        until(List.of("50,000.0", "0.1000", "0.3500", "1"), () -> texts(".bids .level:nth-child(2) span"));
        until("Spread 0.3 (0.1 bp)", () -> text(".ladder-spread"));
        until("50,000.4 × 0.0001", () -> text("#instrument-ask"));
        until(List.of("▲50,000.2", "0.0005", "14:30:00.000"), () -> texts(".trade:first-child > span"));
        until("14:30  O 50,000.2  H 50,000.2  L 50,000.2  C 50,000.2  V 0.0005", () -> text("#candles-legend"));
        until("50,000.2", () -> text(".symbol-last"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldKeepTheFiguresOfTheCandleUnderThePointerWhileTradesCome()
    {
        listAppleAndMicrosoft();
        open("#MSFT");
        until(true, () -> text("#candles-legend").startsWith("14:31"));
        pointAtCandle("14:30");
        final String legend = text("#candles-legend");

        trade("MSFT", Side.BUY, "8", "170.09");
        until("170.09", () -> text("#instrument-last"));
        assertEquals(legend, text("#candles-legend"));
        trade("MSFT", Side.BUY, "8", "170.08");
        until("170.08", () -> text("#instrument-last"));
        assertEquals(legend, text("#candles-legend"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldTintTheNumberThatChangesInTheColourOfItsSide()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("320.14", () -> text(".bids .level:first-child .price"));
        browser().executeScript("""
            window.tints = [];
            const animate = Element.prototype.animate;
            Element.prototype.animate = function(frames, options)
            {
                window.tints.push(this.textContent + ' ' + frames[0].color);
                return animate.call(this, frames, options);
            };""");
        order("AAPL", Side.SELL, "50", "320.30");
        until(List.of("150 var(--ask)"), () -> browser().executeScript("return window.tints"));
        order("AAPL", Side.BUY, "35", "320.14");
        until(List.of("150 var(--ask)", "60 var(--bid)"), () -> browser().executeScript("return window.tints"));
    }

    @Test
    void shouldAskOnceForEachThingHoweverManyTradesComeMeanwhile()
    {
        listAppleAndMicrosoft();
        line.hold("interval=15m");
        open("#MSFT");
        until("Live", () -> text("#connection-state"));
        // Few enough that the held request does not time out, which would rightly be asked again.
        for (int i = 85; i < 100; i++)
        {
            trade("MSFT", Side.BUY, Integer.toString(i), "170.05");
        }
        until("99", () -> text(".trade:first-child > span:nth-child(2)"));
        line.hold(null);
        until(true, () -> attribute("[data-symbol=MSFT] polyline", "points").contains(" "));

        final List<String> asked = line.asked().stream()
            .filter(path -> !path.matches("/v1/(status|instruments.*)")).toList();
        assertEquals(asked.stream().distinct().toList(), asked);
        // The candles of the chart, and the last day of each symbol.
        assertEquals(3, asked.size(), asked.toString());
    }

    @Test
    void shouldAskAgainForAnswersThatAreCutOffAndNotSayThatItIsLiveMeanwhile()
    {
        listAppleAndMicrosoft();
        line.cutOff("/v1/marketdata/");
        open("#MSFT");
        until("The line to the gateway is slow: some answers were cut off, and are asked for again.",
            () -> text("#notice-text"));
        assertEquals("Loading", text("#connection-state"));
        assertEquals("Loading the candles …", text("#candles-empty"));

        line.cutOff(null);
        until("Live", () -> text("#connection-state"));
        assertEquals("14:31  O 170.05  H 170.05  L 170.05  C 170.05  V 7", text("#candles-legend"));
        assertEquals(2, displayed(".trade"));
        assertEquals("", text("#notice-text"));
        assertEquals(0, displayed(".toast"));
    }

    @Test
    void shouldSayThatPricesComeLateWhereTheStreamDoes()
    {
        listAppleAndMicrosoft();
        open("#MSFT");
        until("Live", () -> text("#connection-state"));

        line.delayStreams(true);
        until("Behind", () -> text("#connection-state"));
        assertTrue(text("#notice-text").matches("The line to the gateway is slow: prices come \\d+ s late\\."));
        assertEquals("true", attribute("body", "data-stale"));

        // It waits for one answer at a time: that to an earlier question would make the stream look faster.
        final String question = "{\"op\":\"subscribe\",\"channel\":\"status\",\"symbol\":\"MSFT\"}";
        final long questions = line.timesReceived(question);
        final long polls = polls();
        until(true, () -> polls() > polls + 2);
        assertEquals(questions, line.timesReceived(question));

        line.delayStreams(false);
        until("Live", () -> text("#connection-state"));
        assertEquals("false", attribute("body", "data-stale"));
    }

    private long polls()
    {
        return line.asked().stream().filter("/v1/status"::equals).count();
    }

    @Test
    void shouldSubscribeAnewAfterAGapInTheSequence()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until(List.of("320.14", "25", "25", "1"), () -> texts(".bids .level:first-child span"));
        final String subscribe = "{\"op\":\"subscribe\",\"channel\":\"book.l2\",\"depth\":100,\"symbol\":\"AAPL\"}";
        assertEquals(1, line.timesReceived(subscribe));

        line.loseNextDelta();
        order("AAPL", Side.BUY, "5", "320.20");
        until(true, line::hasLostDelta);
        order("AAPL", Side.BUY, "7", "320.10");

        until(2L, () -> line.timesReceived(subscribe));
        until(List.of("320.20", "320.14", "320.10"), () -> texts(".bids .level:not(.vacant) .price"));
        order("AAPL", Side.BUY, "3", "320.21");
        until("320.21", () -> text(".bids .level:first-child .price"));
    }

    @Test
    void shouldMarkPricesStaleWhileTheFeedIsBehindOrLost()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("Live", () -> text("#connection-state"));

        line.state("CATCHING_UP");
        until("Catching up", () -> text("#connection-state"));
        until("true", () -> attribute("body", "data-stale"));
        until(4, () -> displayed(".stale-tag"));
        assertTrue(text("#notice-text").contains("catching up"), text("#notice-text"));

        line.state("DISCONNECTED");
        until("Disconnected", () -> text("#connection-state"));
        assertTrue(text("#notice-text").contains("looking for another node"), text("#notice-text"));

        line.state("LIVE");
        until("Live", () -> text("#connection-state"));
        until(0, () -> displayed(".stale-tag"));
        assertEquals("", text("#notice-text"));
    }

    @Test
    void shouldReconnectByItselfAndShowWhatChangedMeanwhile()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("Live", () -> text("#connection-state"));
        until("320.14", () -> text(".bids .level:first-child .price"));

        line.close();
        until("Reconnecting", () -> text("#connection-state"));
        until("true", () -> attribute("body", "data-stale"));
        until(true, () -> text("#notice-text").contains("Next attempt in"));
        assertEquals("320.14", text(".bids .level:first-child .price"));

        atMinute(4);
        trade("AAPL", Side.SELL, "3", "320.25");
        order("AAPL", Side.BUY, "5", "320.25");
        order("AAPL", Side.BUY, "3", "320.25");
        line.reopen();
        until("Live", () -> text("#connection-state"));
        until(List.of("320.25", "8", "8", "2"), () -> texts(".bids .level:first-child span"));
        until(List.of("▼320.25", "3", "14:34:00.000"), () -> texts(".trade:first-child > span"));
        until("false", () -> attribute("body", "data-stale"));
    }

    @Test
    void shouldSubscribeAgainOnceARestartedGatewayKnowsItsSymbols() throws IOException
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("320.14", () -> text(".bids .level:first-child .price"));

        line.close();
        startEmptyVenue();
        line.state("CATCHING_UP");
        line.reopen();
        until("Catching up", () -> text("#connection-state"));
        assertEquals(0, displayed(".toast"));

        listAppleAndMicrosoft();
        atMinute(5);
        trade("AAPL", Side.SELL, "4", "320.22");
        order("AAPL", Side.BUY, "6", "320.22");
        line.state("LIVE");
        until("Live", () -> text("#connection-state"));
        until(List.of("320.22", "6", "6", "1"), () -> texts(".bids .level:first-child span"));
        until(List.of("▼320.22", "4", "14:35:00.000"), () -> texts(".trade:first-child > span"));
        until("170.05", () -> text("[data-symbol=MSFT] .symbol-last"));
        until(true, () -> text("#candles-legend").startsWith("14:35"));
    }

    @Test
    void shouldHelpOnAVenueWithoutInstrumentsAndShowTheFirstThatIsListed()
    {
        open("");
        until("No instruments yet", () -> text("#fresh-title"));
        assertEquals("./gavel instrument add --help", text("#fresh-command"));
        assertEquals("Live", text("#connection-state"));

        listAppleAndMicrosoft();
        until("AAPL", () -> text("#instrument-symbol"));
        until("320.14", () -> text(".bids .level:first-child .price"));
        until(0, () -> displayed("#fresh"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldSayThatASymbolIsNotThere()
    {
        listAppleAndMicrosoft();
        open("#NOPE");
        until("There is no symbol “NOPE” on this venue", () -> text("#fresh-title"));
        until("Choose one from the list: AAPL, MSFT.", () -> text("#fresh-text"));

        browser().findElement(By.cssSelector("[data-symbol=MSFT] a")).click();
        until("MSFT", () -> text("#instrument-symbol"));
        assertTrue(browser().getCurrentUrl().endsWith("#MSFT"), browser().getCurrentUrl());
    }

    @Test
    void shouldSearchAndChooseByTheKeyboard()
    {
        listAppleAndMicrosoft();
        list("ORCL");
        open("");
        until("AAPL", () -> text("#instrument-symbol"));

        final WebElement body = browser().findElement(By.tagName("body"));
        body.sendKeys("]");
        until("MSFT", () -> text("#instrument-symbol"));
        body.sendKeys("[");
        until("AAPL", () -> text("#instrument-symbol"));

        body.sendKeys("/");
        final WebElement filter = browser().switchTo().activeElement();
        assertEquals("symbols-filter", filter.getDomAttribute("id"));
        filter.sendKeys("c");
        until("1 of 3", () -> text("#symbols-count"));
        filter.sendKeys(Keys.ENTER);
        until("ORCL", () -> text("#instrument-symbol"));
        until("No orders", () -> text(".ladder-spread"));
        filter.sendKeys(Keys.ESCAPE);
        until("3", () -> text("#symbols-count"));

        browser().findElement(By.cssSelector("[data-symbol=ORCL] a")).sendKeys(Keys.ARROW_UP);
        until("MSFT", () -> text("#instrument-symbol"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldShowTheGatewaysErrorInItsOwnWords()
    {
        listAppleAndMicrosoft();
        open("#AAPL");
        until("Live", () -> text("#connection-state"));

        line.tell("""
            {"type":"error","error":"TOO_MANY_SUBSCRIPTIONS",
            "message":"A connection may have 100 subscriptions; unsubscribe some."}""");

        until("TOO_MANY_SUBSCRIPTIONS", () -> text(".toast strong"));
        until("A connection may have 100 subscriptions; unsubscribe some.", () -> text(".toast p"));
        browser().findElement(By.cssSelector(".toast button")).click();
        until(0, () -> displayed(".toast"));
    }
}
