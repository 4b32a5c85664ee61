package io.gavel.reporter;

import io.gavel.client.PaymentArchive;
import io.gavel.engine.ReportedVenue;
import io.gavel.gateway.projection.PostgresDatabase;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.reporter.serve.LedgerPayments;
import io.gavel.schema.PaymentView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionException;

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
