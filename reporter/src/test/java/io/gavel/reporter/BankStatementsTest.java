package io.gavel.reporter;

import io.gavel.engine.ReportedBank;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.schema.SettleDebtEncoder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.client.transport.Message.message;
import static io.gavel.engine.ReportedVenue.USD;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** 3,000 USD have come in, 110.70 have gone out, and a batch has paid 40 and 60. In a file, a bar ends a line. */
class BankStatementsTest extends FundedMarket
{
    private static final String ROWS = "|in,3000|out,-110.70|run,-100";

    private long withdrawalId;

    @Override
    protected int behaviour()
    {
        return 12;
    }

    @BeforeEach
    void pay()
    {
        venue.adjust(ALICE, USD, -10_000_000);
        venue.adjust(BOB, USD, -10_000_000);
        bank.deposit("in", ALICE, USD, 300_000, CREDITED);
        withdrawalId = bank.withdraw("out", ALICE, USD, 11_070);
        bank.withdraw("run", ALICE, USD, 4_000);
        bank.withdraw("run", ALICE, USD, 6_000);
    }

    /** The names of the differences. */
    private String compare(final String csv, final String... query) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("bank.csv"), csv.replace('|', '\n'));
        final StringWriter text = new StringWriter();
        ledger.reports().compare(new Custody(file), Query.of(query), heading -> Format.CSV.sheet(heading, text)).end();
        return text.toString().lines().skip(1).map(row -> row.split(",")[0]).collect(Collectors.joining(" "));
    }

    private void assertFinds(final String expected, final String... files)
    {
        assertAll(Stream.of(files).map(file -> () -> assertEquals(expected, compare(file, "asset", "USD"), file)));
    }

    private void assertRefuses(final String cause, final String file)
    {
        final String message = assertThrows(RuntimeException.class, () -> compare(file, "asset", "USD")).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void shouldReadEachWayToWriteAnAmount()
    {
        assertFinds("",
            "Reference,Amount|in,3000|out,-110.70|run,-40|run,-60",
            "Reference,Amount,Credit Debit Indicator|in,3000,CRDT|out,110.70,DBIT|run,40,DBIT|run,60,DBIT",
            "Reference,Debit,Credit|in,,3000|out,110.70,0.00|run,100,-",
            "Ref.,Money out ($),Money in ($)|in,,3000|out,-110.70,|run,-100,",
            "Reference,Amount|in,\"$3,000\"|out,-$110.70|run,($40.00)|run,US$ -60",
            "Reference;Amount|in;3.000 USD|out;110,70- USD|run;USD -100",
            "Reference,Amount USD|in,3000.00 CR|out,110.70DR|run,100 Dr",
            "Reference,Amount,Type,Status|in,3000,Incoming wire,BOOK|out,110.70,ACH_DEBIT,Posted|run,-100,Transfer",
            "Account,123|Currency,USD||Reference,Amount,Description,Unused" + ROWS);
    }

    @Test
    void shouldMatchOneLineWithAWholeBatch()
    {
        assertFinds("", "Reference,Amount" + ROWS);
        assertFinds("DOUBLED DOUBLED", "Reference,Amount" + ROWS + "|run,-100");
        assertFinds("DOUBLED", "Reference,Amount" + ROWS + "|run,-40");
        assertFinds("OTHER_AMOUNT MISSING_IN_FILE", "Reference,Amount|in,3000|out,-110.70|run,-101");
        bank.withdraw("run", ALICE, USD, 700);
        assertFinds("", "Reference,Amount" + ROWS + "|run,-7");
    }

    @Test
    void shouldKeepCurrenciesApart()
    {
        assertFinds("",
            "Reference,Amount,Currency|in,3000,USD|out,-110.70,USD|run,-40,USD|run,-60,USD",
            "Reference,Amount,Asset" + ROWS + "|rent,-5,GBP|,-1,GBP");
        assertFinds("MISSING_IN_FILE OTHER_ASSET",
            "Reference,Amount,Currency|in,3000,EUR|out,-110.70,USD|run,-40,USD|run,-60,USD",
            "Reference,Amount|in,€3000|out,-110.70|run,-100",
            "Reference,Amount|in,3000 CAD|out,-110.70|run,-100");
        assertFinds("OTHER_ASSET", "Reference,Amount,Ccy" + ROWS + "|out,-110.70,EUR");
        assertFinds(("MISSING_IN_FILE ".repeat(4) + "OTHER_ASSET ".repeat(3)).strip(),
            "Reference,Amount (EUR)" + ROWS, "Currency: EUR|Reference,Amount" + ROWS,
            "Statement in EUR|Reference,Amount" + ROWS);
        assertRefuses("both USD and €", "Reference,Amount,Currency|in,€3000,USD");
    }

    @Test
    void shouldFindAPaymentThatCameBack()
    {
        assertFinds("OTHER_STATUS",
            "Reference,Amount,Status|in,3000,|out,-110.70,completed|run,-40,|run,-60,|out,-110.70,failed",
            "Reference,Amount,Status|out,-110.70,failed" + ROWS,
            "Reference,Amount,State|in,3000|out,-110.70,Returned|run,-100",
            "Reference,Amount" + ROWS + "|out,110.70");
        assertFinds("UNCLEAR",
            "Reference,Amount,Description|in,3000|out,-110.70,RETURNED: account closed|run,-100",
            "Reference,Amount,Reversal indicator|in,3000,true|out,-110.70,false|run,-100");
        assertFinds("", "Reference,Amount" + ROWS + "|out,110.70|out,-110.70",
            "Reference,Amount,Status,Date|in,3000|out,-110.70,,2008-01-03|out,-110.70,failed,2008-01-02|run,-100");

        bank.report(bank.take(ALICE, USD, 500), FAILED, "back");
        assertFinds("", "Reference,Amount,Memo" + ROWS + "|back,-5|back,5,Return");
        assertFinds("OTHER_SUM", "Reference,Amount" + ROWS + "|back,5");
        assertFinds("OTHER_STATUS", "Reference,Amount,Status" + ROWS + "|back,-5|back,-5,failed");
    }

    @Test
    void shouldFindADebitWithoutItsCredit()
    {
        bank.deposit("wire", BOB, USD, 25_000, CREDITED);
        bank.deposit("wire", BOB, USD, 25_000, REVERSED);

        assertFinds("", "Reference,Amount,Type" + ROWS + "|wire,250|wire,-250,Reversal");
        assertFinds("OTHER_SUM",
            "Reference,Amount" + ROWS + "|wire,-250", "Reference,Amount,Status" + ROWS + "|wire,-250,reversed");
    }

    @Test
    void shouldFindAWithdrawalThatIsPaidOnTwoDays() throws IOException
    {
        on("2008-01-04");
        assertEquals("OTHER_DAY", compare("Reference,Amount|out,-110.70", "asset", "USD", "day", "today"));

        bank.withdraw("out", ALICE, USD, 11_070);
        final String file = "Reference,Amount,Asset,Date|out,-110.70,USD,";
        for (final String date : List.of("2008-01-04T10:00:00Z", "4.1.08", "01/04/2008", "Jan 4 2008", "20080104"))
        {
            assertEquals("", compare(file + date, "day", "today"), date);
        }
        assertEquals("OTHER_DAY", compare(file + "03-Jan-2008", "day", "today"));
    }

    @Test
    void shouldCheckTotalsAndBalances()
    {
        assertFinds("",
            "Reference,Amount" + ROWS + "|Total,2789.30|Total debits,210.70|Closing balance,2789.30",
            "Reference,Amount|in,3000|Subtotal,3000|out,-110.70|run,-100|Subtotal,-210.70",
            "Date,Reference,Debit,Credit|,in,,3000|,out,110.70|,run,100|Totals:,,210.70,3000",
            "Reference,Amount,Balance|Opening balance,,0|in,3000,3000|out,-110.70|run,-100,2789.30",
            "Reference,Amount,Balance|run,-100,2789.30|out,-110.70,2889.30|in,3000,3000");
        assertFinds("OTHER_BALANCE", "Reference,Amount,Balance" + ROWS + ",2000",
            "Reference,Amount|Opening balance,1" + ROWS);
        assertRefuses("line 5: the total", "Reference,Amount" + ROWS + "|Total,2700");
        assertRefuses("line 3: the balance", "Reference,Amount,Balance|in,3000,3000|out,-110.70,2800");
        assertRefuses("the balance", "Reference,Amount|Opening balance,5" + ROWS + "|Closing balance,2789.30");
    }

    @Test
    void shouldWantTheBanksChargesBooked()
    {
        final String[] files = {
            "Reference,Amount,Description" + ROWS + "|,-2.50,Monthly service charge|Total,2786.80",
            "Reference,Amount,Type" + ROWS + "|out,3,Wire fee|,0.50,Interest",
            "Reference,Amount,Description" + ROWS + ",fees|chg-7,-2.50,Bank charges",
            "Reference,Amount,Charges" + ROWS + ",2.50",
            "Reference,Gross,Fee,Net" + ROWS + ",-2.50,-102.50"};

        assertFinds("OTHER_CHARGES", files);
        venue.adjust(HOUSE, USD, -250);
        assertFinds("", files);
    }

    @Test
    void shouldRefuseWhatCouldMeanSomethingElse() throws IOException
    {
        final String file = "Reference,Amount,Return code" + ROWS + ",R01";
        assertRefuses("--ignore-columns", file);
        assertEquals("", compare(file, "asset", "USD", "ignoreColumns", "return code"));
        assertRefuses("both a debit and a credit", "Reference,Debit,Credit|in,5,3005");
        assertRefuses("both a debit and a credit", "Reference,Amount,Dr/Cr|out,-110.70,CR");
        assertRefuses("with and without a minus", "Reference,Debit,Credit|out,110.70|run,-100");
        assertRefuses("decimal mark", "Reference;Amount|in;3.000 USD");
        assertRefuses("asset is", "Reference,Amount,Currency" + ROWS + "|more,-5,US Dollar");
        assertRefuses("Net is", "Reference,Amount,Net|in,3000,2990");
        assertRefuses("Status is", "Reference,Amount,Status|in,3000,frozen");
        assertRefuses("a number", "Reference,Amount" + ROWS + "|more,5k");
    }

    @Test
    void shouldCompareAllOfTheListThatReconcilesARestore()
    {
        final String file = "reference,amount,status,account,trader,paymentId,fee,clientId,address|run,-100|" +
            "in,3000,CREDITED,1,alice|out,110.70,COMPLETED,1,alice," + withdrawalId + ",1.50,w1,home";

        assertFinds("", file);
        assertFinds("OTHER_INSTRUCTION",
            file.replace("home", "away"), file.replace("1.50", "2"), file.replace("w1", "w2"));
        assertFinds("OTHER_ACCOUNT", file.replaceFirst("alice", "bob"));
    }

    @Test
    void shouldCompareEachCustodianByItself() throws IOException
    {
        new ReportedBank(venue, "next").keep(USD, 0).deposit("in", BOB, USD, 500, CREDITED);
        final String ofNext = "Reference,Amount (USD)|in,5|Balance,5";

        assertEquals("", compare("Reference,Amount (USD)" + ROWS + "|Balance,2789.30", "custodian", "bank"));
        assertEquals("", compare(ofNext, "custodian", "next"));
        assertEquals("MISSING_AT_VENUE", compare(ofNext + "|out,-110.70", "custodian", "next"));
        assertEquals("", compare("Reference,Amount (USD)|in,5" + ROWS, "custodian", "bank,next"));
    }

    @Test
    void shouldWantTheMoneyOfADebtThatWasWrittenOff() throws IOException
    {
        venue.transfer(ALICE, ALICES_OTHER, USD, 100_000);
        bank.deposit("in", ALICE, USD, 300_000, REVERSED);
        final String file = "Reference,Amount,Kind|Opening balance,0" + ROWS + "|in,-3000";
        assertFinds("", file);

        venue.command(message(new SettleDebtEncoder()).accountId(ALICE).assetId(USD).writeOff((short)1).why("lost"));
        assertFinds("OTHER_BALANCE", file);
        assertFinds("", file + "|,215.20,manual");
        final String debts = ReportedLedger.lines(ledger.rows(Kind.STATEMENT, "account", "1"), "kind", "debt");
        assertTrue(debts.endsWith("TRANSFER 1215.20\nDEBT_PAID 215.20\nDEPOSIT 215.20\nDEBT_PAID\nCLOSING\n"), debts);
    }

    @Test
    void shouldFollowASymbolThatWasRenamedAndReused() throws IOException
    {
        bank.deposit("old", BOB, ACME, 100, CREDITED);
        venue.rename(ACME, "APEX");
        final int newId = venue.addAsset("ACME", 0);
        bank.keep(newId, 0).deposit("new", BOB, newId, 7, CREDITED);
        final String file = "Reference,Amount,Asset|old,100,ACME|new,7,ACME";

        assertEquals("", compare(file));
        assertEquals("", compare(file, "asset", "APEX"));
        assertEquals("", compare(file, "asset", "ACME"));
        assertEquals("MISSING_AT_VENUE", compare(file + "|lost,1,ACME", "asset", "APEX"));
        bank.deposit("late", BOB, ACME, 5, CREDITED);
        assertEquals("MISSING_IN_FILE MISSING_AT_VENUE", compare(file + "|late,5,ACME"));
    }
}
