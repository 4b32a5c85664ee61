package io.gavel.chaos.drill;

import io.gavel.cluster.config.Durability;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.venue.VenueContext;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Runs drills one after the other. Those that need no venue of their own share one; after a round that failed the venue
 * is ended and kept on disk, and the next round gets a new one.
 */
public final class DrillRun implements AutoCloseable
{
    private static final int WARM_UP_ANSWERS = 300;
    private static final int COMMANDS_PER_SECOND = 360;
    // On a machine that does much else the JVMs alone take a minute.
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final DrillSettings settings;
    private final List<VenueAudit> audits = new ArrayList<>();
    private final UnaryOperator<VenueContext> venues;
    private DrillVenue current;
    // Null where each drill has its own.
    private Durability durability;

    /** A run that has started nothing yet. */
    public DrillRun(final DrillSettings settings)
    {
        this(settings, UnaryOperator.identity());
    }

    /** The same with a change to each venue before its start. */
    DrillRun(final DrillSettings settings, final UnaryOperator<VenueContext> venues)
    {
        this.settings = settings;
        this.venues = venues;
    }

    /** Chooses one mode for all drills, before the first one runs; null for their own. */
    void durability(final Durability mode)
    {
        durability = mode;
    }

    /** Runs the rounds of a drill. */
    DrillResult run(final Drill drill) throws InterruptedException
    {
        final Optional<String> unavailable = drill.unavailable();
        if (unavailable.isPresent())
        {
            settings.progress().done(drill.name() + ": skipped: " + unavailable.get());
            return new DrillResult(drill, unavailable.get(), List.of(), settings.boundFactor());
        }
        if (drill.needsOwnVenue() || current != null && current.isEquipped() != drill.needsFaultMakers())
        {
            // One venue at a time: two cores are few.
            end();
        }
        final List<RoundResult> rounds = new ArrayList<>();
        final long startNs = System.nanoTime();
        final List<Durability> modes = durability == null ? drill.durabilities() : List.of(durability);
        for (int round = 1; isAnother(round, modes.size(), startNs); round++)
        {
            final Durability mode = modes.get((round - 1) % modes.size());
            final long seed = settings.seedOf(drill.name(), round);
            final String name = drill.name() + (modes.size() > 1 ? " with " + mode.text() : "") +
                (settings.rounds() > 1 || settings.duration() != null ? " round " + round : "");
            if (current == null && !start(drill, mode, name, seed, rounds, round))
            {
                break;
            }
            current.runs(drill.name());
            final RoundResult result = round(drill, current, round, seed, name);
            rounds.add(result);
            keepIfFailed(drill, List.of(result));
            if (!result.isGood())
            {
                end(false);
            }
            else if (drill.needsVenuePerRound())
            {
                end();
            }
        }
        keepIfFailed(drill, rounds.stream().filter(RoundResult::isGood).toList());
        if (drill.needsOwnVenue())
        {
            end();
        }
        return new DrillResult(drill, null, List.copyOf(rounds), settings.boundFactor());
    }

    // An answer that came too late counts too, although the venue can go on.
    private void keepIfFailed(final Drill drill, final List<RoundResult> rounds)
    {
        if (current != null && !rounds.isEmpty() &&
            !new DrillResult(drill, null, rounds, settings.boundFactor()).isPassed())
        {
            current.keep();
        }
    }

    private boolean start(final Drill drill, final Durability mode, final String name, final long seed,
        final List<RoundResult> rounds, final int round) throws InterruptedException
    {
        try
        {
            settings.progress().now(name + ": starting a venue");
            final VenueContext context =
                venues.apply(drill.venue().durability(mode)).keep(settings.isKept()).startTimeout(START_TIMEOUT);
            current = DrillVenue.start(context, seed, COMMANDS_PER_SECOND, drill.equip(context, seed), drill.clients());
            if (settings.isKept())
            {
                settings.progress().done("the venue's directory is " + current.venue().directory());
            }
            return true;
        }
        catch (final Exception e)
        {
            rethrowInterrupt(e);
            rounds.add(new RoundResult(round, seed, Duration.ZERO, List.of(), List.of(), List.of(), null,
                List.of("the venue did not start: " + Errors.describe(e))));
            return false;
        }
    }

    private boolean isAnother(final int round, final int modes, final long startNs)
    {
        return settings.duration() == null ? round <= settings.rounds() * modes :
            round <= modes || System.nanoTime() - startNs < settings.duration().toNanos();
    }

    private RoundResult round(
        final Drill drill, final DrillVenue venue, final int round, final long seed, final String name)
        throws InterruptedException
    {
        final long startNs = System.nanoTime();
        final DrillStage stage = new DrillStage(venue, seed, line -> settings.progress().now(name + ": " + line));
        final List<String> failures = new ArrayList<>();
        try
        {
            venue.load().trade();
            stage.awaitAnswers(WARM_UP_ANSWERS);
            drill.run(stage);
            failures.addAll(venue.unexpectedEnds());
            venue.mend();
            settings.progress().now(name + ": checking");
            stage.restAndCheck();
        }
        catch (final Exception e)
        {
            rethrowInterrupt(e);
            failures.add(Errors.describe(e));
        }
        failures.addAll(stage.failedChecks());
        final RoundResult result = new RoundResult(round, seed, Duration.ofNanos(System.nanoTime() - startNs),
            stage.firstAnswers(), stage.allAnswers(), stage.timeline().entries(), stage.checked(), failures);
        settings.progress().done(name + ": " + DrillReport.line(result));
        return result;
    }

    private static void rethrowInterrupt(final Exception e) throws InterruptedException
    {
        if (e instanceof InterruptedException interrupt)
        {
            throw interrupt;
        }
    }

    /** Ends the venue that runs, if there is one, and executes its log again. */
    void end() throws InterruptedException
    {
        end(true);
    }

    private void end(final boolean isAtRest) throws InterruptedException
    {
        if (current == null)
        {
            return;
        }
        final DrillVenue venue = current;
        current = null;
        try (venue)
        {
            settings.progress().now("ending the venue, and executing its log again");
            final VenueAudit audit = audit(venue, isAtRest);
            audits.add(audit);
            settings.progress().done(audit.text());
            if (!audit.violations().isEmpty())
            {
                venue.keep();
            }
        }
        catch (final RuntimeException e)
        {
            audits.add(failedAudit(venue, "the venue could not be ended: " + Errors.describe(e)));
        }
        if (venue.isKept())
        {
            settings.progress().done(
                "the venue's data and logs stay on disk. Open it by: ./gavel up " + venue.venue().directory());
        }
    }

    private static VenueAudit audit(final DrillVenue venue, final boolean isAtRest) throws InterruptedException
    {
        try
        {
            return venue.audit(isAtRest);
        }
        catch (final IOException | RuntimeException e)
        {
            return failedAudit(venue, "the log could not be executed again: " + Errors.describe(e));
        }
    }

    private static VenueAudit failedAudit(final DrillVenue venue, final String fault)
    {
        return new VenueAudit(venue.drills(), 0, 0, "", List.of(fault), venue.check().witness().takeLost());
    }

    /** What the re-executions came to, of the venues that have ended. */
    List<VenueAudit> audits()
    {
        return List.copyOf(audits);
    }

    /** Ends the venue without more ado, where it is still there. */
    @Override
    public void close()
    {
        if (current != null)
        {
            current.close();
            current = null;
        }
    }
}
