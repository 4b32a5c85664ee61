package io.gavel.ops.funding;

import io.gavel.client.GavelClient;
import io.gavel.client.PaymentLists;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.ledger.LedgerAccess;
import io.gavel.ops.ledger.ReporterPlugin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Says where a command reads the payments that the venue has forgotten. */
final class LedgerOption
{
    @Option(names = "--reports", paramLabel = "DIR|JDBC-URL", converter = LedgerAccess.Converter.class,
        description = "The reporter's directory or database, for older payments (default: that in the venue's file).")
    private LedgerAccess reports;

    PaymentLists lists(final GavelClient client, final VenueOptions venue, final Output output)
        throws InterruptedException
    {
        try
        {
            final String place = venue.venue(output).reports();
            final LedgerAccess named =
                reports != null || place == null ? reports : ReporterPlugin.load().ledgerAt(place);
            return client.funding().lists(named == null ? null : named.payments());
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }
}
