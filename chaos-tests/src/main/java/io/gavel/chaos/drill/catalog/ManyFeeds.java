package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.VenueContext;
import io.gavel.venue.DriverDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.DynamicCompositeAgent;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** A follower is killed, and rejoins while the two other nodes serve a hundred feeds. */
final class ManyFeeds
{
    private static final int FEEDS = 100;
    // The feeds run on the venue's machine. So each follows only one node, and the brokers trade slowly.
    private static final int RATE_MAX = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    // The feeds of the killed node all connect at once, through one client.
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_MS = 10;

    private ManyFeeds()
    {
    }

    static Drill drill()
    {
        return new Drill("many-feeds",
            "Kills a follower while 100 programs read the venue's events. The node catches up, and each program gets " +
            "every event.",
            3, ManyFeeds::run).clients(new Clients(0, 0, RATE_MAX, Build.own()))
            // As in production: the feeds' threads take turns with the nodes' here.
            .ownVenue(() -> new VenueContext().withGateway(false).nodeProperty("gavel.leader.heartbeat.timeout", "1s"));
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final DynamicCompositeAgent feeds = new DynamicCompositeAgent("feeds");
        try (FeedDriver driver = new FeedDriver(DriverDirectory.create(), "feeds");
            AgentRunner runner =
                new AgentRunner(new SleepingMillisIdleStrategy(), Throwable::printStackTrace, null, feeds))
        {
            AgentRunner.startOnThread(runner);
            new Patience(PATIENCE, POLL_MS).await(() -> DynamicCompositeAgent.Status.ACTIVE == feeds.status());
            final List<Follower> followers = new ArrayList<>();
            // One after the other, as they share one media driver.
            while (followers.size() < FEEDS)
            {
                followers.add(new Follower(stage, driver));
                feeds.tryAdd(followers.get(followers.size() - 1).feed);
                await(followers, "follow a node", each -> each.node() >= 0);
            }
            killBeside(stage, followers);
        }
    }

    private static void killBeside(final DrillStage stage, final List<Follower> followers) throws Exception
    {
        final int node = stage.anyFollower();
        final long ofNode = followers.stream().filter(each -> node == each.node()).count();
        stage.check(ofNode > FEEDS / 6 && ofNode < FEEDS / 2, ofNode + " feeds began at node " + node +
            ", expected a third of " + FEEDS);
        stage.killAndAwaitAnswer(node, "kill -9 of node " + node + ", a follower, at which " + ofNode + " feeds began");
        stage.awaitAnswers(100);
        await(followers, "follow another node", each -> each.node() >= 0 && node != each.node());
        stage.bringBack(node);
        final long eventSeq = stage.status(node).eventSeq();
        await(followers, "have each of " + eventSeq + " events once", each -> each.wholeSeq >= eventSeq);
        stage.progress("node " + node + " is back, and " + FEEDS + " feeds have each of " + eventSeq + " events");
    }

    private static void await(final List<Follower> followers, final String what, final Predicate<Follower> holds)
        throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(() -> followers.stream().allMatch(holds), () ->
            new IllegalStateException(
                followers.stream().filter(holds).count() + " of " + followers.size() + " feeds " + what));
    }

    private static final class Follower implements EventListener
    {
        private final EventFeed feed;
        // The last event; negative for good once one was left out or came twice.
        private volatile long wholeSeq;

        Follower(final DrillStage stage, final FeedDriver driver)
        {
            feed = new EventFeed(new EventFeed.Context().aeron(driver.aeron()).members(stage.venue().members())
                .credentials(stage.venue().follower()).messageTimeoutNs(TIMEOUT.toNanos()).nodesMax(1).listener(this));
        }

        int node()
        {
            return feed.counters().node();
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            wholeSeq = eventSeq == wholeSeq + 1 ? eventSeq : -1;
        }
    }
}
