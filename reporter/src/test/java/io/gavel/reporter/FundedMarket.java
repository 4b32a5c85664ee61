package io.gavel.reporter;

import io.gavel.engine.ReportedBank;
import io.gavel.engine.ReportedVenue;
import io.gavel.engine.rule.Behaviour;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import org.junit.jupiter.api.BeforeEach;

import java.io.IOException;
import java.io.StringWriter;

import static io.gavel.reporter.ReportedLedger.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A bank keeps both assets, and a withdrawal of USD costs 1.50. Makers earn 0.1 %, and takers pay 0.3 %. */
abstract class FundedMarket extends SmallMarket
{
    protected ReportedBank bank;

    @Override
    protected int behaviour()
    {
        return Behaviour.TENTH;
    }

    protected String statement(final int accountId, final String asset) throws IOException
    {
        return lines(ledger.rows(Kind.STATEMENT, "account", "" + accountId, "asset", asset),
            "kind", "amount", "balance", "detail", "reference");
    }

    protected void assertReconciled() throws IOException
    {
        final Reconciliation reconciliation = Reconciliation.withEngine(venue.snapshot());
        final StringWriter text = new StringWriter();
        ledger.reports().reconcile(reconciliation, Query.of(), heading -> Format.TABLE.sheet(heading, text)).end();
        assertEquals(0, reconciliation.breaks(), text::toString);
    }

    @BeforeEach
    void addBank()
    {
        venue.setFees(HOUSE, 0, 0);
        bank = new ReportedBank(venue).keep(ReportedVenue.USD, 150).keep(ACME, 0);
        bank.setRebate(1_000, 3_000);
        on("2008-01-03");
    }
}
