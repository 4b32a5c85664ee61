package io.gavel.gateway.feed;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SenderLimit;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.ReceiveBuffers;
import java.util.Objects;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FeedDriverTest
{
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
