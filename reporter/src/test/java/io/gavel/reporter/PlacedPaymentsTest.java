package io.gavel.reporter;

import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.venue.Feature;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;

import static io.gavel.reporter.ReportedLedger.lines;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Payments that staff has moved across corporate actions, in the ledger's reports. */
class PlacedPaymentsTest extends FundedMarket
{
    @Override
    protected int behaviour()
    {
        return Feature.PLACED_PAYMENTS.behaviour();
    }

    @Test
    void shouldShowTheSharesAndTheDividendThatAPaymentGetsOrLoses() throws IOException
    {
        final long early = bank.deposit("in-1", ALICES_OTHER, ACME, 10, CREDITED);
        venue.split(ACME, 2, 1, "0", BOB);
        venue.dividend(ACME, "1", BOB);
        bank.place(early, ACME, 0);
        bank.place(bank.deposit("in-2", ALICES_OTHER, ACME, 3, CREDITED), ACME, 1);
        bank.deposit("in-1", ALICES_OTHER, ACME, 10, REVERSED);

        assertEquals("DIVIDEND 20.00\nDIVIDEND -20.00\nDIVIDEND 6.00\nCLOSING\n",
            lines(ledger.rows(Kind.STATEMENT, "account", "4", "asset", "USD"), "kind", "amount"));
        assertEquals(6, venue.balance(ALICES_OTHER, ACME));
        assertEquals("", lines(ledger.rows(Kind.TAX, "participant", "alice"), "gain"));
        assertAgreesWith("in-1,ACME,10\nin-1,ACME,-10\nin-2,ACME,3\n");
    }

    @Test
    void shouldFollowPaymentsToAnotherAsset() throws IOException
    {
        bank.keep(ACME, 1);
        final long deposit = bank.deposit("in-1", ALICES_OTHER, ACME, 10, CREDITED);
        final long withdrawal = bank.withdraw("out-1", ALICES_OTHER, ACME, 4);
        venue.rename(ACME, "APEX");
        final int heir = venue.addAsset("ACME", 2);
        bank.keep(heir, 0);
        bank.place(deposit, heir, 0);
        bank.place(withdrawal, heir, 0);

        assertEquals(List.of(0L, 500L), List.of(venue.balance(ALICES_OTHER, ACME), venue.balance(ALICES_OTHER, heir)));
        assertAgreesWith("in-1,ACME,10\nout-1,ACME,-4\n");
    }

    @Test
    void shouldTakeWhatADepositLosesFromItsOwnLot() throws IOException
    {
        aliceBuys(100, 1_000);
        venue.split(ACME, 1, 10, "0", BOB);
        bank.depositLate("in-1", ALICE, ACME, 100, 1);
        final long misplaced = bank.deposit("in-2", ALICE, ACME, 7, CREDITED);
        bank.place(misplaced, reuseTheSymbol(), 0);
        aliceSells(12, 10_000);

        assertEquals("10 APEX 2008-01-03\n2 APEX unknown\n",
            lines(ledger.rows(Kind.TAX, "participant", "alice"), "description", "date_acquired"));
    }

    @Test
    void shouldSellTheFractionOfALateDepositAndTakeThatBack() throws IOException
    {
        venue.split(ACME, 1, 10, "100", BOB);
        final long deposit = bank.deposit("in-1", ALICES_OTHER, ACME, 25, CREDITED);
        bank.place(deposit, ACME, 1);
        bank.place(deposit, ACME, 0);

        assertEquals("CASH_IN_LIEU 50.00\nCASH_IN_LIEU -50.00\nCLOSING\n",
            lines(ledger.rows(Kind.STATEMENT, "account", "4", "asset", "USD"), "kind", "amount"));
        assertEquals("0.5 ACME 50.00 fraction of a split\n-0.5 ACME -50.00 fraction of a split\n",
            lines(ledger.rows(Kind.TAX, "participant", "alice"), "description", "proceeds", "note"));
        assertReconciled();
    }

    @Test
    void shouldKnowOnlyAnOlderDepositByAReusedSymbol() throws IOException
    {
        final int heir = reuseTheSymbol();
        bank.depositLate("in-1", ALICE, heir, 10, 1);
        bank.place(bank.deposit("in-2", ALICE, heir, 20, CREDITED), ACME, 0);
        bank.deposit("in-3", ALICE, ACME, 30, CREDITED);

        assertEquals(60, venue.balance(ALICE, ACME));
        assertAgreesWith("in-1,ACME,10\nin-2,ACME,20\nin-3,APEX,30\n");
        final Custody wrong = custody("in-1,ACME,10\nin-2,ACME,20\nin-3,ACME,30\n");
        ledger.reports().compare(wrong, Query.of(), heading -> Format.CSV.sheet(heading, new StringWriter())).end();
        assertEquals(2, wrong.differences());
    }

    private int reuseTheSymbol()
    {
        venue.rename(ACME, "APEX");
        final int heir = venue.addAsset("ACME", 0);
        bank.keep(heir, 0);
        return heir;
    }

    private Custody custody(final String rows) throws IOException
    {
        return new Custody(Files.writeString(directory.resolve("bank.csv"), "reference,asset,amount\n" + rows));
    }

    private void assertAgreesWith(final String rows) throws IOException
    {
        final Custody custody = custody(rows);
        final StringWriter text = new StringWriter();
        final List<String> notes =
            ledger.reports().compare(custody, Query.of(), heading -> Format.CSV.sheet(heading, text)).end();

        assertEquals(0, custody.differences(), text::toString);
        assertTrue(notes.toString().contains("Booked by hand so far: 1000."), notes::toString);
        assertReconciled();
    }
}
