package io.gavel.broker.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.threads.VitalThreads;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Once in each UTC day, compares the omnibus accounts with the statements and the customers. Stores what it finds. */
final class Reconciler implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(Reconciler.class.getName());
    private static final Duration RETRY = Duration.ofHours(1);
    private static final int LOOKS = 5;
    // The trial balance is stored like a venue's run, under a name that no venue can have.
    private static final String CUSTOMERS = "(customers)";

    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "broker-reconciler"));
    private final Broker broker;
    private final ServerSettings settings;
    private CompletableFuture<List<Run>> requested = completedFuture(List.of());

    /** Public, as the database reads it by reflection. */
    public enum Outcome
    {
        AGREED, BREAKS, FAILED
    }

    /** The detail says what was compared, or why nothing was. */
    record Head(long runId, Instant time, String venue, Outcome outcome, String detail)
    {
    }

    record Run(@JsonUnwrapped Head head, List<Break> breaks)
    {
    }

    Reconciler(final Broker broker, final ServerSettings settings)
    {
        this.broker = broker;
        this.settings = settings;
        VitalThreads.repeat(thread, this::reconcileWhatIsDue, 1, 1, TimeUnit.MINUTES);
    }

    /** Who asks while it is under way gets the same result. */
    synchronized CompletableFuture<List<Run>> reconcileNow()
    {
        if (requested.isDone())
        {
            requested = CompletableFuture.supplyAsync(() -> reconcile(name -> true), thread);
        }
        return requested;
    }

    void reconcileWhatIsDue()
    {
        try
        {
            reconcile(name -> broker.isLeader() && isDue(name));
        }
        catch (final RuntimeException e)
        {
            LOGGER.log(System.Logger.Level.WARNING, "can't finish a reconciliation, and will try again: " + e);
        }
    }

    private boolean isDue(final String name)
    {
        final Instant now = settings.clock.instant();
        // A run that lies ahead was stored by a wrong clock.
        final Optional<Head> last = broker.database().read(tables -> tables.first(Head.class,
            "SELECT * FROM reconciliations WHERE venue = ? AND run_at BETWEEN ? AND ? ORDER BY run_id DESC LIMIT 1",
            name, now.truncatedTo(ChronoUnit.DAYS), now));
        return last.map(run -> run.outcome == Outcome.FAILED && now.isAfter(run.time.plus(RETRY))).orElse(true);
    }

    private List<Run> reconcile(final Predicate<String> isWanted)
    {
        final List<Run> runs = new ArrayList<>();
        settings.venues.stream().filter(venue -> isWanted.test(venue.name())).map(this::compare).forEach(runs::add);
        if (isWanted.test(CUSTOMERS))
        {
            final List<Break> breaks = TrialBalance.breaks(broker.database());
            runs.add(store(CUSTOMERS, breaks.isEmpty() ? Outcome.AGREED : Outcome.BREAKS,
                "the sums of customers and house against those of the omnibus accounts", breaks));
        }
        return runs;
    }

    private Run compare(final BrokerSettings.Venue venue)
    {
        try
        {
            // The reporter and the books each follow the venue at their own pace. What passes is no break.
            for (int look = 1; true; look++)
            {
                final Statement statement = Statement.fetch(venue);
                final List<Break> breaks = lastingBreaks(statement, venue.name());
                final String detail = "the statement of " + statement.day() + ", assets: " + statement.closing().size();
                if (breaks.isEmpty())
                {
                    return store(venue.name(), Outcome.AGREED, detail, breaks);
                }
                if (look == LOOKS)
                {
                    final Optional<String> doubt = doubt(statement, venue.name());
                    return store(
                        venue.name(), doubt.isEmpty() ? Outcome.BREAKS : Outcome.FAILED, doubt.orElse(detail), breaks);
                }
            }
        }
        catch (final IllegalStateException | IllegalArgumentException e)
        {
            return store(venue.name(), Outcome.FAILED, e.getMessage(), List.of());
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw Problem.unavailable("the broker is closing");
        }
    }

    /** Why balances that differ may be those of different moments. */
    private Optional<String> doubt(final Statement statement, final String venue)
    {
        final String state = broker.venueStates().get(venue);
        if (broker.isLeader() && !"trading".equals(state))
        {
            return Optional.of("the books may be behind the venue: " + state);
        }
        return !statement.eventSeqs().isEmpty() ? Optional.empty() :
            Optional.of("the venue's reporter may be behind: it has no event after the end of " + statement.day());
    }

    private List<Break> lastingBreaks(final Statement statement, final String venue)
        throws InterruptedException
    {
        if (statement.breaks(broker.database(), venue, settings.clock.instant()).isEmpty())
        {
            return List.of();
        }
        Thread.sleep(settings.reconciliationPatience.toMillis() / LOOKS);
        return statement.breaks(broker.database(), venue, settings.clock.instant());
    }

    private Run store(
        final String venue, final Outcome outcome, final String detail, final List<Break> breaks)
    {
        LOGGER.log(outcome == Outcome.AGREED ? System.Logger.Level.INFO : System.Logger.Level.ERROR,
            "reconciliation with " + venue + ": " + outcome + ", " + detail + (breaks.isEmpty() ? "" : ": " + breaks));
        final Instant now = settings.clock.instant().truncatedTo(ChronoUnit.MICROS);
        return broker.database().write(tables ->
        {
            final long runId = tables.list(Long.class, "SELECT MAX(run_id) FROM reconciliations").get(0) + 1;
            final Head head = new Head(runId, now, venue, outcome, detail);
            tables.update("INSERT INTO reconciliations VALUES (?, ?, ?, ?, ?)", head);
            breaks.forEach(each -> tables.update("INSERT INTO breaks VALUES (?, ?, ?, ?)", runId, each));
            return new Run(head, breaks);
        }).join();
    }

    /** Newest first. */
    List<Run> runs(final long beforeId, final int limit)
    {
        return broker.database().read(tables -> tables
            .list(Head.class, "SELECT * FROM reconciliations WHERE run_id < ? ORDER BY run_id DESC LIMIT ?",
                beforeId, limit)
            .stream().map(head -> new Run(head, tables.list(Break.class,
                "SELECT asset, books, statement FROM breaks WHERE run_id = ? ORDER BY asset", head.runId)))
            .toList());
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
