package io.gavel.trading.dropcopy;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.cluster.TestCluster;
import io.gavel.events.LostEventsException;
import io.gavel.events.RestorePolicy;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.KnownMembers;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** What a drop copy knows of a venue whose first node to answer has fewer events than the records. */
@Tag("slow")
class WatchedVenueTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test");
    private final TestCluster whole = TestCluster.launch(1);
    private final PolledShards shards = new PolledShards(new KnownMembers(whole.members()));
    private Projection.Stream stream;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(stream, shards, driver, whole);
    }

    // A second venue, which gets the same commands later, stands for a node that is catching up.
    @Test
    void shouldKnowWhatWasListedBeforeItsRecordsEndAlthoughTheSurveyedNodeWasBehind()
    {
        operate(whole, WatchedVenueTest::addAssets);
        operate(whole, WatchedVenueTest::addInstrument);
        final Checkpoint recorded = readToTheEnd(whole);
        try (TestCluster behind = TestCluster.launch(1))
        {
            operate(behind, WatchedVenueTest::addAssets);
            final AtomicInteger feeds = new AtomicInteger();
            final WatchedVenue venue = watch(recorded, () -> feed(1 == feeds.incrementAndGet() ? behind : whole));
            pollUntil(stream::poll, () -> feeds.get() > 1);
            assertNull(venue.epochs());

            operate(behind, WatchedVenueTest::addInstrument);

            pollUntil(stream::poll, venue::isLive);
            assertNotNull(venue.epochs());
            assertEquals("AAPL", venue.listings.instrument(1).symbol());
        }
    }

    @Test
    void shouldNotWaitForEventsThatTheVenueHasLost()
    {
        operate(whole, WatchedVenueTest::addAssets);
        final Checkpoint last = readToTheEnd(whole);

        watch(new Checkpoint(last.eventSeq() + 1_000, last.position() + (1 << 20), Long.MAX_VALUE), () -> feed(whole));

        assertThrows(LostEventsException.class, () -> pollUntil(stream::poll, () -> false));
    }

    private WatchedVenue watch(final Checkpoint from, final Supplier<EventFeed.Context> feeds)
    {
        final WatchedVenue venue = new WatchedVenue(feeds, newestSeq -> Checkpoint.BEGINNING, shards, 1_000, null);
        stream = venue.apply(from, new TypedEvents());
        return venue;
    }

    private EventFeed.Context feed(final TestCluster cluster)
    {
        return new EventFeed.Context().aeron(driver.aeron()).members(cluster.members())
            .credentials(TestCluster.FOLLOWER).stopOnFailure().stopWhenPurged().onRestore(RestorePolicy.STOP);
    }

    private Checkpoint readToTheEnd(final TestCluster cluster)
    {
        final long eventSeq = cluster.statusLong(0, "eventSeq");
        try (Projection.Stream reading = Projection.Stream.of(new EventFeed(feed(cluster).listener(new TypedEvents()))))
        {
            pollUntil(reading::poll, () -> reading.reached().eventSeq() >= eventSeq);
            return reading.reached();
        }
    }

    private static void pollUntil(final IntSupplier poll, final Callable<Boolean> isDone)
    {
        await().atMost(PATIENCE).pollInSameThread().pollInterval(Duration.ofMillis(2))
            .until(() -> 0 == poll.getAsInt() && isDone.call());
    }

    private static void operate(final TestCluster cluster, final Consumer<GavelOperator> work)
    {
        try (GavelClient client = GavelClient.connect(new GavelClient.Context().members(cluster.membersText())
            .participant("operator").password(cluster.operatorPassword()).connectTimeout(PATIENCE)))
        {
            work.accept(client.operator());
        }
    }

    private static void addAssets(final GavelOperator operator)
    {
        operator.addAsset("USD", 2).join();
        operator.addAsset("AAPL", 0).join();
    }

    private static void addInstrument(final GavelOperator operator)
    {
        operator.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).join();
    }
}
