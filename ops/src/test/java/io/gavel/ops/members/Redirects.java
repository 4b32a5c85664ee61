package io.gavel.ops.members;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressPoller;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.venue.Members;
import org.agrona.ExpandableArrayBuffer;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Asks a follower for a session, to see where it sends clients. */
final class Redirects
{
    private static final int STREAM_ID = AeronCluster.Configuration.egressStreamId();

    private Redirects()
    {
    }

    /** The endpoints that it names, in the order of their ids. */
    static String of(final Members.Node follower)
    {
        try (MediaDriver driver = MediaDriver.launchEmbedded(
                new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            Subscription egress = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
            Publication ingress = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + follower.ingressEndpoint(),
                AeronCluster.Configuration.ingressStreamId()))
        {
            final SessionConnectRequestEncoder request = new SessionConnectRequestEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .correlationId(1).responseStreamId(STREAM_ID)
                .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .responseChannel(await().until(egress::tryResolveChannelEndpointPort, Objects::nonNull))
                .putEncodedCredentials(new byte[0], 0, 0).clientInfo("");
            await().until(() -> ingress.offer(request.buffer(), 0, request.limit()) > 0);
            final EgressPoller answer = new EgressPoller(egress, 1);
            await().until(() -> answer.poll() > 0 && answer.isPollComplete());
            assertEquals(EventCode.REDIRECT, answer.eventCode());

            return Stream.of(answer.detail().split(",")).sorted().collect(Collectors.joining(","));
        }
    }
}
