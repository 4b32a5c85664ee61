package io.gavel.ops.console;

import io.gavel.gateway.page.BrowserFixture;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses the console as a person does: by the words on the screen. */
abstract class ConsoleFixture extends BrowserFixture
{
    private static final String SEEN = "{opacityProperty: true, visibilityProperty: true}";
    // One script, because each call of the browser costs about as much as the page's own work.
    private static final String FIND = """
        if (document.querySelector('#page[aria-busy=true]')) return 'the page is about to be drawn again';
        const found = document.evaluate((document.querySelector('dialog[open]') ? '//dialog' : '') + arguments[0],
            document, null, XPathResult.ORDERED_NODE_SNAPSHOT_TYPE);
        return Array.from({length: found.snapshotLength}, (_, i) => found.snapshotItem(i))
            .find(each => each.checkVisibility(%s) && !each.matches(':disabled')) ?? document.body.textContent;
        """.formatted(SEEN);
    private static final String MISSING = """
        return [...document.querySelectorAll(arguments[0])].some(each => each.textContent.trim().includes(arguments[1]))
            ? null : document.body.textContent;""";

    static void logOn(final String url, final String name, final String password)
    {
        browser().executeCdpCommand("Network.clearBrowserCookies", Map.of());
        leavePage();
        browser().get(url);
        fill("Name", name);
        fill("Password", password);
        click("Log on");
        see("#person", name);
    }

    /** Clicks the first link or button with this text, in the dialog where one is open. */
    static void click(final String text)
    {
        use("//*[self::a or self::button][normalize-space()='" + text + "']", ConsoleFixture::press);
    }

    /** The same in the row of a table that has a cell with a text. */
    static void click(final String row, final String text)
    {
        use("//tr[*[normalize-space()='" + row + "']]//*[self::a or self::button][.='" + text + "']",
            ConsoleFixture::press);
    }

    // A refresh can move a button between the aim and the click. A person sees that no dialog came, and clicks again.
    private static void press(final WebElement target)
    {
        final boolean opensDialog = "dialog".equals(target.getDomAttribute("aria-haspopup"));
        target.click();
        assertTrue(!opensDialog || isShown("dialog"), "the click has opened no dialog");
    }

    private static boolean isShown(final String selector)
    {
        return (Boolean)browser().executeScript(
            "return [...document.querySelectorAll(arguments[0])].some(each => each.checkVisibility(" + SEEN + "))",
            selector);
    }

    static void fill(final String label, final String value)
    {
        use("//label[starts-with(normalize-space(), '" + label + "')]//input", input ->
        {
            input.clear();
            input.sendKeys(value);
        });
    }

    static void choose(final String label, final String choice)
    {
        use("//label[starts-with(normalize-space(), '" + label + "')]//select", select -> select.sendKeys(choice));
    }

    /** Gives the open dialog a reason and, unless null, the confirmation. Closes it, and gives the result. */
    static String confirm(final String why, final String confirmation)
    {
        final String result = confirmAndStay(why, confirmation);
        click("Close");
        return result;
    }

    /** The same, but the dialog stays open. */
    static String confirmAndStay(final String why, final String confirmation)
    {
        fill("Reason", why);
        if (confirmation != null)
        {
            fill("Type", confirmation);
        }
        use("//button[@type='submit']", WebElement::click);
        patiently().until(() -> isShown("dialog .result:not(:empty), dialog .error:not(:empty)"));
        assertEquals("", text("dialog .error"));
        return text("dialog .result");
    }

    /** Waits until something that a selector finds has a text in it. */
    static void see(final String selector, final String part)
    {
        patiently().untilAsserted(() -> assertNull(
            browser().executeScript(MISSING, selector, part), "expected '" + part + "' in " + selector));
    }

    private static void use(final String path, final Consumer<WebElement> use)
    {
        patiently().untilAsserted(() ->
        {
            final Object found = browser().executeScript(FIND, path);
            use.accept(assertInstanceOf(WebElement.class, found, () -> "expected " + path + " in: " + found));
        });
    }

    private static ConditionFactory patiently()
    {
        return await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO)
            .pollInterval((count, previous) -> Duration.ofMillis(Math.min(250, 25L * count)))
            .ignoreExceptionsMatching(
                e -> e instanceof StaleElementReferenceException || e instanceof ElementClickInterceptedException);
    }
}
