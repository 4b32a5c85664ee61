package io.gavel.trading.market;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gavel.client.NewOrder;
import io.gavel.gateway.page.BrowserFixture;
import io.gavel.schema.Side;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** Trades in a real browser, through a client gateway, on a venue. */
@Tag("slow")
class TradingPageTest extends BrowserFixture
{
    // Lets a test see the logons, and hold the private stream down.
    private static final String WIRETAP = """
        window.logons = [];
        const send = WebSocket.prototype.send;
        WebSocket.prototype.send = function (text) {
            if (this.url.endsWith('/v1/private')) {
                if (window.isDown) return this.close();
                window.stream = this;
                logons.push('afterSeq' in JSON.parse(text) ? 'resumed' : 'new');
            }
            send.call(this, text);
        };""";

    private static TradedVenue venue;
    private TradedVenue.Trader trader;

    @BeforeAll
    static void startVenue()
    {
        venue = new TradedVenue(new SandboxCore());
        final TradedVenue.Trader maker = venue.trader();
        for (int level = 10; level < 25; level++)
        {
            place(maker, Side.SELL, 10 * level, "100." + level);
            place(maker, Side.BUY, 10 * level, "99." + (100 - level));
        }
        place(maker, Side.SELL, 1, "99.90");
        browser().executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", WIRETAP));
    }

    @AfterAll
    static void stopVenue()
    {
        if (venue != null)
        {
            venue.close();
        }
    }

    @BeforeEach
    void openWithAKey()
    {
        trader = venue.trader();
        browser().get(venue.url() + "/#apiKey=" + trader.keyId() + "&secret=" + trader.secret());
        untilLive();
    }

    @AfterEach
    void leave()
    {
        browser().executeScript("sessionStorage.clear()");
        leavePage();
    }

