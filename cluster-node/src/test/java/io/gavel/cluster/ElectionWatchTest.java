package io.gavel.cluster;

import io.aeron.cluster.ElectionState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ElectionWatchTest
{
    private static final int LOOKS_MAX = 3;

    private long signOfLife;
    private ElectionState state = ElectionState.FOLLOWER_CATCHUP_AWAIT;
    private final ElectionWatch watch = new ElectionWatch(() -> signOfLife, () -> state, LOOKS_MAX);

    @Test
    void shouldNameTheStateOfAnElectionWhoseThreadStandsStill()
    {
        lookInVain(LOOKS_MAX);

        assertEquals(Optional.of(state), watch.look());
    }

    @Test
    void shouldLetAnElectionTakeAnyTimeWhileItsThreadRuns()
    {
        for (signOfLife = 0; signOfLife < 10; signOfLife++)
        {
            lookInVain(LOOKS_MAX);
        }
    }

    @Test
    void shouldLeaveANodeAloneThatIsInNoElection()
    {
        state = ElectionState.CLOSED;

        lookInVain(10 * LOOKS_MAX);
    }

    @Test
    @Tag("slow")
    void shouldSeeARunningNodesSignOfLifeAndOutlastThatNode()
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            cluster.awaitLeader();
            final LongSupplier sign = ElectionWatch.signOfLife(cluster.dataDir(0).resolve("cluster"));
            final long first = sign.getAsLong();
            await().atMost(Duration.ofSeconds(60)).until(() -> sign.getAsLong() > first);

            cluster.stop(0);

            assertEquals(-1, sign.getAsLong());
        }
    }

    private void lookInVain(final int times)
    {
        for (int i = 0; i < times; i++)
        {
            assertEquals(Optional.empty(), watch.look());
        }
    }
}
