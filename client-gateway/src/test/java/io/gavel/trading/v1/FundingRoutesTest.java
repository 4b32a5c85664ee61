package io.gavel.trading.v1;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.OutsideSystems;
import io.gavel.trading.SigningClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TextSocket;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A customer, a custodian and a sign-up service use {@code /v1}. Each test has a new, verified customer. */
@Tag("slow")
@Timeout(300)
class FundingRoutesTest
{
    private static final String TOKEN = "`repeatToken`:`" + "0123456789abcdef".repeat(2) + "`";
    private static final String SIGN_UP = "POST /v1/onboarding/traders ";
    private static final String OF_BANK = "POST /v1/custodian/withdrawals/";

    private static TradedVenue venue;
    // It records nobody but the operator.
    private static ClientGateway ofOtherGroup;
    private static Api bank;
    private static Api service;
    private static int customers;

    private Answer signedUp;
    private String accountId;
    private Api alice;

    @BeforeAll
    static void launch()
    {
        venue = new TradedVenue();
        ofOtherGroup = venue.launch(settings -> settings.serves = ParticipantSet.parse("0"));
        final OutsideSystems systems = OutsideSystems.addTo(venue);
        bank = new Api(venue.url(), systems.custodian());
        service = new Api(venue.url(), systems.signUp());
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(ofOtherGroup, venue);
    }

    private static String signUp(final String customerId)
    {
        return SIGN_UP + "{`customerId`:`" + customerId + "`," + TOKEN + ",`rights`:`TRADE`,`mayWithdraw`:true}";
    }

    @BeforeEach
    void signUp() throws Exception
    {
        signedUp = service.at(ofOtherGroup.url()).done(signUp("customer-" + ++customers));
        accountId = signedUp.text("accountId");
        alice = new Api(venue.url(), signedUp.body().get("key"));
        assertEquals("PENDING", account().get("status").asString());
        service.done(check("VERIFIED", "check-1"));
    }

    private String check(final String status, final String reference)
    {
        return "POST /v1/onboarding/identity-checks {`accountId`:" + accountId + ",`status`:`" + status +
            "`,`reference`:`" + reference + "`}";
    }

    private String deposit(final String name, final int amount, final String status)
    {
        return "POST /v1/custodian/deposits {`reference`:`" + name + "-" + accountId + "`,`accountId`:" + accountId +
            ",`asset`:`USD`,`amount`:" + amount + ",`status`:`" + status + "`}";
    }

    private static String withdrawal(final String clientId, final int amount)
    {
        return "POST /v1/withdrawals {`clientId`:`" + clientId + "`,`asset`:`USD`,`amount`:" + amount +
            ",`address`:`token-1`}";
    }

    private void fund(final int amount) throws Exception
    {
        bank.done(deposit("wire", amount, "CREDITED"));
        alice.done("POST /v1/destinations {`asset`:`USD`,`address`:`token-1`}");
    }

    private JsonNode account() throws Exception
    {
        return alice.done("GET /v1/accounts").body().at("/accounts/0");
    }

    private void assertCash(final String balanceAndHeld) throws Exception
    {
        final JsonNode cash = account().at("/balances/0");
        assertEquals(balanceAndHeld, cash.path("balance").asString() + " " + cash.path("held").asString());
    }

    @Test
    void shouldCreditAnAccountOnlyWhereItIsOfTheNamedTrader() throws Exception
    {
        final String deposit = deposit("named", 7, "CREDITED");
        final Answer refused = bank.send(deposit.replace("}", ",`trader`:`c-lost`}"));

        assertEquals(404, refused.status(), refused.body().toString());
        assertTrue(refused.body().toString().contains("UNKNOWN_ACCOUNT"), refused.body().toString());
        bank.done(deposit.replace("}", ",`trader`:`" + signedUp.text("name") + "`}"));
        assertEquals(7, account().at("/balances/0/balance").asDouble());
    }

