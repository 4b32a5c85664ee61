package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MarkFilesTest
{
    @Test
    void shouldHaveSpaceOnTheDiskForAllErrorsThatAeronMayNote() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            for (final String name :
                List.of("archive/archive-mark.dat", "cluster/cluster-mark.dat", "cluster/cluster-mark-service-0.dat"))
            {
                final Path file = cluster.dataDir(0).resolve(name);
                final Process du = new ProcessBuilder("du", "-k", file.toString()).start();
                final String usage = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

                assertTrue(Long.parseLong(usage.split("\\s")[0]) * 1_024 >= Files.size(file), usage);
            }
        }
    }
}
