package io.gavel.ops.console;

import io.gavel.client.TradingHours;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Staff's daily work in Chromium. The operator olga and the risk officer rita use nothing but the console. */
@Tag("slow")
@Timeout(300)
class DaysWorkTest extends ConsoleFixture
{
    private static final int PHONE = 390;
    private static final int DESKTOP = 1440;
    private static final String BEYOND_THE_EDGE = """
        return [...document.querySelectorAll('nav a, #page button')]
            .filter(each => each.getBoundingClientRect().right > document.documentElement.clientWidth)
            .map(each => each.textContent);""";

    private static ConsoleVenue rig;
    private static Console console;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onANode();
        rig.reportBackup(Instant.now().plus(Duration.ofDays(1)), "BACKING_UP", 0);
        console = new Console(rig.wholeSettings(1));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(console, rig);
    }

    @Test
    void shouldTakeANewTraderFromSignUpToAPayout() throws Exception
    {
        ConsoleVenue.place(rig.venue.trader(), "offer", Side.SELL, 10, "300");
        logOn(console.url(), "olga", PASSWORD);
        setTermsAndRates();
        final SignedHttp carol = signUp();
        bookDeposit();

        logOn(console.url() + "/#participants?participant=carol", "rita", PASSWORD);
        click("Set the status");
        choose("Status", "Verified");
        click("Review");
        final long accountId = RiskActions.accountsOf(rig.venue.operatorClient(),
            Call.await(rig.venue.operatorClient().directory().participant("carol")).orElseThrow()).get(0);
        confirm("passport seen", "account " + accountId);

        post(carol, "/v1/order", """
            {"clOrdId":"first","symbol":"AAPL","side":"BUY","ordType":"LIMIT","orderQty":"10","price":"300.00"}""");
        post(carol, "/v1/destinations", """
            {"asset":"USD","address":"token-17"}""");
        final String paymentId = post(carol, "/v1/withdrawals", """
            {"clientId":"rent","asset":"USD","amount":"600","address":"token-17"}""").path("paymentId").asString();
        approve();

        logOn(console.url(), "olga", PASSWORD);
        payOut(paymentId);

        // 5,000 less the shares, the taker's 5 basis points, the withdrawal and its fee.
        assertEquals(new BigDecimal("1397.5000"),
            Call.await(rig.venue.operatorClient().account(accountId)).balance("USD").balance());
        click("Participants");
        click("carol");
        see("tbody", "1,397.5000");
        pictures("trader");
    }

    private static void setTermsAndRates() throws IOException
    {
        click("Payments");
        click("Add a custodian");
        fill("Name", "bank");
        click("Review");
        confirm("our bank", "add bank");
        click("Set funding terms");
        Map.of("Asset", "USD", "Custodian", "bank", "Fee of", "1", "Approval above", "500", "New destinations", "0s",
            "The custodian", "1000000", "New custodian", "yes").forEach(ConsoleFixture::fill);
        pictures("terms");
        click("Review");
        confirm("new bank", "terms of USD");

        click("Fees");
        click("Everybody", "Change");
        fill("Taker pays", "5");
        click("Review");
        assertEquals("Fee class 0: maker 10.00, taker 5, auction 10.00 bps.", confirm("price list", "set rates"));
        see("[aria-label=Rates] td", "5.00");
        pictures("fees");
    }

    private static SignedHttp signUp() throws IOException
    {
        click("Participants");
        click("Add a trader");
        fill("Name", "carol");
        choose("It may also withdraw", "Yes");
        click("Review");
        see("dialog", "may trade and withdraw");
        pictures("sign-up");
        confirmAndStay("contract 12", "add carol");
        final List<String> key = texts("dialog .secrets code");
        pictures("secret");
        click("Close");
        until(List.of(), () -> texts(".secrets"));
        return new SignedHttp(rig.venue.url(), key.get(0), key.get(1));
    }

    private static void bookDeposit() throws IOException
    {
        click("carol");
        click("Book a deposit");
        Map.of("Amount", "5000", "Asset", "USD", "The bank", "wire-88").forEach(ConsoleFixture::fill);
        click("Review");
        see("dialog", "The account belongs to carol.");
        pictures("deposit");
        assertTrue(confirm("statement of today", "credit carol").endsWith("is CREDITED."));
    }

    private static void approve() throws IOException
    {
        click("Overview");
        see(".banner", "Withdrawals that await approval: 1.");
        pictures("overview-withdrawal");
        click("Open the payments");
        see("tbody", "token-17");
        pictures("payments");
        click("Approve");
        confirm("called carol back", "pay carol");
    }

    private static void payOut(final String paymentId) throws IOException
    {
        see(".banner", "Withdrawals that nobody has taken yet: 1.");
        click("Open the payments");
        click("Take");
        confirm("paying by hand", "take " + paymentId);
        click("Complete");
        fill("The bank", "wire-89");
        click("Review");
        assertTrue(confirm("paid by hand", "paid " + paymentId).endsWith("to token-17 is COMPLETED."));
        click("Overview");
        see(".banner", "The backup is 0 s old.");
        until(false, () -> text(".banners").contains("Withdrawals"));
        pictures("overview");
    }

    @Test
    void shouldHaltOnAPhoneWithoutScrollingSideways() throws IOException
    {
        logOn(console.url(), "rita", PASSWORD);
        browser().executeCdpCommand("Emulation.setDeviceMetricsOverride",
            Map.of("width", PHONE, "height", 844, "deviceScaleFactor", 1, "mobile", false));
        click("Markets");
        see("tbody", "BTC/USD");
        assertEquals(List.of(), browser().executeScript(BEYOND_THE_EDGE));
        click("BTC/USD", "Halt");
        confirm("news pending", null);
        see("tbody", "Halted");
        pictures("markets");

        click("Overview");
        see(".banner", "BTC/USD is halted.");
        assertFalse(text(".banners").contains("healthy"));
        pictures("overview-halt");
        click("Resume");
        click("Review");
        confirm("news is out", null);
        until(false, () -> text(".banners").contains("is halted"));
    }

    @Test
    void shouldOpenACalendarAsItStands() throws IOException
    {
        // A group of its own, so that the hours stop no other test's trade.
        TradedVenue.done(rig.venue.operator().day().setCalendar(7, TradingHours.standard(ZoneId.of("Europe/Berlin"))
            .except(Set.of(LocalDate.of(2040, 12, 25)), Map.of(LocalDate.of(2040, 12, 24), LocalTime.NOON))));
        final TradingHours before = Call.await(rig.venue.operatorClient().tradingHours(7)).orElseThrow();
        logOn(console.url() + "/#markets", "olga", PASSWORD);
        click("7", "Set the calendar");
        fill("Time zone", "Europe/London");
        pictures("calendar");
        click("Review");
        confirm("we have moved", "group 7");

        assertEquals(new TradingHours(ZoneId.of("Europe/London"), before.times(), before.weekdays(), before.holidays(),
            before.halfDays()), Call.await(rig.venue.operatorClient().tradingHours(7)).orElseThrow());
    }

    /** The gateway learns of a new key a moment after the console. */
    private static JsonNode post(final SignedHttp trader, final String path, final String body)
    {
        return await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO)
            .until(() -> trader.send("POST", path, "", body), SignedHttp.Reply::isOk).body();
    }

    private static void pictures(final String name) throws IOException
    {
        picture("console-day-" + name, PHONE, DESKTOP);
    }
}
