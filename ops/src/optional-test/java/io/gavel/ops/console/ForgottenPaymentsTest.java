package io.gavel.ops.console;

import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Withdrawal;
import io.gavel.engine.funding.Forgetting;
import io.gavel.ops.Run;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.Reports;
import io.gavel.reporter.serve.LedgerPayments;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every list has the payments that the venue has forgotten, or says that it lacks them. */
@Tag("slow")
@Timeout(180)
class ForgottenPaymentsTest
{
    private static final String BINANCE = "/sapi/v1/capital/deposit/hisrec";
    private static final int BATCH = 128;

    // Newest first.
    private final List<String> ids = new ArrayList<>();
    private ConsoleVenue rig;
    private TradedVenue.Trader trader;
    private TradedVenue.Trader bank;
    private long withdrawalId;

    @TempDir
    private Path folder;

    @Test
    void shouldListThemFromTheLedgerOrSayThatTheyAreMissing() throws IOException
    {
        final AtomicReference<LedgerPayments> ledger =
            new AtomicReference<>(new LedgerPayments(Reports.at(folder.toString())));
        // A sandbox keeps few events, so its readers start first.
        try (ConsoleVenue opened = ConsoleVenue.onASandbox();
            Reporter reporter = opened.reporter();
            ClientGateway gateway = opened.venue.launch(settings -> settings.payments = it -> ledger.get().find(it)))
        {
            rig = opened;
            pay();
            assertWithoutLedger();
            assertEquals(503, new DialectClient(gateway.url(), trader).v1("GET", "/v1/deposits", "").status());
            ledger.set(new LedgerPayments(reporter.reports()));
            final long eventSeq = trader.sdk().shard(0).self().join().eventSeq();
            await().atMost(Duration.ofMinutes(2)).until(() -> reporter.eventSeq() >= eventSeq);
            assertWithLedger(gateway.url());
        }
    }

    private void pay()
    {
        final FundingDesk staff = rig.venue.funding();
        final int bankId = (int)done(rig.venue.operator().addParticipant("b", "secret".toCharArray(), Role.CUSTODIAN));
        final NewKey banks = key(bankId);
        done(rig.venue.operatorClient().addApiKey(banks.key()));
        bank = new TradedVenue.Trader(bankId, 0, banks.key().keyId(), banks.secret(), null);
        trader = rig.venue.trader();
        Map.of("USD", bankId, "BTC", GavelOperator.NO_PARTICIPANT).forEach((asset, id) -> done(staff.setTermsAlone(
            new FundingTerms(asset, id, BigDecimal.ONE, BigDecimal.ZERO, null, null, Duration.ZERO, null))));
        final String keyId = rig.venue.add(key(trader.participantId()).withdrawing()).key().keyId();
        done(trader.sdk().funding().addDestination("USD", "home", "", keyId));
        withdrawalId = done(trader.sdk().funding()
            .withdraw(new Withdrawal("w", trader.accountId(), "USD", BigDecimal.TEN, "home", ""), keyId));
        done(staff.complete(done(staff.take(withdrawalId)), "paid"));
        IntStream.range(0, 250).forEach(this::deposit);
        final long otherId = rig.venue.trader().accountId();
        for (int i = 0; i < Forgetting.KEPT_MAX; i += BATCH)
        {
            IntStream.range(i, i + BATCH)
                .mapToObj(n -> staff.reportDeposit("o" + n, otherId, "BTC", BigDecimal.ONE, PaymentStatus.REVERSED))
                .toList().forEach(TradedVenue::done);
        }
        IntStream.range(250, 290).forEach(this::deposit);
        done(staff.reportDeposit("d2", trader.accountId(), "USD", BigDecimal.TEN, PaymentStatus.REVERSED));
    }

    private static NewKey key(final int ownerId)
    {
        return NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), ownerId, KeyRights.TRADE, null, List.of());
    }

    private void deposit(final int number)
    {
        ids.add(0, "" + done(rig.venue.funding().reportDeposit("d" + number, trader.accountId(), "USD", BigDecimal.TEN,
            0 == number % 7 ? PaymentStatus.PENDING : PaymentStatus.CREDITED)));
    }

    private void assertWithoutLedger() throws IOException
    {
        final DialectClient own = new DialectClient(rig.venue.url(), trader);
        final DialectClient banks = new DialectClient(rig.venue.url(), bank);
        assertTrue(ok(own.v1("GET", "/v1/deposits", "")).has("incomplete"));
        assertTrue(ok(banks.v1("GET", "/v1/custodian/payments", "")).has("incomplete"));
        assertEquals("-1127", own.binance("GET", BINANCE, "").text("code"));
        assertTrue(list("").has("incomplete"));
        assertFalse(
            ok(new DialectClient(rig.venue.url(), rig.venue.trader()).v1("GET", "/v1/deposits", "")).has("incomplete"));

        final JsonNode repeat = ok(banks.v1("POST", "/v1/custodian/deposits",
            "{'reference':'d1','asset':'USD','amount':'10','status':'CREDITED','accountId':" +
            trader.accountId() + "}"));
        assertEquals(ids.get(ids.size() - 2), repeat.get("paymentId").asString());
        assertEquals("10.0000", repeat.get("amount").asString());
        assertEquals("COMPLETED", banks.v1(
            "POST", "/v1/custodian/withdrawals/" + withdrawalId + "/complete", "{'reference':'paid'}").text("status"));
    }

    private void assertWithLedger(final String url) throws IOException
    {
        final DialectClient own = new DialectClient(url, trader);
        final String one = "/v1/withdrawals/" + withdrawalId;
        assertEquals(ids, allPages(own, "/v1/deposits?asset=USD"));
        assertEquals(ids, ok(own.binance("GET", BINANCE, "")).findValuesAsString("id"));
        assertEquals("home", own.v1("GET", one, "").text("address"));
        assertEquals(404, new DialectClient(url, rig.venue.trader()).v1("GET", one, "").status());
        final List<String> changed = allPages(new DialectClient(url, bank), "/v1/custodian/payments?kind=DEPOSIT");
        assertEquals(ids.stream().sorted().toList(), changed.stream().sorted().toList());

        final String name = ConsoleVenue.name(trader);
        assertEquals(ids.subList(0, 100), new Visitor(rig.console).logOn("rita")
            .rows("payments?participant=" + name, "Payments of " + name, 0).subList(0, 100));
        ids.add("" + withdrawalId);
        assertEquals(ids,
            list(" --reports " + rig.venue.directory().resolve("reporter")).findValuesAsString("paymentId"));
    }

    private JsonNode list(final String options) throws IOException
    {
        return Run.connected(asked -> GavelClient.connect(rig.venue.context("operator").connectionId(5)),
            Run.words("funding list --json --participant operator --members " + rig.settings(0).venue.members() +
            " --password-file " + Files.writeString(folder.resolve("password"), ConsoleVenue.PASSWORD) +
            " --of " + trader.participantId() + options)).json();
    }

    private static List<String> allPages(final DialectClient client, final String path)
    {
        final List<String> found = new ArrayList<>();
        JsonNode page = null;
        while (null == page || page.path("more").asBoolean(page.has("next")))
        {
            page = ok(client.v1("GET", path + (null == page ? "" : "&cursor=" + page.get("next").asString()), ""));
            assertFalse(page.has("incomplete"));
            found.addAll(page.findValuesAsString("paymentId"));
        }
        return found;
    }
}
