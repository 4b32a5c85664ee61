package io.gavel.reporter;

import io.gavel.client.PaymentArchive;
import io.gavel.database.PostgresDatabase;
import io.gavel.engine.ReportedBank;
import io.gavel.engine.ReportedVenue;
import io.gavel.engine.funding.Forgetting;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.serve.LedgerPayments;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.PaymentView;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RestateWithdrawalEncoder;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

import static io.gavel.client.transport.Message.message;
import static io.gavel.engine.ReportedVenue.USD;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class LedgerPaymentsTest extends FundedMarket
{
    @Test
    void shouldLeaveOutWhatARestoreHasLost()
    {
        final long firstId = bank.deposit("a", ALICE, USD, 1, CREDITED);
        bank.deposit("b", BOB, USD, 1, CREDITED);
        final ReportedVenue.Backup backup = venue.backUp();
        bank.deposit("a", ALICE, USD, 1, REVERSED);
        final long lostId = bank.deposit("lost", ALICE, USD, 1, CREDITED);
        assertEquals(List.of("a REVERSED"), find(PaymentView.BY_ID, firstId, 0));
        venue.restore(backup);
        venue.connect(venue.venue().custody().custodianOf(USD));
        final long lastId = bank.deposit("c", ALICE, USD, 1, CREDITED);

        assertEquals(List.of("c CREDITED", "a CREDITED"), find(PaymentView.OF_TRADER, 0, lastId));
        assertEquals(List.of("b CREDITED", "c CREDITED"), find(PaymentView.CHANGED, firstId, lastId));
        assertEquals(List.of("c CREDITED"), find(PaymentView.CHANGED, lostId, lastId));
        assertThrows(CompletionException.class, () -> find(PaymentView.OF_TRADER, 0, lastId + 100), "it is behind");
    }

    @Test
    void shouldKeepTheTagThatTheLateChangeOfAForgottenWithdrawalLacks() throws IOException
    {
        final ReportedVenue newer = new ReportedVenue("2026-03-02T09:00:00Z", Feature.FORGOTTEN_PAYMENTS.behaviour());
        final ReportedBank payer = new ReportedBank(newer).keep(USD, 0);
        final int account = newer.addAccount(newer.addTrader("carol"));
        newer.adjust(account, USD, 100);
        final long id = payer.take(account, USD, 100, "memo");
        payer.report(id, PaymentStatus.FAILED, "");
        new Forgetting(newer.venue()).forgetBeyond(0);
        assertEquals(RejectReason.NONE, newer.command(newer.venue().custody().custodianOf(USD),
            message(new RestateWithdrawalEncoder()).paymentId(id).accountId(account).assetId(USD).amountMinor(100)
            .clientId("w1").address("home").status(PaymentStatus.COMPLETED).reference("late").why("a test")));

        try (ReportedLedger books = new ReportedLedger(newer, directory.resolve("newer"));
            LedgerReader reader = books.reports().open())
        {
            final List<String> found = new ArrayList<>();
            reader.payments(new LedgerReader.Range(1, 2),
                each -> found.add(each.state().status() + " " + each.instruction().tag()));
            assertEquals(List.of("COMPLETED memo"), found);
        }
    }

    @Test
    @Tag("slow")
    void shouldDoTheSameInPostgreSql() throws IOException, SQLException
    {
        try (PostgresServer server = new PostgresServer())
        {
            ledger.close();
            ledger = new ReportedLedger(venue, new Reporter.Context().source(venue)
                .directory(directory.resolve("shared")).database(new PostgresDatabase(server.newSchema())));
            shouldLeaveOutWhatARestoreHasLost();
            ledger.close();
        }
    }

    private List<String> find(final PaymentView view, final long cursor, final long changeId)
    {
        final PaymentArchive.Search search = new PaymentArchive.Search(
            view, venue.venue().accounts().participantId(ALICE), cursor, venue.venue().lineage().events(), changeId);

        return new LedgerPayments(ledger.reports()).find(search).join().page().payments().stream()
            .map(each -> each.reference() + " " + each.status()).toList();
    }
}
