package io.gavel.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A node starts on files that it had made and not yet filled as it was killed, or that a power cut left without what
 * was in them.
 */
@Tag("slow")
@Timeout(120)
class UnfilledFilesTest
{
    private static final List<String> WITHOUT_STATE = List.of("archive/archive-mark.dat", "cluster/cluster-mark.dat",
        "cluster/cluster-mark-service-0.dat", "cluster/node-state.dat");

    @ParameterizedTest
    @ValueSource(ints = { 0, 1 << 20 })
    void shouldStartOnFilesThatWereNeverFilled(final int length) throws IOException
    {
        try (TestCluster cluster = TestCluster.stopped(1))
        {
            final Path node = cluster.dataDir(0);
            blank(node, WITHOUT_STATE, length);
            blank(node, List.of("archive/archive.catalog", "cluster/recording.log"), 0);
            cluster.start(0);
            cluster.awaitLeader();
            final long termId = cluster.statusLong(0, "leadershipTermId");
            cluster.stopAsIfKilled(0);
            blank(node, WITHOUT_STATE, length);
            cluster.start(0);
            cluster.awaitLeader();
            assertEquals(termId + 1, cluster.statusLong(0, "leadershipTermId"));
            assertTrue(cluster.statusLong(0, "logPosition") > 0);
        }
    }

    private static void blank(final Path node, final List<String> names, final int length) throws IOException
    {
        for (final String name : names)
        {
            Files.createDirectories(node.resolve(name).getParent());
            Files.deleteIfExists(node.resolve(name));
            try (RandomAccessFile file = new RandomAccessFile(node.resolve(name).toFile(), "rw"))
            {
                file.setLength(length);
            }
        }
    }
}
