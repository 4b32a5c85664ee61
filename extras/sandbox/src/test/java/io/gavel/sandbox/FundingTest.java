package io.gavel.sandbox;

import io.gavel.client.Account;
import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeStanding;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.OnboardingDesk;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ExecType;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.client.GavelOperator.NO_PARTICIPANT;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Funding, onboarding, rebates and tiers through the SDK. With shards, AAPL trades on the last one. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FundingTest
{
    private final Sandbox sandbox = start();
    private Custodian bank;
    private Trader alice;
    private Trader house;

    Sandbox start()
    {
        return Sandbox.start();
    }

    @BeforeEach
    void setUp()
    {
        sandbox.list(Market.of("AAPL").shard(sandbox.shardCount() - 1));
        alice = sandbox.trader("alice", Map.of());
        house = sandbox.trader("house", Map.of());
        done(sandbox.operator().ledger().setFeeAccount(house.accountId()));
        bank = sandbox.custodian("bank", "USD");
    }

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldCreditADepositOnceInWhateverOrderItIsReported()
    {
        final long id = done(report("wire-1", 500, PaymentStatus.PENDING));
        assertEquals(0, alice.balance("USD").intValueExact());

        assertEquals(id, done(report("wire-1", 500, PaymentStatus.CREDITED)));
        assertEquals(id, done(report("wire-1", 500, PaymentStatus.PENDING)));
        assertEquals(id, done(report("wire-1", 500, PaymentStatus.CREDITED)));

        assertEquals(500, alice.balance("USD").intValueExact());
        assertEquals(RejectReason.REFERENCE_REUSED,
            report("wire-1", 501, PaymentStatus.CREDITED).join().rejectReason());
        final Payment deposit = bank.funding().deposit("USD", "wire-1").join();
        assertEquals(List.of(id, PaymentStatus.CREDITED), List.of(deposit.paymentId(), deposit.status()));
        assertEquals(List.of(deposit),
            alice.client().funding().history(alice.participantId(), null, null, 0).join().payments());
    }

    @Test
    void shouldHoldAWithdrawalUntilTheCustodianPaysIt()
    {
        final FundingTerms terms = new FundingTerms("USD", bank.participantId(), TEN, ONE, BigDecimal.valueOf(300),
            BigDecimal.valueOf(150), Duration.ofDays(1), null);
        done(sandbox.operatorClient().funding().setTermsAlone(terms));
        bank.deposit(alice.accountId(), "USD", "1000");
        assertEquals(RejectReason.DESTINATION_TOO_NEW, alice.withdraw("USD", "100", "iban-1").rejectReason());
        assertEquals(VenueClock.nanos(Sandbox.START.plus(Duration.ofDays(1))),
            alice.client().funding().destinations(alice.participantId()).join().get(0).usableNs());
        sandbox.clock().advance(Duration.ofDays(1));

        final long small = alice.withdraw("USD", "100", "iban-1").resultId();
        final long large = alice.withdraw("USD", "200", "iban-1").resultId();

        assertEquals(302, cash().held().intValueExact());
        assertEquals(RejectReason.WITHDRAWAL_DAY_LIMIT, alice.withdraw("USD", "10", "iban-1").rejectReason());
        assertEquals(300, alice.client().funding().assets().join().get(0).withdrawnToday().intValueExact());
        assertEquals(List.of(small), bank.requested().stream().map(Payment::paymentId).toList());
        assertTrue(refusal(() -> bank.pay(large)).endsWith("WRONG_PAYMENT_STATUS"));
        done(sandbox.operatorClient().funding().approve(large));
        assertEquals(PaymentStatus.COMPLETED, bank.pay(large).status());
        assertEquals(List.of(799, 1, 101), List.of(alice.balance("USD").intValueExact(),
            house.balance("USD").intValueExact(), cash().held().intValueExact()));
    }

    @Test
    void shouldReleaseTheHoldOfAWithdrawalThatIsNotPaid()
    {
        bank.deposit(alice.accountId(), "USD", "100");
        final FundingDesk own = alice.client().funding();
        final List<Long> ids =
            IntStream.range(0, 4).mapToObj((i) -> alice.withdraw("USD", "25", "iban-1").resultId()).toList();

        done(own.cancel(ids.get(0)));
        done(sandbox.operatorClient().funding().decline(ids.get(1)));
        done(bank.funding().take(ids.get(2)));
        assertEquals(RejectReason.WRONG_PAYMENT_STATUS, own.cancel(ids.get(2)).join().rejectReason());
        done(bank.funding().fail(ids.get(2), ""));
        done(own.removeDestination(alice.participantId(), "USD", "iban-1", ""));

        assertEquals(RejectReason.UNKNOWN_DESTINATION, bank.funding().take(ids.get(3)).join().rejectReason());
        assertEquals(
            List.of(PaymentStatus.CANCELED, PaymentStatus.DECLINED, PaymentStatus.FAILED, PaymentStatus.REQUESTED),
            ids.stream().map((id) -> own.payment(id).join().status()).toList());
        assertEquals(75, cash().available().intValueExact());
    }

    @Test
    void shouldWithdrawWhatATradeHasBroughtIn()
    {
        sandbox.book(Market.of("AAPL").mid("100.01"));
        sandbox.custodian("bank", "AAPL").deposit(alice.accountId(), "AAPL", "10");
        alice.sell("AAPL", 6, "100.00").join();

        bank.pay(alice.withdraw("USD", "550", "iban-1").resultId());
        bank.pay(alice.withdraw("AAPL", "4", "depot-1").resultId());

        assertEquals(List.of(50, 0),
            List.of(alice.balance("USD").intValueExact(), alice.balance("AAPL").intValueExact()));
    }

    @Test
    void shouldMakeADebtOfAReversedDepositThatIsSpent()
    {
        sandbox.book(Market.of("AAPL").mid("99.99"));
        done(report("wire-1", 500, PaymentStatus.CREDITED));
        alice.buy("AAPL", 3, "100.00").join();

        done(report("wire-1", 500, PaymentStatus.REVERSED));

        assertEquals(List.of(0, 300), List.of(cash().balance().intValueExact(), cash().debt().intValueExact()));
        assertEquals(AccountStatus.SUSPENDED, alice.client().account(alice.accountId()).join().status());
    }

    @Test
    void shouldGiveEachChangeByTheCursor()
    {
        final List<Long> ids =
            IntStream.range(0, 40).mapToObj((i) -> done(report("wire-" + i, 1, PaymentStatus.PENDING))).toList();
        final List<Long> seen = new ArrayList<>();
        PaymentPage page = new PaymentPage(List.of(), 0, true);
        while (page.hasMore())
        {
            page = bank.funding().changes(PaymentKind.DEPOSIT, "USD", page.nextCursor()).join();
            page.payments().forEach((each) -> seen.add(each.paymentId()));
        }
        done(report("wire-3", 1, PaymentStatus.CREDITED));

        assertEquals(ids, seen);
        assertEquals(List.of(ids.get(3)), bank.funding().changes(null, null, page.nextCursor()).join().payments()
            .stream().map(Payment::paymentId).toList());
    }

    @Test
    void shouldNameAnAssetWithoutAnInstrumentThatAClientHasNotSeen()
    {
        final FundingDesk before = alice.client().funding();
        final FundingDesk other = house.client().funding();
        done(sandbox.operator().addAsset("CHF", 2));

        final Payment deposit = sandbox.custodian("bank", "CHF").deposit(alice.accountId(), "CHF", "12.50");

        assertEquals(deposit, before.payment(deposit.paymentId()).join());
        assertEquals(List.of("USD", "CHF"),
            other.assets().join().stream().map((each) -> each.asset().symbol()).toList());
        assertEquals(new BigDecimal("12.50"), bank.pay(alice.withdraw("CHF", "12.5", "iban-1").resultId()).amount());
    }

    @Test
    void shouldOnboardATraderOnceAndVerifyHisAccount()
    {
        final ApiKey key = new ApiKey("key-1", 0, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "", new byte[1], true);
        try (GavelClient service = GavelClient.connect(sandbox.onboarding("sign-up")))
        {
            final AdminReport first = service.onboarding().onboard("customer-1", key).join();
            final long accountId = OnboardingDesk.accountId(first);

            assertEquals(first.resultId(), done(service.onboarding().onboard("customer-1", key)));
            assertEquals(AccountStatus.PENDING, sandbox.operatorClient().account(accountId).join().status());
            done(service.onboarding().reportIdentityCheck(accountId, AccountStatus.VERIFIED, "check-1"));
            final Account account = sandbox.operatorClient().account(accountId).join();
            assertEquals(List.of(AccountStatus.VERIFIED, OnboardingDesk.participantId(first)),
                List.of(account.status(), account.participantId()));
            assertTrue(sandbox.operatorClient().apiKeys().join().get(0).mayWithdraw());
            assertEquals(RejectReason.UNKNOWN_ACCOUNT, service.onboarding()
                .reportIdentityCheck(alice.accountId(), AccountStatus.SUSPENDED, "check-2").join().rejectReason());
            assertEquals(Role.ONBOARDING, service.self().join().role());
        }
    }

    @Test
    void shouldPayARebateOfAtMostTheTakersFee()
    {
        done(sandbox.operator().ledger().setFees(new FeeRates(NO_PARTICIPANT, 0, 0, 1_000, 0, 3_000)));
        final Trader bob = sandbox.trader("bob");
        bank.deposit(alice.accountId(), "USD", "2000");

        trade(bob);

        assertEquals(3_000, bob.client().fees().join().get(0).makerRebateRate());
        assertEquals(List.of(-1), bob.reports().stream().filter((each) -> each.execType() == ExecType.TRADE)
            .map(ExecutionReport::fee).map(BigDecimal::intValueExact).toList());
        assertEquals(List.of(999, 1_001_001, 0),
            List.of(alice, bob, house).stream().map((each) -> each.balance("USD").intValueExact()).toList());
    }

    @Test
    void shouldApplyATierAtTheRollOfTheDay()
    {
        assertTrue(alice.client().feeStanding().join().isEmpty());
        final FeeRates lower = new FeeRates(NO_PARTICIPANT, 0, 0, 1_000, 0, 500);
        done(sandbox.operator().ledger().setFees(new FeeRates(NO_PARTICIPANT, 0, 0, 2_000, 0)));
        done(sandbox.operator().ledger()
            .setFeeTiers(new FeeTiers("USD", List.of(new FeeTier(BigDecimal.valueOf(1_000), lower)))));
        final Trader bob = sandbox.trader("bob");
        bank.deposit(alice.accountId(), "USD", "2003");
        trade(bob);
        assertEquals(0, alice.client().feeStanding().join().orElseThrow().tier());

        done(sandbox.operator().closeDay());

        // With shards, the courier brings shard 0 the volumes a moment later.
        final FeeStanding standing = await().atMost(Duration.ofSeconds(30))
            .until(() -> alice.client().feeStanding().join().orElseThrow(), (each) -> each.tier() == 1);
        assertEquals(1_000, standing.volume().intValueExact());
        assertNull(standing.nextTierVolume());
        assertEquals(lower, alice.client().feeTiers().join().rows().get(0).rates());
        trade(bob);
        assertEquals(0, alice.balance("USD").signum());
    }

    @Test
    void shouldSayWhatItCannotDo()
    {
        assertEquals("asset 'CHF': the sandbox has none of this symbol", refusal(() -> sandbox.custodian("b", "CHF")));
        assertEquals("alice has the role TRADER: expected CUSTODIAN, or a new name",
            refusal(() -> sandbox.custodian("alice")));
        assertEquals("the sandbox could not credit 1 AAPL: NOT_PERMITTED",
            refusal(() -> bank.deposit(alice.accountId(), "AAPL", "1")));
        assertEquals(RejectReason.FUNDING_NOT_OFFERED, alice.withdraw("AAPL", "1", "depot-1").rejectReason());
    }

    /** Alice takes ten shares at 100 from a maker. */
    private void trade(final Trader maker)
    {
        assertEquals(ExecType.NEW, maker.sell("AAPL", 10, "100.00").join().execType());
        assertEquals(ExecType.NEW, alice.buy("AAPL", 10, "100.00").join().execType());
    }

    private CompletableFuture<AdminReport> report(final String reference, final int amount, final PaymentStatus status)
    {
        return bank.funding().reportDeposit(reference, alice.accountId(), "USD", BigDecimal.valueOf(amount), status);
    }

    private Account.Balance cash()
    {
        return alice.client().account(alice.accountId()).join().balance("USD");
    }

    private static long done(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, answer.join().rejectReason());
        return answer.join().resultId();
    }

    private static String refusal(final Executable call)
    {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }
}
