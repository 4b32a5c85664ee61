package io.gavel.client.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.TimeoutException;
import io.gavel.cluster.TestCluster;
import io.gavel.proof.PasswordLogon;
import io.gavel.venue.Members;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableInteger;
import org.awaitility.core.ConditionFactory;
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
        try (MediaDriver driver = launchDriver();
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

    @Test
    void shouldHaveTheTransportLeaveASilentNodeOutUntilNoOtherIsThere()
    {
        final Members members = TestCluster.freeMembers(3);
        final List<Throwable> errors = new ArrayList<>();
        try (MediaDriver driver = launchDriver();
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
            AeronTransport transport = new AeronTransport(members, new PasswordLogon("alice", "secret".toCharArray()),
                "127.0.0.1", null, List.of(), Duration.ofSeconds(3), errors::add))
        {
            final Subscription hanging = aeron.addSubscription(
                "aeron:udp?endpoint=" + members.nodes().get(1).ingressEndpoint(),
                AeronCluster.Configuration.ingressStreamId());
            final ConditionFactory patience = await().atMost(Duration.ofSeconds(60)).pollInSameThread();

            patience.alias("it is the only node with an open port").until(() -> asksInNextAttempt(transport, hanging));
            assertFalse(asksInNextAttempt(transport, hanging), "it has not answered");
            patience.alias("no other node was there").until(() -> asksInNextAttempt(transport, hanging));
        }
        assertEquals(List.of(), errors);
    }

    private static boolean asksInNextAttempt(final AeronTransport transport, final Subscription node)
    {
        final List<String> told = new ArrayList<>();
        final TransportListener listener = (TransportListener)Proxy.newProxyInstance(
            TransportListener.class.getClassLoader(), new Class<?>[] {TransportListener.class},
            (proxy, method, arguments) -> told.add(method.getName()));
        final MutableInteger requests = new MutableInteger();
        await().atMost(Duration.ofSeconds(60)).pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() ->
        {
            transport.poll(System.nanoTime(), listener);
            node.poll((buffer, offset, length, header) -> requests.increment(), 10);
            return told.contains("onAttemptFailed");
        });
        return requests.get() > 0;
    }

    private static MediaDriver launchDriver()
    {
        return MediaDriver.launchEmbedded(new MediaDriver.Context()
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
    }
}
