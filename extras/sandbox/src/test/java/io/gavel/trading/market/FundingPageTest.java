package io.gavel.trading.market;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.Payment;
import io.gavel.client.WorthLimit;
import io.gavel.gateway.page.BrowserFixture;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.WorthType;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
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
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A trader's deposits, withdrawals and fees in a real browser. An operator stands in for the custodian. */
@Tag("slow")
class FundingPageTest extends BrowserFixture
{
    private static final String HOSTILE = "<img/src=x/onerror=alert(1)>&+";
    private static final String STATUSES = "#funding-payments td:nth-child(6)";
    private static final String LOSE_NEXT_ANSWER = """
        const realFetch = fetch;
        window.fetch = async (path, options) => {
            const response = await realFetch(path, options);
            if (options.method !== 'POST') return response;
            window.fetch = realFetch;
            throw new TypeError();
        };""";

    private static TradedVenue venue;
    private static GavelClient operator;
    private static FundingDesk staff;

    private final TradedVenue.Trader trader = venue.trader();

    @BeforeAll
    static void startVenue()
    {
        venue = new TradedVenue(new SandboxCore());
        operator = GavelClient.connect(venue.context("operator").connectionId(1));
        staff = operator.funding();
        final int bankId = (int)done(venue.operator().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN));
        done(staff.setTermsAlone(new FundingTerms(
            "USD", bankId, BigDecimal.TEN, new BigDecimal(2), new BigDecimal(5_000), null, Duration.ZERO, null)));
        final FeeRates rates = new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 2_000, 1_000, 150);
        done(venue.operator().ledger().setFees(rates));
        done(venue.operator().ledger()
            .setFeeTiers(new FeeTiers("USD", List.of(new FeeTier(new BigDecimal(50_000), rates)))));
    }

    @AfterAll
    static void stopVenue()
    {
        CloseHelper.closeAll(operator, venue);
    }

    @AfterEach
    void leave()
    {
        browser().executeScript("sessionStorage.clear()");
        leavePage();
    }

    @Test
    void shouldRegisterWithdrawAndCancel() throws IOException
    {
        openToWithdraw();
        assertEquals("USD to " + HOSTILE + ", tag 7", text("#funding-to option"));
        assertEquals("From account " + trader.accountId() + ", at least 10.0000 USD. A fee of 2.0000 comes on top. " +
            "You have used 0.0000 of 5,000.0000 today.", text("#funding-terms"));

        withdraw("1000", "You have asked to withdraw 1,000.0000 USD.");
        until(List.of("Requested"), () -> texts(STATUSES));
        assertEquals(new BigDecimal("1002.0000"),
            trader.sdk().account(trader.accountId()).join().balance("USD").held());
        find("#funding-payments button").click();
        until(List.of("Cancelled"), () -> texts(STATUSES));

        withdraw("20", "You have asked to withdraw 20.0000 USD.");
        done(staff.complete(done(staff.take(payments().get(0).paymentId())), "wire-1"));
        until(List.of("Completed", "Cancelled"), () -> texts(STATUSES));
        assertEquals(List.of("Withdrawal", "" + trader.accountId(), "20.0000 USD", "2.0000", "Completed",
            HOSTILE + ", tag 7", "wire-1", ""), texts("#funding-payments tr:first-child td:not(:first-child)"));
        assertEquals(0, displayed("#funding-dialog img"));
        picture("funding", 390, 1440);

        find("#funding-destinations button").click();
        until("Register a destination first.", () -> text("#funding-terms"));
        assertNothingFromElsewhereAndNoError();
    }

    @Test
    void shouldShowHowMuchOfAWorthLimitIsUsed()
    {
        done(venue.operator().risk().setWorthLimit(new WorthLimit(
            Scope.PARTICIPANT, trader.participantId(), WorthType.MAX_DAY_WORTH, "USD", new BigDecimal(1_000_000))));
        trader.sdk().placeOrder(NewOrder.limit("AAPL", Side.BUY, 1_200, "1").account(trader.accountId())).join();
        open(trader.keyId(), trader.secret());

        assertEquals(List.of("1,000,000.0000 USD a day", "All", "1,200.0000"), texts("#funding-limits td"));
    }

    @Test
    void shouldWithdrawOnceWhereAnAnswerIsLost()
    {
        openToWithdraw();
        withdraw("x", "The amount must be a number above 0, as 12.5.");
        withdraw("1", "Not done: the venue refuses it: below minimum.");
        browser().executeScript(LOSE_NEXT_ANSWER);
        withdraw("30", "No answer came, so it may have been done. Try again: it won\u2019t be done twice.");
        withdraw("30", "You have asked to withdraw 30.0000 USD.");
        assertEquals(1, payments().size());

        browser().executeScript(LOSE_NEXT_ANSWER);
        withdraw("40", "No answer came, so it may have been done. Try again: it won\u2019t be done twice.");
        withdraw("41", "Not done: your earlier withdrawal was made after all. Press again if you want this one too.");
        assertEquals(2, payments().size());
    }

    @Test
    void shouldShowDepositsDebtsAndFeesToAKeyThatMayNotWithdraw()
    {
        done(staff.reportDeposit("in-1", trader.accountId(), "USD", BigDecimal.TEN, PaymentStatus.CREDITED));
        done(venue.operator().withdraw(trader.accountId(), "USD", new BigDecimal(1_000_004)));
        done(staff.reportDeposit("in-1", trader.accountId(), "USD", BigDecimal.TEN, PaymentStatus.REVERSED));
        done(staff.reportDeposit("in-2", trader.accountId(), "USD", BigDecimal.ONE, PaymentStatus.PENDING));
        open(trader.keyId(), trader.secret());

        assertEquals(List.of("Pending", "Reversed"), texts(STATUSES));
        assertEquals("Account " + trader.accountId() + " owes 4.0000 USD.", text("#funding-debts"));
        assertEquals("You are below the first tier. You traded 0.0000 USD in 30 days. The next tier begins at " +
            "50,000.0000 USD.", text("#funding-tier"));
        assertEquals(List.of("AAPL, BTC/USD", "Rebate of 0.015%", "0.2%"), texts("#funding-rates td"));
        find("#funding-address").sendKeys("mine" + Keys.ENTER);
        until("Not done: the key may not withdraw: use one that has that right.", () -> text("#funding-note"));

        find("#funding-dialog > div button").click();
        find("#blotter-tabs [value=balances]").click();
        until(true, () -> texts("#blotter-rows .name").contains("USD, owes 4.0000"));
    }

    private void openToWithdraw()
    {
        final NewKey key = venue.add(NewKey.hmac(
            TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(), KeyRights.TRADE,
            null, List.of()).withdrawing());
        open(key.key().keyId(), key.secret());
        find("#funding-address").sendKeys(HOSTILE);
        find("#funding-tag").sendKeys("7" + Keys.ENTER);
        until(1, () -> texts("#funding-to option").size());
    }

    private static void open(final String keyId, final String secret)
    {
        browser().get(venue.url() + "/#apiKey=" + keyId + "&secret=" + secret);
        until("live", () -> attribute("body", "data-trading"));
        find("#funding-open:enabled").click();
        until("", () -> text("#funding-state"));
    }

    private static void withdraw(final String amount, final String note)
    {
        find("#funding-amount").clear();
        find("#funding-amount").sendKeys(amount + Keys.ENTER);
        until(note, () -> text("#funding-note"));
    }

    private List<Payment> payments()
    {
        return staff.history(trader.participantId(), null, null, 0).join().payments();
    }

    private static WebElement find(final String selector)
    {
        until(true, () -> displayed(selector) > 0);
        return browser().findElement(By.cssSelector(selector));
    }
}
