package io.gavel.ops.console;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.Withdrawal;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.trading.OutsideSystems;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Payments and fees in the console. */
@Tag("slow")
class PaymentsViewTest
{
    private static ConsoleVenue rig;
    private static GavelClient olga;
    private static Visitor rita;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onASandbox();
        final int bank = (int)done(rig.venue.operator().addParticipant("bank", PASSWORD.toCharArray(), Role.CUSTODIAN));
        done(rig.venue.operator().addParticipant("signup", PASSWORD.toCharArray(), Role.ONBOARDING));
        olga = GavelClient.connect(rig.venue.context("olga").password(PASSWORD.toCharArray()));
        done(olga.funding().setTermsAlone(new FundingTerms(
            "USD", bank, BigDecimal.TEN, BigDecimal.ONE, null, BigDecimal.valueOf(100), Duration.ZERO, null)));
        rita = new Visitor(rig.console).logOn("rita");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(olga, rig);
    }

    @Test
    void shouldLetARiskOfficerApproveAndDeclineForTheRecord()
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final String name = ConsoleVenue.name(trader);
        final FundingDesk desk = trader.sdk().funding();
        final String keyId = rig.venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(),
            KeyRights.TRADE, null, List.of()).withdrawing()).key().keyId();
        done(desk.addDestination("USD", "<b>", "7", keyId));
        final long first = done(desk.withdraw(withdrawal("first", trader), keyId));
        final long second = done(desk.withdraw(withdrawal("second", trader), keyId));
        final String row = "|" + name + "|2,000.0000|<b> tag 7|Approve";
        assertEquals(List.of(first + row, second + row), rita.rows("payments", "Awaiting approval", 0, 2, 4, 6, 9));
        final Map<String, String> arguments = Map.of("payment", Long.toString(first));
        assertEquals(400, rita.act("approve-withdrawal", arguments, "in a hurry", "").statusCode());
        assertEquals(PaymentStatus.AWAITING_APPROVAL, Call.await(desk.payment(first)).status());

        json(rita.act("approve-withdrawal", arguments, "called back", "pay " + name));
        rita.carryOut("decline-withdrawal", Map.of("payment", Long.toString(second)), "no answer");

        assertEquals(List.of(), rita.rows("payments", "Awaiting approval", 0));
        assertEquals(List.of(first + "|Requested|Decline"), rita.rows("payments", "Under way", 0, 8, 9));
        assertEquals(List.of("Declined", "Requested"),
            rita.rows("payments?participant=" + name, "Payments of " + name, 8));
        assertEquals(List.of("rita|Approve a withdrawal|Done"), rita.audited("called%20back"));
        assertEquals(List.of("rita|Decline a withdrawal|Done"), rita.audited("no%20answer"));
        assertEquals(422, rita.act("approve-withdrawal", Map.of("payment", Long.toString(second)), "after all",
            "pay " + name).statusCode());
        assertTrue(rita.get("/api/views/audit?text=Request%20withdrawal").body()
            .contains("amount=2000.0000, asset=USD, kind=WITHDRAWAL, status=AWAITING_APPROVAL, address=<b>, tag=7"));
        assertEquals(400, rita.post("/api/plans/approve-withdrawal", Map.of("arguments", Map.of("payment", "1")))
            .statusCode());
    }

    private static Withdrawal withdrawal(final String clientId, final TradedVenue.Trader trader)
    {
        return new Withdrawal(clientId, trader.accountId(), "USD", BigDecimal.valueOf(2000), "<b>", "7");
    }

    @Test
    void shouldShowTermsRebatesAndTiers()
    {
        done(olga.operator().ledger().setFeeTiers(
            new FeeTiers("USD", List.of(new FeeTier(BigDecimal.valueOf(5000), new FeeRates(-1, 0, 0, 150, 0, 25))))));

        assertEquals(List.of("USD|bank|10.0000|None|100.0000|open"),
            rita.rows("payments", "Funding terms", 0, 1, 2, 4, 5, 8));
        assertEquals(List.of("Everybody|10.00|0.00|20.00"), rita.rows("fees", "Rates", 0, 2, 3, 4));
        assertEquals(List.of("5,000.0000|0.00|0.25|1.50"), rita.rows("fees", "Tiers", 0, 2, 3, 4));

        final TradedVenue.Trader trader = rig.venue.trader();
        final String name = ConsoleVenue.name(trader);
        final String view = "fees?participant=" + name;
        done(olga.operator().ledger().setFees(new FeeRates(trader.participantId(), 0, 0, 700, 0)));
        assertEquals(List.of("0|7.00"), rita.rows(view, "What a trader pays", 1, 4));
        assertTrue(rita.get("/api/views/" + view).body().contains("USD traded in 30 days"));
        new Visitor(rig.console).logOn("olga")
            .carryOut("remove-fees", Map.of("participant", name, "class", "0"), "contract ended");
        assertEquals(List.of("0|20.00"), rita.rows(view, "What a trader pays", 1, 4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pay-debt", "write-off-debt"})
    void shouldShowADebtWithTheBalancesAndLetAnOperatorEndIt(final String action)
    {
        final TradedVenue.Trader trader = rig.venue.trader();
        final long id = trader.accountId();
        done(olga.funding().reportDeposit(action, id, "USD", BigDecimal.TEN, PaymentStatus.CREDITED));
        done(olga.operator().withdraw(id, "USD", BigDecimal.valueOf(1_000_003)));
        done(olga.funding().reportDeposit(action, id, "USD", BigDecimal.TEN, PaymentStatus.REVERSED));

        assertEquals("3.0000", json(rita.get("/api/views/participants?participant=" + ConsoleVenue.name(trader)))
            .at("/panels/1/facts/Debt in USD/0/text").asString());

        new Visitor(rig.console).logOn("olga").carryOut(action, Map.of("account", Long.toString(id), "asset", "USD",
            "payer", Long.toString(rig.venue.trader().accountId())), action);
        assertEquals(0, Call.await(olga.account(id)).balance("USD").debt().signum());
    }

    @Test
    void shouldLetAnOperatorEndStaffsPartAfterARestore() throws IOException
    {
        try (ConsoleVenue restored = ConsoleVenue.onANode())
        {
            OutsideSystems.addTo(restored.venue);
            final TestCluster cluster = restored.venue.cluster();
            cluster.stopAll();
            Restore.run(Files.move(cluster.dataDir(0), cluster.dir().resolve("old")), List.of(cluster.dataDir(0)),
                Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
            cluster.startAll();
            final Visitor operator = new Visitor(restored.console).logOn("olga");
            final String epoch = json(operator.get("/api/views/payments")).findValue("epoch").asString();

            operator.carryOut("end-staffs-wait", Map.of("asset", "USD", "epoch", epoch), "nothing by hand");

            assertEquals(List.of(
                "USD|wait after a restore for a custodian", "BTC|wait after a restore for a custodian and staff"),
                operator.rows("payments", "After the restore", 0, 1));
        }
    }

    @Test
    void shouldLetNoCustodianAndNoSignUpServiceLogOn()
    {
        for (final String name : List.of("bank", "signup"))
        {
            assertEquals(403, new Visitor(rig.console).tryLogOn(name, PASSWORD).statusCode());
        }
    }
}
