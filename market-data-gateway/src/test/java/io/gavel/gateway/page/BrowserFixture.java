package io.gavel.gateway.page;

import io.gavel.suite.HostAddresses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogType;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.stream.Collectors;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One browser for the tests of a class, and ways to look at its page. */
@ExtendWith(HostAddresses.Steady.class)
public abstract class BrowserFixture
{
    // The browser goes on writing for a moment after it was told to quit.
    @TempDir(cleanup = CleanupMode.NEVER)
    private static Path profile;
    private static ChromeDriver browser;

    /** Marks a class that needs a whole browser, as notifications do. That takes longer to start. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface WholeBrowser
    {
    }

    @BeforeAll
    protected static void startBrowser(final TestInfo test)
    {
        browser = Browser.start(
            profile, 1440, 900, test.getTestClass().orElseThrow().isAnnotationPresent(WholeBrowser.class));
    }

    @AfterAll
    protected static void quitBrowser()
    {
        if (null != browser)
        {
            browser.quit();
        }
    }

    protected static void leavePage()
    {
        // The page of the next test is another one, whose log begins empty.
        browser.get("about:blank");
        browser.manage().logs().get(LogType.BROWSER);
    }

    protected static ChromeDriver browser()
    {
        return browser;
    }

    protected static void assertNothingFromElsewhereAndNoError()
    {
        final String origin = (String)browser.executeScript("return location.origin");
        final List<?> addresses = (List<?>)browser.executeScript(
            "return performance.getEntriesByType('resource').map(entry => entry.name)");
        assertTrue(addresses.size() > 10, addresses.toString());
        assertEquals(
            List.of(), addresses.stream().filter(name -> !name.toString().startsWith(origin + "/")).toList());
        assertEquals(List.of(), browser.manage().logs().get(LogType.BROWSER).getAll().stream()
            .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
            // That is how the page learns that a venue has no alerts for API keys.
            .filter(entry -> !entry.getMessage().matches(".*/v1/alerts\\?limit=1 - .* status of 404 .*"))
            .map(Object::toString).collect(Collectors.toList()));
    }

    /**
     * Shows the page as on a phone, a tablet and a desktop, light and dark. With {@code -Dpage.pictures=true} pictures
     * of that are kept in target/page.
     */
    protected static void picture(final String name) throws IOException
    {
        picture(name, 390, 1024, 1440);
    }

    /** The same at some widths only, in pixels. */
    protected static void picture(final String name, final int... widths) throws IOException
    {
        final Path folder = Files.createDirectories(Path.of("target", "page"));
        final boolean isKept = Boolean.getBoolean("page.pictures");
        for (final String scheme : List.of("light", "dark"))
        {
            browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of(
                "features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
            // A scheme changes no layout, so without pictures one width is enough for the second.
            for (final int width : isKept || "light".equals(scheme) ? widths : new int[]{widths[widths.length - 1]})
            {
                browser.executeCdpCommand("Emulation.setDeviceMetricsOverride", Map.of(
                    "width", width, "height", 844, "deviceScaleFactor", 1, "mobile", false));
                // The chart follows the page's size with the next frames.
                browser.executeAsyncScript("const done = arguments[0];" +
                    "requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(done)))");
                if (isKept)
                {
                    Files.write(folder.resolve(name + "-" + scheme + "-" + width + ".png"),
                        browser.getScreenshotAs(OutputType.BYTES));
                }
            }
        }
        browser.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        browser.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of()));
    }

    protected static boolean isPaintedOnTheChart(final String colour)
    {
        return (Boolean)browser.executeScript(
            "const hex = getComputedStyle(document.documentElement).getPropertyValue(arguments[0]).trim();" +
            "const rgb = [1, 3, 5].map(i => parseInt(hex.slice(i, i + 2), 16));" +
            "return [...document.querySelectorAll('#candles-chart canvas')].some(canvas => {" +
            "  if (canvas.width === 0 || canvas.height === 0) return false;" +
            // Of a copy: the browser warns of a canvas that is drawn to and read again and again.
            "  const copy = new OffscreenCanvas(canvas.width, canvas.height)" +
            "    .getContext('2d', {willReadFrequently: true});" +
            "  copy.drawImage(canvas, 0, 0);" +
            "  const data = copy.getImageData(0, 0, canvas.width, canvas.height).data;" +
            "  for (let i = 0; i < data.length; i += 4)" +
            "    if (data[i] === rgb[0] && data[i + 1] === rgb[1] && data[i + 2] === rgb[2]) return true;" +
            "  return false;" +
            "});",
            colour);
    }

    protected static <T> void until(final T expected, final Callable<T> actual)
    {
        await().atMost(30, SECONDS).pollDelay(0, SECONDS).ignoreException(StaleElementReferenceException.class)
            .untilAsserted(() -> assertEquals(expected, actual.call()));
    }

    protected static String text(final String selector)
    {
        return texts(selector).stream().findFirst().orElse("nothing matches " + selector);
    }

    protected static List<String> texts(final String selector)
    {
        final List<?> texts = (List<?>)browser.executeScript(
            "return [...document.querySelectorAll(arguments[0])].map(element => element.textContent)", selector);
        return texts.stream().map(text -> text.toString().trim()).toList();
    }

    protected static String attribute(final String selector, final String name)
    {
        return String.valueOf(browser.findElement(By.cssSelector(selector)).getDomAttribute(name));
    }

    protected static int displayed(final String selector)
    {
        return (int)browser.findElements(By.cssSelector(selector)).stream().filter(WebElement::isDisplayed).count();
    }
}
