package io.gavel.client.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.TimeoutException;
import io.gavel.cluster.TestCluster;
import io.gavel.venue.Members;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SilentNodesTest
{
    @Test
    void shouldAskTheOthersAfterANodeHasTakenARequestAndNotAnswered()
    {
        final Members members = TestCluster.freeMembers(3);
        final String hanging = members.nodes().get(1).ingressEndpoint();
        final SilentNodes silent = new SilentNodes();
        try (MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            aeron.addSubscription("aeron:udp?endpoint=" + hanging, AeronCluster.Configuration.ingressStreamId());

            silent.onAttemptFailed(assertThrows(TimeoutException.class, () -> AeronCluster.connect(
                AeronTransport.context(members, "127.0.0.1", TimeUnit.SECONDS.toNanos(5)).aeron(aeron))));
        }

        final String all = members.ingressEndpoints();
        assertEquals(all.replace(",1=" + hanging, ""), silent.leaveOut(all));
        assertEquals("1=" + hanging, silent.leaveOut("1=" + hanging));
        silent.onAttemptFailed(new TimeoutException("no other node's port is open"));
        assertEquals(all, silent.leaveOut(all));
    }
}
