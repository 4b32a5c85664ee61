package io.gavel.cluster.consensus;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.TestCluster;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.time.Duration;
import java.util.function.BooleanSupplier;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test runs each cycle of a leader itself. A leader that sleeps gets only one when its archive wakes it. */
class PromptCommitTest
{
    private ArchivingMediaDriver driver;
    private ClusteredServiceContainer service;
    private ConsensusModule module;

    @BeforeEach
    void launchAClusterOfOne(@TempDir final File dir)
    {
        ConsensusModulePatch.install();
        final Members.Node node = TestCluster.freeMembers(1).nodes().get(0);
        final String members = String.join(",", "0", node.ingressEndpoint(), node.consensusEndpoint(),
            node.logEndpoint(), node.catchupEndpoint(), node.archiveEndpoint());
        final String aeronDir = new File(dir, "driver").toString();
        final String anyPort = "aeron:udp?endpoint=127.0.0.1:0";
        driver = ArchivingMediaDriver.launch(
            new MediaDriver.Context().aeronDirectoryName(aeronDir).threadingMode(ThreadingMode.SHARED)
            .termBufferSparseFile(true),
            new Archive.Context().archiveDir(new File(dir, "archive")).threadingMode(ArchiveThreadingMode.SHARED)
            .controlChannel("aeron:udp?endpoint=" + node.archiveEndpoint()).replicationChannel(anyPort));
        service = ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
            .aeronDirectoryName(aeronDir).clusterDir(dir).clusteredService(LostCommit.serviceThatDoesNothing()));
        module = ConsensusModule.launch(new ConsensusModule.Context().aeronDirectoryName(aeronDir).clusterDir(dir)
            .clusterMembers(members).ingressChannel("aeron:udp").replicationChannel(anyPort)
            .useAgentInvoker(true));
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(service, module, driver);
    }

    @Test
    void shouldCommitInTheFirstCycleAfterItsOwnLogIsRecorded()
    {
        final ConsensusModule.Context context = module.context();
        cycleUntil(() -> ElectionState.CLOSED == ElectionState.get(context.electionStateCounter()) &&
            context.commitPositionCounter().get() > 0);
        final CountersReader counters = context.aeron().countersReader();
        final int recordedId =
            RecordingPos.findCounterIdByRecording(counters, 0, driver.archive().context().archiveId());
        final long before = context.commitPositionCounter().get();

        // A suspension is an entry of the log that needs no client.
        assertTrue(ClusterControl.ToggleState.SUSPEND.toggle(context.controlToggleCounter()));
        cycleUntil(() -> ConsensusModule.State.SUSPENDED == ConsensusModule.State.get(context.moduleStateCounter()));
        await().until(() -> counters.getCounterValue(recordedId) > before);
        module.conductorAgentInvoker().invoke();

        assertEquals(counters.getCounterValue(recordedId), context.commitPositionCounter().get());
    }

    private void cycleUntil(final BooleanSupplier isDone)
    {
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(Duration.ofSeconds(30)).until(() ->
        {
            module.conductorAgentInvoker().invoke();
            return isDone.getAsBoolean();
        });
    }
}
