package io.gavel.ops.upgrade;

import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class ActivateOnShardsTest
{
    @Test
    void shouldNeverLeaveShardZeroAheadOfAnother(@TempDir final Path folder) throws Exception
    {
        try (TestCluster first = TestCluster.stopped(1); TestCluster second = TestCluster.stopped(1))
        {
            final Path file = folder.resolve(VenueFile.NAME);
            new VenueFile(first.membersText(), null, null, Map.of(VenueFile.OPERATOR, TestCluster.OPERATOR_PASSWORD),
                null).write(file);
            for (final TestCluster cluster : List.of(first, second))
            {
                cluster.startKnowing(0, 22);
                cluster.awaitLeader();
                await().atMost(Duration.ofMinutes(1)).until(() -> cluster.statusLong(0, "behaviourVersion") == 22);
                cluster.stopAll();
                cluster.startAll();
            }
            assertSays("shard 1 is at", file, "shard add " + second.membersText());

            assertSays("activate shard 0 last", file, "activate 23 --shard 0 --why test");
            assertEquals(22, first.statusLong(0, "behaviourVersion"));
            assertSays("behaviour 23 holds on all 2 nodes", file, "activate 23 --why test");

            assertEquals(23, first.statusLong(0, "behaviourVersion"));
            assertEquals(23, second.statusLong(0, "behaviourVersion"));

            final String warning = "participant bob can place no order on shard 1";
            final Path password = Files.writeString(folder.resolve("bob.password"), "a long secret of bob");
            assertSays("bob", file, "participant add bob --new-password-file " + password);
            assertSays(warning, file, "limit set participant 1 MAX_OPEN_ORDERS 1 --why test");
            assertSays(warning, file, "limit list participant 1");
            assertSays("only in its turn", file, "limit set participant 1 ORDER_RATE 9 --burst 1 --why test");

            await().atMost(Duration.ofMinutes(1)).until(() -> first.status(0).contains("\"leaseMs\":30000"));
        }
    }

    private static void assertSays(final String words, final Path venue, final String line)
    {
        final Run run = Run.of(Run.words(line + " --venue " + venue));
        assertTrue((run.out() + run.err()).contains(words), run::toString);
    }
}
