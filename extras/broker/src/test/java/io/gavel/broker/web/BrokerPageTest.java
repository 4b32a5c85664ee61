package io.gavel.broker.web;

import static io.gavel.broker.web.ServedBroker.PASSWORD;
import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gavel.gateway.page.BrowserFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The customer's page in Chromium, as wide as a small phone. */
@Tag("slow")
@Timeout(90)
class BrokerPageTest extends BrowserFixture
{
    private static final int PHONE_WIDTH = 360;

    @Test
    void shouldLetACustomerTradeOnAPhone(@TempDir final Path directory) throws IOException
    {
        try (ServedBroker broker = new ServedBroker(directory, settings ->
        {
            settings.requestsPerSecond = 1_000;
            settings.notifier = BrokerNotifierTest.mailbox(directory.resolve("notifier.db").toString());
        }))
        {
            final String token = broker.customer("carol", "10000");
            browser().executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", PHONE_WIDTH, "height", 740, "deviceScaleFactor", 1, "mobile", true));
            browser().get(broker.server.url());

            submit("logon", Map.of("name", "carol", "password", "not hers"));
            awaitText("logon-result", "the name or the password is wrong");
            submit("logon", Map.of("password", PASSWORD));
            awaitText("bid", "319.99");
            awaitText("ask", "320.01");
            chooseMailForFills(broker);

            submit("ticket", Map.of("quantity", "1000", "price", "300"));
            awaitText("order-result", "Not placed: ");
            loseTheNextOrdersAnswer();
            submit("ticket", Map.of("quantity", "10"));
            awaitText("order-result", "No answer");
            browser().executeScript("""
                const real = window.fetch;
                window.fetch = async (url, request) => {
                  if (request.method !== 'POST') return real(url, request);
                  window.fetch = real;
                  return new Response('{"detail":"too many"}', {status: 429});
                };""");
            submit("ticket", Map.of());
            awaitText("order-result", "No answer (too many)");
            submit("ticket", Map.of());
            awaitText("order-result", "was placed once, at ");
            awaitText("balances", "3000 held for orders");
            assertEquals(1, broker.get(token, "/v1/orders").get("items").size());

            eventually(() -> (Boolean)browser().executeScript(
                "document.querySelector('#orders button')?.click(); return orders.innerText.includes('canceled')"));
            browser().findElement(By.cssSelector("#type [value=MARKET]")).click();
            submit("ticket", Map.of("quantity", "2", "price", "321"));
            awaitText("balances", "2 AAPL");
            submit("ticket", Map.of("quantity", "1", "price", ""));
            awaitText("balances", "3 AAPL");
            awaitText("ledger", "-640.02 USD, trade");
            awaitText("notifications", "320.01");
            awaitText("notifier", "Gavel: Bought 2 AAPL at 320.01 USD");
            assertEquals((long)PHONE_WIDTH, browser().executeScript("return document.documentElement.scrollWidth"));
            picture("broker", PHONE_WIDTH, 1024);

            browser().findElement(By.id("log-off")).click();
            awaitText("logon", "Password");
            assertFalse(browser().getPageSource().contains("AAPL"));
            leavePage();
        }
    }

    private static void chooseMailForFills(final ServedBroker broker)
    {
        awaitText("notifier", "Deposits and withdrawals");
        browser().findElement(By.cssSelector("#notifier [name=FILL][value=EMAIL]")).click();
        browser().findElement(By.cssSelector("#notifier [type=email]")).sendKeys("carol@example.com\n");
        awaitText("notifier", "Gavel: Confirm your address");

        browser().get(broker.server.url() + attribute("#notifier a", "href"));
        browser().findElement(By.tagName("button")).click();
        until("Your address is confirmed.", () -> text("p"));
        browser().get(broker.server.url());
        awaitText("notifier", "carol@example.com is confirmed.");
        // The page's policy lets the worker start. No test subscribes, as that would ask a real push service.
        assertEquals(broker.server.url() + "/v1/notifier/", browser().executeAsyncScript("""
            navigator.serviceWorker.register('/v1/notifier/worker.js').then(done => done.scope, String)
                .then(arguments[0]);"""));
    }

    private static void loseTheNextOrdersAnswer()
    {
        browser().executeScript("""
            const real = window.fetch;
            window.fetch = async (url, request) => {
              const response = await real(url, request);
              if (request.method !== 'POST') return response;
              window.fetch = real;
              throw new Error('lost');
            };""");
    }

    private static void submit(final String form, final Map<String, String> fields)
    {
        fields.forEach((name, text) ->
        {
            final WebElement field = browser().findElement(By.cssSelector("#" + form + " [name=" + name + "]"));
            field.clear();
            field.sendKeys(text);
        });
        final WebElement button = browser().findElement(By.cssSelector("#" + form + " button"));
        eventually(button::isEnabled);
        button.click();
    }

    private static void awaitText(final String id, final String text)
    {
        // A wait that fails tells what the whole page says.
        until(text, () -> browser().executeScript("""
            const [id, text] = arguments;
            const found = document.getElementById(id);
            return found?.checkVisibility() && found.innerText.includes(text) ? text : document.body?.innerText;""",
            id, text));
    }
}
