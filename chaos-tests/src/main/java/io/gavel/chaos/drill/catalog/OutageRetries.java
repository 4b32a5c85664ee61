package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.RetryingBuyers;
import io.gavel.ops.venue.VenueContext;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The venue loses its majority while clients buy at market, and retry as the real ones do. */
final class OutageRetries
{
    private static final int SECONDS_MIN = 5;
    private static final int SECONDS_MAX = 60;
    /** Aeron ends a process that finds that it did nothing for so long. */
    private static final int FATAL_SECONDS = 10;
    /** Such a node gives its parts 10 s to close, and only then ends its process. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(13);

    private OutageRetries()
    {
    }

    static Drill drill()
    {
        return new Drill("outage-retries",
            "Freezes two nodes for 5 to 60 s while clients retry. No request trades twice, or after its deadline.",
            30, OutageRetries::run).ownVenue(() -> new VenueContext().withClientGateway("--requests=0").withFix());
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final String symbol = "R" + stage.load().operator().tradingStates().get(1, TimeUnit.MINUTES)
            .instruments().size();
        try (RetryingBuyers buyers = new RetryingBuyers(stage.venue(), stage.load(), symbol))
        {
            buyers.awaitPurchases();
            final int byChance = stage.random().nextInt(SECONDS_MIN, SECONDS_MAX);
            for (final int seconds : List.of(SECONDS_MIN, byChance, SECONDS_MAX))
            {
                outage(stage, seconds);
                buyers.awaitPurchases();
            }
            buyers.faults().forEach(fault -> stage.check(false, fault));
            stage.progress("the calls ended so: " + buyers);
        }
    }

    private static void outage(final DrillStage stage, final int seconds) throws Exception
    {
        final int spared = stage.random().nextInt(stage.nodes());
        final List<Integer> paused = List.of((spared + 1) % stage.nodes(), (spared + 2) % stage.nodes());
        stage.fault("SIGSTOP of the nodes " + paused + " for " + seconds + " s");
        for (final int node : paused)
        {
            stage.expectEndOf(node);
            stage.pauseNode(node);
        }
        stage.sleepUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
        for (final int node : paused)
        {
            stage.continueNode(node);
        }
        stage.faultEnds("SIGCONT of the nodes " + paused);
        for (final int node : paused)
        {
            if (seconds >= FATAL_SECONDS - 1 && stage.hasEndedWithin(node, END_TIMEOUT))
            {
                stage.startNode(node);
            }
        }
        stage.awaitNewAnswer();
        for (final int node : paused)
        {
            stage.awaitCaughtUp(node);
        }
    }
}
