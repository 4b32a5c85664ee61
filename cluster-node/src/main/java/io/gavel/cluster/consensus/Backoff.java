package io.gavel.cluster.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;

/**
 * Doubles a member's timeouts after each round of an election that has run out of time. A round syncs votes, terms and
 * the archive's catalog, so on slow disks no round would end within fixed timeouts. Once the member's term has a
 * commit, they are halved again after each heartbeat timeout, until they are as configured.
 *
 * <p>A candidate repeats an election's first lost ballot as configured. Two candidates split the votes on quick disks
 * too, and Aeron would wait out the doubled heartbeat timeout before the next ballot.
 *
 * <p>It sets the timeouts in the module's context, where Aeron reads them. For the consensus module's thread.
 */
final class Backoff
{
    // Aeron ends a module that waits for ten seconds.
    static final long TIMEOUT_MAX_NS = TimeUnit.SECONDS.toNanos(8);

    private final ConsensusModule.Context module;
    private final long ballotNs;
    private final long heartbeatNs;
    private int doublings;
    private ElectionState state = ElectionState.INIT;
    private boolean isInRound;
    private boolean hasFailedRound;
    private long roundBeganNs;
    private long halvedNs;

    Backoff(final ConsensusModule.Context module)
    {
        this.module = module;
        ballotNs = module.electionTimeoutNs();
        heartbeatNs = module.leaderHeartbeatTimeoutNs();
    }

    long configuredBallotNs()
    {
        return ballotNs;
    }

    /** When the election has entered a state. A round lasts from the end of a canvass to a commit. */
    void onState(final ElectionState next, final long nowNs)
    {
        if (ElectionState.CANVASS == next)
        {
            // These two go straight back to the canvass when they have done a part of their work.
            final boolean hasProgressed =
                ElectionState.FOLLOWER_LOG_REPLICATION == state || ElectionState.FOLLOWER_REPLAY == state;
            if (isInRound && !hasProgressed && nowNs - roundBeganNs >= ballotNs)
            {
                onFailedRound();
            }
            isInRound = false;
        }
        else if (!isInRound && ElectionState.INIT != next && ElectionState.NOMINATE != next)
        {
            isInRound = true;
            roundBeganNs = nowNs;
        }
        state = next;
    }

    /** Whether there is nothing for {@link #onCommitted} to do. */
    boolean isAtRest()
    {
        return !isInRound && 0 == doublings;
    }

    /** Again and again while the member leads or follows in a term that has a commit. */
    void onCommitted(final long nowNs)
    {
        if (isInRound)
        {
            isInRound = false;
            hasFailedRound = false;
            halvedNs = nowNs;
        }
        else if (doublings > 0 && nowNs - halvedNs >= heartbeatNs)
        {
            halvedNs = nowNs;
            doublings--;
            setTimeouts();
        }
    }

    private void onFailedRound()
    {
        final boolean mayBeSplitVote = !hasFailedRound && ElectionState.CANDIDATE_BALLOT == state;
        hasFailedRound = true;
        if (!mayBeSplitVote && stretched(Math.min(ballotNs, heartbeatNs)) < TIMEOUT_MAX_NS)
        {
            doublings++;
            setTimeouts();
        }
    }

    private void setTimeouts()
    {
        module.electionTimeoutNs(stretched(ballotNs)).leaderHeartbeatTimeoutNs(stretched(heartbeatNs));
    }

    private long stretched(final long configuredNs)
    {
        return Math.max(configuredNs, Math.min(configuredNs << doublings, TIMEOUT_MAX_NS));
    }
}
