package io.gavel.sandbox;

import io.gavel.client.Account;
import io.gavel.client.AdminReport;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ExecType;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Money is paid once, to the right person, and never to a debtor. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PaidOnceTest
{
    private final Sandbox sandbox = Sandbox.start();
    private final GavelOperator operator = sandbox.operator();
    private final FundingDesk staff = sandbox.operatorClient().funding();
    private Custodian bank;
    private Trader alice;

    @BeforeEach
    void setUp()
    {
        sandbox.list(Market.of("ACME"));
        alice = sandbox.trader("alice", Map.of());
        bank = sandbox.custodian("bank", "USD", "ACME");
    }

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldTakeAReversedDepositBackFromASecondAccount()
    {
        final long savings = done(operator.addAccount(alice.participantId()));
        done(deposit("in-1", 1000, "USD", CREDITED));
        done(alice.client().transfer(alice.accountId(), savings, "USD", BigDecimal.valueOf(1000), 1));

        done(deposit("in-1", 1000, "USD", REVERSED));

        assertEquals("has 0, owes 0", standing("USD"));
        assertEquals(0, alice.client().account(savings).join().balance("USD").balance().signum());
    }

    @Test
    void shouldNotPayADebtorsOpenWithdrawalWhenHerSuspensionEnds()
    {
        final long id = depositAndRequest(1000, 1000, "USD");
        done(deposit("in-1", 1000, "USD", REVERSED));
        done(operator.risk().setAccountStatus(alice.accountId(), AccountStatus.VERIFIED));

        refused(RejectReason.ACCOUNT_NOT_VERIFIED, bank.funding().take(id));
        done(staff.decline(id));
        assertEquals("has 0, owes 0", standing("USD"));
    }

    @Test
    void shouldSplitAndPayTheDebtOfAClosedAccount()
    {
        bank.pay(depositAndRequest(10, 10, "ACME"));
        done(operator.risk().setAccountStatus(alice.accountId(), AccountStatus.CLOSED));
        done(deposit("in-1", 10, "ACME", REVERSED));

        split("ACME");
        assertEquals("has 0, owes 20", standing("ACME"));
        done(deposit("in-2", 20, "ACME", CREDITED));
        assertEquals("has 0, owes 0", standing("ACME"));
    }

    @Test
    void shouldPayADebtWithWhatManyOrdersHeld()
    {
        done(deposit("in-1", 1500, "USD", CREDITED));
        Stream.generate(() -> alice.buy("ACME", 1, "1")).limit(1500).toList()
            .forEach((order) -> assertEquals(ExecType.NEW, order.join().execType()));

        done(deposit("in-1", 1500, "USD", REVERSED));
        sandbox.clock().advance(Duration.ofMinutes(1));

        assertEquals("has 0, owes 0", standing("USD"));
    }

    @Test
    void shouldGiveNoDividendForOwedShares()
    {
        final Trader issuer = sandbox.trader("issuer", Map.of("USD", BigDecimal.valueOf(1000)));
        depositAndRequest(100, 100, "ACME");
        done(deposit("in-1", 100, "ACME", REVERSED));

        done(operator.corporateActions()
            .payDividend("ACME", new CorporateActionDesk.Payment(issuer.accountId(), BigDecimal.ONE, "USD"), 1));

        assertEquals("has 0, owes 0", standing("USD"));
        assertEquals(1000, issuer.balance("USD").intValueExact());
    }

    @Test
    void shouldLeaveATakenWithdrawalToItsFormerCustodian()
    {
        final long id = done(bank.funding().take(depositAndRequest(1000, 400, "USD")));

        refused(RejectReason.WRONG_PAYMENT_STATUS, sandbox.custodian("next-bank", "USD").funding().fail(id, ""));
        bank.pay(id);

        assertEquals("has 600, owes 0", standing("USD"));
    }

    @Test
    void shouldLetNobodyTakeAWithdrawalOfAnAssetWithoutACustodian()
    {
        final long id = depositAndRequest(1000, 400, "USD");
        done(staff.setTermsAlone(new FundingTerms(
            "USD", GavelOperator.NO_PARTICIPANT, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null)));

        refused(RejectReason.FUNDING_NOT_OFFERED, staff.take(id));
    }

    @Test
    void shouldKnowARepeatUnderASymbolThatWasFreedOrReused()
    {
        final long id = done(deposit("in-1", 100, "ACME", CREDITED));
        rename("APEX");
        assertEquals(id, done(deposit("in-1", 100, "ACME", CREDITED)));

        done(operator.addAsset("ACME", 0));
        sandbox.custodian("bank", "ACME");
        assertEquals(id, done(deposit("in-1", 100, "ACME", CREDITED)));
        assertEquals(List.of("has 100, owes 0", "has 0, owes 0"), List.of(standing("APEX"), standing("ACME")));

        rename("OTHER");
        assertThrows(UnknownSymbolException.class, () -> deposit("in-1", 100, "ACME", CREDITED));
        assertEquals(id, done(depositAt(1, "in-1")));
    }

    @Test
    void shouldCountAVersionUnderTheSymbolThatTheReportNames()
    {
        final long id = done(depositAt(1, "known"));
        final Payment paid = bank.pay(alice.withdraw("ACME", "50", "depot").resultId());
        split("ACME");
        rename("APEX");

        assertEquals(id, done(depositAt(1, "known")));
        done(bank.funding().atAssetVersion(1).restate(paid, paid.status(), paid.reference()));
        done(depositAt(1, "before-the-split"));
        done(depositAt(2, "before-the-rename"));
        assertThrows(UnknownSymbolException.class, () -> depositAt(3, "of-another-company"));
        assertEquals("has 400, owes 0", standing("APEX"));
    }

    @Test
    void shouldGiveEachPaymentToTheAssetThatHadItsSymbol()
    {
        split("ACME");
        rename("APEX");
        done(operator.addAsset("ACME", 0));
        sandbox.custodian("bank", "ACME");
        done(depositAt(1, "with-a-version"));
        final long in = done(deposit("without", 30, "ACME", CREDITED));
        final long paid = bank.pay(alice.withdraw("ACME", "5", "depot").resultId()).paymentId();
        final long taken = done(bank.funding().take(alice.withdraw("ACME", "1", "depot").resultId()));

        done(staff.place(paid, "APEX", 1));
        done(staff.place(taken, "APEX", 0));
        done(staff.place(in, "APEX", 1));
        bank.pay(taken);

        assertEquals(in, done(deposit("without", 30, "ACME", CREDITED)));
        assertEquals(List.of("has 249, owes 0", "has 0, owes 0"), List.of(standing("APEX"), standing("ACME")));
    }

    private void split(final String asset)
    {
        done(operator.corporateActions().split(asset, 2, 1, new CorporateActionDesk.Payment(0, null, null), 0));
    }

    private void rename(final String symbol)
    {
        done(operator.corporateActions().changeSymbol("ACME", symbol, 0));
        // Behind this answer, the bank's client has heard of it.
        bank.funding().resolve(symbol).join();
    }

    private long depositAndRequest(final int deposited, final int wanted, final String asset)
    {
        done(deposit("in-1", deposited, asset, CREDITED));
        return done(CompletableFuture.completedFuture(alice.withdraw(asset, Integer.toString(wanted), "token-1")));
    }

    private CompletableFuture<AdminReport> deposit(
        final String reference, final int amount, final String asset, final PaymentStatus status)
    {
        return bank.funding().reportDeposit(reference, alice.accountId(), asset, BigDecimal.valueOf(amount), status);
    }

    private CompletableFuture<AdminReport> depositAt(final int version, final String reference)
    {
        return bank.funding().atAssetVersion(version)
            .reportDeposit(reference, alice.accountId(), "ACME", BigDecimal.valueOf(100), CREDITED);
    }

    private String standing(final String asset)
    {
        final Account.Balance balance = sandbox.operatorClient().account(alice.accountId()).join().balance(asset);
        return "has " + balance.balance().intValueExact() + ", owes " + balance.debt().intValueExact();
    }

    private static long done(final CompletableFuture<AdminReport> answer)
    {
        return Setup.done("do a step of the test", answer);
    }

    private static void refused(final RejectReason reason, final CompletableFuture<AdminReport> answer)
    {
        assertEquals(reason, answer.join().rejectReason());
    }
}
