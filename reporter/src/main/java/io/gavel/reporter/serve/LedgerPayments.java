package io.gavel.reporter.serve;

import io.gavel.client.PaymentArchive;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.process.Threads;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.schema.PaymentView;
import io.gavel.venue.Epochs;

import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Reads forgotten payments from the ledger of shard 0. Its threads end when they are idle. */
public final class LedgerPayments implements PaymentArchive
{
    private static final System.Logger LOGGER = System.getLogger(LedgerPayments.class.getName());
    private static final int THREADS = 4;
    private static final int WAITING_MAX = 1_024;

    private final Reports reports;
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
        THREADS, THREADS, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), Threads.daemons("payments"));

    /** The ledger need not be there yet. */
    public LedgerPayments(final Reports reports)
    {
        this.reports = reports;
        threads.allowCoreThreadTimeOut(true);
    }

    @Override
    public CompletableFuture<PaymentArchive.Found> find(final PaymentArchive.Search search)
    {
        return CompletableFuture.completedFuture(search).thenApplyAsync(this::read, threads)
            .orTimeout(ReportWorkers.TIMEOUT.toSeconds(), TimeUnit.SECONDS).exceptionally(failure ->
            {
                // The cause may name the operator's paths, so only the log has it.
                LOGGER.log(System.Logger.Level.WARNING,
                    "older payments can't be read: " + Objects.requireNonNullElse(failure.getCause(), failure));
                throw ReportWorkers.later(503, "NOT_READY",
                    "older payments are in the reporter's ledger, which is behind or can't be read: ask again later");
            });
    }

    private PaymentArchive.Found read(final PaymentArchive.Search search)
    {
        try (LedgerReader ledger = reports.open())
        {
            final Checkpoint reached = ledger.reached();
            final Epochs epochs = search.epochs();
            final boolean isOfAnother = 0 != reached.venueId() && reached.venueId() != epochs.venueId();
            if (isOfAnother || reached.epoch() != epochs.current() ||
                reached.eventSeq() < epochs.seq(search.changeId()))
            {
                throw new IllegalStateException("expected event " + epochs.seq(search.changeId()) + " of venue " +
                    epochs.venueId() + " in epoch " + epochs.current() + ", but the ledger has " + reached);
            }
            final long knownSeq = PaymentView.CHANGED == search.view() ? Math.max(0, epochs.seq(search.cursor())) : 0;

            return new PaymentArchive.Found(ledger.payments(search), ledger.snapshotSeq() <= knownSeq);
        }
    }
}
