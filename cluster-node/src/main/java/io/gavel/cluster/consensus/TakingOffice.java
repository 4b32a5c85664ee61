package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;

/**
 * Keeps a new leader in touch with its followers while it takes office. Aeron then connects to each open session in
 * turn, and neither sends nor reads a heartbeat. With enough sessions both sides would give up, in every election.
 *
 * <p>The static methods are for the classes that {@link ProgressPatch} changes.
 */
public final class TakingOffice
{
    // Empty unless the thread's member is about to take office.
    private static final ThreadLocal<TakingOffice> OF_THREAD = new ThreadLocal<>();

    private final ConsensusModule.Context module;
    private final ElectionFields election;
    private long heartbeatNs;

    private TakingOffice(final ElectionFields election)
    {
        module = election.module();
        this.election = election;
        heartbeatNs = module.clusterClock().timeNanos();
    }

    /** When the election has entered a state. */
    public static void onState(final Object running)
    {
        final ElectionFields election = new ElectionFields(running);
        if (null != OF_THREAD.get() && ElectionState.CLOSED == election.state())
        {
            OF_THREAD.get().onDone();
        }
        OF_THREAD.set(ElectionState.LEADER_READY == election.state() ? new TakingOffice(election) : null);
    }

    /** After a new leader has connected to one of the open sessions. */
    public static void onSessionConnected()
    {
        OF_THREAD.get().sendHeartbeatIfDue();
    }

    private void sendHeartbeatIfDue()
    {
        final long nowNs = module.clusterClock().timeNanos();
        if (nowNs - heartbeatNs >= module.leaderHeartbeatIntervalNs())
        {
            heartbeatNs = nowNs;
            election.sendCommitPosition(election.appendPosition());
        }
    }

    /** Aeron looks for silent followers before it reads what they have sent meanwhile. */
    private void onDone()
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
