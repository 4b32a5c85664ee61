package io.gavel.ops.funding;

import io.gavel.client.GavelClient;
import io.gavel.client.PaymentLists;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.ledger.ReportsPlace;
import io.gavel.reporter.Reports;
import io.gavel.reporter.serve.LedgerPayments;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Says where a command reads the payments that the venue has forgotten. */
final class LedgerOption
{
    @Option(names = "--reports", paramLabel = "DIR|JDBC-URL", converter = ReportsPlace.class,
        description = "The reporter's directory or database, for older payments (default: that in the venue's file).")
    private Reports reports;

    PaymentLists lists(final GavelClient client, final VenueOptions venue, final Output output)
        throws InterruptedException
    {
        try
        {
            final String place = venue.venue(output).reports();
            final Reports named = reports != null || place == null ? reports : Reports.at(place);
            return client.funding().lists(named == null ? null : new LedgerPayments(named));
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
