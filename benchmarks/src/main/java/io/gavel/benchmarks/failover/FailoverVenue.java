package io.gavel.benchmarks.failover;

import io.gavel.benchmarks.Venues;
import io.gavel.chaos.check.VenueCheck;
import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.DrillVenue;
import io.gavel.chaos.load.FaultClock;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;

import java.time.Duration;

/** The venue and brokers of a drill, with a reader of the gateway's stream: kills the leader by the clock. */
final class FailoverVenue implements AutoCloseable
{
    private static final Duration BOUND = Duration.ofSeconds(90);
    // Long: where six processes on a busy machine start slowly, that is no reason to give up.
    private static final Duration START_BOUND = Duration.ofSeconds(180);
    private static final long POLL_MS = 2;
    private static final long CALM_MS = 1_000;
    private static final int MESSAGES_AFTER = 5;
    private static final int FIRST_ANSWERS = 300;
    private static final int FIRST_MESSAGES = 50;

    private final DrillVenue venue;
    private final FaultClock clock;
    private final MarketDataWatch watch;

    /**
     * Starts everything; the brokers trade when it returns.
     *
     * @param rate commands a second of all brokers together.
     */
    FailoverVenue(final int rate, final long seed) throws Exception
    {
        venue = DrillVenue.start(Venues.inPageCache().startTimeout(START_BOUND), seed, rate, false);
        clock = venue.load().clock();
        try
        {
            GatewayStatus.awaitEvent(venue.venue().gatewayUri(), status(venue.awaitLeader()).eventSeq(), BOUND);
            watch = new MarketDataWatch(venue.venue().gatewayUri(), TradingLoad.SYMBOLS.get(0));
            venue.load().trade();
            // The first commands meet code that was never run, here and there: that is not what is measured.
            await(() -> venue.load().answered() >= FIRST_ANSWERS && watch.messages() >= FIRST_MESSAGES, "answers");
        }
        catch (final Exception e)
        {
            venue.close();
            throw e;
        }
    }

    /** Kills the leader, and starts it again once there is another. */
    RoundStats round() throws Exception
    {
        watch.begin();
        Thread.sleep(CALM_MS);
        final int leader = venue.awaitLeader();
        final long term = status(leader).leadershipTermId();
        final long calmNs = watch.longestSilenceNs();
        watch.begin();
        clock.start(System.nanoTime());
        venue.killNode(leader);
        await(() -> clock.firstNs().isPresent(), "new answer");
        final long messages = watch.messages();
        await(() -> watch.messages() >= messages + MESSAGES_AFTER, "market data");
        final long startNs = System.nanoTime();
        venue.startNode(leader);
        venue.awaitCaughtUp(leader);
        await(() -> venue.status(leader).filter(node -> "FOLLOWER".equals(node.role())).isPresent(),
            "node " + leader + " as a follower");
        final long caughtUpNs = System.nanoTime() - startNs;
        return new RoundStats(leader, clock.firstNs().orElseThrow(), clock.leaderKnownNs(), clock.resumedNs(),
            clock.longestSilenceNs(), watch.longestSilenceNs(), calmNs, caughtUpNs,
            status(venue.awaitLeader()).leadershipTermId() - term);
    }

    private NodeStatus status(final int nodeId) throws InterruptedException
    {
        return venue.status(nodeId).orElseThrow(() -> new CommandFailure("node " + nodeId + " gives no status"));
    }

    private void await(final Patience.Condition condition, final String what) throws InterruptedException
    {
        new Patience(BOUND, POLL_MS).await(condition, () ->
            new CommandFailure("no " + what + " for " + BOUND.toSeconds() + " s; " +
                String.join("; ", venue.venue().obituaries())));
    }

    /**
     * Brings the brokers to rest, and holds all that was sent, told, asked and seen against what each node recorded,
     * and that against what its log makes when it is executed again.
     */
    VenueCheck.Result conclude() throws Exception
    {
        final VenueCheck.Result result = venue.check().check();
        // The gateway gathers changes for a while before it sends them.
        Thread.sleep(CALM_MS);
        watch.messages();
        venue.check().checkLevels(watch.book(), result.violations());
        venue.audit(true).faults().forEach(fault -> result.violations().add(Violations.Kind.DIVERGED, fault));
        return result;
    }

    /** Ends everything. */
    @Override
    public void close()
    {
        watch.close();
        venue.close();
    }
}
