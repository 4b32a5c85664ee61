package io.gavel.cluster;

import io.aeron.cluster.ElectionState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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

    private void lookInVain(final int times)
    {
        for (int i = 0; i < times; i++)
        {
            assertEquals(Optional.empty(), watch.look());
        }
    }
}
