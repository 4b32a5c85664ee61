package io.gavel.chaos.fault;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gavel.client.GavelClient;
import io.gavel.cluster.ProcessCluster;
import io.gavel.cluster.StatusClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.schema.RejectReason;
import io.gavel.suite.Prerequisites;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes with the default timeouts, whose disks become slow. */
@Tag("slow")
class SlowDisksTest
{
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final Duration STALLED = Duration.ofSeconds(3);

    private final List<SlowSyncs> disks = new ArrayList<>();
    @TempDir
    private Path dir;
    private ProcessCluster cluster;
    private StatusClient status;
    private GavelClient client;
    private int leader;
    private int commands;

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(client, cluster);
        CloseHelper.closeAll(disks);
    }

    @Test
    void shouldHandOverIfTheLeadersDiskAloneStallsAndNameThatDisk() throws Exception
    {
        launch("sync");

        disks.get(leader).delay(STALLED);

        assertAnswers();
        assertNotEquals(leader, status.awaitLeader());
        final VenueWatch watch =
            new VenueWatch(new VenueFile(cluster.members().toString(), null, null, Map.of(), null));
        await().atMost(BOUND).until(() -> watch.poll().verdict().reasons().stream()
            .anyMatch((reason) -> reason.matches("Node " + leader + " needs \\d{4} ms to sync a write to its disk.")));
    }

    @Tag("long")
    @Test
    void shouldHandOverIfThatDiskStallsOnlyASnapshot() throws Exception
    {
        launch("page-cache");

        disks.get(leader).delay(STALLED);
        client.operator().takeSnapshot();

        await().atMost(BOUND).until(() -> cluster.outputs().contains("hands the lead over"));
        assertAnswers();
        assertNotEquals(leader, status.awaitLeader());
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"120, false", "500, false", "250, true"})
    void shouldKeepItsLeaderThroughASnapshotIfAllDisksAreSlow(final int syncMs, final boolean isOneNodeDown)
        throws Exception
    {
        launch("sync");
        if (isOneNodeDown)
        {
            cluster.kill((leader + 2) % 3);
        }
        disks.forEach((disk) -> disk.delay(Duration.ofMillis(syncMs)));
        final long elections = status.number(leader, "elections");

        client.operator().takeSnapshot();

        await().atMost(BOUND).until(() ->
            status.number(leader, "snapshotCount") > 0 && status.number((leader + 1) % 3, "snapshotCount") > 0);
        assertAnswers();
        assertEquals(elections, status.number(leader, "elections"), cluster::outputs);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"sync", "page-cache"})
    void shouldElectALeaderIfAllDisksAreSlow(final String durability) throws Exception
    {
        launch(durability);
        disks.forEach((disk) -> disk.delay(Duration.ofMillis(300)));

        cluster.kill(leader);

        assertAnswers();
    }

    @Tag("long")
    @Test
    void shouldElectALeaderIfItsMajorityNeedsOneSlowDisk() throws Exception
    {
        launch("sync");
        disks.get((leader + 1) % 3).delay(Duration.ofSeconds(1));

        cluster.kill(leader);

        assertAnswers();
    }

    private void launch(final String durability) throws Exception
    {
        Prerequisites.require(SlowSyncs.unavailable().isEmpty(), SlowSyncs.unavailable().orElse(""));
        cluster = new ProcessCluster(dir, 3).settings((node) -> "gavel.durability=" + durability + "\n");
        for (int node = 0; node < 3; node++)
        {
            disks.add(new SlowSyncs());
            cluster.environment(PreloadedLibrary.environment(List.of(disks.get(node).library))).start(node);
        }
        status = cluster.status();
        status.awaitLeader();
        client = GavelClient.connect(new GavelClient.Context().members(cluster.members().toString())
            .participant("operator").password(TestCluster.OPERATOR_PASSWORD.toCharArray()).connectTimeout(BOUND));
        assertAnswers();
        await().atMost(BOUND).until(() -> IntStream.range(0, 3).allMatch(this::hasCaughtUp));
        leader = status.awaitLeader();
    }

    private boolean hasCaughtUp(final int node)
    {
        return status.number(node, "eventSeq") > 0 && "false".equals(status.text(node, "logInDoubt"));
    }

    private void assertAnswers() throws Exception
    {
        assertEquals(RejectReason.NONE,
            client.operator().addAsset("A" + commands++, 2).get(BOUND.toSeconds(), TimeUnit.SECONDS).rejectReason());
    }
}
