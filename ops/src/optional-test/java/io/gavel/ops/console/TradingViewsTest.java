package io.gavel.ops.console;

import io.gavel.client.Account;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.serve.OwnReports;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.ConsoleVenue.name;
import static io.gavel.ops.console.ConsoleVenue.place;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operator does to markets, participants and trades, in a browser. */
@Tag("slow")
class TradingViewsTest extends ConsoleFixture
{
    private static ConsoleVenue rig;
    private static Trader maker;
    private static Reporter reporter;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onASandbox();
        reporter = rig.reporter();
        maker = rig.venue.trader();
        for (int level = 1; level <= 6; level++)
        {
            place(maker, "bid-" + level, Side.BUY, 35 * level, "319." + (99 - 4 * level));
            place(maker, "ask-" + level, Side.SELL, 40 * level, "320." + (20 + 3 * level));
        }
        place(rig.venue.trader(), "first", Side.BUY, 60, "321");
        logOn(rig.console.url(), "olga", PASSWORD);
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(reporter, rig);
    }

    @Test
    void shouldHaltASymbolByKeyboardAndResumeIt() throws IOException
    {
        click("Markets");
        click("AAPL", "Halt");
        see("dialog", "AAPL will be halted");
        browser().switchTo().activeElement().sendKeys("news pending", Keys.ENTER);
        see("dialog .result", "AAPL is halted.");
        browser().switchTo().activeElement().sendKeys(Keys.ESCAPE);
        see("tbody .tag", "Halted");
        assertEquals(RejectReason.INSTRUMENT_HALTED, place(maker, "halted", Side.BUY, 1, "300").rejectReason());
        picture("console-markets", 1440);

        click("AAPL");
        see("[aria-label=Book]", "319.95");
        click("Resume");
        click("Review");
        assertEquals("AAPL is resumed. Phase: Continuous.", confirm("the news is out", null));
        place(maker, "resumed", Side.BUY, 1, "319.99");
        see("[aria-label=Book]", "319.99");
        picture("console-book", 1440);
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldNotLoseAClickToAnAnswerThatMovesItsButton()
    {
        click("Markets");
        see("h1", "Markets");
        new Actions(browser()).clickAndHold(browser().findElement(By.cssSelector("tbody button:enabled"))).perform();
        // The next answer has a banner. The script ends when the page has had that answer.
        browser().executeAsyncScript("""
            const [done, real] = [arguments[0], window.fetch];
            window.fetch = async (...request) =>
            {
                window.fetch = real;
                const page = await (await real(...request)).json();
                page.banners.push({tone: 'WARN', sentence: 'News', lines: [[{text: 'move'}], [{text: 'all'}]]});
                setTimeout(done);
                return {ok: true, json: () => page};
            };
            document.getElementById('dialog').dispatchEvent(new Event('done'));""");
        new Actions(browser()).release().perform();

        assertEquals(1, displayed("dialog"));
        browser().switchTo().activeElement().sendKeys(Keys.ESCAPE);
        until(0, () -> displayed("dialog"));
    }

    @Test
    void shouldKillAndReleaseAParticipant() throws IOException
    {
        final Trader wild = rig.venue.trader();
        place(wild, "one", Side.BUY, 10, "300");
        place(wild, "two", Side.SELL, 7, "400");
        click("Participants");
        see("tbody", "On connection 13");
        picture("console-participants", 1024);
        click(name(wild));
        see("[aria-label='Open orders']", "3,006.0000 USD");
        see("[aria-label='Open orders']", "7 AAPL");
        see("[aria-label='API keys']", wild.keyId());
        picture("console-participant");

        click("Kill");
        see("dialog", "Open orders: 2.");
        picture("console-kill", 1440);
        assertTrue(confirm("runaway algorithm", "kill " + name(wild)).endsWith("Open orders: 0."));
        assertEquals(RejectReason.PARTICIPANT_KILLED, place(wild, "three", Side.BUY, 1, "300").rejectReason());

        click("Release");
        confirm("the desk has mended it", "release " + name(wild));
        assertEquals(RejectReason.NONE, place(wild, "four", Side.BUY, 1, "300").rejectReason());
    }

    @Test
    void shouldFindAnOrdersLifeAndCorrectAndBustItsTrade() throws IOException
    {
        final Trader buyer = rig.venue.trader();
        final Account before = Call.await(buyer.sdk().account(buyer.accountId()));
        place(maker, "cheap", Side.SELL, 10, "320.10");
        Call.await(buyer.sdk().cancelOrder(place(buyer, "ticket-77", Side.BUY, 25, "320.10").orderId()));
        click("Orders");
        see("tbody", "ticket-77");
        fill("Order", "ticket-77");
        click("Search");
        see("tbody", "Accepted: buy 25 AAPL at 320.10");
        see("tbody", "desk, connection 0");
        see("tbody", "+10 AAPL, -3,207.4020 USD");
        see("tbody", "Cancelled 15: requested");

        click("Correct");
        fill("Price", "320.00");
        click("Review");
        confirm("wrong price", "correct 3");
        see("tbody", "+0 AAPL, +1.0020 USD");
        picture("console-order", 1440);

        click("Bust");
        see("dialog", "bought 10 AAPL at 320.00");
        picture("console-bust", 1440);
        assertTrue(confirm("clearly erroneous", "bust 3").contains("-10 AAPL, +3,206.4000 USD"));
        see("tbody", "Trade 3 busted");
        assertEquals(before, Call.await(buyer.sdk().account(buyer.accountId())));
    }

    @Test
    void shouldShowAndDownloadReports() throws IOException
    {
        awaitLedger();
        click("Reports");
        click("Trades");
        fill("Participant", "nobody");
        click("Search");
        see(".banner", "participant is \"nobody\"");
        fill("Participant", name(maker));
        click("Search");
        see("tbody", "320.23");
        picture("console-reports", 1440);
        final String csv = new Visitor(rig.console).logOn("rita").get("/" + attribute("a[href*=csv]", "href")).body();
        assertTrue(csv.startsWith("time,kind,trade_id") && csv.contains(",AAPL,320.23,40,"), csv);
        assertEquals(401, new Visitor(rig.console).get("/api/downloads/reports").statusCode());
    }

    @Test
    void shouldGiveATraderOnlyItsOwnReportsOverRestAndOnThePage(@TempDir final Path downloads) throws Exception
    {
        final Trader trader = rig.venue.trader();
        awaitLedger();
        try (OwnReports own = new OwnReports(reporter.reports());
            ClientGateway gateway = rig.venue.launch(settings -> settings.reports = own))
        {
            final SigningClient client = new SigningClient(gateway.url(), trader.keyId(), trader.secret());
            for (final String kind : own.kinds().keySet())
            {
                final SigningClient.Answer answer = client.send("GET", "/v1/reports/" + kind, "");
                assertEquals(kind, answer.text("report"), answer::toString);
                assertFalse(answer.body().toString().contains('"' + name(maker) + '"'), answer::toString);
            }
            for (final String wrong : List.of(
                "account=" + maker.accountId(), "participant=t1", "symbol=AAPL", "day=", "format=xml", "rows=0"))
            {
                assertEquals(400, client.send("GET", "/v1/reports/statement?" + wrong, "").status(), wrong);
            }
            assertEquals(404, client.send("GET", "/v1/reports/surveillance", "").status());
            browser().get(gateway.url() + "/#apiKey=" + trader.keyId() + "&secret=" + trader.secret());
            showDownloadAndPrint(downloads);
        }
        finally
        {
            logOn(rig.console.url(), "olga", PASSWORD);
        }
    }

    private static void showDownloadAndPrint(final Path downloads) throws IOException
    {
        browser().executeCdpCommand(
            "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        click("Reports");
        see("#report-table tr", "DEPOSITUSD1000000.0000");
        picture("reports", 390, 1440);
        click("Download");
        see("#report-note", "Downloaded statement-");
        final Path file = downloads.resolve(text("#report-note").replaceFirst("Downloaded (.*csv).*", "$1"));
        until(true, () -> Files.exists(file) && Files.readString(file).contains("DEPOSIT,USD,1000000.0000"));
        click("Print");
        see("#report-note", "for printing");
        assertEquals("700", browser().executeScript(
            "return frames[0].getComputedStyle(frames[0].document.querySelector('.closing')).fontWeight"));
        assertNothingFromElsewhereAndNoError();
    }

    private static void awaitLedger()
    {
        final long eventSeq = rig.venue.gateway().service().subscriptions().eventSeq().join();
        until(true, () -> reporter.eventSeq() >= eventSeq);
    }

    @Test
    void shouldAuditWhatAnotherToolDidAndShowMarkupAsText() throws IOException
    {
        final String markup = "<img src=x onerror=alert(1)>";
        TradedVenue.done(rig.venue.operator().because(markup).day().halt("BTC/USD"));
        TradedVenue.done(rig.venue.operator().because("false alarm").day().resumeTrading("BTC/USD", Duration.ZERO));
        click("Audit");
        see("tbody tr", "operatorconnection 0Haltinstrument=BTC/USD, phase=HALTED, reason=OPERATOR" + markup + "Done");
        assertEquals(List.of(), texts("main img"));
        picture("console-audit", 1440);
    }
}