    @Test
    void shouldPlaceChangeCancelAndFillByKeyboardAlone()
    {
        press("s", "b", "7", Keys.ENTER, Keys.ENTER);
        until(List.of("99.90"), () -> column("price"));
        until(List.of("99.90"), () -> texts(".level.own .price"));

        press(Keys.ESCAPE, "o", Keys.ENTER, Keys.UP, Keys.TAB, "9", Keys.ENTER);
        until(List.of("9"), () -> column("orderQty"));
        until(List.of("99.91"), () -> texts(".level.own .price"));
        press("x");
        until("No open orders.", () -> text("#blotter-note"));

        press("m", "10", Keys.ENTER, Keys.ESCAPE, "e");
        until(List.of("100.10"), () -> column("lastPx"));
        press("h");
        until(List.of("Filled", "Cancelled"), () -> column("terms"));
        press("w");
        until(true, () -> column("balance").contains("10,010"));
        press("?");
        assertEquals(1, displayed("#help"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldSayWhoseAnOrderIs()
    {
        find("#ticket-parties").click();
        assertRests("LIMIT", "orderQty=1 price=95 capacity=AGENCY client=firm:17", "Limit", "client firm:17");
    }

    @Test
    void shouldPlaceEveryKindOfOrderAndCancelAll() throws IOException
    {
        find("#ticket-options").click();
        find("#ticket-bracket").click();
        assertRests("MARKET", "orderQty=2 takeProfitPrice=110 stopLossPrice=90", "OCO", "exit");
        find("#ticket-bracket").click();
        assertRests("STOP", "orderQty=1 stopPrice=105", "Stop", "Day");
        assertRests("STOP_LIMIT", "orderQty=1 price=106 timeInForce=GTC", "Stop limit", "GTC");
        assertRests("ONE_CANCELS_OTHER", "orderQty=1 price=95 stopLimitPrice=107", "OCO", "stop limit 107.00");
        assertRests("TRAILING", "orderQty=1 stopPrice= trail=5", "Stop", "trails 5.00");
        find("[value=trailBps]").click();
        assertRests("TRAILING_LIMIT", "orderQty=1 trail=500 price=108", "Stop limit", "trails 500 bp");
        find(".level[data-price='99.88']").click();
        assertRests("LIMIT", "orderQty=20 displayQty=5 postOnly=REJECT selfTradePrevention=CANCEL_BOTH " +
            "timeInForce=GTD expireTime=2099-01-02T03:04", "Limit", "GTD 2099-01-02 03:04 · post-only · shows 5");
        assertEquals("99.88", column("price").get(0));
        submit("AMOUNT", "amount=350");
        until("Placed: Buy 3 AAPL at market.", () -> text("#ticket-result"));
        press(Keys.ESCAPE, "o", Keys.ENTER);
        picture("orders");

        press(Keys.ESCAPE, "X");
        assertEquals(7, column("type").size());
        press(Keys.ENTER);
        until("No open orders.", () -> text("#blotter-note"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldMoveAnOrderByItsLineAndCancelItWithoutMarketData()
    {
        place(trader, Side.BUY, 1, "100.10");
        place(trader, Side.BUY, 5, "100.00");
        final String findLine = """
            const chart = document.getElementById('candles-chart');
            const box = chart.getBoundingClientRect();
            for (let clientY = Math.ceil(box.top); clientY < box.bottom; clientY++) {
                chart.dispatchEvent(new PointerEvent('pointermove', {clientY}));
                if (chart.classList.contains('on-alert')) return clientY + 8;
            }""";
        until(true, () -> text("#candles-legend").contains("100.10") && browser().executeScript(findLine) != null);

        new Actions(browser()).moveToLocation(500, ((Long)browser().executeScript(findLine)).intValue())
            .clickAndHold().moveByOffset(0, 40).release().sendKeys(Keys.ENTER).perform();

        until(true, () -> text(".level.own .price").startsWith("99.") && 0 == displayed("#blotter-rows input"));
        venue.withoutMarketData(() ->
        {
            until("true", () -> attribute("body", "data-stale"));
            find("#blotter-rows [value=Cancel]").click();
            until("No open orders.", () -> text("#blotter-note"));
        });
        until("false", () -> attribute("body", "data-stale"));
        untilLive();
    }

    @Test
    void shouldAskForAUsersTokenWhereTheVenueHasNoAlertsForApiKeys()
    {
        press("a");

        until(true, () -> text("#alerts-hint").startsWith("Enter a user’s token. Your API key can’t set alerts"));
        assertEquals(1, displayed("#alerts-key"));
        assertEquals(List.of(), texts(".toast"));
    }

    @Test
    void shouldSayWhyAnOrderIsNotPlaced()
    {
        submit("LIMIT", "orderQty=1 price=99.001");
        until("Limit price must be a multiple of 0.01.", () -> text("#ticket-result"));

        submit("LIMIT", "orderQty=900000000 price=50");
        until(true, () -> text("#ticket-result").startsWith("Not placed. Not enough is available"));

        find("#ticket-shares [value='100']").click();
        press(Keys.ENTER);
        until(List.of("19,900"), () -> column("orderQty"));
    }

    @Test
    void shouldPlaceOnceWhenAnswersAreLostAndTheClockJumps()
    {
        browser().executeScript("""
            const [ask, now] = [fetch, Date.now];
            Date.now = () => now() - 3600000;
            window.accepted = 0;
            window.fetch = async (path, options) => {
                const answer = await ask(path, options);
                if (options.method === 'POST' && answer.ok && ++accepted < 3) throw new TypeError('lost');
                return answer;
            };""");

        submit("LIMIT", "orderQty=3 price=98");

        until("Placed: Buy 3 AAPL at 98.00.", () -> text("#ticket-result"));
        assertEquals(3L, browser().executeScript("return accepted"));
        browser().navigate().refresh();
        untilLive();
        assertEquals(List.of("3"), column("orderQty"));
    }

    @Test
    void shouldResumeWithWhatHappenedWhileTheStreamWasDown()
    {
        browser().executeScript("window.isDown = true; stream.close()");
        until(1, () -> displayed("#blotter-state"));
        place(trader, Side.BUY, 4, "97");

        browser().executeScript("window.isDown = false");

        until(List.of("97.00"), () -> column("price"));
        assertEquals(List.of("new", "resumed"), browser().executeScript("return logons"));
    }

    @Test
    void shouldHideForgetRefuseAndTakeAKey()
    {
        assertFalse(browser().getCurrentUrl().contains(trader.secret()));
        find("#key-forget").click();
        assertEquals(0L, browser().executeScript("return sessionStorage.length"));

        press(trader.keyId(), Keys.TAB, "wrong", Keys.ENTER);
        until("The key and the secret do not belong together.", () -> text("#key-result"));

        find("[name=secret]").sendKeys(trader.secret(), Keys.ENTER);
        untilLive();
    }

    private static void untilLive()
    {
        until("live", () -> attribute("body", "data-trading"));
        until(true, () -> text("#ticket-available").endsWith("USD"));
        until("99.90", () -> text(".level.bid .price"));
    }

    private static void assertRests(final String kind, final String fields, final String type, final String terms)
    {
        final int before = column("type").size();
        submit(kind, fields);
        until("Placed", () -> text("#ticket-result").split(":")[0]);
        until(true, () -> column("type").size() == before + 1 && column("terms").get(0).contains(terms));
        assertEquals(type, column("type").get(0));
    }

    private static void submit(final String kind, final String fields)
    {
        find("#ticket-kind [value=" + kind + "]").click();
        browser().executeScript("""
            for (const [name, value] of arguments[0].split(' ').map(field => field.split('='))) {
                const field = document.querySelector(`#ticket-form [name=${name}]:enabled`);
                field.value = value;
                field.dispatchEvent(new Event('input', {bubbles: true}));
            }""", fields);
        find("#ticket-submit").click();
    }

    private static void place(final TradedVenue.Trader by, final Side side, final int quantity, final String price)
    {
        by.sdk().placeOrder(NewOrder.limit("AAPL", side, BigDecimal.valueOf(quantity), new BigDecimal(price))
            .account(by.accountId())).orTimeout(60, SECONDS).join();
    }

    private static List<String> column(final String name)
    {
        return texts("#blotter-rows ." + name);
    }

    private static WebElement find(final String selector)
    {
        return browser().findElement(By.cssSelector(selector));
    }

    private static void press(final CharSequence... keys)
    {
        new Actions(browser()).sendKeys(keys).perform();
    }
}
