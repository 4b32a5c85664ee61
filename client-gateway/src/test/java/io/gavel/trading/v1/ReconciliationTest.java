package io.gavel.trading.v1;

import io.gavel.client.FundingTerms;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.schema.Role;
import io.gavel.trading.OutsideSystems;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A restore loses a withdrawal that the custodian has paid, and the custodian tells the venue of it by REST. */
@Tag("slow")
@Timeout(300)
class ReconciliationTest
{
    private static final String WITHDRAWAL =
        "POST /v1/withdrawals {`clientId`:`a`,`asset`:`USD`,`amount`:100,`address`:`token-1`}";

    @Test
    void shouldPayALostWithdrawalOnce() throws Exception
    {
        try (TradedVenue venue = new TradedVenue())
        {
            final Api bank = new Api(venue.url(), OutsideSystems.addTo(venue).custodian());
            final TradedVenue.Trader trader = venue.trader();
            final Api alice = new Api(venue.url(), venue.add(OutsideSystems.key(trader.participantId()).withdrawing()));
            alice.done("POST /v1/destinations {`asset`:`USD`,`address`:`token-1`}");
            final TestCluster cluster = venue.cluster();
            final Path backup = venue.directory().resolve("backup");
            cluster.stopAll();
            Restore.run(cluster.dataDir(0), List.of(backup), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
            cluster.startAll();

            awaitWithdrawals(alice, "OPEN");
            final String id = alice.done(WITHDRAWAL).text("paymentId");
            bank.done("POST /v1/custodian/withdrawals/" + id + "/take");
            cluster.stopAll();
            Files.move(cluster.dataDir(0), venue.directory().resolve("lost"));
            Files.move(backup, cluster.dataDir(0));
            cluster.startAll();

            awaitWithdrawals(alice, "RECONCILING");
            alice.refused(422, "NOT_RECONCILED", WITHDRAWAL);
            // The bank is replaced before it has reconciled.
            final int nextId = OutsideSystems.add(venue, "next-bank", Role.CUSTODIAN).key().participantId();
            TradedVenue.done(venue.funding().setTermsAlone(
                new FundingTerms("USD", nextId, BigDecimal.ONE, BigDecimal.ONE, null, null, Duration.ZERO, null)));
            assertEquals("USD", bank.done("GET /v1/custodian/assets").body().findValue("asset").asString());
            final int epoch = bank.done("GET /v1/custodian/assets").body().findValue("unreconciledEpoch").asInt();
            final String step = "POST /v1/custodian/withdrawals/" + id;
            final String restate = step + "/restate {`accountId`:" + trader.accountId() +
                ",`asset`:`USD`,`amount`:100,`fee`:1,`address`:`token-1`,`clientId`:`a`,`assetVersion`:1,";
            bank.done(restate + "`status`:`TAKEN`}");
            bank.refused(422, "NOT_RECONCILED", step + "/complete {`reference`:`out-1`,`assetVersion`:2}");
            bank.refused(400, "INVALID_PARAMETER", step + "/fail {`assetVersion`:1}");
            final Answer restated = bank.done(restate + "`status`:`COMPLETED`,`reference`:`out-1`}");
            bank.done("POST /v1/custodian/reconciliations {`asset`:`USD`,`epoch`:" + epoch + "}");
            TradedVenue.done(venue.funding().forCustodian(nextId).endReconciliation("USD", epoch));
            awaitWithdrawals(alice, "RECONCILING");
            TradedVenue.done(venue.funding().forStaff().endReconciliation("USD", epoch));
            // The bank has named a version that the venue lacks, so staff has to say that nothing is missing.
            alice.refused(422, "NOT_RECONCILED", WITHDRAWAL.replace("`a`", "`b`"));
            final int bankId = venue.funding().assets().join().get(0).unheardCustodianId();
            TradedVenue.done(venue.funding().forCustodian(bankId).endReconciliation("USD", epoch));

            awaitWithdrawals(alice, "OPEN");
            assertEquals(id + " COMPLETED", restated.text("paymentId") + " " + restated.text("status"));
            assertEquals(restated, alice.done(WITHDRAWAL));
            assertEquals("999899.0000", alice.done("GET /v1/accounts").body().findValue("balance").asString());
        }
    }

    private static void awaitWithdrawals(final Api trader, final String state)
    {
        await().atMost(Duration.ofSeconds(90))
            .until(() -> trader.send("GET /v1/funding").body().at("/assets/0/withdrawals").asString(), state::equals);
    }
}
