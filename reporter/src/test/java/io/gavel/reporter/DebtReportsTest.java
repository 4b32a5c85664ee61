package io.gavel.reporter;

import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.schema.SettleDebtEncoder;
import io.gavel.venue.SchemaVersion;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.StringWriter;

import static io.gavel.client.transport.Message.message;
import static io.gavel.reporter.ReportedLedger.lines;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Reversals and debts of shares across corporate actions, and the ways in which a debt ends. */
class DebtReportsTest extends FundedMarket
{
    @Override
    protected int behaviour()
    {
        return SchemaVersion.behaviourOf(SchemaVersion.OWNED_PAYMENTS);
    }

    private String linesOf(final int accountId, final String asset) throws IOException
    {
        final Reconciliation reconciliation = Reconciliation.withEngine(venue.snapshot());
        final StringWriter text = new StringWriter();
        ledger.reports().reconcile(reconciliation, Query.of(), heading -> Format.TABLE.sheet(heading, text)).end();
        assertEquals(0, reconciliation.breaks(), text::toString);
        return lines(ledger.rows(Kind.STATEMENT, "account", "" + accountId, "asset", asset), "kind", "amount").strip()
            .replace("\n", ", ");
    }

    private void split(final int newShares, final int oldShares)
    {
        assertEquals(RejectReason.NONE, venue.split(ACME, newShares, oldShares, "1", BOB));
    }

    private void owe(final int assetId, final long minor)
    {
        bank.deposit("in-1", ALICES_OTHER, assetId, minor, CREDITED);
        venue.transfer(ALICES_OTHER, BOB, assetId, minor);
        bank.deposit("in-1", ALICES_OTHER, assetId, minor, REVERSED);
    }

    @Test
    void shouldTakeBackWhatADepositHasBecomeAndKeepTheBoughtLots() throws IOException
    {
        aliceBuys(10, 10_000);
        bank.deposit("in-1", ALICE, ACME, 10, CREDITED);
        split(2, 1);
        bank.deposit("in-1", ALICE, ACME, 10, REVERSED);
        aliceSells(20, 6_000);

        assertEquals("BUY 10, DEPOSIT 10, SPLIT 20, DEPOSIT_REVERSED -20, SELL -20, CLOSING", linesOf(ALICE, "ACME"));
        assertEquals("1201.20 1003.00\n", lines(ledger.rows(Kind.TAX, "participant", "alice"), "proceeds", "basis"));
    }

    @Test
    void shouldGoOnAfterTheReversalOfADepositOfWhichNothingIsLeft() throws IOException
    {
        bank.deposit("in-1", ALICE, ACME, 3, CREDITED);
        split(1, 10);
        bank.deposit("in-1", ALICE, ACME, 3, REVERSED);
        venue.adjust(ALICE, ACME, 7);

        assertEquals("DEPOSIT 3, SPLIT -3, DEPOSIT 7, CLOSING", linesOf(ALICE, "ACME"));
    }

    @Test
    void shouldNotTakeTheSplitOfADebtForABookingByHand() throws IOException
    {
        owe(ACME, 10);
        split(3, 1);
        split(1, 2);
        assertEquals(RejectReason.NONE, venue.command(
            message(new SettleDebtEncoder()).accountId(ALICES_OTHER).assetId(ACME).writeOff((short)1).why("a test")));

        assertEquals("DEPOSIT 10, TRANSFER -10, DEBT 10, DEPOSIT_REVERSED -10, DEBT 20, DEBT_SPLIT -20, " +
            "DEBT_SPLIT 15, DEBT_PAID -15, DEPOSIT 15, DEBT_PAID -15, CLOSING", linesOf(ALICES_OTHER, "ACME"));
    }

    @Test
    void shouldShowTheDividendOnOwedSharesThatAnotherAccountPays() throws IOException
    {
        owe(ACME, 10);
        assertEquals(RejectReason.NONE, venue.dividend(ACME, "2", BOB));

        assertEquals("DEBT 20.00, TRANSFER -20.00, TRANSFER 20.00, DEBT_PAID -20.00, CLOSING",
            linesOf(ALICES_OTHER, "USD"));
    }

    @Test
    void shouldKeepTheBasisOfSharesThatAreBoughtAfterADebtWasPaid() throws IOException
    {
        bank.deposit("in-1", ALICE, ACME, 10, CREDITED);
        venue.transfer(ALICE, BOB, ACME, 10);
        bank.deposit("in-1", ALICE, ACME, 10, REVERSED);
        venue.adjust(ALICE, ACME, 10);
        venue.command(
            message(new SetAccountStatusEncoder()).accountId(ALICE).status(AccountStatus.VERIFIED).why("a test"));
        aliceBuys(10, 10_000);
        aliceSells(10, 12_000);

        assertEquals("1201.20 1003.00\n", lines(ledger.rows(Kind.TAX, "participant", "alice"), "proceeds", "basis"));
    }
}
