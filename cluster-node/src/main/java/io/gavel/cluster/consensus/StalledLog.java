package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import java.util.BitSet;

/**
 * Notices that a leader keeps the venue waiting. Aeron commits nothing that the leader's own disk lacks, and takes no
 * orders while the leader is in a snapshot. Its heartbeats go on meanwhile, so nobody else calls an election.
 *
 * <p>It times one log position after the other. A member is done with a position once it has recorded it, and is in no
 * snapshot. The leader has stalled if a majority without it is done, and it takes several times as long itself. So it
 * stays in office if all disks are slow, or if the others need it for a majority. It allocates nothing.
 */
final class StalledLog
{
    private static final int HEARTBEAT_TIMEOUTS_MIN = 3;
    private static final int TIMES_AS_LONG = 3;

    private final long heartbeatTimeoutNs;
    private final BitSet membersInSnapshot = new BitSet();
    private long timedPosition;
    private long appendedNs;
    private long othersDoneNs;

    StalledLog(final long heartbeatTimeoutNs)
    {
        this.heartbeatTimeoutNs = heartbeatTimeoutNs;
    }

    void onElection()
    {
        timedPosition = 0;
        membersInSnapshot.clear();
    }

    /** For each member, the leader too. */
    void setInSnapshot(final int memberId, final boolean isInSnapshot)
    {
        membersInSnapshot.set(memberId, isInSnapshot);
    }

    /**
     * Whether the leader should hand over. Call it every few milliseconds.
     *
     * @param logEnd of what the leader has sent to its followers and to its own archive.
     */
    boolean hasStalled(final ClusterMember[] members, final ClusterMember leader, final long logEnd, final long nowNs)
    {
        if (isDone(leader, timedPosition, logEnd))
        {
            timedPosition = logEnd;
            appendedNs = nowNs;
            othersDoneNs = nowNs;
            return false;
        }
        if (!areOthersDone(members, leader, logEnd, nowNs))
        {
            othersDoneNs = nowNs;
        }
        return nowNs - othersDoneNs > allowedAfter(othersDoneNs);
    }

    /** How long the leader may go on waiting for its disk, after work that has lasted until the given time. */
    long allowedAfter(final long timeNs)
    {
        return Math.max(HEARTBEAT_TIMEOUTS_MIN * heartbeatTimeoutNs, TIMES_AS_LONG * (timeNs - appendedNs));
    }

    private boolean areOthersDone(
        final ClusterMember[] members, final ClusterMember leader, final long logEnd, final long nowNs)
    {
        int done = 0;
        for (final ClusterMember member : members)
        {
            final boolean isHeard = nowNs - member.timeOfLastAppendPositionNs() < heartbeatTimeoutNs;
            if (member != leader && isHeard && isDone(member, timedPosition, logEnd))
            {
                done++;
            }
        }
        return done >= ClusterMember.quorumThreshold(members.length);
    }

    // Nothing is appended during the leader's snapshot, so that snapshot belongs to the log's end.
    private boolean isDone(final ClusterMember member, final long position, final long logEnd)
    {
        return member.logPosition() >= position && !(position == logEnd && membersInSnapshot.get(member.id()));
    }
}
