package io.gavel.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.GatewayRig;
import io.gavel.schema.Side;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.WheelInput;

/** The chart, the depth of the book and a user's alerts, as a real gateway serves them; pictures of each are kept. */
@Tag("slow")
class ChartPageTest extends BrowserFixture
{
    // 2020-01-30T14:30:00Z
    private static final long OPEN_NS = 1_580_394_600_000_000_000L;
    private static final long MINUTE_NS = 60_000_000_000L;
    private static final int AAPL = 7;
    private static final int MINUTES = 700;

    @TempDir
    private Path directory;
    private GatewayRig rig;
    // Of the order that all trades are made with.
    private long leavesLots = 100_000;

    @BeforeEach
    void startRealGateway() throws IOException
    {
        rig = new GatewayRig(directory);
        final EventEncoder events = rig.events().instrument(AAPL, "AAPL", 1);
        for (int i = 0; i < 12; i++)
        {
            events.added(AAPL, 1 + 2 * i, Side.BUY, 31_990 - 4 * i, 100_000 + 20_000 * i)
                .added(AAPL, 2 + 2 * i, Side.SELL, 32_010 + 5 * i, 100_000 + 15_000 * i);
        }
        // A trade two months before, then one each minute, up and down.
        trade(OPEN_NS - 60 * 24 * 60 * MINUTE_NS, 31_000, 100);
        for (int i = 0; i < MINUTES; i++)
        {
            trade(OPEN_NS + i * MINUTE_NS,
                32_000 + Math.round(200 * Math.sin(i / 40.0) + 60 * Math.sin(i / 3.0)), 10 + i % 37);
        }
        rig.publish();
        rig.awaitHistory();
    }

    private void trade(final long timeNs, final long priceTicks, final long lots)
    {
        leavesLots -= lots;
        rig.events().at(timeNs).executed(AAPL, 2, Side.BUY, priceTicks, lots, leavesLots);
    }

    @AfterEach
    void stopRealGateway()
    {
        leavePage();
        rig.close();
    }

    @Test
    void shouldShowTheApisPage()
    {
        browser().get(rig.uri("/docs/market-data").toString());
        until(true, () -> texts(".opblock-summary-path").contains("/v1/instruments"));
        browser().executeScript("document.querySelector('[data-path=\"/v1/instruments\"]').click()");
        until(true, () -> text(".opblock-body").contains("tickSize"));
        assertEquals(List.of(), browser().manage().logs().get(LogType.BROWSER).getAll());
    }

    private void openReal(final String hash)
    {
        browser().get(rig.uri("/" + hash).toString());
        until("Live", () -> text("#connection-state"));
    }

    private static void click(final String selector)
    {
        browser().findElement(By.cssSelector(selector)).click();
    }

    private static int candles()
    {
        return Integer.parseInt(attribute("#candles-chart", "aria-label").replaceAll(".*, (\\d+) of them.*", "$1"));
    }

    @Test
    void shouldShowCandlesOfEveryLengthAndOlderOnesWhereOneScrollsBack() throws IOException
    {
        openReal("#AAPL");
        until(500, ChartPageTest::candles);
        final WebElement chart = browser().findElement(By.id("candles-chart"));
        new Actions(browser()).scrollFromOrigin(WheelInput.ScrollOrigin.fromElement(chart), -5_000, 0).perform();
        until(MINUTES, ChartPageTest::candles);

        click("#candles-indicators button:first-child");
        click("#candles-indicators button:last-child");
        until(true, () -> isPaintedOnTheChart("--line-a") && isPaintedOnTheChart("--line-c"));
        assertTrue(text("#candles-values").matches("MA 20 3[0-9.]{5}VWAP 3[0-9.]{5}"), text("#candles-values"));
        picture("candles");

        click("[data-interval='1mo']");
        until(2, ChartPageTest::candles);
        assertTrue(text("#candles-legend").startsWith("2020-01-01  O 320.00"), text("#candles-legend"));
        for (final String interval : List.of("1w", "1d", "1h", "15m", "5m", "1s"))
        {
            click("[data-interval='" + interval + "']");
            until(true, () -> candles() > 1);
        }
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldDrawTheDepthOfTheBook() throws IOException
    {
        openReal("#AAPL");
        until("319.90", () -> text(".bids .level:first-child .price"));
        browser().findElement(By.tagName("body")).sendKeys("d");
        until("Bids 2.5M SHARE  Asks 2.2M SHARE", () -> text("#depth-legend"));
        final WebElement depth = browser().findElement(By.id("depth-chart"));
        new Actions(browser()).moveToElement(depth, depth.getSize().width / 4, 0).perform();
        until(true, () -> text("#depth-legend").startsWith("Buy up to 320."));
        picture("depth");
        click("#depth-toggle");
        until(1, () -> displayed("#candles-chart"));
    }

    @Test
    void shouldMakeMoveAndDeleteAlertsOnTheChartAndTellThemWhenTheyFire() throws IOException
    {
        openReal("#key=" + GatewayRig.TOKEN);
        assertEquals(rig.uri("/#").toString(), browser().getCurrentUrl());
        until(500, ChartPageTest::candles);
        browser().findElement(By.tagName("body")).sendKeys("a");
        final WebElement chart = browser().findElement(By.id("candles-chart"));
        new Actions(browser()).moveToElement(chart, -200, -60).click().perform();
        until(1, () -> displayed("#alerts-list li"));
        final String made = text("#alerts-list li");
        until(true, () -> isPaintedOnTheChart("--accent"));

        new Actions(browser()).moveToElement(chart, -200, -60).clickAndHold().moveByOffset(0, 40).release().perform();
        until(true, () -> !made.equals(text("#alerts-list li")) && 1 == displayed("#alerts-list li"));
        assertTrue(text("#alerts-list li").compareTo(made) < 0, made + " was moved up to " + text("#alerts-list li"));

        browser().findElement(By.id("alerts-price")).sendKeys("325.00" + Keys.ENTER);
        until("325.00×", () -> text("#alerts-list li"));
        picture("alerts");
        click("#alerts-list li:nth-child(2) button");
        until(List.of("325.00×"), () -> texts("#alerts-list li"));

        trade(OPEN_NS + MINUTES * MINUTE_NS, 32_510, 5);
        rig.publish();
        until("AAPL at 325.10", () -> text(".toast strong"));
        until(true, () -> text("#alerts-list li").startsWith("AAPL 325.00 · met "));

        click("#alerts-notify");
        until(List.of("Topic", "Webhook", "Price alerts"), () -> texts(".notifier th"));
        click(".notifier [name=ALERT]");
        until("Saved.", () -> text(".notifier-choices [role=status]"));
        assertEquals("The webhook needs a URL.", text(".notifier-choices .notifier-state"));
        assertNothingFromElsewhereAndNoError();
    }
}
