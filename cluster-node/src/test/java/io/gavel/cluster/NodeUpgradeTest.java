package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.engine.rule.Behaviour;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.EventStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class NodeUpgradeTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A node as its process runs it, on the files that an older build has begun. */
    private static final class Upgraded implements AutoCloseable
    {
        private final TestCluster cluster = TestCluster.stopped(1);
        private final ByteArrayOutputStream told = new ByteArrayOutputStream();
        private final String aeronDir = cluster.context(0).conclude().aeronDir();
        private final NodeRunner runner;
        private final CompletableFuture<Boolean> run;

        private Upgraded(final int behaviour, final String wait)
        {
            cluster.startKnowing(0, behaviour);
            cluster.awaitLeader();
            await().atMost(PATIENCE).until(() -> cluster.statusLong(0, "commitPosition") > 0);
            cluster.stopAll();
            runner = new NodeRunner(cluster.context(0).set(NodeSetting.ACTIVATION_WAIT, wait).conclude(),
                (context, host) -> GavelNode.launch(
                    context, TestCluster.BUILD, MatchingService::new, host, 0, new PrintStream(told, true)),
                System.err);
            run = CompletableFuture.supplyAsync(runner::run, (task) -> new Thread(task).start());
        }

        private void awaitStatus(final String part)
        {
            await().atMost(PATIENCE).ignoreExceptions()
                .untilAsserted(() -> assertTrue(cluster.status(0).contains(part), cluster.status(0)));
        }

        @Override
        public void close()
        {
            runner.end();
            assertTrue(run.join());
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 22})
    void shouldActivateTheNewestRulesByItself(final int behaviour)
    {
        try (Upgraded venue = new Upgraded(behaviour, "0s"))
        {
            venue.awaitStatus("\"behaviourVersion\":" + Behaviour.NEWEST + ",");
            assertEquals(0, venue.cluster.statusLong(0, "errors"));
        }
    }

    @Test
    void shouldWaitOnlyForAReaderOfAnotherRelease()
    {
        try (Upgraded venue = new Upgraded(22, "24h"))
        {
            venue.awaitStatus("\"role\":\"LEADER\"");
            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(venue.aeronDir));
                AeronArchive current = read(venue, aeron, EventStream.READER_NAME))
            {
                await().during(Duration.ofSeconds(1)).atMost(PATIENCE).until(
                    () -> null == current.pollForErrorResponse() && venue.runner.readiness().obstacle().isEmpty());

                read(venue, aeron, "").close();

                await().atMost(PATIENCE).until(() -> venue.runner.readiness().obstacle().contains("another release"));
            }
        }
    }

    private static AeronArchive read(final Upgraded venue, final Aeron aeron, final String name)
    {
        final AeronArchive archive = ConsumerCalls.connect(ConsumerCalls.context(aeron,
            venue.cluster.members().nodes().getFirst(), "127.0.0.1", TestCluster.FOLLOWER, PATIENCE.toNanos())
            .clientName(name), () -> true);
        final long[] events = {Aeron.NULL_VALUE};
        await().atMost(PATIENCE).until(() -> 0 < archive.listRecordingsForUri(0, 1, "", EventStream.STREAM_ID,
            (sessionId, correlationId, recordingId, began, ended, start, stop, termId, segment, term, mtu, publisher,
            streamId, channel, original, source) -> events[0] = recordingId));
        final Subscription replay = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 301);
        await().atMost(PATIENCE).until(() -> null != replay.resolvedEndpoint());
        archive.startReplay(events[0], 0, Long.MAX_VALUE, "aeron:udp?endpoint=" + replay.resolvedEndpoint(), 301);
        return archive;
    }

    @Test
    void shouldKeepTheWayBackForTheConfiguredTime()
    {
        try (Upgraded venue = new Upgraded(22, "24h"))
        {
            await().atMost(PATIENCE).until(() -> venue.told.toString().contains("gavel.activation.wait ends at "));
            assertEquals(22, venue.cluster.statusLong(0, "behaviourVersion"));
        }
    }
}
