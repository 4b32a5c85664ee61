package io.gavel.cluster.consensus;

import static io.gavel.cluster.consensus.PrivateField.*;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;

/**
 * What Gavel's rules read and change of a running election. Aeron keeps all of it private, so this uses reflection,
 * which is too slow for anything but elections.
 */
final class ElectionFields
{
    private final Object election;

    ElectionFields(final Object election)
    {
        this.election = election;
    }

    ConsensusModule.Context module()
    {
        return (ConsensusModule.Context)ELECTION_CONTEXT.get(election);
    }

    ElectionState state()
    {
        return (ElectionState)ELECTION_STATE.get(election);
    }

    void enter(final ElectionState state, final String reason)
    {
        PrivateMethod.ELECTION_ENTER_STATE.call(election, state, module().clusterClock().timeNanos(), reason);
    }

    Cluster.Role role()
    {
        return (Cluster.Role)AGENT_ROLE.get(agent());
    }

    long stateSinceNs()
    {
        return ELECTION_STATE_SINCE.getLong(election);
    }

    /** Has the present state's timeout count from now. */
    void restartTimeout()
    {
        ELECTION_STATE_SINCE.set(election, module().clusterClock().timeNanos());
    }

    ClusterMember[] members()
    {
        return (ClusterMember[])ELECTION_MEMBERS.get(election);
    }

    ClusterMember self()
    {
        return (ClusterMember)ELECTION_SELF.get(election);
    }

    /** Null while there is none. */
    ClusterMember leader()
    {
        return (ClusterMember)ELECTION_LEADER.get(election);
    }

    /** The term that this member leads or follows. */
    long termId()
    {
        return ELECTION_TERM.getLong(election);
    }

    long votedTermId()
    {
        return ELECTION_VOTED_TERM.getLong(election);
    }

    void votedTermId(final long termId)
    {
        ELECTION_VOTED_TERM.set(election, termId);
    }

    /** The term whose entries this member is about to copy. */
    long copiedTermId()
    {
        return ELECTION_COPIED_TERM.getLong(election);
    }

    /** The term that this member names as its log's last, when it canvasses, stands and votes. */
    long logTermId()
    {
        return ELECTION_LOG_TERM.getLong(election);
    }

    void logTermId(final long termId)
    {
        ELECTION_LOG_TERM.set(election, termId);
    }

    /** The end of the log. */
    long appendPosition()
    {
        return ELECTION_APPEND_POSITION.getLong(election);
    }

    /** Whether the log has entries left to execute, of which the leader has committed none. */
    boolean lacksCommit()
    {
        final long executed = ELECTION_EXECUTED_POSITION.getLong(election);
        return null == ELECTION_REPLAY.get(election) && executed < appendPosition() &&
            executed >= ELECTION_COMMIT_POSITION.getLong(election);
    }

    void forgetCommitPosition()
    {
        ELECTION_COMMIT_POSITION.set(election, 0);
        AGENT_COMMIT_POSITION.set(agent(), 0);
    }

    /** -1 on a node that has not begun to record a log. */
    long logRecordingId()
    {
        return AGENT_LOG_RECORDING.getLong(agent());
    }

    /** Sets the term that this member names when it reports its position from now on. */
    void reportedTermId(final long termId)
    {
        PrivateMethod.AGENT_SET_TERM.call(agent(), termId);
    }

    /** To all members, which take it as a heartbeat too. */
    void sendCommitPosition(final long logPosition)
    {
        PrivateMethod.AGENT_SEND_COMMIT_POSITION.call(agent(), logPosition, termId());
    }

    void cutLog(final long logPosition)
    {
        PrivateMethod.AGENT_CUT_LOG.call(agent(), logTermId(), logPosition);
    }

    private Object agent()
    {
        return ELECTION_AGENT.get(election);
    }
}
