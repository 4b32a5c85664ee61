package io.gavel.trading.market;

import io.gavel.gateway.page.BrowserFixture;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.awaitility.pollinterval.FibonacciPollInterval.fibonacci;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A trader's alerts and notifications in a real browser, on the sandbox. */
@Tag("slow")
@BrowserFixture.WholeBrowser
class NotificationsPageTest extends BrowserFixture
{
    // The real one would call the browser's push service. The keys are those of RFC 8291's example.
    private static final String NO_PUSH_SERVICE = """
        PushManager.prototype.getSubscription = async () => null;
        PushManager.prototype.subscribe = async options => {
            window.serverKey = options.applicationServerKey.toBase64({alphabet: 'base64url', omitPadding: true});
            const endpoint = 'https://push.invalid/1';
            return {endpoint, toJSON: () => ({endpoint, expirationTime: null, keys: {auth: 'BTBZMqHH6r4Tts7J_aSIgg',
                p256dh: 'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4'}})};
        };""";
    // Lets a test break the stream, and keep the page from getting a token for the next.
    private static final String WIRETAP = """
        const {send} = WebSocket.prototype;
        WebSocket.prototype.send = function (text) {
            if (this.url.endsWith('/v1/stream')) window.stream = this;
            send.call(this, text);
        };
        const realFetch = fetch;
        window.fetch = (path, options) =>
            window.isDown && path.endsWith('/token') ? Promise.reject(new TypeError()) : realFetch(path, options);""";
    private static final String SIGNED = """
        const [method, path, body] = arguments;
        return import('/js/trading/api.js')
            .then(({Api}) => new Api(JSON.parse(sessionStorage.getItem('gavel.apiKey'))).send(method, path, body));""";
    private static final String TAKE_SHOWN = """
        return navigator.serviceWorker.getRegistration('/v1/notifier/').then(worker => worker.getNotifications())
            .then(all => {
                all.forEach(each => each.close());
                return all.map(each => [each.tag, each.title, each.body].join('|')).sort();
            });""";
    private static final String HOSTILE = "<img src=x onerror=alert(1)><a href=//evil.invalid>click</a>";

    private static Sandbox sandbox;
    private static SandboxGateways gateways;

    @BeforeAll
    static void startVenue()
    {
        browser().executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", NO_PUSH_SERVICE + WIRETAP));
        sandbox = Integer.getInteger("tests.shards", 1) > 1 ?
            Sandbox.startWithShards(Sandbox.START, 0, 2) : Sandbox.start();
        sandbox.list(Market.of("AAPL").mid("320.00").spread("0.02").depth(500).shard(sandbox.shardCount() - 1));
        final SandboxGateways.Settings settings = new SandboxGateways.Settings();
        settings.hasAlerts = true;
        gateways = SandboxGateways.start(sandbox, settings);
    }

    @AfterAll
    static void stopVenue()
    {
        CloseHelper.closeAll(gateways, sandbox);
    }

    @AfterEach
    void leave()
    {
        browser().executeScript("sessionStorage.clear()");
        leavePage();
    }

