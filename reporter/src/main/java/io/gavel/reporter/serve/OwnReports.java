package io.gavel.reporter.serve;

import io.gavel.database.DatabaseException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.http.ApiException;
import io.gavel.http.Download;
import io.gavel.http.TraderReports;
import io.gavel.reporter.Kind;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.ReportException;
import io.gavel.venue.Epochs;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Gives each trader of a client gateway its own reports. */
public final class OwnReports implements TraderReports, AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(OwnReports.class.getName());

    private final Reports reports;
    private final ReportWorkers workers = new ReportWorkers(ReportWorkers.TIMEOUT);

    /** The ledger need not be there yet. */
    public OwnReports(final Reports reports)
    {
        this.reports = reports;
    }

    @Override
    public Map<String, List<String>> kinds()
    {
        final Map<String, List<String>> kinds = new LinkedHashMap<>();
        Stream.of(Kind.values()).filter(Kind::isForTraders).forEach(kind ->
            kinds.put(kind.label(), kind.names().stream().filter(name -> !"participant".equals(name)).toList()));
        return kinds;
    }

    @Override
    public CompletableFuture<Download> write(
        final int participantId, final Epochs epochs, final String kind, final Map<String, String> parameters,
        final boolean takesGzip)
    {
        if (!kinds().containsKey(kind))
        {
            throw new ApiException(404, "NOT_FOUND", "a trader's reports are " + String.join(", ", kinds().keySet()));
        }
        final Map<String, String> values = new HashMap<>(parameters);
        final ReportFile file = new ReportFile(values.remove("format"), takesGzip);
        final String limit = values.remove("rows");
        if (null != limit && !limit.matches("[1-9][0-9]{0,8}"))
        {
            throw ApiException.invalidParameter("rows: expected a whole number from 1 on");
        }
        final ReportRun report = sink -> reports.run(Kind.of(kind), new Query(values, participantId), sink);
        return workers.submit(participantId, () ->
        {
            checkLedger(epochs);
            return file.write(null == limit ? report : report.first(Integer.parseInt(limit)));
        });
    }

    // In another venue's ledger, and on the other side of a restore, the trader's id may be somebody else's.
    private void checkLedger(final Epochs epochs)
    {
        try (LedgerView ledger = reports.openAll())
        {
            final Checkpoint reached = ledger.parts().get(0).reached();
            if (0 != reached.venueId() && 0 != epochs.venueId() && reached.venueId() != epochs.venueId())
            {
                throw notReady("the ledger is that of another venue");
            }
            if (0 == reached.eventSeq() || reached.epoch() != epochs.current())
            {
                throw notReady("the ledger is blank, or it and this gateway have not seen the same restores");
            }
        }
        catch (final ReportException | DatabaseException e)
        {
            throw notReady(e.getMessage());
        }
    }

    /** The cause may name the operator's paths, so only the log has it. */
    private static ApiException notReady(final String cause)
    {
        LOGGER.log(System.Logger.Level.WARNING, "a report is refused: " + cause);
        return ReportWorkers.later(503, "NOT_READY", "the reports can't be read now: ask again later");
    }

    @Override
    public void close()
    {
        workers.close();
    }
}
