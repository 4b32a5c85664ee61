package io.gavel.ops.report;

import io.gavel.client.PaymentArchive;
import io.gavel.database.DatabaseException;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandProvider;
import io.gavel.ops.kafka.KafkaExportCommand;
import io.gavel.ops.ledger.LedgerAccess;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.serve.LedgerPayments;
import io.gavel.reporter.serve.OwnReports;
import io.gavel.http.TraderReports;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Plugs the reporter in: its commands, and what the core's own commands ask of it. */
public final class ReportsPlugin implements CommandProvider, ReporterPlugin
{
    @Override
    public List<Class<?>> commands()
    {
        return List.of(ReportCommand.class, ReporterCommand.class, KafkaExportCommand.class);
    }

    @Override
    public LedgerAccess ledgerAt(final String place)
    {
        return new Access(Reports.at(place));
    }

    @Override
    public Running launch(final Path directory, final Members members, final ArchiveCredentials credentials)
        throws IOException
    {
        return new Launched(Reporter.launch(new Reporter.Context().directory(directory).venue(members, credentials)));
    }

    private record Access(Reports reports) implements LedgerAccess
    {
        @Override
        public LedgerAccess withShards(final Map<Integer, String> places)
        {
            return new Access(reports.withShards(places));
        }

        @Override
        public TraderReports traderReports()
        {
            return new OwnReports(reports);
        }

        @Override
        public PaymentArchive payments()
        {
            return new LedgerPayments(reports);
        }

        @Override
        public long eventSeq()
        {
            try (LedgerReader ledger = reports.open())
            {
                return ledger.reached().eventSeq();
            }
            catch (final ReportException | DatabaseException e)
            {
                throw new CommandFailure(e.getMessage());
            }
        }
    }

    private record Launched(Reporter reporter) implements Running
    {
        @Override
        public long eventSeq()
        {
            return reporter.eventSeq();
        }

        @Override
        public void close()
        {
            reporter.close();
        }
    }
}