    @Test
    void shouldTellAnAlertOnThePageByMailAndByPush() throws IOException
    {
        final String url = open("alice").url();
        browser().executeCdpCommand(
            "Browser.grantPermissions", Map.of("origin", url, "permissions", List.of("notifications")));
        sandbox.trader("bob").sell("AAPL", 1, "319.99").join();
        addAlert("330.00");
        find("#alerts-list button").click();
        until(List.of(), () -> texts("#alerts-list li"));
        addAlert("320.01");

        find("#alerts-notify").click();
        find("[name=ALERT][value=EMAIL]").click();
        find("[name=ALERT][value=PUSH]").click();
        until("E-mail needs a confirmed address. Push needs a browser in which it is turned on.",
            () -> text(".notifier-choices .notifier-state"));
        confirmAddress();
        find(".notifier-push > button").click();
        until(true, () -> text(".notifier-push li").startsWith("This browser"));
        assertEquals(((Map<?, ?>)signed("GET", "/v1/notifier", null).get("push")).get("key"),
            browser().executeScript("return serverKey"));

        sandbox.trader("bob").buy("AAPL", 1, "320.01").join();

        until("AAPL at 320.01", () -> text(".toast strong"));
        until(3, () -> texts(".notifier-mailbox li").size());
        final Map<?, ?> push = ((List<?>)signed("GET", "/v1/notifier/mailbox", null).get("messages")).stream()
            .map(each -> (Map<?, ?>)each).filter(each -> "PUSH".equals(each.get("channel"))).findAny().orElseThrow();
        assertTrue(push.get("text").toString().contains("320.01"), push::toString);
        final String mail = ".notifier-mailbox li:not([data-id=" + push.get("id") + "]) ";
        find(mail + "summary").click();
        assertTrue(find(mail + "p").getText().startsWith(push.get("text").toString()), text(mail));
        picture("notifications", 390, 1440);

        assertPushesShow(url, List.of(push.get("payload"), push.get("payload"), "no JSON"), List.of(
            push.get("id") + "|Gavel sandbox|" + push.get("text"),
            "|" + url.substring("http://".length()) + "|no JSON"));

        find(".notifier-push li button").click();
        until(0, () -> displayed(".notifier-push li"));
        follow(mail + "a", "This address gets no more mail.");
        until("", () -> find(".notifier-email input").getDomProperty("value"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldTellWhatWasMissedWithoutATokenAndKeepNothingOfAForgottenKey()
    {
        open("carol");
        sandbox.trader("bob").buy("AAPL", 1, "320.01").join();
        addAlert("319.99");
        browser().executeScript("window.isDown = true; stream.close()");
        until(true, () -> text("#alerts-hint").startsWith("Not up to date"));

        sandbox.trader("bob").sell("AAPL", 1, "319.99").join();
        until(1, () -> ((List<?>)signed("GET", "/v1/alerts/triggers", null).get("triggers")).size());
        browser().executeScript("window.isDown = false");

        until("AAPL at 319.99", () -> text(".toast strong"));
        find("#alerts-token").click();
        assertEquals(List.of(), texts("#alerts-list li"));
        find("#alerts-key");
        find("#alerts-token").click();
        addAlert("340.00");
        find("#key-forget").click();
        until(List.of(), () -> texts("#alerts-list li"));
        assertEquals(0, displayed("#alerts-form, #alerts-notify"));
    }

    @Test
    void shouldSetAWebhookRotateItsSecretAndSayWhatIsWrong()
    {
        open("dave");
        find("#notifications-open").click();
        find(".notifier-webhook input").sendKeys("ftp://hooks.invalid/" + Keys.ENTER);
        until(true, () -> text(".notifier-webhook [data-kind=error]").startsWith("Url"));
        find(".notifier-webhook input").clear();
        find(".notifier-webhook input").sendKeys("https://hooks.invalid/" + Keys.ENTER);
        until("Saved.", () -> text(".notifier-webhook [role=status]"));
        find(".notifier-webhook summary").click();
        final String old = text(".notifier-webhook code");

        find(".notifier-webhook details button").click();

        until(true, () -> text(".notifier-webhook details p").startsWith("The old secret signs too"));
        assertNotEquals(old, text(".notifier-webhook code"));
        assertEquals(((Map<?, ?>)signed("GET", "/v1/notifier", null).get("webhook")).get("secret"),
            text(".notifier-webhook code"));
    }

    @Test
    void shouldSayWhyPushCannotWork()
    {
        browser().executeCdpCommand("Browser.setPermission", Map.of(
            "origin", open("frank").url(), "permission", Map.of("name", "notifications"), "setting", "denied"));
        find("#notifications-open").click();
        until(true, () -> text(".notifier-push p").startsWith("Notifications of this site are blocked."));

        browser().executeScript(
            "delete window.PushManager; Object.defineProperty(navigator, 'userAgent', {value: 'iPhone'})");
        until(true, () -> text(".notifier-push p").contains("Add to Home Screen"));
        assertEquals("standalone", browser().executeScript("return fetch(document.querySelector('[rel=manifest]')" +
            ".href).then(answer => answer.json()).then(manifest => manifest.display)"));

        browser().executeScript("Object.defineProperty(window, 'isSecureContext', {value: false})");

        until(true, () -> text(".notifier-push p")
            .startsWith("Browsers allow push only on a page that comes by HTTPS"));
        assertEquals(0, displayed(".notifier-push button"));
    }

    @Test
    void shouldSayThatASandboxHasNoAlertsUnlessAsked()
    {
        try (Sandbox plain = Sandbox.start(); SandboxGateways others = SandboxGateways.start(plain))
        {
            plain.list(Market.of("AAPL"));
            plain.trader("alice");

            open(others.access("alice"));

            until(true, () -> text("#alerts-hint").contains("Your API key can’t set alerts"));
            assertEquals(List.of(), texts(".toast"));
        }
    }

    // The venue's own notices have no free text, so the panel is given some.
    @Test
    void shouldShowHostileTextAsTextAndOfferOnlyWhatThereIs()
    {
        open("eve");
        find("#notifications-open").click();
        find(".notifier");

        browser().executeScript("""
            const [settings, text] = arguments;
            const link = 'https://evil.invalid/v1/notifier/confirm?token=a.b';
            Object.assign(settings, {channels: ['EMAIL'], email: {address: text, confirmed: true}, messages: [
                {id: text, channel: 'EMAIL', time: text, to: text, subject: text, text: text + '\\n' + link}]});
            return import('/v1/notifier/panel.js').then(({mountNotifier}) => mountNotifier(
                document.getElementById('notifications-panel'), async () => settings, {topics: ['FILL']}));""",
            signed("GET", "/v1/notifier", null), HOSTILE);

        until(HOSTILE, () -> text(".notifier-mailbox b"));
        assertTrue(text(".notifier-text").startsWith(HOSTILE));
        assertEquals(HOSTILE + " is confirmed.", text(".notifier-email .notifier-state"));
        assertEquals(1, texts(".notifier :is(img, a)").size());
        assertEquals("/v1/notifier/confirm?token=a.b", attribute(".notifier a", "href"));
        assertEquals(List.of("Topic", "E-mail", "Fills"), texts(".notifier th"));
        assertEquals(0, displayed(".notifier-push, .notifier-webhook"));
    }

    private static Access open(final String trader)
    {
        sandbox.trader(trader);
        return open(gateways.access(trader));
    }

    private static Access open(final Access access)
    {
        browser().get(access.url() + "/#apiKey=" + access.apiKey() + "&secret=" + access.secret());
        until("live", () -> attribute("body", "data-trading"));
        until("AAPL", () -> text("#instrument-symbol"));
        find("#alerts-toggle").click();
        return access;
    }

    private static void addAlert(final String price)
    {
        find("#alerts-price").sendKeys(price + Keys.ENTER);
        until(price + "×", () -> text("#alerts-list li"));
    }

    private static void confirmAddress()
    {
        find(".notifier-email input").sendKeys("alice@example.com" + Keys.ENTER);
        find(".notifier-mailbox summary").click();
        assertTrue(text(".notifier-email .notifier-state").startsWith("alice@example.com is not confirmed yet."));
        follow(".notifier-mailbox a", "Your address is confirmed.");
        until("alice@example.com is confirmed.", () -> text(".notifier-email .notifier-state"));
    }

    /** Clicks a link in a mail, and the button of the page that it opens. */
    private static void follow(final String link, final String answer)
    {
        final String market = browser().getWindowHandle();
        find(link).click();
        until(2, () -> browser().getWindowHandles().size());
        browser().getWindowHandles().stream().filter(tab -> !tab.equals(market)).forEach(browser().switchTo()::window);
        find("form button").click();
        until(answer, () -> text("p"));
        browser().close();
        browser().switchTo().window(market);
    }

    /**
     * Asked for its notifications, Chromium deletes those that it has stored but not displayed yet. So each look that
     * comes too early is followed by new pushes, and by a longer pause.
     */
    private static void assertPushesShow(final String origin, final List<Object> payloads, final List<String> expected)
    {
        await().atMost(1, MINUTES).pollDelay(0, SECONDS).pollInterval(fibonacci(SECONDS)).untilAsserted(() ->
        {
            final Object shown = browser().executeScript(TAKE_SHOWN);
            if (!expected.equals(shown))
            {
                payloads.forEach(payload -> deliver(origin, payload));
            }
            assertEquals(expected, shown);
        });
    }

    /** Hands a push to the service worker. It is the first of a new profile, which has the id 0. */
    private static void deliver(final String origin, final Object payload)
    {
        browser().executeCdpCommand("ServiceWorker.enable", Map.of());
        browser().executeCdpCommand(
            "ServiceWorker.deliverPushMessage", Map.of("origin", origin, "registrationId", "0", "data", payload));
    }

    private static Map<?, ?> signed(final String method, final String path, final Map<String, ?> body)
    {
        return (Map<?, ?>)browser().executeScript(SIGNED, method, path, body);
    }

    private static WebElement find(final String selector)
    {
        until(true, () -> displayed(selector) > 0);
        return browser().findElement(By.cssSelector(selector));
    }
}
