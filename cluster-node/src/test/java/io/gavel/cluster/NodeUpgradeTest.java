package io.gavel.cluster;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.engine.Behaviour;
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
    void shouldActivateTheNewestRulesAndBecomeStrictByItself(final int behaviour)
    {
        try (Upgraded venue = new Upgraded(behaviour, "0s"))
        {
            venue.awaitStatus("\"behaviourVersion\":" + Behaviour.NEWEST + ",");
            venue.awaitStatus("\"strict\":true");
            assertEquals(0, venue.cluster.statusLong(0, "errors"));
        }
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