    @Test
    void shouldBookADepositByItsVersionAndItsFormerSymbol() throws Exception
    {
        final NewKey key = OutsideSystems.add(venue, "depot", Role.CUSTODIAN);
        final Api depot = new Api(venue.url(), key);
        done(venue.operator().addAsset("OLD", 0));
        done(venue.funding().setTermsAlone(new FundingTerms(
            "OLD", key.key().participantId(), BigDecimal.ONE, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        final String deposit = deposit("in", 5, "CREDITED").replace("USD", "OLD");
        assertEquals(1, depot.done("GET /v1/custodian/assets").body().findValue("assetVersion").asInt());
        depot.refused(422, "NOT_RECONCILED", deposit.replace("}", ",`assetVersion`:2}"));
        depot.refused(400, "INVALID_PARAMETER", deposit.replace("}", ",`assetVersion`:-1}"));
        depot.refused(422, "UNKNOWN_ASSET", deposit.replace("OLD", "NEW"));

        done(venue.operator().corporateActions().changeSymbol("OLD", "NEW", 0));

        final Answer booked = depot.done(deposit.replace("}", ",`assetVersion`:1}"));
        assertEquals("NEW", booked.text("asset"));
        assertEquals(booked, depot.done(deposit));
    }

    @Test
    void shouldNameTheDebtThatHoldsAWithdrawalBack() throws Exception
    {
        fund(100);
        final String id = alice.done(withdrawal("a", 59)).text("paymentId");
        bank.done(deposit("wire", 100, "REVERSED"));
        done(venue.operator().risk().setAccountStatus(Long.parseLong(accountId), AccountStatus.VERIFIED));

        assertDetail("has a debt", bank, OF_BANK + id + "/take");
        assertDetail("has a debt", alice, withdrawal("b", 10));
    }

    @Test
    void shouldTakeACustomerFromADepositToAWithdrawal() throws Exception
    {
        assertEquals("PENDING", bank.done(deposit("wire", 500, "PENDING")).text("status"));
        fund(500);
        assertEquals("CREDITED", bank.done(deposit("wire", 500, "PENDING")).text("status"));
        bank.refused(422, "REFERENCE_REUSED", deposit("wire", 501, "CREDITED"));
        assertEquals(List.of("500.0000"), alice.done("GET /v1/deposits").body().findValuesAsString("amount"));

        final Answer asked = alice.done(withdrawal("a", 100));
        final String id = asked.text("paymentId");
        assertEquals(asked, alice.done(withdrawal("a", 100)));
        alice.refused(422, "REQUEST_KEY_REUSED", withdrawal("a", 101));
        assertCash("500.0000 101.0000");
        assertTrue(bank.done("GET /v1/custodian/open-payments?kind=WITHDRAWAL&asset=USD").body()
            .findValuesAsString("paymentId").contains(id));

        bank.refused(422, "WRONG_PAYMENT_STATUS", OF_BANK + id + "/complete {`reference`:`out-1`}");
        assertEquals("TAKEN", bank.at(ofOtherGroup.url()).done(OF_BANK + id + "/take").text("status"));
        alice.refused(422, "WRONG_PAYMENT_STATUS", "DELETE /v1/withdrawals/" + id);
        final Answer paid = bank.done(OF_BANK + id + "/complete {`reference`:`out-1`}");
        assertEquals("COMPLETED out-1", paid.text("status") + " " + paid.text("reference"));
        assertEquals(paid, alice.done("GET /v1/withdrawals/" + id));
        assertEquals(paid, bank.done("GET /v1/custodian/payments/" + id));
        assertEquals(paid.body(), alice.done("GET /v1/withdrawals?asset=USD").body().at("/withdrawals/0"));
        assertCash("399.0000 0.0000");
        assertEquals("100.0000", alice.done("GET /v1/funding").body().at("/assets/0/withdrawnToday").asString());
        assertEquals(List.of("399.0000", "400.0000", "500.0000"),
            alice.done("GET /v1/transfers").body().findValuesAsString("balance"));
    }

    @Test
    void shouldReleaseTheHoldOfAWithdrawalThatIsCancelledOrFails() throws Exception
    {
        fund(9_000);
        final Answer large = alice.done(withdrawal("a", 6_000));
        assertEquals("AWAITING_APPROVAL", large.text("status"));
        assertEquals("CANCELED", alice.done("DELETE /v1/withdrawals/" + large.text("paymentId")).text("status"));

        final String id = alice.done(withdrawal("b", 20)).text("paymentId");
        alice.done("DELETE /v1/destinations?asset=USD&address=token-1");
        assertEquals(0, alice.done("GET /v1/destinations").body().get("destinations").size());
        bank.refused(422, "UNKNOWN_DESTINATION", OF_BANK + id + "/take");
        assertEquals("FAILED", bank.done(OF_BANK + id + "/fail").text("status"));
        assertCash("9000.0000 0.0000");
    }

    @Test
    void shouldNameWhatIsWrongWithARequest() throws Exception
    {
        fund(100);
        alice.refused(422, "BELOW_MINIMUM", withdrawal("a", 9));
        alice.refused(422, "INSUFFICIENT_BALANCE", withdrawal("a", 100));
        alice.refused(422, "UNKNOWN_ASSET", withdrawal("a", 10).replace("USD", "EUR"));
        alice.refused(422, "FUNDING_NOT_OFFERED", withdrawal("a", 10).replace("USD", "AAPL"));
        alice.refused(400, "INVALID_PARAMETER", withdrawal("with space", 10));
        alice.refused(400, "INVALID_PARAMETER", withdrawal("a", -10));
        alice.refused(400, "INVALID_PARAMETER", withdrawal("a", 10).replace(":10", ":10.00001"));
        alice.refused(400, "INVALID_PARAMETER", "POST /v1/withdrawals {}");
        alice.refused(400, "INVALID_PARAMETER", "GET /v1/withdrawals/x");
        final String depositId = alice.done("GET /v1/deposits").body().findValue("paymentId").asString();
        alice.refused(404, "UNKNOWN_PAYMENT", "GET /v1/withdrawals/" + depositId);
        final Answer added = alice.done("POST /v1/destinations {`asset`:`BTC`,`address`:`bc1`,`tag`:`7`}");
        assertEquals(86_400_000_000_000L,
            added.body().get("usableNs").asLong() - added.body().get("registeredNs").asLong());
        alice.refused(422, "DESTINATION_TOO_NEW",
            "POST /v1/withdrawals {`clientId`:`a`,`asset`:`BTC`,`amount`:1,`address`:`bc1`,`tag`:`7`}");

        bank.refused(400, "INVALID_PARAMETER", deposit("other", 1, "TAKEN"));
        bank.refused(400, "INVALID_PARAMETER", "GET /v1/custodian/payments?kind=TRADE");
        bank.refused(400, "INVALID_PARAMETER", OF_BANK + "1/take {`reference`:`a`}");
        bank.refused(400, "INVALID_PARAMETER", OF_BANK + "1/complete");
        service.refused(400, "INVALID_PARAMETER", check("CLOSED", "check-2"));
        service.refused(400, "INVALID_PARAMETER", check("VERIFIED", "alice@example.com"));
        service.refused(400, "INVALID_PARAMETER", signUp("alice@example.com"));
        service.refused(400, "INVALID_PARAMETER", signUp("bob").replace(TOKEN, "`repeatToken`:`short`"));
        service.refused(400, "INVALID_PARAMETER", signUp("bob").replace(TOKEN + ",", ""));
    }

    @Test
    void shouldQuoteWrongTextInUtf8() throws Exception
    {
        final String detail = alice.send(withdrawal("caf\u00e9-\u20ac", 10)).text("detail");

        assertTrue(detail.contains("caf\u00e9-\u20ac"), detail);
    }

    @Test
    void shouldAnswerAnOutdatedCheckWithTheStatusThatStays() throws Exception
    {
        service.done(check("PENDING", "check-2"));

        assertEquals("PENDING", service.done(check("VERIFIED", "check-1")).body().get("status").asString());
        assertEquals("PENDING", account().get("status").asString());
    }

    @Test
    void shouldGiveOutsideSystemsAdviceThatFitsThem() throws Exception
    {
        service.done(check("SUSPENDED", "check-2"));

        assertAll(
            () -> assertDetail("only staff", service, check("VERIFIED", "check-3")),
            () -> assertDetail("sign-up", service, check("VERIFIED", "check-3").replace(":" + accountId, ":999")),
            () -> assertDetail("sign-up", bank, deposit("lost", 1, "CREDITED").replace(":" + accountId, ":999")),
            () -> assertDetail("unreconciledEpoch", bank,
            "POST /v1/custodian/reconciliations {`asset`:`USD`,`epoch`:7}"));
    }

    private static void assertDetail(final String part, final Api sender, final String request) throws Exception
    {
        final String detail = sender.send(request).text("detail");
        assertTrue(detail.contains(part), detail);
    }

    @Test
    void shouldShowPaymentsOnlyToTheirTraderAndTheirCustodian() throws Exception
    {
        fund(100);
        final String id = alice.done(withdrawal("a", 10)).text("paymentId");
        final Api bob = new Api(venue.url(), service.done(signUp("neighbour")).body().get("key"));
        bob.refused(404, "UNKNOWN_PAYMENT", "GET /v1/withdrawals/" + id);
        bob.refused(404, "UNKNOWN_PAYMENT", "DELETE /v1/withdrawals/" + id);
        bob.refused(404, "UNKNOWN_ACCOUNT", withdrawal("a", 10).replace("}", ",`accountId`:" + accountId + "}"));

        final Api other = new Api(venue.url(), OutsideSystems.add(venue, "other-bank", Role.CUSTODIAN));
        other.refused(404, "UNKNOWN_PAYMENT", OF_BANK + id + "/take");
        other.refused(403, "NOT_PERMITTED", deposit("other", 1, "CREDITED"));
        assertEquals(0, other.done("GET /v1/custodian/payments").body().get("payments").size());
        assertEquals(0, other.done("GET /v1/custodian/assets").body().get("assets").size());
        assertEquals(List.of("USD", "BTC"), bank.done("GET /v1/custodian/assets").body().findValuesAsString("asset"));
    }

    @Test
    void shouldGiveANewKeyNoMoreRightsThanItsMakerHas() throws Exception
    {
        fund(100);
        final Api trading = new Api(venue.url(), alice.done("POST /v1/keys {`rights`:`TRADE`}").body());
        trading.refused(403, "NO_WITHDRAWAL_RIGHT", withdrawal("a", 10));
        trading.refused(403, "NO_WITHDRAWAL_RIGHT", "POST /v1/destinations {`asset`:`USD`,`address`:`token-2`}");
        trading.refused(403, "NOT_PERMITTED", "POST /v1/keys {`rights`:`READ`,`mayWithdraw`:true}");

        final Api paying =
            new Api(venue.url(), alice.done("POST /v1/keys {`rights`:`READ`,`mayWithdraw`:true}").body());
        paying.refused(403, "NOT_PERMITTED", "POST /v1/keys {`rights`:`READ`}");
        trading.done("DELETE /v1/withdrawals/" + paying.done(withdrawal("a", 10)).text("paymentId"));
        assertEquals(2, alice.done("GET /v1/keys").body().findValues("mayWithdraw").size());
    }

    @Test
    void shouldAnswerARepeatedSignUpAlikeAndNeverAddAKey() throws Exception
    {
        final String request = signUp("customer-" + customers);
        assertEquals(signedUp, service.done(request));
        assertTrue(signedUp.text("name").matches("c-[0-9a-f]{30}"), signedUp::toString);
        service.refused(409, "CUSTOMER_EXISTS", request.replace("0123", "3210"));
        service.refused(409, "CUSTOMER_EXISTS", request.replace("true", "false"));
        assertEquals(1, alice.done("GET /v1/keys").body().get("keys").size());

        alice.done("DELETE /v1/keys/" + alice.keyId());
        service.refused(409, "CUSTOMER_EXISTS", request);
    }

    @Test
    void shouldSignUpWithAPublicKey() throws Exception
    {
        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final String request = SIGN_UP + "{`customerId`:`signer`,`rights`:`READ`,`publicKey`:`" +
            Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()) + "`}";
        final Answer first = service.done(request);
        assertEquals(first, service.at(ofOtherGroup.url()).done(request));
        assertFalse(first.body().get("key").has("secret"));

        final long timeUs = SigningClient.nowUs();
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(("GET\n/v1/accounts\n\n" + timeUs + "\n").getBytes(StandardCharsets.UTF_8));
        assertEquals(200, new SigningClient(venue.url(), first.body().at("/key/keyId").asString(), "")
            .send("GET", "/v1/accounts", "", timeUs, Base64.getEncoder().encodeToString(signer.sign())).status());
    }

    @Test
    void shouldShowADebtAndKeepItsSuspension() throws Exception
    {
        fund(100);
        final String id = alice.done(withdrawal("a", 59)).text("paymentId");
        bank.done(OF_BANK + id + "/take");
        bank.done(OF_BANK + id + "/complete {`reference`:`out-2`}");
        bank.done(deposit("wire", 100, "REVERSED"));

        assertCash("0.0000 0.0000");
        assertEquals("SUSPENDED 60.0000",
            account().get("status").asString() + " " + account().findValue("debt").asString());
        assertEquals("0.0000", alice.done("GET /v1/transfers").body().findValue("balance").asString());
        assertEquals(-60, new DialectClient(venue.url(), new TradedVenue.Trader(0, 0, alice.keyId(), alice.secret(),
            null)).alpaca("GET", "account", "").body().get("equity").asDouble());
        service.refused(422, "INVALID_STATUS", check("VERIFIED", "check-2"));

        bank.done(deposit("again", 70, "CREDITED"));
        assertCash("10.0000 0.0000");
        assertEquals(List.of(), account().findValues("debt"));
    }

    @Test
    void shouldPageThroughPaymentsAndGoOnAtTheCursor() throws Exception
    {
        final String before = bank.done("GET /v1/custodian/payments?asset=BTC").text("next");
        final List<String> references = IntStream.range(0, 100).mapToObj(i -> i + "-" + accountId).toList();
        references.stream().map(reference -> venue.funding().reportDeposit(reference, Long.parseLong(accountId), "BTC",
            BigDecimal.ONE, PaymentStatus.PENDING)).toList().forEach(TradedVenue::done);

        final Answer newest = alice.done("GET /v1/deposits");
        final Answer oldest = alice.done("GET /v1/deposits?cursor=" + newest.text("next"));
        assertEquals(96, newest.body().get("deposits").size());
        assertEquals(List.of(references.get(3), references.get(2), references.get(1), references.get(0)),
            oldest.body().findValuesAsString("reference"));
        assertFalse(oldest.body().has("next"));

        final List<String> seen = new ArrayList<>();
        String cursor = before;
        for (final boolean hasMore : new boolean[]{true, false, false})
        {
            final Answer page = bank.done("GET /v1/custodian/payments?asset=BTC&cursor=" + cursor);
            assertEquals(hasMore, page.body().get("more").asBoolean());
            seen.addAll(page.body().findValuesAsString("reference"));
            cursor = page.text("next");
        }
        assertEquals(references, seen);
    }

    @Test
    void shouldStreamPaymentsInOrderAndResume() throws Exception
    {
        fund(100);
        final long afterSeq;
        try (TextSocket stream = stream(",`payments`:true"))
        {
            afterSeq = stream.next().get("seq").asLong();
            assertEquals("0.0000", stream.next().findValue("held").asString());
            final Answer asked = alice.done(withdrawal("a", 10));
            assertEquals(asked.body(), stream.next().get("payment"));
            assertEquals("11.0000", stream.next().findValue("held").asString());
            bank.done(OF_BANK + asked.text("paymentId") + "/take");
            bank.done(OF_BANK + asked.text("paymentId") + "/complete {`reference`:`out-3`}");
        }
        final String resumed = ",`balances`:false,`afterSeq`:" + afterSeq;
        assertEquals(List.of("REQUESTED", "TAKEN", "COMPLETED", "WITHDRAWAL", "TRANSFER"),
            told(resumed + ",`payments`:true", 5));
        assertEquals(List.of("WITHDRAWAL", "TRANSFER"), told(resumed, 2));
    }

    private TextSocket stream(final String options)
    {
        return TextSocket.privateStream(venue.url(), alice.keyId(), alice.secret(), options);
    }

    /** The status of each payment, and the kind of each transfer. */
    private List<String> told(final String options, final int count) throws Exception
    {
        final List<String> told = new ArrayList<>();
        try (TextSocket stream = stream(options))
        {
            long seq = stream.next().get("seq").asLong();
            while (told.size() < count)
            {
                final JsonNode message = stream.next();
                assertTrue(message.get("seq").asLong() > seq, message::toString);
                seq = message.get("seq").asLong();
                told.add(message.findValue(message.has("payment") ? "status" : "kind").asString());
            }
        }
        return told;
    }

    @Test
    void shouldShowARebateAndTheTier() throws Exception
    {
        fund(2_000);
        final int id = signedUp.body().get("participantId").asInt();
        assertFalse(alice.done("GET /v1/fees").body().has("tier"));
        done(venue.operator().ledger().setFees(new FeeRates(id, 0, 0, 2_000, 0, 500)));
        done(venue.operator().ledger().setFeeTiers(new FeeTiers("USD", List.of(new FeeTier(
            BigDecimal.valueOf(50_000), new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 1_000, 0))))));
        assertEquals(("{`rates`:[{`feeClass`:0,`symbols`:[`AAPL`,`BTC/USD`],`makerRate`:`0.000000`,`makerRebateRate`:" +
            "`0.000500`,`takerRate`:`0.002000`,`auctionRate`:`0.000000`}],`tier`:{`level`:0,`asset`:`USD`,`volume`:" +
            "`0.0000`,`nextVolume`:`50000.0000`}}").replace('`', '"'), alice.done("GET /v1/fees").body().toString());

        alice.done("POST /v1/order {`clOrdId`:`a`,`symbol`:`AAPL`,`side`:`BUY`,`ordType`:`LIMIT`,`orderQty`:10," +
            "`price`:100}");
        final TradedVenue.Trader seller = venue.trader();
        seller.sdk().placeOrder(NewOrder.limit("AAPL", Side.SELL, 10, "100").account(seller.accountId())).join();

        final JsonNode fill = alice.done("GET /v1/executions").body().at("/executions/0");
        assertEquals("-0.5000 1000.5000", fill.get("fee").asString() + " " + fill.get("quoteBalance").asString());
        assertEquals("-0.5000", alice.done("GET /v1/order?clOrdId=a").text("fee"));
        assertCash("1000.5000 0.0000");
        assertEquals(0.5, new DialectClient(venue.url(), new TradedVenue.Trader(0, 0, alice.keyId(), alice.secret(),
            null)).alpaca("GET", "account/activities/FEE", "").body().at("/0/net_amount").asDouble());
    }
}
