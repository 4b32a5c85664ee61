package io.gavel.gateway.feed;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SenderLimit;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import io.gavel.venue.ReceiveBuffers;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

@Tag("slow")
class FeedDriverTest
{
    @Test
    void shouldSeeHowFarAnUnhurriedFeedHasReceived(@TempDir final Path directory) throws IOException
    {
        final Members members = EventNode.freeMembers(1);
        try (EventNode node = new EventNode(members.nodes().get(0), directory).start();
            FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test");
            Projection.Stream stream =
                Projection.Stream.of(driver.aeron(), members, ArchiveCredentials.NONE, FeedPace.UNHURRIED)
                .apply(Checkpoint.BEGINNING, (templateId, buffer, offset, length, eventSeq) -> {}))
        {
            final long position = node.publish(new EventEncoder().deposit(1, 5).batch());

            await().until(() -> position == driver.unhurriedPosition.getAsLong());
            await().until(() -> 0 == stream.poll() && 1 == stream.reached().eventSeq());
        }
    }

    @Test
    void shouldLetAReplayRunAheadByAQuarterOfItsSocketsBuffer()
    {
        final int grantedBytes = ReceiveBuffers.widen(new MediaDriver.Context()).socketRcvbufLength();
        try (FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test"))
        {
            final Subscription events = driver.aeron().addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            final String endpoint = await().until(events::resolvedEndpoint, Objects::nonNull);
            final Publication replay = driver.aeron().addPublication("aeron:udp?endpoint=" + endpoint, 1);
            final CountersReader counters = driver.aeron().countersReader();
            final int limit =
                counters.findByTypeIdAndRegistrationId(SenderLimit.SENDER_LIMIT_TYPE_ID, replay.registrationId());

            assertEquals(Math.max(128 << 10, Math.min(1 << 20, grantedBytes / 4)),
                await().until(() -> counters.getCounterValue(limit), bytes -> bytes > 0));
        }
    }
}
