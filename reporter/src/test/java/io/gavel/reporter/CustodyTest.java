package io.gavel.reporter;

import io.gavel.database.PostgresDatabase;
import io.gavel.engine.ReportedVenue;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import static io.gavel.engine.ReportedVenue.USD;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** On the day before, an operator has booked 200,000 USD by hand. Today 1,500.25 have come, and 100 have gone. */
class CustodyTest extends FundedMarket
{
    private static final String SAME = "reference,asset,amount\nwire-1,USD,1500.25\nout-1,USD,-100\n";

    private long depositId;
    private long withdrawalId;
    private List<String> notes;

    @BeforeEach
    void pay()
    {
        depositId = bank.deposit("wire-1", ALICES_OTHER, USD, 150_025, CREDITED);
        withdrawalId = bank.withdraw("out-1", ALICES_OTHER, USD, 10_000);
    }

    /** The rows, without their empty cells and the payments' ids. */
    private String compare(final String csv, final String... query) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("bank.csv"), csv);
        final Custody custody = new Custody(file);
        final StringWriter text = new StringWriter();
        notes = ledger.reports().compare(custody, Query.of(query), heading -> Format.CSV.sheet(heading, text)).end();
        final List<String> rows = text.toString().lines().skip(1)
            .map(row -> row.replaceFirst("^((?:[^,]*,){4})\\d*", "$1").replaceAll(",+", " ").strip() + "\n").toList();
        assertEquals(rows.size(), custody.differences());
        return String.join("", rows);
    }

    @Test
    void shouldAgreeWithAFileAsASpreadsheetSavesIt() throws IOException
    {
        assertEquals("", compare(SAME));
        assertEquals("", compare("\uFEFFStatement 17\r\n\r\nDate;Amount;Reference\r\n03.01.2008;1.500,25;wire-1\r\n" +
            "03.01.2008;-100,00; out-1\r\n;;\r\n", "asset", "USD"));
        assertEquals(List.of("Columns not compared: Date.", "compared: 2 payments, 0 differences"),
            notes.subList(notes.size() - 2, notes.size()));
    }

    @Test
    void shouldNameEachDifference() throws IOException
    {
        bank.deposit("wire-2", BOB, USD, 2_000, PENDING);
        bank.deposit("wire-3", BOB, USD, 3_000, CREDITED);
        bank.deposit("wire-4", BOB, USD, 4_000, CREDITED);
        bank.deposit("wire-5", BOB, USD, 5_000, PENDING);

        assertEquals("""
            OTHER_AMOUNT USD DEPOSIT wire-1 4 1500.25 1500.255 CREDITED CREDITED 2
            DOUBLED USD WITHDRAWAL out-1 4 100.00 100.00 COMPLETED COMPLETED 4 also in line 3
            OTHER_REFERENCE USD WITHDRAWAL out-1 4 100.00 100.00 COMPLETED COMPLETED 4 the file has out-2
            OTHER_STATUS USD DEPOSIT wire-2 2 20.00 20.00 PENDING CREDITED 5
            MISSING_IN_FILE USD DEPOSIT wire-3 2 30.00 CREDITED
            OTHER_ACCOUNT USD DEPOSIT wire-4 2 40.00 40.00 CREDITED CREDITED 6 the file has account 1
            MISSING_AT_VENUE USD DEPOSIT wire-9 9.00 CREDITED 7
            """, compare("""
            Kind,Reference,Asset,Amount,Status,Payment ID,Account
            deposit,wire-1,usd,1500.255,,,
            withdrawal,out-1,USD,100,completed,%1$d,4
            withdrawal,out-2,USD,100,completed,%1$d,4
            deposit,wire-2,USD,20,credited,,
            deposit,wire-4,USD,40,,,1
            deposit,wire-9,USD,9,,,
            """.formatted(withdrawalId)));
        assertTrue(notes.contains("USD: deposits less withdrawals are 1470.25 here, and 1369.255 in the file. " +
            "Booked by hand in these days: 200000.00."), notes::toString);
    }

    @Test
    void shouldNotTakeAnIdForAPaymentOfAnotherKind() throws IOException
    {
        assertEquals("MISSING_AT_VENUE USD WITHDRAWAL 1500.25 COMPLETED 4\n",
            compare(SAME.replace("amount", "amount,payment_id") + ",USD,-1500.25," + depositId + "\n"));
    }

    @Test
    void shouldTellWithdrawalsApartThatWerePaidTogether() throws IOException
    {
        bank.withdraw("out-1", BOB, USD, 10_000);
        bank.withdraw("out-1", BOB, USD, 700);

        assertEquals("", compare(SAME + "out-1,USD,-7\nout-1,USD,-100\n"));
        assertEquals("MISSING_IN_FILE USD WITHDRAWAL out-1 2 100.00 COMPLETED\n", compare(SAME + "out-1,USD,-7\n"));
    }

    @Test
    void shouldCompareEachDayAsItEnded() throws IOException
    {
        on("2008-01-04");
        bank.deposit("wire-1", ALICES_OTHER, USD, 150_025, REVERSED);

        assertEquals("", compare(SAME, "day", "yesterday"));
        assertEquals("", compare("reference,asset,amount\nwire-1,USD,-1500.25\n", "day", "today"));
        assertEquals("""
            OTHER_DAY USD WITHDRAWAL out-1 4 100.00 100.00 COMPLETED COMPLETED 3 the venue booked it before these days
            OTHER_DAY USD DEPOSIT wire-1 4 1500.25 1500.25 REVERSED CREDITED 2 the venue booked it before these days
            """, compare(SAME + "wire-1,USD,-1500.25\n", "day", "today"));
        assertEquals("", compare(SAME + "wire-1,USD,-1500.25\n"));
        assertEquals("OTHER_STATUS USD DEPOSIT wire-1 4 1500.25 1500.25 REVERSED CREDITED 2\n", compare(SAME));
        assertEquals("MISSING_IN_FILE USD DEPOSIT wire-1 4 1500.25 REVERSED\n",
            compare("reference,amount\n", "day", "today", "asset", "USD"));
    }

    @Test
    void shouldCountDebtsAndBookingsByHandInTheTotals() throws IOException
    {
        bank.deposit("wire-1", ALICES_OTHER, USD, 150_025, REVERSED);
        venue.adjust(BOB, USD, -5_000);
        bank.deposit("shares-1", BOB, ACME, 5, CREDITED);
        final String file = """
            reference,asset,amount,status,kind
            wire-1,USD,1500.25,reversed
            out-1,USD,-100
            ,USD,-50,,manual
            ,USD,199850,,balance
            """;

        assertEquals("", compare(file, "day", "today"));
        assertTrue(notes.containsAll(List.of("USD: the custodian should hold 199850.00, balances of 199951.50 less " +
            "debts of 101.50. Booked by hand so far: 199950.00.",
            "Assets with payments that were not compared: ACME.")), notes::toString);
        assertEquals("""
            OTHER_MANUAL_SUM USD -50.00 -40.00 the file has 10.00 more
            OTHER_BALANCE USD 199850.00 199849.00 the file has 1.00 less
            """, compare(file.replace("-50", "-40").replace("199850", "199849"), "day", "today"));
    }

    @Test
    void shouldMissWhatARestoreHasLost() throws IOException
    {
        final ReportedVenue.Backup backup = venue.backUp();
        bank.deposit("wire-2", BOB, USD, 2_000, CREDITED);
        bank.deposit("wire-1", ALICES_OTHER, USD, 150_025, REVERSED);
        ledger.reports();
        venue.restore(backup);

        assertEquals("MISSING_AT_VENUE USD DEPOSIT wire-2 20.00 CREDITED 4\n", compare(SAME + "wire-2,USD,20\n"));
        assertTrue(notes.toString().contains("less debts of 0.00."), notes::toString);
    }

    @Test
    void shouldKnowTheDebtsOfTheSnapshotThatALedgerBeganWith() throws IOException
    {
        bank.deposit("wire-1", ALICES_OTHER, USD, 150_025, REVERSED);
        final VenueSnapshot snapshot = venue.snapshot();
        bank.deposit("wire-2", ALICES_OTHER, USD, 100, CREDITED);
        ledger.close();
        ledger = new ReportedLedger(venue, new Reporter.Context().directory(directory.resolve("late"))
            .source((from, listener) ->
            {
                listener.onSnapshot(snapshot);
                return venue.apply(snapshot.place(), listener);
            }));

        assertEquals("", compare("reference,asset,amount,kind\nwire-2,USD,1\n,USD,199901,balance\n"));
        assertTrue(notes.toString().contains("less debts of 100.50."), notes::toString);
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
            shouldMissWhatARestoreHasLost();
            ledger.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        x,EUR,1                | asset is "EUR"
        x,USD,                 | amount is "", expected a number
        x,USD,0                | one that is not 0
        ,USD,1400.25           | needs its reference or its payment_id
        1.2E+17,USD,1          | a spreadsheet may have rounded it
        x,USD,1,lottery        | expected deposit, withdrawal, manual or balance
        x,USD,1,deposit,failed | pending, credited or reversed for a deposit
        x,USD,-1,deposit,credited | one above 0
        """)
    void shouldRefuseARowThatItCannotRead(final String row, final String cause)
    {
        final String message = assertThrows(RuntimeException.class,
            () -> compare("reference,asset,amount,kind,status\n" + row + "\n")).getMessage();

        assertTrue(message.contains(cause) && message.contains("2"), message);
    }
}
