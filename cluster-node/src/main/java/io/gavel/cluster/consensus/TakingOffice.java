package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;

/**
 * Keeps a new leader in touch with its followers while it takes office. Aeron then connects to each open session in
 * turn, and neither sends nor reads a heartbeat. With enough sessions both sides would give up, in every election.
 */
final class TakingOffice
{
    private final ConsensusModule.Context module;
    private final ElectionFields election;
    private long heartbeatNs;

    /** For a leader whose log a majority has, up to where its term begins. */
    TakingOffice(final ConsensusModule.Context module, final ElectionFields election)
    {
        this.module = module;
        this.election = election;
        heartbeatNs = module.clusterClock().timeNanos();
    }

    void onSessionConnected()
    {
        final long nowNs = module.clusterClock().timeNanos();
        if (nowNs - heartbeatNs >= module.leaderHeartbeatIntervalNs())
        {
            heartbeatNs = nowNs;
            election.sendCommitPosition(election.appendPosition());
        }
    }

    /** Aeron looks for silent followers before it reads what they have sent meanwhile. */
    void onDone()
    {
        for (final ClusterMember member : election.members())
        {
            if (member.leadershipTermId() == election.termId())
            {
                member.timeOfLastAppendPositionNs(module.clusterClock().timeNanos());
            }
        }
    }
}
