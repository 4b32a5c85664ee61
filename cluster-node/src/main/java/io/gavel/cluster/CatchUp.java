package io.gavel.cluster;

import io.aeron.AeronCounters;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.cluster.service.RecoveryState;
import org.agrona.concurrent.status.CountersReader;

/**
 * Finds out when a service has first executed all that the venue had committed. Until then its state may lack the
 * command that changed a password or disabled a participant. Only the service's thread uses it.
 */
final class CatchUp
{
    private static final long UNKNOWN = Long.MAX_VALUE;

    private long committed = UNKNOWN;
    private long executedTermId;
    private boolean isDone;
    private boolean hasJoinedTerm;

    /** Notes the term of the snapshot that the service starts from, which Aeron shows only during the start. */
    void onStart(final Cluster cluster)
    {
        final CountersReader counters = cluster.aeron().countersReader();
        executedTermId = RecoveryState.getLeadershipTermId(
            counters, RecoveryState.findCounterId(counters, cluster.context().clusterId()));
    }

    /** The service has executed the first entry of a term. */
    void onTermBegun(final long termId)
    {
        executedTermId = termId;
    }

    /**
     * Whether the service has caught up, and has also executed the first entry of its leader's term. That entry may
     * begin an epoch, and can come after the election has ended.
     */
    boolean hasJoinedTerm(final Cluster cluster)
    {
        hasJoinedTerm = hasJoinedTerm || isDone && isElected(cluster) &&
            executedTermId == counter(cluster, AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID);
        return hasJoinedTerm;
    }

    boolean isDone()
    {
        return isDone;
    }

    /** True once: when the service has caught up. */
    boolean poll(final Cluster cluster)
    {
        // An empty log says nothing yet.
        if (isDone || cluster.logPosition() <= 0)
        {
            return false;
        }
        if (UNKNOWN == committed && isElected(cluster))
        {
            committed = counter(cluster, AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID);
        }
        // A service becomes the leader's after it has executed its whole log, and before the first logon.
        isDone = Cluster.Role.LEADER == cluster.role() || cluster.logPosition() >= committed;
        return isDone;
    }

    /** Whether the ballots are over. The node may still have to replay its log and to join its leader's. */
    static boolean knowsLeader(final Cluster cluster)
    {
        final long state = counter(cluster, AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
        return UNKNOWN != state && state > ElectionState.FOLLOWER_BALLOT.code();
    }

    /** Whether the node is in no election. */
    static boolean isElected(final Cluster cluster)
    {
        return ElectionState.CLOSED.code() == counter(cluster, AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID);
    }

    private static long counter(final Cluster cluster, final int typeId)
    {
        final CountersReader counters = cluster.aeron().countersReader();
        final int counterId = ClusterCounters.find(counters, typeId, cluster.context().clusterId());
        return CountersReader.NULL_COUNTER_ID == counterId ? UNKNOWN : counters.getCounterValue(counterId);
    }
}
