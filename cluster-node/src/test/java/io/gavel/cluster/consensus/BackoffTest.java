package io.gavel.cluster.consensus;

import static io.aeron.cluster.ElectionState.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackoffTest
{
    private static final long MS = 1_000_000;

    private final ConsensusModule.Context module =
        new ConsensusModule.Context().electionTimeoutNs(200 * MS).leaderHeartbeatTimeoutNs(400 * MS);
    private final Backoff backoff = new Backoff(module);
    private long nowNs;

    @Test
    void shouldDoubleAfterEachBallotThatRunsOutOfTimeUpToABound()
    {
        round(200, FOLLOWER_BALLOT);
        assertTimeoutsMs(400, 800);
        round(400, CANDIDATE_BALLOT);
        assertTimeoutsMs(800, 1_600);

        for (int i = 0; i < 100; i++)
        {
            round(8_000, CANDIDATE_BALLOT);
        }
        assertTimeoutsMs(8_000, 8_000);
    }

    @Test
    void shouldRepeatOneSplitVoteOfEachElectionAsConfigured()
    {
        for (int election = 0; election < 2; election++)
        {
            round(200, CANDIDATE_BALLOT);
            assertTimeoutsMs(200, 400);
            round(200, CANDIDATE_BALLOT);
            assertTimeoutsMs(400, 800);

            backoff.onState(CLOSED, nowNs);
            committedAfter(0);
            committedAfter(400);
            assertTrue(backoff.isAtRest());
        }
    }

    @Test
    void shouldDoubleIfALeaderIsElectedButCommitsNothing()
    {
        round(100, CANDIDATE_BALLOT, LEADER_LOG_REPLICATION, LEADER_READY, CLOSED);

        assertTimeoutsMs(400, 800);
    }

    @Test
    void shouldNotDoubleForACopyOfTheLogALongCanvassOrAQuickRetry()
    {
        round(5_000, FOLLOWER_LOG_REPLICATION);
        round(5_000, NOMINATE);
        round(10, FOLLOWER_REPLAY, INIT);

        assertTimeoutsMs(200, 400);
    }

    @Test
    void shouldHalveOnceTheTermHasACommitAndBeginTheNextElectionAsConfigured()
    {
        round(200, FOLLOWER_BALLOT);
        round(400, CANDIDATE_BALLOT);
        backoff.onState(CLOSED, nowNs);

        committedAfter(0);
        committedAfter(399);
        assertTimeoutsMs(800, 1_600);
        committedAfter(1);
        assertTimeoutsMs(400, 800);
        committedAfter(400);
        assertTrue(backoff.isAtRest());

        backoff.onState(CANVASS, nowNs);
        assertTimeoutsMs(200, 400);
    }

    @Test
    void shouldLeaveTimeoutsThatAreConfiguredAboveTheBound()
    {
        final Backoff patient = new Backoff(module.leaderHeartbeatTimeoutNs(60_000 * MS));

        patient.onState(FOLLOWER_BALLOT, 0);
        patient.onState(CANVASS, 200 * MS);

        assertTimeoutsMs(400, 60_000);
    }

    private void round(final long stateMs, final ElectionState... states)
    {
        for (final ElectionState state : states)
        {
            backoff.onState(state, nowNs);
            nowNs += stateMs * MS;
        }
        backoff.onState(CANVASS, nowNs);
    }

    private void committedAfter(final long ms)
    {
        nowNs += ms * MS;
        backoff.onCommitted(nowNs);
    }

    private void assertTimeoutsMs(final long ballotMs, final long heartbeatMs)
    {
        assertEquals(List.of(ballotMs, heartbeatMs),
            List.of(module.electionTimeoutNs() / MS, module.leaderHeartbeatTimeoutNs() / MS));
    }
}
