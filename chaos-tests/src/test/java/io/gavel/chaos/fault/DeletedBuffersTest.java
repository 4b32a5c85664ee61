package io.gavel.chaos.fault;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.events.VenueEvents;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The shared memory of a client, an event reader and a backup is deleted. Then each needs new streams. */
@Tag("slow")
@Isolated("deletes the buffers of the drivers that this JVM starts meanwhile")
class DeletedBuffersTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldReachARestartedNode()
    {
        final List<File> others = driverDirectories();
        try (TestCluster cluster = TestCluster.launch(1);
            GavelClient client = GavelClient.connect(new GavelClient.Context().members(cluster.membersText())
                .participant("operator").password(cluster.operatorPassword()));
            VenueEvents events = new VenueEvents(cluster.members(), TestCluster.FOLLOWER);
            Backup backup = Backup.launch(new BackupContext().members(cluster.members()).dir(dir.toFile())
                .operatorPassword(cluster.operatorPassword())))
        {
            await().until(() -> backup.status().logPosition() > 0);
            final List<File> own = driverDirectories().stream().filter(each -> !others.contains(each)).toList();
            assertEquals(3, own.size());

            own.forEach(each -> IoUtil.delete(each, true));
            cluster.stop(0);
            cluster.start(0);

            assertFalse(client.operator().addAsset("USD", 2).orTimeout(60, TimeUnit.SECONDS).join().isRejected());
            await().ignoreException(VenueEvents.UnreachableException.class).until(() -> events.listings() != null);
            final long committed = cluster.statusLong(0, "commitPosition");
            await().until(() -> backup.status().logPosition() >= committed);
            assertNull(backup.failure());
        }
        assertTrue(others.containsAll(driverDirectories()), "nothing is left behind");
    }

    private static List<File> driverDirectories()
    {
        final String prefix = "gavel-driver-" + ProcessHandle.current().pid() + "-";
        return Stream.of("/dev/shm", System.getProperty("java.io.tmpdir")).map(File::new).filter(File::isDirectory)
            .flatMap(parent -> Stream.of(parent.listFiles((in, name) -> name.startsWith(prefix)))).toList();
    }
}
